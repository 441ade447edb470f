package telegram

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxCallTime is the time limit for one request of the main bot, including the wait for its login.
// It is also how long Edit and Answer repeat a failed request.
const maxCallTime = time.Minute

// callOnce calls the function request once, as soon as the main bot is logged in, and converts its
// error to an error of the root package. After a lost connection, a flood error or a lost login the
// error is ErrUnavailable, and the caller may call callOnce again. So request must be safe to
// repeat.
func (b *MainBot) callOnce(ctx context.Context, what string, request func(context.Context, *tg.Client) error) error {
	return b.callWithin(ctx, maxCallTime, what, request)
}

// callWithin is callOnce with another time limit.
func (b *MainBot) callWithin(ctx context.Context, limit time.Duration, what string, request func(context.Context, *tg.Client) error) error {
	limited, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	err := b.waitLogin(limited)
	l := b.client.lane(0)
	if err == nil {
		err = request(limited, b.client.obeyingWaits(l))
	}
	return b.callError(ctx, what, l, err)
}

// callError converts the error of a request on lane l to an error of the root package. l is nil if the request was not sent.
func (b *MainBot) callError(ctx context.Context, what string, l *lane, err error) error {
	do := errpolicy.Decide(err)
	switch {
	case err == nil, do.Action == errpolicy.ActionSucceed:
		return nil
	case ctx.Err() != nil:
		err = ctx.Err()
	case errors.As(err, new(*teleplay.Error)):
	case do.Action == errpolicy.ActionPauseMethod:
		if do.Wait > maxCallTime && !errors.As(err, new(errpolicy.PausedError)) {
			b.connector.Log.Warn("Telegram asked the bot to wait", "request", what, "wait", do.Wait)
		}
		err = fmt.Errorf("%w: %w", errpolicy.UpstreamBusy(do.Wait), err)
	case do.Action == errpolicy.ActionLogin, do.Action == errpolicy.ActionNewKey, errpolicy.IsBotMoved(err):
		b.client.applyError("", l, err)
		err = fmt.Errorf("%w: %w", errNoResponse, err)
	case do.Action == errpolicy.ActionOtherHelper, do.Action == errpolicy.ActionRetryLater,
		do.Action == errpolicy.ActionFewerLanes:
		err = fmt.Errorf("%w: %w", errNoResponse, err)
	default:
		if do.Action == errpolicy.ActionPauseBot {
			b.channel.Forget()
			b.checkChannelSoon()
		}
		err = errpolicy.UserError(err)
	}
	return fmt.Errorf("%s: %w", what, err)
}

// errNoResponse means that Telegram may not have carried out a request, for example because the
// connection was lost. The caller should repeat it.
var errNoResponse = teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "Telegram does not answer.")

// callUntilDone repeats callOnce for up to maxCallTime (1 minute) if the request failed with an
// error that may pass. It is for methods of MainBot whose callers do not repeat a failed call.
func (b *MainBot) callUntilDone(ctx context.Context, what string, request func(context.Context, *tg.Client) error) error {
	end := time.Now().Add(maxCallTime)
	for try := 0; ; try++ {
		err := b.callOnce(ctx, what, request)
		wait := sleep.Backoff(2*try, 100*time.Millisecond, 10*time.Second) // four times as long each time
		switch do := errpolicy.Decide(err); {
		case err == nil:
			return nil
		case do.Action == errpolicy.ActionPauseMethod:
			wait = do.Wait
		case !errors.Is(err, errNoResponse):
			return err
		}
		if wait > time.Until(end) || sleep.For(ctx, wait) != nil {
			return err
		}
	}
}
