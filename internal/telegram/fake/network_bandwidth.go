package fake

import (
	"math"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// The simulated TCP slow start is like that of RFC 6928 and Linux. In the first round trip a
// connection may send a window of ten segments. A round trip that uses at least half of its window
// doubles the window for the next one, until the connection reaches its rate. After a second
// without sending, slow start begins again.
const (
	initialWindow = 10 * 1460
	maxWindow     = math.MaxInt / 4
	idleAfter     = time.Second
)

// The server sends bytes through the simulated network in pieces that take about 3 ms, but have at
// least 64 bytes and at most 64 KiB. That is short enough for the client to receive a steady
// stream, and long enough for a fast connection to need few writes.
const (
	pieceTime = 3 * time.Millisecond
	pieceMin  = 64
	pieceMax  = 64 << 10
)

// maxLag is how far the schedule for a connection's bytes may lag behind the clock. A smaller lag
// comes from a late timer and is caught up. After a larger one, when the client did not read for a
// while, the schedule continues from now, so the client gets no extra speed for it.
const maxLag = 20 * time.Millisecond

// sendSchedule plans when the bytes of one connection leave the server in the simulated network.
// Each time is computed from the previous one, not read from a clock, so errors do not add up.
type sendSchedule struct {
	lastSent   time.Time // when the last scheduled byte leaves the server
	atFullRate bool      // whether slow start has reached the connection's full rate
	roundStart time.Time
	window     int // how many bytes slow start allows the connection in the current round trip; 0 = slow start is off or has not begun
	used       int // how many bytes the connection has sent in the current round trip of slow start
}

// next returns when the next byte of the connection may leave the server. since is when that byte
// was ready to be sent.
func (l *sendSchedule) next(s Shape, since time.Time) time.Time {
	at := teleplay.Later(l.lastSent, since)
	if !s.SlowStart || s.RTT == 0 {
		l.window = 0
		return at
	}
	if l.window == 0 || at.Sub(l.lastSent) >= idleAfter {
		l.atFullRate, l.roundStart, l.window, l.used = false, at, initialWindow, 0
	}
	l.atFullRate = l.atFullRate || (s.Rate != 0 && float64(l.window) >= bytesIn(s.RTT, s.Rate))
	if l.atFullRate {
		return at
	}
	if next := l.roundStart.Add(s.RTT); l.used >= l.window && at.Before(next) {
		at = next
	}
	return at
}

// reserve schedules up to n bytes of the connection. at is the time at which the next byte may
// leave the server; the bytes leave then or later. reserve returns how many bytes it has scheduled
// and when the last of them has left.
func (l *sendSchedule) reserve(s Shape, n int, at, now time.Time, shared *sharedRate) (int, time.Time) {
	if at.Before(now.Add(-maxLag)) {
		at = now
	}
	n = min(n, pieceSize(s.rate()))
	if l.window != 0 && !l.atFullRate {
		if !at.Before(l.roundStart.Add(s.RTT)) { // a new round trip of slow start begins
			if 2*l.used >= l.window { // slow start allows more bytes only if the connection has used at least half of the window
				l.window = min(2*l.window, maxWindow)
			}
			l.roundStart, l.used = at, 0
		}
		n = min(n, l.window-l.used)
		l.used += n
	}
	at = shared.reserve(at, n, s.AccountRate)
	l.lastSent = at.Add(transferTime(n, s.rate()))
	return n, l.lastSent
}

// transferTime returns how long it takes to send n bytes at the rate, in bytes per second. Without
// a rate it takes no time.
func transferTime(n int, rate int64) time.Duration {
	if rate == 0 {
		return 0
	}
	return time.Duration(float64(n) / float64(rate) * float64(time.Second))
}

// bytesIn returns how many bytes the rate (in bytes per second) allows in the duration d.
func bytesIn(d time.Duration, rate int64) float64 { return d.Seconds() * float64(rate) }

func pieceSize(rate int64) int {
	if rate == 0 {
		return pieceMax
	}
	return int(min(max(bytesIn(pieceTime, rate), pieceMin), pieceMax))
}

// sharedRate is a bandwidth that connections share: the account_rate of one account, the uplink or the downlink.
type sharedRate struct {
	mu       sync.Mutex
	lastSent time.Time   // when the last byte that is scheduled for these connections is sent
	foreign  []time.Time // when each piece of the foreign traffic in the queue has been sent, the earliest first
}

func (n *network) sharedRate(account int64) *sharedRate {
	n.mu.Lock()
	defer n.mu.Unlock()
	l := n.sharedRates[account]
	if l == nil {
		l = new(sharedRate)
		n.sharedRates[account] = l
	}
	return l
}

// reserve plans when n bytes of one connection start to leave the server, and returns this time
// without waiting for it. It is the time at, or later if the account's connections use the shared
// bandwidth for other bytes until then.
func (l *sharedRate) reserve(at time.Time, n int, rate int64) time.Time {
	if rate == 0 {
		return at
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	at = teleplay.Later(at, l.lastSent)
	l.lastSent = at.Add(transferTime(n, rate))
	return at
}

// addForeign adds what a foreign transfer has put into the queue until now: a new piece for each that has left it.
// The line needs the time foreign for all its pieces.
func (l *sharedRate) addForeign(now time.Time, foreign time.Duration) {
	const pieces = 64
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.lastSent.Before(now) && foreign > 0 { // nobody has looked for a while
		l.lastSent, l.foreign = now, nil
	}
	for foreign > 0 && (len(l.foreign) < pieces || !l.foreign[0].After(now)) {
		l.lastSent = l.lastSent.Add(foreign / pieces)
		l.foreign = append(l.foreign[len(l.foreign)/pieces:], l.lastSent)
	}
}
