package follow

import (
	"cmp"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/sleep"
)

// problemDelay is how long a step must fail until that is a problem. It is longer than a usual flood wait.
const problemDelay = 90 * time.Second

// failures are those of one kind of step in a row.
type failures struct {
	since, retry time.Time
	backoff      time.Duration
}

func (f *failures) add(demanded time.Duration) (wait time.Duration) {
	f.backoff = sleep.NextBackoff(f.backoff, minBackoff, glanceInterval)
	wait = max(f.backoff, min(demanded, glanceInterval)) // waitingTelegram obeys the rest, and another method may work by then
	f.since, f.retry = cmp.Or(f.since, time.Now()), time.Now().Add(wait)
	return wait
}

func (f *failures) haveLasted() bool { return !f.since.IsZero() && time.Since(f.since) >= problemDelay }

// notes is the part of a plan that other goroutines get a copy of.
type notes struct {
	looks, scans, catchUps failures
	skipped                int32 // a scan has skipped the ids up to this one
}

func (n notes) problem() attach.Problem {
	switch {
	case n.scans.haveLasted():
		return attach.ScanFailing
	case n.looks.haveLasted(), n.catchUps.haveLasted():
		return attach.NotFollowed
	}
	return ""
}

// Failing returns how many channels have a problem.
func (s *Service) Failing() (count int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, n := range s.notes {
		if n.problem() != "" {
			count++
		}
	}
	return count
}
