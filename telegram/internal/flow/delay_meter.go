package flow

import (
	"slices"
	"time"
)

// delayPeriod is how long a DelayMeter remembers its shortest time at least, and half of the most.
// So a route that has become longer does not slow filling down for ever.
const delayPeriod = 2 * time.Minute

// DelayMeter finds how much longer than on the idle line the answers on one lane take. The zero
// value is ready.
type DelayMeter struct {
	shortest [2]answer        // in the previous and in the current period
	began    time.Time        // when the current period began
	recent   [3]time.Duration // the last delays, the latest first
}

type answer struct {
	took  time.Duration
	bytes int
}

func shorter(a, b answer) answer {
	if b.took < a.took {
		return b
	}
	return a
}

// AddPing records how long an answer took. latest is its delay, and lasting is the shortest of the last
// three delays, which ignores an answer that was late by chance.
func (m *DelayMeter) AddPing(took time.Duration, now time.Time) (latest, lasting time.Duration) {
	lasting = m.AddResponse(took, 0, 0, now)
	return m.recent[0], lasting
}

// AddResponse is AddPing for file bytes. If the response is larger than the one with the shortest time, its additional
// bytes need time even without a queue. That is no delay. lineRate is in bytes/s; 0 = unknown.
func (m *DelayMeter) AddResponse(took time.Duration, bytes int, lineRate int64, now time.Time) (lasting time.Duration) {
	a := answer{took, bytes}
	switch {
	case m.began.IsZero():
		m.shortest, m.began = [2]answer{a, a}, now
	case now.Sub(m.began) > delayPeriod:
		m.shortest, m.began = [2]answer{m.shortest[1], a}, now
	}
	m.shortest[1] = shorter(m.shortest[1], a)
	base := shorter(m.shortest[0], m.shortest[1])
	delay := took - base.took
	if bytes > base.bytes && lineRate > 0 {
		delay -= time.Duration(bytes-base.bytes) * time.Second / time.Duration(lineRate)
	}
	m.recent = [3]time.Duration{max(delay, 0), m.recent[0], m.recent[1]}
	return slices.Min(m.recent[:])
}
