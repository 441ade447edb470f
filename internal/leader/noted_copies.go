package leader

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	// To limit the load, the leader pauses each time it has recorded in the catalog which machine keeps which chunks.
	// The pause is notePause, plus notePausePerPost for each post that a machine keeps.
	notePause, notePausePerPost = time.Second / 2, 20 * time.Microsecond
	// noteInterval is how long noteCopies waits for a change on the nodes' disks before it updates the catalog anyway.
	noteInterval = time.Minute
	// lastNoteTimeout is the timeout of the last write to the catalog that noteCopies makes when the leader stops.
	lastNoteTimeout = time.Second
)

// loadNotes fills the inventory from the catalog, which records which machine keeps which chunks.
// It must run before anything decides whether a file is lost, because the inventory would otherwise miss the copies on machines that are offline.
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

// noteCopies records in the catalog which machine keeps which chunks. It updates that record from the nodes' reports until ctx ends.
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
	_ = updateNotes(last, l.DB, l.o.Inventory) // the error is ignored: this write fails if another node has already become the leader
}
