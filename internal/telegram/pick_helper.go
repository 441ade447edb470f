package telegram

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// withAnyHelper calls request with one helper bot after the other until a call succeeds. While no
// helper bot is connected, it waits. It gives up after urgentStallTimeout (10 s). It gives up at
// once when the file is missing, when the request has failed with each connected helper bot, or
// when all helper bots are paused or have no access.
func (p *Pool) withAnyHelper(ctx context.Context, message int32, request func(context.Context, *botClient, locatedPost) error) error {
	return p.withPost(ctx, posts.Key{Number: message}, func(post locatedPost) error { return p.tryHelpers(ctx, post, request) })
}

func (p *Pool) tryHelpers(ctx context.Context, post locatedPost, request func(context.Context, *botClient, locatedPost) error) error {
	p.mu.Lock()
	gone := p.isMissing(post)
	p.mu.Unlock()
	if gone {
		return errpolicy.FileMissing()
	}
	ctx, cancel := context.WithTimeoutCause(ctx, urgentStallTimeout, errpolicy.ErrTimeout)
	defer cancel()
	tried := map[*botClient]bool{}
	var last error
	for {
		changed := p.nextChange()
		h, err := p.pickHelper(post, tried)
		switch {
		case errors.As(err, new(errNoHelper)):
			select {
			case <-changed:
				continue
			case <-p.retryTimer(err):
				continue
			case <-ctx.Done():
				return p.fetchError(post.key, errors.Join(context.Cause(ctx), last))
			}
		case err != nil:
			return p.fetchError(post.key, errors.Join(err, last))
		}
		err = p.confirmEmpty(ctx, h, post, request(ctx, h, post))
		switch {
		case err == nil:
			return nil
		case errors.Is(err, errpolicy.ErrChannelClosed) && ctx.Err() == nil:
			continue // pickHelper leaves this bot out now
		case ctx.Err() != nil:
			return p.fetchError(post.key, errors.Join(context.Cause(ctx), err))
		case errpolicy.Decide(err).Action == errpolicy.ActionMarkMissing:
			p.mu.Lock()
			defer p.mu.Unlock()
			p.markMissing(post)
			p.schedule(time.Now())
			return errpolicy.FileMissing()
		}
		last = err
		tried[h] = true
	}
}

// pickHelper returns a helper bot for a request about a post, but none of those in
// tried. It prefers a bot that already knows where Telegram keeps the file, and then one that is known to be in the channel.
// Otherwise the bots take turns.
func (p *Pool) pickHelper(post locatedPost, tried map[*botClient]bool) (*botClient, error) {
	p.mu.Lock()
	p.rotation++
	turn := p.rotation
	p.mu.Unlock()
	var best *botClient
	var earliest time.Time
	skipped, connecting, lockedOut := false, false, false
	for i := range p.helpers {
		h := p.helpers[(turn+i)%len(p.helpers)]
		switch state, until := h.stateFor(post); {
		case state == botLockedOut:
			lockedOut = true
		case state == botDisabled:
		case state == botConnecting:
			connecting = true
		case state == botPaused:
			if earliest.IsZero() || until.Before(earliest) {
				earliest = until
			}
		case tried[h]:
			skipped = true
		case best == nil,
			best.knownDocument(post) == nil && h.knownDocument(post) != nil,
			!best.accessTo(post).MayDownload() && h.accessTo(post).MayDownload():
			best = h
		}
	}
	switch {
	case best != nil:
		return best, nil
	case skipped:
		return nil, errTried
	case !connecting && !earliest.IsZero():
		return nil, errpolicy.BusyError{Until: earliest}
	case !connecting && lockedOut:
		return nil, errpolicy.ErrChannelClosed
	}
	return nil, errNoHelper{earliest}
}

// errNoHelper means that no helper bot can be used now. The caller should wait until the state of a
// helper bot changes, or until the first pause ends. The field until says when that is; zero = no
// helper bot is paused.
type errNoHelper struct{ until time.Time }

func (errNoHelper) Error() string { return "no helper bot is connected" }

var errTried = errors.New("the request failed with every helper bot")

// retryTimer returns a channel that receives a value when the first paused helper bot can be used
// again. It returns nil if err does not say when that is.
func (p *Pool) retryTimer(err error) <-chan time.Time {
	var n errNoHelper
	if !errors.As(err, &n) || n.until.IsZero() {
		return nil
	}
	return time.After(n.until.Sub(p.connector.Now()))
}
