package convert

import (
	"context"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"github.com/teleplay/teleplay/internal/config/system"
)

// store is the directory with the fragments of all jobs. jobs.mu guards it.
type store struct {
	dir         string
	limit, used int64 // bytes, with those of incomplete fragments
	files       int   // the number of files that it has had; the last one has this name
}

// fragment is a file in the store. A response that has opened it can still read it after its removal.
type fragment struct {
	path string
	size int64
	used time.Time // when it was made or last asked for
}

// openFragment is the body of a response with a fragment.
type openFragment struct {
	*os.File
	init []byte // of its job
}

// openStore removes what an earlier process of this node has left.
func openStore(dir string, limit int64, log *slog.Logger) *store {
	if err := os.RemoveAll(dir); err != nil {
		log.Warn("the directory for converted films cannot be emptied", "err", err)
	}
	return &store{dir: dir, limit: limit}
}

func (s *store) remove(f *fragment) {
	_ = os.Remove(f.path) // if this fails, the next start of the node removes the file
	s.used -= f.size
}

// write stores all bytes of r, or none. It takes jobs.mu itself.
func (all *jobs) write(ctx context.Context, r io.Reader) (*fragment, error) {
	all.mu.Lock()
	all.store.files++
	s := &fragment{path: filepath.Join(all.store.dir, strconv.Itoa(all.store.files)+".m4s")}
	all.mu.Unlock()
	if err := os.MkdirAll(all.store.dir, 0o700); err != nil {
		return nil, err
	}
	file, err := os.OpenFile(s.path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, err
	}
	_, err = io.CopyBuffer(fragmentWriter{ctx, all, s, file}, r, make([]byte, 64<<10)) // a pipe holds so much
	closeErr := file.Close()
	if err == nil {
		err = closeErr
	}
	s.used = time.Now()
	if err == nil {
		return s, nil
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	all.store.remove(s)
	return nil, err
}

// fragmentWriter removes other fragments when the store or the disk is full.
type fragmentWriter struct {
	ctx      context.Context
	all      *jobs
	fragment *fragment
	file     *os.File
}

func (w fragmentWriter) Write(b []byte) (written int, err error) {
	if err = w.reserve(int64(len(b))); err != nil {
		return 0, err
	}
	for {
		n, err := w.file.Write(b[written:])
		written += n
		if !system.IsDiskFull(err) {
			return written, err
		}
		w.all.mu.Lock()
		freed := w.all.evict()
		w.all.mu.Unlock()
		if !freed {
			return written, err
		}
	}
}

func (w fragmentWriter) reserve(n int64) error {
	w.all.mu.Lock()
	defer w.all.mu.Unlock()
	s := w.all.store
	for s.used+n > s.limit {
		if w.ctx.Err() != nil || !w.all.evict() {
			return errTooLarge
		}
	}
	s.used, w.fragment.size = s.used+n, w.fragment.size+n
	return nil
}

// evict removes the fragment that was used longest ago, and one that a viewer needs soon only if there is no other.
// It returns false if requests wait for all fragments. The caller holds jobs.mu.
func (all *jobs) evict() bool {
	var from *job
	var number int
	var needed bool
	for _, j := range all.byKey {
		for n, s := range j.fragments {
			waited, soon := j.needs(n)
			if !waited && (from == nil || (needed && !soon) || (needed == soon && s.used.Before(from.fragments[number].used))) {
				from, number, needed = j, n, soon
			}
		}
	}
	if from != nil {
		from.removeFragment(number)
		from.update()
	}
	return from != nil
}

// needs reports whether a request waits for fragment n, and whether a viewer will ask for it soon.
func (j *job) needs(n int) (waited, soon bool) {
	for _, v := range j.viewers {
		waited = waited || slices.ContainsFunc(v.waiting, func(w *waiter) bool { return w.fragment == n })
		soon = soon || (n >= v.position && v.wants(n))
	}
	return waited, soon
}
