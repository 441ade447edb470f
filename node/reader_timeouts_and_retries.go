package node

import (
	"errors"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	// firstByteTimeout limits how long a reader waits for the first byte of a stream. It is shorter
	// than stallTimeout, because the client can still get an error status.
	firstByteTimeout = 10 * time.Second
	// stallTimeout limits how long a reader waits for more bytes in the middle of a stream, with
	// all retries.
	stallTimeout = 30 * time.Second
	// After a failure in the middle of a stream, a reader waits before it tries again:
	// minRetryDelay at first, then twice as long each time, up to maxRetryDelay. It waits longer if
	// the source demands it. After errBusy it tries again at once.
	minRetryDelay = 250 * time.Millisecond
	maxRetryDelay = 4 * time.Second
)

// readRetry decides how long a reader waits for its next bytes and when it tries again after an
// error. The zero value is for the first bytes of a stream.
type readRetry struct {
	started  bool // whether the client has already taken bytes of the stream
	stallEnd time.Time
	delay    time.Duration
}

// deadline returns when the reader stops waiting for its next bytes. The time starts with the first
// call.
func (r *readRetry) deadline() time.Time {
	if r.stallEnd.IsZero() {
		r.stallEnd = time.Now().Add(firstByteTimeout)
		if r.started {
			r.stallEnd = time.Now().Add(stallTimeout)
		}
	}
	return r.stallEnd
}

// next returns how long the reader waits before it tries again after err, and whether it tries
// again at all. The reader tries again only if the error is temporary, the client has already taken
// bytes of the stream, and the wait ends before the deadline. It does not try again when this node
// is shutting down.
func (r *readRetry) next(err error) (time.Duration, bool) {
	if !r.started || !errors.Is(err, teleplay.ErrUnavailable) || errors.Is(err, errDraining) {
		return 0, false
	}
	// errBusy usually comes after a wait in the queue, so the reader can try again at once.
	if errors.Is(err, errBusy) {
		return 0, !time.Now().After(r.deadline())
	}
	r.delay = sleep.NextBackoff(r.delay, minRetryDelay, maxRetryDelay)
	delay := r.delay
	var e *teleplay.Error
	if errors.As(err, &e) {
		delay = max(delay, e.Retry)
	}
	return delay, !time.Now().Add(delay).After(r.deadline())
}
