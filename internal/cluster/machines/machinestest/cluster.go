// Package machinestest has a cluster for the tests of the packages that use a machines.Service.
package machinestest

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"slices"
	"strings"
	"sync"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Cluster implements machines.Cluster without nodes. Its fields must not change while a Service uses it.
type Cluster struct {
	Nodes   []machines.Machine
	Known   map[string]network.Addresses // by node; any other node does not answer
	Alone   bool
	Refused netip.Addr // by SettingsFor

	mu       sync.Mutex
	restarts []string
}

// New returns a cluster of the nodes "nas" and "pi" at the site "default".
func New() *Cluster {
	c := &Cluster{Known: map[string]network.Addresses{}}
	for i, name := range []string{"nas", "pi"} {
		home := netip.AddrFrom4([4]byte{192, 168, 1, byte(10 + i)})
		c.Nodes = append(c.Nodes, machines.Machine{ID: name, Name: name, Site: "default", Running: true, Address: netip.AddrPortFrom(home, 7946)})
		c.Known[name] = network.Addresses{Used: home, Home: home}
	}
	return c
}

// Service returns a service for this cluster. Nobody runs it, so a removal only begins.
func (c *Cluster) Service(catalog machines.Catalog) *machines.Service {
	return machines.New(machines.Options{Cluster: c, Catalog: catalog, Log: slog.New(slog.DiscardHandler)})
}

func (c *Cluster) Machines() []machines.Machine                        { return slices.Clone(c.Nodes) }
func (c *Cluster) IsAlone() bool                                       { return c.Alone }
func (c *Cluster) GossipPort() uint16                                  { return c.Nodes[0].Address.Port() }
func (c *Cluster) Key() ([32]byte, error)                              { return [32]byte{}, nil }
func (*Cluster) Exclude(context.Context, []machines.Removed, []string) {}

func (c *Cluster) Addresses(_ context.Context, node string) (network.Addresses, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if a, ok := c.Known[node]; ok {
		return a, nil
	}
	return network.Addresses{}, teleplay.ErrUnavailable
}

func (c *Cluster) UseAddress(_ context.Context, node string, at netip.Addr) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	a := c.Known[node]
	a.Used = at
	c.Known[node] = a
	c.restarts = append(c.restarts, fmt.Sprint(node, " ", at))
	return nil
}

// Restarts returns the calls of UseAddress, like "pi 10.0.0.2, nas 10.0.0.1".
func (c *Cluster) Restarts() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return strings.Join(c.restarts, ", ")
}

// TestPorts finds all ports open, and sends nothing.
func (*Cluster) TestPorts(context.Context, string, netip.AddrPort) ([]string, error) {
	return nil, nil
}

func (c *Cluster) SettingsFor(at netip.Addr) (map[string]string, error) {
	if at == c.Refused {
		return nil, errors.New("refused address")
	}
	return nil, nil
}
