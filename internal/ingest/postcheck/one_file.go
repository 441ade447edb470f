package postcheck

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// CheckFile reads the posts of one file now, and reports whether the file is whole. Otherwise it has the file marked as
// missing. It reads posts that seem gone twice, so one wrong answer of Telegram marks no file.
func (c *Checker) CheckFile(ctx context.Context, f teleplay.File) (whole bool, err error) {
	whole = true
	for segments := range slices.Chunk(f.Posts(), postsPerRequest) {
		ids := teleplay.PostNumbers(segments)
		_, posts, err := c.read(ctx, ids)
		if err == nil && !hasAll(posts, segments) {
			_, posts, err = c.read(ctx, ids)
		}
		if err != nil {
			return false, err
		}
		if !hasAll(posts, segments) {
			whole, err = false, c.catalog.MarkMissing(ctx, ids, posts)
		}
		if err != nil {
			return false, err
		}
	}
	return whole, nil
}

func hasAll(posts []teleplay.Post, segments []teleplay.Segment) bool {
	return !slices.ContainsFunc(segments, func(s teleplay.Segment) bool {
		return !slices.ContainsFunc(posts, func(p teleplay.Post) bool {
			return p.Message == s.Message && p.Media != nil && (p.Media.Document == s.Document || p.Media.Document == 0 || s.Document == 0)
		})
	})
}
