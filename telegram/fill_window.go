package telegram

import (
	"math/bits"
	"slices"
	"time"
)

const (
	fillWindowMin     = 2 * partBytes
	fillWindowInitial = 128 << 10
	fillMaxParts      = 16              // 256 KiB: a request of a viewer on the same lane waits for at most one such response
	fillIdleTime      = 5 * time.Second // after this time without a request, the window begins again with fillWindowInitial

	fillPingInterval = 100 * time.Millisecond
	// maxPingDelay is how much longer than on the idle line a round trip may take during filling.
	maxPingDelay = 25 * time.Millisecond
	// maxResponseDelay is the same for the responses with file bytes. It matters behind a router
	// that gives each connection its own queue, because pings do not wait there.
	maxResponseDelay = 200 * time.Millisecond
)

// fillWindow is the limit for the requested bytes that filling has in flight on all lanes together.
// Like LEDBAT (RFC 6817), it grows while the line adds no delay, and shrinks when bytes wait in the
// line's queue, whoever has requested them. Pool.mu guards it.
type fillWindow struct {
	bytes       int
	used        int // most bytes in flight since the last ping
	lastRequest time.Time
	halvedAt    time.Time
	late        bool // whether the last responses were late
}

func (w *fillWindow) size(now time.Time) int {
	if now.Sub(w.lastRequest) > fillIdleTime {
		return fillWindowInitial
	}
	return w.bytes
}

// fillParts returns how many parts one request may have, so that three to five fit into limit bytes.
func fillParts(limit int) int {
	return min(1<<max(bits.Len(uint(limit/3/partBytes))-1, 0), fillMaxParts)
}

func (w *fillWindow) addRequest(inFlight int, now time.Time) {
	w.bytes, w.used, w.lastRequest = w.size(now), max(w.used, inFlight), now
}

// addPing takes the delays that delayMeter.add has returned for a ping.
func (w *fillWindow) addPing(latest, lasting time.Duration) {
	switch {
	case lasting > maxPingDelay:
		w.bytes = max(w.bytes*3/4, fillWindowMin)
	case lasting < maxPingDelay/2 && latest < maxPingDelay && !w.late && w.bytes <= 6*w.used: // a window that is hardly used must not grow, because nothing has tested it
		w.bytes += w.bytes / 8
	}
	w.used = 0
}

// addResponse takes the lasting delay of the responses on a lane. Requests that were sent before
// the window was halved do not halve it again.
func (w *fillWindow) addResponse(lasting time.Duration, sent, now time.Time) {
	if w.late = lasting > maxResponseDelay; w.late && sent.After(w.halvedAt) {
		w.bytes, w.halvedAt = max(w.bytes/2, fillWindowMin), now
	}
}

// delayPeriod is how long a delayMeter remembers its shortest time at least, and half of the most.
// So a route that has become longer does not slow filling down for ever.
const delayPeriod = 2 * time.Minute

// delayMeter finds how much longer than on the idle line the answers on one lane take. The zero
// value is ready.
type delayMeter struct {
	shortest [2]time.Duration // in the previous and in the current period
	began    time.Time        // when the current period began
	recent   [3]time.Duration // the last delays, the latest first
}

// add records how long an answer took. latest is its delay, and lasting is the shortest of the last
// three delays, which ignores an answer that was late by chance.
func (m *delayMeter) add(took time.Duration, now time.Time) (latest, lasting time.Duration) {
	switch {
	case m.began.IsZero():
		m.shortest, m.began = [2]time.Duration{took, took}, now
	case now.Sub(m.began) > delayPeriod:
		m.shortest, m.began = [2]time.Duration{m.shortest[1], took}, now
	}
	m.shortest[1] = min(m.shortest[1], took)
	latest = took - slices.Min(m.shortest[:])
	m.recent = [3]time.Duration{latest, m.recent[0], m.recent[1]}
	return latest, slices.Min(m.recent[:])
}
