package telegram

import "time"

const (
	// lineSampleTime is how long requests must be in flight without a break for one measurement of the
	// line's rate. Shorter downloads spend most of their time on round trips and TCP slow start.
	lineSampleTime = 2 * time.Second
	lineSampleFade = 0.7              // each new measurement multiplies the weight of the earlier ones by this factor
	lineRateMemory = 10 * time.Minute // an older rate counts as unknown
)

// LineRate returns how many bytes a second the downloads of all helper bots reach together while
// they are not idle. It returns 0 if no download has lasted for 2 s in the last 10 minutes.
func (p *Pool) LineRate() int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.lineRate.rate(time.Now())
}

// rateMeter measures the data rate in the times in which requests are in flight. Pool.mu guards it.
type rateMeter struct {
	since, last time.Time // when the running measurement began, and when its last response arrived
	received    int       // bytes received in the running measurement

	bytes, seconds float64 // weighted sums of the finished measurements
	measuredAt     time.Time
}

// begin drops the running measurement and begins a new one.
func (m *rateMeter) begin(now time.Time) { m.since, m.last, m.received = now, now, 0 }

// add counts a response with n bytes.
func (m *rateMeter) add(n int, now time.Time) {
	if now.Sub(m.last) > urgentTimeout { // an outage says nothing about the line's rate
		m.begin(now)
		return
	}
	m.received, m.last = m.received+n, now
	took := now.Sub(m.since)
	if took < lineSampleTime {
		return
	}
	fade := lineSampleFade
	if m.rate(now) == 0 {
		fade = 0
	}
	m.bytes, m.seconds, m.measuredAt = fade*m.bytes+float64(m.received), fade*m.seconds+took.Seconds(), now
	m.begin(now)
}

func (m *rateMeter) rate(now time.Time) int64 {
	if now.Sub(m.measuredAt) > lineRateMemory {
		return 0
	}
	return int64(m.bytes / m.seconds)
}
