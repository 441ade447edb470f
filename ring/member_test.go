package ring_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/ring"
	"github.com/teleplay/teleplay/ring/ringtest"
)

func TestJoin(t *testing.T) {
	needs.RaceDetector(t)
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(time.Second, "all nodes see each other", allSeeAll(c.nodes...))
		c.within(time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		time.Sleep(2 * time.Minute)
		newNode := c.start(c.options())
		c.within(time.Second, "all nodes see each other, also the new one", allSeeAll(c.nodes...))
		c.within(time.Second, "all nodes, also the new one, agree which node owns which extents", sameRing(c.nodes...))
		for _, n := range c.nodes {
			if s := n.member(newNode.id).State; s != ring.Warming {
				t.Errorf("%s sees the new node as %s, want warming", n.o.Name, s)
			}
		}
		time.Sleep(time.Minute)
		for _, n := range c.nodes {
			if s := n.member(newNode.id).State; s != ring.Alive {
				t.Errorf("%s sees the new node as %s after a minute, want alive", n.o.Name, s)
			}
			if s := n.Stats(); s.Members != len(c.nodes) || s.OtherRing != 0 {
				t.Errorf("%s has the stats %+v, want all nodes as Members and 0 for OtherRing", n.o.Name, s)
			}
		}
	})
}

func TestLeave(t *testing.T) {
	needs.RaceDetector(t)
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		a, b, gone := c.nodes[0], c.nodes[1], c.nodes[2]
		gone.Drain()
		c.within(time.Second, "a draining node owns nothing and is still a member", func() bool {
			return a.member(gone.id).State == ring.Draining && a.member(gone.id).Share == 0 &&
				gone.member(gone.id).Share == 0 && a.Snapshot().Hash() == gone.Snapshot().Hash()
		})
		gone.end(t)
		c.within(time.Second, "the others know that the node has left",
			func() bool { return a.member(gone.id).State == ring.Gone && b.member(gone.id).State == ring.Gone })
		c.within(time.Second, "the other nodes own all extents", sameRing(a, b))
		time.Sleep(11 * time.Minute)
		if s := a.member(gone.id).State; s != "unknown" {
			t.Errorf("11 minutes after the node left, it still has the state %s, want unknown", s)
		}
	})
}

func TestANodeThatLeavesAtOnceIsKnownAsDrained(t *testing.T) {
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		isGone := func(drained bool) func() bool {
			return func() bool {
				m := c.nodes[0].member(c.nodes[2].id)
				return m.State == ring.Gone && m.Drained == drained
			}
		}
		c.nodes[2].Drain()
		c.nodes[2].end(t)
		c.within(time.Second, "the node has left on purpose", isGone(true))
		again := c.restart(2, func(*ring.Options) {})
		c.within(time.Minute, "the node is back", sameRing(c.nodes...))
		c.net.Kill(again.at.Addr())
		c.within(time.Minute, "the node has died", isGone(false))
	})
}

// TestOneWayCut cuts the link from one node to another, but not the link back. The third node still
// reaches both, so the members must not leave and join again and again.
func TestOneWayCut(t *testing.T) {
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		a, b := c.nodes[0], c.nodes[1]
		c.net.SetLink(a.at.Addr(), b.at.Addr(), ringtest.Link{Cut: true})
		if n := c.countChanges(time.Minute); n > 2 {
			t.Errorf("members joined or left %d times in a minute, want at most 2\n%s", n, c.describe())
		}
		if a.member(b.id).State != ring.Suspect {
			t.Errorf("a node that cannot be pinged has the state %s, want suspect", a.member(b.id).State)
		}
	})
}

// countChanges watches all nodes of the test cluster for the time d. It returns how often any of
// them has seen another node join or leave.
func (c *cluster) countChanges(d time.Duration) (n int) {
	look := func() (list []map[ring.NodeID]bool) {
		for _, n := range c.nodes {
			here := map[ring.NodeID]bool{}
			for _, m := range n.Members() {
				here[m.ID] = m.State != ring.Gone
			}
			list = append(list, here)
		}
		return list
	}
	last := look()
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		now := look()
		for i := range now {
			for id, here := range now[i] {
				if last[i][id] != here {
					n++
				}
			}
		}
		last = now
	}
	return n
}

// TestBadNetwork checks that no node counts as dead in a network with delays of 100 ms and 5 %
// packet loss.
func TestBadNetwork(t *testing.T) {
	runCluster(t, 5, func(t *testing.T, c *cluster) {
		c.net.SetDefaultLink(ringtest.Link{Delay: 100 * time.Millisecond, Jitter: 20 * time.Millisecond, Loss: 0.05})
		c.within(20*time.Second, "all nodes see each other", allSeeAll(c.nodes...))
		minutes := 2
		if needs.LongVariant() {
			minutes = 60
		}
		if n := c.countChanges(time.Duration(minutes) * time.Minute); n > 0 {
			t.Errorf("members joined or left %d times in %d minutes, want 0\n%s", n, minutes, c.describe())
		}
	})
}

// TestFreeze checks that a node that freezes for 3 seconds, like a sleeping Wi-Fi device, does not
// count as dead. A node that freezes for 15 seconds may count as dead, but must then become a
// member again.
func TestFreeze(t *testing.T) {
	needs.RaceDetector(t)
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		a := c.nodes[0].at.Addr()
		c.net.Freeze(a)
		time.AfterFunc(3*time.Second, func() { c.net.Thaw(a) })
		if n := c.countChanges(20 * time.Second); n > 0 {
			t.Errorf("members joined or left %d times because of a freeze of 3 seconds, want 0", n)
		}
		c.net.Freeze(a)
		time.Sleep(15 * time.Second)
		c.net.Thaw(a)
		c.within(20*time.Second, "after a long freeze all nodes agree which node owns which extents", sameRing(c.nodes...))
	})
}
