package telegram

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/gotd/td/tg"
	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// This file has the steps of Pool.CheckLive that send a file as films and backups are sent.

const (
	liveLargeSize = maxSmallUpload + 1<<20
	// liveUploadTime is the time limit for the large file. That is enough for 0.4 Mbit/s.
	liveUploadTime = 4 * time.Minute
)

// LiveFile is the large test file. Download is Pool.Fetch for it, and ignores the post in the id of a chunk.
type LiveFile struct {
	Content  []byte
	Download func(context.Context, teleplay.Want, teleplay.Sink) error
}

// uploadLarge sends the large file through upload lanes. It repeats a part only after a flood wait.
func (c *liveCheck) uploadLarge(ctx context.Context, b liveBot) (partedFile, error) {
	f, lanes := partedFile{id: rand.Int64(), name: "TelePlay test file.bin", size: liveLargeSize}, &uploadLanes{client: b.botClient}
	if ctx.Err() != nil {
		return f, ctx.Err()
	}
	parts := slices.Collect(slices.Chunk(liveContent(liveLargeSize), teleplay.UploadPartSize)) // nil = Telegram has the part
	limited, cancel := context.WithTimeout(ctx, liveUploadTime)
	defer cancel()
	began := time.Now()
	err := c.call(limited, b, "upload.saveBigFilePart", func() error {
		g, sending := errgroup.WithContext(limited)
		for i, part := range parts {
			if part == nil {
				continue
			}
			g.Go(func() error {
				turn, err := lanes.admit(sending, f, len(part))
				if err == nil {
					err = lanes.send(sending, turn, newPartMessage(f.request(i, part)))
				}
				if err == nil {
					parts[i] = nil
				}
				return err
			})
		}
		return g.Wait()
	})
	used := 1
	lanes.update(func() {
		used = max(used, len(lanes.lanes))
		lanes.keep(0)
	})
	if errors.Is(err, context.DeadlineExceeded) {
		err = liveFault(fmt.Sprintf("needs more than %v for %s", liveUploadTime, teleplay.FormatSize(f.size)))
	} else if err == nil {
		c.ok("lanes", "%s has uploaded %s at %s; number of connections: %d", b.label, teleplay.FormatSize(f.size), rateText(f.size, time.Since(began)), used)
	}
	return f, err
}

// replace puts the large file into the post, as backups do, and has it played.
func (c *liveCheck) replace(ctx context.Context, b liveBot, id int32, f partedFile) error {
	if err := c.write(ctx, b, "messages.editMessage", func() error {
		_, err := b.api().MessagesEditMessage(ctx, &tg.MessagesEditMessageRequest{
			Peer: peerOf(b.channel), ID: int(id), Message: teleplay.LiveCheckHeading, Media: tgconv.AsDocument(f.input(), f.name, "")})
		return err
	}); err != nil {
		return err
	}
	post, err := c.readPost(ctx, b, id)
	switch {
	case err != nil:
		return err
	case post == nil || tgconv.MediaOf(post) == nil:
		return errpolicy.ErrNoFile
	case tgconv.MediaOf(post).Size != f.size:
		return liveFault("finds a file of another size afterwards")
	}
	c.ok("replace", "%s has replaced the file of the post", b.label)
	at := b.connector.newPost(id)
	at.document = tgconv.MediaOf(post).Document // so no bot uses its reference to the small file
	c.play(LiveFile{liveContent(liveLargeSize), func(ctx context.Context, w teleplay.Want, s teleplay.Sink) error {
		return c.pool.fetchFrom(ctx, at, w, s)
	}})
	return nil
}
