package cluster

import (
	"context"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/ring"
)

// Leader returns the id of the leader according to gossip, or false if no node leads.
func (c *Cluster) Leader() (string, bool) {
	if c.Ring == nil {
		return "", false
	}
	id, _, ok := c.Ring.Leader()
	return string(id), ok
}

// otherNodes returns the ids of the other nodes that are running and have the same protocol version and library as the leader.
func (c *Cluster) otherNodes() (ids []string) {
	if c.Ring == nil {
		return nil
	}
	for _, m := range c.Ring.Members() {
		if string(m.ID) != c.Self && servesLibrary(m) {
			ids = append(ids, string(m.ID))
		}
	}
	return ids
}

// Members returns all nodes of the cluster: first this node, then the others in the order in which a client should try them.
// The last ones are nodes that have stopped or died in the last 10 minutes.
func (c *Cluster) Members() []ring.Member {
	if c.Ring == nil {
		return []ring.Member{{Name: c.Settings.Name(), URL: c.Settings.URL(), Site: "default", Build: c.Version, State: ring.Alive, Share: 1}}
	}
	list := slices.DeleteFunc(c.Ring.Members(), func(m ring.Member) bool { return c.removed.has(m.ID) })
	own := list[slices.IndexFunc(list, func(m ring.Member) bool { return string(m.ID) == c.Self })]
	order := []ring.State{ring.Alive, ring.Warming, ring.Suspect, ring.Draining, ring.Gone}
	rank := func(m ring.Member) int {
		r := 2 * slices.Index(order, m.State)
		switch {
		case m.ID == own.ID:
			return -1
		case m.Site != own.Site:
			return r + 1
		}
		return r
	}
	slices.SortStableFunc(list, func(a, b ring.Member) int { return rank(a) - rank(b) })
	return list
}

// Member returns what gossip says about a node, or the zero value.
func (c *Cluster) Member(node string) ring.Member {
	m, _ := slicesx.Find(c.Ring.Members(), func(m ring.Member) bool { return string(m.ID) == node })
	return m
}

// servesLibrary reports whether m is running and in service. A node is out of service if its protocol version or library differs from the leader's.
func servesLibrary(m ring.Member) bool { return m.State != ring.Gone && !m.Excluded }

// ClaimsLead reports whether a running node says that it leads.
func ClaimsLead(m ring.Member) bool { return m.State != ring.Gone && m.Leadership.Epoch > 0 }

// WaitGossip calls done() at once and after each change in gossip. It returns true as soon as done() does, or false when ctx ends.
func (c *Cluster) WaitGossip(ctx context.Context, done func() bool) bool {
	for {
		var changed <-chan struct{}
		if c.Ring != nil {
			changed = c.Ring.Changed()
		}
		if done() {
			return true
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}

// KnownEpoch returns the highest epoch that this node has heard of. Epochs number the successive leaders, so a new leader must use a higher one.
func (c *Cluster) KnownEpoch() (epoch uint64) {
	if c.Ring != nil {
		_, epoch = c.Ring.RingAndEpoch()
	}
	return epoch
}

// SiteURL returns the URL of a running node at the given site (a local network). It returns "" if the site has no such node, or if this node is at that
// site itself. Repeated calls choose the same node while it runs, because a browser would have to log in again at another URL.
func (c *Cluster) SiteURL(site string) string {
	members := c.Members()
	for _, m := range members {
		if m.Site == site && site != members[0].Site && servesLibrary(m) {
			return ClientURL(m)
		}
	}
	return ""
}

// ClientURL returns the URL at which clients reach the node m. If m.URL has no host, ClientURL adds the IP address at which other nodes reach m.
func ClientURL(m ring.Member) string {
	u, err := url.Parse(m.URL)
	if err != nil || !strings.HasPrefix(u.Host, ":") || !m.Gossip.IsValid() {
		return m.URL
	}
	host, port := m.Gossip.Addr().String(), u.Port()
	u.Host = net.JoinHostPort(host, port)
	if port == map[string]string{"http": "80", "https": "443"}[u.Scheme] { // leave out the default port, as browsers do in the origin of a page
		u.Host = strings.TrimSuffix(u.Host, ":"+port)
	}
	return u.String()
}

// runningOthers returns the ids of all other running nodes, even those whose protocol version or library differs from the leader's. It leaves out nodes
// that were removed from the cluster.
func (c *Cluster) runningOthers() (ids []string) {
	for _, m := range c.Members()[1:] {
		if m.State != ring.Gone {
			ids = append(ids, string(m.ID))
		}
	}
	return ids
}

// DiscoveryTime is the longest that a newly started node waits to learn from other nodes who the leader is.
const DiscoveryTime = 3 * time.Second
