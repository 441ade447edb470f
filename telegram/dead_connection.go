package telegram

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/gotd/td/transport"

	"github.com/teleplay/teleplay/telegram/internal/errpolicy"
)

// watchedConn is a connection to Telegram that returns transport error −404 as errpolicy.ErrKeyUnknown, and
// that can notice when nothing arrives any more.
type watchedConn struct {
	transport.Conn
	mediaOnly bool // whether the connection leads to an address that is only for transferring files
	onClose   func()
	sending   chan struct{} // has a value while a frame is written
	received  atomic.Int64  // number of frames received on this connection
	keyUsed   atomic.Bool   // whether an encrypted message was sent on this connection
}

func (c *watchedConn) Close() error {
	err := c.Conn.Close()
	c.onClose()
	return err
}

const (
	// A connection on which nothing arrives for silenceTimeout counts as dead, because a ping is
	// sent every pingInterval, and Telegram would have responded to it. gotd also closes a
	// connection if a ping gets no response within pingTimeout. pingTimeout is longer than
	// silenceTimeout, because the response to a ping may wait behind other responses.
	pingInterval = 10 * time.Second
	pingTimeout  = 30 * time.Second
	// The server closes a connection on which it has received no ping for this time, because gotd asks for that.
	disconnectDelay      = pingInterval + pingTimeout
	silenceTimeout       = 15 * time.Second
	silenceCheckInterval = 5 * time.Second
)

// endWhenSilent closes the connection by calling end when nothing has arrived on it for
// silenceTimeout. The time in which uploading returns true does not count, because parts have their own time limits.
func (c *watchedConn) endWhenSilent(ctx context.Context, end context.CancelCauseFunc, uploading func() bool) {
	tick := time.NewTicker(silenceCheckInterval)
	defer tick.Stop()
	for last, silent := int64(0), time.Duration(0); silent < silenceTimeout; {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		silent += silenceCheckInterval
		if now := c.received.Load(); now != last || uploading() {
			last, silent = now, 0
		}
	}
	end(errpolicy.ErrTimeout)
}

func (l *lane) isUploading() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.forUploads && l.pending > 0
}

const maxTimeouts = 2 // a connection is closed after this many timeouts in a row without any response in between

// countTimeout is called when a request on the lane has timed out. After maxTimeouts such calls in
// a row it closes the connection. If another response has arrived since the request was sent, the
// connection is slow but not dead, and the timeout does not count. responsesBefore is the lane's
// number of responses when the request was sent.
func (l *lane) countTimeout(responsesBefore int64) {
	if l.responses.Load() == responsesBefore && l.timeouts.Add(1) >= maxTimeouts {
		l.disconnect(errpolicy.ErrTimeout)
	}
}

// markOverdue records that the response to a request is overdue, if no other response has arrived
// on the lane since the request was sent. responsesBefore is the lane's number of responses when
// the request was sent.
func (l *lane) markOverdue(responsesBefore int64) {
	if l.responses.Load() == responsesBefore {
		l.overdue = responsesBefore + 1
	}
}

// maybeDead reports whether nothing has arrived on the lane since a response was overdue. Its
// connection may be dead, so parts of files are requested on it only if no other lane can be used.
func (l *lane) maybeDead() bool { return l.overdue != 0 && l.overdue == l.responses.Load()+1 }

// abandonLane is called when the connection of lane l is lost. It marks all requests on the lane as
// timed out before each of them reports its own error. So the most urgent part is requested again
// first. The caller must hold p.mu.
func (p *Pool) abandonLane(l *lane) {
	for _, req := range p.requests {
		if req.lane == l && !req.timedOut {
			req.timedOut = true
			l.inFlight -= req.bytes
			req.job.plan.markFailed(req.parts)
		}
	}
}
