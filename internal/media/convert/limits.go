package convert

import (
	"context"
	"slices"
	"time"
)

// These limits count the runs on one node. Options.Pictures limits those that convert a picture. Songs have as many
// places as copied pictures, and take none from films.
const (
	maxCopies    = 12 // runs that copy the picture; each needs a few percent of a core
	maxPerPerson = 4
	maxPerGuests = 2 // for all public links of one person; all guests together get half of the places
	// maxViewers limits the players of one person, or of the guests of one person. Most of them need no run.
	maxViewers = 32
	// quietTime is how long all viewers of a run must have made no request before another viewer gets its place.
	// A player that plays asks every few seconds.
	quietTime = 20 * time.Second
	// stopWait is how long a start waits for the end of the same person's last film. The two requests may arrive in any order.
	stopWait = time.Second
)

// person is a user, or all guests of a user.
type person struct {
	user  int32
	guest bool
}

func (r Request) person() person { return person{r.User, r.Guest} }

func (j *job) convertsPicture() bool { return j.key.version.Height != 0 }

// runs returns the runs of all jobs. The caller holds jobs.mu.
func (all *jobs) runs() (list []*run) {
	for _, j := range all.byKey {
		list = append(list, j.runs...)
	}
	return list
}

// onlyFor reports whether ok is true for all viewers of the run.
func (r *run) onlyFor(ok func(*viewer) bool) bool {
	return !slices.ContainsFunc(r.viewers, func(v *viewer) bool { return !ok(v) })
}

// makeRoom returns an error if a further run for v would exceed a limit. It stops the run of a paused or vanished
// player if that helps. Otherwise a user's start stops a run that only guests use.
// The caller holds jobs.mu.
func (all *jobs) makeRoom(v *viewer) error {
	places := maxCopies
	if v.job.convertsPicture() {
		places = all.pictures()
	}
	song := v.job.key.version.IsSong()
	alike := func(r *run) bool { return r.job.convertsPicture() == v.job.convertsPicture() }
	own := func(r *run) bool { return r.onlyFor(func(other *viewer) bool { return other.person == v.person }) }
	ofGuests := func(r *run) bool { return alike(r) && r.onlyFor(func(other *viewer) bool { return other.guest }) }
	type limit struct {
		most   int
		counts func(*run) bool
		err    error
	}
	limits := []limit{{maxPerPerson, own, errPersonBusy}}
	if v.guest {
		limits = []limit{{maxPerGuests, own, errGuestsBusy}, {(places + 1) / 2, ofGuests, errGuestsBusy}}
	}
	for _, l := range append(limits, limit{places, alike, ErrBusy}) {
		runs := slices.DeleteFunc(all.runs(), func(r *run) bool { return r.job.key.version.IsSong() != song || !l.counts(r) })
		if len(runs) < l.most {
			continue
		}
		i := slices.IndexFunc(runs, func(r *run) bool { return r.onlyFor((*viewer).isQuiet) })
		if i < 0 && !v.guest {
			i = slices.IndexFunc(runs, ofGuests)
		}
		if i < 0 && song {
			return errSongsBusy
		} else if i < 0 {
			all.counts.Refused++
			return l.err
		}
		runs[i].stop()
		runs[i].job.update()
	}
	return all.makeBudget(v)
}

// waitForOwnRun reports whether a run that only this person uses ends within stopWait. It takes jobs.mu itself.
func (all *jobs) waitForOwnRun(ctx context.Context, p person) bool {
	ctx, cancel := context.WithTimeout(ctx, stopWait)
	defer cancel()
	all.mu.Lock()
	own := slices.DeleteFunc(all.runs(), func(r *run) bool { return !r.onlyFor(func(v *viewer) bool { return v.person == p }) })
	all.mu.Unlock()
	if len(own) == 0 {
		return false
	}
	for _, r := range own {
		defer context.AfterFunc(r.ctx, cancel)()
	}
	<-ctx.Done()
	return slices.ContainsFunc(own, func(r *run) bool { return r.ctx.Err() != nil })
}

func (v *viewer) isQuiet() bool {
	quiet := time.Since(v.seen)
	return len(v.waiting) == 0 && (quiet >= quietTime || (quiet >= songQuietTime && v.job.key.version.IsSong()))
}

// limitViewers makes room for the viewer of a request: it removes the same person's viewer whose last request is
// the oldest. The caller holds jobs.mu.
func (all *jobs) limitViewers(r Request) error {
	if j := all.byKey[r.job()]; j != nil && j.viewer(r.Viewer) != nil {
		return nil
	}
	own := slices.DeleteFunc(all.viewers(), func(v *viewer) bool { return v.person != r.person() })
	if len(own) < maxViewers {
		return nil
	}
	if own = slices.DeleteFunc(own, func(v *viewer) bool { return len(v.waiting) > 0 }); len(own) == 0 {
		all.counts.Refused++
		return errPersonBusy
	}
	oldest := slices.MinFunc(own, func(a, b *viewer) int { return a.seen.Compare(b.seen) })
	all.removeViewers(errAbandoned, func(v *viewer) bool { return v == oldest })
	return nil
}
