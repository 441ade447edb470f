package sleep_test

import (
	"context"
	"fmt"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

func TestForEndsWithItsTimeOrItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		if err := sleep.For(ctx, 2*time.Second); err != nil || time.Since(start) != 2*time.Second {
			t.Errorf("the first sleep ended at %v with %v, want 2s and no error", time.Since(start), err)
		}
		if err := sleep.For(ctx, 2*time.Second); err != context.DeadlineExceeded || time.Since(start) != 3*time.Second {
			t.Errorf("the second sleep ended at %v with %v, want 3s and the error of the context", time.Since(start), err)
		}
	})
}

func TestLoopSleepsUntilItsTimeOrAChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		start, change := time.Now(), make(chan struct{})
		var times []time.Duration
		sleep.Loop(ctx, slog.New(slog.DiscardHandler), func() <-chan struct{} { change = make(chan struct{}); return change },
			func(context.Context) (worked bool, wait time.Duration, err error) {
				switch times = append(times, time.Since(start)); len(times) {
				case 1:
					worked = true
				case 2:
					wait = time.Minute
				case 3:
					close(change)
				case 4: // a change does not end the pause after a failure
					close(change)
					err = context.DeadlineExceeded
				default:
					cancel()
				}
				return worked, wait, err
			})
		if got, want := fmt.Sprint(times), "[0s 0s 1m0s 1m0s 1m5s]"; got != want {
			t.Errorf("the steps began at %s, want %s", got, want)
		}
	})
}

func TestBackoffDoublesUpToItsLimit(t *testing.T) {
	var last time.Duration
	for earlier, want := range []time.Duration{3, 6, 12, 24, 25, 25} {
		last = sleep.NextBackoff(last, 3, 25)
		if counted := sleep.Backoff(earlier, 3, 25); counted != want || last != want {
			t.Errorf("after %d earlier failures the pauses are %v and %v, want %v", earlier, counted, last, want)
		}
	}
	for earlier, want := range map[int]time.Duration{-1: time.Second, 34: time.Hour, 64: time.Hour, 1 << 30: time.Hour} {
		if got := sleep.Backoff(earlier, time.Second, time.Hour); got != want {
			t.Errorf("after %d earlier failures the pause is %v, want %v", earlier, got, want)
		}
	}
}
