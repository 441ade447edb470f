package postcheck

import (
	"context"
	"math"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Sweep has all posts compared with their files now, because most have changed or some will expire. It does not block.
func (r *Rounds) Sweep() { sleep.Wake(r.hurry) }

func (r *Rounds) runSweeps(ctx context.Context) {
	for {
		select {
		case <-r.hurry:
			r.sweep(ctx)
		case <-ctx.Done():
			return
		}
	}
}

// sweep waits for no second opinion, because the survey was the first one.
func (r *Rounds) sweep(ctx context.Context) {
	next := int32(math.MinInt32)
	for pause := requestInterval; sleep.For(ctx, pause) == nil; {
		ids, err := r.library.PostsFrom(ctx, next, postsPerRequest)
		if err == nil {
			err = r.checker.check(ctx, ids)
		}
		switch {
		case err != nil:
			pause = max(minRecheck, teleplay.RetryAfter(err))
			r.checker.log.Debug("comparing all posts failed, retrying", "retry_in", pause, "err", err)
		case len(ids) < postsPerRequest:
			return
		default:
			next, pause = ids[len(ids)-1]+1, roundPause
		}
	}
}
