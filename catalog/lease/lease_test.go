package lease

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// fakeRow simulates the stored lease. The function answer returns the result of each renewal.
type fakeRow struct {
	answer   func(context.Context) (bool, error)
	renewals atomic.Int32
	resigned atomic.Int32
	delay    time.Duration
}

func (r *fakeRow) Renew(ctx context.Context, _ uint64) (bool, error) {
	r.renewals.Add(1)
	return r.answer(ctx)
}

func (r *fakeRow) Take(context.Context) (uint64, string, error) {
	time.Sleep(r.delay)
	return 1, "films", nil
}

func (r *fakeRow) Resign(context.Context, uint64) error { r.resigned.Add(1); return nil }
func (r *fakeRow) Close() error                         { return nil }

// RenewalTime returns how long the last renewal of the lease took. So an operator can see that the
// database is slow before the leader loses its lease.
func TestRenewalTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := New(1, "")
		l.startRenewing(&fakeRow{answer: func(context.Context) (bool, error) {
			time.Sleep(1200 * time.Millisecond)
			return true, nil
		}}, l.now(), slog.New(slog.DiscardHandler))
		before := l.RenewalTime()
		time.Sleep(4 * time.Second)
		if took := l.RenewalTime(); before != 0 || took != 1200*time.Millisecond {
			t.Errorf("RenewalTime is %v, then %v, want 0, then 1.2s", before, took)
		}
		if err := l.Close(); err != nil {
			t.Error(err)
		}
	})
}

// If it took more than 6.5 s to take the lease, the lease counts as lost at once, because another
// process could soon take over.
func TestLeaseTakenSlowly(t *testing.T) {
	for slow, lost := range map[time.Duration]bool{0: false, 6 * time.Second: false, 7 * time.Second: true, time.Minute: true} {
		synctest.Test(t, func(t *testing.T) {
			l, err := Take(t.Context(), &fakeRow{delay: slow, answer: func(context.Context) (bool, error) { return true, nil }}, slog.New(slog.DiscardHandler))
			if err != nil || l.Epoch != 1 || l.Catalog != "films" {
				t.Fatalf("Take returned the lease %+v and error %v, want epoch 1 and the library id films", l, err)
			}
			select {
			case <-l.Lost():
				if !lost {
					t.Errorf("the lease counts as lost, although taking it took only %v", slow)
				}
			default:
				if lost || l.Left() != Duration-slow {
					t.Errorf(
						"taking the lease took %v, and the lease is not lost and lasts for another %v; want it lost if taking it took more than 6.5 s, and otherwise 8 s minus the time that taking it took",
						slow, l.Left())
				}
			}
			if err := l.Close(); err != nil {
				t.Error(err)
			}
		})
	}
}

// A leader that cannot renew its lease stops at least a second before another process can take
// over. After a long suspension, or when the clock jumps minutes ahead, the leader stops within
// half a second. It does not stop because of short failures of the database.
func TestLeaseIsKeptOrLostInTime(t *testing.T) {
	type answer = func(context.Context) (bool, error)
	well := func(context.Context) (bool, error) { return true, nil }
	taken := func(context.Context) (bool, error) { return false, nil }
	away := func(context.Context) (bool, error) { return false, errors.New("connection refused") }
	mute := func(ctx context.Context) (bool, error) { <-ctx.Done(); return false, ctx.Err() }
	const s = time.Second
	for name, c := range map[string]struct {
		answer     answer        // how the database answers renewals of the lease during its failure, which begins after 20 s
		life       time.Duration // how long the database's failure lasts
		step       time.Duration // by how much the wall clock jumps when the database's failure begins
		lost, last time.Duration // earliest and latest time after the beginning of the failure at which the lease may be lost; last 0 = it must not be lost
	}{
		"no failure":                           {answer: well},
		"another process leads":                {answer: taken, life: time.Hour, last: RenewInterval + checkInterval},
		"the database is unreachable":          {answer: away, life: time.Hour, lost: 4 * s, last: 7 * s},
		"the database does not respond":        {answer: mute, life: time.Hour, lost: 4 * s, last: 7 * s},
		"unreachable for 4 s":                  {answer: away, life: 4 * s},
		"no response for 3 s":                  {answer: mute, life: 3 * s},
		"suspended for a minute":               {answer: taken, life: time.Hour, step: time.Minute, last: checkInterval},
		"the clock is set back":                {answer: well, step: -5 * time.Minute},
		"clock set back, database unreachable": {answer: away, life: time.Hour, step: -5 * time.Minute, lost: 4 * s, last: 7 * s},
		"the clock is set 5 min ahead":         {answer: well, step: 5 * time.Minute, last: checkInterval},
		"the clock is set 1 s ahead":           {answer: well, step: s},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				fault := time.Now().Add(20 * s)
				l, r := New(1, ""), &fakeRow{}
				r.answer = func(ctx context.Context) (bool, error) {
					if d := time.Since(fault); d >= 0 && d < c.life {
						return c.answer(ctx)
					}
					return true, nil
				}
				l.wall = func() time.Time {
					if now := time.Now(); now.Before(fault) {
						return now
					} else {
						return now.Add(c.step)
					}
				}
				l.startRenewing(r, l.now(), slog.New(slog.DiscardHandler))
				time.Sleep(time.Until(fault) - time.Millisecond)
				if n := r.renewals.Load(); n != 9 {
					t.Errorf("the lease was renewed %d times in 20 s, want 9", n)
				}
				select {
				case <-l.lost:
					if d := time.Since(fault); c.last == 0 || d < c.lost || d > c.last {
						t.Errorf("the lease was lost %v after the failure began, want %v to %v (0s to 0s = not at all)", d, c.lost, c.last)
					}
				case <-time.After(time.Minute):
					if c.last != 0 {
						t.Error("the leader kept its lease for a minute after the failure began, want that it notices the loss of the lease")
					}
				}
				if err := l.Close(); err != nil || r.resigned.Load() != 1 {
					t.Errorf("Resign was called %d times, want 1, and Close returned error %v", r.resigned.Load(), err)
				}
				ended := r.renewals.Load()
				time.Sleep(time.Minute)
				if n := r.renewals.Load() - ended; n > 0 {
					t.Errorf("the lease was renewed %d times after Close, want 0", n)
				}
			})
		})
	}
}
