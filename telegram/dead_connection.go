package telegram

import "github.com/teleplay/teleplay/telegram/internal/errpolicy"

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
			l.InFlight -= req.bytes
			req.job.plan.MarkFailed(req.parts)
		}
	}
}
