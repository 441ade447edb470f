package visitor_test

import (
	"math/rand/v2"
	"net"
	"net/http"
	"net/netip"
	"testing"

	"github.com/teleplay/teleplay/internal/access/visitor"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func request(client, scheme, hops string) visitor.Request {
	h := http.Header{}
	for name, value := range map[string]string{"X-Forwarded-Proto": scheme, "X-Forwarded-For": hops} {
		if value != "" {
			h.Set(name, value)
		}
	}
	return visitor.Request{Client: netip.MustParseAddr(client), Header: h.Values, Own: func() ([]net.Addr, error) {
		return []net.Addr{
			&net.IPNet{IP: net.ParseIP("2001:db8:1:2::9"), Mask: net.CIDRMask(128, 128)},
			&net.IPNet{IP: net.ParseIP("203.0.113.1"), Mask: net.CIDRMask(24, 32)},
		}, nil
	}}
}

func TestWhichAddressesArePublic(t *testing.T) {
	for address, public := range map[string]bool{
		"127.0.0.1": false, "::1": false, "10.1.2.3": false, "172.31.0.1": false, "192.168.1.5": false, "::ffff:192.168.1.5": false, "169.254.3.4": false,
		"100.64.0.0": false, "100.127.255.255": false, "fd7a:115c::1": false, "fe80::1%eth0": false, "2001:db8:1:2:a:b:c:d": false,
		"100.63.255.255": true, "100.128.0.0": true, "172.32.0.1": true, "203.0.113.7": true, "::ffff:203.0.113.7": true, "2001:db8:1:3::1": true,
	} {
		r := request(address, "", "")
		if r.IsUnencrypted() != public || (r.Network() == teleplay.PublicNetwork) != public {
			t.Errorf("%s: unencrypted = %v in the network %q, want public = %v", address, r.IsUnencrypted(), r.Network(), public)
		}
		if r.TLS = true; r.IsUnencrypted() {
			t.Errorf("%s counts as unencrypted with TLS", address)
		}
	}
}

func TestProxiesThatAreNotTrusted(t *testing.T) {
	for _, c := range []struct {
		client, scheme, hops string
		unencrypted          bool
	}{
		{"203.0.113.7", "https", "", false}, {"203.0.113.7", "HTTPS, http", "", false}, {"203.0.113.7", "httpsx", "", true},
		{"203.0.113.7", "http", "192.168.1.5", true}, {"127.0.0.1", "http", "192.168.1.5, 203.0.113.7", true},
		{"127.0.0.1", "https", "203.0.113.7", false}, {"127.0.0.1", "", "203.0.113.7", false}, {"127.0.0.1", "http", "192.168.1.5", false},
	} {
		if r := request(c.client, c.scheme, c.hops); r.IsUnencrypted() != c.unencrypted || r.Network() != teleplay.UnknownNetwork {
			t.Errorf("%+v: unencrypted = %v in the network %q", c, r.IsUnencrypted(), r.Network())
		}
	}
}

// No address in a header makes a public client private.
func FuzzHeaders(f *testing.F) {
	random, words := rand.New(rand.NewPCG(1, 2)), []string{",", " ", "10.0.0.1", "::1", "%", "x", "\t", "203.0.113.7"}
	for range 50 {
		hops := ""
		for range random.IntN(6) {
			hops += words[random.IntN(len(words))]
		}
		f.Add(hops)
	}
	f.Fuzz(func(t *testing.T, hops string) {
		request("127.0.0.1", hops, hops).IsUnencrypted()
		if r := request("203.0.113.7", "", hops); !r.IsUnencrypted() || r.Network() == teleplay.HomeNetwork {
			t.Errorf("X-Forwarded-For %q hides a public client", hops)
		}
	})
}
