package fake

import (
	"io"
	"net"
	"os"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// pipeBytes is how many unread bytes one direction of a connection in memory holds before a write
// blocks, like the buffer of a socket.
const pipeBytes = 256 << 10

// pipe is one direction of a connection in memory. Goroutines wait only on its condition variable,
// so that the clock of a testing/synctest bubble can advance meanwhile.
type pipe struct {
	mu            sync.Mutex
	changed       sync.Cond
	buf           []byte
	readErr       error // error that reads return at once, even if buf still has bytes
	writeErr      error // error that writes return; reads still get the rest of buf and then io.EOF
	readDeadline  deadline
	writeDeadline deadline
}

func newPipe() *pipe {
	p := new(pipe)
	p.changed.L = &p.mu
	return p
}

func (p *pipe) read(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for {
		switch {
		case p.readErr != nil:
			return 0, p.readErr
		case p.readDeadline.passed:
			return 0, os.ErrDeadlineExceeded
		case len(b) == 0:
			return 0, nil
		case len(p.buf) > 0:
			n := copy(b, p.buf)
			if p.buf = p.buf[n:]; len(p.buf) == 0 {
				p.buf = nil
			}
			p.changed.Broadcast()
			return n, nil
		case p.writeErr != nil:
			return 0, io.EOF
		}
		p.changed.Wait()
	}
}

func (p *pipe) write(b []byte) (n int, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for {
		switch {
		case p.writeErr != nil:
			return n, p.writeErr
		case p.writeDeadline.passed:
			return n, os.ErrDeadlineExceeded
		case len(b) == 0:
			return n, nil
		}
		if free := pipeBytes - len(p.buf); free > 0 {
			some := min(free, len(b))
			p.buf = append(p.buf, b[:some]...)
			n, b = n+some, b[some:]
			p.changed.Broadcast()
			continue
		}
		p.changed.Wait()
	}
}

// closeWith sets the errors that reads and writes return from now on; nil sets none. An error that
// was set before stays. An error for reads discards the bytes in the pipe.
func (p *pipe) closeWith(read, write error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.readErr == nil {
		p.readErr = read
	}
	if p.writeErr == nil {
		p.writeErr = write
	}
	if p.readErr != nil {
		p.buf = nil
		p.readDeadline.stop()
	}
	p.writeDeadline.stop()
	p.changed.Broadcast()
}

// deadline is the read or write deadline of a pipe. The pipe's mu guards it.
type deadline struct {
	timer  *time.Timer
	passed bool
}

func (d *deadline) stop() {
	if d.timer != nil {
		d.timer.Stop()
		d.timer = nil
	}
}

// setDeadline sets d, the read or write deadline of the pipe, to the time t. The zero time removes
// the deadline.
func (p *pipe) setDeadline(d *deadline, t time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	d.stop()
	if d.passed = !t.IsZero() && !time.Now().Before(t); d.passed {
		p.changed.Broadcast()
	}
	if t.IsZero() || d.passed || (p.writeErr != nil && d == &p.writeDeadline) || p.readErr != nil {
		return
	}
	var own *time.Timer
	own = time.AfterFunc(time.Until(t), func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		if d.timer == own { // a deadline that a later call of setDeadline has replaced has no effect
			d.passed = true
			p.changed.Broadcast()
		}
	})
	d.timer = own
}

// memoryConn is one end of a connection in memory. After Close the other end can still read what
// was sent before, as with TCP, unless SetLinger(0) was called.
type memoryConn struct {
	in, out       *pipe
	local, remote net.Addr
	resetOnClose  atomic.Bool
}

// newConnPair returns both ends of a new connection in memory. client and server are their
// addresses.
func newConnPair(client, server net.Addr) (atClient, atServer *memoryConn) {
	up, down := newPipe(), newPipe()
	return &memoryConn{in: down, out: up, local: client, remote: server}, &memoryConn{in: up, out: down, local: server, remote: client}
}

func (s *memoryConn) Read(b []byte) (int, error)  { return s.in.read(b) }
func (s *memoryConn) Write(b []byte) (int, error) { return s.out.write(b) }
func (s *memoryConn) LocalAddr() net.Addr         { return s.local }
func (s *memoryConn) RemoteAddr() net.Addr        { return s.remote }

// SetLinger decides what Close does: after SetLinger(0) it resets the connection, otherwise it ends
// the connection normally.
func (s *memoryConn) SetLinger(seconds int) error {
	s.resetOnClose.Store(seconds == 0)
	return nil
}

func (s *memoryConn) Close() error {
	s.in.closeWith(net.ErrClosed, syscall.ECONNRESET)
	if s.resetOnClose.Load() {
		s.out.closeWith(syscall.ECONNRESET, net.ErrClosed)
	} else {
		s.out.closeWith(nil, net.ErrClosed)
	}
	return nil
}

func (s *memoryConn) SetReadDeadline(t time.Time) error {
	s.in.setDeadline(&s.in.readDeadline, t)
	return nil
}

func (s *memoryConn) SetWriteDeadline(t time.Time) error {
	s.out.setDeadline(&s.out.writeDeadline, t)
	return nil
}

func (s *memoryConn) SetDeadline(t time.Time) error {
	_ = s.SetReadDeadline(t)
	return s.SetWriteDeadline(t)
}
