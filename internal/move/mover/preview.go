package mover

import (
	"context"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Preview says what a move to a channel would do now. It asks Telegram only which channels answer, and not for each post.
func (m *Mover) Preview(ctx context.Context, channel int64) (p move.Preview, err error) {
	if p.Title, err = m.o.CheckChannel(ctx, channel); err != nil {
		return p, err
	}
	storage, err := m.o.Catalog.Storage(ctx)
	if err != nil || storage.Current() == channel {
		return p, err
	}
	refused, err := m.refusedOf(ctx, channelsOf(storage))
	if err != nil {
		return p, err
	}
	refused = append(refused, m.o.Refusing()...)
	ids, err := m.o.Catalog.Stored(ctx)
	if err != nil {
		return p, err
	}
	isRefused := func(s teleplay.Segment) bool {
		return slices.Contains(refused, storage.Locate(s.Message, s.Address).Channel)
	}
	for batch := range slices.Chunk(ids, batchSize) {
		files, err := m.o.Catalog.Files(ctx, batch)
		if err != nil {
			return p, err
		}
		for _, f := range files {
			var needed []teleplay.Segment
			if slices.ContainsFunc(f.Posts(), isRefused) {
				needed = f.Posts()
			} else if !f.Missing.IsZero() {
				if needed, err = m.missingPosts(ctx, f); err != nil {
					return p, err
				}
			}
			switch {
			case needed == nil:
				count(&p.Reposted, f.Size)
			case m.isAtHome(f, needed):
				count(&p.FromHome, f.Size)
			case f.Deleted.IsZero():
				count(&p.Lost, f.Size)
			}
		}
	}
	return p, nil
}

func count(a *move.Amount, size int64) { a.Files, a.Bytes = a.Files+1, a.Bytes+size }

func channelsOf(s posts.Storage) []int64 { return append([]int64{s.First}, s.Later...) }

// refusedOf returns those of the channels that Telegram does not let the bot read.
func (m *Mover) refusedOf(ctx context.Context, channels []int64) (refused []int64, _ error) {
	for _, channel := range channels {
		if _, err := m.o.Telegram.Read(ctx, channel, []int32{1}); errors.Is(err, attach.ErrNoAccess) {
			refused = append(refused, channel)
		} else if err != nil {
			return nil, err
		}
	}
	return refused, nil
}
