package telegram

import (
	"testing"
	"time"
)

// TestTimerDelayPostponesHedge: if the scheduler's timer fires late because the machine is busy,
// requests in flight get that much more time before they count as late.
func TestTimerDelayPostponesHedge(t *testing.T) {
	due := time.Unix(6000, 0)
	for lag, want := range map[time.Duration]time.Duration{maxTimerLag - 1: 0, 300 * time.Millisecond: 300 * time.Millisecond} {
		since := due.Add(-100 * time.Millisecond)
		a := &partRequest{job: &job{finished: true}, sentAt: since, lateSince: since}
		p := &Pool{timer: time.NewTimer(time.Hour), requests: []*partRequest{a}, wakeAt: due}
		p.schedule(due.Add(lag))
		if got := a.lateSince.Sub(since); got != want {
			t.Errorf("the timer fired %v late, and the request got %v more time, want %v", lag, got, want)
		}
	}
}
