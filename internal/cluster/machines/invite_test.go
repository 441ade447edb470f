package machines_test

import (
	"context"
	"fmt"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/invitation"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/cluster/machines/machinestest"
	"github.com/teleplay/teleplay/internal/cluster/network"
)

// anyCatalog takes each invitation.
type anyCatalog struct{ machines.Catalog }

func (anyCatalog) AddInvitation(_ context.Context, _, site string, _ time.Duration) (machines.Invitation, error) {
	return machines.Invitation{Site: site}, nil
}

func (anyCatalog) NoteReaddressing(context.Context, int32, machines.Readdressing) error { return nil }

func TestInvitationsChooseAddresses(t *testing.T) {
	type cluster = *machinestest.Cluster
	edit := func(node string, change func(*network.Addresses)) func(cluster) {
		return func(c cluster) {
			a := c.Known[node]
			change(&a)
			c.Known[node] = a
		}
	}
	same, alone := func(cluster) {}, func(c cluster) { c.Nodes, c.Alone = c.Nodes[:1], true }
	fixed, noVPN := func(a *network.Addresses) { a.Fixed = true }, func(a *network.Addresses) { a.VPN = nil }
	container := edit("nas", func(a *network.Addresses) { *a = network.Addresses{} })
	restored := func(c cluster) { c.Nodes[1] = machines.Machine{ID: "hut", Site: "Lake house", OnlyNoted: true} }
	cabin, agreed := machines.Wish{Site: "cabin"}, machines.Wish{Site: "cabin", ChangeAddresses: true}
	for name, c := range map[string]struct {
		before         func(cluster)
		wish           machines.Wish
		want, restarts string // want is the site and the leader's address, or a part of the error
	}{
		"a second machine":       {alone, machines.Wish{}, "default 192.168.1.10:7946", "nas 192.168.1.10"},
		"a second house at once": {alone, machines.Wish{Site: " Gran's  flat "}, "Gran’s flat 10.9.0.1:7946", "nas 10.9.0.1"},
		"a third machine":        {same, machines.Wish{Site: "Default"}, "default 192.168.1.10:7946", ""},
		"a cluster is asked":     {same, cabin, "pi (10.9.0.2), nas (10.9.0.1)", ""},
		"it has agreed":          {same, agreed, "cabin 10.9.0.1:7946", "pi 10.9.0.2, nas 10.9.0.1"},
		"two houses work":        {func(c cluster) { c.Nodes[1].Site = "boat" }, agreed, "cabin 192.168.1.10:7946", ""},
		"after a restore":        {restored, machines.Wish{Site: "lake  house", ChangeAddresses: true}, "Lake house 10.9.0.1:7946", "nas 10.9.0.1"},
		"a silent follower":      {func(c cluster) { delete(c.Known, "pi") }, agreed, "pi does not answer", ""},
		"a fixed follower":       {edit("pi", fixed), agreed, "cabin 10.9.0.1:7946", "nas 10.9.0.1"},
		"a forbidden network":    {func(c cluster) { c.Refused = c.Known["nas"].VPN[0] }, agreed, "refused address", ""},
		"a fixed leader":         {edit("nas", fixed), machines.Wish{Address: "10.9.0.1"}, "Change it there", ""},
		"a follower without VPN": {edit("pi", noVPN), agreed, "pi has none", ""},
		"a leader without VPN":   {edit("nas", noVPN), agreed, "cabin 192.168.1.10:7946", ""},
		"a container":            {container, cabin, "Name the IP address", ""},
		"it has an address":      {container, machines.Wish{Address: "10.9.0.1", ChangeAddresses: true}, "default 10.9.0.1:7946", "nas 10.9.0.1"},
		"a host name":            {same, machines.Wish{Address: "nas.local"}, "Name the IP address", ""},
		"a name with a setting":  {same, machines.Wish{Site: "a'\nJWT_SECRET=b"}, "The name of a house", ""},
	} {
		nodes := machinestest.New()
		for i, n := range nodes.Nodes {
			edit(n.ID, func(a *network.Addresses) { a.VPN = []netip.Addr{netip.AddrFrom4([4]byte{10, 9, 0, byte(1 + i)})} })(nodes)
		}
		c.before(nodes)
		made, err := nodes.Service(anyCatalog{}).Invite(t.Context(), c.wish)
		line, _ := invitation.Parse(made.Line)
		if got := fmt.Sprintln(made.Site, line.Leader, err); !strings.Contains(got, c.want) || nodes.Restarts() != c.restarts {
			t.Errorf("%s: got %q with the restarts %q, want %q with %q", name, got, nodes.Restarts(), c.want, c.restarts)
		}
	}
}
