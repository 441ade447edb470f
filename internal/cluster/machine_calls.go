package cluster

import (
	"cmp"
	"context"
	"net/netip"
	"slices"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/teleplay"
	api "github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/ring"
)

// Machines implements machines.Cluster. It lists all machines, even offline ones that gossip has forgotten but the index of stored chunks still knows.
type Machines struct {
	cluster *Cluster
	index   *inventory.Index
}

// NewMachines creates Machines and registers the handler for removedCall. That handler drops a removed machine's chunks from the given index.
func (c *Cluster) NewMachines(index *inventory.Index) *Machines {
	c.removed.answer(index.Forget)
	return &Machines{c, index}
}

func (m *Machines) Machines() []machines.Machine {
	list := m.Met()
	for _, n := range m.index.Notes() {
		if !m.cluster.removed.byPerson(n.ID) && !slices.ContainsFunc(list, func(known machines.Machine) bool { return known.ID == n.ID }) {
			list = append(list, machines.Machine{ID: n.ID, Name: n.Name, Site: cmp.Or(n.Site, m.cluster.Settings.Site), Address: n.Address, OnlyNoted: true})
		}
	}
	return list
}

// Met returns this node, followed by the machines that it has been in contact with. It leaves out machines that it knows only from the catalog.
func (m *Machines) Met() (list []machines.Machine) {
	c := m.cluster
	for _, n := range c.Members() {
		list = append(list, machines.Machine{ID: string(n.ID), Name: n.Name, Site: n.Site, Running: n.State != ring.Gone, Address: n.Gossip})
	}
	list[0].Site = m.cluster.Settings.Site
	for _, n := range m.index.Nodes() {
		if !c.removed.has(ring.NodeID(n.ID)) && !slices.ContainsFunc(list, func(known machines.Machine) bool { return known.ID == n.ID }) {
			list = append(list, machines.Machine{ID: n.ID, Name: n.Name, Site: n.Site, Address: n.Address})
		}
	}
	return list
}

func (m *Machines) IsAlone() bool      { return m.cluster.Ring == nil }
func (m *Machines) GossipPort() uint16 { return netip.AddrPort(m.cluster.Settings.ClusterBind).Port() }

func (m *Machines) Key() ([32]byte, error) {
	if !m.IsAlone() {
		return m.cluster.Members()[0].Fingerprint, nil
	}
	m.cluster.restart.mu.Lock()
	defer m.cluster.restart.mu.Unlock()
	// This standalone node is about to restart as a cluster. Test the ports now, because the restart would fail if they cannot be opened.
	closePorts, err := network.OpenPorts(netip.AddrPort(m.cluster.Settings.ClusterBind))
	if err != nil {
		return [32]byte{}, err
	}
	closePorts()
	identity, err := ring.OpenIdentity(string(m.cluster.Settings.DataDir))
	if err != nil {
		return [32]byte{}, err
	}
	return identity.Fingerprint(), nil
}

func (m *Machines) SettingsFor(newNode netip.Addr) (map[string]string, error) {
	s := &m.cluster.Settings
	if !config.CanSave(string(s.ClusterSecret)) || !config.CanSave(string(s.ClusterNext)) {
		return nil, teleplay.Fail(teleplay.ErrConflict, "",
			"The leader's CLUSTER_SECRET has characters that TelePlay cannot save. Copy that setting to this machine by hand, or change the secret.")
	}
	return map[string]string{
		"CLUSTER_SECRET": string(s.ClusterSecret), "CLUSTER_SECRET_NEXT": string(s.ClusterNext), "RING_PLACEMENT": s.Vars["RING_PLACEMENT"],
	}, m.cluster.checkAllowed(newNode)
}

func (m *Machines) Exclude(ctx context.Context, removed []machines.Removed, admitted []string) {
	m.cluster.removed.tellAll(ctx, removed, admitted, m.index.Forget)
}

// SeveralMayLead reports whether more than one node could become the leader, which requires the main bot's token. With PostgreSQL, offline nodes count too,
// because they could return and lead. With SQLite they do not: only one node has the catalog, so an offline node with the token can only be a former leader.
func (m *Machines) SeveralMayLead() bool {
	members, usesSQLite := m.cluster.Members(), m.cluster.Settings.UsesSQLite()
	if !usesSQLite && len(m.Met()) > len(members) {
		return true
	}
	return len(slices.DeleteFunc(members, func(n ring.Member) bool { return !n.MayLead || (usesSQLite && n.State == ring.Gone) })) > 1
}

// Missing returns the addresses at which this node expects another node but cannot connect. Addresses of removed nodes are left out.
func (m *Machines) Missing() []api.MissingNode {
	list := []api.MissingNode{}
	if m.IsAlone() {
		return list
	}
	for _, missing := range m.cluster.Ring.Missing() {
		wasRemoved := m.cluster.removed.contains(func(n machines.Removed) bool { return n.Address == missing.Address })
		if !wasRemoved || slices.ContainsFunc(m.Met(), func(n machines.Machine) bool { return n.Address.String() == missing.Address }) {
			list = append(list, api.MissingNode{Address: missing.Address, Why: missing.Reason, Since: api.Time{Time: missing.Since}})
		}
	}
	return list
}
