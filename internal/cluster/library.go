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

// libraryIdentity detects that this node and the leader belong to different libraries. The gate then takes this node out of service. A library is
// identified by its first storage channel. A running node cannot switch to the leader's library, because its cached chunks would be wrong there.
type libraryIdentity struct {
	cluster *Cluster
	own     atomic.Int64 // this node's library; 0 until open is called
	other   atomic.Int64 // the last leader's library if it differs from own; otherwise 0
	unused  atomic.Bool  // this node does not lead, although its SQLite database has files
}

// open sets this node's library. It must be called before the node caches any chunk.
func (l *libraryIdentity) open(s *config.Settings) {
	l.own.Store(int64(s.Channel))
}

// noteLeader records the leader's library, given by its first storage channel, and announces whether this node is now excluded.
func (l *libraryIdentity) noteLeader(first int64) {
	if first == l.ID() {
		first = 0
	}
	l.other.Store(first)
	l.cluster.gate.announce()
}

func (l *libraryIdentity) ID() int64     { return l.own.Load() }
func (l *libraryIdentity) isWrong() bool { return l.other.Load() != 0 }

// problem returns the text of Problems.WrongLibrary, or "".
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

// SetUnusedLibrary records whether this node is a follower although its own database has files. That raises an alarm.
func (c *Cluster) SetUnusedLibrary(unused bool) { c.library.unused.Store(unused) }
