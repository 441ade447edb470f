package bot

import (
	"context"
	"crypto/subtle"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// If neither the settings nor the library name an administrator, the bot chooses the creator of the storage channel. If
// that is not possible, it writes a code into the log, and chooses the person who sends it. Only the operator reads the log.

// creatorTimeout is how long the bot, and a message to it, wait for Telegram to name the creator.
const creatorTimeout = 5 * time.Second

// adminCode has 64 random bits. So the limit for each person is enough, and strangers cannot use up the operator's attempts.
var adminCode = regexp.MustCompile(`\b[0-9a-f]{4}(-[0-9a-f]{4}){3}\b`)

var noAdministrator = texts.New("This library has no administrator yet. If you run its server, send me the code from the server's log.")

type adminSearch struct {
	mu       sync.Mutex             // held while Telegram is asked
	failedAt time.Time              // when that has last failed; guarded by mu
	answered bool                   // Telegram has named no creator who can be the administrator; guarded by mu
	code     atomic.Pointer[string] // nil = the log has none
}

// findAdministrator returns when the library has an administrator, when only the code can choose one, or when ctx ends.
func (b *Bot) findAdministrator(ctx context.Context) error {
	var wait backoff
	for try := 1; ; try++ {
		err := b.tryCreator(ctx, 0)
		if err == nil || ctx.Err() != nil {
			return nil
		}
		pause := wait.next(err)
		if try > 1 { // the first attempt may come before the connection
			b.o.Log.Warn("the creator of the storage channel, who becomes the administrator, is not known yet, retrying", "retry_in", pause, "err", err)
		}
		if sleep.For(ctx, pause) != nil {
			return nil
		}
	}
}

// tryCreator makes one attempt of findAdministrator. It does not ask Telegram within the time rest after a failure.
func (b *Bot) tryCreator(ctx context.Context, rest time.Duration) error {
	s := &b.adminSearch
	s.mu.Lock()
	defer s.mu.Unlock()
	if !b.lacksAdministrator() || s.answered {
		return nil
	}
	if _, err := b.readJoinRequests(ctx); err != nil || !b.lacksAdministrator() || (rest > 0 && b.o.Now().Sub(s.failedAt) < rest) {
		return err
	}
	asking, cancel := context.WithTimeout(ctx, creatorTimeout)
	defer cancel()
	creator, err := b.o.Creator(asking)
	if err != nil {
		s.failedAt = b.o.Now()
		if errors.Is(err, attach.ErrNoAccess) { // a lost channel needs an administrator, who can move the library
			b.logAdminCode()
		}
		return err
	}
	if creator.ID != 0 {
		if _, err := b.o.Catalog.ChooseCreator(ctx, b.people(), creator); err != nil {
			return err
		}
	}
	if _, err := b.readJoinRequests(ctx); err != nil {
		return err
	}
	if !b.lacksAdministrator() {
		b.o.Log.Info("the creator of the storage channel is the administrator", "user", creator.ID)
		return nil
	}
	s.answered = true
	b.logAdminCode()
	return nil
}

// logAdminCode writes the code into the log, unless it is there. The caller must hold adminSearch.mu.
func (b *Bot) logAdminCode() {
	if b.adminSearch.code.Load() != nil {
		return
	}
	random := make([]byte, 8)
	b.o.Rand(random)
	code := fmt.Sprintf("%x-%x-%x-%x", random[:2], random[2:4], random[4:6], random[6:])
	b.adminSearch.code.Store(&code)
	b.o.Log.Error("the library has no administrator, because the creator of the storage channel is not known or does not use it: "+
		"to become the administrator, send this code to the bot", "code", code)
}

func (b *Bot) lacksAdministrator() bool { return len(b.people().Administrators()) == 0 }

func (b *Bot) wantsAdminCode() bool {
	return b.adminSearch.code.Load() != nil && b.lacksAdministrator()
}

// withAdminCodeNote adds to a message that the bot waits for the code from the log, if it does.
func (b *Bot) withAdminCodeNote(l *texts.Language, m teleplay.Outgoing) teleplay.Outgoing {
	if b.wantsAdminCode() {
		m.Text += "\n\n" + l.Text(noAdministrator)
	}
	return m
}

// answerAdminCode handles a message that has something like the code from the log. For other messages handled is false.
func (b *Bot) answerAdminCode(ctx context.Context, u teleplay.Update) (handled bool, err error) {
	if !b.wantsAdminCode() || u.Media != nil {
		return false, nil
	}
	sent := adminCode.FindString(strings.ToLower(u.Text))
	if sent == "" {
		return false, nil
	}
	if _, full := b.wrongCodes.full(u.From.ID); full {
		return true, b.o.Catalog.Advance(ctx, u.Mark)
	}
	if subtle.ConstantTimeCompare([]byte(sent), []byte(*b.adminSearch.code.Load())) != 1 {
		b.wrongCodes.add(u.From.ID)
		if !b.allStrangerAnswers.add(0) {
			return true, b.o.Catalog.Advance(ctx, u.Mark)
		}
		return true, b.saveReply(ctx, u, say(b.languages.of(ctx, u.From).T("This code is wrong. Send me the newest one from the server's log.")))
	}
	if _, err := b.o.Catalog.ChooseAdministrator(ctx, b.people(), u.From); err != nil {
		return true, err
	}
	if _, err := b.readJoinRequests(ctx); err != nil {
		return true, err
	}
	b.o.Log.Info("a person has sent the code from the log, and is the administrator", "user", u.From.ID)
	return true, b.saveReply(ctx, u, say(b.languages.of(ctx, u.From).T("You are now the administrator of this library. Send /web to log in.")))
}
