package telegram

import (
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// isInFrame reports whether the lane sends the part of an upload, or has just read bytes of a response. Both can take long.
func (l *lane) isInFrame() bool {
	_, heardAt := l.meter.Arrived()
	l.mu.Lock()
	defer l.mu.Unlock()
	return (l.forUploads && l.pending > 0) || time.Since(heardAt) < pingTimeout
}

// checkAlive is called when a request on the lane has timed out. Telegram may only be slow, and the responses would be
// lost with the connection. So checkAlive closes it only if a ping gets no answer either, and nothing else arrives.
// Otherwise it calls alive. It returns at once.
func (l *lane) checkAlive(alive func()) {
	responses := l.responses.Load()
	_, heardAt := l.meter.Arrived()
	l.ping(func(_ time.Duration, err error) {
		if _, at := l.meter.Arrived(); err != nil && at.Equal(heardAt) && l.responses.Load() == responses {
			l.disconnect(errpolicy.ErrTimeout)
		} else {
			alive()
		}
	})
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

// abandonLane is called when the connection of lane l is lost. It gives up all requests on the lane
// before each of them reports its own error. So the most urgent part is requested again
// first. The caller must hold p.mu.
func (p *Pool) abandonLane(l *lane) {
	for _, req := range p.requests {
		if req.lane == l && !req.timedOut {
			p.giveUp(req)
		}
	}
}
