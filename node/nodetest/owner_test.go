package nodetest_test

import (
	"fmt"
	"testing"
	"time"
)

// TestOwnerFails: if the owner of a chunk is killed, loses its power or freezes, clients soon get
// the chunk from another node.
func TestOwnerFails(t *testing.T) {
	for name, f := range map[string]struct {
		ends, comes func(*member)
		most        time.Duration // how much longer the 99th percentile of seeks may take after the failure
	}{
		"dead":     {(*member).kill, func(m *member) { m.restart() }, 400 * time.Millisecond},
		"vanished": {(*member).crash, func(m *member) { m.restart() }, time.Second},
		"frozen": {
			func(m *member) { m.c.net.Freeze(host(m.number)) },
			func(m *member) { m.c.net.Thaw(host(m.number)) }, time.Second,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
				l, failed, others := new(newFilms), c.members[1], []*member{c.members[0], c.members[2]}
				before := others[0].Snapshot()
				seeks := func(d time.Duration) durations {
					return c.seeks(others, 100*time.Millisecond, d, l.ownedBy(failed, before))
				}
				usual := seeks(5 * time.Second)
				done := make(chan *viewer)
				for i, m := range others {
					go func() { done <- c.play(m, fmt.Sprint("viewer ", i), film(1, 40), 0, 40*mib) }()
				}
				time.Sleep(time.Second)

				f.ends(failed)
				took := seeks(10 * time.Second)
				t.Logf("time of a seek to a chunk of the failed node: %v; before: %v", took, usual)
				if extra := took.percentile(99) - usual.percentile(99); extra > f.most {
					t.Errorf("the 99th percentile of seeks has increased by %v, want at most %v", extra, f.most)
				}
				after := others[0].Snapshot()
				if after.Hash() == before.Hash() || after.Hash() != others[1].Snapshot().Hash() {
					t.Error("10 s after a node failed, the other nodes had different rings or still the old one, want the same new ring")
				}
				for range 500 {
					id := firstOf(l.next())
					if was := before.Owners(id); string(was.Owner) == failed.id && after.Owners(id).Owner != was.Successor {
						t.Errorf("the successor of chunk %v was %s and must now be its owner, but the new owner is %s",
							id, was.Successor, after.Owners(id).Owner)
					}
				}

				f.comes(failed)
				took = seeks(10 * time.Second)
				t.Logf("time of a seek after the node has returned: %v", took)
				if extra := took.percentile(99) - usual.percentile(99); extra > 400*time.Millisecond {
					t.Errorf("after the node has returned, the 99th percentile of seeks has increased by %v, want at most 0.4 s", extra)
				}
				for range others {
					if v := <-done; v.longestStall() > 0 {
						t.Errorf("%s: playback was interrupted for %v", v.name, v.longestStall())
					}
				}
				c.checkFetchedOnce()
			})
		})
	}
}

// TestOwnerIsUsedAfterItReturns: a node that was cut off from the cluster is soon asked for its
// chunks again when it is back, however long it was away.
func TestOwnerIsUsedAfterItReturns(t *testing.T) {
	for silence, most := range map[time.Duration]time.Duration{4 * time.Second: 10 * time.Second, 30 * time.Second: 20 * time.Second} {
		t.Run(fmt.Sprint("after ", silence), func(t *testing.T) {
			t.Parallel()
			runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
				l, m, reader := new(newFilms), c.members[1], c.members[0]
				before := reader.Snapshot().Hash()
				c.net.Split(host(1))
				c.seeks([]*member{reader}, 200*time.Millisecond, silence, l.ownedBy(m, reader.Snapshot()))
				if reader.wire.Ready(m.id) {
					t.Error("another node still sends requests for chunks to a node that is cut off, want that it stops")
				}
				c.net.Split()
				took := c.waitFor(most, "the node that was cut off is asked for chunks again", func() bool {
					return reader.wire.Ready(m.id) && reader.Snapshot().Hash() == before
				})
				t.Logf("the node was cut off for %v and is asked again after %v", silence, took)
			})
		})
	}
}

// TestOwnerWithFloodedBots: if Telegram tells the bots of a chunk's owner to wait, the bots of
// another node fetch the chunk, and clients hardly notice.
func TestOwnerWithFloodedBots(t *testing.T) {
	runCluster(t, testSeed(t), 3, func(t *testing.T, c *cluster) {
		l, m, others := new(newFilms), c.members[1], []*member{c.members[0], c.members[2]}
		next := l.ownedBy(m, m.Snapshot())
		usual := c.seeks(others, 100*time.Millisecond, 5*time.Second, next)
		m.bots.flood(30 * time.Second)
		took := c.seeks(c.members, 100*time.Millisecond, 20*time.Second, next)
		t.Logf("time of a seek while the owner's bots must wait: %v; before: %v", took, usual)
		if extra := took.percentile(99) - usual.percentile(99); extra > 100*time.Millisecond {
			t.Errorf("the 99th percentile of seeks has increased by %v, want at most 0.1 s", extra)
		}
	})
}
