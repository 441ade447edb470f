package wait

import (
	"testing"
	"testing/synctest"
	"time"
)

type recorder struct{ failed bool }

func (*recorder) Helper()                 {}
func (r *recorder) Fatalf(string, ...any) { r.failed = true }

func TestWaitsEndWithTheEventOrAtTheLimit(t *testing.T) {
	for name, waitFor := range map[string]func(T, time.Time){
		"Until": func(t T, event time.Time) {
			Until(t, "the event is past", func() bool { return time.Now().After(event) })
		},
		"For": func(t T, event time.Time) { For(t, "the event", time.After(time.Until(event))) },
	} {
		for _, after := range []time.Duration{Limit - time.Second, 2 * Limit} {
			synctest.Test(t, func(t *testing.T) {
				var r recorder
				started := time.Now()
				waitFor(&r, started.Add(after))
				if took := time.Since(started).Round(time.Second); r.failed != (after > Limit) || took != min(after, Limit) {
					t.Errorf("%s ended after %v for an event after %v; failed: %t", name, took, after, r.failed)
				}
			})
		}
	}
}

func TestLongWorkMayTakeLongerThanTheLimitWhileItAdvances(t *testing.T) {
	for _, stopsAt := range []int{3, 10} {
		synctest.Test(t, func(t *testing.T) {
			var r recorder
			started := time.Now()
			WhileAdvancing(&r, "ten steps are done", func() (int, bool) {
				steps := min(int(time.Since(started)/time.Minute), stopsAt)
				return steps, steps == 10
			})
			if r.failed != (stopsAt < 10) {
				t.Errorf("work that stops after %d steps has failed: %t", stopsAt, r.failed)
			}
		})
	}
}
