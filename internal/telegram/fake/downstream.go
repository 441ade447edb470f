package fake

import (
	"errors"
	"math/rand/v2"
	"net"
	"os"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// downstream sends the queued frames of a connection to the client. It writes bytes to the socket
// at the time at which the simulated network delivers them. Only the connection's writing goroutine
// uses it.
type downstream struct {
	c         *conn
	rand      *rand.Rand
	line      sendSchedule
	queue     []*frame
	unsent    []byte // bytes of the first queued frame that have not left the server yet in the simulated network; nil = the frame is not encoded yet
	inTransit []segment
	heldUntil time.Time // no byte leaves the server before this time, because the queue of the downlink is full
	last      time.Time
	timer     *time.Timer
}

// segment is a piece of a frame on its way through the simulated network to the client.
type segment struct {
	b           []byte
	at          time.Time
	frame       *frame
	lastOfFrame bool
}

// write sends the connection's queued frames to the client, in order, until the connection ends.
func (c *conn) write() {
	d := &downstream{c: c, rand: c.newRand(1), timer: time.NewTimer(forever)}
	defer d.timer.Stop()
	for {
		var due <-chan time.Time
		if at, ok := d.next(); ok {
			d.timer.Reset(time.Until(at))
			due = d.timer.C
		}
		select {
		case <-c.done:
			return
		case <-c.wake:
		case <-due:
		}
		if err := d.flow(); err != nil {
			by := "client"
			if errors.Is(err, os.ErrDeadlineExceeded) {
				by = "server"
			}
			c.close(by)
			return
		}
	}
}

// flow does what is due now in the simulated network. It writes the bytes that have reached the
// client to the socket, and sends queued bytes on their way if they may leave the server.
func (d *downstream) flow() error {
	d.queue = d.c.takeQueue(d.queue)
	for {
		s, now := d.c.shape(), time.Now()
		switch {
		case len(d.inTransit) > 0 && !now.Before(d.inTransit[0].at):
			p := d.inTransit[0]
			d.inTransit[0] = segment{}
			d.inTransit = d.inTransit[1:]
			if err := d.deliver(p); err != nil {
				return err
			}
		case len(d.queue) == 0:
			return nil
		case len(d.inTransit) == 0 && s.direct():
			f := d.queue[0]
			b := d.unsentBytes(f)
			d.dropFirst()
			if err := d.deliver(segment{b: b, frame: f, lastOfFrame: true}); err != nil {
				return err
			}
		default:
			at := d.nextLeave(s)
			if at.After(now) {
				return nil
			}
			d.leave(s, at, now)
		}
	}
}

// next returns the time at which flow has to be called again. ok is false if there is nothing to
// send until a new frame is queued.
func (d *downstream) next() (at time.Time, ok bool) {
	if len(d.queue) > 0 {
		at, ok = d.nextLeave(d.c.shape()), true
	}
	if len(d.inTransit) > 0 && (!ok || d.inTransit[0].at.Before(at)) {
		at, ok = d.inTransit[0].at, true
	}
	return at, ok
}

// nextLeave returns when the next piece of the first queued frame may leave the server.
func (d *downstream) nextLeave(s Shape) time.Time {
	at := d.line.next(s, d.queue[0].readyAt)
	if at.Before(d.heldUntil) {
		return d.heldUntil
	}
	return at
}

// leave sends the next piece of the first queued frame on its way through the simulated network.
func (d *downstream) leave(s Shape, at, now time.Time) {
	f := d.queue[0]
	b := d.unsentBytes(f)
	var shared *sharedRate
	if s.AccountRate != 0 {
		shared = d.c.server.network.sharedRate(d.c.accountID())
	}
	n, left := d.line.reserve(s, min(len(b), pieceSize(s.Downlink)), at, now, shared)
	if s.Downlink != 0 {
		if at.Before(now.Add(-maxLag)) {
			at = now
		}
		d.c.server.network.downlink.addForeign(now, s.ForeignDown)
		passed := d.c.server.network.downlink.reserve(at, n, s.Downlink).Add(transferTime(n, s.Downlink))
		d.heldUntil = passed.Add(-s.queue(s.ForeignDown))
		left = teleplay.Later(left, passed)
	}
	p := segment{b: b[:n], frame: f, at: left.Add(s.RTT/2 + jitter(d.rand, s.Jitter))}
	p.at = teleplay.Later(p.at, d.last)
	d.last = p.at
	d.unsent = b[n:]
	if n == len(b) {
		p.lastOfFrame = true
		d.dropFirst()
	}
	d.inTransit = append(d.inTransit, p)
}

// unsentBytes returns the bytes of the first queued frame that have not left the server yet. At the
// first call for a frame it encodes the frame for the connection's transport.
func (d *downstream) unsentBytes(f *frame) []byte {
	if d.unsent == nil {
		d.unsent = d.c.codec.seal(f.buf)
		if d.c.outCipher != nil {
			d.c.outCipher.XORKeyStream(d.unsent, d.unsent)
		}
	}
	return d.unsent
}

func (d *downstream) dropFirst() {
	d.unsent, d.queue[0] = nil, nil
	if d.queue = d.queue[1:]; len(d.queue) == 0 {
		d.queue = nil
	}
}

// deliver writes a segment of a frame to the socket. After a frame's last segment it reuses the
// frame's memory, and closes the connection if the frame's closeBy says so.
func (d *downstream) deliver(p segment) error {
	err := d.c.writeSocket(p.b, p.frame.entry)
	if p.lastOfFrame {
		owed, last := len(p.frame.buf), p.frame.closeBy
		d.c.server.frames.put(p.frame)
		d.c.frameWritten(owed)
		if last != "" && err == nil {
			d.c.close(last)
		}
	}
	return err
}

// writeSocket writes bytes to the client's connection, or returns an error if the connection ends
// before. It also adds the number of written bytes to entry, the log entry of a session, unless
// entry is nil.
func (c *conn) writeSocket(b []byte, entry *sessionEntry) error {
	if !c.waitWhileStalled() {
		return net.ErrClosed
	}
	_ = c.raw.SetWriteDeadline(time.Now().Add(writeTimeout))
	n, err := c.raw.Write(b)
	c.server.stats.sent(c.account.Load(), n)
	if entry != nil {
		entry.sent.Add(int64(n))
	}
	return err
}
