package nodetest_test

import (
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/ring"
	"github.com/teleplay/teleplay/ring/ringtest"
)

// linkSites gives the last node 30 ms of delay and 10 Mbit/s to all others.
func (c *cluster) linkSites() {
	link, last := ringtest.Link{Delay: 30 * time.Millisecond, Rate: 10e6 / 8}, len(c.members)-1
	for i := range last {
		c.net.SetLink(host(i), host(last), link)
		c.net.SetLink(host(last), host(i), link)
	}
	settle()
}

func TestSiteWithoutABotGetsEachChunkOnce(t *testing.T) {
	runMachines(t, testSeed(t), []machine{{}, {}, {site: "cabin", noBot: true, disk: t.TempDir()}}, func(t *testing.T, c *cluster) {
		c.linkSites()
		cabin, f, before := c.members[2], film(1, 8), c.net.Sent(ring.DefaultPort+1).Bytes
		c.download(cabin, f)
		c.download(cabin, f)
		c.checkSent(f.Size)
		if sent := int64(c.net.Sent(ring.DefaultPort+1).Bytes - before); sent < f.Size || sent > f.Size+mib/2 {
			t.Errorf("the nodes have sent %d bytes for a film of %d", sent, f.Size)
		}
	})
}

// The viewer is at the node that fills, or at another one of its site.
func TestFillsForAnotherSiteGiveWayToViewers(t *testing.T) {
	needs.RaceDetector(t)
	for viewer := range 2 {
		all := []machine{{site: "cabin", noBot: true, disk: t.TempDir()}, {site: "cabin", noBot: true}, {}}
		runMachines(t, testSeed(t), all, func(t *testing.T, c *cluster) {
			c.linkSites()
			filler, kept := c.members[0], film(1, 12)
			stored := func() (n int) {
				for chunk := range kept.Chunks(teleplay.Range{Length: kept.Size}) {
					if filler.disk.Has(chunk.ID) {
						n++
					}
				}
				return n
			}
			var filling sync.WaitGroup
			filling.Go(func() { c.fill(kept, func(teleplay.ChunkID) *member { return filler }) })
			settle()
			var viewing sync.WaitGroup
			viewing.Go(func() { c.download(c.members[viewer], film(2, 10)) })
			if viewer != 0 { // the filler continues until the viewer's first request has crossed the link
				hasBegun := func() bool { return c.members[2].engine.Holds([]teleplay.ChunkID{{Message: 2}})[0] }
				c.waitFor(time.Second, "the far node downloads for the viewer", hasBegun)
			}
			before := stored()
			viewing.Wait()
			if before == 0 || stored() > before+2 {
				t.Errorf("%d chunks were filled before the viewer and %d with them, want only the 2 more that were on their way", before, stored())
			}
			filling.Wait()
		})
	}
}

func TestFillComesFromAnotherSiteOnlyIfTelegramLacksIt(t *testing.T) {
	all := []machine{{disk: t.TempDir()}, {noBot: true, disk: t.TempDir()}, {site: "cabin", disk: t.TempDir()}}
	runMachines(t, testSeed(t), all, func(t *testing.T, c *cluster) {
		there, lost := film(1, 4), film(2, 8)
		c.members[2].put(there)
		c.members[2].put(lost)
		c.linkSites()
		inTurns := func(id teleplay.ChunkID) *member { return c.members[id.Index%2] }
		c.fill(there, inTurns)
		c.checkSent(there.Size)
		c.telegram.deleted.Store(true)
		c.fill(lost, inTurns)
	})
}
