package uploader

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/uploader/console"
	"github.com/teleplay/teleplay/internal/uploader/originals"
)

const (
	// maxRepeated is how many of the files with a problem the summary names again.
	maxRepeated = 20
	// maxUnfinished is how many files it names that an error has kept from being tried.
	maxUnfinished = 1000
)

// outcome is how a file has ended without a problem.
type outcome int

const (
	sent       outcome = iota
	replaced           // sent in the place of an older file
	beside             // sent beside an older file with its source, because it counts as another file
	repaired           // sent in the place of a file whose post was gone
	decided            // it was in the library beside an older file, and a flag has said what to do
	present            // the library has it already
	verified           // present, and compared in full
	unverified         // present, but the library has no hash to compare it with
	moved              // counted besides one of these three: the original has another path now
	deleted            // somebody has deleted it in the library
	outcomes
)

// results counts files and bytes for the summary. Several goroutines may use it at once.
type results struct {
	mu              sync.Mutex
	files           [outcomes]int
	bytes           int64 // of the files that were sent
	litter, ignored int
	hidden          int
	problems        map[string]problem // by the path of the file or folder
}

// problem says why a file is missing in the library, or why it stays beside its earlier version.
type problem struct {
	reason    string
	undecided bool // true = the second
}

func (r *results) count(f originals.File, how outcome) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.files[how]++
	if how == sent || how == replaced || how == beside || how == repaired {
		r.bytes += f.Size
	}
	delete(r.problems, f.Path)
}

// addProblem reports whether the problem is new.
func (r *results) addProblem(path string, p problem) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	old := r.problems[path]
	r.problems[path] = p
	return old != p
}

// newSearch forgets the problems of the paths that a search no longer finds. It must be the first call.
func (r *results) newSearch(found originals.Found) {
	r.mu.Lock()
	defer r.mu.Unlock()
	kept := map[string]problem{}
	keep := func(path string) {
		if p, ok := r.problems[path]; ok {
			kept[path] = p
		}
	}
	for _, f := range found.Files {
		keep(f.Path)
	}
	for _, p := range found.Problems {
		keep(p.Path)
	}
	r.problems, r.litter, r.ignored, r.hidden = kept, found.Litter, found.Ignored, found.Hidden
}

// summarize prints the summary, and returns an error if a file is missing or needs a decision. open has the files that have
// not ended, which it names unless a person has interrupted the run.
func (r *results) summarize(d *console.Display, open collection, dryRun, interrupted bool, took time.Duration) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	line := func(n int, format string) {
		if n > 0 {
			d.Printf(format, console.Files(n))
		}
	}
	d.Printf("")
	n := r.files[sent] + r.files[replaced] + r.files[beside] + r.files[repaired]
	if dryRun {
		d.Printf("Would send: %s, %s", console.Files(n), teleplay.FormatSize(r.bytes))
	} else {
		d.Printf("Sent: %s, %s, in %s", console.Files(n), teleplay.FormatSize(r.bytes), console.Duration(took))
	}
	line(r.files[replaced], "Of these, in place of an older file: %s (--keep-both keeps the older files out of the trash)")
	line(r.files[beside], "Of these, beside an older file with the same path: %s (a run with --replace would have replaced it)")
	line(r.files[repaired], "Of these, because a post was gone: %s")
	line(r.files[decided], "Decided: %s")
	line(r.files[present]+r.files[verified]+r.files[unverified], "In the library already: %s")
	line(r.files[moved], "Of these, renamed or moved on this machine: %s")
	line(r.files[verified], "Of these, compared in full and equal: %s")
	line(r.files[unverified], "Of these, not compared in full, because the library has no hash: %s (--verify=telegram compares them)")
	line(r.files[deleted], "Skipped because they were deleted in the library: %s (--send-deleted sends them)")
	line(r.litter, "Left out as system files or unfinished downloads: %s")
	if r.hidden > 0 {
		d.Printf("Hidden files and folders left out: %d (name one as an argument to send it)", r.hidden)
	}
	line(r.ignored, "Left out by .ignore or .plexignore: %s")

	var unfinished, unsent, undecided []string
	for _, e := range open {
		if _, named := r.problems[e.Path]; !named {
			unfinished = append(unfinished, e.Path)
		}
	}
	for _, path := range slices.Sorted(maps.Keys(r.problems)) {
		if p := r.problems[path]; p.undecided {
			undecided = append(undecided, path+": "+p.reason)
		} else {
			unsent = append(unsent, path+": "+p.reason)
		}
	}
	line(len(unfinished), "Not finished: %s")
	if !interrupted {
		printList(d, unfinished, maxUnfinished, "")
	}
	line(len(unsent), "Not sent: %s")
	printList(d, unsent, maxRepeated, ", which are named above")
	line(len(undecided), "Both versions stay until you decide: %s (--replace removes the old one, --keep-both leaves both)")
	printList(d, undecided, maxRepeated, ", which are named above")
	if n := len(unfinished) + len(unsent); n > 0 {
		return fmt.Errorf("%s could not be sent", console.Files(n))
	} else if len(undecided) > 0 {
		return fmt.Errorf("decide about %s: look at both versions, then run the command with --replace or --keep-both", console.Files(len(undecided)))
	}
	return nil
}

func printList(d *console.Display, lines []string, most int, aboutRest string) {
	for _, line := range lines[:min(len(lines), most)] {
		d.Printf("  %s", line)
	}
	if len(lines) > most {
		d.Printf("  and %d more%s", len(lines)-most, aboutRest)
	}
}
