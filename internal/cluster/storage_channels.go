package cluster

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// StorageChannels lets a node follow its library to a new storage channel. The leader reads the channels from the
// catalog, the other nodes ask the leader, and each node remembers them in its data directory.
type StorageChannels struct {
	cluster  *Cluster
	changed  chan struct{} // wakes Run; one signal stands for any number
	settings *config.Settings
	pool     *telegram.Pool

	mu        sync.Mutex // lets one call of follow run at a time
	known     atomic.Pointer[posts.Storage]
	confirmed atomic.Bool // false while only the setting says which channel is the first one
}

// errOtherIdentity means that a node was given a channel of the library, and has only now learned the first one. Its cache's
// folder, its tickets and its ETags depend on that, so it starts again.
var errOtherIdentity = teleplay.Fail(teleplay.ErrUnavailable, "busy", "This node starts again, because the library began in another storage channel.")

const (
	storageCall Call[None, posts.Storage] = "storage" // asks the leader for the library's channels
	movedCall   Call[None, None]          = "moved"   // tells a follower that they have changed
)

// A follower asks for the channels every storageInterval. The leader waits movedTimeout for a follower to take its news.
const storageInterval, movedTimeout = 15 * time.Second, 5 * time.Second

func newStorageChannels(c *Cluster, s *config.Settings, pool *telegram.Pool) *StorageChannels {
	sc := &StorageChannels{cluster: c, changed: make(chan struct{}, 1), settings: s, pool: pool}
	storage, saved := s.SavedStorage()
	sc.use(storage)
	sc.confirmed.Store(saved || s.JoinsCluster())
	movedCall.Handle(c, func(context.Context, string, None) (None, error) { sc.wake(); return None{}, nil })
	return sc
}

func (sc *StorageChannels) use(storage posts.Storage) {
	sc.pool.SetStorage(storage)
	sc.cluster.book.SetStorage(storage)
	sc.known.Store(&storage)
}

func (sc *StorageChannels) get() (storage posts.Storage, confirmed bool) {
	confirmed = sc.confirmed.Load()
	return *sc.known.Load(), confirmed
}

// follow makes this node use the library's channels. With those of another library, the node stops serving.
func (sc *StorageChannels) follow(storage posts.Storage) error {
	sc.mu.Lock()
	defer sc.mu.Unlock()
	own, log := int64(sc.settings.Channel), sc.cluster.Log
	before, confirmed := sc.get()
	sc.cluster.library.noteLeader(storage.First)
	isGiven := storage.Has(own) || storage.Has(sc.settings.GivenChannel())
	isUnchanged := confirmed && storage.First == own && slices.Equal(before.Later, storage.Later)
	if !isGiven || isUnchanged {
		return nil
	}
	if err := sc.settings.SaveStorage(storage); err != nil {
		log.Warn("this node must learn the storage channel again at its next start", "err", err)
	}
	if storage.First != own { // the pool must not follow, because its downloads go into the cache of own
		log.Info("this node starts again, because the library began in another storage channel", "channel", storage.First)
		sc.cluster.restart.firstChannel.Store(storage.First)
		sc.cluster.Stop(nil)
		return errOtherIdentity
	}
	sc.use(storage)
	sc.confirmed.Store(true)
	if before.Current() != storage.Current() {
		log.Info("this node uses the new storage channel", "channel", storage.Current())
	}
	return nil
}

// Announce gives this node the channels from the catalog, and tells the followers. Only the leader calls it.
func (sc *StorageChannels) Announce(storage posts.Storage) error {
	if len(storage.Later) > 0 {
		defer sc.wake()
	}
	return sc.follow(storage)
}

func (sc *StorageChannels) wake() {
	select {
	case sc.changed <- struct{}{}:
	default:
	}
}

// Run asks the leader for the channels until ctx ends. While this node leads, it tells the others when to ask.
func (sc *StorageChannels) Run(ctx context.Context) {
	for ctx.Err() == nil {
		members, pause := sc.cluster.Ring.Changed(), storageInterval
		if sc.askLeader(ctx) != nil {
			pause = time.Second
		}
		select {
		case <-sc.changed:
			if sc.cluster.Leads() {
				sc.wakeOthers(ctx)
			}
		case <-members:
		case <-time.After(pause):
		case <-ctx.Done():
		}
	}
}

func (sc *StorageChannels) wakeOthers(ctx context.Context) {
	callEach(ctx, sc.cluster.otherNodes(), movedTimeout, func(ctx context.Context, node string) {
		_, _ = movedCall.Send(ctx, sc.cluster, node, None{}) // a node that misses it asks by itself
	})
}

func (sc *StorageChannels) askLeader(ctx context.Context) error {
	leader, ok := sc.cluster.Leader()
	if sc.cluster.Leads() {
		sc.cluster.library.noteLeader(sc.cluster.library.ID()) // another leader may have answered while this node took the lead
		return nil
	} else if !ok {
		return ErrNotLeading
	}
	ctx, cancel := context.WithTimeout(ctx, postCallTimeout)
	defer cancel()
	storage, err := storageCall.Send(ctx, sc.cluster, leader, None{})
	if err != nil {
		return err
	}
	return sc.follow(storage)
}

// Answer registers the leader's handler.
func (sc *StorageChannels) Answer(calls LeaderCalls) {
	storageCall.Handle(calls, func(context.Context, string, None) (posts.Storage, error) { return *sc.known.Load(), nil })
}

// inFirstChannel returns how the pool may read a post without an address. The setting of a new node may name a later
// channel, which has another file under the same message id. So until a leader has answered, the post gets an address,
// for which the pool compares the document.
func (sc *StorageChannels) inFirstChannel(ctx context.Context, s teleplay.Segment) (teleplay.Segment, error) {
	storage, confirmed := sc.get()
	if confirmed {
		return s, nil
	}
	err := sc.askLeader(ctx)
	if err != nil && s.Document != 0 {
		s.Address, err = posts.Address{Channel: storage.First, Message: s.Message}, nil
	}
	return s, err
}
