package convert

import (
	"context"
	"io"
	"log/slog"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"

	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/seekable"
)

// leaveWait limits how long Leave waits for the end of processes, and for other nodes.
const leaveWait = 3 * time.Second

// maxPlaylist limits the bytes of all queries in a playlist. The client chooses the query, and each URI repeats it.
const maxPlaylist = 32 << 20

type jobKey struct {
	file    seekable.Key
	version playback.Version
	beside  string // see Request.besideKey
}

func (r Request) job() jobKey {
	return jobKey{seekable.KeyOf(r.File), r.Version.Stored(), r.besideKey()}
}

// jobs are all jobs of this node.
type jobs struct {
	pictures   func() int // the most runs that convert a picture
	countsLoad bool       // false = the operator has chosen that number, so the cost of each picture does not matter
	machine    func() playback.Machine
	budget     Memory
	memory     *semaphore.Weighted // each process holds its share of budget.Spare
	log        *slog.Logger
	running    sync.WaitGroup // the goroutines of the runs

	mu       sync.Mutex // also guards all jobs with their viewers and runs, and the store
	byKey    map[jobKey]*job
	store    *store
	counts   Counts
	draining bool
}

// fromJob answers a request for a playlist, an init section or a fragment.
func fromJob(ctx context.Context, s *source, r Request) (_ Response, err error) {
	all := s.service.jobs
	f, output := all.filmOf(r.job())
	if f == nil {
		if f, err = s.service.newFilm(s, ctx); err != nil {
			return Response{}, err
		}
		output = f.Output() + r.besideKey()
	}
	n := r.Number
	if r.Kind != Fragment || n == AtTime {
		n = f.FragmentAt(r.Time)
	}
	switch {
	case r.Output != "" && r.Output != output:
		return Response{}, ErrOutputChanged
	case n < 0 || n >= f.Fragments():
		return Response{}, errNoFragment
	case r.Kind == Playlist && len(r.Query) > maxPlaylist/f.Fragments():
		return Response{}, errLongQuery
	}
	response, err := all.serve(ctx, &waiter{source: s, fragment: n}, f, output)
	if err == errSongsBusy {
		response, err = all.serveSong(ctx, s, n, f, output)
	} else if HasCode(err, ErrBusy) && r.Kind != Fragment && all.waitForOwnRun(ctx, r.person()) {
		response, err = all.serve(ctx, &waiter{source: s, fragment: n}, f, output)
	}
	if err == nil && r.Kind == Playlist {
		query := "output=" + output
		if r.Query != "" {
			query = r.Query + "&" + query
		}
		response = response.withBytes(f.Playlist(query, r.Version.TS))
	}
	if fragment, ok := response.Body.(openFragment); ok && (r.Version.TS || r.Version.FromZero) {
		body, size, err := repack(f, r.Version, n, fragment.init, io.NewSectionReader(fragment, 0, response.Size))
		if err != nil {
			_ = fragment.Close()
			return Response{}, err
		}
		response.Body, response.Size = readCloser{body, fragment.Close}, size
	}
	response.Output, response.Number, response.Start, response.Segments = output, n, f.Start(n), f.Fragments()
	return response, err
}

// repack returns stored fragment n in the form of a version with TS or FromZero.
func repack(f film, v playback.Version, n int, init []byte, stored *io.SectionReader) (_ io.Reader, size int64, err error) {
	if v.TS {
		return f.TS(n, init, stored)
	}
	return f.FromZero(init, stored)
}

// filmOf returns nil if there is no such job.
func (all *jobs) filmOf(key jobKey) (_ film, output string) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if j := all.byKey[key]; j != nil {
		return j.film, j.output
	}
	return nil, ""
}

// serve adds the viewer of a request to its job, which it begins if necessary, and waits for the answer.
func (all *jobs) serve(ctx context.Context, w *waiter, f film, output string) (Response, error) {
	r := w.request
	all.mu.Lock()
	defer all.mu.Unlock()
	if err := ctx.Err(); err != nil {
		return Response{}, err
	}
	if err := all.limitViewers(r); err != nil {
		return Response{}, err
	}
	j := all.byKey[r.job()]
	switch {
	case j == nil && all.draining:
		return Response{}, errStopping
	case j == nil:
		j = &job{all: all, key: r.job(), file: r.File.ID, film: f, output: output, fragments: map[int]*fragment{}, changed: make(chan struct{})}
		all.byKey[j.key] = j
	case j.output != output: // the trial of the encoders has ended between two requests
		return Response{}, ErrOutputChanged
	}
	if r.Kind == Playlist { // the player has chosen another version
		all.removeViewers(errAbandoned, func(v *viewer) bool { return v.name == r.Viewer && v.job != j && v.job.key.file == j.key.file })
	}
	v := j.join(w)
	response, err := v.wait(ctx, w)
	if err = w.service.explain(ctx, r, err); isNodesFault(err) { // the viewer may continue on another node
		all.removeViewers(err, func(other *viewer) bool { return other == v })
	}
	return response, err
}

// viewers returns the viewers of all jobs. The caller holds jobs.mu.
func (all *jobs) viewers() (list []*viewer) {
	for _, j := range all.byKey {
		list = append(list, j.viewers...)
	}
	return list
}

// removeViewers fails the requests of the chosen viewers with err, and ends the runs and jobs that only they need.
// It returns the runs of their jobs that are ending. The caller holds jobs.mu.
func (all *jobs) removeViewers(err error, chosen func(*viewer) bool) (ending []*run) {
	for _, v := range all.viewers() {
		if !chosen(v) {
			continue
		}
		j := v.job
		v.fail(err)
		v.idle.Stop()
		j.viewers = slices.DeleteFunc(j.viewers, func(other *viewer) bool { return other == v })
		j.update()
		ending = append(ending, j.ending...)
		if len(j.viewers) == 0 {
			delete(all.byKey, j.key)
			for n := range j.fragments {
				j.removeFragment(n)
			}
		}
	}
	return ending
}

// leave removes a viewer from all jobs, and waits until the processes that only it has needed have ended.
func (all *jobs) leave(ctx context.Context, name string) {
	all.mu.Lock()
	ending := all.removeViewers(errAbandoned, func(v *viewer) bool { return v.name == name })
	all.mu.Unlock()
	waitFor(ctx, ending)
}

func (all *jobs) drain() {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.draining = true
}

func (all *jobs) close() {
	all.mu.Lock()
	all.draining = true
	all.removeViewers(errStopping, func(*viewer) bool { return true })
	all.mu.Unlock()
	all.running.Wait()
}

// claim says why a node should get a request. A larger claim wins.
type claim int

const (
	noClaim claim = iota
	hasJob
	hasViewer // the viewer has joined the job on this node
)

func (all *jobs) claim(r Request) claim {
	all.mu.Lock()
	defer all.mu.Unlock()
	switch j := all.byKey[r.job()]; {
	case j != nil && j.viewer(r.Viewer) != nil:
		return hasViewer
	case j != nil && !all.draining:
		return hasJob
	}
	return noClaim
}
