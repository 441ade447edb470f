package convert

import (
	"slices"
)

// job makes one version of one film. It exists as long as it has viewers.
type job struct {
	all    *jobs
	key    jobKey
	file   int32 // the id of the first viewer's file
	film   film
	output string // film.Output

	// jobs.mu guards the other fields, and the callers of all methods hold it.
	init      []byte // nil until a run has made it
	fragments map[int]*fragment
	viewers   []*viewer
	runs      []*run        // those that a viewer needs
	ending    []*run        // those that were stopped, until their process has ended
	changed   chan struct{} // closed and replaced by update
}

// viewer returns nil if the job has no viewer with this name.
func (j *job) viewer(name string) *viewer {
	if i := slices.IndexFunc(j.viewers, func(v *viewer) bool { return v.name == name }); i >= 0 {
		return j.viewers[i]
	}
	return nil
}

// update must follow each change of the job. It gives each viewer the run that makes the viewer's first missing
// fragment soonest, stops the runs that nobody needs, and wakes all who wait. It starts no run, because only a
// request can be told that there is no room for one.
func (j *job) update() {
	for _, r := range j.runs {
		r.viewers = nil
	}
	for _, v := range j.viewers {
		missing := v.position
		for j.fragments[missing] != nil {
			missing++
		}
		v.run = nil
		for _, r := range j.runs {
			// A new run needs about the time of one fragment before it reaches its first one.
			if (r.next == missing || r.next+1 == missing) && missing < j.film.Fragments() && (v.run == nil || r.next > v.run.next) {
				v.run = r
			}
		}
		if v.run != nil {
			v.run.viewers = append(v.run.viewers, v)
		}
	}
	for _, r := range slices.Clone(j.runs) {
		if len(r.viewers) == 0 {
			r.stop()
		}
	}
	close(j.changed)
	j.changed = make(chan struct{})
}

// wait releases jobs.mu until the job changes or done is closed.
func (j *job) wait(done <-chan struct{}) {
	changed := j.changed
	j.all.mu.Unlock()
	defer j.all.mu.Lock()
	select {
	case <-changed:
	case <-done:
	}
}

func (j *job) removeFragment(n int) {
	j.all.store.remove(j.fragments[n])
	delete(j.fragments, n)
}
