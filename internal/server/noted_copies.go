package server

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
)

// alarmCacheLost says that a cache has lost kept files.
const alarmCacheLost = "cache_lost"

const (
	// The leader compares the notes with the disks after each change, and then pauses. So that stays a small part of its work.
	notePause, notePausePerPost = time.Second / 2, 20 * time.Microsecond
	// noteInterval is the longest time between two comparisons.
	noteInterval = time.Minute
	// lastNoteTimeout is how long a leader that stops waits for the database.
	lastNoteTimeout = time.Second
)

// loadNotes lets the inventory count what the catalog has noted. No part that judges a file may run before.
func (l *LeaderTasks) loadNotes(ctx context.Context) error {
	notes, err := l.DB.Keeps.Notes(ctx)
	if err != nil {
		return err
	}
	removed, err := l.DB.Nodes.Removed(ctx)
	if err != nil {
		return err
	}
	l.o.Inventory.SetNotes(notes)
	for _, r := range removed {
		l.o.Inventory.Forget(r.Node)
	}
	_ = l.updateNotes(ctx) // noteCopies tries again, and a full disk must not keep the node from leading
	return nil
}

func (l *LeaderTasks) updateNotes(ctx context.Context) error {
	return l.o.Inventory.UpdateNotes(func(before, after []inventory.Note) error { return l.DB.Keeps.ReplaceNotes(ctx, before, after) })
}

// noteCopies runs until ctx ends.
func (l *LeaderTasks) noteCopies(ctx context.Context) {
	var doubt string
	for pause := time.Duration(0); sleep.For(ctx, pause) == nil; {
		before := doubt
		if doubt = l.Current().Backups.Status().Doubt; doubt != "" && before == "" {
			l.o.Inventory.DoubtNotes()
		}
		changed := l.o.Inventory.Changed()
		if err := l.updateNotes(ctx); err != nil && ctx.Err() == nil {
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
	_ = l.updateNotes(last) // it fails if another node leads already
}

// releasable implements keep.Options.Releasable.
func (l *LeaderTasks) releasable(ctx context.Context, keys []posts.Key) ([]posts.Key, error) {
	free, err := l.DB.Keeps.Releasable(ctx, keys)
	l.o.Inventory.ExpectRelease(free)
	return free, err
}

// lostCacheProblem returns the text of alarmCacheLost for the result of inventory.Index.Losses, or "".
func lostCacheProblem(missing, damaged []string) string {
	return strings.TrimSpace(textIf(len(missing) > 0, fmt.Sprintf(
		"A cache with kept files is missing: %s. Mount its disk or correct CACHE_DISK_DIR, and restart that node. "+
			"If the disk is mounted, this cache may lie under it, from a start without the disk: start so once more, and send the last copies again. "+
			"If the disk is lost, remove it from the machines under Settings, Server. ", strings.Join(missing, ", "))) +
		textIf(len(damaged) > 0, fmt.Sprintf(
			"Kept files have vanished from the cache of %s. TelePlay fetches again what Telegram still has. "+
				"Check that disk, and let no other program delete files in the cache.", strings.Join(damaged, ", "))))
}
