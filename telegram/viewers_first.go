package telegram

import (
	"context"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// A scan waits up to maxYield for the reads of downloads, and looks every yieldStep whether they have ended.
const maxYield, yieldStep = 2 * time.Second, 20 * time.Millisecond

// downloadReads counts for each bot the posts that it is reading for downloads. A scan lets them go first: its large
// request could cause a flood wait for them. It is a part of the KeyStore, which the MainBot and the Pool share.
type downloadReads struct {
	mu      sync.Mutex
	running map[int64]int
}

func (r *downloadReads) add(bot int64, n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.running == nil {
		r.running = map[int64]int{}
	}
	r.running[bot] += n
}

func (r *downloadReads) isReading(bot int64) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.running[bot] > 0
}

func (b *botClient) yieldToDownloads(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, maxYield)
	defer cancel()
	for ctx.Err() == nil && b.connector.Keys.reads.isReading(b.bot) {
		sleep.For(ctx, yieldStep)
	}
}
