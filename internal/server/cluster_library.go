package server

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/ring"
)

// AlarmWrongLibrary is the kind of alarm of a node whose leader has another library.
const AlarmWrongLibrary = "wrong_library"

var errWrongLibrary = wording.Fail(teleplay.ErrUnavailable, "no_leader",
	texts.New("This node belongs to another library than the leader. An administrator must restart it."))

// libraryIdentity compares the library of this node with that of the leader. A library is identified by its first
// storage channel. A node keeps its library until it stops, because its caches have that library's chunks.
//
// With the wrong library a node serves nothing, to clients or to other nodes. That lasts until a leader has its library,
// so also while no node leads.
type libraryIdentity struct {
	cluster *cluster
	joined  bool         // whether this node has its settings from the leader; set by open
	own     atomic.Int64 // 0 until open is called

	mu    sync.Mutex   // keeps gossip in step with other
	other atomic.Int64 // the last leader's library; 0 = it is this node's
}

// open must be called before the node has any chunk.
func (l *libraryIdentity) open(s *config.Settings) {
	l.joined = s.JoinsCluster()
	l.own.Store(int64(s.Channel))
}

// noteLeader gets the first channel of the leader's library.
func (l *libraryIdentity) noteLeader(first int64) {
	if first == l.ID() {
		first = 0
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if r := l.cluster.ring; r != nil && l.other.Swap(first) != first {
		r.SetWrongLibrary(first != 0)
	}
}

// ID, IsWrong and IsCommon implement peer.Options.Library.
func (l *libraryIdentity) ID() int64 { return l.own.Load() }

func (l *libraryIdentity) IsWrong() bool { return l.other.Load() != 0 }

// IsCommon is true for the calls with which nodes notice the difference, report it and end it.
func (*libraryIdentity) IsCommon(call string) bool {
	return slices.Contains([]string{"setup", "storage", "moved", "status", "drain", "removed"}, call)
}

// check implements api.Peers.CheckLibrary.
func (l *libraryIdentity) check() error {
	if l.IsWrong() {
		return errWrongLibrary
	}
	return nil
}

// problem returns the text of AlarmWrongLibrary, or "".
func (l *libraryIdentity) problem() string {
	other := l.other.Load()
	if other == 0 {
		return ""
	}
	cure := "restart this node"
	if !l.joined {
		cure = fmt.Sprintf("set TELEGRAM_STORAGE_CHANNEL_ID=%d on this node and restart it", other)
	}
	return fmt.Sprintf("This node belongs to another library than the leader, so it serves nothing. "+
		"Its library began in the channel %d, and the leader's in %d. To join the leader's library, %s. The cached and kept files stay on its disk.",
		l.ID(), other, cure)
}

// servesLibrary reports whether a member runs and works for the leader's library.
func servesLibrary(m ring.Member) bool { return m.State != ring.Gone && !m.WrongLibrary }
