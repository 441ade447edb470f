package telegram

import (
	"testing"
	"time"
)

// TestOnlySleepPostponesATimeout: on a busy machine timers are often a little late, and a lost request must still time out.
func TestOnlySleepPostponesATimeout(t *testing.T) {
	due := time.Unix(6000, 0)
	for lag, want := range map[time.Duration][2]bool{busyLag - 1: {false, false}, busyLag: {true, false}, asleepLag: {true, true}} {
		p := &Pool{timer: time.NewTimer(time.Hour), wakeAt: due}
		p.schedule(due.Add(lag))
		if got := [2]bool{p.busyAt.After(due), p.lateSince(&partRequest{lane: &lane{}}).After(due)}; got != want {
			t.Errorf("a timer that is %v late postpones second requests and timeouts: %v, want %v", lag, got, want)
		}
	}
}
