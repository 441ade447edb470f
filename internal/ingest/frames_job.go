package ingest

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Frames makes the thumbnail of each film that has none from one of its frames. It is not a part of Thumbnails,
// so that Telegram's thumbnails do not wait for ffmpeg.
type Frames struct {
	HasConverter func() bool // whether a node has ffmpeg
	Programs     Programs
	// Frame returns a JPEG, or no bytes if the film has no frame that is worth showing.
	Frame   func(ctx context.Context, f teleplay.File) ([]byte, error)
	Catalog interface { // catalog.DB.Frames
		Wanted(ctx context.Context, file int32) (bool, error)
		Store(ctx context.Context, file int32, t teleplay.Thumb) error
	}
}

func (fr Frames) Job() Job {
	return Job{
		Name: "frame", Version: 2, Kinds: []teleplay.FileKind{teleplay.Video}, Timeout: 5 * time.Minute, Run: fr.run,
		Limited: func() bool { return !fr.HasConverter() }, Programs: fr.Programs,
	}
}

func (fr Frames) run(ctx context.Context, f teleplay.File) (string, error) {
	if wanted, err := fr.Catalog.Wanted(ctx, f.ID); err != nil || !wanted {
		return "", err
	}
	if !fr.HasConverter() {
		return "", ErrLimited
	}
	frame, err := fr.Frame(ctx, f)
	if err != nil || len(frame) == 0 {
		return "", err
	}
	thumb, err := thumbnail.FromFrame(ctx, frame)
	if err != nil {
		return "", err
	}
	return "", fr.Catalog.Store(ctx, f.ID, thumb)
}
