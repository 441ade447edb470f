package ingest

import (
	"cmp"
	"context"
	"errors"
	"io"
	"time"

	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Photos makes the thumbnail of each photo that has none after the job Thumbnails: a HEIC, a very large photo, or one
// that an older version could not read. It is not a part of that job, so that Telegram's thumbnails do not wait for vips.
type Photos struct {
	Thumbnails Thumbnails  // all its fields are required
	HasVips    func() bool // whether a node has vips
	Programs   Programs
	// Scale returns a small JPEG, or no bytes if no node has vips.
	Scale   func(ctx context.Context, f teleplay.File) ([]byte, error)
	Catalog interface { // catalog.DB.Frames
		Wanted(ctx context.Context, file int32) (bool, error)
	}
}

func (p Photos) Job() Job {
	return Job{
		Name: "photo", Version: 2, Kinds: []teleplay.FileKind{teleplay.Image}, Timeout: 5 * time.Minute, Run: p.run,
		Limited: func() bool { return !p.HasVips() }, Programs: p.Programs,
	}
}

func (p Photos) run(ctx context.Context, f teleplay.File) (string, error) {
	wanted, err := p.Catalog.Wanted(ctx, f.ID)
	if err == nil && !wanted && f.ThumbETag != "" && f.MIME == "image/png" { // older versions did not turn the thumbnail of a PNG
		var head []byte
		head, err = readHead(ctx, p.Thumbnails.Skim, f)
		wanted = thumbnail.IsTurned(head)
	}
	if err != nil || !wanted {
		return "", err
	}
	thumb, err := p.make(ctx, f)
	if err != nil {
		return "", err
	}
	return "", p.Thumbnails.Store(ctx, f.ID, thumb)
}

// LocalThumbnails makes the thumbnails of photos whose bytes this node has.
type LocalThumbnails struct {
	// Scale returns a small JPEG, or no bytes if this node has no vips.
	Scale func(ctx context.Context, photo *io.SectionReader) ([]byte, error)
}

// Make makes a thumbnail in the same ways as the job Photos. It leaves a photo that needs vips to that job if this
// node has no vips, because another node may have it.
func (l LocalThumbnails) Make(ctx context.Context, f teleplay.File, content *io.SectionReader) (teleplay.Thumb, error) {
	return Photos{
		Scale: func(ctx context.Context, _ teleplay.File) ([]byte, error) { return l.Scale(ctx, content) },
		Thumbnails: Thumbnails{
			Skim: func(context.Context, teleplay.File, int) *seekable.File { return seekable.New(f, content.ReadAt) },
			ReadFile: func(context.Context, teleplay.File) ([]byte, error) {
				b := make([]byte, content.Size())
				_, err := content.ReadAt(b, 0)
				return b, err
			},
		},
	}.makeSharp(ctx, f)
}

// makeSharp tries the preview in a raw photo, the node's own decoders, and vips. Without vips it fails with ErrLimited.
func (p Photos) makeSharp(ctx context.Context, f teleplay.File) (thumb teleplay.Thumb, err error) {
	if filetype.IsRawPhoto(f.Name) {
		r := p.Thumbnails.Skim(ctx, f, thumbnail.MaxRawPreview+maxPhotoBytes)
		if thumb, err = thumbnail.FromPhoto(ctx, thumbnail.RawPreview(r.SectionReader, goodPreviewSide)); err == nil || r.Err() != nil {
			return thumb, r.Err()
		}
	} else if thumbnail.IsPhoto(f) {
		if thumb, err = p.Thumbnails.fromPhoto(ctx, f); !errors.Is(err, teleplay.ErrInvalid) {
			return thumb, err
		}
	}
	scaled, err := p.Scale(ctx, f)
	if err != nil || len(scaled) == 0 {
		return thumb, cmp.Or(err, ErrLimited)
	}
	return thumbnail.FromFrame(ctx, scaled)
}

// make takes a preview of any size if the photo itself cannot be read.
func (p Photos) make(ctx context.Context, f teleplay.File) (teleplay.Thumb, error) {
	thumb, failure := p.makeSharp(ctx, f)
	if !errors.Is(failure, ErrLimited) && !errors.Is(failure, teleplay.ErrInvalid) {
		return thumb, failure
	}
	head, err := readHead(ctx, p.Thumbnails.Skim, f)
	if err != nil {
		return teleplay.Thumb{}, err
	}
	if thumb, err := thumbnail.FromPreview(ctx, head, 1); err == nil {
		return thumb, nil
	}
	return teleplay.Thumb{}, failure
}
