package mover

import (
	"context"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/internal/move"
)

// postSettles is how long Telegram may still carry out a request for a post whose response did not arrive.
const postSettles = 2 * time.Minute

// end tidies up after a round. If no file is left, it ends the move with a backup.
func (w *worker) end(ctx context.Context) error {
	s, err := w.o.Catalog.Status(ctx)
	if err == nil && s.State == move.Moving {
		// People may have joined or separated files meanwhile.
		if err = w.o.Catalog.Refresh(ctx); err != nil {
			return err
		}
		left := s.Left
		if s, err = w.o.Catalog.Status(ctx); s.Left > left {
			w.dueAt(time.Now())
		}
	}
	if err != nil {
		return err
	}
	if err := w.deleteStrays(ctx); err != nil || s.State != move.Moving || s.Left > 0 {
		return err
	}
	if err := w.o.BackUp(ctx); err != nil {
		return err
	}
	admins, err := w.o.Admins(ctx)
	if err != nil {
		return err
	}
	w.o.Log.Info("the library has moved to its new storage channel", "moved", s.Moved, "lost", s.Lost)
	return w.o.Catalog.End(ctx, admins, endText(s))
}

// deleteStrays has the posts deleted whose files were deleted or replaced before they got them.
func (w *worker) deleteStrays(ctx context.Context) error {
	drafts, err := w.o.Catalog.StrayDrafts(ctx)
	for _, d := range drafts {
		if w.strays[d.Random].IsZero() {
			w.strays[d.Random] = time.Now()
		}
		settled, asked := w.strays[d.Random].Add(postSettles), time.Now()
		post, err := w.find(ctx, d)
		if err != nil {
			return err
		}
		if post.Message == 0 && asked.Before(settled) {
			w.dueAt(settled)
			continue
		}
		if err := w.o.Catalog.DropDraft(ctx, post); err != nil {
			return err
		}
		delete(w.strays, d.Random)
	}
	return err
}

func endText(s move.Status) string {
	text := fmt.Sprintf("The library has moved to its new storage channel, and has a backup there. "+
		"Your recovery key stays valid. Write down the id of the new channel beside it: %d\n\nMoved files: %d", s.Channel, s.Moved)
	if s.Lost > 0 {
		text += fmt.Sprintf("\nLost files: %d\n\nThese are neither in the old channel nor at home. The Server page lists them. "+
			"To get them back, start the nodes that are switched off, or run \"teleplay upload\" with their originals.", s.Lost)
	}
	return text
}
