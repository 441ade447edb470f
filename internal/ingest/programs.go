package ingest

import (
	"context"
	"slices"
)

// Programs lets a job try its failed tasks once more with each new program. The zero value repeats nothing.
type Programs struct {
	// IDs returns an id for the ffmpeg or vips of each node. It changes when that program is upgraded or replaced.
	IDs func() []uint32
	// RepeatFailed is catalog.DB.Frames.RepeatFailed.
	RepeatFailed func(ctx context.Context, job string, program uint32) error
}

// noteNewPrograms tells the catalog about the programs that this worker has not seen yet.
func (w *worker) noteNewPrograms(ctx context.Context) error {
	if w.Programs.IDs == nil {
		return nil
	}
	for _, id := range w.Programs.IDs() {
		if slices.Contains(w.seenPrograms, id) {
			continue
		}
		if err := w.Programs.RepeatFailed(ctx, w.Name, id); err != nil {
			return err
		}
		w.seenPrograms = append(w.seenPrograms, id)
	}
	return nil
}
