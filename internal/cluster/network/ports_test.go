package network

import (
	"net"
	"slices"
	"sync"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// WireGuard carries nothing for up to 5.3 s after a lost handshake.
func TestPortIsOpenAlthoughTheVPNLosesAHandshake(t *testing.T) {
	needs.Soak(t)
	const lostPackets = 22 // those of 5.5 s
	conn := check.Must(net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)}))(t)
	var answering sync.WaitGroup
	defer answering.Wait()
	defer conn.Close()
	answering.Go(func() {
		for seen, packet := 0, make([]byte, 128); ; seen++ {
			n, from, err := conn.ReadFrom(packet)
			if err != nil {
				return
			} else if seen >= lostPackets {
				_, _ = conn.WriteTo(AnswerTest(packet[:n]), from)
			}
		}
	})
	at := conn.LocalAddr().(*net.UDPAddr).AddrPort()
	if blocked := Blocked(t.Context(), at); slices.Contains(blocked, PortNames(at.Port())[0]) {
		t.Errorf("%q count as blocked", blocked)
	}
}
