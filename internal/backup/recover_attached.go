package backup

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// peoplesPosts describes the files that people have posted themselves, among the posts from first to last.
type peoplesPosts struct {
	channel     Channel
	first, last int32
	posts       []teleplay.Post
	nearby      []teleplay.Update // nil = not read yet
}

// file returns the attached file of a post. The catalog completes its address and gives it a number.
func (pp *peoplesPosts) file(ctx context.Context, p teleplay.Post, owner int64) (teleplay.Recovered, error) {
	if pp.nearby == nil {
		if err := pp.readNearby(ctx); err != nil {
			return teleplay.Recovered{}, err
		}
	}
	u, _ := ingest.AttachedUpload(p.Update, pp.nearby, "")
	u.File.Address = posts.Address{Message: p.Message, Attached: true}
	return teleplay.Recovered{Upload: u, Owner: owner}, nil
}

// readNearby also reads the posts on both sides, because they may say what a file is.
func (pp *peoplesPosts) readNearby(ctx context.Context) error {
	var ids []int32
	for id := max(1, pp.first-ingest.NearbyPosts); id <= pp.last+ingest.NearbyPosts; id++ {
		if id < pp.first || id > pp.last {
			ids = append(ids, id)
		}
	}
	beside, err := pp.channel.Posts(ctx, ids)
	for _, p := range slices.DeleteFunc(slices.Concat(beside, pp.posts), ingest.IsOwnPost) {
		pp.nearby = append(pp.nearby, p.Update)
	}
	slices.SortFunc(pp.nearby, func(a, b teleplay.Update) int { return int(a.Message - b.Message) })
	return err
}

// markOnceAttached is for posts that have got their files.
func (r Recovery) markOnceAttached(ctx context.Context, page []teleplay.Post) error {
	var messages []int32
	for _, p := range page {
		if ingest.OriginOf(p).WasAttached {
			messages = append(messages, p.Message)
		}
	}
	if len(messages) > 0 {
		return r.Library.MarkOnceAttached(ctx, messages)
	}
	return nil
}
