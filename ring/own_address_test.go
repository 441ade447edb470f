package ring

import (
	"errors"
	"net/netip"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestPickInterface(t *testing.T) {
	lo := Interface{"lo", netip.MustParsePrefix("127.0.0.1/8"), false}
	lan := Interface{"eth0", netip.MustParsePrefix("192.168.1.5/24"), false}
	wifi := Interface{"wlan0", netip.MustParsePrefix("192.168.2.5/24"), false}
	public := Interface{"eth0", netip.MustParsePrefix("8.8.8.8/24"), false}
	bridge := Interface{"docker0", netip.MustParsePrefix("172.17.0.1/16"), true}
	container := Interface{"eth0", netip.MustParsePrefix("172.17.0.2/16"), true}
	sameBridge, outside := netip.MustParseAddrPort("172.17.0.3:7946"), netip.MustParseAddrPort("192.168.1.9:7946")
	for _, c := range []struct {
		name    string
		list    []Interface
		seeds   []netip.AddrPort
		want    Interface
		wantErr string
	}{
		{"first private address", []Interface{lo, lan, wifi}, nil, lan, ""},
		{"a LAN address before a bridge's", []Interface{lo, bridge, lan}, []netip.AddrPort{outside}, lan, ""},
		{"container without seeds", []Interface{lo, container}, nil, container, ""},
		{"container with a seed on its bridge", []Interface{lo, container}, []netip.AddrPort{sameBridge}, container, ""},
		{"container with a seed outside", []Interface{lo, container}, []netip.AddrPort{sameBridge, outside}, container,
			"172.17.0.2 is reachable only inside this machine, but the seed 192.168.1.9:7946 is outside"},
		{"no private address at all", []Interface{lo, public}, nil, Interface{}, "no private address"},
	} {
		got, err := pickInterface(c.list, c.seeds)
		var e *teleplay.Error
		if got != c.want || (err == nil) != (c.wantErr == "") ||
			(err != nil && (!strings.Contains(err.Error(), c.wantErr) || !errors.As(err, &e) || !strings.Contains(e.Hint, "CLUSTER_ADVERTISE"))) {
			t.Errorf("%s: pickInterface returned the wrong interface or the wrong error: %v, error %v", c.name, got, err)
		}
	}
}

func TestMachineInterfaces(t *testing.T) {
	list, err := machineInterfaces()
	if err != nil || !hasAddress(list, netip.MustParseAddr("127.0.0.1")) {
		t.Errorf("machineInterfaces returned %v and the error %v; want 127.0.0.1 among the addresses", list, err)
	}
}

func TestIsContainerAddress(t *testing.T) {
	for address, want := range map[string]bool{
		"172.17.0.2": true,                    // an address in Docker's default network
		"10.88.0.2":  true, "10.89.0.2": true, // addresses in podman's default network and in the first network that a user creates with podman
		"192.168.1.5": false, "10.0.0.5": false, "10.90.0.5": false,
	} {
		if isContainerAddress(netip.MustParseAddr(address)) != want {
			t.Errorf("isContainerAddress(%s) returned %t, want the opposite", address, !want)
		}
	}
}
