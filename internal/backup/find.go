package backup

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// NewestPost returns a number that no id of a post of the channel exceeds. Bots cannot ask for the highest id. Only if
// Telegram makes the bot wait for the bound, NewestPost makes a post and deletes it.
func NewestPost(ctx context.Context, channel Channel) (int32, error) {
	if bound, err := channel.PostIDBound(ctx); floodWait(err) == 0 {
		return bound, err
	}
	id, err := channel.WriteText(ctx, 0, "TelePlay is reading this channel. You can delete this post.")
	if err == nil {
		_, _ = channel.Delete(ctx, []int32{id}) // the post does no harm if it stays
	}
	return id, err
}

// Find returns the copies of the key's library, newest first, and the id of their list. If the list is not the
// pinned post, Find reads the channel from the newest post downwards until it meets the list, and calls
// progress with the number of posts that it has read.
func Find(ctx context.Context, channel Channel, key Key, progress func(done, all int32)) (copies []Copy, listID int32, err error) {
	pinned, err := channel.PinnedPost(ctx)
	if err != nil {
		return nil, 0, err
	}
	posts, err := readByID(ctx, channel, []int32{pinned})
	if err != nil {
		return nil, 0, err
	}
	l := listIn(posts, key.library())
	if copies, err = readCopies(ctx, channel, l.copies, key); err != nil || len(copies) > 0 {
		return copies, l.Message, err
	}
	newest, err := NewestPost(ctx, channel)
	if err != nil {
		return nil, 0, err
	}
	var ids []int32
	for last := newest; last > 0; last -= postsPerRequest {
		if posts, err = readRange(ctx, channel, max(1, last-postsPerRequest+1), last); err != nil {
			return nil, 0, err
		}
		ids = append(ids, idsOf(copiesIn(posts, key.library()))...)
		if l = listIn(posts, key.library()); l.Message != 0 {
			if copies, err = readCopies(ctx, channel, slices.Concat(ids, l.copies), key); err != nil || len(copies) > 0 {
				return copies, l.Message, err
			}
		}
		progress(newest-last, newest)
	}
	copies, err = readCopies(ctx, channel, ids, key)
	return copies, 0, err
}

// readCopies returns the copies of the key's library in the posts with these ids, newest first.
func readCopies(ctx context.Context, channel Channel, ids []int32, key Key) ([]Copy, error) {
	posts, err := readByID(ctx, channel, ids)
	return copiesIn(posts, key.library()), err
}

// readRange returns the posts from the id first to the id last, at most postsPerRequest.
func readRange(ctx context.Context, channel Channel, first, last int32) ([]teleplay.Post, error) {
	var ids []int32
	for id := first; id <= last; id++ {
		ids = append(ids, id)
	}
	return channel.Posts(ctx, ids)
}
