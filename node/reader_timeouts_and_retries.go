package node

import (
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// stallTimeout limits how long a reader waits for its next bytes, with all retries.
	stallTimeout = 30 * time.Second
	// outageTimeout replaces it before the first byte of a stream if a download has timed out. The Source
	// waits for a slow Telegram itself, so such an early timeout means that there is no connection.
	outageTimeout = 10 * time.Second
	// resumeTime is how long the bytes may take after a flood wait that ends just within stallTimeout.
	resumeTime = 2 * time.Second
	// After a failure, a reader waits before it tries again: minRetryDelay at first, then twice as
	// long each time, up to maxRetryDelay. It waits as long as a flood wait lasts, or longer if the
	// source demands it. After errBusy it tries again at once.
	minRetryDelay = 250 * time.Millisecond
	maxRetryDelay = 4 * time.Second
)

// readRetry decides how long a reader waits for its next bytes and when it tries again after an
// error. The zero value is for the first bytes of a stream.
type readRetry struct {
	started  bool // whether the client has already taken bytes of the stream
	timedOut bool // whether a download of the chunk has timed out, and no flood wait has followed
	began    time.Time
	resumed  time.Time // the end of the latest flood wait
	delay    time.Duration
}

// deadline returns when the reader stops waiting for its next bytes. The time starts with the first
// call.
func (r *readRetry) deadline() time.Time {
	if r.began.IsZero() {
		r.began = time.Now()
	}
	if r.timedOut && !r.started {
		return r.began.Add(outageTimeout)
	}
	return r.began.Add(max(stallTimeout, r.resumed.Add(resumeTime).Sub(r.began)))
}

// next returns how long the reader waits before it tries again after err, and whether it tries
// again at all. It sits out each flood wait that ends within stallTimeout, because many players take an error
// status for the end of the film. After another temporary error it tries again only if the client has already taken
// bytes of the stream, and the wait ends before the deadline. It does not try again when this node
// is shutting down.
func (r *readRetry) next(err error) (time.Duration, bool) {
	if teleplay.IsFloodWait(err) {
		delay := max(teleplay.RetryAfter(err), minRetryDelay)
		r.timedOut, r.resumed = false, time.Now().Add(delay)
		return delay, r.resumed.Sub(r.began) <= stallTimeout
	}
	if !r.started || !errors.Is(err, teleplay.ErrUnavailable) || errors.Is(err, errDraining) {
		return 0, false
	}
	// errBusy usually comes after a wait in the queue, so the reader can try again at once.
	if errors.Is(err, errBusy) {
		return 0, !time.Now().After(r.deadline())
	}
	r.delay = sleep.NextBackoff(r.delay, minRetryDelay, maxRetryDelay)
	delay := max(r.delay, teleplay.RetryAfter(err))
	return delay, !time.Now().Add(delay).After(r.deadline())
}
