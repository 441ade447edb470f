package uploader

import (
	"context"
	"path"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/uploader/originals"
)

const (
	// A file is sent when it has not changed for shortQuiet, or for longQuiet if the command has seen it change.
	shortQuiet, longQuiet = 5 * time.Second, 20 * time.Second
	// A file that has changed soon after it was sent waits for twice its writer's pause, but at most for longestQuiet.
	// Otherwise a watch would send a log or a slow download again after each pause.
	longestQuiet = 5 * time.Minute
	// With --watch, the pause before a failed file is tried again doubles from firstRetry to lastRetry.
	firstRetry, lastRetry = time.Minute, time.Hour
)

// entry is the state of one file during a run. Only one goroutine at a time works on an entry.
type entry struct {
	originals.File
	seen      time.Time     // when this version was first seen
	quiet     time.Duration // how long it must stay unchanged; 0 = no other version was seen before
	sent      bool          // true = this version was sent
	ended     bool          // true = this version was sent, skipped or has failed
	retryAt   time.Time     // when a failed file is tried again; zero = never
	retryWait time.Duration
	verified  *task // the last task for which this version was read back; nil = none
}

// observe takes the version that the file has now.
func (e *entry) observe(f originals.File) {
	if f == e.File {
		return
	}
	quiet := e.quiet
	if pause := time.Duration(f.Modified - e.Modified); e.sent && pause < longestQuiet {
		quiet = min(2*max(pause, 0), longestQuiet)
	} else if e.ended {
		quiet = 0
	}
	*e = entry{File: f, seen: time.Now(), quiet: max(quiet, longQuiet)}
}

// untilReady returns how long the file must stay as it is before it is sent. Its date can only shorten the first
// wait, because the clock of a network drive may be wrong.
func (e *entry) untilReady() time.Duration {
	if e.quiet > 0 {
		return e.quiet - time.Since(e.seen)
	}
	return shortQuiet - max(time.Since(e.seen), e.Age())
}

// failed lets a watch try the file again later.
func (e *entry) failed() {
	e.retryWait = sleep.NextBackoff(e.retryWait, firstRetry, lastRetry)
	e.ended, e.retryAt = true, time.Now().Add(e.retryWait)
}

// collection has an entry for each file of the last search, in the order of the search.
type collection []*entry

// update returns the collection for a new search. It keeps the entries of the files that are still there.
func (c collection) update(files []originals.File) collection {
	known := slicesx.ByKey(c, func(e *entry) string { return e.Path })
	next := make(collection, len(files))
	for i, f := range files {
		e := known[f.Path]
		if e == nil {
			e = &entry{File: f, seen: time.Now()}
		}
		e.observe(f)
		if !e.retryAt.IsZero() && !time.Now().Before(e.retryAt) {
			e.ended, e.retryAt = false, time.Time{}
		}
		next[i] = e
	}
	return next
}

// reopenChanged opens the entries whose files have changed since they were sent, and reports whether there are any.
func (c collection) reopenChanged(ctx context.Context) (changed bool) {
	for _, e := range c {
		if !e.sent || ctx.Err() != nil {
			continue
		}
		if now, err := e.Current(); err == nil && now != e.File {
			e.observe(now)
			changed = true
		}
	}
	return changed
}

// ready returns the entries that need not wait, neither for their own writers nor for that of an NFO file in or above their folder.
func (c collection) ready() (ready collection) {
	waiting := map[string]bool{} // the folders of such NFO files
	for _, e := range c {
		if originals.IsNFO(e.Source) && e.untilReady() > 0 {
			waiting[path.Dir(e.Source)] = true
		}
	}
	for _, e := range c {
		waits := e.untilReady() > 0
		for dir := e.Source; !waits && len(waiting) > 0 && dir != "."; waits = waiting[dir] {
			dir = path.Dir(dir)
		}
		if !waits {
			ready = append(ready, e)
		}
	}
	return ready
}

// open returns the entries that have not ended.
func (c collection) open() collection {
	return slicesx.Filter(c, func(e *entry) bool { return !e.ended })
}
