package backup

import (
	"context"
	"slices"
	"time"
)

const (
	dailyCopies, weeklyCopies = 7, 4
	nightHour                 = 3 // the daily copy is due at this hour of the machine's time zone
	// Another copy is due after bigChange changed files and folders, but at most once in changePause.
	bigChange   = 50
	changePause = 30 * time.Minute
	// A single urgent change makes a copy due, but at most once in urgentPause.
	urgentPause = 3 * time.Minute
	// A leader makes no copy by itself in its first startPause. It may be restarted again and again, or be a
	// second leader that has not noticed the first one yet.
	startPause = 5 * time.Minute
	retryPause = 15 * time.Minute // the wait after a copy has failed
	week       = 7*24*time.Hour - 2*time.Hour
)

// lastNight returns when the newest daily copy was due.
func lastNight(now time.Time) time.Time {
	night := time.Date(now.Year(), now.Month(), now.Day(), nightHour, 0, 0, 0, now.Location())
	if night.After(now) {
		return night.AddDate(0, 0, -1)
	}
	return night
}

// nextCopy decides the kind of a new copy and which post it replaces; Message 0 = it gets a new post. copies
// are the existing ones, newest first. The newest one is never replaced. Of several copies of one day the
// older ones go first, so that a busy day does not replace the copies of the days before it.
func nextCopy(copies []Copy, now time.Time) Copy {
	next := Copy{Made: now}
	weekly := slices.IndexFunc(copies, func(c Copy) bool { return c.weekly })
	next.weekly = weekly < 0 || now.Sub(copies[weekly].Made) >= week
	same := slices.DeleteFunc(slices.Clone(copies), func(c Copy) bool { return c.weekly != next.weekly })
	if (next.weekly && len(same) < weeklyCopies) || (!next.weekly && len(same) < dailyCopies) {
		return next
	}
	next.Message = same[len(same)-1].Message
	day := func(c Copy) string { return c.Made.In(now.Location()).Format(time.DateOnly) }
	for i := 1; i < len(same); i++ {
		if day(same[i]) == day(same[i-1]) {
			next.Message = same[i].Message
		}
	}
	return next
}

// saveChanges calls makeCopy, and records that the urgent changes from before it are in a copy.
func (s *Scheduler) saveChanges(ctx context.Context, makeCopy func() error) error {
	last, err := s.o.Catalog.UnsavedChanges(ctx)
	if err == nil {
		err = makeCopy()
	}
	if err != nil || last == 0 {
		return err
	}
	return s.o.Catalog.ChangesSaved(ctx, last)
}
