package uploader

import (
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/uploader/client"
	"github.com/teleplay/teleplay/internal/uploader/originals"
)

// announce ends a file that was sent or decided, or would be in a dry run, and prints its line. If a person must decide
// about a doubt, the file counts as a problem too.
func (r *run) announce(t *task, left doubt) {
	verb, how, remark := r.verb("Sent", "Would send"), sent, ""
	switch {
	case left.meansOtherFile():
		how, remark, left = beside, "; the old file stays, because "+left.Error(), ""
	case r.wish(t).Replace && left == "":
		verb, how, remark = r.verb("Replaced", "Would replace"), replaced, "; the old file goes to the trash"
		if r.limits.NoTrash {
			remark = "; the old file is deleted, because the server has no trash"
		}
		if kind, _ := teleplay.KindByName(t.Source); r.DryRun && !r.Replace && kind == teleplay.Video {
			remark += " if their lengths are close"
		}
	case t.IsTaken():
		remark = "; another person's file with this name stays"
	case t.isUndecided():
		verb, remark = r.verb("Kept", "Would keep"), "; the old file stays"
	case t.State == client.Changed || left != "":
		remark = "; the old file stays"
	case t.Missing:
		how, remark = repaired, "; its post was gone"
	}
	if t.isUndecided() {
		how = decided
	}
	r.display.Printf("%s %s (%s%s)", verb, t.Source, teleplay.FormatSize(t.Size), remark)
	r.end(t.entry, how)
	if left != "" {
		r.giveUp(t.entry, left)
	}
}

// announcePresent ends a file that the library has already.
func (r *run) announcePresent(t *task) {
	how := present
	if r.Verify != "" && !t.HasHash {
		how = unverified
	} else if r.Verify != "" {
		how = verified
	}
	r.end(t.entry, how)
	if t.moved {
		r.display.Printf("%s %s (it was %s)", r.verb("Moved", "Would move"), t.Source, t.about.MovedFrom)
		r.results.count(t.File, moved)
	}
}

func (r *run) verb(done, inDryRun string) string {
	if r.DryRun {
		return inDryRun
	}
	return done
}

func (r *run) end(e *entry, how outcome) {
	e.ended = true
	r.results.count(e.File, how)
}

// fail ends a file with an error. A file that has changed waits again instead, unless this is a dry run.
func (r *run) fail(e *entry, err error) {
	if errors.Is(err, originals.ErrChanged) && !r.DryRun {
		e.seen, e.quiet = time.Now(), max(e.quiet, longQuiet)
		return
	}
	r.giveUp(e, err)
}

func (r *run) giveUp(e *entry, err error) {
	e.failed()
	r.showProblem(e.Path, err)
}

// showProblem names a file that was not sent or needs a decision, unless it was named for the same reason before.
func (r *run) showProblem(path string, err error) {
	_, undecided := errors.AsType[doubt](err)
	switch isNew := r.results.addProblem(path, problem{err.Error(), undecided}); {
	case isNew && undecided:
		r.display.Printf("Both stay: %s: %v; decide with --replace or --keep-both", path, err)
	case isNew:
		r.display.Printf("Not sent: %s: %v", path, err)
	}
}
