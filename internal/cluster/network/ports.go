package network

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A node has three ports: that of gossip by UDP and by TCP, and the next one by TCP. UDP has no connections, so a node
// answers a test packet. The answer is no longer than the packet, and gets no answer itself.
const testPrefix, answerPrefix = "teleplay port test?", "teleplay port test!"

// A port counts as blocked after TestTimeout, which is more than the 5 s after which WireGuard repeats a lost handshake.
// The test packet is repeated every packetInterval.
const TestTimeout, packetInterval = 7 * time.Second, 250 * time.Millisecond

// RequestPort returns where the node with this address for gossip answers requests.
func RequestPort(gossip netip.AddrPort) netip.AddrPort {
	return netip.AddrPortFrom(gossip.Addr(), gossip.Port()+1)
}

// PortNames returns the three ports of a node, as Docker and firewalls name them.
func PortNames(gossip uint16) []string {
	return []string{fmt.Sprint(gossip, "/udp"), fmt.Sprint(gossip, "/tcp"), fmt.Sprint(gossip+1, "/tcp")}
}

// AnswerTest returns the answer to a test packet, or nil for any other packet.
func AnswerTest(packet []byte) []byte {
	if rest, ok := bytes.CutPrefix(packet, []byte(testPrefix)); ok {
		return append([]byte(answerPrefix), rest...)
	}
	return nil
}

// Blocked returns those PortNames of a node that this machine does not reach.
func Blocked(ctx context.Context, gossip netip.AddrPort) (blocked []string) {
	ctx, cancel := context.WithTimeout(ctx, TestTimeout)
	defer cancel()
	var open [3]bool
	var tests sync.WaitGroup
	tests.Go(func() { open[0] = answers(ctx, gossip) })
	tests.Go(func() { open[1] = accepts(ctx, gossip) })
	tests.Go(func() { open[2] = accepts(ctx, RequestPort(gossip)) })
	tests.Wait()
	for i, name := range PortNames(gossip.Port()) {
		if !open[i] {
			blocked = append(blocked, name)
		}
	}
	return blocked
}

func accepts(ctx context.Context, at netip.AddrPort) bool {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", at.String())
	return err == nil && conn.Close() == nil
}

// answers takes the answer from any address, because a machine may have several.
func answers(ctx context.Context, at netip.AddrPort) bool {
	conn, err := net.ListenUDP("udp", nil)
	if err != nil {
		return false
	}
	defer conn.Close()
	packet, got := []byte(testPrefix+rand.Text()), make([]byte, 128)
	for ctx.Err() == nil {
		_, _ = conn.WriteToUDPAddrPort(packet, at) // then no answer comes
		_ = conn.SetReadDeadline(time.Now().Add(packetInterval))
		if n, _ := conn.Read(got); bytes.Equal(got[:max(n, 0)], AnswerTest(packet)) {
			return true
		}
	}
	return false
}

// OpenPorts opens the ports of a node that does not run yet, and answers tests there until closePorts is called.
func OpenPorts(gossip netip.AddrPort) (closePorts func(), err error) {
	var open []io.Closer
	var answering sync.WaitGroup
	closePorts = func() {
		for _, port := range open {
			port.Close()
		}
		answering.Wait()
	}
	fail := func(err error) (func(), error) {
		closePorts()
		return nil, teleplay.Fail(teleplay.ErrConflict, "gossip_port", fmt.Sprintf(
			"A port for other nodes cannot be opened (%v). Stop the program that uses it, or set CLUSTER_BIND to another port.", err))
	}
	for _, at := range []netip.AddrPort{gossip, RequestPort(gossip)} {
		ln, err := net.Listen("tcp", at.String()) // the system completes connections that nobody accepts
		if err != nil {
			return fail(err)
		}
		open = append(open, ln)
	}
	conn, err := net.ListenPacket("udp", gossip.String())
	if err != nil {
		return fail(err)
	}
	open = append(open, conn)
	answering.Go(func() {
		for packet := make([]byte, 64<<10); ; { // on Windows, a packet that does not fit is an error
			n, from, err := conn.ReadFrom(packet)
			if err != nil {
				return
			}
			if answer := AnswerTest(packet[:n]); answer != nil {
				_, _ = conn.WriteTo(answer, from) // the sender repeats its packet
			}
		}
	})
	return closePorts, nil
}
