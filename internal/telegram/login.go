package telegram

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// runLogin logs the bot in once and calls the function use while the bot is logged in. It returns
// the error that ended the login, after all lanes and goroutines of the login have ended.
func (b *botClient) runLogin(ctx context.Context, use func(context.Context) error) error {
	ctx, end := context.WithCancelCause(ctx)
	var lanes sync.WaitGroup
	defer lanes.Wait()
	defer b.closeLanes()
	defer end(nil)
	b.mu.Lock()
	b.groups, b.endLogin = map[int]*laneGroup{}, end
	b.mu.Unlock()
	lanes.Go(func() {
		for {
			select {
			case l := <-b.newLanes:
				lanes.Go(func() {
					// Close the lane only after laneFailed. Otherwise a caller that waits for this
					// lane would end the login before laneFailed does, and with the wrong error.
					defer l.close()
					if err := l.run(ctx); err != nil {
						b.laneFailed(ctx, l, err)
					}
				})
			case <-ctx.Done():
				return
			}
		}
	})
	err := b.login(ctx)
	if err == nil {
		b.setReady(true)
		err = use(ctx)
		b.setReady(false)
	}
	if cause := context.Cause(ctx); cause != nil {
		return cause
	}
	return err
}

// login connects the bot to its home data centre and makes sure that its auth key is logged in. It
// first asks Telegram whether the key is logged in, because Telegram limits logins. If Telegram
// names another home data centre (USER_MIGRATE), login continues there. If Telegram demands a wait
// before the next login, login waits, also after a restart of the program.
func (b *botClient) login(ctx context.Context) error {
	b.mu.Lock()
	if home := b.connector.Keys.Home(b.bot); home != 0 {
		b.homeDC = home
	} else if b.homeDC == 0 {
		b.homeDC = b.connector.firstDC
	}
	home := b.homeDC
	b.mu.Unlock()
	if err := b.findAddress(ctx, home); err != nil {
		return err
	}
	for {
		if err := b.lane(0).waitUp(ctx, nil); err != nil {
			return err
		}
		done, err := b.tryLogin(ctx)
		if done || err != nil {
			return err
		}
	}
}

// findAddress asks the first data centre for the address of another one, if that is unknown. Each new connection
// learns all addresses. They are not stored, because a stored address may be out of date.
func (b *botClient) findAddress(ctx context.Context, dc int) error {
	if b.connector.dialer.HasAddress(dc) {
		return nil
	}
	l := newLane(b.connector, b.bot, b.connector.firstDC)
	defer l.close()
	l.onConnected = l.close
	if err := l.run(ctx); err != nil {
		return &laneError{l.dc, l.lastKey(), err}
	}
	return ctx.Err()
}

// tryLogin makes one attempt to log the bot in. If done is false and err is nil, the caller must
// call tryLogin again.
func (b *botClient) tryLogin(ctx context.Context) (done bool, err error) {
	release, err := b.connector.Keys.acquireLogin(ctx, b.bot)
	if err != nil {
		return false, err
	}
	defer release()
	l := b.lane(0)
	self, err := ownAccount(ctx, tg.NewClient(l))
	if err == nil {
		return true, b.saveLogin(l, self)
	}
	if do := errpolicy.Decide(err); do.Action != errpolicy.ActionLogin {
		if do.Action == errpolicy.ActionPauseMethod {
			release() // let another botClient of the same bot log in during the wait
			b.waitOffline(ctx, jitter(do.Wait))
			return false, ctx.Err()
		}
		// Telegram did not say whether the bot is logged in, so ask again after a few seconds.
		if do.Action == errpolicy.ActionRetryLater || (do.Action == errpolicy.ActionOtherHelper && !errpolicy.IsConnectionError(err)) {
			release()
			b.waitOffline(ctx, jitter(maxReconnectBackoff))
			return false, ctx.Err()
		}
		return b.afterLoginError(ctx, l, fmt.Errorf("ask Telegram whether bot %d is logged in: %w", b.bot, err))
	}
	if wait := b.loginFlood(); wait > 0 {
		release()
		b.connector.Log.Warn("login of a bot delayed, because Telegram demands a wait", "bot", b.bot, "dc", l.dc, "wait", wait)
		b.waitOffline(ctx, min(wait, floodCheckInterval))
		return false, ctx.Err()
	}
	b.connector.Log.Info("bot is logging in", "bot", b.bot, "dc", l.dc)
	authorization, err := tg.NewClient(l).AuthImportBotAuthorization(ctx, &tg.AuthImportBotAuthorizationRequest{
		APIID: b.connector.APIID, APIHash: b.connector.APIHash, BotAuthToken: string(b.token),
	})
	if err == nil {
		u, ok := authorization.(*tg.AuthAuthorization)
		if !ok {
			return false, fmt.Errorf("log in bot %d: unexpected response %T", b.bot, authorization)
		}
		self, ok := u.User.(*tg.User)
		if !ok {
			return false, errors.New("log in a bot: no account in Telegram's response")
		}
		return true, b.saveLogin(l, self)
	}
	if do := errpolicy.Decide(err); do.Action == errpolicy.ActionPauseMethod {
		return false, b.connector.Keys.SetFlood(b.bot, b.connector.Now().Add(min(do.Wait+time.Second, maxNotedFlood-time.Second)))
	}
	return b.afterLoginError(ctx, l, fmt.Errorf("log in bot %d: %w", b.bot, err))
}

// afterLoginError decides what follows an error while a bot logs in. If Telegram names another home
// data centre, the bot continues there. If the connection was lost, the bot tries again soon. Any other
// error ends runLogin, and the next attempt comes later, because Telegram blocks bots that log in too often.
func (b *botClient) afterLoginError(ctx context.Context, l *lane, err error) (bool, error) {
	switch do := errpolicy.Decide(err); {
	case do.Action == errpolicy.ActionMigrate:
		b.moveHome(do.DC)
		return false, nil
	case do.Action == errpolicy.ActionOtherHelper && errpolicy.IsConnectionError(err):
		sleep.For(ctx, jitter(minReconnectBackoff))
		return false, ctx.Err()
	}
	return false, &laneError{l.dc, l.lastKey(), err}
}

// floodCheckInterval is how often a bot that must not log in yet checks again how long it has to
// wait. The end of the wait is stored as a wall clock time, and somebody may change the clock in
// the meantime.
const floodCheckInterval = time.Minute

// maxNotedFlood is longer than any wait before a login that is stored. If a stored wait seems to be
// longer, the local clock has changed since, and the wait is ignored.
const maxNotedFlood = 24 * time.Hour

// loginFlood returns how long the bot must still wait before it may log in. A result of 0 or less
// means that it may log in now.
func (b *botClient) loginFlood() time.Duration {
	if d := b.connector.Keys.Flood(b.bot).Sub(b.connector.Now()); d < maxNotedFlood {
		return d
	}
	return 0
}

// moveHome changes the bot's home data centre and closes its lanes to the former one.
func (b *botClient) moveHome(dc int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if g := b.groups[b.homeDC]; g != nil && dc != b.homeDC {
		delete(b.groups, b.homeDC)
		for _, l := range g.lanes {
			l.close()
		}
	}
	b.homeDC = dc
}

// saveLogin stores that the bot is logged in, and that lane l leads to its home data centre.
func (b *botClient) saveLogin(l *lane, self *tg.User) error {
	b.mu.Lock()
	b.self, b.offlineUntil = self, time.Time{}
	b.mu.Unlock()
	if err := b.connector.Keys.SetFlood(b.bot, time.Time{}); err != nil {
		return err
	}
	return b.connector.Keys.Edit(b.bot, l.dc, l.lastKey(), func(k *Key) { k.Home = true })
}

func ownAccount(ctx context.Context, api *tg.Client) (*tg.User, error) {
	users, err := api.UsersGetUsers(ctx, []tg.InputUserClass{&tg.InputUserSelf{}})
	if err != nil {
		return nil, err
	}
	for _, u := range users {
		if u, ok := u.(*tg.User); ok {
			return u, nil
		}
	}
	return nil, errors.New("no account of the bot in Telegram's response")
}

// acquireLogin waits until the caller may log a bot in. A MainBot and a Pool may use the same bot,
// and only one of them may log it in at a time. The caller must call release afterwards.
func (s *KeyStore) acquireLogin(ctx context.Context, bot int64) (release func(), err error) {
	s.mu.Lock()
	slot, ok := s.loginSlots[bot]
	if !ok {
		slot = make(chan struct{}, 1)
		s.loginSlots[bot] = slot
	}
	s.mu.Unlock()
	return acquire(ctx, slot)
}
