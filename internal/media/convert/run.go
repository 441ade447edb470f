package convert

import (
	"context"
	"io"
	"slices"
)

// run makes the fragments of a job in order. It is the hls.Sink of its film.
type run struct {
	job    *job
	ctx    context.Context
	cancel context.CancelFunc
	ended  chan struct{} // closed when its process has ended

	// jobs.mu guards the other fields.
	next    int // the fragment that it is making, or that it has paused before
	made    int // the number of its complete fragments
	paused  bool
	viewers []*viewer
}

// start starts a run at fragment n. The caller holds jobs.mu.
func (j *job) start(s *source, n int) {
	r := &run{job: j, next: n, ended: make(chan struct{})}
	r.ctx, r.cancel = context.WithCancel(context.Background())
	replaced := slices.Clone(j.ending)
	j.runs = append(j.runs, r)
	j.update()
	j.all.running.Go(func() {
		defer close(r.ended)
		waitFor(r.ctx, replaced)                      // so quick seeks never have two processes
		err := j.all.memory.Acquire(r.ctx, j.share()) // after makeBudget, only short processes and ending runs can be in the way
		if err == nil {
			defer j.all.use(j.bytes())()
			j.all.count(&j.all.counts.Runs)
			err = j.film.run(r.ctx, s, n, r)
		}
		r.finish(err)
	})
}

func waitFor(ctx context.Context, runs []*run) {
	for _, r := range runs {
		select {
		case <-r.ended:
		case <-ctx.Done():
		}
	}
}

// stop frees the place of the run, and lets its process end. The caller holds jobs.mu.
func (r *run) stop() {
	j := r.job
	r.cancel()
	j.runs = slices.DeleteFunc(j.runs, func(other *run) bool { return other == r })
	j.ending = append(j.ending, r)
}

// finish is called when the process has ended. If a run fails after it has made fragments, the next request starts
// another one: the process may have been killed, or its input may have failed during a long pause.
func (r *run) finish(err error) {
	j := r.job
	j.all.mu.Lock()
	defer j.all.mu.Unlock()
	if r.ctx.Err() == nil {
		if err == nil { // it has not made the fragment that a viewer needs
			err = ErrDamaged
		}
		j.all.counts.Failed++
		j.all.log.Debug("a run of ffmpeg failed", "file", j.file, "segment", r.next, "err", err)
		if r.made == 0 {
			for _, v := range r.viewers {
				v.fail(err)
			}
		}
		r.stop()
	}
	j.ending = slices.DeleteFunc(j.ending, func(other *run) bool { return other == r })
	j.update()
}

// Init implements hls.Sink.
func (r *run) Init(b []byte) error {
	j := r.job
	j.all.mu.Lock()
	defer j.all.mu.Unlock()
	if j.init == nil {
		j.init = b
		j.update()
	}
	return nil
}

// Fragment implements hls.Sink. It returns only when a viewer wants the next fragment. ffmpeg pauses meanwhile, because
// nobody reads its output.
func (r *run) Fragment(n int, from io.Reader) error {
	j := r.job
	s, err := j.all.write(r.ctx, from)
	if err != nil {
		return err
	}
	j.all.mu.Lock()
	defer j.all.mu.Unlock()
	if r.ctx.Err() == nil && j.fragments[n] == nil {
		j.fragments[n] = s
		j.all.counts.Segments++
	} else {
		j.all.store.remove(s)
	}
	r.next, r.made, r.paused = n+1, r.made+1, true
	for j.update(); r.ctx.Err() == nil && !r.wanted(); {
		j.wait(r.ctx.Done())
	}
	r.paused = false
	return r.ctx.Err()
}

// wanted reports whether the run should make its next fragment. The fragments that all runs make ahead take about
// half of the directory at most. The caller holds jobs.mu.
func (r *run) wanted() bool {
	j := r.job
	share := j.all.store.limit / int64(2*len(j.all.runs()))
	return slices.ContainsFunc(r.viewers, func(v *viewer) bool {
		if !v.wants(r.next) {
			return false
		}
		var ahead int64
		for n := v.position; n < r.next; n++ {
			if s := j.fragments[n]; s != nil {
				ahead += s.size
			}
		}
		return ahead < share || r.next <= v.position
	})
}
