package ring

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// addressInterval is how often the node checks whether this machine still has the node's
// address.
const addressInterval = 15 * time.Second

// Interface is one address of this machine and the network that contains the address.
type Interface struct {
	Name   string
	Prefix netip.Prefix
	// Internal says that the network exists only inside this machine, like the network of a
	// container.
	Internal bool
}

// Other machines cannot reach an address if its interface has a name that begins with one of
// bridgePrefixes, or if a container has the address from one of containerNetworks.
var (
	bridgePrefixes = []string{
		"docker", "br-", "veth", "virbr", "cni", "podman", "lxc", "lxd",
		// These are names on Windows. Other switches of Hyper-V may have the real address.
		"vEthernet (WSL", "vEthernet (Default Switch", "vEthernet (nat)", "VMware Network Adapter", "VirtualBox",
	}
	containerNetworks = []netip.Prefix{netip.MustParsePrefix("172.16.0.0/12"), netip.MustParsePrefix("10.88.0.0/15")}
)

func isBridge(name string) bool {
	return slices.ContainsFunc(bridgePrefixes, func(b string) bool { return strings.HasPrefix(name, b) })
}

func isContainerAddress(a netip.Addr) bool {
	return slices.ContainsFunc(containerNetworks, func(p netip.Prefix) bool { return p.Contains(a) })
}

func machineInterfaces() (list []Interface, err error) {
	all, err := net.Interfaces()
	if err != nil {
		return nil, err
	}
	inContainer := network.InContainer()
	for _, i := range all {
		addresses, err := i.Addrs()
		if err != nil || i.Flags&net.FlagUp == 0 {
			continue
		}
		if runtime.GOOS == "windows" && strings.HasPrefix(i.HardwareAddr.String(), "0a:00:27:") {
			i.Name = "VirtualBox: " + i.Name // it often has a name like "Ethernet 2"
		}
		for _, a := range addresses {
			p, err := netip.ParsePrefix(a.String())
			if err != nil {
				continue
			}
			list = append(list, Interface{i.Name, p, isBridge(i.Name) || (inContainer && isContainerAddress(p.Addr()))})
		}
	}
	return list, nil
}

// pickInterface chooses the address at which other nodes reach this machine: the first private
// address, or the address of a bridge if there is no other. A bridge address is accepted only if
// all seeds are on the same bridge: other seeds could not answer, and the node would wait for them
// forever.
func pickInterface(list []Interface, seeds []netip.AddrPort) (Interface, error) {
	var found Interface
	for _, i := range list {
		if a := i.Prefix.Addr(); a.IsPrivate() && (!found.Prefix.IsValid() || (found.Internal && !i.Internal)) {
			found = i
		}
	}
	if !found.Prefix.IsValid() {
		e := teleplay.Fail(teleplay.ErrUnavailable, "no_private_address", "this machine has no private address that other nodes could use")
		e.Hint = "set CLUSTER_ADVERTISE to the address at which the other nodes reach this machine"
		return found, e
	}
	if found.Internal {
		for _, s := range seeds {
			if !found.Prefix.Contains(s.Addr()) {
				if isBridge(found.Name) { // this machine has only the address of its own bridge so far, because its real network is not up yet
					e := teleplay.Fail(teleplay.ErrUnavailable, "no_private_address",
						fmt.Sprintf("this machine has no address yet that the seed %s can reach", s))
					e.Hint = "connect this machine to the network of the other nodes, or set CLUSTER_ADVERTISE to the address at which they reach it"
					return found, e
				}
				e := teleplay.Fail(teleplay.ErrInvalid, "bridge_address", fmt.Sprintf(
					"%s is reachable only inside this machine, but the seed %s is outside and could not answer", found.Prefix.Addr(), s))
				e.Hint =
					"set CLUSTER_ADVERTISE to this machine's own address and publish the gossip port (UDP and TCP) and the next port (TCP), or run the container on the host's network"
				return found, e
			}
		}
	}
	return found, nil
}

// OwnAddress returns the address at which other machines reach this machine. It returns false if
// there is none. A node uses the same address if neither CLUSTER_ADVERTISE nor CLUSTER_BIND sets
// one.
func OwnAddress() (netip.Addr, bool) {
	list, err := machineInterfaces()
	if err != nil {
		return netip.Addr{}, false
	}
	found, err := pickInterface(list, nil)
	return found.Prefix.Addr(), err == nil && !found.Internal
}

// hasAddress reports whether one of the interfaces has the address a.
func hasAddress(list []Interface, a netip.Addr) bool {
	return slices.ContainsFunc(list, func(i Interface) bool { return i.Prefix.Addr() == a })
}

// ownAddress returns the address and port at which other nodes find this node.
func (r *Ring) ownAddress(ctx context.Context) (netip.AddrPort, error) {
	port := r.o.Bind.Port()
	if r.o.Advertise.IsValid() {
		return netip.AddrPortFrom(r.o.Advertise, port), nil
	}
	if !r.o.Bind.Addr().IsUnspecified() {
		return r.o.Bind, nil
	}
	list, err := r.o.Interfaces()
	if err != nil {
		return netip.AddrPort{}, fmt.Errorf("list this machine's addresses: %w", err)
	}
	found, err := pickInterface(list, r.addresses.resolveSeeds(ctx))
	if err != nil {
		return netip.AddrPort{}, err
	}
	if found.Internal && len(r.o.Secrets.list) > 0 {
		r.log.Warn(
			"the advertised address is reachable only inside this machine; set CLUSTER_ADVERTISE if nodes run on other machines",
			"address", found.Prefix.Addr(), "interface", found.Name)
	}
	return netip.AddrPortFrom(found.Prefix.Addr(), port), nil
}

// addressLost reports whether this node needs a new address. This is so if the machine no longer
// has the old address. The node also needs a new address if the old one belongs to a bridge and the
// machine now has an address on a real network, because the node may have started before that
// network was up. An address that the operator has set never changes.
func (r *Ring) addressLost(at netip.AddrPort) bool {
	if r.o.Advertise.IsValid() || !r.o.Bind.Addr().IsUnspecified() {
		return false
	}
	now, err := r.o.Interfaces()
	if err != nil {
		return false
	}
	best, err := pickInterface(now, nil)
	return !hasAddress(now, at.Addr()) || (err == nil && !best.Internal && slices.ContainsFunc(now, func(i Interface) bool {
		return i.Internal && i.Prefix.Addr() == at.Addr()
	}))
}
