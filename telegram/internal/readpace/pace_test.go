package readpace

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestPace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p Pace
		want := func(after string, ids int, delay time.Duration) {
			t.Helper()
			if turn := p.Next(); turn.IDs != ids || max(time.Until(turn.At), 0) != delay {
				t.Fatalf("after %s, a scan may read %d ids in %v, want %d in %v", after, turn.IDs, time.Until(turn.At), ids, delay)
			}
		}
		p.Count(1, 1)
		p.Slow(1, time.Second)
		p.Count(1, 599)
		want("a wait for one id", 200, 0)
		p.Slow(1, time.Minute)
		p.Slow(1, time.Minute)
		p.Count(1, 100)
		p.Count(2, 100)
		want("two waits at once", 100, 15*time.Second)

		began := time.Now()
		hurried, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		p.Await(hurried, 100)
		p.Await(t.Context(), 1)
		p.Await(t.Context(), 200)
		if took := time.Since(began); took != 16*time.Second {
			t.Errorf("other work has waited %v, want a second longer than a scan", took)
		}
		want("other work", 100, 30*time.Second)

		time.Sleep(time.Minute)
		p.Count(1, 500)
		p.Slow(1, 0)
		want("a second wait", 66, 75*time.Second)
		time.Sleep(rateLife)
		want("hours without a wait", 200, 0)
	})
}
