package ring_test

import (
	"context"
	"net"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/mdns"
	"github.com/miekg/dns"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/ring"
)

// TestMDNS checks that two nodes with the same secret find each other by mDNS without a seed,
// and ignore a node with another secret. It uses the loopback interface as LAN.
func TestMDNS(t *testing.T) {
	needs.RaceDetector(t)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 3)
	start := func(s ring.Secrets) *ring.Ring {
		id, err := ring.OpenIdentity(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		r, err := ring.New(ring.Options{Identity: id, Secrets: s, Bind: netip.MustParseAddrPort("127.0.0.1:0"), Announce: &ring.Announce{Port: 8000}})
		if err != nil {
			t.Fatal(err)
		}
		go func() { done <- r.Run(ctx) }()
		until(t, r, "the gossip port is open", func() bool { return r.Members()[0].Gossip.Port() != 0 })
		return r
	}
	first, outsider := start(secrets(t, secret, "")), start(secrets(t, strings.Repeat("other", 8), ""))
	second := start(secrets(t, secret, ""))
	until(t, first, "the first node sees the second", func() bool { return len(first.Members()) == 2 })
	until(t, second, "the second node sees the first", func() bool { return len(second.Members()) == 2 })
	if n := len(outsider.Members()); n != 1 || len(outsider.Missing()) != 0 {
		t.Errorf("the node with another secret sees %d nodes and reports the addresses %v as missing, want only itself and no address", n, outsider.Missing())
	}
	checkMulticastAnswer(t, string(first.Members()[0].ID))
	cancel()
	for range 3 {
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
}

// checkMulticastAnswer checks that a node's answer to an mDNS query also reaches programs that have
// not asked.
func checkMulticastAnswer(t *testing.T, node string) {
	t.Helper()
	lo, err := net.InterfaceByIndex(1)
	if err != nil {
		t.Fatal(err)
	}
	group := &net.UDPAddr{IP: net.IPv4(224, 0, 0, 251), Port: 5353}
	other, err := net.ListenMulticastUDP("udp4", lo, group)
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	if err := mdns.Query(&mdns.QueryParam{
		Service: "_teleplay._tcp", Timeout: time.Millisecond, Interface: lo, Entries: make(chan *mdns.ServiceEntry, 9), DisableIPv6: true,
	}); err != nil {
		t.Fatal(err)
	}
	if err := other.SetReadDeadline(time.Now().Add(wait.Limit)); err != nil {
		t.Fatal(err)
	}
	for b := make([]byte, 9000); ; {
		n, _, err := other.ReadFrom(b)
		if err != nil {
			t.Fatalf("received no multicast answer from the node %s: %v", node, err)
		}
		var m dns.Msg
		if m.Unpack(b[:n]) == nil && m.Response && strings.Contains(m.String(), node) {
			return
		}
	}
}
