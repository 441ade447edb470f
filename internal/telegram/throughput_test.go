package telegram_test

import (
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestReadAheadThroughput: read-ahead downloads at 97 % or more of the combined rate of all
// connections to Telegram.
func TestReadAheadThroughput(t *testing.T) {
	needs.NoRaceDetector(t)
	for name, c := range testVariants(map[string]struct{ helpers, lanes int }{"2x4": {2, 4}, "4x1": {4, 1}}, "2x4") {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newMemoryTelegram(t, fake.Options{Bots: c.helpers + 1, Network: benchNetwork})
				const chunks = 160
				message := w.storeFiles(syntheticFile(1, chunks*mib))[0]
				o := w.options(w.keys(c.helpers + 1))
				o.Lanes, o.MaxLanes = c.lanes, c.lanes
				p := telegram.NewPool(o, w.tokens(1, c.helpers+1))
				runInBackground(t, "pool", p.Run)
				time.Sleep(5 * time.Second)
				lanes := c.helpers * c.lanes
				next := make(chan uint16, chunks)
				for i := range uint16(chunks) {
					next <- i
				}
				close(next)
				var all sync.WaitGroup
				var read, half atomic.Int64
				var start time.Time
				for range 2 * lanes {
					all.Go(func() {
						for i := range next {
							f := newChunkSink(mib)
							if err := p.Fetch(t.Context(),
								teleplay.Want{ID: teleplay.ChunkID{Message: message, Index: i}, Size: mib, Urgency: teleplay.ReadAhead}, f); err != nil {
								t.Error(err)
							}
							if read.Add(1) == chunks/3 { // TCP slow start is over, so the measurement begins
								start = time.Now()
								half.Store(read.Load())
							} else if read.Load() == chunks*9/10 { // the measurement ends here, because soon some connections have nothing more to download
								rate := float64(read.Load()-half.Load()) * mib / time.Since(start).Seconds()
								share := rate / float64(lanes) / float64(benchNetwork.Rate)
								t.Logf("read-ahead downloads %.1f MB/s, which is %.3f of the rate of %d connections", rate/1e6, share, lanes)
								if share < 0.97 {
									t.Errorf("the throughput of read-ahead is only %.3f of the rate of all connections, want at least 0.97", share)
								}
							}
						}
					})
				}
				all.Wait()
			})
		})
	}
}
