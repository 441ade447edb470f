package flow

import (
	"cmp"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	firstPace = 256 << 10 // bytes/s
	leastPace = 8 << 10
	// Background traffic keeps this share of the line's capacity, whatever delay there is.
	leastShare = 1.0 / 7
	// The pace is at most this many times the line's rate. Behind some routers no rate adds a delay.
	maxLead = 8

	// Each ping on a calm line raises the pace by a step, which grows from firstStep by stepGrowth up to maxStep.
	// Below nearShare of the line's rate, it is at least farStep if none of the last pings was late.
	firstStep, stepGrowth, maxStep = 0.002, 1.25, 1
	nearShare, farStep             = 0.8, 0.12
	// The last len(Pace.delays) pings over the allowed delay multiply the pace by gentleCut, and the last heavyPings
	// over heavyDelay by heavyCut. Fewer may have met a single response.
	gentleCut, heavyCut = 0.88, 0.7
	heavyDelay          = 100 * time.Millisecond
	shrinking           = 10 * time.Millisecond // a queue that has lost so much since the last ping needs no further cut
	calmDelay           = 25 * time.Millisecond
	heavyPings          = 3

	slowStartTrips = 6 // in so many round trips, a new connection sends the part of an upload
	pingInterval   = 200 * time.Millisecond
	// maxLag is how much time a sender may catch up after a late timer.
	maxLag = 20 * time.Millisecond
	// delayPeriod is how long a DelayMeter remembers its shortest time at least, and half of the most.
	// So a route that has become longer does not slow the background down for ever.
	delayPeriod = 5 * time.Minute
)

// Pace is the rate of the background traffic in one direction. Like LEDBAT (RFC 6817), it rises while pings meet no queue,
// and falls while they do, whoever has filled it. The time of a response is not enough for that: it cannot tell a full
// line from a slow server or a slow connection. The zero value is ready.
type Pace struct {
	rate    float64 // bytes/s; 0 = firstPace
	step    float64 // 0 = maxStep
	next    time.Time
	limited bool             // whether a sender has waited since the last ping
	delays  [4]time.Duration // of the last pings, the latest first

	pinging  bool
	nextPing time.Time
}

// Rate returns the pace in bytes/s.
func (p *Pace) Rate() float64 { return cmp.Or(p.rate, firstPace) }

// Start sets the first pace, from bytes that have passed the line in the time took. If that was only a few round trips,
// TCP's slow start has held them back, so the pace continues to double.
func (p *Pace) Start(bytes int64, took, roundTrip time.Duration) {
	p.rate = max(float64(bytes)/max(took-roundTrip, minSampleTime).Seconds(), leastPace)
	if took > slowStartTrips*roundTrip+time.Second/2 {
		p.step = firstStep
	}
}

// Wait returns how long a sender that has bytes must wait; 0 or less = it may send.
func (p *Pace) Wait(now time.Time) time.Duration {
	p.limited = p.limited || p.next.After(now)
	return p.next.Sub(now)
}

// Spend records that bytes were sent at a rate, which is the pace or a lower limit.
func (p *Pace) Spend(bytes int, rate float64, now time.Time) {
	p.next = teleplay.Later(p.next, now.Add(-maxLag))
	p.next = p.next.Add(time.Duration(float64(bytes) / rate * float64(time.Second)))
}

// PingIsDue reports whether a sender should send a ping now.
func (p *Pace) PingIsDue(now time.Time) bool { return !p.pinging && !now.Before(p.nextPing) }

// BeginPing records that a ping was sent. EndPing must follow.
func (p *Pace) BeginPing(now time.Time) { p.pinging, p.nextPing = true, now.Add(pingInterval) }

// EndPing takes how much longer than on the idle line the ping took, and how much is allowed. lineRate is what
// the line carries for us, and capacity what it would without foreign traffic, both in bytes/s.
func (p *Pace) EndPing(delay, allowed time.Duration, lineRate, capacity float64) {
	copy(p.delays[1:], p.delays[:])
	p.delays[0] = delay
	rate := p.Rate()
	switch {
	case delay <= min(allowed, calmDelay) && p.limited && rate < maxLead*lineRate:
		step := cmp.Or(p.step, maxStep)
		if rate < nearShare*lineRate && step < farStep && slices.Max(p.delays[:]) <= allowed {
			step = farStep
		} else {
			p.step = min(step*stepGrowth, maxStep)
		}
		rate *= 1 + step
		if step == maxStep {
			p.nextPing = time.Time{}
		}
	case delay <= allowed, delay < p.delays[1]-shrinking:
	case slices.Min(p.delays[:heavyPings]) > heavyDelay:
		rate, p.step = min(rate, lineRate)*heavyCut, firstStep
	case slices.Min(p.delays[:]) > allowed:
		rate, p.step = min(rate, lineRate)*gentleCut, firstStep
	}
	p.rate, p.pinging, p.limited = max(rate, capacity*leastShare, leastPace), false, false
}

// DelayMeter finds how much longer than on the idle line a round trip takes. The zero value is ready.
type DelayMeter struct {
	shortest [2]time.Duration // in the previous and in the current period
	began    time.Time        // when the current period began
}

// Delay takes the time of a round trip, and returns its delay.
func (m *DelayMeter) Delay(took time.Duration, now time.Time) time.Duration {
	switch {
	case m.began.IsZero():
		m.shortest, m.began = [2]time.Duration{took, took}, now
	case now.Sub(m.began) > delayPeriod:
		m.shortest, m.began = [2]time.Duration{m.shortest[1], took}, now
	}
	m.shortest[1] = min(m.shortest[1], took)
	return took - slices.Min(m.shortest[:])
}
