package machines

import (
	"context"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	postsPerQuestion = 100
	// A question is asked maxTries times. After so many questions without an answer in a row, Telegram counts as down.
	maxTries = 3
	// The pause after a failure is Telegram's, at least shortestPause. One above longestPause is not awaited.
	shortestPause, longestPause = 2 * time.Second, 15 * time.Minute
)

// unconfirmed returns those of the posts that Telegram may not give again.
func (s *Service) unconfirmed(ctx context.Context, keys []posts.Key) (held []posts.Key) {
	failures := 0
	for batch := range slices.Chunk(keys, postsPerQuestion) {
		var free []posts.Key
		for try := 0; try < maxTries && failures < maxTries*maxTries; try++ {
			answer, err := s.o.Releasable(ctx, batch)
			if err == nil {
				free, failures = answer, 0
				break
			}
			failures++
			pause := max(shortestPause, teleplay.RetryAfter(err))
			if pause > longestPause || sleep.For(ctx, pause) != nil {
				failures = maxTries * maxTries
			}
		}
		held = append(held, slices.DeleteFunc(slices.Clone(batch), func(key posts.Key) bool { return slices.Contains(free, key) })...)
	}
	return held
}
