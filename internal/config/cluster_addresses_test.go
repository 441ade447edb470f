package config

import (
	"fmt"
	"net/netip"
	"testing"

	"github.com/teleplay/teleplay/internal/cluster/network"
)

func TestAddressSettings(t *testing.T) {
	home, vpn := netip.MustParseAddr("192.168.1.10"), netip.MustParseAddr("10.9.0.1")
	for name, c := range map[string]struct {
		s    Settings
		own  network.Addresses
		at   netip.Addr
		want string
	}{
		"one house":    {Settings{}, network.Addresses{Home: home}, home, "CLUSTER_ADVERTISE:"},
		"two houses":   {Settings{}, network.Addresses{Home: home}, vpn, "CLUSTER_ADVERTISE:10.9.0.1 NODE_URL:http://192.168.1.10:8000"},
		"all by hand":  {Settings{NodeURL: "https://nas.example"}, network.Addresses{Home: home, Fixed: true}, vpn, ""},
		"it has moved": {Settings{NodeURL: "http://192.168.7.2:8000"}, network.Addresses{Home: home}, home, "CLUSTER_ADVERTISE: NODE_URL:"},
		"no home":      {Settings{}, network.Addresses{}, vpn, "CLUSTER_ADVERTISE:10.9.0.1"},
		"a container":  {Settings{BotToken: "1:a", WebBase: "http://nas.lan"}, network.Addresses{}, vpn, "CLUSTER_ADVERTISE:10.9.0.1 NODE_URL:http://nas.lan"},
	} {
		c.s.Host = "0.0.0.0"
		if got := fmt.Sprint(c.s.addressSettings(c.own, c.at)); got != "map["+c.want+"]" {
			t.Errorf("%s: saves %s, want %s", name, got, c.want)
		}
	}
}
