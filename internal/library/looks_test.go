package library

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestLookBeginsAnywhere(t *testing.T) {
	var l looks
	now, watched := time.Unix(0, 0), teleplay.Progress{File: 1, Position: 1400, Duration: 1500, Completed: true}
	for _, row := range []struct {
		what             string
		pause            time.Duration
		opened, reported float64 // 40 seconds lie between them
		short            bool
	}{
		{"going back from the credits", 0, 1400, 600, false},
		{"a seek while the film loads", time.Hour, 900, 940, true},
		{"another look on the next day", 24 * time.Hour, 300, 340, true},
		{"that look goes on", time.Second, 341, 381, false},
	} {
		now = now.Add(row.pause)
		l.open(lookKey{}, watched, row.opened, now)
		now = now.Add(40 * time.Second)
		if got := l.isShort(lookKey{}, watched.File, teleplay.ProgressUpdate{Position: row.reported}, now); got != row.short {
			t.Errorf("%s: the look is short: %v, want %v", row.what, got, row.short)
		}
	}
}
