// Package wait lets a test wait for other goroutines and processes without depending on the machine's speed.
package wait

import (
	"math"
	"time"
)

// Limit is the time limit for whatever a test waits for. It only ends a hang, so it is long enough for a busy machine.
const Limit = 3 * time.Minute

// T is the part of testing.TB that this package uses.
type T interface {
	Helper()
	Fatalf(format string, args ...any)
}

// Until waits until ok returns true, and ends the test if that takes longer than Limit. what says what ok checks.
func Until(t T, what string, ok func() bool) {
	t.Helper()
	const longestPause = 50 * time.Millisecond // many checks are requests, which would use much CPU time in a long wait
	deadline := time.Now().Add(Limit)
	for pause := time.Millisecond; !ok(); pause = min(pause+time.Millisecond, longestPause) {
		if time.Now().After(deadline) {
			t.Fatalf("this has not become true within %v: %s", Limit, what)
			return
		}
		<-time.After(pause)
	}
}

// WhileAdvancing is Until for long work. Limit begins again whenever step reports more progress than before.
func WhileAdvancing(t T, what string, step func() (progress int, done bool)) {
	t.Helper()
	progress, done := step()
	for before := math.MinInt; !done && progress > before; {
		before = progress
		Until(t, what, func() bool {
			progress, done = step()
			return done || progress > before
		})
	}
}

// For returns the next value from a channel, and ends the test if that takes longer than Limit. what names the value.
func For[V any](t T, what string, c <-chan V) (v V) {
	t.Helper()
	select {
	case v = <-c:
	case <-time.After(Limit):
		t.Fatalf("waited %v in vain for %s", Limit, what)
	}
	return v
}
