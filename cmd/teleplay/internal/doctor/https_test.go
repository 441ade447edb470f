package doctor

import (
	"context"
	"net"
	"net/netip"
	"strings"
	"testing"
)

func TestNameFindingKnowsARouterThatBlocksPrivateAddresses(t *testing.T) {
	const name, home = "films.duckdns.org", "192.168.1.20"
	for _, c := range []struct {
		answer          string // for the name; "" = none
		online, running bool
		state           findingState
		says            string
	}{
		{home, true, true, StateOK, "points to this machine"},
		{"::ffff:" + home, true, false, StateOK, "points to this machine"},
		{"", true, true, StateFault, "DNS rebind protection"},
		{"0.0.0.0", true, true, StateFault, "DNS rebind protection"},
		{"192.168.1.21", true, true, StateFault, "no other machine"},
		{"", false, true, StateWarning, "connection to the internet"},
		{"", true, false, StateUnchecked, "start the node"},
	} {
		router := func(_ context.Context, _, host string) ([]netip.Addr, error) {
			switch {
			case host == name+"." && c.answer != "":
				return []netip.Addr{netip.MustParseAddr(c.answer)}, nil
			case host != name+"." && c.online:
				return []netip.Addr{netip.MustParseAddr("203.0.113.1")}, nil
			}
			return nil, &net.DNSError{IsNotFound: true}
		}
		if f := nameFinding(t.Context(), router, name, netip.MustParseAddr(home), c.running); f.State != c.state || !strings.Contains(f.Text+f.Cure, c.says) {
			t.Errorf("%+v: got %+v", c, f)
		}
	}
	if f := nameFinding(t.Context(), nil, name, netip.Addr{}, true); f.Cure != "set HTTPS_ADDRESS" {
		t.Errorf("without an address at home: got %+v", f)
	}
}
