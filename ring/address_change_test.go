package ring_test

import (
	"net/netip"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/ring"
)

// TestCopiedDirectory starts a second node with the key of another one, as if somebody had copied
// the data directory. Each of the two processes must report the address of the other one.
func TestCopiedDirectory(t *testing.T) {
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		original := c.nodes[1]
		o := original.o
		o.Bind = address(9)
		o.Dir = ""
		copied := c.start(o)
		c.within(time.Minute, "both processes report the other's address", func() bool {
			return original.member(copied.id).SameKeyAt == copied.at && copied.member(copied.id).SameKeyAt == original.at
		})
		copied.end(t)
		time.Sleep(3 * time.Minute)
		for _, n := range c.nodes[:3] {
			for _, m := range n.Members() {
				if m.SameKeyAt.IsValid() {
					t.Errorf("%s still reports a second process with the key of %s at %v, 3 minutes after that process ended", n.o.Name, m.Name, m.SameKeyAt)
				}
			}
		}
		c.within(time.Minute, "the three original nodes agree again which node owns which extents", sameRing(c.nodes[:3]...))
	})
}

func TestACopyTakesThePlaceOfItsOriginal(t *testing.T) {
	runCluster(t, 2, func(t *testing.T, c *cluster) {
		other, original := c.nodes[0], c.nodes[1]
		o := original.o
		o.Bind, o.Dir = address(9), ""
		copied := c.start(o)
		time.Sleep(time.Minute) // with most seeds, the other node hears of the copy
		original.end(t)
		copied.end(t)
		copied = c.start(o)
		c.within(10*time.Minute, "the other node knows the copy's address", func() bool { return other.member(copied.id).Gossip == copied.at })
		if at := other.member(copied.id).SameKeyAt; at == copied.at {
			t.Errorf("a second process is still reported at %v, which is the node's own address", at)
		}
	})
}

// TestAddressChanges starts a node on a laptop without a network address. The laptop then gets an
// address, and later another one. After each change all nodes must see each other.
func TestAddressChanges(t *testing.T) {
	needs.RaceDetector(t)
	runCluster(t, 2, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Bind = netip.AddrPortFrom(netip.IPv4Unspecified(), ring.DefaultPort)
		has := make(chan netip.Addr, 1)
		has <- netip.MustParseAddr("127.0.0.1")
		o.Interfaces = func() ([]ring.Interface, error) {
			a := <-has
			has <- a
			return []ring.Interface{{Name: "wlan0", Prefix: netip.PrefixFrom(a, 24)}}, nil
		}
		laptop := c.start(o)
		time.Sleep(time.Minute) // in this minute the laptop's Wi-Fi is not up yet, and its only address is 127.0.0.1
		if !laptop.sees(laptop) {
			t.Error("the laptop has no network address yet, but does not see exactly one member, want only itself")
		}
		<-has
		has <- address(3).Addr()
		c.within(16*time.Second, "the laptop has joined the cluster after it got an address", allSeeAll(c.nodes...))
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		<-has
		has <- address(7).Addr()
		c.within(20*time.Second, "the others see the laptop at its new address", func() bool {
			return c.nodes[0].member(laptop.id).Gossip == address(7) && c.nodes[1].member(laptop.id).Gossip == address(7) && allSeeAll(c.nodes...)()
		})
		c.within(10*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
	})
}

// TestAddressChangesAfterSilence disconnects a laptop for up to 7 seconds before it gets a new
// address. Then all nodes must see each other again, also nodes that the laptop suspected to be
// dead while it was disconnected.
func TestAddressChangesAfterSilence(t *testing.T) {
	runCluster(t, 2, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Bind = netip.AddrPortFrom(netip.IPv4Unspecified(), ring.DefaultPort)
		at := address(3)
		var mu sync.Mutex
		o.Interfaces = func() ([]ring.Interface, error) {
			mu.Lock()
			defer mu.Unlock()
			return []ring.Interface{{Name: "wlan0", Prefix: netip.PrefixFrom(at.Addr(), 24)}}, nil
		}
		laptop := c.start(o)
		for silent := range 8 {
			c.within(time.Minute, "all see the laptop at its current address", func() bool {
				return c.nodes[0].member(laptop.id).Gossip == at && c.nodes[1].member(laptop.id).Gossip == at && allSeeAll(c.nodes...)()
			})
			time.Sleep(20 * time.Second)
			if !allSeeAll(c.nodes...)() {
				t.Fatalf("after %d s without a network, some nodes still do not see each other\n%s", silent-1, c.describe())
			}
			c.net.Split(at.Addr())
			time.Sleep(time.Duration(silent) * time.Second)
			mu.Lock()
			at = address(10 + silent)
			mu.Unlock()
		}
	})
}

// TestBridgeBeforeNetwork starts a node on a machine whose network is not up yet: only the bridge
// of a container engine has an address. When the machine gets an address on the LAN, the node must
// change to this address.
func TestBridgeBeforeNetwork(t *testing.T) {
	for _, seeds := range [][]string{{address(1).String()}, nil} {
		startBeforeNetwork(t, seeds)
	}
}

func startBeforeNetwork(t *testing.T, seeds []string) {
	runCluster(t, 2, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Seeds = seeds
		o.Bind = netip.AddrPortFrom(netip.IPv4Unspecified(), ring.DefaultPort)
		list := make(chan []ring.Interface, 1)
		bridge := ring.Interface{Name: "docker0", Prefix: netip.MustParsePrefix("172.17.0.1/16"), Internal: true}
		list <- []ring.Interface{bridge}
		o.Interfaces = func() ([]ring.Interface, error) {
			now := <-list
			list <- now
			return now, nil
		}
		n := c.start(o)
		time.Sleep(time.Minute)
		<-list
		list <- []ring.Interface{bridge, {Name: "eth0", Prefix: netip.PrefixFrom(address(3).Addr(), 24)}}
		c.within(16*time.Second, "the node changes to the address on the LAN", func() bool { return n.member(n.id).Gossip == address(3) })
		if seeds != nil {
			c.within(5*time.Second, "all nodes see each other", allSeeAll(c.nodes...))
		}
	})
}

// TestCrashAndMove crashes a node and starts it again at another address, as it happens to
// containers. The other nodes must accept the new address and must not report a copied key.
func TestCrashAndMove(t *testing.T) {
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		before := c.nodes[0].Snapshot().Hash()
		old := c.nodes[2]
		c.net.Crash(old.at.Addr())
		o := old.o
		o.Bind = address(8)
		c.start(o)
		running := []*node{c.nodes[0], c.nodes[1], c.nodes[3]}
		c.within(20*time.Second, "all see the node at its new address", func() bool {
			return c.nodes[0].member(old.id).Gossip == address(8) && c.nodes[1].member(old.id).Gossip == address(8) && allSeeAll(running...)()
		})
		c.within(6*time.Second, "the node owns the same extents as before",
			func() bool { return sameRing(running...)() && c.nodes[0].Snapshot().Hash() == before })
		for _, m := range c.nodes[0].Members() {
			if m.SameKeyAt.IsValid() {
				t.Errorf("a node reports a second process with the key of %s, but there is only the restarted node", m.Name)
			}
		}
	})
}

// TestPeersAreRemembered checks that restarted nodes find each other without seeds, because they
// saved each other's addresses.
func TestPeersAreRemembered(t *testing.T) {
	runCluster(t, 3, func(t *testing.T, c *cluster) {
		c.within(2*time.Second, "all nodes agree which node owns which extents", sameRing(c.nodes...))
		time.Sleep(15 * time.Second)
		c.nodes[0].end(t)
		c.nodes[1].end(t)
		c.nodes[2].end(t)
		b := c.restart(1, func(o *ring.Options) { o.Seeds = nil })
		d := c.restart(2, func(o *ring.Options) { o.Seeds = nil })
		c.within(15*time.Second, "two nodes find each other without seeds", allSeeAll(b, d))
	})
}
