package anychannel

import (
	"context"
	"slices"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
)

// Sources implements repost.Telegram.Read.
func (r *Reader) Sources(ctx context.Context, channel int64, ids []int32) (map[int32]repost.Source, error) {
	var list []tg.MessageClass
	for page := range slices.Chunk(ids, r.NextTurn().IDs) {
		r.AwaitTurn(ctx, len(page))
		r.Yield(ctx)
		err := r.call(ctx, "read the files of a channel", channel, func(ctx context.Context, c Client) error {
			found, _, err := c.Messages(ctx, page)
			list = append(list, found...)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	sources := map[int32]repost.Source{}
	for _, m := range tgconv.SortedMessages(list) {
		post, exists := tgconv.PostOf(m)
		f, err := tgconv.FileOf(m)
		if !exists || err != nil {
			continue
		}
		note, _ := post.Note()
		s := repost.Source{Set: note.Segment.Set, Post: post}
		s.ID, s.DC = f.ID, f.DC
		switch at := f.Location.(type) {
		case *tg.InputPhotoFileLocation:
			s.AccessHash, s.Reference, s.Photo = at.AccessHash, at.FileReference, true
		case *tg.InputDocumentFileLocation:
			s.AccessHash, s.Reference = at.AccessHash, at.FileReference
		}
		sources[post.Message] = s
	}
	return sources, nil
}
