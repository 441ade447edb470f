package fake

import (
	"context"
	"net"
	"net/netip"
	"sync"
	"syscall"
)

// maxUnaccepted is how many connections in memory may wait until the server accepts them, for each
// address of a DC. Further connections are refused.
const maxUnaccepted = 1024

// memoryListener is a net.Listener for connections in memory, without a socket.
type memoryListener struct {
	addr   net.Addr
	accept chan net.Conn
	done   chan struct{}

	mu     sync.Mutex
	closed bool
}

func newMemoryListener(addr netip.AddrPort) *memoryListener {
	return &memoryListener{addr: net.TCPAddrFromAddrPort(addr), accept: make(chan net.Conn, maxUnaccepted), done: make(chan struct{})}
}

func (m *memoryListener) Addr() net.Addr { return m.addr }

func (m *memoryListener) Accept() (net.Conn, error) {
	select {
	case c := <-m.accept:
		return c, nil
	case <-m.done:
		return nil, net.ErrClosed
	}
}

// Close closes the listener and resets the connections that the server has not accepted yet.
func (m *memoryListener) Close() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.closed {
		return nil
	}
	m.closed = true
	close(m.done)
	for {
		select {
		case c := <-m.accept:
			abort(c)
		default:
			return nil
		}
	}
}

// dial connects a client to the listener in memory. n is the number of the connection. The client
// gets a loopback address of the listener's IP version and a port that is computed from n, so that
// a port is used again only after all others.
func (m *memoryListener) dial(n int64) (net.Conn, error) {
	ip := net.IPv4(127, 0, 0, 1)
	if at, ok := m.addr.(*net.TCPAddr); ok && at.IP.To4() == nil {
		ip = net.IPv6loopback
	}
	from := &net.TCPAddr{IP: ip, Port: 1024 + int(n%(1<<16-1024))}
	client, server := newConnPair(from, m.addr)
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.closed {
		select {
		case m.accept <- server:
			return client, nil
		default:
		}
	}
	return nil, syscall.ECONNREFUSED
}

// abort closes a connection with a reset. The other side may lose bytes that it has not read yet.
func abort(c net.Conn) {
	if l, ok := c.(interface{ SetLinger(seconds int) error }); ok {
		_ = l.SetLinger(0)
	}
	_ = c.Close()
}

// registerListener registers a listener for connections in memory, so that Dial finds it by its
// address. It ignores listeners with a socket.
func (s *Server) registerListener(addr string, l net.Listener) {
	if m, ok := l.(*memoryListener); ok {
		s.mu.Lock()
		s.memoryListeners[addr] = m
		s.mu.Unlock()
	}
}

// Dial connects a client to an address from help.getConfig. With Options.Memory this is the only
// way to connect, and needs no socket. Without it, Dial opens a TCP connection.
func (s *Server) Dial(ctx context.Context, network, address string) (net.Conn, error) {
	if !s.opt.Memory {
		return new(net.Dialer).DialContext(ctx, network, address)
	}
	err := ctx.Err()
	if err == nil {
		err = syscall.ECONNREFUSED
		s.mu.Lock()
		m := s.memoryListeners[address]
		s.mu.Unlock()
		if m != nil {
			var c net.Conn
			if c, err = m.dial(s.dialed.Add(1)); err == nil {
				return c, nil
			}
		}
	}
	return nil, &net.OpError{Op: "dial", Net: network, Err: err}
}
