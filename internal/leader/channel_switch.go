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

// To switch to another storage channel, the leader stops its ChannelParts, commits the switch, and makes new ones.
// The catalog, the lease, the other parts and all requests continue.
// The switch is one commit, so after a crash the library has either the old channel or the new one.

// term has the state of a Leader that changes with its storage channel.
type term struct {
	current  atomic.Pointer[ChannelParts]
	switches chan channelSwitch
	ended    chan struct{} // closed by StopServing

	switchedAt atomic.Pointer[time.Time] // when the last switch began to stop the parts; nil = never

	mu      sync.Mutex
	apiEnds []func() // one for each ChannelParts, because requests stay with the one with which they began
}

// channelSwitch is a call of SwitchChannel.
type channelSwitch struct {
	channel int64
	result  chan error // has room for the one result
}

// Current returns the parts for the present storage channel. A part that outlives a switch must reach the others through it.
func (t *term) Current() *ChannelParts { return t.current.Load() }

// SwitchChannel makes a channel that CheckChannel has accepted the storage channel. It returns when that is stored, and
// Current has the new parts. A switch that has begun continues when ctx ends.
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

// runStorageChannels runs the parts for one storage channel after the other, until ctx ends or a part fails.
func (l *Leader) runStorageChannels(ctx context.Context) error {
	for {
		request, err := l.Current().runUntilSwitch(ctx)
		if ctx.Err() != nil && errors.Is(err, context.Canceled) { // a part was still starting
			return nil
		} else if err != nil || ctx.Err() != nil {
			return err
		}
		l.Current().uploadStates.close()
		refusal := l.DB.SwitchChannel(ctx, request.channel)
		// A commit can succeed although it reports an error, so the new parts ask the catalog for their channel.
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

// runUntilSwitch returns when the parts that use the storage channel have stopped.
func (p *ChannelParts) runUntilSwitch(ctx context.Context) (channelSwitch, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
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
			stop()
			if err := <-ended; err != nil { // the part was still starting
				p.leader.o.Log.Debug("a part of the leader was interrupted for the new storage channel", "err", err)
			}
			return request, nil
		}
	}
}

// botAccount returns the main bot's account, also while the bot connects again after a switch.
func (p *ChannelParts) botAccount() (teleplay.Person, bool) {
	if account, ok := p.Bot.LastAccount(); ok {
		return account, true
	}
	return p.formerAccount, p.formerAccount.ID != 0
}

// reconnectTime is how long the main bot may need to connect again after a switch.
const reconnectTime = 15 * time.Second

// hasJustSwitched reports whether the main bot may still be connecting again. A load balancer must not drop the node for that.
func (l *Leader) hasJustSwitched() bool {
	at := l.switchedAt.Load()
	return at != nil && time.Since(*at) < reconnectTime
}

// addAPIEnd takes the result of API.Lead. It calls end at once if the term has ended meanwhile.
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
