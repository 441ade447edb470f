package nodetest_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

// TestNewNodesTakeChunksFromTheEarlierOwner: a single node has a film. Two nodes with bots join, so that
// the earlier owner of many extents is not even their successor. Nothing is downloaded again.
func TestNewNodesTakeChunksFromTheEarlierOwner(t *testing.T) {
	ids := identities(t, 3)
	for name, first := range map[string]struct{ disk, older bool }{"on disk": {true, false}, "in memory": {false, false}, "older": {true, true}} {
		for _, later := range []time.Duration{0, 11 * time.Minute} {
			t.Run(fmt.Sprint(name, ", read ", later, " after the join"), func(t *testing.T) {
				on := machine{older: first.older}
				if first.disk {
					on.disk = t.TempDir()
				}
				runMachines(t, testSeed(t), []machine{on}, func(t *testing.T, c *cluster) {
					f := film(1, 32)
					c.download(c.members[0], f)
					for _, id := range ids[1:] {
						c.join(id, machine{disk: t.TempDir()})
					}
					c.waitFor(10*time.Second, "all nodes agree which node stores what", c.haveOneRing)
					time.Sleep(later)
					c.download(c.members[1], f)
					c.download(c.members[2], f)
					c.checkSent(f.Size)
				})
			})
		}
	}
}

// TestOlderNodesKeepServing: older and current nodes with and without bots have the same ring. Each of
// them plays a film while another one is filled, and each chunk is downloaded once.
func TestOlderNodesKeepServing(t *testing.T) {
	for name, olderBot := range map[string]bool{"the node with the bot is older": true, "the node with the bot is current": false} {
		t.Run(name, func(t *testing.T) {
			machines := oneBot(t, 4)
			machines[0].older, machines[3].older = olderBot, true
			runMachines(t, testSeed(t), machines, func(t *testing.T, c *cluster) {
				settle()
				var all sync.WaitGroup
				for i, m := range c.members {
					all.Go(func() {
						if v := c.play(m, "viewer", film(int32(1+i), 16), 0, 16*mib); v.longestStall() > 0 {
							t.Errorf("playback at node %d was interrupted for %v", i, v.longestStall())
						}
					})
				}
				filled := film(9, 16)
				c.fill(filled, func(id teleplay.ChunkID) *member {
					if m := c.ownerOf(id); !m.machine.older {
						return m
					}
					return c.members[1]
				})
				all.Wait()
				settle()
				c.download(c.members[3], filled)
				c.checkSent(5 * 16 * mib)
			})
		})
	}
}
