package telegram

import (
	"context"
	"fmt"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// maxTransferTries is how often a bot tries in a row to copy its login. Telegram sometimes refuses a login that it has
// just exported.
const maxTransferTries = 6

// loginTransfer copies a bot's login from its home data centre to another one.
type loginTransfer struct {
	bot *botClient
	dc  int
}

// run exports the login and imports it with target. After a flood wait it returns errpolicy.PausedError, and waitEnd says how
// long the bot cannot use the data centre. Any other error for the caller to handle is one of that data centre.
func (t loginTransfer) run(ctx context.Context, target tg.Invoker) (err error) {
	for range maxTransferTries {
		var again bool
		if again, err = t.try(ctx, target); !again {
			break
		}
	}
	if do := errpolicy.Decide(err); do.Kind == errpolicy.KindFlood {
		t.change(func(g *laneGroup) { g.noTransferUntil = t.bot.connector.Now().Add(do.Wait) })
		t.bot.connector.Log.Warn("a bot cannot use a data centre, because Telegram demands a wait", "bot", t.bot.bot, "dc", t.dc, "wait", do.Wait)
		return errpolicy.PausedError{Wait: do.Wait}
	}
	return err
}

// try makes one attempt. again says whether it has failed, and another one may succeed at once.
func (t loginTransfer) try(ctx context.Context, target tg.Invoker) (again bool, err error) {
	b, home := t.bot, t.bot.lane(0)
	if wait := b.pauseLeft(waitKey(&tg.AuthImportAuthorizationRequest{})); wait > 0 {
		return false, errpolicy.PausedError{Wait: wait}
	}
	exported, err := b.obeyingWaits(home).AuthExportAuthorization(ctx, t.dc)
	switch kind := errpolicy.KindOf(err); {
	case kind == errpolicy.KindFlood:
		return false, err
	case err != nil:
		b.applyError("", home, err)
		// The format has %s instead of %w, so that callers do not handle this error again.
		return kind == errpolicy.KindServerError, fmt.Errorf("export the bot's login to data centre %d: %s", t.dc, err.Error())
	}
	if _, err := b.obeyingWaits(target).AuthImportAuthorization(ctx, &tg.AuthImportAuthorizationRequest{ID: exported.ID, Bytes: exported.Bytes}); err != nil {
		again = errpolicy.IsExportRefused(err) || errpolicy.KindOf(err) == errpolicy.KindServerError
		return again, fmt.Errorf("import the bot's login into data centre %d: %w", t.dc, err)
	}
	return false, nil
}

// prepare copies the login to a new auth key. If Telegram refuses that, the lane connects all the same, and
// its first download tries again.
func (t loginTransfer) prepare(ctx context.Context, target tg.Invoker, made bool) error {
	if !made {
		return nil
	}
	if err := t.run(ctx, target); errpolicy.KindOf(err) != errpolicy.KindFlood && !errpolicy.IsExportRefused(err) {
		return err
	}
	return nil
}

// change calls f with the bot's lanes to the data centre, unless that is its home or it has none.
func (t loginTransfer) change(f func(*laneGroup)) {
	t.bot.mu.Lock()
	defer t.bot.mu.Unlock()
	if g := t.bot.groups[t.dc]; g != nil && t.dc != t.bot.homeDC {
		f(g)
	}
}

// waitEnd returns when the flood wait ends that keeps the bot from logging in at the data centre; zero = there is none.
func (t loginTransfer) waitEnd() (end time.Time) {
	t.change(func(g *laneGroup) {
		if !g.noTransferUntil.IsZero() && g.noTransferUntil.After(t.bot.connector.Now()) {
			end = g.noTransferUntil
		}
	})
	return end
}

// begin is called when the data centre has said that the bot is not logged in there. sent is
// when the failed request was sent. If begin is true, the caller must copy the login and call end. If wait
// is true, the login is being copied, the bot must wait before that, or an attempt has ended since the request was
// sent. If both are false, copying the login does not help.
func (t loginTransfer) begin(sent time.Time) (begin, wait bool) {
	t.change(func(g *laneGroup) {
		switch {
		case g.transferring || g.noTransferUntil.After(t.bot.connector.Now()):
			wait = true
		case g.transferredAt.IsZero():
			g.transferring, begin = true, true
		default:
			wait = !sent.After(g.transferredAt)
		}
	})
	return begin, wait
}

// end records the result of run. An attempt that a flood wait has stopped does not count.
func (t loginTransfer) end(err error) {
	t.change(func(g *laneGroup) {
		g.transferring = false
		if errpolicy.KindOf(err) != errpolicy.KindFlood {
			g.transferredAt = time.Now()
		}
	})
}

// fixMissingLogin reports whether a request failed because the helper bot is not logged in at the
// data centre of lane l, and the login is being copied there or has just been copied. The first
// request with such an error starts the copy.
func (p *Pool) fixMissingLogin(h *botClient, l *lane, sent time.Time, err error) bool {
	if errpolicy.Decide(err).Action != errpolicy.ActionLogin {
		return false
	}
	begin, wait := loginTransfer{h, l.dc}.begin(sent)
	if begin {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.runInBackground(func() { p.transferLogin(h, l) })
	}
	return begin || wait
}

// transferLogin copies the helper bot's login to the data centre of lane l, and then wakes the
// downloads that wait for this login.
func (p *Pool) transferLogin(h *botClient, l *lane) {
	t := loginTransfer{h, l.dc}
	err := t.run(context.Background(), l)
	t.end(err)
	if err != nil && errpolicy.KindOf(err) != errpolicy.KindFlood {
		h.applyError(methodGetFile, l, err)
	} else {
		p.mu.Lock()
		for _, j := range p.jobs {
			delete(j.tried, h)
		}
		p.mu.Unlock()
	}
	p.botChanged()
}
