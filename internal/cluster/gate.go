package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/ring"
)

// gate takes this node out of service ("excludes" it) while the leader has another protocol version or another library. An excluded node
// answers clients and other nodes with an error that says why. It keeps its data, and the leader counts it as absent.
//
// The node returns to service only when a compatible leader appears. It is not enough that the incompatible leader goes away.
type gate struct {
	cluster     *Cluster
	otherLeader atomic.Pointer[ring.Member] // the most recent leader, if its protocol version differs from this node's; otherwise nil

	mu        sync.Mutex
	announced bool // the value of IsExcluded (this node is out of service) that was last published by gossip
}

// The next four methods implement the interface of peer.Options.Gate. peer.Wire uses them to refuse requests between nodes whose protocol versions or
// libraries differ.
func (g *gate) Protocol() int              { return g.cluster.Ring.Protocol() }
func (g *gate) ProtocolOf(node string) int { return g.cluster.Ring.ProtocolOf(ring.NodeID(node)) }
func (g *gate) Library() int64             { return g.cluster.library.ID() }
func (g *gate) IsExcluded() bool           { return g.otherLeader.Load() != nil || g.cluster.library.isWrong() }

// run checks whether the leader has the same protocol version as this node. It repeats the check after each change in gossip, until ctx ends.
func (g *gate) run(ctx context.Context) {
	for {
		changed := g.cluster.Ring.Changed()
		if id, ok := g.cluster.Leader(); ok {
			if leader := g.cluster.Member(id); leader.ID != "" && leader.State != ring.Gone {
				g.noteLeader(leader)
			}
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

func (g *gate) noteLeader(leader ring.Member) {
	defer g.announce()
	if leader.Protocol == g.Protocol() {
		g.otherLeader.Store(nil)
	} else {
		g.otherLeader.Store(&leader)
	}
}

// announce tells the other nodes by gossip whether this node is out of service (IsExcluded). It does nothing if that has not changed.
func (g *gate) announce() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if r, excluded := g.cluster.Ring, g.IsExcluded(); r != nil && excluded != g.announced {
		g.announced = excluded
		r.SetExcluded(excluded)
	}
}

// check returns an error for clients if this node is out of service because the leader has another protocol version or library. Otherwise it returns nil.
func (g *gate) check() error {
	if leader := g.otherLeader.Load(); leader != nil {
		return upgradeError(g.cluster.Member(g.cluster.Self), *leader)
	}
	if g.cluster.library.isWrong() {
		return errWrongLibrary
	}
	return nil
}

// refusalFor returns the "upgrade TelePlay" error with which this node rejects a forwarded client request.
// Its argument is the id of the forwarding node, whose protocol version differs from this node's.
func (g *gate) refusalFor(node string) error {
	return upgradeError(g.cluster.Member(node), g.cluster.Member(g.cluster.Self))
}

func upgradeError(follower, leader ring.Member) error {
	earlier, later := byProtocol(follower, leader)
	return wording.Fail(teleplay.ErrUnavailable, "no_leader", texts.New(
		"An administrator must upgrade TelePlay on the machine {machine}, because {other} has a later version.",
		texts.Values{"machine": earlier.Name, "other": later.Name}))
}

func byProtocol(a, b ring.Member) (earlier, later ring.Member) {
	if a.Protocol > b.Protocol {
		return b, a
	}
	return a, b
}

// problem returns the alarm text for Problems.OtherVersion, or "" if the protocol versions match. On the leader, the text names each follower with another
// version, because such a follower might not have noticed the mismatch itself.
func (g *gate) problem() string {
	c := g.cluster
	if leader := g.otherLeader.Load(); leader != nil {
		return upgradeText(c.Member(c.Self), *leader)
	}
	if !c.Leads() {
		return ""
	}
	problems := slicesx.Map(g.otherVersions(), func(m ring.Member) string { return upgradeText(m, c.Member(c.Self)) })
	slices.Sort(problems)
	return strings.Join(problems, " ")
}

// otherVersions returns the running nodes whose protocol differs from this node's. Removed nodes are left out.
func (g *gate) otherVersions() []ring.Member {
	return slices.DeleteFunc(g.cluster.Members(), func(m ring.Member) bool { return m.State == ring.Gone || m.Protocol == g.Protocol() })
}

func upgradeText(follower, leader ring.Member) string {
	earlier, later := byProtocol(follower, leader)
	return fmt.Sprintf("Upgrade TelePlay on %s to the version of %s. Until then, %s serves nothing, and its cached and kept files stay on its disk.",
		earlier.Name, later.Name, follower.Name)
}
