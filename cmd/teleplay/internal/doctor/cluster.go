package doctor

import (
	"fmt"
	"net/netip"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/server/machines/network"
	"github.com/teleplay/teleplay/ring"
)

// checkCluster reports the nodes that cannot be reached. askNode has reported the alarms of this node.
func (d *doctor) checkCluster() {
	if err := d.settings.CheckNotRemoved(); err != nil {
		d.fault("cluster", err.Error(), "")
		return
	}
	d.checkAnnouncedAddress()
	if d.node == nil {
		return
	}
	for i, n := range d.node.Nodes {
		if n.Node == nil {
			d.warn("cluster", cli.Printable(fmt.Sprintf("the node %s does not answer at %s", n.Name, n.Address)),
				"check that it runs, and its VPN if it has one")
			continue
		}
		for _, a := range n.Alarms {
			if i > 0 && a.Kind == server.AlarmUnreachable {
				d.fault("cluster", cli.Printable(n.Name+" reports: "+a.Text), "")
			}
		}
	}
	for _, m := range d.node.Cluster.Missing {
		d.warn("cluster", fmt.Sprintf("the node at %s is missing: %s", m.Address, m.Why), "")
	}
}

// checkAnnouncedAddress needs no running node, because one with this mistake never gets its settings.
func (d *doctor) checkAnnouncedAddress() {
	own := d.settings.Addresses()
	for _, seed := range d.settings.ClusterSeeds {
		at, err := netip.ParseAddrPort(seed)
		if err != nil {
			host, _ := netip.ParseAddr(seed)
			at = netip.AddrPortFrom(host, ring.DefaultPort)
		}
		if from, _ := network.SourceFor(at); own.IsVPN(from) && from != own.Used {
			d.warn("cluster", fmt.Sprintf("this node reaches %s through a VPN, but announces the address %v, which is outside it", seed, own.Used),
				fmt.Sprintf("set CLUSTER_ADVERTISE=%v, and on each other node its own address in the VPN", from))
			return
		}
	}
}
