package telegram

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// A bot that has lost its login waits for minLoginBackoff before it logs in again, unless
// Options.LoginBackoff says otherwise. This wait doubles each time, up to maxLoginBackoff.
const minLoginBackoff, maxLoginBackoff = 30 * time.Second, time.Hour

// run logs the bot in, keeps it connected, and calls the function use while the bot is logged in.
// When the login ends, run waits and logs the bot in again, until ctx ends. If the bot can never
// log in with its settings, run only waits for the end of ctx.
func (b *botClient) run(ctx context.Context, use func(context.Context) error) {
	defer b.connector.Keys.addClient(b)()
	backoff := b.connector.LoginBackoff
	for {
		began := b.connector.Now()
		err := b.runLogin(ctx, use)
		if ctx.Err() != nil {
			return
		}
		if err == nil {
			err = errpolicy.ErrClosed
		}
		b.mu.Lock()
		b.lastError = err
		b.mu.Unlock()
		var failed *laneError
		if errors.As(err, &failed) && errpolicy.Decide(err).Action == errpolicy.ActionNewKey {
			if storeErr := b.deleteDeadKey(failed.dc, failed.key, err); storeErr != nil {
				err = storeErr
			}
		}
		if b.connector.Now().Sub(began) > maxLoginBackoff {
			backoff = b.connector.LoginBackoff
		}
		wait := jitter(backoff)
		switch action := errpolicy.Decide(err).Action; {
		case action == errpolicy.ActionDisableBot:
			b.connector.logOutage("bot disabled until the settings change", b.bot, err)
			b.mu.Lock()
			b.disabled = true
			b.mu.Unlock()
			b.onChange()
			<-ctx.Done()
			return
		// The bot's login is still valid after a lost connection or after a
		// move to another data centre, so the bot waits only a few seconds.
		case action == errpolicy.ActionMigrate, action == errpolicy.ActionOtherHelper && errpolicy.IsConnectionError(err):
			wait = jitter(maxReconnectBackoff)
		default:
			backoff = sleep.NextBackoff(backoff, b.connector.LoginBackoff, maxLoginBackoff)
		}
		if failed != nil {
			wait = max(wait, b.connector.Keys.newKeyWait(b.bot, failed.dc))
		}
		b.connector.logOutage("bot offline", b.bot, err, "retry_in", wait)
		if !b.waitOffline(ctx, wait) {
			return
		}
	}
}

// waitOffline marks the bot as offline for the duration d and waits that long. It returns false if
// ctx ended first.
func (b *botClient) waitOffline(ctx context.Context, d time.Duration) bool {
	b.mu.Lock()
	b.offlineUntil = b.connector.Now().Add(d)
	b.mu.Unlock()
	b.onChange()
	return sleep.For(ctx, d) == nil
}

// jitter returns d plus a random time of up to a fifth of d, so that bots and connections do not
// all try again at the same moment.
func jitter(d time.Duration) time.Duration {
	return d + time.Duration(rand.Int64N(int64(d)/5+1))
}
