package ring_test

import (
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/ring"
)

// TestWrongSecret checks that a node with another CLUSTER_SECRET cannot join the cluster. This
// outsider must report that its secret is the reason.
func TestWrongSecret(t *testing.T) {
	runCluster(t, 2, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Secrets = secrets(t, strings.Repeat("wrong", 10), "")
		outsider := c.start(o)
		time.Sleep(time.Minute)
		if !allSeeAll(c.nodes[:2]...)() || !outsider.sees(outsider) {
			t.Errorf("a node with another secret has joined:\n%s", c.describe())
		}
		m := outsider.Missing()
		if len(m) != 1 || m[0].Address != address(1).String() || m[0].Reason != "the node at this address has another CLUSTER_SECRET" {
			t.Errorf("the node with another secret reports %+v as missing, want the first node and that the secrets differ", m)
		}
	})
}

// TestSecretRotation changes CLUSTER_SECRET in three rounds, and restarts each node once in each
// round. After each restart all nodes must see each other.
func TestSecretRotation(t *testing.T) {
	needs.RaceDetector(t)
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		const next = "another secret of more than thirty-two bytes"
		for _, round := range []ring.Secrets{secrets(t, secret, next), secrets(t, next, secret), secrets(t, next, "")} {
			for i := range c.nodes {
				c.restart(i, func(o *ring.Options) { o.Secrets = round })
				c.within(2*time.Second, "all nodes see each other after a restart", allSeeAll(c.nodes...))
			}
			c.within(time.Minute, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		}
	})
}

// restart stops node i of the test cluster and starts it again. If edit is not nil, edit changes
// the options of the node before the start.
func (c *cluster) restart(i int, edit func(*ring.Options)) *node {
	c.t.Helper()
	old := c.nodes[i]
	old.end(c.t)
	if edit != nil {
		edit(&old.o)
	}
	n := c.start(old.o)
	c.nodes = c.nodes[:len(c.nodes)-1]
	c.nodes[i] = n
	return n
}
