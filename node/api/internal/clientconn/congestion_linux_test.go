package clientconn

import (
	"log/slog"
	"net"
	"syscall"
	"testing"
)

// relabelledListener gives its connections another address of the client, and notes their first congestion control.
type relabelledListener struct {
	*net.TCPListener
	client net.Addr
	first  string
}

type relabelledConn struct {
	*net.TCPConn
	client net.Addr
}

func (c relabelledConn) RemoteAddr() net.Addr { return c.client }

func (l *relabelledListener) Accept() (net.Conn, error) {
	c, err := l.AcceptTCP()
	if err != nil {
		return nil, err
	}
	l.first = congestionOfSocket(rawSocket(c))
	return relabelledConn{c, l.client}, nil
}

func congestionOfSocket(socket syscall.RawConn) (name string) {
	_ = socket.Control(func(fd uintptr) { name = congestionOf(int(fd)) })
	return name
}

func TestOnlyOtherMachinesGetTheCongestionControlOfTheSystem(t *testing.T) {
	tcp, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer tcp.Close()
	raw, _ := tcp.SyscallConn()
	_ = raw.Control(func(fd uintptr) { setCongestion(int(fd), "bbr") }) // a system without BBR keeps its default
	system, ln := congestionOfSocket(raw), &relabelledListener{TCPListener: tcp}
	tracker := NewTracker(ln, nil, slog.New(slog.DiscardHandler))
	for address, want := range map[string]string{"127.0.0.1": "reno", "::1": "reno", "192.0.2.1": system} {
		ln.client = &net.TCPAddr{IP: net.ParseIP(address)}
		client, err := net.Dial("tcp", tcp.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()
		c, err := tracker.Accept()
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		if got := congestionOfSocket(rawSocket(c)); got != want || ln.first == "bbr" {
			t.Errorf("a connection from %s began with %q and has %q; want %q, and no BBR at the beginning", address, ln.first, got, want)
		}
	}
}
