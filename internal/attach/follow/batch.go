package follow

import (
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxDistance is by how many ids two posts differ at most if one says something about the other.
const maxDistance = 100

// batchOf reads new, edited and deleted posts together with the stored posts around them. So a file reads the same
// in whichever order and in whichever batches the posts arrive.
func (s *Service) batchOf(ctx context.Context, c attach.Followed, posts []teleplay.Post, deleted []int32) (attach.Batch, error) {
	b := attach.Batch{Deleted: deleted}
	var all []teleplay.Update
	changed := slices.Clone(deleted)
	for _, p := range posts {
		if !s.isOwn(c, p) {
			p.Edited = false // there is only one version of each post here
			all, changed = append(all, p.Update), append(changed, p.Message)
		}
	}
	slices.Sort(changed)
	isChanged := func(u teleplay.Update) bool {
		_, found := slices.BinarySearch(changed, u.Message)
		return found
	}
	stored, err := s.o.Catalog.Posts(ctx, c.TelegramID, spansAround(changed, 2*maxDistance)) // neighbours have neighbours
	if err == nil {
		err = s.checkNotices(ctx, c.TelegramID, stored, all)
	}
	if err != nil {
		return b, err
	}
	all = append(all, slices.DeleteFunc(stored, isChanged)...)
	slices.SortFunc(all, func(a, b teleplay.Update) int { return cmp.Compare(a.Message, b.Message) })

	isNeighbour := map[int32]bool{}
	for _, id := range changed {
		for _, u := range around(all, id) {
			isNeighbour[u.Message] = true
		}
	}
	for _, u := range all {
		if isChanged(u) {
			b.Posts = append(b.Posts, read(u, around(all, u.Message), c.FolderName))
		} else if isNeighbour[u.Message] && hasFile(u) {
			b.Neighbours = append(b.Neighbours, read(u, around(all, u.Message), c.FolderName))
		}
	}
	return b, nil
}

func (s *Service) isOwn(c attach.Followed, p teleplay.Post) bool {
	return s.isStorage(c.TelegramID) && ingest.IsOwnPost(p)
}

// spansAround returns spans without overlaps that have all ids within a distance of these, which must be sorted.
func spansAround(ids []int32, distance int32) (spans []attach.Span) {
	for _, id := range ids {
		if n := len(spans); n > 0 && id-distance <= spans[n-1].Last {
			spans[n-1].Last = id + distance
		} else {
			spans = append(spans, attach.Span{First: id - distance, Last: id + distance})
		}
	}
	return spans
}

// around returns the post with an id, if it exists, between the posts that count for it.
func around(posts []teleplay.Update, id int32) []teleplay.Update {
	from := func(id int32) int {
		i, _ := slices.BinarySearchFunc(posts, id, func(u teleplay.Update, id int32) int { return cmp.Compare(u.Message, id) })
		return i
	}
	first := max(from(id)-ingest.NearbyPosts, from(id-maxDistance))
	end := min(from(id+1)+ingest.NearbyPosts, from(id+1+maxDistance))
	return posts[first:end:end]
}

// hasFile reports whether a post has a file for the library. Channels use animations as decoration.
func hasFile(u teleplay.Update) bool {
	return u.Media != nil && u.Media.Kind != teleplay.MediaAnimation && u.Media.Size > 0 && u.Media.Size <= teleplay.MaxFileSize
}

func read(u teleplay.Update, nearby []teleplay.Update, folder string) attach.Post {
	if !hasFile(u) {
		return attach.Post{Update: u}
	}
	file, details := ingest.AttachedUpload(u, nearby, folder)
	return attach.Post{Update: u, File: &file, Details: details}
}
