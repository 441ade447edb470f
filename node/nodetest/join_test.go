package nodetest_test

import (
	"fmt"
	"testing"
	"time"
)

// TestANodeJoinsUnderLoad: when a node with an empty cache joins the cluster, clients wait hardly
// longer, and no film is interrupted.
func TestANodeJoinsUnderLoad(t *testing.T) {
	ids := identities(t, 4)
	runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
		l, old := new(newFilms), c.members
		films := make(chan *viewer)
		for i, m := range old {
			go func() { films <- c.play(m, fmt.Sprint("viewer ", i), film(int32(1+i), 60), 0, 60*mib) }()
		}
		time.Sleep(2 * time.Minute) // a new node gets its extents gradually only if the others have owned extents for a minute
		usual := c.seeks(old, 100*time.Millisecond, 30*time.Second, l.next)
		ring := old[0].Snapshot()
		c.members = append(old[:3:3], nil)
		c.start(3, ids[3])
		took := c.seeks(old, 100*time.Millisecond, 90*time.Second, l.next)
		t.Logf("time of a seek after a node has joined: %v; before: %v", took, usual)
		if took.percentile(95) > usual.percentile(95)*6/5 {
			t.Error("seeks became slower when a node joined: their 95th percentile rose by more than a fifth, want at most a fifth")
		}
		c.waitFor(time.Second, "all nodes agree which node stores what", c.haveOneRing)
		for range old {
			if v := <-films; v.longestStall() > 0 {
				t.Errorf("%s: playback was interrupted for %v", v.name, v.longestStall())
			}
		}
		// The new node owns some chunks of these films, but the previous owners still have them.
		for i, m := range c.members {
			c.play(m, "late", film(int32(1+i%3), 60), 0, 60*mib)
		}
		c.checkRefetches(ring)
	})
}

// TestARollingRestart: the nodes restart one after the other, and no film is interrupted.
func TestARollingRestart(t *testing.T) {
	runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
		l := new(newFilms)
		usual := c.seeks(c.members, 100*time.Millisecond, 10*time.Second, l.next)
		films := make(chan *viewer)
		const viewers = 6
		for i := range viewers {
			go func() { films <- c.play(c.alive()[i%3], fmt.Sprint("viewer ", i), film(int32(1+i%2), 90), 0, 90*mib) }()
		}
		for i := range 3 {
			time.Sleep(5 * time.Second)
			left := make(chan bool)
			go func() { c.members[i].shutDown(); close(left) }()
			var others []*member
			for _, m := range c.members {
				if m.number != i {
					others = append(others, m)
				}
			}
			took := c.seeks(others, 100*time.Millisecond, 10*time.Second, l.next)
			<-left
			c.members[i].restart()
			back := c.seeks(others, 100*time.Millisecond, 10*time.Second, l.next)
			t.Logf("time of a seek when node %d leaves: %v; when it returns: %v; before: %v", i, took, back, usual)
			if max(took.percentile(95), back.percentile(95)) > 2*usual.percentile(95) {
				t.Errorf("while node %d restarted, the 95th percentile of seeks has more than doubled", i)
			}
		}
		for range viewers {
			if v := <-films; v.longestStall() > 0 {
				t.Errorf("%s: playback was interrupted for %v, and the viewer changed to another node %d times", v.name, v.longestStall(), v.moves)
			}
		}
	})
}

// TestChunksOfALeavingNodeAreHandedOver: a node that leaves hands over its most useful chunks, so
// that the other nodes need not fetch these from Telegram again.
func TestChunksOfALeavingNodeAreHandedOver(t *testing.T) {
	runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
		const chunks = 160
		c.play(c.members[0], "first", film(1, chunks), 0, chunks*mib)
		leaving, other := c.members[1], c.members[2]
		if len(leaving.bots.requests) < len(other.bots.requests) {
			leaving, other = other, leaving
		}
		before := len(leaving.bots.requests)
		ring := other.Snapshot()
		leaving.shutDown()
		c.waitFor(time.Second, "the remaining nodes agree which node stores what", c.haveOneRing)
		if v := c.play(other, "second", film(1, chunks), 0, chunks*mib); v.longestStall() > 0 {
			t.Errorf("playback was interrupted for %v", v.longestStall())
		}
		c.checkRefetches(ring)
		if before < 10 {
			t.Errorf("the node that left had fetched only %d chunks, want at least 10 so that this test proves something", before)
		}
	})
}
