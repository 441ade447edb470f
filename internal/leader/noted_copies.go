package leader

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	// After each update of the notes the leader pauses for notePause, plus notePausePerPost for each kept post, to limit the load.
	notePause, notePausePerPost = time.Second / 2, 20 * time.Microsecond
	// noteInterval is the longest time between two updates of the notes.
	noteInterval = time.Minute
	// lastNoteTimeout is the timeout of the final update when the leader stops.
	lastNoteTimeout = time.Second
)

// loadNotes loads the notes (the catalog's record of which machine keeps which chunks) into the inventory, so that copies
// on absent machines count too. It must run before any part decides whether a file is lost.
func loadNotes(ctx context.Context, db *catalog.DB, index *inventory.Index) error {
	notes, err := db.Keeps.Notes(ctx)
	if err != nil {
		return err
	}
	removed, err := db.Nodes.Removed(ctx)
	if err != nil {
		return err
	}
	index.SetNotes(notes)
	for _, r := range removed {
		index.Forget(r.Node)
	}
	// Ignore the error, so that a full disk does not prevent this node from leading. noteCopies retries the update.
	_ = updateNotes(ctx, db, index)
	return nil
}

func updateNotes(ctx context.Context, db *catalog.DB, index *inventory.Index) error {
	return index.UpdateNotes(func(before, after []inventory.Note) error { return db.Keeps.ReplaceNotes(ctx, before, after) })
}

// noteCopies keeps the catalog's notes in sync with what the nodes report about their disks, until ctx ends.
func (l *Leader) noteCopies(ctx context.Context) {
	var doubt string
	for pause := time.Duration(0); sleep.For(ctx, pause) == nil; {
		before := doubt
		if doubt = l.Current().Backups.Status().Doubt; doubt != "" && before == "" {
			l.o.Inventory.DoubtNotes()
		}
		changed := l.o.Inventory.Changed()
		if err := updateNotes(ctx, l.DB, l.o.Inventory); err != nil && ctx.Err() == nil {
			pause = noteInterval / 6
			l.o.Log.Warn("noting where copies are failed, retrying", "retry_in", pause, "err", err)
			continue
		}
		pause = notePause
		for _, n := range l.o.Inventory.Notes() {
			pause += time.Duration(len(n.Kept)) * notePausePerPost
		}
		select {
		case <-changed:
		case <-time.After(noteInterval):
		case <-ctx.Done():
		}
	}
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastNoteTimeout)
	defer cancel()
	_ = updateNotes(last, l.DB, l.o.Inventory) // best effort: it fails if another node leads already
}
