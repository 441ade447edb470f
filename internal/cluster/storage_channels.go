package cluster

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// StorageChannels tracks the list of the library's storage channels, so that a node notices when the library moves to a new channel. The leader reads
// the list from the catalog, followers poll the leader for it, and each node saves it in its data directory.
type StorageChannels struct {
	cluster  *Cluster
	changed  chan struct{} // wakes Run; signals are coalesced
	settings *config.Settings
	pool     *telegram.Pool

	mu        sync.Mutex // lets only one goroutine at a time run the method follow
	known     atomic.Pointer[posts.Storage]
	confirmed atomic.Bool // true once the library's first storage channel is known; until then, the configured channel is assumed to be it
}

// errOtherIdentity means that this node must restart, because it has mistaken a later storage channel of the library for the first one. The first
// channel's id identifies the library, so the name of the cache folder, the playback tickets and the ETags all depend on it.
var errOtherIdentity = teleplay.Fail(teleplay.ErrUnavailable, "busy", "This node starts again, because the library began in another storage channel.")

const (
	storageCall Call[None, posts.Storage] = "storage" // asks the leader for the library's storage channels
	movedCall   Call[None, None]          = "moved"   // tells a follower that the list of storage channels has changed
)

// storageInterval is how often a follower asks the leader for the list of storage channels. movedTimeout is the timeout for telling a follower that the
// list has changed.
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
		// This node has the wrong library id (the id of the first storage channel), so it must restart. Until then, the bots must not get the new list
		// of channels: what they download would be cached under the wrong id.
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

func (sc *StorageChannels) wake() { sleep.Wake(sc.changed) }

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
		// This node leads, so clear the state "this node's library differs from the leader's". A late answer from the former leader could have set it.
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

// inFirstChannel keeps a download from reading the wrong channel. The s argument names no channel, which means the library's first storage channel.
// But a new node can mistake a later channel for the first one, so it asks the leader unless the first channel is already confirmed.
// If asking fails, inFirstChannel returns the error, unless s has a document id with which the download can detect a wrong file.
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
