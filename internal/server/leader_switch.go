package server

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// The parts that use the storage channel remember its message ids. So for a new channel the leader stops them, commits the
// switch, and makes them again in a new LeaderTasks. The catalog, the lease, the other parts and all requests continue.
// The switch is one commit, so after a crash the library has either the old channel or the new one.

// term is what the LeaderTasks of a node share from OpenLeader to Close.
type term struct {
	current  atomic.Pointer[LeaderTasks]
	replaced func(*LeaderTasks) // gets each successor; it may be nil, and is set before Run
	switches chan channelSwitch
	ended    chan struct{} // closed by stopServing

	switchedAt atomic.Pointer[time.Time] // when the last switch began to stop the parts; nil = never

	mu      sync.Mutex
	apiEnds []func() // one for each LeaderTasks, because requests stay with the one with which they began
}

// channelSwitch is a call of SwitchChannel.
type channelSwitch struct {
	channel int64
	result  chan error // has room for the one result
}

// Current returns the parts for the present storage channel. A part that outlives a switch must reach the others through it.
func (l *LeaderTasks) Current() *LeaderTasks {
	if l.term == nil {
		return l
	}
	return l.term.current.Load()
}

// SwitchChannel makes a channel that CheckChannel has accepted the storage channel. It returns when that is stored, and
// Current has the new parts. A switch that has begun continues when ctx ends.
func (l *LeaderTasks) SwitchChannel(ctx context.Context, channel int64) error {
	if err := l.DB.CanSwitchChannel(ctx, channel); err != nil {
		return err
	}
	request := channelSwitch{channel, make(chan error, 1)}
	for switches := l.term.switches; ; switches = nil {
		select {
		case switches <- request:
		case err := <-request.result:
			return err
		case <-l.term.ended:
			return errNotLeading
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// runStorageChannels runs the parts for one storage channel after the other, until ctx ends or a part fails.
func (l *LeaderTasks) runStorageChannels(ctx context.Context) error {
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
		err = l.Current().replace(ctx)
		if ctx.Err() != nil {
			return nil
		} else if err != nil {
			return err
		}
		request.result <- refusal
	}
}

// runUntilSwitch returns when the parts that use the storage channel have stopped.
func (l *LeaderTasks) runUntilSwitch(ctx context.Context) (channelSwitch, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	ended := make(chan error)
	go func() { ended <- l.runChannelParts(ctx) }()
	for {
		select {
		case err := <-ended:
			return channelSwitch{}, err
		case request := <-l.term.switches:
			if request.channel == l.storage.Current() {
				request.result <- nil
				continue
			}
			l.announceMove(ctx, request.channel)
			l.term.switchedAt.Store(new(time.Now()))
			stop()
			if err := <-ended; err != nil { // the part was still starting
				l.o.Log.Debug("a part of the leader was interrupted for the new storage channel", "err", err)
			}
			return request, nil
		}
	}
}

// replace makes the successor of l, whose parts have stopped.
func (l *LeaderTasks) replace(ctx context.Context) error {
	next := &LeaderTasks{
		o: l.o, term: l.term, DB: l.DB, database: l.database, noVolume: l.noVolume, headStarts: l.headStarts,
		Watchers: l.Watchers, Planner: l.Planner, keeper: l.keeper, contents: l.contents, lookups: l.lookups, machines: l.machines,
		limits: l.limits, generation: l.generation,
	}
	next.formerAccount, _ = l.botAccount()
	if err := next.addChannelParts(ctx); err != nil {
		return err
	}
	if l.term.replaced != nil {
		l.term.replaced(next)
	}
	return nil
}

// readStorage reads the storage channels from the catalog, and tells the nodes.
func (l *LeaderTasks) readStorage(ctx context.Context) (posts.Storage, error) {
	storage, err := l.DB.Storage(ctx)
	if err != nil {
		return storage, err
	}
	return storage, l.followStorage(storage)
}

// botAccount returns the main bot's account, also while the bot connects again after a switch.
func (l *LeaderTasks) botAccount() (teleplay.Person, bool) {
	if account, ok := l.bot.LastAccount(); ok {
		return account, true
	}
	return l.formerAccount, l.formerAccount.ID != 0
}

// hasJustSwitched reports whether the main bot may still be connecting again. A load balancer must not drop the node for that.
func (l *LeaderTasks) hasJustSwitched() bool {
	at := l.term.switchedAt.Load()
	return at != nil && time.Since(*at) < telegramTimeout
}

// addAPIEnd takes the result of API.Lead. It calls end at once if the term has ended meanwhile.
func (t *term) addAPIEnd(end func()) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	select {
	case <-t.ended:
		end()
		return errNotLeading
	default:
		t.apiEnds = append(t.apiEnds, end)
		return nil
	}
}

// stopServing makes the API stop using the catalog of this node. It then forwards requests to the new leader.
func (t *term) stopServing() {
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

// uploadStates is the catalog as the receiver uses it. A request can outlive its receiver, and must not store the message
// ids of the old channel after a switch.
type uploadStates struct {
	receiver.Catalog
	mu     sync.RWMutex
	closed bool
}

var errSwitched = wording.Fail(teleplay.ErrUnavailable, "busy", texts.New("The library has just changed its storage channel. Try again.")).After(time.Second)

func (s *uploadStates) SaveUpload(ctx context.Context, u teleplay.ResumableUpload) (teleplay.ResumableUpload, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.closed {
		return u, errSwitched
	}
	return s.Catalog.SaveUpload(ctx, u)
}

func (s *uploadStates) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
}
