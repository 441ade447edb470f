package cluster

import (
	"context"
	"fmt"
	"net/netip"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The leader makes these calls while it prepares an invitation for a new machine to join the cluster.
const (
	addressesCall Call[None, network.Addresses]  = "addresses" // asks a node for the IP addresses of its machine
	readdressCall Call[netip.Addr, None]         = "readdress" // tells a node which of its own IP addresses to advertise to the other nodes
	portsCall     Call[netip.AddrPort, []string] = "ports"     // makes a node test a newly invited node's ports; returns the unreachable ones
)

// MachineCallTimeout is the timeout of the calls that query or change a node's address, test its ports, ping it, or send it the list of removed nodes.
const MachineCallTimeout = network.TestTimeout + 4*time.Second

// callMachine sends a call to another node, with the timeout MachineCallTimeout.
func callMachine[Request, Response any](ctx context.Context, c *Cluster, call Call[Request, Response], node string, q Request) (Response, error) {
	ctx, cancel := context.WithTimeout(ctx, MachineCallTimeout)
	defer cancel()
	return call.Send(ctx, c, node, q)
}

func (c *Cluster) answerAddressCalls() {
	addressesCall.Handle(c, func(context.Context, string, None) (network.Addresses, error) { return c.Settings.Addresses(), nil })
	readdressCall.Handle(c, func(_ context.Context, _ string, at netip.Addr) (None, error) {
		if own := c.Settings.Addresses(); !at.IsValid() || (!own.IsVPN(at) && at != own.Home) {
			return None{}, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be an address of this machine, at home or in a VPN.")
		}
		return None{}, c.useAddress(at)
	})
	portsCall.Handle(c, func(ctx context.Context, _ string, at netip.AddrPort) ([]string, error) {
		if !at.IsValid() {
			return nil, teleplay.Fail(teleplay.ErrInvalid, "", "The body must be an address with a port.")
		}
		return network.Blocked(ctx, at), nil
	})
}

func (m *Machines) Addresses(ctx context.Context, node string) (network.Addresses, error) {
	if node == m.cluster.Self {
		return m.cluster.Settings.Addresses(), nil
	}
	return callMachine(ctx, m.cluster, addressesCall, node, None{})
}

func (m *Machines) UseAddress(ctx context.Context, node string, at netip.Addr) error {
	if node == m.cluster.Self {
		return m.cluster.useAddress(at)
	}
	_, err := callMachine(ctx, m.cluster, readdressCall, node, at)
	return err
}

func (m *Machines) TestPorts(ctx context.Context, node string, newNode netip.AddrPort) (blocked []string, err error) {
	if node == m.cluster.Self {
		return network.Blocked(ctx, newNode), nil
	}
	return callMachine(ctx, m.cluster, portsCall, node, newNode)
}

// useAddress saves the address that this node advertises to the other nodes, and restarts the node.
func (c *Cluster) useAddress(at netip.Addr) error {
	if err := c.checkAllowed(at); err != nil {
		return err
	}
	err := c.RestartWith(func() (config.Settings, error) { return c.Settings.SaveClusterAddress(at) })
	if err == nil {
		c.Log.Info("this node starts again, because an invitation has changed its address", "address", at)
	}
	return err
}

func (c *Cluster) checkAllowed(at netip.Addr) error {
	if allowed := c.Settings.ClusterNetworks; len(allowed) == 0 || slices.ContainsFunc(allowed, func(p netip.Prefix) bool { return p.Contains(at) }) {
		return nil
	}
	return teleplay.Fail(teleplay.ErrConflict, "",
		fmt.Sprintf("CLUSTER_CIDRS of %s does not contain the address %v. Add its network there, and restart that node.", c.Settings.Name(), at))
}
