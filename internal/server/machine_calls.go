package server

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/netip"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
)

// machineCallTimeout limits a call about addresses or ports.
const machineCallTimeout = network.TestTimeout + 4*time.Second

// machineCalls implements machines.Cluster, and answers its calls on the other nodes.
type machineCalls struct {
	cluster  *cluster
	settings config.Settings // the node's own

}

func (m *machineCalls) Machines() []machines.Machine {
	list := m.nodes()
	for _, n := range m.cluster.inventory.Load().Notes() {
		if !m.cluster.removed.byPerson(n.ID) && !slices.ContainsFunc(list, func(known machines.Machine) bool { return known.ID == n.ID }) {
			list = append(list, machines.Machine{ID: n.ID, Name: n.Name, Site: cmp.Or(n.Site, m.settings.Site), Address: n.Address, OnlyNoted: true})
		}
	}
	return list
}

// nodes returns the machines that this node has met itself.
func (m *machineCalls) nodes() (list []machines.Machine) {
	c := m.cluster
	for _, n := range c.members(m.settings.Name(), "") {
		list = append(list, machines.Machine{ID: string(n.ID), Name: n.Name, Site: n.Site, Running: n.State != ring.Gone, Address: n.Gossip})
	}
	list[0].Site = m.settings.Site
	for _, n := range c.inventory.Load().Nodes() {
		if !c.removed.has(ring.NodeID(n.ID)) && !slices.ContainsFunc(list, func(known machines.Machine) bool { return known.ID == n.ID }) {
			list = append(list, machines.Machine{ID: n.ID, Name: n.Name, Site: n.Site, Address: n.Address})
		}
	}
	return list
}

func (m *machineCalls) IsAlone() bool      { return m.cluster.ring == nil }
func (m *machineCalls) GossipPort() uint16 { return netip.AddrPort(m.settings.ClusterBind).Port() }

func (m *machineCalls) Key() ([32]byte, error) {
	if !m.IsAlone() {
		return m.cluster.members("", "")[0].Fingerprint, nil
	}
	m.cluster.restart.mu.Lock()
	defer m.cluster.restart.mu.Unlock()
	closePorts, err := network.OpenPorts(netip.AddrPort(m.settings.ClusterBind)) // otherwise the node would not come back
	if err != nil {
		return [32]byte{}, err
	}
	closePorts()
	identity, err := ring.OpenIdentity(string(m.settings.DataDir))
	if err != nil {
		return [32]byte{}, err
	}
	return identity.Fingerprint(), nil
}

func (m *machineCalls) Addresses(ctx context.Context, node string) (a network.Addresses, err error) {
	if node == m.cluster.self {
		return m.settings.Addresses(), nil
	}
	err = m.call(ctx, node, "addresses", nil, &a)
	return a, err
}

func (m *machineCalls) UseAddress(ctx context.Context, node string, at netip.Addr) error {
	if node != m.cluster.self {
		return m.call(ctx, node, "readdress", at, nil)
	}
	if err := m.checkAllowed(at); err != nil {
		return err
	}
	err := m.cluster.restartWith(func() (config.Settings, error) { return m.settings.SaveClusterAddress(at) })
	if err == nil {
		m.cluster.log.Info("this node starts again, because an invitation has changed its address", "address", at)
	}
	return err
}

func (m *machineCalls) TestPorts(ctx context.Context, node string, newNode netip.AddrPort) (blocked []string, err error) {
	if node == m.cluster.self {
		return network.Blocked(ctx, newNode), nil
	}
	err = m.call(ctx, node, "ports", newNode, &blocked)
	return blocked, err
}

func (m *machineCalls) SettingsFor(newNode netip.Addr) (map[string]string, error) {
	s := &m.settings
	if !config.CanSave(string(s.ClusterSecret)) || !config.CanSave(string(s.ClusterNext)) {
		return nil, teleplay.Fail(teleplay.ErrConflict, "",
			"The leader's CLUSTER_SECRET has characters that TelePlay cannot save. Copy that setting to this machine by hand, or change the secret.")
	}
	return map[string]string{
		"CLUSTER_SECRET": string(s.ClusterSecret), "CLUSTER_SECRET_NEXT": string(s.ClusterNext), "RING_PLACEMENT": s.Vars["RING_PLACEMENT"],
	}, m.checkAllowed(newNode)
}

func (m *machineCalls) checkAllowed(at netip.Addr) error {
	if allowed := m.settings.ClusterNetworks; len(allowed) == 0 || slices.ContainsFunc(allowed, func(p netip.Prefix) bool { return p.Contains(at) }) {
		return nil
	}
	return teleplay.Fail(teleplay.ErrConflict, "",
		fmt.Sprintf("CLUSTER_CIDRS of %s does not contain the address %v. Add its network there, and restart that node.", m.settings.Name(), at))
}

func (m *machineCalls) Exclude(ctx context.Context, removed []machines.Removed, admitted []string) {
	m.cluster.removed.tellAll(ctx, removed, admitted)
}

func (m *machineCalls) call(ctx context.Context, node, name string, request, response any) error {
	ctx, cancel := context.WithTimeout(ctx, machineCallTimeout)
	defer cancel()
	return m.cluster.call(ctx, node, name, request, response)
}

func (m *machineCalls) handleAddresses(context.Context, [32]byte, []byte) ([]byte, error) {
	return json.Marshal(m.settings.Addresses())
}

func (m *machineCalls) handleReaddress(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	var at netip.Addr
	if own := m.settings.Addresses(); json.Unmarshal(body, &at) != nil || !at.IsValid() || !own.IsVPN(at) && at != own.Home {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be an address of this machine, at home or in a VPN.")
	}
	return nil, m.UseAddress(ctx, m.cluster.self, at)
}

func (m *machineCalls) handlePorts(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	var at netip.AddrPort
	if json.Unmarshal(body, &at) != nil || !at.IsValid() {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be an address with a port.")
	}
	return json.Marshal(network.Blocked(ctx, at))
}

// handleGuest answers an invited machine. If another node has become the leader since, it passes the request on.
func (m *machineCalls) handleGuest(ctx context.Context, from [32]byte, body []byte) ([]byte, error) {
	c := m.cluster
	if leader, ok := c.leader(); ok && leader != c.self {
		return c.wire.Call(ctx, leader, "guest", body)
	}
	return m.handleGuestAsLeader(ctx, from, body)
}

func (m *machineCalls) handleGuestAsLeader(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	if l := m.cluster.leading(); l != nil && m.cluster.restart.settings() == nil {
		return l.machines.AnswerGuest(ctx, body)
	}
	return nil, errStarting
}
