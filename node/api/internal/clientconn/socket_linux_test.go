package clientconn_test

import (
	"testing"

	"golang.org/x/sys/unix"

	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

// Tests the socket options that the API sets on the TCP connection of a client.
func TestSocketOptions(t *testing.T) {
	server, _ := tcpPair(t)
	clientconn.StreamWriter(server, clientconn.PauseAfter, clientconn.StreamStall)
	r, err := server.SyscallConn()
	must(t, err)
	must(t, r.Control(func(fd uintptr) {
		if n, err := unix.GetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT); n != 128<<10 || err != nil {
			t.Errorf("TCP_NOTSENT_LOWAT is %d, %v; want 128 KiB", n, err)
		}
		if name, err := unix.GetsockoptString(int(fd), unix.IPPROTO_TCP, unix.TCP_CONGESTION); name != "reno" || err != nil {
			t.Errorf("the congestion control is %q, %v; want reno", name, err)
		}
	}))
}
