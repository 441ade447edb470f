// Package flow estimates the line to Telegram, and decides how much may be on it. Each direction has one Line, which all
// lanes and bots share. Its window limits the requested bytes, and its Pace holds background traffic back. A Route and a
// Lane say when a response will come, and a Budget limits a bot's calls.
//
// Only a Meter may be used by several goroutines. The other types only compute: the caller passes the time, and guards
// them with its own lock.
package flow

import (
	"math/bits"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	rateGuess = 512 << 10 // bytes/s that a line is assumed to have at first
	// A lower rate replaces the estimate within about fadeTime. One sample has at most the weight maxFade, so that a
	// short interruption does not count much.
	fadeTime, maxFade = 2 * time.Second, 0.25
	minSampleTime     = 5 * time.Millisecond

	// The window has steadyGain times the bytes that keep the line busy, so that a faster line is noticed. For
	// growthTrips round trips after the rate has risen by the factor growth, it has growingGain times as many.
	steadyGain, growingGain = 1.25, 2
	growth, growthTrips     = 1.2, 3
	lostShare               = 1.3                   // a capacity of so many times our rate is no error of measurement
	slack                   = 20 * time.Millisecond // covers the time in which this machine sends the next request

	// requestTime is how long a request should take at least. Sizes are powers of two, so it takes up to twice as long.
	// Shorter ones are too many calls, and a seek would wait behind longer ones.
	requestTime = 100 * time.Millisecond

	// The rate counts as measured for rateMemory after bytes have passed for measureTime. breakTime without bytes is a break.
	measureTime, rateMemory, breakTime = 2 * time.Second, 10 * time.Minute, 5 * time.Second
)

// Line is one direction of the line to Telegram. The zero value is ready.
type Line struct {
	rate    float64 // the highest recent rate in bytes/s; 0 = none was measured
	plateau float64 // the rate at grownAt, or a lower one since
	grownAt time.Time
	tested  bool // whether the line has ever been full; until then a low rate says nothing

	busySince, sampledAt, measuredAt time.Time
}

// Mark is the state of a line when a request was sent.
type Mark struct {
	At        time.Time
	Delivered int64 // bytes that had passed the line
	Full      bool  // whether more bytes waited than could be sent, so that a low rate is the line's fault
	// Span is the time over which the bytes on the line were requested. They cannot have passed it faster, even if TCP
	// hands them over at once after it has repeated a lost packet.
	Span time.Duration
}

// Add measures the rate between a Mark and the response to its request. delivered counts the bytes of all lanes.
func (l *Line) Add(m Mark, delivered int64, now time.Time) {
	bytes, took := float64(delivered-m.Delivered), max(now.Sub(m.At), minSampleTime)
	if sample := bytes / took.Seconds(); sample > l.rate {
		if l.tested && now.Sub(l.grownAt) > fadeTime { // while the rate grows, a short request among long ones shows it first
			took = max(took, m.Span)
		}
		l.rate = max(l.rate, bytes/took.Seconds())
	} else if m.Full {
		l.rate += (sample - l.rate) * min(now.Sub(l.sampledAt).Seconds()/fadeTime.Seconds(), maxFade)
	}
	l.tested = l.tested || m.Full
	if l.plateau = min(l.plateau, l.rate); l.rate > growth*l.plateau {
		l.plateau, l.grownAt = l.rate, now
	}
	if now.Sub(l.sampledAt) > breakTime {
		l.busySince = now
	} else if now.Sub(l.busySince) >= measureTime {
		l.measuredAt = now
	}
	l.sampledAt = now
}

// Rate returns the estimated rate in bytes/s.
func (l *Line) Rate() float64 {
	if !l.tested {
		return max(l.rate, rateGuess)
	}
	return l.rate
}

// Known reports whether Rate is more than a guess.
func (l *Line) Known() bool { return l.rate != 0 }

// MeasuredRate is Rate, or 0 if the line has not been in use for long enough lately.
func (l *Line) MeasuredRate(now time.Time) int64 {
	if now.Sub(l.measuredAt) > rateMemory {
		return 0
	}
	return int64(l.rate)
}

// IsSlow reports whether the line has been full, although a single connection of a route carried most of it
// at less than its usual rate. Neither connections nor bots are the limit then.
func (l *Line) IsSlow(r *Route) bool {
	return l.tested && r.Capacity(l) < laneRateGuess && r.laneRate > l.rate/2
}

// Window returns up to how many missing bytes on all lanes together a further request may be sent on a route. size is
// that of a usual request. If connections are slower than the line, each further one needs a request of its own.
//
// Beside foreign traffic, a window that only keeps our rate would never win back a share that was lost. So while a
// player waits, the window is that of a free line, up to twice our rate.
func (l *Line) Window(r *Route, size int, playerWaits bool, now time.Time) int {
	rate := l.Rate()
	if playerWaits && r.Capacity(l) > lostShare*rate {
		rate = min(r.Capacity(l), 2*rate)
	}
	gain := steadyGain
	if l.rate == 0 || now.Sub(l.grownAt) < growthTrips*r.Wait() {
		gain = growingGain
	}
	furtherLanes := max(l.Rate()/r.LaneRate()-1, 0)
	return int(rate*(gain*r.Wait().Seconds()+slack.Seconds()) + furtherLanes*float64(size))
}

// RequestParts returns the size in parts of a bot's requests at a rate in bytes/s. calls is how many of them the bot may
// make in a second; 0 = any number.
func RequestParts(rate, calls float64) int {
	bytes := rate * requestTime.Seconds()
	if calls > 0 {
		bytes = max(bytes, rate/calls)
	}
	if calls > 0 && calls < firstCalls*steadyShare { // after several flood waits, these are why the rate is low
		bytes = max(bytes, rateGuess/calls)
	}
	return min(1<<bits.Len(uint(bytes/teleplay.PartSize)), teleplay.PartsPerChunk)
}
