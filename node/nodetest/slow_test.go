package nodetest_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/ring/ringtest"
)

// TestSlowNode: a film plays without interruption although one of the three nodes, which own its
// chunks, has a slow connection.
func TestSlowNode(t *testing.T) {
	needs.RaceDetector(t)
	runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
		for i := range c.members {
			if i != 1 {
				c.net.SetLink(host(1), host(i), ringtest.Link{Delay: time.Millisecond, Rate: 1e6})
			}
		}
		v := c.play(c.members[0], "viewer", film(1, 60), 0, 60*mib)
		if v.firstByte > 500*time.Millisecond || v.longestStall() > 0 {
			t.Errorf("the viewer waited %v for the first byte, want at most 0.5 s, and the playback was interrupted for %v, want no interruption",
				v.firstByte, v.longestStall())
		}
		c.checkFetchedOnce()
	})
}

// TestDistantNode: if packets between the nodes take 200 ms and 5 % of them are lost, 95 % of the
// seeks still take at most 1.5 s, and no node counts as dead.
func TestDistantNode(t *testing.T) {
	runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
		before := c.members[0].Snapshot().Hash()
		c.net.SetDefaultLink(ringtest.Link{Delay: 200 * time.Millisecond, Loss: 0.05})
		took := c.seeks(c.members, time.Second, 10*time.Minute, new(newFilms).next)
		t.Logf("time of a seek with nodes that are 200 ms apart: %v", took)
		if took.percentile(95) > 1500*time.Millisecond {
			t.Errorf("the 95th percentile of seeks is %v, want at most 1.5 s", took.percentile(95))
		}
		for _, m := range c.members {
			if m.Snapshot().Hash() != before {
				t.Errorf("node %d has another ring, because it has taken a node for dead", m.number)
			}
		}
	})
}
