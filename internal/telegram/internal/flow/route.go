package flow

import (
	"cmp"
	"time"
)

const (
	waitGuess     = 100 * time.Millisecond
	laneRateGuess = 4e6 // bytes/s
	// A frame that arrives faster than in minFrameTime may have waited in the socket's buffer.
	minFrameTime = 10 * time.Millisecond
	// The line was silent if nothing has arrived for minSilence, and for as long as it needs for silentBytes.
	minSilence, silentBytes = 20 * time.Millisecond, 4 << 10
)

// Route has the estimates that all lanes to one data centre share. The zero value is ready.
type Route struct {
	Pings DelayMeter

	wait, leastWait time.Duration
	laneRate        float64
}

// Wait returns the time from a request to its first byte if none of our bytes are in the way. Beside the round trip it
// has the server's time and the delay of foreign traffic. So the window grows with these, and viewers keep their share.
func (r *Route) Wait() time.Duration { return cmp.Or(r.wait, waitGuess) }

// LaneRate returns how many bytes a second one connection carries at most.
func (r *Route) LaneRate() float64 { return cmp.Or(r.laneRate, laneRateGuess) }

// AddWait takes the time from a request to its first byte. A longer time than the estimate counts only if the line
// was silent before, because otherwise our own bytes may have caused it.
func (r *Route) AddWait(wait time.Duration, afterSilence bool) {
	wait = max(wait, time.Microsecond)
	r.leastWait = min(cmp.Or(r.leastWait, wait), wait)
	switch {
	case r.wait == 0:
		r.wait = wait
	case wait < r.wait:
		r.wait -= (r.wait - wait) / 2
	case afterSilence:
		r.wait += (min(wait, 3*r.wait+minSilence) - r.wait) / 4
	default: // an estimate that is too long would keep the line busy for ever, and never be corrected
		r.wait -= (r.wait - r.leastWait) / 32
	}
}

// AddFrame learns from the frame that has answered a request. slowStart says that TCP has held it back.
func (r *Route) AddFrame(f Frame, sent time.Time, slowStart bool, line *Line) {
	r.AddWait(f.Began.Sub(sent), f.Silence > minSilence && f.Silence.Seconds() > silentBytes/line.Rate())
	took := f.Ended.Sub(f.Began)
	rate := float64(f.Size) / max(took, minFrameTime).Seconds()
	switch {
	case r.laneRate == 0 && !slowStart:
		r.laneRate = rate
	case r.laneRate == 0:
	case took < minFrameTime && f.Began.Sub(sent) > 2*r.Wait()+slack: // it may have waited there for a lost packet
	case rate > r.laneRate:
		r.laneRate += (min(rate, 2*r.laneRate) - r.laneRate) / 4
	case slowStart || took < minFrameTime:
	case f.Beside < f.Size/4:
		r.laneRate += (rate - r.laneRate) / 4
	default: // probably the frame was slow only because it has shared the line
		r.laneRate += (rate - r.laneRate) / 128
	}
}

// Capacity returns the rate in bytes/s that a line has without foreign traffic, as far as that is known. The bytes of
// one frame often pass the line together, even if our share of it is small.
func (r *Route) Capacity(line *Line) float64 { return max(line.Rate(), r.laneRate) }

// CheckInterval returns how often a sender should look whether enough bytes have arrived for its next request.
func (r *Route) CheckInterval() time.Duration { return min(max(r.Wait()/8, 2*time.Millisecond), slack) }
