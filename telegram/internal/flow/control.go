// Package flow estimates how fast the line to Telegram is, and limits the bytes in flight: Control for the
// downloads on one connection, FillWindow for filling, and UploadWindow for uploads. Its types only compute. The
// caller passes the time, and guards them with its own lock.
package flow

import (
	"math"
	"math/bits"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/telegram/internal/plan"
)

const (
	rttGuess  = 100 * time.Millisecond
	rateGuess = 4e6 // data rate that is assumed for a connection until one has been measured, in bytes/s

	// The window of a connection is the number of requested bytes that may be in flight on it. It
	// begins with WindowInitial and grows by windowStep with each response that arrives in time, up
	// to windowMax. A late or missing response halves it, down to windowMin.
	WindowInitial = 512 << 10
	windowStep    = 128 << 10
	windowMax     = 2 << 20
	windowMin     = 128 << 10
	// One request should take about backgroundTime on its connection, except the first small
	// requests for a player. Larger requests do not increase the throughput, and the next seek
	// waits longer behind them. If Telegram sends flood errors repeatedly, it limits the number of
	// requests, so all requests are as large as possible for largePartsTime. Flood errors within
	// floodGap count as one.
	backgroundTime = 50 * time.Millisecond
	largePartsTime = time.Minute
	floodGap       = time.Second
	// tcpInitialWindow is how many bytes an idle TCP connection delivers in its first round trip:
	// ten segments (RFC 6928). Each further round trip delivers twice as much, if enough was
	// requested.
	tcpInitialWindow = 10 * 1460
	slowStartDone    = math.MaxInt32 // value of Control.firstRound once TCP slow start is over

	smallBytes = 32 << 10  // only responses of at most this many bytes measure the round trip time
	rateBytes  = 128 << 10 // the data rate of a connection is measured only after this many bytes have arrived
	// rateMinTime is the minimum duration of a measurement of the data rate. A busy machine may
	// read at once what has arrived over a longer time, and would measure a rate that is too high.
	rateMinTime  = 20 * time.Millisecond
	rateInterval = time.Second // after this time a new measurement of the data rate begins
	idleTime     = time.Second

	lateMargin = 100 * time.Millisecond
)

// Route holds the round trip time and the data rate measured on the connections to one data
// centre. All connections to the data centre share the round trip time: if each had its own, one
// that was idle for long would look slower, and the others would get all requests. The data rate is
// only for connections that have not measured their own.
type Route struct {
	rtt  time.Duration
	rate float64 // last data rate measured on any connection to this data centre, in bytes/s; 0 = not known yet
}

// AddRTT adds a measurement to the estimated round trip time to the data centre. A shorter one
// replaces the estimate at once, because any longer one may include waiting in a queue. A longer
// one raises the estimate only a little.
func (r *Route) AddRTT(rtt time.Duration) {
	rtt = max(rtt, time.Microsecond)
	if r.rtt == 0 || rtt < r.rtt {
		r.rtt = rtt
	} else {
		r.rtt += (rtt - r.rtt) / 16
	}
}

// Control estimates how fast a connection to Telegram delivers data, and limits the requested
// bytes in flight on it.
type Control struct {
	Route    *Route  // estimates that all connections to the same data centre share; nil = not known yet
	rate     float64 // measured data rate of the connection in bytes/s; 0 = not known yet
	window   int     // limit for the requested bytes in flight on the connection; 0 = WindowInitial
	InFlight int     // requested bytes that have not arrived yet, without those of requests that timed out

	busySince  time.Time // when the connection last began to have requests in flight, or a new measurement of its data rate began
	received   int       // bytes received on the connection since busySince
	firstRound int       // bytes that TCP delivers in the round trip that began at busySince
	lastUsed   time.Time // when the last request was sent or the last response arrived on the connection
	halvedAt   time.Time
	floodAt    time.Time
	largeUntil time.Time // until this time requests are as large as possible, because Telegram limits their number
}

// estimatedRate returns the data rate of the connection in bytes/s. Before the first measurement it
// returns the last rate of another connection to the same data centre, or else rateGuess.
func (f *Control) estimatedRate() float64 {
	switch {
	case f.rate != 0:
		return f.rate
	case f.Route != nil && f.Route.rate != 0:
		return f.Route.rate
	}
	return rateGuess
}

func (f *Control) roundTrip() time.Duration {
	if f.Route == nil || f.Route.rtt == 0 {
		return rttGuess
	}
	return f.Route.rtt
}

func (f *Control) windowSize() int {
	if f.window == 0 {
		return WindowInitial
	}
	return f.window
}

// BackgroundParts returns how many parts one request on this connection may have at most, except
// the first small requests for a player.
func (f *Control) BackgroundParts(now time.Time) int {
	if now.Before(f.largeUntil) {
		return plan.BackgroundMaxParts
	}
	minParts, n := plan.BackgroundMinParts, f.estimatedRate()*backgroundTime.Seconds()
	// During TCP slow start, request only what the connection delivers in two round trips.
	if first, roundsDone := f.slowStart(now); roundsDone < f.slowStartRounds(first) {
		minParts, n = plan.UrgentMinParts, nextTwoRounds(first, roundsDone)
	}
	return max(minParts, min(1<<max(bits.Len(uint(n/teleplay.PartSize))-1, 0), plan.BackgroundMaxParts))
}

// Accepts reports whether a request for size more bytes may be sent on the connection. After TCP
// slow start, at most as many bytes may be in flight as arrive in one round trip, plus two requests
// of this or the usual size, and never more than the window. This keeps the connection busy, and more would
// delay the next seek. With edge set (the first small requests for a player, and second requests
// for late parts) the limit is windowMax. A connection with nothing in flight accepts any size.
func (f *Control) Accepts(now time.Time, size int, edge bool) bool {
	perRoundTrip := f.estimatedRate() * f.roundTrip().Seconds()
	// During TCP slow start, count at most what the next two round trips deliver. Responses may
	// arrive in any order, so the part that the player needs next may arrive after everything else
	// that was requested.
	if first, roundsDone := f.slowStart(now); roundsDone < f.slowStartRounds(first) {
		perRoundTrip = min(perRoundTrip, nextTwoRounds(first, roundsDone))
	}
	limit := min(f.windowSize(), int(perRoundTrip)+2*max(f.BackgroundParts(now)*teleplay.PartSize, size))
	if edge {
		limit = windowMax
	}
	return f.InFlight == 0 || f.InFlight+size <= limit
}

// ExpectedTime returns how long it will take to receive size bytes that are requested now on this
// connection.
func (f *Control) ExpectedTime(now time.Time, size int) time.Duration {
	n := float64(f.InFlight + size)
	wait := time.Duration(0)
	if first, roundsDone := f.slowStart(now); roundsDone < f.slowStartRounds(first) {
		// The first round trip of TCP slow start delivers as many bytes as first says, and each
		// further one twice as many as the one before.
		total := n
		if f.InFlight > 0 {
			total += float64(f.received)
		}
		r := min(math.Floor(math.Log2(total/float64(first)+1)), f.slowStartRounds(first))
		n = min(n, total-float64(first)*(math.Exp2(r)-1))
		wait = max(time.Duration((r-roundsDone)*float64(f.roundTrip())), 0)
	}
	return f.TransferTime(int(n)) + wait
}

// TransferTime returns how long a response of size bytes takes on a connection that is past TCP
// slow start and has nothing else in flight.
func (f *Control) TransferTime(size int) time.Duration {
	return f.roundTrip() + time.Duration(float64(size)/f.estimatedRate()*float64(time.Second))
}

// slowStart returns the state of TCP slow start on the connection. first is how many bytes it
// delivers in the first round trip after busySince, or would deliver if a request were sent now.
// roundsDone is how many round trips have passed since. A round trip in which little was requested
// does not advance slow start.
func (f *Control) slowStart(now time.Time) (first int, roundsDone float64) {
	switch {
	case f.InFlight > 0:
		full := math.Log2(float64(f.received+f.InFlight)/float64(f.firstRound) + 1)
		return f.firstRound, min(float64(now.Sub(f.busySince))/float64(f.roundTrip()), full)
	case f.Idle(now):
		return tcpInitialWindow, 0
	case f.firstRound < slowStartDone && 2*f.received >= f.firstRound:
		return f.firstRound + f.received, 0
	}
	return f.firstRound, 0
}

// nextTwoRounds returns how many bytes TCP slow start delivers in two round trips, after roundsDone
// earlier ones. The very first round trip delivers as many bytes as first says, and each further
// one twice as many as the one before.
func nextTwoRounds(first int, roundsDone float64) float64 {
	return 3 * float64(first) * math.Exp2(math.Floor(roundsDone))
}

// slowStartRounds returns after how many round trips TCP slow start reaches the connection's full
// data rate, if the first round trip delivers as many bytes as first says.
func (f *Control) slowStartRounds(first int) float64 {
	return max(math.Ceil(math.Log2(f.estimatedRate()*f.roundTrip().Seconds()/float64(first))), 0)
}

// NeedsSlowStart reports whether a response of size bytes takes additional round trips because the
// connection is in TCP slow start.
func (f *Control) NeedsSlowStart(now time.Time, size int) bool {
	first, roundsDone := f.slowStart(now)
	return roundsDone < f.slowStartRounds(first) && f.InFlight+size > first
}

// Idle reports whether the connection was unused for so long that TCP slow start begins again. For the
// server the pause is one round trip longer: it sent the last response earlier, and gets the next request later.
func (f *Control) Idle(now time.Time) bool {
	return now.Sub(f.lastUsed) >= idleTime-min(f.roundTrip(), idleTime/2)
}

// IdleSince returns since when the connection has had no request in flight. If it has one now,
// IdleSince returns now.
func (f *Control) IdleSince(now time.Time) time.Time {
	if f.InFlight > 0 {
		return now
	}
	return f.lastUsed
}

// AddRequest records that a request for size bytes was sent.
func (f *Control) AddRequest(now time.Time, size int) {
	if f.InFlight == 0 {
		f.firstRound, _ = f.slowStart(now)
		f.busySince, f.received = now, 0
	}
	f.InFlight += size
	f.lastUsed = now
}

// AddResponse records the end of a request for size bytes. sent is when it was sent, and expected
// is how long the response should have taken. ok is false if the request failed.
func (f *Control) AddResponse(now, sent time.Time, size int, expected time.Duration, ok bool) {
	f.InFlight -= size
	f.lastUsed = now
	if !ok {
		return
	}
	took := now.Sub(sent)
	// If the response did not wait behind others, its duration measures the round trip time.
	if f.Route != nil && f.received == 0 && !sent.After(f.busySince) && size <= min(f.firstRound, smallBytes) {
		rtt := took
		if f.rate != 0 {
			rtt -= time.Duration(float64(size) / f.rate * float64(time.Second))
		}
		f.Route.AddRTT(rtt)
	}
	if took > 2*expected+lateMargin {
		f.halveWindow(now)
	} else {
		f.window = min(f.windowSize()+windowStep, windowMax)
	}
	f.received += size
	if rounds := f.slowStartRounds(f.firstRound); rounds > 0 {
		if _, roundsDone := f.slowStart(now); roundsDone <= rounds+1 {
			return
		}
		f.firstRound = slowStartDone
		f.busySince, f.received = now.Add(-f.roundTrip()), 1
	}
	if duration := now.Sub(f.busySince) - f.roundTrip(); f.received >= rateBytes && duration >= rateMinTime {
		rate := float64(f.received) / duration.Seconds()
		if f.rate == 0 {
			f.rate = rate
		} else {
			f.rate += (rate - f.rate) / 4
		}
		if f.Route != nil {
			f.Route.rate = f.rate
		}
		// Begin a new measurement of the data rate, as if the connection had become busy one round
		// trip ago.
		if duration > rateInterval && f.InFlight > 0 {
			f.busySince, f.received = now.Add(-f.roundTrip()), 1
		}
	}
}

// Abandon records that a request for size bytes has timed out. Its bytes no longer count as in
// flight, and the connection may have fewer bytes in flight from now on.
func (f *Control) Abandon(now time.Time, size int) {
	f.InFlight -= size
	f.halveWindow(now)
}

// AddFlood records a flood error of Telegram. The second one within a minute means that Telegram
// limits the number of requests, so requests are as large as possible for the next minute. Errors
// within a second count as one.
func (f *Control) AddFlood(now time.Time) {
	switch ago := now.Sub(f.floodAt); {
	case ago >= largePartsTime:
		f.floodAt = now
	case ago >= floodGap:
		f.floodAt, f.largeUntil = now, now.Add(largePartsTime)
	}
}

// halveWindow halves the number of bytes that may be in flight on the connection. It does nothing
// if the last halving is so recent that its effect cannot be seen yet.
func (f *Control) halveWindow(now time.Time) {
	if now.Sub(f.halvedAt) < 2*f.roundTrip()+lateMargin {
		return
	}
	f.halvedAt = now
	f.window = max(f.windowSize()/2, windowMin)
}

// QuietTime returns how long nothing may arrive on any connection before that counts as an
// interruption: one round trip and the usual duration of one response.
func (f *Control) QuietTime() time.Duration { return f.roundTrip() + backgroundTime }
