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

// libraryIdentity detects that this node and the leader belong to different libraries, in which case this node is taken out of service. A library's id is the
// id of its first storage channel. The node cannot switch libraries without a restart, because the same chunk ids mean different bytes in another library.
type libraryIdentity struct {
	cluster *Cluster
	own     atomic.Int64 // the id of this node's library; 0 until open is called
	other   atomic.Int64 // the id of the leader's library if it differs from this node's, and otherwise 0
	unused  atomic.Bool  // true if this node's own SQLite catalog lists files, but is ignored because the node is a follower
}

// open records the id of this node's library, which is the id of the first storage channel. Call it before the node caches any chunk.
func (l *libraryIdentity) open(s *config.Settings) {
	l.own.Store(int64(s.Channel))
}

// noteLeader compares the leader's library with this node's. Its argument identifies the leader's library by its first storage channel.
// If the libraries differ, this node is taken out of service, and gossip tells the other nodes.
func (l *libraryIdentity) noteLeader(first int64) {
	if first == l.ID() {
		first = 0
	}
	l.other.Store(first)
	l.cluster.gate.announce()
}

func (l *libraryIdentity) ID() int64     { return l.own.Load() }
func (l *libraryIdentity) isWrong() bool { return l.other.Load() != 0 }

// problem returns the warning that this node and the leader belong to different libraries. It returns "" if they belong to the same one.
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

// SetUnusedLibrary turns an alarm on or off. The alarm says that this node's own catalog lists files, but is ignored because the node is a follower.
func (c *Cluster) SetUnusedLibrary(unused bool) { c.library.unused.Store(unused) }
