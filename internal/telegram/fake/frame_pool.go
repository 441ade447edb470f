package fake

import (
	"sync"
	"time"
)

// frame is a message that waits to be sent to a client. buf has headRoom free bytes and then the
// payload.
type frame struct {
	buf     []byte
	readyAt time.Time     // the simulated network counts its delays from this time; see responseOptions.ready
	closeBy string        // who closes the connection after this frame, as GET /sessions shows it; "" = the connection stays open
	entry   *sessionEntry // entry in the list of GET /sessions that counts the sent bytes of this frame; nil = the frame belongs to no session
}

// framePool keeps the memory of sent frames for new frames.
type framePool struct{ pool sync.Pool }

// get returns a frame for a payload of n bytes. The frame may contain bytes of an older payload,
// which the caller must overwrite.
func (p *framePool) get(n int) *frame {
	f, ok := p.pool.Get().(*frame)
	if !ok {
		f = new(frame)
	}
	f.readyAt, f.closeBy, f.entry = time.Time{}, "", nil
	if cap(f.buf) < headRoom+n+tailRoom {
		f.buf = make([]byte, headRoom+n, headRoom+n+tailRoom)
	}
	f.buf = f.buf[:headRoom+n]
	return f
}

// put gives back a sent frame, so that a new frame can use its memory. The caller must not use the
// frame any more.
func (p *framePool) put(f *frame) { p.pool.Put(f) }
