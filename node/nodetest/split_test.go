package nodetest_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/ring"
	"github.com/teleplay/teleplay/ring/ringtest"
)

// TestSplit: while the network between the nodes is split, films continue on both sides. Afterwards
// the nodes form one cluster again by themselves.
func TestSplit(t *testing.T) {
	for _, long := range []time.Duration{30 * time.Second, 75 * time.Second} {
		t.Run(fmt.Sprint(long), func(t *testing.T) {
			t.Parallel()
			runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
				l := new(newFilms)
				usual := c.seeks(c.members, 100*time.Millisecond, 5*time.Second, l.next)
				c.net.Split(host(0))
				films := make(chan *viewer)
				for i, m := range c.members {
					go func() { films <- c.play(m, fmt.Sprint("viewer ", i), film(1, 30), 0, 30*mib) }()
				}
				took := c.seeks(c.members, 200*time.Millisecond, long, l.next)
				c.net.Split()
				t.Logf("time of a seek during the split: %v; before: %v", took, usual)
				if extra := took.percentile(99) - usual.percentile(99); extra > time.Second {
					t.Errorf("the 99th percentile of seeks has increased by %v, want at most 1 s", extra)
				}
				for range c.members {
					if v := <-films; v.longestStall() > 0 {
						t.Errorf("%s: playback was interrupted for %v", v.name, v.longestStall())
					}
				}
				if long > time.Minute {
					t.Logf("all nodes see each other %v after the split has ended", c.waitFor(15*time.Second, "all nodes see each other", c.seeEachOther))
				}
				c.waitFor(20*time.Second, "all nodes agree which node stores what", c.haveOneRing)
				c.checkFetchedOnce()
			})
		})
	}
}

// TestOneWayConnection: one node cannot send to another one, but receives from it. The nodes must
// not count as dead again and again, and clients must hardly wait longer.
func TestOneWayConnection(t *testing.T) {
	runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
		l := new(newFilms)
		usual := c.seeks(c.members, 100*time.Millisecond, 5*time.Second, l.next)
		c.net.SetLink(host(0), host(1), ringtest.Link{Cut: true})
		changes, last := 0, map[*member]uint64{}
		stop := make(chan bool)
		go func() {
			for {
				select {
				case <-stop:
					close(stop)
					return
				case <-time.After(100 * time.Millisecond):
					for _, m := range c.members {
						if hash := m.Snapshot().Hash(); hash != last[m] {
							changes, last[m] = changes+1, hash
						}
					}
				}
			}
		}()
		took := c.seeks(c.members, 200*time.Millisecond, 2*time.Minute, l.next)
		stop <- true
		<-stop
		changes -= len(c.members) // do not count the first look at each node's ring, because the ring did not change then
		t.Logf("time of a seek: %v; before: %v; %d ring changes in 2 minutes", took, usual, changes)
		if extra := took.percentile(99) - usual.percentile(99); extra > time.Second {
			t.Errorf("the 99th percentile of seeks has increased by %v, want at most 1 s", extra)
		}
		if changes > 4 {
			t.Errorf("%d ring changes in 2 minutes, want at most 4", changes)
		}
	})
}

// TestNodesWithDifferentRings: the nodes disagree about which node owns a chunk. Then each node
// with a viewer may fetch a chunk once from Telegram, but each film must start at once and play
// without interruption.
func TestNodesWithDifferentRings(t *testing.T) {
	for viewers := range 4 {
		if viewers == 0 {
			continue
		}
		t.Run(fmt.Sprint(viewers, " viewers"), func(t *testing.T) {
			t.Parallel()
			runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
				for i, m := range c.members {
					owners := func(id teleplay.ChunkID) node.Owners {
						at := int(id.Index)/4 + i
						return node.Owners{Owner: c.members[at%3].id, Successor: c.members[(at+1)%3].id}
					}
					m.owners.Store(&owners)
				}
				for _, v := range c.playAtOnce(viewers, film(1, 40)) {
					if v.firstByte > 200*time.Millisecond || v.longestStall() > 0 {
						t.Errorf("%s waited %v for the first byte, want at most 0.2 s, and the playback was interrupted for %v, want no interruption",
							v.name, v.firstByte, v.longestStall())
					}
				}
				for id, n := range c.telegram.fetchCounts() {
					if n > viewers {
						t.Errorf("chunk %v was fetched from Telegram %d times, want at most once for each of the %d nodes with viewers", id, n, viewers)
					}
				}
			})
		})
	}
}

// TestCopiedDataDirectory: two nodes run with the same key, because somebody copied a data
// directory. Each of them must report the address of the other one, and seeks must stay fast.
func TestCopiedDataDirectory(t *testing.T) {
	runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
		c.members = append(c.members, nil)
		copies := []*member{c.members[1], c.start(3, c.members[1].identity)}
		took := c.seeks([]*member{c.members[0], c.members[2]}, 100*time.Millisecond, time.Minute, new(newFilms).next)
		t.Logf("time of a seek with two nodes of the same key: %v", took)
		if took.percentile(99) > 500*time.Millisecond {
			t.Errorf("with two nodes of the same key, the 99th percentile of seeks is above 0.5 s: %v", took)
		}
		for i, m := range copies {
			for _, o := range m.Members() {
				if string(o.ID) == m.id && o.SameKeyAt.Addr() != host(copies[1-i].number) {
					t.Errorf("node %d reports the wrong address for the other node with the same key: %v", m.number, o.SameKeyAt)
				}
			}
		}
	})
}

// TestWrongSecret: a node with another cluster secret cannot join the cluster and reports the
// reason. It does not disturb the other nodes.
func TestWrongSecret(t *testing.T) {
	ids := identities(t, 3)
	runCluster(t, testSeed(t), 2, func(t *testing.T, c *cluster) {
		c.members = append(c.members, nil)
		s, err := ring.NewSecrets("another secret of more than thirty-two bytes", "")
		if err != nil {
			t.Fatal(err)
		}
		m := c.start(2, ids[2], func(o *ring.Options) { o.Secrets = s })
		took := c.seeks(c.members, 100*time.Millisecond, 30*time.Second, new(newFilms).next)
		if took.percentile(100) > 200*time.Millisecond {
			t.Errorf("while a node with a wrong secret runs, a seek takes more than 0.2 s: %v", took)
		}
		for _, other := range c.members[:2] {
			if !other.sees(c.members[:2]) || other.Trusted(m.identity.Fingerprint()) {
				t.Errorf("node %d has accepted the node with a wrong secret", other.number)
			}
		}
		missing := m.Missing()
		if len(missing) != 2 {
			t.Errorf("the node with a wrong secret reports %d missing nodes, want 2", len(missing))
		}
		for _, a := range missing {
			if !strings.Contains(a.Reason, "another CLUSTER_SECRET") {
				t.Errorf("the node with a wrong secret reports the wrong reason for %s: %s", a.Address, a.Reason)
			}
		}
	})
}
