package readback

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// chunksAhead is how many chunks of a file are on their way.
	chunksAhead = 8
	// shortestPause is the pause after a temporary failure that asks for no longer one.
	shortestPause = 2 * time.Second
)

// Proof returns a text that says that the posts of a file had this hash. It no longer fits when the file has got other posts.
func Proof(f teleplay.File, hash string) string {
	return fingerprint.SumOf(fmt.Appendln(nil, hash, f.Posts())).Checksum()
}

// read stores the hash of a file, or has it marked as missing. It adds the bytes that it has read to count.
func (r *Reader) read(ctx context.Context, f teleplay.File, count *atomic.Int64) (proof string, _ error) {
	if whole, err := r.o.Check(ctx, f); err != nil || !whole {
		return "", err
	}
	hash, err := r.download(ctx, f, count)
	if err != nil {
		return "", err
	}
	before, err := r.o.SetHash(ctx, f, hash)
	if err == nil && before != "" && before != hash {
		r.o.Log.Warn("Telegram has other bytes of a file than were uploaded", "file", f.ID)
	}
	return Proof(f, hash), err
}

// download returns the hash of a file's posts.
func (r *Reader) download(ctx context.Context, f teleplay.File, count *atomic.Int64) (string, error) {
	var hasher fingerprint.Hasher
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(chunksAhead)
	hashed := make(chan struct{}) // closed when all earlier chunks are in the hasher
	close(hashed)
	for c := range f.Chunks(teleplay.Range{Length: f.Size}) {
		if ctx.Err() != nil {
			group.Go(ctx.Err)
			break
		}
		earlier, this := hashed, make(chan struct{})
		hashed = this
		group.Go(func() error {
			bytes, err := r.fetch(ctx, c)
			if err != nil {
				return err
			}
			select {
			case <-earlier:
			case <-ctx.Done():
				return ctx.Err()
			}
			hasher.Write(bytes)
			count.Add(int64(len(bytes)))
			close(this)
			return nil
		})
	}
	err := group.Wait()
	return hasher.Hash(), err
}

// fetch repeats the download of a chunk after temporary failures until ctx ends.
func (r *Reader) fetch(ctx context.Context, c teleplay.FileChunk) ([]byte, error) {
	for {
		bytes, err := seekable.Download(ctx, r.o.Telegram, teleplay.Want{ID: c.ID, Size: c.Size, Urgency: teleplay.Fill}, c.Size)
		if !errors.Is(err, teleplay.ErrUnavailable) && !errors.Is(err, context.DeadlineExceeded) {
			return bytes, err
		}
		pause := max(shortestPause, teleplay.RetryAfter(err))
		if err := sleep.For(ctx, pause); err != nil {
			return nil, err
		}
	}
}
