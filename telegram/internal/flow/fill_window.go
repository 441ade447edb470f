package flow

import (
	"math/bits"
	"time"

	"github.com/teleplay/teleplay"
)

const (
	fillWindowMin     = 2 * teleplay.PartSize
	fillWindowInitial = 128 << 10
	FillMaxParts      = 16              // 256 KiB: a request of a viewer on the same lane waits for at most one such response
	fillIdleTime      = 5 * time.Second // after this time without a request, the window begins again with fillWindowInitial

	// While the delay is steady, filling pings once in steadyPingInterval. It uses quickPingInterval after two late
	// pings in a row, and for unsteadyTime after FillWindow.unsteadyAt.
	quickPingInterval, steadyPingInterval = 100 * time.Millisecond, time.Second
	unsteadyTime                          = 2 * time.Second
	// maxPingDelay is how much longer than on the idle line a round trip may take during filling.
	maxPingDelay = 25 * time.Millisecond
	// maxResponseDelay is the same for the responses with file bytes. It matters behind a router
	// that gives each connection its own queue, because pings do not wait there.
	maxResponseDelay = 200 * time.Millisecond
)

// FillWindow is the limit for the requested bytes that filling has in flight on all lanes together.
// Like LEDBAT (RFC 6817), it grows while the line adds no delay, and shrinks when bytes wait in the
// line's queue, whoever has requested them.
type FillWindow struct {
	bytes       int
	used        int // most bytes in flight since the last ping
	lastRequest time.Time
	nextRequest time.Time
	roundTrip   time.Duration // on the idle line; 0 = unknown
	halvedAt    time.Time
	late        bool      // whether the last responses were late
	latePings   int       // how many pings in a row were late
	earlyPings  int       // how many pings in a row were delayed by less than half of maxPingDelay
	tooLarge    int       // the size at which pings last made the window shrink; 0 = they have not
	unsteadyAt  time.Time // when the window last began, was halved, or grew to more than twice tooLarge
}

// PingInterval returns the time between two pings that measure the delay.
func (w *FillWindow) PingInterval(now time.Time) time.Duration {
	if w.latePings >= 2 && w.bytes > fillWindowMin || now.Sub(w.unsteadyAt) < unsteadyTime {
		return quickPingInterval
	}
	return steadyPingInterval
}

// Size returns how many bytes may be in flight.
func (w *FillWindow) Size(now time.Time) int {
	if now.Sub(w.lastRequest) > fillIdleTime {
		return fillWindowInitial
	}
	return w.bytes
}

// FillParts returns how many parts one request may have, so that three to five fit into limit bytes.
func FillParts(limit int) int { return PartsWithin(limit/3, FillMaxParts) }

// PartsWithin returns the largest number of parts for a request of at most so many bytes, from 1 to most.
func PartsWithin(bytes, most int) int {
	return min(1<<max(bits.Len(uint(bytes/teleplay.PartSize))-1, 0), most)
}

// NextRequest returns the time before which no request may be sent. It spreads a window's requests over a round trip.
// Requests that begin together also end together, again and again. Then the line is by turns idle and full:
// most pings see no queue, but a seek can meet a long one.
func (w *FillWindow) NextRequest() time.Time { return w.nextRequest }

// AddRequest records that a request for so many bytes was sent. inFlight includes them.
func (w *FillWindow) AddRequest(bytes, inFlight int, now time.Time) {
	if now.Sub(w.lastRequest) > fillIdleTime {
		w.unsteadyAt, w.tooLarge = now, 0
	}
	w.bytes, w.used, w.lastRequest = w.Size(now), max(w.used, inFlight), now
	w.nextRequest = now.Add(w.roundTrip * time.Duration(bytes) / time.Duration(w.bytes))
}

// AddPing takes the time of a ping, and the delays that DelayMeter.AddPing has returned for it.
func (w *FillWindow) AddPing(took, latest, lasting time.Duration, now time.Time) {
	w.roundTrip = took - latest
	w.earlyPings++
	if latest >= maxPingDelay/2 {
		w.earlyPings = 0
	}
	// Near a size that was too large, one early ping is not enough. It may have passed between two responses.
	mayGrow := w.tooLarge == 0 || w.bytes < w.tooLarge*3/4 || w.earlyPings >= 3
	switch {
	case lasting > maxPingDelay:
		w.bytes, w.tooLarge = max(w.bytes*3/4, fillWindowMin), w.bytes
		// A window that is hardly used must not grow, because nothing has tested it.
	case mayGrow && lasting < maxPingDelay/2 && latest < maxPingDelay && !w.late && w.bytes <= 6*w.used:
		if w.bytes += w.bytes / 8; w.bytes > 2*w.tooLarge {
			w.unsteadyAt = now
		}
	}
	w.latePings++
	if latest <= maxPingDelay {
		w.latePings = 0
	}
	w.used = 0
}

// AddResponse takes the lasting delay of the responses on a lane. Requests that were sent before
// the window was halved do not halve it again.
func (w *FillWindow) AddResponse(lasting time.Duration, sent, now time.Time) {
	if w.late = lasting > maxResponseDelay; w.late && sent.After(w.halvedAt) {
		w.bytes, w.halvedAt, w.unsteadyAt = max(w.bytes/2, fillWindowMin), now, now
	}
}
