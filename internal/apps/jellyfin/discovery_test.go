package jellyfin

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// distantFirst makes the first packet come from the internet, fails for the second, and notes where answers go.
type distantFirst struct {
	net.PacketConn
	read    int
	answers []net.Addr
}

func (c *distantFirst) ReadFrom(p []byte) (int, net.Addr, error) {
	n, from, err := c.PacketConn.ReadFrom(p)
	if c.read++; c.read == 2 {
		return 0, nil, errors.New("the packet is too long")
	} else if c.read == 1 {
		from = net.UDPAddrFromAddrPort(netip.MustParseAddrPort("203.0.113.7:7359"))
	}
	return n, from, err
}

func (c *distantFirst) WriteTo(p []byte, to net.Addr) (int, error) {
	if c.answers = append(c.answers, to); !to.(*net.UDPAddr).IP.IsLoopback() {
		return len(p), nil
	}
	return c.PacketConn.WriteTo(p, to)
}

func TestDiscoveryAnswersOnlyTheLocalNetwork(t *testing.T) {
	needs.RaceDetector(t)
	listener, err := net.ListenPacket("udp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	conn := &distantFirst{PacketConn: listener}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var serving sync.WaitGroup
	serving.Go(func() {
		Discovery{Channel: 7, Origin: func(local netip.Addr) string { return "http://" + local.String() + ":8000" }}.Serve(ctx, conn)
	})
	app, err := net.Dial("udp4", listener.LocalAddr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer app.Close()
	for _, question := range []string{"who is JellyfinServer?", "too long", "who is EmbyServer?", "Who is JellyfinServer?"} {
		_, _ = app.Write([]byte(question))
	}
	_ = app.SetReadDeadline(time.Now().Add(wait.Limit))
	answer := make([]byte, 512)
	n, err := app.Read(answer)
	stop()
	serving.Wait()
	if want := `{"Address":"http://127.0.0.1:8000/jellyfin","Id":"` + serverID(7) + `","Name":"TelePlay"}`; string(answer[:n]) != want ||
		len(conn.answers) != 1 {
		t.Errorf("got %s and error %v, and answers went to %v; want one with %s", answer[:n], err, conn.answers, want)
	}
}
