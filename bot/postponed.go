package bot

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// The bot postpones a file after maxFileErrors errors. It then waits as long as the file has waited so
	// far, but between postponeMin and postponeMax. It gives up after postponeLimit.
	maxFileErrors = 3
	postponeMin   = 10 * time.Second
	postponeMax   = time.Hour
	postponeLimit = 24 * time.Hour
)

// postpone stores a message for a later attempt, and tells its sender. It returns false if it could not store it.
func (b *Bot) postpone(ctx context.Context, u teleplay.Update, cause error) bool {
	now := b.o.Now()
	if err := b.o.Catalog.Postpone(ctx, u, now, now.Add(postponeMin)); err != nil {
		b.o.Log.Warn("postponing a file failed, so later messages wait", "user", u.From.ID, "message", u.Message, "err", err)
		return false
	}
	b.o.Log.Warn("a file is postponed, because Telegram reports errors for it", "user", u.From.ID, "message", u.Message, "err", cause)
	b.postponedDue = time.After(0)
	l := b.languages.of(ctx, u.From)
	m := teleplay.Outgoing{
		Text: notSavedYet.mark(l, l.T("Not saved yet: Telegram reports an error for this file. "+
			"I'll keep trying for a day and tell you the result. You don't need to send it again.")),
		ReplyTo: u.Message,
	}
	if err := retrySend(ctx, func(ctx context.Context) error {
		return b.sendMessage(ctx, u.From.ID, m, randomID("later", u.From.ID, u.Message))
	}); err != nil {
		b.o.Log.Debug("could not tell a user that a file will be saved later", "user", u.From.ID, "err", err)
	}
	return true
}

// retryPostponed tries the next postponed file once if it is due, and sets when it must be called again.
func (b *Bot) retryPostponed(ctx context.Context) {
	b.postponedDue = nil
	p, err := b.o.Catalog.NextPostponed(ctx)
	if errors.Is(err, teleplay.ErrNotFound) {
		return
	}
	wait := p.Due.Sub(b.o.Now())
	if err == nil && (wait <= 0 || wait > postponeMax) { // a longer wait means that the clock was wrong
		wait, err = b.tryPostponed(ctx, p)
	}
	if err != nil && ctx.Err() == nil {
		b.o.Log.Warn("handling a postponed file failed, retrying", "retry_in", backoffMax, "err", err)
		wait = max(wait, backoffMax)
	}
	b.postponedDue = time.After(wait)
}

// tryPostponed stores a postponed file, postpones it again, or gives up. It returns how long Telegram asks the
// bot to wait.
func (b *Bot) tryPostponed(ctx context.Context, p teleplay.PostponedFile) (time.Duration, error) {
	u := p.Update
	u.From.Language = "" // the person may have changed it since
	if !b.isAllowed(u.From) {
		return 0, b.saveReply(ctx, u, teleplay.Outgoing{})
	}
	b.retrying = &p
	err := b.handleUpdate(ctx, u)
	b.retrying = nil
	delete(b.stored, b.forwardOf(u).Random)
	if err == nil {
		return 0, nil
	}
	now := b.o.Now()
	waited := now.Sub(p.Since)
	if waited >= postponeLimit && (isFileError(err) || !isTemporary(err)) {
		b.o.Log.Error("file that a user sent was not stored", "user", u.From.ID, "message", u.Message, "err", err)
		l := b.languages.of(ctx, u.From)
		m := failureReply(l, u)
		if isFileError(err) {
			m.Text = l.T("Not saved: Telegram has reported an error for this file for a whole day. " +
				"Download the file and send it to me again, or upload it in the web app.")
		}
		return 0, b.saveReply(ctx, u, m)
	}
	return floodWait(err), b.o.Catalog.Postpone(ctx, u, now, now.Add(min(max(waited, postponeMin), postponeMax)))
}
