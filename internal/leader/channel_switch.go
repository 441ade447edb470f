package leader

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// To switch to another storage channel, the leader stops its ChannelParts, commits the switch, and creates new
// ChannelParts. The catalog, the lease, the other parts and all requests keep running. The switch is one transaction, so
// after a crash the library has either the old channel or the new one.

// term has the mutable state of a Leader: its current ChannelParts, and what is needed to replace them and to stop serving.
type term struct {
	current  atomic.Pointer[ChannelParts]
	switches chan channelSwitch
	ended    chan struct{} // closed by StopServing

	switchedAt atomic.Pointer[time.Time] // when the last switch began to stop the parts; nil = never

	mu sync.Mutex
	// apiEnds has the cleanup function that API.Lead has returned for each ChannelParts. They all run only in StopServing, because
	// requests that began before a switch still use the old parts.
	apiEnds []func()
}

// channelSwitch is a request from SwitchChannel to runStorageChannels.
type channelSwitch struct {
	channel int64
	result  chan error // buffered, so that sending the result never blocks
}

// Current returns the parts for the current storage channel. Code that outlives a switch must call it each time, and not keep the result.
func (t *term) Current() *ChannelParts { return t.current.Load() }

// SwitchChannel switches the library to a new storage channel, which CheckChannel must have accepted. It returns when the switch
// is committed and Current returns the new parts. Cancelling ctx does not abort a switch that has begun.
func (l *Leader) SwitchChannel(ctx context.Context, channel int64) error {
	if err := l.DB.CanSwitchChannel(ctx, channel); err != nil {
		return err
	}
	request := channelSwitch{channel, make(chan error, 1)}
	for switches := l.switches; ; switches = nil {
		select {
		case switches <- request:
		case err := <-request.result:
			return err
		case <-l.ended:
			return cluster.ErrNotLeading
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// runStorageChannels runs the ChannelParts, and replaces them at each switch of the channel, until ctx ends or a part fails.
func (l *Leader) runStorageChannels(ctx context.Context) error {
	for {
		request, err := l.Current().runUntilSwitch(ctx)
		if ctx.Err() != nil && errors.Is(err, context.Canceled) { // the leader is stopping, so a part that reports the cancellation has not failed
			return nil
		} else if err != nil || ctx.Err() != nil {
			return err
		}
		l.Current().uploadStates.close()
		refusal := l.DB.SwitchChannel(ctx, request.channel)
		// A commit can succeed although it reports an error, so the parts are always reopened, for whichever channel the catalog now has.
		account, _ := l.Current().botAccount()
		err = l.openChannelParts(ctx, account)
		if ctx.Err() != nil {
			return nil
		} else if err != nil {
			return err
		}
		request.result <- refusal
	}
}

// runUntilSwitch runs the parts until a switch is requested, a part fails or ctx ends. It returns the request, if any, after all parts have stopped.
func (p *ChannelParts) runUntilSwitch(ctx context.Context) (channelSwitch, error) {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	ended := make(chan error)
	go func() { ended <- p.run(ctx) }()
	for {
		select {
		case err := <-ended:
			return channelSwitch{}, err
		case request := <-p.leader.switches:
			if request.channel == p.storage.Current() {
				request.result <- nil
				continue
			}
			p.announceMove(ctx, request.channel)
			p.leader.switchedAt.Store(new(time.Now()))
			stop(errSwitched)
			// A part that was still starting returns an error when it is stopped. That is no reason to give up the switch.
			if err := <-ended; err != nil {
				p.leader.o.Log.Debug("a part of the leader was interrupted for the new storage channel", "err", err)
			}
			return request, nil
		}
	}
}

// botAccount returns the main bot's account. While the bot reconnects after a switch, it returns the account from before.
func (p *ChannelParts) botAccount() (teleplay.Person, bool) {
	if account, ok := p.Bot.LastAccount(); ok {
		return account, true
	}
	return p.formerAccount, p.formerAccount.ID != 0
}

// reconnectTime is how long the main bot may need to connect again after a switch.
const reconnectTime = 15 * time.Second

// hasJustSwitched reports whether the main bot may still be reconnecting after a switch. GET /ready passes meanwhile, so
// that a load balancer does not drop the node.
func (l *Leader) hasJustSwitched() bool {
	at := l.switchedAt.Load()
	return at != nil && time.Since(*at) < reconnectTime
}

// addAPIEnd registers the cleanup function from API.Lead for StopServing. If the term has already ended, it calls end at once and fails.
func (t *term) addAPIEnd(end func()) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	select {
	case <-t.ended:
		end()
		return cluster.ErrNotLeading
	default:
		t.apiEnds = append(t.apiEnds, end)
		return nil
	}
}

// StopServing makes the API stop using the catalog of this node. It then forwards requests to the new leader.
func (t *term) StopServing() {
	t.mu.Lock()
	defer t.mu.Unlock()
	select {
	case <-t.ended:
	default:
		close(t.ended)
	}
	for _, end := range slices.Backward(t.apiEnds) {
		end()
	}
}
