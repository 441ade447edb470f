package ringtest

import (
	"context"
	"io"
	"math"
	"net"
	"net/netip"
	"os"
	"sync"
	"syscall"
	"time"
)

var (
	errTimeout = os.ErrDeadlineExceeded
	errRefused = syscall.ECONNREFUSED
	errReset   = syscall.ECONNRESET
)

const (
	// bufferSize is how many unread bytes a simulated stream holds in one direction before Write
	// blocks.
	bufferSize = 1 << 20
	// packetSize is the payload of a simulated TCP packet in bytes.
	packetSize = 1400
)

// ListenStream listens for simulated streams at an address.
func (n *Network) ListenStream(at netip.AddrPort) (net.Listener, error) {
	w, err := n.listen(at)
	if err != nil {
		return nil, err
	}
	return &listener{w, make(chan struct{}), sync.Once{}}, nil
}

type listener struct {
	*transport
	closed chan struct{}
	once   sync.Once
}

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.streams:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *listener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return l.Shutdown()
}

func (l *listener) Addr() net.Addr { return net.TCPAddrFromAddrPort(l.at) }

// Dial opens a simulated stream from a host to an address.
func (n *Network) Dial(ctx context.Context, from netip.Addr, address string) (net.Conn, error) {
	to, err := netip.ParseAddrPort(address)
	if err != nil {
		return nil, err
	}
	return n.dial(ctx, netip.AddrPortFrom(from, 0), to, func() bool { return false })
}

// dial opens a simulated stream. If the other host does not answer, dial waits until ctx ends. dead
// reports whether the calling process has crashed.
func (n *Network) dial(ctx context.Context, from, to netip.AddrPort, dead func() bool) (net.Conn, error) {
	fail := func(err error) (net.Conn, error) {
		return nil, &net.OpError{Op: "dial", Net: "tcp", Addr: net.TCPAddrFromAddrPort(to), Err: err}
	}
	n.mu.Lock()
	delayThere, _, cutThere := n.transit(from.Addr(), to.Addr())
	delayBack, _, cutBack := n.transit(to.Addr(), from.Addr())
	exists := n.hosts[to.Addr()] != nil
	silent := cutThere || cutBack || dead() || !exists || n.host(from.Addr()).frozen || n.host(to.Addr()).frozen
	n.mu.Unlock()
	roundTrip := time.NewTimer(delayThere + delayBack)
	defer roundTrip.Stop()
	if silent {
		roundTrip.Stop()
	}
	select {
	case <-roundTrip.C:
	case <-ctx.Done():
		return fail(errTimeout)
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if listener := n.transports[to]; listener != nil {
		local, remote := n.newStream(from, to)
		select {
		case listener.streams <- remote:
			return local, nil
		default:
			delete(n.streams, local)
			delete(n.streams, remote)
		}
	}
	return fail(errRefused)
}

// newStream returns the two ends of a new stream: each end reads what the other writes. The caller
// holds n.mu.
func (n *Network) newStream(a, b netip.AddrPort) (*stream, *stream) {
	out, in := newDirection(), newDirection()
	local := &stream{net: n, from: a, to: b, port: b.Port(), in: in, out: out}
	remote := &stream{net: n, from: b, to: a, port: b.Port(), in: out, out: in}
	n.streams[local], n.streams[remote] = true, true
	return local, remote
}

// stream is one end of a simulated connection between two hosts.
type stream struct {
	net       *Network
	from, to  netip.AddrPort
	port      uint16 // port at which the stream was accepted
	in, out   *direction
	busyUntil time.Time // when the last written bytes have left this host; guarded by net.mu
}

// direction holds the bytes that are on their way from one end of a stream to the other.
type direction struct {
	mu           sync.Mutex
	changed      chan struct{} // closed and replaced to wake the readers and writers that wait for this direction of the stream
	blocks       []block
	unread       int
	lastArrival  time.Time // when the last written bytes arrive at the reader
	writerClosed bool
	readerClosed bool
	reset        bool // whether the process at one end of the stream has died
	// lost says that bytes were lost while the link was cut. Nothing after them arrives.
	lost          bool
	frozen        bool // whether the host at one end of the stream is frozen
	readDeadline  time.Time
	writeDeadline time.Time
}

// block holds the bytes of one Write to a stream until they are read.
type block struct {
	arrival time.Time
	b       []byte
}

func newDirection() *direction { return &direction{changed: make(chan struct{})} }

// edit changes one direction of a stream and wakes all waiting readers and writers.
func (h *direction) edit(f func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	f()
	close(h.changed)
	h.changed = make(chan struct{})
}

// broken reports whether the writer of a stream knows that nobody reads any more.
func (h *direction) broken() bool { return h.reset || (h.readerClosed && !h.lost) }

// expired reports whether the deadline t has passed. A zero t means that there is no deadline.
func expired(t, now time.Time) bool { return !t.IsZero() && !now.Before(t) }

// wait returns at the next change of this direction of a stream, or at the given time. The caller
// holds h.mu, which is released while wait waits.
func (h *direction) wait(until time.Time) {
	changed := h.changed
	h.mu.Unlock()
	defer h.mu.Lock()
	if until.IsZero() {
		<-changed
		return
	}
	timer := time.NewTimer(time.Until(until))
	defer timer.Stop()
	select {
	case <-changed:
	case <-timer.C:
	}
}

func (s *stream) Read(p []byte) (int, error) {
	h := s.in
	h.mu.Lock()
	defer h.mu.Unlock()
	for {
		now, until := time.Now(), h.readDeadline
		switch {
		case h.readerClosed:
			return 0, net.ErrClosed
		case expired(h.readDeadline, now):
			return 0, errTimeout
		case h.reset:
			return 0, errReset
		case h.frozen:
		case len(h.blocks) > 0 && !h.blocks[0].arrival.After(now):
			n := copy(p, h.blocks[0].b)
			if h.blocks[0].b = h.blocks[0].b[n:]; len(h.blocks[0].b) == 0 {
				h.blocks = h.blocks[1:]
			}
			if h.unread -= n; h.unread < bufferSize && h.unread+n >= bufferSize {
				close(h.changed) // wake a writer that waits until this buffer has room
				h.changed = make(chan struct{})
			}
			return n, nil
		case len(h.blocks) > 0 && (until.IsZero() || h.blocks[0].arrival.Before(until)):
			until = h.blocks[0].arrival
		case len(h.blocks) == 0 && h.writerClosed:
			return 0, io.EOF
		}
		h.wait(until)
	}
}

func (s *stream) Write(b []byte) (int, error) {
	h := s.out
	h.mu.Lock()
	for h.unread >= bufferSize && !h.broken() && !h.writerClosed {
		if expired(h.writeDeadline, time.Now()) {
			h.mu.Unlock()
			return 0, errTimeout
		}
		h.wait(h.writeDeadline)
	}
	broken, closed := h.broken(), h.writerClosed
	h.mu.Unlock()
	switch {
	case closed:
		return 0, net.ErrClosed
	case broken:
		return 0, errReset
	}
	at, cut := s.arrival(len(b))
	h.edit(func() {
		h.lost = h.lost || cut
		if h.readerClosed {
			return
		}
		h.unread += len(b)
		if h.lost {
			return
		}
		if at.After(h.lastArrival) {
			h.lastArrival = at
		}
		h.blocks = append(h.blocks, block{h.lastArrival, append([]byte(nil), b...)})
	})
	return len(b), nil
}

// arrival computes when the next size bytes of a stream will arrive at the other host; it does not
// wait. All streams share the rate of the link. On a link with loss, each stream is also limited by
// TCP's window, which shrinks with each loss. cut means that the bytes never arrive.
func (s *stream) arrival(size int) (at time.Time, cut bool) {
	n := s.net
	n.mu.Lock()
	defer n.mu.Unlock()
	n.countTraffic(s.port, size)
	delay, _, cut := n.transit(s.from.Addr(), s.to.Addr())
	key := [2]netip.Addr{s.from.Addr(), s.to.Addr()}
	l, at := n.link(key), time.Now()
	after := func(busy time.Time, rate float64) time.Time {
		if busy.Before(at) {
			busy = at
		}
		return busy.Add(time.Duration(float64(size) / rate * float64(time.Second)))
	}
	if l.Loss > 0 && l.Delay > 0 {
		s.busyUntil = after(s.busyUntil, 1.22*packetSize/(2*l.Delay.Seconds()*math.Sqrt(l.Loss)))
		at = s.busyUntil
	}
	if l.Rate > 0 {
		n.busyUntil[key] = after(n.busyUntil[key], l.Rate)
		at = n.busyUntil[key]
	}
	return at.Add(delay), cut
}

func (s *stream) Close() error {
	s.in.edit(func() { s.in.readerClosed, s.in.blocks = true, nil })
	s.out.edit(func() { s.out.writerClosed = !s.out.lost })
	s.net.mu.Lock()
	defer s.net.mu.Unlock()
	delete(s.net.streams, s)
	return nil
}

// OpenStreams returns the number of open ends of simulated streams: two for each connection.
func (n *Network) OpenStreams() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return len(n.streams)
}

// editStreams changes both directions of all streams of a host. The caller holds n.mu.
func (n *Network) editStreams(a netip.Addr, f func(*direction)) {
	for s := range n.streams {
		if s.from.Addr() == a || s.to.Addr() == a {
			s.in.edit(func() { f(s.in) })
			s.out.edit(func() { f(s.out) })
		}
	}
}

func (s *stream) SetReadDeadline(t time.Time) error {
	s.in.edit(func() { s.in.readDeadline = t })
	return nil
}

func (s *stream) SetWriteDeadline(t time.Time) error {
	s.out.edit(func() { s.out.writeDeadline = t })
	return nil
}

func (s *stream) SetDeadline(t time.Time) error {
	_ = s.SetWriteDeadline(t)
	return s.SetReadDeadline(t)
}

func (s *stream) LocalAddr() net.Addr  { return net.TCPAddrFromAddrPort(s.from) }
func (s *stream) RemoteAddr() net.Addr { return net.TCPAddrFromAddrPort(s.to) }
