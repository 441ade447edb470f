package flow

import "time"

const (
	// lineSampleTime is how long requests must be in flight without a break for one measurement of the
	// line's rate. Shorter downloads spend most of their time on round trips and TCP slow start.
	lineSampleTime = 2 * time.Second
	lineSampleFade = 0.7              // each new measurement multiplies the weight of the earlier ones by this factor
	lineRateMemory = 10 * time.Minute // an older rate counts as unknown
	lineOutageTime = 5 * time.Second  // a longer time without a response counts as an outage
)

// RateMeter measures the data rate in the times in which requests are in flight.
type RateMeter struct {
	since, last time.Time // when the running measurement began, and when its last response arrived
	received    int       // bytes received in the running measurement

	bytes, seconds float64 // weighted sums of the finished measurements
	measuredAt     time.Time
}

// Begin drops the running measurement and begins a new one.
func (m *RateMeter) Begin(now time.Time) { m.since, m.last, m.received = now, now, 0 }

// Add counts a response with n bytes.
func (m *RateMeter) Add(n int, now time.Time) {
	if now.Sub(m.last) > lineOutageTime { // an outage says nothing about the line's rate
		m.Begin(now)
		return
	}
	m.received, m.last = m.received+n, now
	took := now.Sub(m.since)
	if took < lineSampleTime {
		return
	}
	fade := lineSampleFade
	if m.Rate(now) == 0 {
		fade = 0
	}
	m.bytes, m.seconds, m.measuredAt = fade*m.bytes+float64(m.received), fade*m.seconds+took.Seconds(), now
	m.Begin(now)
}

// Rate returns the measured rate in bytes/s; 0 = it is unknown.
func (m *RateMeter) Rate(now time.Time) int64 {
	if now.Sub(m.measuredAt) > lineRateMemory {
		return 0
	}
	return int64(m.bytes / m.seconds)
}
