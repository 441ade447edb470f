package postcheck

import (
	"context"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// existingTimeout is short, because a person waits.
const existingTimeout = 5 * time.Second

// Existing returns those of the posts that Telegram shows now. It gives up at the first request that fails.
func (c *Checker) Existing(ctx context.Context, numbers []int32) (all []teleplay.Post) {
	var pause time.Duration
	for batch := range slices.Chunk(numbers, postsPerRequest) {
		if sleep.For(ctx, pause) != nil {
			break
		}
		ctx, cancel := context.WithTimeout(ctx, existingTimeout)
		_, found, err := c.read(ctx, batch)
		cancel()
		if err != nil {
			break
		}
		all, pause = append(all, found...), requestInterval
	}
	return all
}
