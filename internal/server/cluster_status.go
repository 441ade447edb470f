package server

import (
	"cmp"
	"context"
	"encoding/json"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
)

// This file builds the status of the cluster. Gossip says which nodes exist, and each node reports
// its own state. Every node can show the status, even one that cannot reach the others.

// reportTimeout is how long another node may take to report its state. If a node takes longer, the
// status of the cluster shows only what gossip says about that node.
const reportTimeout = time.Second

// nodeReport is what a node reports about itself to other nodes. Nodes of all protocols read it, so a field never changes
// its name or type.
type nodeReport struct {
	api.Node
	Views    clusterView `json:"views"`
	Database string      `json:"database"` // name of the database; "" = this node does not lead
	// Jobs has the numbers of replies, deletions and thumbnails that the bot still has to do; nil = this node does
	// not lead, or the database does not respond.
	Jobs *api.Jobs `json:"jobs"`
	// Lease is how much longer the node may lead if it cannot renew its lease. It is a duration and
	// not a time, because the clocks of nodes differ. 0 = the node does not lead, or may lead for
	// ever.
	Lease time.Duration      `json:"lease"`
	Heat  []node.ExtentReads `json:"heat"` // extents of files that viewers of this node have recently read most
}

// clusterView has the values that nodes compare to find out whether they know the same about the
// cluster. Two nodes agree if they have the same Library and Epoch and, if they are at the same site, also the
// same Ring.
type clusterView struct {
	Ring    uint64 `json:"ring,string"` // hash of the ring, which determines which chunks each node of a site must store
	Epoch   uint64 `json:"epoch"`       // highest epoch of a leader that the node knows
	Library int64  `json:"library"`     // the first storage channel
}

func (v clusterView) matches(other clusterView, sameSite bool) bool {
	return v.Library == other.Library && v.Epoch == other.Epoch && (!sameSite || v.Ring == other.Ring)
}

func (m *monitor) report(ctx context.Context) nodeReport {
	r := nodeReport{Node: m.ownStatus(), Heat: m.engine.MostRead()}
	if m.cluster.ring != nil {
		r.Views.Ring, r.Views.Epoch = m.cluster.ring.RingAndEpoch()
		r.Views.Library = m.cluster.library.ID()
	}
	if l := m.leaderTasks.Load(); l != nil {
		r.Database, r.Jobs, r.Lease = l.database, l.jobs(ctx), l.DB.LeaseLeft()
	}
	return r
}

// handleStatus answers another node that asks for the status report of this node.
func (c *cluster) handleStatus(ctx context.Context, _ [32]byte, _ []byte) ([]byte, error) {
	if mon := c.monitor.Load(); mon != nil {
		return json.Marshal(mon.report(ctx))
	}
	if text := c.gate.problem(); text != "" { // this node waits for settings that its leader does not give it
		since := api.Time{Time: c.member(c.self).Since}
		alarm := api.Alarm{Kind: AlarmOtherVersion, Text: text, Since: since}
		return json.Marshal(nodeReport{Node: api.Node{Started: since, Bots: []api.Bot{}, Alarms: []api.Alarm{alarm}}})
	}
	return nil, errStarting
}

// clusterStatus returns the status of the cluster as this node sees it. It asks the other nodes for
// their reports.
func (m *monitor) clusterStatus(ctx context.Context) api.Status {
	ctx, cancel := context.WithTimeout(ctx, reportTimeout)
	defer cancel()
	own := m.report(ctx)
	members := m.cluster.members(m.name, m.url)
	reports := make([]*nodeReport, len(members))
	reports[0] = &own
	var waiting sync.WaitGroup
	for i, member := range members {
		if i > 0 && member.State != ring.Gone {
			waiting.Go(func() { reports[i] = m.cluster.requestReport(ctx, member.ID) })
		}
	}
	waiting.Wait()

	s := api.Status{Cluster: api.ClusterStatus{Epoch: own.Views.Epoch, Agree: true, Missing: m.cluster.missingNodes(), Incidents: m.incidents.list()}}
	leader, _ := m.cluster.leader()
	connections := m.cluster.connections()
	for i, member := range members {
		n := apiNodeStatus(member, connections[string(member.ID)])
		n.Leads = member.State != ring.Gone && (string(member.ID) == leader || m.cluster.ring == nil)
		view := clusterView{Ring: cmp.Or(member.RingHash, own.Views.Ring), Epoch: own.Views.Epoch, Library: own.Views.Library}
		if r := reports[i]; r != nil {
			n.Node, view = &r.Node, r.Views
			if member.Protocol != members[0].Protocol { // its alarms would repeat the leader's or this node's, or name consequences
				n.Alarms = []api.Alarm{}
			}
			if n.Leads {
				s.Database, s.Jobs = r.Database, r.Jobs
				if r.Lease > 0 {
					s.Cluster.Expires = &api.Time{Time: time.Now().Add(r.Lease)}
				}
			}
		}
		isAlike := member.Protocol == members[0].Protocol && member.Excluded == members[0].Excluded
		n.Agrees = isAlike && view.matches(own.Views, member.Site == members[0].Site)
		if member.State != ring.Gone {
			s.Cluster.Here++
			s.Cluster.Agree = s.Cluster.Agree && n.Agrees
		}
		s.Nodes = append(s.Nodes, n)
	}
	s.Cluster.Known = s.Cluster.Here + missingCount(members, s.Cluster)
	s.Cluster.Hottest = m.mostRead(ctx, members, reports)
	return s
}

// requestReport asks another node for its status report. It returns nil if the node does not send
// one.
func (c *cluster) requestReport(ctx context.Context, id ring.NodeID) *nodeReport {
	r := new(nodeReport)
	if err := c.call(ctx, string(id), "status", nil, r); err != nil {
		c.log.Debug("another node sent no status report", "peer", id, "err", err)
		return nil
	}
	return r
}

// members returns all nodes of the cluster: first this node, then the others in the order in which
// a client should try them. The last ones are nodes that have stopped or died in the last 10
// minutes.
func (c *cluster) members(name, url string) []ring.Member {
	if c.ring == nil {
		return []ring.Member{{Name: name, URL: url, Site: "default", Build: c.version, State: ring.Alive, Share: 1}}
	}
	list := slices.DeleteFunc(c.ring.Members(), func(m ring.Member) bool { return c.removed.has(m.ID) })
	own := list[slices.IndexFunc(list, func(m ring.Member) bool { return string(m.ID) == c.self })]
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

// clientNodes returns the nodes of the cluster in the form in which the API sends them to clients.
func (m *monitor) clientNodes() (list []api.Member) {
	for i, member := range m.cluster.members(m.name, m.url) {
		if i == 0 || !member.Excluded {
			list = append(list, apiMember(member))
		}
	}
	return list
}

func apiMember(m ring.Member) api.Member {
	return api.Member{Name: m.Name, URL: clientURL(m), Site: m.Site, State: string(m.State)}
}

func apiNodeStatus(m ring.Member, line *api.Line) api.NodeStatus {
	n := api.NodeStatus{
		ID: string(m.ID), Member: apiMember(m), Version: m.Build, Since: api.Time{Time: m.Since},
		Weight: m.Weight, OwnedFraction: m.Share, Line: line, Drained: m.Drained,
	}
	if m.Peer.IsValid() {
		n.Address = m.Peer.String()
	}
	if m.RTT > 0 {
		n.RTT = new(m.RTT.Seconds())
	}
	return n
}

// connections returns, by node id, how fast each other node has responded to this node's requests
// for chunks.
func (c *cluster) connections() map[string]*api.Line {
	list := map[string]*api.Line{}
	if c.wire == nil {
		return list
	}
	for _, l := range c.wire.Stats().Peers {
		if l.Requests > 0 {
			list[l.Node] = &api.Line{Ready: l.Ready, Hit: l.HitTime.Seconds(), Filling: l.LoadTime.Seconds(), Rate: l.Rate}
		}
	}
	return list
}

// missingNodes returns the addresses at which this node expects another node but cannot connect to
// one.
func (c *cluster) missingNodes() []api.MissingNode {
	list := []api.MissingNode{}
	if c.ring != nil {
		for _, m := range c.ring.Missing() {
			if !c.removed.hadAddress(m.Address) {
				list = append(list, api.MissingNode{Address: m.Address, Why: m.Reason, Since: api.Time{Time: m.Since}})
			}
		}
	}
	return list
}

// missingCount counts an address at which an expected node does not respond only for the time
// missingFor. After that, the node probably has a new address or will not come back. While this
// node is connected to no other node, missingCount counts the address without a time limit.
const missingFor = 24 * time.Hour

// missingCount returns how many nodes are missing: those that have stopped or died in the last 10
// minutes, and IP addresses at which this node expects a node but cannot connect to one. Host names
// are not counted, because a node with such a name may already be among the members.
func missingCount(members []ring.Member, c api.ClusterStatus) int {
	list := map[netip.AddrPort]bool{}
	for _, m := range members {
		if m.State == ring.Gone {
			list[m.Gossip] = true
		}
	}
	for _, m := range c.Missing {
		if at, err := netip.ParseAddrPort(m.Address); err == nil && (c.Here == 1 || time.Since(m.Since.Time) < missingFor) {
			list[at] = true
		}
	}
	return len(list)
}

// clientURL returns the URL at which clients reach the node m. If m.URL has no host, clientURL adds
// the IP address at which other nodes reach m.
func clientURL(m ring.Member) string {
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

// The status of the cluster lists the maxMostRead extents that viewers have recently read most. An
// extent is a part of a film, up to 4 MiB.
const maxMostRead = 10

// mostRead returns the extents that viewers have recently read most, on all nodes in reports
// together. For each extent it also returns how many of these nodes have a part of it in their
// caches, or are loading one.
func (m *monitor) mostRead(ctx context.Context, members []ring.Member, reports []*nodeReport) []api.Extent {
	reads := map[teleplay.ChunkID]int{}
	for _, r := range reports {
		if r != nil {
			for _, h := range r.Heat {
				reads[h.Extent] += h.Reads
			}
		}
	}
	list := []api.Extent{}
	var extents []teleplay.ChunkID
	for _, h := range node.MostReadExtents(reads, maxMostRead) {
		extents = append(extents, h.Extent)
		list = append(list, api.Extent{Message: h.Extent.Message, Chunk: int(h.Extent.Index), Reads: h.Reads})
	}
	if len(list) == 0 {
		return list
	}
	cached := make([][]bool, len(members))
	cached[0] = m.engine.Holds(extents)
	var waiting sync.WaitGroup
	for i, member := range members {
		if i > 0 && reports[i] != nil {
			waiting.Go(func() {
				if err := m.cluster.call(ctx, string(member.ID), "holds", extents, &cached[i]); err != nil {
					m.cluster.log.Debug("another node did not say which extents are in its cache", "peer", member.ID, "err", err)
				}
			})
		}
	}
	waiting.Wait()
	for i := range list {
		for _, h := range cached {
			if i < len(h) && h[i] {
				list[i].Copies++
			}
		}
	}
	return list
}

// handleHolds handles another node's question about a list of extents: it responds, for each
// extent, whether this node has a part of it in its caches or is loading one.
func (c *cluster) handleHolds(_ context.Context, _ [32]byte, body []byte) ([]byte, error) {
	engine := c.engine.Load()
	if engine == nil {
		return nil, errStarting
	}
	var extents []teleplay.ChunkID
	if err := json.Unmarshal(body, &extents); err != nil {
		return nil, err
	}
	return json.Marshal(engine.Holds(extents[:min(len(extents), maxMostRead)]))
}
