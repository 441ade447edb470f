package telegram

import (
	"context"

	"github.com/teleplay/teleplay/internal/move/repost"
)

// Reposts gives files that the library already has new posts in the storage channel.
func (u *Uploads) Reposts() repost.Telegram { return reposts{u} }

type reposts struct{ uploads *Uploads }

func (r reposts) Read(ctx context.Context, channel int64, messages []int32) (map[int32]repost.Source, error) {
	return r.uploads.bot.reader.Sources(ctx, channel, messages)
}

func (r reposts) Post(ctx context.Context, d repost.Draft, caption string) (int32, error) {
	post, err := r.uploads.postOrFind(ctx, d, caption)
	return post.Message, err
}

func (r reposts) Find(ctx context.Context, d repost.Draft) (int32, error) {
	post, err := r.uploads.findPost(ctx, d)
	return post.Message, err
}
