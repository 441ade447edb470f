package nodetest_test

import (
	"fmt"
	"testing"
	"time"
)

// TestNewNodesTakeChunksFromTheEarlierOwner: a single node has a film. Two nodes with bots join, so that
// the earlier owner of many extents is not even their successor. Nothing is downloaded again.
func TestNewNodesTakeChunksFromTheEarlierOwner(t *testing.T) {
	ids := identities(t, 3)
	for name, hasDisk := range map[string]bool{"on disk": true, "in memory": false} {
		for _, later := range []time.Duration{0, 11 * time.Minute} {
			t.Run(fmt.Sprint(name, ", read ", later, " after the join"), func(t *testing.T) {
				var on machine
				if hasDisk {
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
