package telegram

import (
	"context"
	"sync"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/readpace"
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

func (b *botClient) readPace() *readpace.Pace { return &b.connector.Keys.pace }

// countingReads sends a request. If it reads posts, the pace learns of it and of its flood wait.
func (b *botClient) countingReads(ctx context.Context, next tg.Invoker, in bin.Encoder, out bin.Decoder) error {
	read, isRead := in.(*tg.ChannelsGetMessagesRequest)
	if !isRead {
		return next.Invoke(ctx, in, out)
	}
	b.readPace().Count(b.bot, len(read.ID))
	err := next.Invoke(ctx, in, out)
	if do := errpolicy.Decide(err); do.Kind == errpolicy.KindFlood {
		b.readPace().Slow(b.bot, do.Wait)
	}
	return err
}
