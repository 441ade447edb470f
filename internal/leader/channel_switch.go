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

// To switch to another storage channel, the leader stops its ChannelParts, commits the switch in the catalog, and creates new ChannelParts. Everything
// else keeps running, including HTTP requests. The commit is one transaction, so after a crash the library has either the old channel or the new one.

// term holds the state that changes while a node is the leader: the current ChannelParts, requests to replace them, and the API's cleanup functions.
type term struct {
	current  atomic.Pointer[ChannelParts]
	switches chan channelSwitch
	ended    chan struct{} // closed by StopServing

	switchedAt atomic.Pointer[time.Time] // when the last switch of the storage channel began to stop the old ChannelParts; nil = no switch yet

	mu sync.Mutex
	// apiEnds has the cleanup functions that API.Lead has returned, one for each ChannelParts. They run in StopServing, and
	// not at a switch of the storage channel, because requests that began before the switch still use the old ChannelParts.
	apiEnds []func()
}

// channelSwitch is a request from SwitchChannel to runStorageChannels.
type channelSwitch struct {
	channel int64
	result  chan error // buffered, so that sending the result never blocks
}

// Current returns the ChannelParts for the current storage channel. Do not keep the result for long: a switch to another channel replaces it.
func (t *term) Current() *ChannelParts { return t.current.Load() }

// SwitchChannel switches the library to a new storage channel, which CheckChannel must have accepted. It waits until the switch
// is committed and the ChannelParts for the new channel are open. Cancelling ctx ends the wait, but not a switch that has begun.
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
		if ctx.Err() != nil && errors.Is(err, context.Canceled) { // the leader is stopping, so context.Canceled is no failure
			return nil
		} else if err != nil || ctx.Err() != nil {
			return err
		}
		l.Current().uploadStates.close()
		refusal := l.DB.SwitchChannel(ctx, request.channel)
		// Reopen the ChannelParts even if SwitchChannel has failed. Its commit may have succeeded despite the error, so the
		// catalog decides which channel they use.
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

// runUntilSwitch runs the ChannelParts until SwitchChannel requests another storage channel, one of the parts fails, or
// ctx ends. It waits until all parts have stopped, and returns the request, if there was one.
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

// botAccount returns the main bot's Telegram account, and whether it is known. While the bot reconnects after a switch of
// the storage channel, botAccount returns the account that was saved before the switch.
func (p *ChannelParts) botAccount() (teleplay.Person, bool) {
	if account, ok := p.Bot.LastAccount(); ok {
		return account, true
	}
	return p.formerAccount, p.formerAccount.ID != 0
}

// reconnectTime is the time that the main bot is given to reconnect after a switch of the storage channel.
const reconnectTime = 15 * time.Second

// hasJustSwitched reports whether a switch of the storage channel began less than reconnectTime ago. During that time GET
// /ready tolerates a disconnected main bot, so that a load balancer does not drop the node.
func (l *Leader) hasJustSwitched() bool {
	at := l.switchedAt.Load()
	return at != nil && time.Since(*at) < reconnectTime
}

// addAPIEnd saves a cleanup function from API.Lead, so that StopServing calls it. If StopServing has already run, addAPIEnd calls it at once and fails.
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

// StopServing makes the API stop using the catalog of this node. From then on, the API forwards requests to the new leader.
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
