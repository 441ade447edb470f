package ring_test

import (
	"errors"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
)

// TestSites checks that a node owns extents only for nodes at its own site.
func TestSites(t *testing.T) {
	runCluster(t, 2, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Site = "cabin"
		cabin := c.start(o)
		c.within(2*time.Second, "all nodes see each other", allSeeAll(c.nodes...))
		home := c.nodes[0]
		c.within(time.Second, "each site has its own owners of extents", func() bool {
			return home.Snapshot().Hash() == c.nodes[1].Snapshot().Hash() &&
				home.Snapshot().Hash() != cabin.Snapshot().Hash() && home.member(cabin.id).Share == 1
		})
		for message := range int32(100) {
			id := teleplay.ChunkID{Message: message + 1}
			if p := home.Snapshot().Owners(id); p.Owner == cabin.id || p.Successor == cabin.id || p.Successor == "" {
				t.Fatalf("for the site default, chunk %v has the owners %+v, want the two nodes of this site", id, p)
			}
			if s := home.Snapshot(); s.OwnerAt("cabin", id) != cabin.id || s.OwnerAt("default", id) != s.Owners(id).Owner || s.OwnerAt("moon", id) != "" {
				t.Fatalf("OwnerAt returns a wrong owner for chunk %v", id)
			}
			if p := cabin.Snapshot().Owners(id); p != (ring.Owners{Owner: cabin.id}) {
				t.Fatalf("for the site cabin, chunk %v has the owners %+v, want only the node of this site", id, p)
			}
		}
	})
}

// TestPlacementChangesOnce checks that nodes begin to use another placement only when all nodes are
// configured for it.
func TestPlacementChangesOnce(t *testing.T) {
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		first := c.nodes[0].Snapshot().Hash()
		for i := range c.nodes {
			c.restart(i, func(o *ring.Options) { o.Placement = "rendezvous" })
			c.within(30*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
			if changed := c.nodes[0].Snapshot().Hash() != first; changed != (i == 2) {
				t.Errorf("after %d of 3 nodes were restarted with another placement, the ring has changed: %v; want a change only after the third",
					i+1, changed)
			}
		}
	})
}

// TestRejoinWait checks how long a node that leaves repeatedly waits until it owns extents again: 5
// s after the first and second time, then twice as long each time, up to 60 s.
func TestRejoinWait(t *testing.T) {
	runCluster(t, 2, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "both nodes agree which node owns which extents", sameRing(c.nodes...))
		a := c.nodes[0]
		for i, want := range []time.Duration{5, 5, 10, 20, 40, 60, 60} {
			b := c.restart(1, nil)
			c.within(2*time.Second, "the restarted node is a member again", allSeeAll(c.nodes...))
			start := time.Now()
			if a.member(b.id).State != ring.Warming {
				t.Errorf("after leaving %d times the node has state %s, want warming", i+1, a.member(b.id).State)
			}
			c.within(62*time.Second, "the node owns extents", func() bool { return a.member(b.id).Share > 0 })
			if took := time.Since(start); took < want*time.Second-300*time.Millisecond || took > want*time.Second+300*time.Millisecond {
				t.Errorf("after leaving %d times the node waited %v for extents, want %v s", i+1, took, int(want))
			}
		}
		time.Sleep(11 * time.Minute)
		b := c.restart(1, nil)
		c.within(6*time.Second, "a node that did not leave for 11 minutes and then restarts soon owns extents again",
			func() bool { return a.member(b.id).Share > 0 })
	})
}

// TestAllowed checks that only nodes with addresses in the allowed networks can join. Other nodes
// cannot join, even if they have the right secret.
func TestAllowed(t *testing.T) {
	runCluster(t, 0, func(t *testing.T, c *cluster) {
		near := []netip.Prefix{netip.MustParsePrefix("10.0.0.0/30")}
		for range 3 {
			o := c.options()
			o.Allowed = near
			c.start(o)
		}
		far := c.start(c.options())
		time.Sleep(30 * time.Second)
		if !allSeeAll(c.nodes[:3]...)() {
			t.Error("nodes 1 to 3 are in the allowed network, but do not see exactly each other, want that they do:\n" + c.describe())
		}
		far.end(t)
		far.o.Allowed = near
		r, err := ring.New(far.o)
		if err != nil {
			t.Fatal(err)
		}
		if err := r.Run(t.Context()); !errors.Is(err, teleplay.ErrInvalid) || !strings.Contains(err.Error(), "own address 10.0.0.4") {
			t.Errorf("Run must refuse an address of its own outside the allowed networks, but returned the error %v", err)
		}
	})
}

// TestWeightZero checks that a node of weight 0 sees all members and owns no extents.
func TestWeightZero(t *testing.T) {
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		laptop := c.nodes[2]
		laptop.SetWeight(0)
		c.within(2*time.Second, "all nodes know that the laptop owns nothing", func() bool {
			for _, n := range c.nodes {
				if m := n.member(laptop.id); m.Share != 0 || m.State != ring.Alive || n.Snapshot().Hash() != laptop.Snapshot().Hash() {
					return false
				}
			}
			return true
		})
		if p := laptop.Snapshot().Owners(teleplay.ChunkID{Message: 1}); p.Owner == laptop.id || p.Successor == laptop.id || p.Successor == "" {
			t.Errorf("the laptop finds the owners %+v, want two other nodes", p)
		}
	})
}
