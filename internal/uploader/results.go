package uploader

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/uploader/originals"
	"github.com/teleplay/teleplay/internal/uploader/progress"
)

// maxRepeated is how many of the files that were not sent the summary names again.
const maxRepeated = 20

// outcome is how a file has ended without a problem.
type outcome int

const (
	sent     outcome = iota
	replaced         // sent in the place of an older file
	present          // the library has it already
	deleted          // somebody has deleted it in the library
	outcomes
)

// results counts files and bytes for the summary. Several goroutines may use it at once.
type results struct {
	mu       sync.Mutex
	files    [outcomes]int
	bytes    int64 // of the files that were sent
	litter   int
	problems map[string]string // why a file or folder is missing, by its path
}

func (r *results) count(f originals.File, how outcome) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.files[how]++
	if how == sent || how == replaced {
		r.bytes += f.Size
	}
	delete(r.problems, f.Path)
}

// addProblem reports whether the problem is new.
func (r *results) addProblem(path, reason string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	old := r.problems[path]
	r.problems[path] = reason
	return old != reason
}

// newSearch forgets the problems of the paths that a search no longer finds. It must be the first call.
func (r *results) newSearch(found originals.Found) {
	r.mu.Lock()
	defer r.mu.Unlock()
	kept := map[string]string{}
	keep := func(path string) {
		if reason, ok := r.problems[path]; ok {
			kept[path] = reason
		}
	}
	for _, f := range found.Files {
		keep(f.Path)
	}
	for _, p := range found.Problems {
		keep(p.Path)
	}
	r.problems, r.litter = kept, found.Litter
}

// summarize prints the summary, and returns an error if a file is missing. open has the files that have not ended.
func (r *results) summarize(d *progress.Display, open collection, dryRun bool, took time.Duration) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	line := func(n int, format string) {
		if n > 0 {
			d.Printf(format, progress.Files(n))
		}
	}
	d.Printf("")
	if n := r.files[sent] + r.files[replaced]; dryRun {
		d.Printf("Would send: %s, %s", progress.Files(n), teleplay.FormatSize(r.bytes))
	} else {
		d.Printf("Sent: %s, %s, in %s", progress.Files(n), teleplay.FormatSize(r.bytes), progress.Duration(took))
	}
	line(r.files[replaced], "Of these, in place of an older file: %s (--keep-both keeps the older files out of the trash)")
	line(r.files[present], "In the library already: %s")
	line(r.files[deleted], "Skipped because they were deleted in the library: %s (--send-deleted sends them)")
	line(r.litter, "Left out as system files or unfinished downloads: %s")
	open = slices.DeleteFunc(slices.Clone(open), func(e *entry) bool { return r.problems[e.Path] != "" })
	line(len(open), "Not finished: %s")
	line(len(r.problems), "Not sent: %s")
	for i, path := range slices.Sorted(maps.Keys(r.problems)) {
		if i == maxRepeated {
			d.Printf("  and %d more, which are named above", len(r.problems)-i)
			break
		}
		d.Printf("  %s: %s", path, r.problems[path])
	}
	if n := len(open) + len(r.problems); n > 0 {
		return fmt.Errorf("%s could not be sent", progress.Files(n))
	}
	return nil
}
