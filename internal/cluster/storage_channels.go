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

// StorageChannels tracks the library's storage channels, so that a node notices a move to a new one. The leader reads them
// from the catalog, the followers poll the leader, and each node saves them in its data directory.
type StorageChannels struct {
	cluster  *Cluster
	changed  chan struct{} // wakes Run; signals are coalesced
	settings *config.Settings
	pool     *telegram.Pool

	mu        sync.Mutex // serializes the calls of follow
	known     atomic.Pointer[posts.Storage]
	confirmed atomic.Bool // false while the first channel is only assumed from the settings
}

// errOtherIdentity means that the library has moved, and that this node has mistaken a later storage channel for the first one. The
// node must restart with the real first channel, because its cache's folder, its tickets and its ETags depend on that channel's id.
var errOtherIdentity = teleplay.Fail(teleplay.ErrUnavailable, "busy", "This node starts again, because the library began in another storage channel.")

const (
	storageCall Call[None, posts.Storage] = "storage" // asks the leader for the library's channels
	movedCall   Call[None, None]          = "moved"   // tells a follower that the channels have changed
)

// A follower polls the leader for the channels every storageInterval. movedTimeout is the timeout of a movedCall.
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

// follow saves and applies the leader's list of storage channels. If the list belongs to another library, this node goes out of service instead.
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
	if storage.First != own {
		// Restart, and do not give the pool the new channels before that. Its downloads would be cached under the wrong library id.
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

// Announce applies the catalog's list of storage channels on this node, and notifies the followers. Only the leader calls it.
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

// Run polls the leader for the storage channels until ctx ends. On the leader, it notifies the followers of each change instead.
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
		_, _ = movedCall.Send(ctx, sc.cluster, node, None{}) // a node that misses the call polls the leader anyway
	})
}

func (sc *StorageChannels) askLeader(ctx context.Context) error {
	leader, ok := sc.cluster.Leader()
	if sc.cluster.Leads() {
		// A leader cannot have another library than its own. Clear any mismatch, which a late answer from the former leader may have recorded.
		sc.cluster.library.noteLeader(sc.cluster.library.ID())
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

// Answer registers the leader's handler for storageCall, which returns the library's storage channels.
func (sc *StorageChannels) Answer(calls LeaderCalls) {
	storageCall.Handle(calls, func(context.Context, string, None) (posts.Storage, error) { return *sc.known.Load(), nil })
}

// inFirstChannel prepares the download of a post without an address. Such a post is in the first storage channel, but a new node may
// mistake a later channel for the first, and would get another file. So the node asks the leader, unless one has already confirmed
// the channel. If that fails, the download goes on only if the post's document is known, because the pool then detects a wrong file.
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
