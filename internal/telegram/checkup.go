package telegram

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
)

// Checkup is the result of a check whether a bot can log in and has the rights that it needs in the
// storage channel.
type Checkup struct {
	Bot      int64  `json:"bot"`
	Username string `json:"username"` // the bot's username without @; empty if the bot has not logged in
	// Problem says what is wrong with the bot, for example "is not in the storage channel". It is
	// empty if all is well.
	Problem string `json:"trouble"`
	Hint    string `json:"cure"` // what the operator can do about the problem; may be empty
	// LacksRights is true if the problem is the role or the rights of the bot in the storage channel.
	LacksRights bool `json:"-"`
	// AutoDelete is after how long Telegram deletes each new message of the storage channel; 0 =
	// never, or not known. Only the functions and methods named Check ask for this period, and only
	// for the main bot.
	AutoDelete time.Duration `json:"auto_delete_ns,omitempty"`
	// AutoDeleteUnchecked is true if Telegram has made the bot wait instead of telling the period.
	AutoDeleteUnchecked bool `json:"auto_delete_unchecked,omitempty"`
	// PublicChannel is true if everybody can find and read the storage channel. It is set where
	// AutoDelete is.
	PublicChannel bool `json:"public_channel,omitempty"`
}

// Check logs a bot in and asks Telegram for its rights in the storage channel. o.Keys must be the
// node's own key store, so that the node can later use the auth keys that Check makes. The node
// must not run at the same time, because Telegram can invalidate an auth key that two programs use
// at once. main says whether the bot is the main bot. If o.Channel is 0, Check only logs the bot in.
func Check(ctx context.Context, o Options, botToken string, main bool) Checkup {
	o.LoginBackoff = time.Second // if a dead auth key must be replaced, wait only 1 s before that, because a person is waiting for the result
	c, err := newConnector(o)
	if err != nil {
		return Checkup{Problem: err.Error()}
	}
	h, err := newBotClient(c, token(botToken), func() {})
	if err != nil {
		return Checkup{Problem: err.Error()}
	}
	for again := false; ; again = true {
		var result Checkup
		err := h.runLogin(ctx, func(ctx context.Context) error {
			result = h.check(ctx, main)
			return nil
		})
		var failed *laneError
		switch {
		case err == nil:
			return result
		case !again && errors.As(err, &failed) && errpolicy.Decide(err).Action == errpolicy.ActionNewKey:
			if storeErr := h.deleteDeadKey(failed.dc, failed.key, err); storeErr == nil {
				continue
			}
		}
		return h.explain(err)
	}
}

// Check asks Telegram for the rights of the main bot in the storage channel.
func (b *MainBot) Check(ctx context.Context) Checkup {
	c := b.client.check(ctx, true)
	if c.AutoDeleteUnchecked {
		c.AutoDelete = b.Safety().AutoDelete
	}
	return c
}

// CheckIn does what Check does, for a channel that is to become the storage channel.
func (b *MainBot) CheckIn(ctx context.Context, channel int64) Checkup {
	return b.client.checkIn(ctx, tgconv.APIChannelID(channel), true)
}

// Check asks Telegram for the rights of each helper bot in the storage channel. The results have
// the order of the tokens that NewPool got.
func (p *Pool) Check(ctx context.Context) []Checkup {
	list := make([]Checkup, len(p.helpers))
	var all sync.WaitGroup
	for i, h := range p.helpers {
		all.Go(func() { list[i] = h.check(ctx, false) })
	}
	all.Wait()
	return list
}

// check asks Telegram which rights the bot has in the storage channel. For the main bot it also
// asks for the channel's auto-delete period.
func (b *botClient) check(ctx context.Context, main bool) Checkup {
	return b.checkIn(ctx, b.connector.apiChannelID(), main)
}

func (b *botClient) checkIn(ctx context.Context, apiChannelID int64, main bool) Checkup {
	b.mu.Lock()
	ready, why := b.ready, b.lastError
	b.mu.Unlock()
	if !ready {
		return b.explain(why)
	}
	if b.connector.Channel == 0 {
		return b.names()
	}
	ctx, cancel := context.WithTimeoutCause(ctx, urgentTimeout, errpolicy.ErrTimeout)
	defer cancel()
	api := b.obeyingWaits(b)
	channel, err := findChannel(ctx, api, apiChannelID)
	if err != nil {
		return b.explain(err)
	}
	c := b.checkRights(channel, main)
	if !main && c.Problem == "" && b.missesPosts() {
		c.Problem, c.Hint = "does not get posts that the other bots get", "remove the bot from the channel, and add it again as an administrator"
	}
	if main {
		c.PublicChannel = isPublic(channel)
		c.AutoDelete, err = readAutoDelete(ctx, api, channel.AsInput())
		if c.AutoDeleteUnchecked = errpolicy.KindOf(err) == errpolicy.KindFlood; err != nil && !c.AutoDeleteUnchecked {
			return b.explain(err)
		}
	}
	return c
}

// names returns a Checkup that contains only the bot's id and username.
func (b *botClient) names() Checkup {
	b.mu.Lock()
	defer b.mu.Unlock()
	c := Checkup{Bot: b.bot}
	if b.self != nil {
		c.Username = tgconv.PersonOf(b.self).Username
	}
	return c
}

// explain describes in plain words why a bot does not work. err is the reason; nil means that the
// bot is still logging in.
func (b *botClient) explain(err error) Checkup {
	c := b.names()
	if err == nil {
		c.Problem = "is still logging in"
		return c
	}
	c.Hint = errpolicy.OperatorHint(err)
	switch errpolicy.KindOf(err) {
	case errpolicy.KindNotInChannel:
		c.Problem, c.LacksRights = posts.NotInStorage, true
	case errpolicy.KindBadToken:
		c.Problem = "cannot log in: Telegram does not know its token"
		if errpolicy.IsWrongApp(err) {
			c.Problem = "cannot log in: Telegram does not accept the API id"
		}
	case errpolicy.KindWrongServer:
		c.Problem = "cannot log in: the server has an unexpected public key"
	case errpolicy.KindKeyStore:
		c.Problem = "cannot log in: its auth key cannot be stored on the disk"
	case errpolicy.KindConnection, errpolicy.KindTimeout:
		c.Problem = "gets no answer from Telegram"
		if wait := b.loginFlood(); wait > 0 {
			c.Problem = fmt.Sprintf("logged in too often: Telegram allows the next login in %v", wait.Round(time.Second))
		}
	default:
		if paused := (errpolicy.PausedError{}); errors.As(err, &paused) {
			c.Problem = fmt.Sprintf("must wait %v, because Telegram demands it", paused.Wait.Round(time.Second))
			break
		}
		c.Problem = "is refused by Telegram with the message " + errpolicy.TelegramMessage(err)
	}
	return c
}
