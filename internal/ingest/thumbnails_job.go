package ingest

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// photoTimeout is how long the download of a photo may take, and also how long decoding it may take.
const photoTimeout = time.Minute

// goodPreviewSide is the size in pixels from which the preview in a photo is as sharp as Telegram's thumbnails.
const goodPreviewSide = 320

// Thumbnails downloads the thumbnail of a file. If Telegram has no usable one, it makes one of a photo, and
// other files are shown without one.
type Thumbnails struct {
	Download func(ctx context.Context, message int32) ([]byte, error)
	ReadFile func(ctx context.Context, f teleplay.File) ([]byte, error)
	// Skim lets the job use the preview in a photo, and so download only its beginning.
	Skim  func(ctx context.Context, f teleplay.File, limit int) *seekable.File
	Store func(ctx context.Context, file int32, t teleplay.Thumb) error
}

// Job names no kinds, because the catalog asks for each thumbnail: see teleplay.Upload.Thumb.
func (t Thumbnails) Job() Job {
	return Job{
		Name: "thumbnail", Version: 1, Timeout: 3 * photoTimeout, Run: t.run,
		GiveUp: func(ctx context.Context, f teleplay.File) error { return t.Store(ctx, f.ID, teleplay.Thumb{}) }, // apps may now send one
	}
}

func (t Thumbnails) run(ctx context.Context, f teleplay.File) (_ string, err error) {
	var thumb teleplay.Thumb
	thumb.Bytes, err = downloadThumb(ctx, t.Download, f)
	if errors.Is(err, teleplay.ErrUnavailable) || errors.Is(err, context.DeadlineExceeded) || ctx.Err() != nil {
		return "", errors.Join(err, ctx.Err())
	}
	if len(thumb.Bytes) == 0 && thumbnail.IsPhoto(f) {
		if thumb, err = t.fromPhoto(ctx, f); err != nil {
			return "", err
		}
	}
	if err != nil {
		return "", errors.Join(teleplay.ErrInvalid, err) // Telegram will refuse again
	}
	return "", t.Store(ctx, f.ID, thumb)
}

func downloadThumb(ctx context.Context, download func(context.Context, int32) ([]byte, error), f teleplay.File) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	return download(ctx, f.Message)
}

func (t Thumbnails) fromPhoto(ctx context.Context, f teleplay.File) (thumb teleplay.Thumb, err error) {
	download, cancel := context.WithTimeout(ctx, photoTimeout)
	defer cancel()
	if f.Size > 4*thumbnail.HeadSize {
		head, err := readHead(download, t.Skim, f)
		if err != nil {
			return thumb, err
		}
		if thumb, err := thumbnail.FromPreview(ctx, head, goodPreviewSide); err == nil {
			return thumb, nil
		}
	}
	photo, err := t.ReadFile(download, f)
	if err != nil {
		return thumb, err
	}
	decode, cancel := context.WithTimeout(ctx, photoTimeout)
	defer cancel()
	if thumb, err = thumbnail.FromPhoto(decode, photo); err != nil {
		err = errors.Join(teleplay.ErrInvalid, err)
	}
	return thumb, err
}

// readHead downloads the part of a photo that has its EXIF data.
func readHead(ctx context.Context, skim func(context.Context, teleplay.File, int) *seekable.File, f teleplay.File) ([]byte, error) {
	r, head := skim(ctx, f, maxPhotoBytes), make([]byte, thumbnail.HeadSize)
	n, _ := r.ReadAt(head, 0)
	return head[:n], r.Err()
}
