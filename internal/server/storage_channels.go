package server

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// storageChannels lets a node follow its library to a new storage channel. The leader reads the channels from the
// catalog, the other nodes ask the leader, and each node remembers them in its data directory.
type storageChannels struct {
	cluster *cluster
	changed chan struct{} // wakes run; one signal stands for any number
	// These two are set by open.
	settings *config.Settings
	pool     *telegram.Pool

	mu          sync.Mutex // lets one call of follow run at a time
	known       atomic.Pointer[posts.Storage]
	confirmed   atomic.Bool  // false while only the setting says which channel is the first one
	restartWith atomic.Int64 // the first channel; see errOtherIdentity
}

// errOtherIdentity means that a node was given a channel of the library, and has only now learned the first one. Its cache's
// folder, its tickets and its ETags depend on that, so it starts again.
var errOtherIdentity = teleplay.Fail(teleplay.ErrUnavailable, "busy", "This node starts again, because the library began in another storage channel.")

// followStorage tells this node, and through it the others, which storage channels the catalog has.
func (l *LeaderTasks) followStorage(storage posts.Storage) error {
	if storage.First == 0 { // a new library
		if storage = l.o.Settings.Storage(); len(storage.Later) > 0 {
			e := teleplay.Fail(teleplay.ErrConflict, "", "the database is empty, but DATA_DIR belongs to a library that has moved to another storage channel")
			e.Hint = "run teleplay restore, or delete the file " + config.StorageFile + " in DATA_DIR to start a new library"
			return e
		}
	}
	if l.o.OnStorage == nil {
		l.o.Pool.SetStorage(storage)
		return nil
	}
	return l.o.OnStorage(storage)
}

func (sc *storageChannels) open(s *config.Settings, pool *telegram.Pool) {
	sc.settings, sc.pool = s, pool
	storage, saved := s.SavedStorage()
	sc.use(storage)
	sc.confirmed.Store(saved || s.JoinsCluster())
}

func (sc *storageChannels) use(storage posts.Storage) {
	sc.pool.SetStorage(storage)
	sc.cluster.posts.book.SetStorage(storage)
	sc.known.Store(&storage)
}

func (sc *storageChannels) get() (storage posts.Storage, confirmed bool) {
	confirmed = sc.confirmed.Load()
	if known := sc.known.Load(); known != nil {
		storage = *known
	}
	return storage, confirmed
}

// follow makes this node use the library's channels. With those of another library, the node stops serving.
func (sc *storageChannels) follow(storage posts.Storage) error {
	sc.mu.Lock()
	defer sc.mu.Unlock()
	own, log := int64(sc.settings.Channel), sc.cluster.log
	before, confirmed := sc.get()
	sc.cluster.library.noteLeader(storage.First)
	isGiven := storage.Has(own) || storage.Has(sc.settings.GivenChannel())
	if !isGiven || confirmed && storage.First == own && slices.Equal(before.Later, storage.Later) {
		return nil
	}
	if err := sc.settings.SaveStorage(storage); err != nil {
		log.Warn("this node must learn the storage channel again at its next start", "err", err)
	}
	if storage.First != own { // the pool must not follow, because its downloads go into the cache of own
		log.Info("this node starts again, because the library began in another storage channel", "channel", storage.First)
		sc.restartWith.Store(storage.First)
		sc.cluster.stop(nil)
		return errOtherIdentity
	}
	sc.use(storage)
	sc.confirmed.Store(true)
	if before.Current() != storage.Current() {
		log.Info("this node uses the new storage channel", "channel", storage.Current())
	}
	return nil
}

// announce is follow for the leader.
func (sc *storageChannels) announce(storage posts.Storage) error {
	if len(storage.Later) > 0 {
		defer sc.wake()
	}
	return sc.follow(storage)
}

func (sc *storageChannels) wake() {
	select {
	case sc.changed <- struct{}{}:
	default:
	}
}

// run asks the leader for the channels until ctx ends. While this node leads, it tells the others when to ask.
func (sc *storageChannels) run(ctx context.Context) {
	for ctx.Err() == nil {
		members, pause := sc.cluster.ring.Changed(), settingsInterval
		if sc.askLeader(ctx) != nil {
			pause = time.Second
		}
		select {
		case <-sc.changed:
			if sc.cluster.leading() != nil {
				sc.wakeOthers(ctx)
			}
		case <-members:
		case <-time.After(pause):
		case <-ctx.Done():
		}
	}
}

func (sc *storageChannels) wakeOthers(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, settingsTimeout)
	defer cancel()
	var calls sync.WaitGroup
	for _, node := range sc.cluster.otherNodes() {
		calls.Go(func() { _ = sc.cluster.call(ctx, node, "moved", nil, nil) }) // a node that misses it asks by itself
	}
	calls.Wait()
}

func (sc *storageChannels) askLeader(ctx context.Context) error {
	leader, ok := sc.cluster.leader()
	if sc.cluster.leading() != nil {
		sc.cluster.library.noteLeader(sc.cluster.library.ID()) // another leader may have answered while this node took the lead
		return nil
	} else if !ok {
		return errNotLeading
	}
	ctx, cancel := context.WithTimeout(ctx, postCallTimeout)
	defer cancel()
	var storage posts.Storage
	if err := sc.cluster.call(ctx, leader, "storage", nil, &storage); err != nil {
		return err
	}
	return sc.follow(storage)
}

// handleStorage tells another node the library's channels.
func (sc *storageChannels) handleStorage(context.Context, [32]byte, []byte) ([]byte, error) {
	if sc.cluster.leading() == nil {
		return nil, errNotLeading
	}
	return json.Marshal(sc.known.Load())
}

// handleMoved answers the leader, which says that the channels have changed.
func (sc *storageChannels) handleMoved(context.Context, [32]byte, []byte) ([]byte, error) {
	sc.wake()
	return nil, nil
}

// inFirstChannel returns how the pool may read a post without an address. The setting of a new node may name a later
// channel, which has another file under the same message id. So until a leader has answered, the post gets an address,
// for which the pool compares the document.
func (sc *storageChannels) inFirstChannel(ctx context.Context, s teleplay.Segment) (teleplay.Segment, error) {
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
