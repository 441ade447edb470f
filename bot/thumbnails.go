package bot

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/thumbnail"
)

const (
	// photoTimeout is how long the download of a photo may take, and also how long decoding it may take.
	photoTimeout = time.Minute
	// maxPhotoTries is how often the bot tries to download a photo. Then the photo gets no thumbnail.
	maxPhotoTries = 5
)

// fetchThumbnails downloads the missing thumbnails of files. If Telegram has no usable thumbnail, the
// bot makes one of a photo, and other files are shown without one. A failed download does not delay the
// others.
func (b *Bot) fetchThumbnails(ctx context.Context) (bool, error) {
	due, err := b.o.Library.ThumbsDue(ctx, outboxBatch)
	if err != nil {
		return false, err
	}
	var failed error
	for _, f := range due {
		t, err := b.fetchThumbnail(ctx, f)
		if err == nil && t.Bytes == nil && b.canMakeThumbnail(f) {
			t, err = b.makeThumbnail(ctx, f)
		}
		if err == nil {
			err = b.o.Library.SetThumb(ctx, f.ID, t)
			if errors.Is(err, teleplay.ErrInvalid) { // SetThumb returns ErrInvalid if the thumbnail is too large
				err = b.o.Library.SetThumb(ctx, f.ID, teleplay.Thumb{})
			}
		}
		if err != nil && !errors.Is(err, teleplay.ErrNotFound) {
			failed = err
		}
	}
	return len(due) == outboxBatch && failed == nil, failed
}

// fetchThumbnail downloads the thumbnail of a file. It returns an empty Thumb if Telegram has no
// usable one, and an error only if a later attempt may succeed.
func (b *Bot) fetchThumbnail(ctx context.Context, f teleplay.File) (teleplay.Thumb, error) {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	body, err := b.o.Thumbs.Thumb(ctx, f.Message)
	if err != nil && isTemporary(err) {
		return teleplay.Thumb{}, err
	}
	if err != nil {
		b.o.Log.Info("thumbnail of a file cannot be downloaded", "file", f.ID, "err", err)
		return teleplay.Thumb{}, nil
	}
	if len(body) == 0 {
		return teleplay.Thumb{}, nil
	}
	sum := sha256.Sum256(body)
	return teleplay.Thumb{ETag: hex.EncodeToString(sum[:8]), Bytes: body}, nil
}

func (b *Bot) canMakeThumbnail(f teleplay.File) bool {
	return b.o.ReadFile != nil && thumbnail.IsPhoto(f)
}

// makeThumbnail downloads a photo and makes its thumbnail. It returns an empty Thumb if that is not
// possible, and an error only if the bot should try again later.
func (b *Bot) makeThumbnail(ctx context.Context, f teleplay.File) (t teleplay.Thumb, err error) {
	download, cancel := context.WithTimeout(ctx, photoTimeout)
	defer cancel()
	photo, err := b.o.ReadFile(download, f)
	if b.photoTries[f.ID]++; err != nil && isTemporary(err) && b.photoTries[f.ID] < maxPhotoTries {
		return t, err
	}
	delete(b.photoTries, f.ID)
	if err == nil {
		decode, cancel := context.WithTimeout(ctx, photoTimeout)
		defer cancel()
		t, err = thumbnail.FromPhoto(decode, photo)
	}
	if err != nil && ctx.Err() == nil {
		b.o.Log.Info("thumbnail of a photo cannot be made", "file", f.ID, "err", err)
	}
	return t, ctx.Err()
}
