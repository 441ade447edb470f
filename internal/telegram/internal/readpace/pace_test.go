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
		want("two waits at once", 75, 20*time.Second)

		began := time.Now()
		hurried, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		p.Await(hurried, 100)
		p.Await(t.Context(), 1)
		p.Await(t.Context(), 200)
		if took := time.Since(began); took != 21*time.Second {
			t.Errorf("other work has waited %v, want a second longer than a scan", took)
		}
		want("other work", 75, 40*time.Second)

		time.Sleep(time.Minute)
		p.Count(1, 500)
		p.Slow(1, 0)
		want("a second wait", 37, 100*time.Second)
		time.Sleep(rateLife)
		want("hours without a wait", 200, 0)
	})
}

// Surveys and viewers do not wait for a turn, so they can come on top of the fullest minute of a scan.
func TestOneWaitLeavesRoomForReadsWithoutATurn(t *testing.T) {
	const limit, twoSurveys, viewers = 600, 80, 20
	for _, answered := range []int{401, 502, limit} {
		synctest.Test(t, func(t *testing.T) {
			var p Pace
			p.Count(1, answered)
			p.Count(1, 200)
			p.Slow(1, time.Minute)
			time.Sleep(time.Minute)
			scanned := 0
			for began := time.Now(); time.Since(began) <= time.Minute; time.Sleep(time.Until(p.Next().At)) {
				scanned += p.Next().IDs
				p.Count(1, p.Next().IDs)
			}
			if most := limit - twoSurveys - viewers; scanned < limit/2 || scanned > most {
				t.Errorf("after %d answered ids, a scan reads %d in a minute, want %d to %d", answered, scanned, limit/2, most)
			}
		})
	}
}

func TestTheSmallestPageWaitsForItsTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p Pace
		for range 3 {
			p.Count(1, 200)
			p.Slow(1, 0)
		}
		turn := p.Next()
		p.Await(t.Context(), turn.IDs)
		if turn.IDs != 15 || time.Now().Before(turn.At) {
			t.Errorf("a page of %d ids is read %v before its turn, want 15 ids in their turn", turn.IDs, time.Until(turn.At))
		}
	})
}
