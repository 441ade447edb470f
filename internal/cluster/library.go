package cluster

import (
	"fmt"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

var errWrongLibrary = wording.Fail(teleplay.ErrUnavailable, "no_leader",
	texts.New("This node belongs to another library than the leader. An administrator must restart it."))

// libraryIdentity compares the library of this node with that of the leader. A library is identified by its first
// storage channel. A node keeps its library until it stops, because its caches have that library's chunks.
// With the wrong library, the gate excludes it.
type libraryIdentity struct {
	cluster *Cluster
	own     atomic.Int64 // 0 until open is called
	other   atomic.Int64 // the last leader's library; 0 = it is this node's
	unused  atomic.Bool  // this node does not lead, although its SQLite database has files
}

// open must be called before the node has any chunk.
func (l *libraryIdentity) open(s *config.Settings) {
	l.own.Store(int64(s.Channel))
}

// noteLeader gets the first channel of the leader's library.
func (l *libraryIdentity) noteLeader(first int64) {
	if first == l.ID() {
		first = 0
	}
	l.other.Store(first)
	l.cluster.gate.announce()
}

func (l *libraryIdentity) ID() int64     { return l.own.Load() }
func (l *libraryIdentity) isWrong() bool { return l.other.Load() != 0 }

// problem returns Problems.WrongLibrary, or "".
func (l *libraryIdentity) problem() string {
	other := l.other.Load()
	if other == 0 {
		return ""
	}
	cure := "restart this node"
	if !l.cluster.Settings.JoinsCluster() {
		cure = fmt.Sprintf("set TELEGRAM_STORAGE_CHANNEL_ID=%d on this node and restart it", other)
	}
	return fmt.Sprintf("This node belongs to another library than the leader, so it serves nothing. "+
		"Its library began in the channel %d, and the leader's in %d. To join the leader's library, %s. The cached and kept files stay on its disk.",
		l.ID(), other, cure)
}

// SetUnusedLibrary sets Problems.UnusedLibrary.
func (c *Cluster) SetUnusedLibrary(unused bool) { c.library.unused.Store(unused) }
