package ring_test

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/ring"
)

// A library that is restored on a new machine can lead before it has heard the epoch of the lost leader.
func TestPresentLeaderIsPreferredToALostOne(t *testing.T) {
	runCluster(t, 2, func(t *testing.T, c *cluster) {
		lost, follower := c.nodes[0], c.nodes[1]
		follows := func(n *node) func() bool {
			return func() bool { id, _, _ := follower.Leader(); return id == n.id }
		}
		lost.SetLeadership(ring.Leadership{Epoch: 7, Catalog: "c"})
		c.within(5*time.Second, "the follower knows the leader", follows(lost))
		restored := c.start(c.options())
		c.within(5*time.Second, "the new node has joined", allSeeAll(lost, follower, restored))
		lost.end(t)
		c.within(20*time.Second, "the leader is gone", func() bool { return follower.member(lost.id).State == ring.Gone })
		c.within(0, "the lost leader counts while there is no other", follows(lost))
		restored.SetLeadership(ring.Leadership{Epoch: 1, Catalog: "restored"})
		c.within(time.Second, "the follower follows the restored library", follows(restored))
		if _, epoch := follower.RingAndEpoch(); epoch != 7 {
			t.Errorf("the highest known epoch is %d, want 7", epoch)
		}
	})
}

func TestNobodyFollowsAnEarlierGeneration(t *testing.T) {
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		old, restored, follower := c.nodes[0], c.nodes[1], c.nodes[2]
		c.within(2*time.Second, "all nodes know each other", allSeeAll(c.nodes...))
		old.SetLeadership(ring.Leadership{Epoch: 9000})
		restored.SetLeadership(ring.Leadership{Epoch: 2001, Generation: 2000})
		c.within(time.Second, "the later generation leads", func() bool {
			id, _, _ := follower.Leader()
			return id == restored.id && follower.LeadsEarlierGeneration(old.id) && !follower.LeadsEarlierGeneration(restored.id)
		})
		follower.SetGeneration(2000)
		restored.SetLeadership(ring.Leadership{})
		c.within(time.Second, "nobody leads, and the old leader knows why", func() bool {
			_, _, ok := old.Leader()
			return !ok && old.Generation() == 2000
		})
	})
}

// TestLeader checks that all nodes agree on the leader when several nodes claim to lead, when these
// claims end, and after a restart.
func TestLeader(t *testing.T) {
	needs.RaceDetector(t)
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		led := func(by *node, l ring.Leadership) func() bool {
			return func() bool {
				for _, n := range c.nodes {
					if id, lead, ok := n.Leader(); !ok || id != by.id || lead != l {
						return false
					}
				}
				return true
			}
		}
		one := ring.Leadership{Epoch: 7, Catalog: "c"}
		c.nodes[0].SetLeadership(one)
		c.within(time.Second, "all nodes know the leader", led(c.nodes[0], one))
		next := ring.Leadership{Epoch: 8, Catalog: "c"}
		c.nodes[1].SetLeadership(next)
		c.within(time.Second, "the node with the higher epoch is the leader, though the old leader still claims to lead", led(c.nodes[1], next))
		newNode := c.start(c.options())
		c.within(time.Second, "a new node knows the leader", led(c.nodes[1], next))
		other := ring.Leadership{Epoch: 8, Catalog: "another"}
		c.nodes[0].SetLeadership(other)
		winner, claim := c.nodes[0], other
		if c.nodes[1].id < c.nodes[0].id {
			winner, claim = c.nodes[1], next
		}
		time.Sleep(time.Second)
		c.within(0, "all nodes choose the same one of two leaders with the same epoch", led(winner, claim))
		c.nodes[0].SetLeadership(ring.Leadership{})
		c.nodes[1].SetLeadership(ring.Leadership{})
		c.within(time.Second, "all nodes know that there is no leader", func() bool {
			for _, n := range c.nodes {
				if _, _, ok := n.Leader(); ok {
					return false
				}
			}
			return true
		})
		// What a restarted node says about its leadership must replace what it said before its
		// restart.
		for range 5 {
			newNode.SetLeadership(one)
		}
		time.Sleep(time.Second)
		again := c.restart(3, nil)
		c.within(2*time.Second, "a restarted node does not lead", func() bool { _, _, ok := c.nodes[0].Leader(); return !ok && allSeeAll(c.nodes...)() })
		again.SetLeadership(next)
		c.within(time.Second, "the restarted node leads after it claims to lead", led(again, next))
	})
}

// TestTelegramReport checks that all nodes learn how well a node reaches Telegram, and forget that
// 10 seconds after the node measured it.
func TestTelegramReport(t *testing.T) {
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		until := time.Now().Add(30 * time.Second).Round(time.Millisecond)
		want := ring.TelegramAccess{Lanes: 8, QueueTime: 120 * time.Millisecond, Blocked: []ring.Blocked{{Bot: 42, Until: until}}}
		hears := func() bool {
			for _, n := range c.nodes {
				for _, m := range n.Members() {
					if m.ID != c.nodes[0].id {
						continue
					}
					got := m.TelegramAccess
					for i, b := range got.Blocked {
						if d := b.Until.Sub(until); d < -10*time.Millisecond || d > time.Second {
							return false
						}
						got.Blocked = []ring.Blocked{{Bot: got.Blocked[i].Bot, Until: until}}
					}
					if !reflect.DeepEqual(got, want) {
						return false
					}
				}
			}
			return true
		}
		// SetTelegramAccess is called 1000 times in a second. The node sends only one or two
		// reports, because reports are at least a second apart.
		for range 1000 {
			c.nodes[0].SetTelegramAccess(want)
			time.Sleep(time.Millisecond)
		}
		c.within(time.Second, "all nodes know the first node's access to Telegram", hears)
		time.Sleep(11 * time.Second)
		// SetLeadership sends a new report, but what it says about the access to Telegram was
		// measured more than 10 seconds ago.
		c.nodes[0].SetLeadership(ring.Leadership{Epoch: 1})
		time.Sleep(time.Second)
		for _, m := range c.nodes[1].Members() {
			if !reflect.DeepEqual(m.TelegramAccess, ring.TelegramAccess{}) {
				t.Errorf("12 seconds after it was measured, a node's access to Telegram is still reported as %+v", m.TelegramAccess)
			}
		}
	})
}

// TestReachesTelegram checks that all nodes know whether a node can reach Telegram. Without a
// report from the last 10 seconds, they assume that it can.
func TestReachesTelegram(t *testing.T) {
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		id := c.nodes[0].id
		able := func(want bool) func() bool {
			return func() bool {
				for _, n := range c.nodes {
					if n.CanFetch(id) != want {
						return false
					}
				}
				return true
			}
		}
		c.within(0, "nodes without a report count as able to reach Telegram", able(true))
		for _, lanes := range []int{0, 4, 0} {
			c.nodes[0].SetTelegramAccess(ring.TelegramAccess{Lanes: lanes})
			c.within(2*time.Second, "all nodes know whether the node reaches Telegram", able(lanes > 0))
		}
		time.Sleep(11 * time.Second)
		c.within(0, "a report that is more than 10 seconds old is ignored", able(true))
	})
}

func TestOneNodeDownloadsOnASlowLine(t *testing.T) {
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		nodes := slices.SortedFunc(slices.Values(c.nodes), func(a, b *node) int { return cmp.Compare(a.id, b.id) })
		slow, weak := ring.TelegramAccess{Lanes: 4, SlowLine: 3e6}, ring.TelegramAccess{Lanes: 4, SlowLine: 1e6}
		fast, waiting := ring.TelegramAccess{Lanes: 4}, ring.TelegramAccess{SlowLine: 3e6}
		for _, tc := range []struct {
			access    [3]ring.TelegramAccess
			downloads [3]bool
		}{
			{[3]ring.TelegramAccess{slow, slow, slow}, [3]bool{true, false, false}},
			{[3]ring.TelegramAccess{weak, weak, slow}, [3]bool{false, false, true}},
			{[3]ring.TelegramAccess{waiting, slow, slow}, [3]bool{false, true, false}},
			{[3]ring.TelegramAccess{fast, slow, slow}, [3]bool{true, true, false}},
			{[3]ring.TelegramAccess{slow, fast, fast}, [3]bool{true, true, true}},
		} {
			for i, n := range nodes {
				n.SetTelegramAccess(tc.access[i])
			}
			c.within(3*time.Second, fmt.Sprintf("with %+v, the nodes download: %v", tc.access, tc.downloads), func() bool {
				return !slices.ContainsFunc(nodes, func(n *node) bool {
					return [3]bool{n.Downloads(nodes[0].id), n.Downloads(nodes[1].id), n.Downloads(nodes[2].id)} != tc.downloads
				})
			})
		}
	})
}
