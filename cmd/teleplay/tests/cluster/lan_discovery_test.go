package cluster_test

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/miekg/dns"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestLANDiscovery checks that a node in the same local network needs only the cluster secret, and
// no address, to join the cluster. A node with all settings of the first one must follow the first
// node instead of starting a second library.
func TestLANDiscovery(t *testing.T) {
	if !proctest.Isolated(t) {
		return
	}
	proctest.Shell(t, `ip link add lan type veth peer name far && ip link set far up && ip link set lan up &&
		ip address add 10.77.0.1/24 dev lan && ip address add 10.77.0.2/24 dev lan &&
		ip address add 10.77.0.3/24 dev lan && ip route add default dev lan`)
	f := proctest.NewFixtureUnder(t, ":", []string{"CLUSTER_SECRET=" + proctest.ClusterSecret, "CLUSTER_BIND=10.77.0.1:7946", "CLUSTER_ADVERTISE=10.77.0.1"},
		"--bots=2")
	const size = 1 << 20
	id := f.SendSynthetic(7, size, 0)
	_, second := f.JoinNode("10.77.0.2:7946")
	f.URL = second
	want, err := io.ReadAll(&proctest.SyntheticReader{Seed: 7, End: size})
	if err != nil {
		t.Fatal(err)
	}
	var got bytes.Buffer
	if status, _, err := f.Get(id, "", &got); status != 200 || err != nil || !bytes.Equal(got.Bytes(), want) {
		t.Errorf("a film at the node that has joined: HTTP status %d, %d bytes, error %v, or wrong bytes", status, got.Len(), err)
	}

	dir := t.TempDir()
	f.Telegram.StoreKeys(t, dir)
	copied := proctest.StartProcess(t, append(f.Telegram.NodeSettings(dir, freeport.For(t)), "CLUSTER_SECRET="+proctest.ClusterSecret,
		"CLUSTER_BIND=10.77.0.3:7946", "CLUSTER_ADVERTISE=10.77.0.3"), "serve", "--no-limits")
	wait.Until(t, "the node with the settings of the first one finds the leader", func() bool {
		return strings.Contains(copied.Log(), "another node already leads")
	})
	if strings.Contains(copied.Log(), "this node leads") {
		t.Error("a node with a copy of the leader's settings led before it found the leader, want that it never leads")
	}
}

// TestAppsFindASingleNode asks as Android does: by multicast from port 5353, for multicast answers.
// It first asks for the service, and then for the port and the address of the node that has answered.
func TestAppsFindASingleNode(t *testing.T) {
	if !proctest.Isolated(t) {
		return
	}
	proctest.Shell(t, `ip link add lan type veth peer name far && ip link set far up && ip link set lan up &&
		ip address add 10.77.0.1/24 dev lan && ip route add default dev lan`)
	f := proctest.NewFixtureUnder(t, ":", []string{"SERVER_HOST=0.0.0.0"})
	far, err := net.InterfaceByName("far")
	if err != nil {
		t.Fatal(err)
	}
	// The app sits at the other end of the cable. Both ends belong to one host, so the kernel must accept packets from its own addresses.
	proctest.Shell(t, `ip address add 10.77.0.2/32 dev far && for i in all lan far; do
		echo 1 >/proc/sys/net/ipv4/conf/$i/accept_local && echo 0 >/proc/sys/net/ipv4/conf/$i/rp_filter; done`)
	group := &net.UDPAddr{IP: net.IPv4(224, 0, 0, 251), Port: 5353}
	app, err := net.ListenMulticastUDP("udp4", far, group)
	if err != nil {
		t.Fatal(err)
	}
	defer app.Close()
	ask := func(name string, kind uint16) (answer dns.RR) {
		question, err := (&dns.Msg{Question: []dns.Question{{Name: name, Qtype: kind, Qclass: dns.ClassINET}}}).Pack()
		if err != nil {
			t.Fatal(err)
		}
		wait.Until(t, "an answer for "+name, func() bool {
			if _, err := app.WriteToUDP(question, group); err != nil {
				t.Fatal(err)
			}
			_ = app.SetReadDeadline(time.Now().Add(time.Second))
			for b := make([]byte, 9000); ; {
				n, _, err := app.ReadFrom(b)
				if err != nil {
					return false
				}
				var m dns.Msg
				if m.Unpack(b[:n]) == nil && m.Response && len(m.Answer) > 0 && m.Answer[0].Header().Rrtype == kind {
					answer = m.Answer[0]
					return true
				}
			}
		})
		return answer
	}
	service := ask(ask("_teleplay._tcp.local.", dns.TypePTR).(*dns.PTR).Ptr, dns.TypeSRV).(*dns.SRV)
	got := fmt.Sprintf("%s:%d", ask(service.Target, dns.TypeA).(*dns.A).A, service.Port)
	if want := fmt.Sprintf("10.77.0.1:%d", f.Port); got != want {
		t.Errorf("the node announces %s, want %s", got, want)
	}
}
