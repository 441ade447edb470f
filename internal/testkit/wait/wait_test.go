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
