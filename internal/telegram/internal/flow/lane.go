package flow

import (
	"math"
	"time"
)

const (
	// tcpInitialWindow is how many bytes an idle TCP connection delivers in its first round trip:
	// ten segments (RFC 6928). Each further round trip delivers twice as much, if enough was
	// requested.
	tcpInitialWindow = 10 * 1460
	slowStartDone    = math.MaxInt32 // value of Lane.firstRound once TCP slow start is over
	slowStartBytes   = 64 << 20      // after so many bytes it is over on any line
	idleTime         = time.Second
)

// Lane estimates how soon a connection delivers a response. It does not guess at the line, but follows TCP's slow start.
type Lane struct {
	Route    *Route // set before the first request
	InFlight int    // requested bytes without a response, except those of requests that were given up
	Arrived  int    // how many of them have arrived; the caller sets it from its LaneMeter

	busySince  time.Time // when the connection last began to have requests in flight
	received   int       // bytes received on the connection since busySince
	firstRound int       // bytes that TCP delivers in the round trip that began at busySince
	lastUsed   time.Time // when the last request was sent or the last response arrived on the connection
}

// Missing returns how many requested bytes have not arrived.
func (l *Lane) Missing() int { return max(l.InFlight-l.Arrived, 0) }

// Accepts reports whether the connection would run dry without a further request. It leaves half of the window's
// surplus to other lanes, which shows whether these help.
func (l *Lane) Accepts(now time.Time) bool {
	busy := l.Route.LaneRate() * ((1+steadyGain)*l.Route.Wait().Seconds() + slack.Seconds()) / 2
	return l.Missing() <= min(int(busy), l.SoonBytes(now))
}

// SoonBytes returns how many bytes the connection delivers in its next two round trips of TCP slow start, or
// math.MaxInt after slow start.
func (l *Lane) SoonBytes(now time.Time) int {
	if first, roundsDone := l.slowStart(now); roundsDone < l.slowStartRounds(first) {
		return 3 * first << int(roundsDone)
	}
	return math.MaxInt
}

// ExpectedTime returns how long it will take to receive size bytes that are requested now.
func (l *Lane) ExpectedTime(now time.Time, size int) time.Duration {
	n, rounds := float64(l.Missing()+size), 1.0
	if first, roundsDone := l.slowStart(now); roundsDone < l.slowStartRounds(first) {
		total := float64(l.InFlight + size)
		if l.InFlight > 0 {
			total += float64(l.received)
		}
		r := min(math.Floor(math.Log2(total/float64(first)+1)), l.slowStartRounds(first))
		n = min(n, total-float64(first)*(math.Exp2(r)-1))
		rounds += max(r-roundsDone, 0)
	}
	return time.Duration(rounds*float64(l.Route.Wait()) + n/l.Route.LaneRate()*float64(time.Second))
}

// slowStart returns the state of TCP slow start on the connection. first is how many bytes it
// delivers in the first round trip after busySince, or would deliver if a request were sent now.
// roundsDone is how many round trips have passed since. A round trip in which little was requested
// does not advance slow start.
func (l *Lane) slowStart(now time.Time) (first int, roundsDone float64) {
	switch {
	case l.InFlight > 0:
		full := math.Log2(float64(l.received+l.InFlight)/float64(l.firstRound) + 1)
		return l.firstRound, min(float64(max(now.Sub(l.busySince), 0))/float64(l.Route.Wait()), full)
	case l.Idle(now):
		return tcpInitialWindow, 0
	case l.firstRound < slowStartDone && 2*l.received >= l.firstRound:
		return l.firstRound + l.received, 0
	}
	return l.firstRound, 0
}

// slowStartRounds returns after how many round trips TCP slow start reaches the connection's full
// data rate, if the first round trip delivers as many bytes as first says.
func (l *Lane) slowStartRounds(first int) float64 {
	return max(math.Ceil(math.Log2(l.Route.LaneRate()*l.Route.Wait().Seconds()/float64(first))), 0)
}

// NeedsSlowStart reports whether a response of size bytes takes additional round trips because the
// connection is in TCP slow start.
func (l *Lane) NeedsSlowStart(now time.Time, size int) bool {
	first, roundsDone := l.slowStart(now)
	return roundsDone < l.slowStartRounds(first) && l.Missing()+size > first<<int(roundsDone)
}

// Idle reports whether the connection was unused for so long that TCP slow start begins again. For the
// server the pause is one round trip longer: it sent the last response earlier, and gets the next request later.
func (l *Lane) Idle(now time.Time) bool {
	return l.InFlight == 0 && now.Sub(l.lastUsed) >= idleTime-min(l.Route.Wait(), idleTime/2)
}

// IdleSince returns since when the connection has had no request in flight. If it has one now,
// IdleSince returns now.
func (l *Lane) IdleSince(now time.Time) time.Time {
	if l.InFlight > 0 {
		return now
	}
	return l.lastUsed
}

// AddRequest records that a request for size bytes was sent.
func (l *Lane) AddRequest(now time.Time, size int) {
	if l.InFlight == 0 {
		l.firstRound, _ = l.slowStart(now)
		l.busySince, l.received = now, 0
	}
	l.InFlight += size
	l.lastUsed = now
}

// AddResponse records that size bytes have arrived. The caller takes them out of InFlight.
func (l *Lane) AddResponse(now time.Time, size int) {
	l.lastUsed = now
	if l.received += size; l.received > slowStartBytes {
		l.firstRound, l.received = slowStartDone, 0
	}
}
