package mover

import (
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// rescue moves the surviving posts of a file that cannot move as a whole, so that they outlive their channel. Attached posts
// stay, because no file has both attached posts and others.
func (w *worker) rescue(ctx context.Context, f repost.File, found sources) error {
	if !f.Former || !slices.ContainsFunc(f.Posts(), func(s teleplay.Segment) bool {
		return found[s.Message].ID != 0 && !s.Address.Attached && s.Address.Channel != w.storage.Current()
	}) {
		return nil
	}
	err := w.moveSurvivors(ctx, f)
	if err == nil || isRefusal(err) { // a refusal must not keep the move from ending
		return nil
	}
	return cmp.Or(w.o.Catalog.Enqueue(ctx, f.ID), err) // the next round would skip a lost file
}

func (w *worker) moveSurvivors(ctx context.Context, f repost.File) error {
	found, err := w.readSources(ctx, f) // the references of the batch may be too old
	if err != nil {
		return err
	}
	p, err := w.plan(ctx, f, found)
	if err != nil {
		return err
	}
	p.steps = slices.DeleteFunc(p.steps, func(s step) bool { return found[s.Post].ID == 0 })
	made, err := w.postAll(ctx, p, nil)
	if err != nil {
		return err
	}
	return w.o.Catalog.Rescue(ctx, f.File, made)
}
