package leader

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	// The leader compares the notes with the disks after each change, and then pauses. So that stays a small part of its work.
	notePause, notePausePerPost = time.Second / 2, 20 * time.Microsecond
	// noteInterval is the longest time between two comparisons.
	noteInterval = time.Minute
	// lastNoteTimeout is how long a leader that stops waits for the database.
	lastNoteTimeout = time.Second
)

// loadNotes lets the inventory count what the catalog has noted. No part that judges a file may run before.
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
	_ = updateNotes(ctx, db, index) // noteCopies tries again, and a full disk must not keep the node from leading
	return nil
}

func updateNotes(ctx context.Context, db *catalog.DB, index *inventory.Index) error {
	return index.UpdateNotes(func(before, after []inventory.Note) error { return db.Keeps.ReplaceNotes(ctx, before, after) })
}

// noteCopies runs until ctx ends.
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
	_ = updateNotes(last, l.DB, l.o.Inventory) // it fails if another node leads already
}
