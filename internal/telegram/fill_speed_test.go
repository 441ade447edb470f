package telegram_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

const narrowLine = 25_000_000 / 8

// TestFillRate: one bot fills at 20 MB/s on the profile bench, with whole chunks.
func TestFillRate(t *testing.T) {
	needs.NoRaceDetector(t)
	inBubble(t, fake.Options{Bots: 2, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		fill := w.startLoad(p, fillChunks, teleplay.Fill)
		first := fill.bytesIn(5 * time.Second)
		parts := p.Stats().Parts
		rate, s := fill.bytesIn(2*time.Second)/2, p.Stats()
		t.Logf("%d bytes in the first 5 s, then %d bytes/s with %d requests/s on %d lanes", first, rate, (s.Parts-parts)/2, s.Lanes)
		if first < 35e6 || rate < 20e6 || float64(s.Parts-parts)/2 > 1.2*float64(rate)/mib {
			t.Error("want at least 35 MB, then 20 MB/s with at most 1.2 requests for each MiB")
		}
	})
}

// slowestSeek fetches ten chunks as for a player, with about this pause before each. It returns the
// longest time until a first byte.
func slowestSeek(t *testing.T, p *telegram.Pool, film int32, pause time.Duration) (slowest time.Duration) {
	for i := range uint16(10) {
		time.Sleep(pause + time.Duration(i)*7*time.Millisecond)
		slowest = max(slowest, timedFetch(t, p, film, 20+i, teleplay.Urgent).first)
	}
	return slowest
}

// TestSeekDuringFilling compares the first byte of the slowest seek with and without filling. On the
// profile bench it takes at most 1.25 times as long. On a narrow line the seek also waits in a short queue.
func TestSeekDuringFilling(t *testing.T) {
	needs.NoRaceDetector(t)
	const idle, warm = 1200 * time.Millisecond, 200 * time.Millisecond
	for name, c := range testVariants(map[string]struct {
		pause     time.Duration
		otherNode bool
		line      int64
		most      float64 // times as long as without filling
		fillRate  float64 // least bytes a second
	}{
		"warm lanes":              {warm, false, 0, 1.25, 10e6},
		"idle lanes":              {idle, false, 0, 1.25, 10e6},
		"other node":              {warm, true, 0, 1.25, 10e6},
		"narrow line":             {idle, false, narrowLine, 1.75, 1e6},
		"narrow line, other node": {idle, true, narrowLine, 1.75, 1e6},
	}, "warm lanes") {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3, Network: withDownlink(c.line)}, func(t *testing.T, w *testTelegram) {
				filling, viewed := w.twoNodes(c.otherNode)
				film := w.warmFilm(viewed)
				alone := slowestSeek(t, viewed, film, c.pause)
				fill := w.startLoad(filling, fillChunks, teleplay.Fill)
				time.Sleep(3 * time.Second)
				began, before := time.Now(), fill.bytes.Load()
				beside := slowestSeek(t, viewed, film, c.pause)
				rate := float64(fill.bytes.Load()-before) / time.Since(began).Seconds()
				t.Logf("first byte after %v beside filling with %.0f bytes/s, and after %v without it", beside, rate, alone)
				if float64(beside) > c.most*float64(alone) || rate < c.fillRate {
					t.Errorf("want at most %v times as long, and at least %.0f bytes/s", c.most, c.fillRate)
				}
			})
		})
	}
}

// twoNodes starts the pool of a node that fills. viewed is the same pool, or that of another node with
// its own bot.
func (w *testTelegram) twoNodes(other bool) (filling, viewed *telegram.Pool) {
	filling = w.connectedPool(1, nil)
	if !other {
		return filling, filling
	}
	viewed = telegram.NewPool(w.options(w.keys(3)), w.tokens(2, 3))
	runInBackground(w.t, "pool of the other node", viewed.Run)
	time.Sleep(3 * time.Second)
	return filling, viewed
}

// playSteadily plays the first chunks of a film with a bitrate in bits a second, and returns how long
// the picture stood after the first chunk. The player has no buffer of its own, and its node reads two
// chunks ahead, which is a quarter of what a real node does.
func playSteadily(t *testing.T, p *telegram.Pool, film int32, bitrate int64, d time.Duration) (stood time.Duration) {
	chunkTime := time.Duration(8 * mib * int64(time.Second) / bitrate)
	ctx, stop := context.WithCancel(t.Context())
	var all sync.WaitGroup
	defer all.Wait()
	defer stop()
	timedFetch(t, p, film, 0, teleplay.Urgent)
	var ahead []chan struct{}
	for i := range int(d / chunkTime) {
		for len(ahead) < i+2 {
			done := make(chan struct{})
			ahead = append(ahead, done)
			w := teleplay.Want{ID: teleplay.ChunkID{Message: film, Index: uint16(len(ahead))}, Size: mib, Urgency: teleplay.ReadAhead}
			all.Go(func() {
				defer close(done)
				if err := p.Fetch(ctx, w, newChunkSink(mib)); err != nil && ctx.Err() == nil {
					t.Error(err)
				}
			})
			time.Sleep(time.Millisecond) // the pool gets the chunks in their order
		}
		time.Sleep(chunkTime)
		due := time.Now()
		<-ahead[i]
		stood += time.Since(due)
	}
	return stood
}

// TestFilmsOnSharedLine: on a line of 25 Mbit/s, films of 4.8 and 8 Mbit/s never stall during
// filling, and filling gets a good share of the rest.
func TestFilmsOnSharedLine(t *testing.T) {
	needs.NoRaceDetector(t)
	for name, otherNode := range map[string]bool{"same node": false, "other node": true} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3, Network: withDownlink(narrowLine)}, func(t *testing.T, w *testTelegram) {
				filling, viewed := w.twoNodes(otherNode)
				fill := w.startLoad(filling, fillChunks, teleplay.Fill)
				time.Sleep(2 * time.Second)
				alone := fill.bytesIn(4*time.Second) / 4
				const playTime = 15 * time.Second
				var all sync.WaitGroup
				for i, p := range []*telegram.Pool{filling, viewed} {
					bitrate := []int64{4_800_000, 8_000_000}[i]
					film := w.storeFiles(syntheticFile(1, filmSize))[0]
					all.Go(func() {
						if stood := playSteadily(t, p, film, bitrate, playTime); stood > 0 {
							t.Errorf("the film of %d bit/s stood for %v", bitrate, stood)
						}
					})
					time.Sleep(100 * ms) // so that the films begin in the same order in each run
				}
				beside := fill.bytesIn(playTime) / int64(playTime.Seconds())
				all.Wait()
				t.Logf("filling had %d bytes/s alone and %d beside the films", alone, beside)
				if alone < narrowLine*3/4 || beside < 200_000 || fill.errors.Load() > 0 {
					t.Errorf("want 75 %% of the line, then 200,000 bytes/s, and no errors; there were %d", fill.errors.Load())
				}
			})
		})
	}
}

// TestFillingYieldsTheLine: a viewer of another node who needs the whole line gets nearly all of it.
func TestFillingYieldsTheLine(t *testing.T) {
	needs.NoRaceDetector(t)
	inBubble(t, fake.Options{Bots: 3, Network: withDownlink(narrowLine)}, func(t *testing.T, w *testTelegram) {
		filling, viewed := w.twoNodes(true)
		fill := w.startLoad(filling, fillChunks, teleplay.Fill)
		time.Sleep(3 * time.Second)
		viewer := w.startLoad(viewed, 2, teleplay.ReadAhead)
		time.Sleep(2 * time.Second)
		if share := float64(viewer.bytesIn(6*time.Second)) / 6 / narrowLine; share < 0.75 || fill.errors.Load() > 0 {
			t.Errorf("the viewer got %.2f of the line, want at least 0.75; filling had %d errors", share, fill.errors.Load())
		}
	})
}

// TestFillingOnOtherNetworks: filling does not take a late answer for a full line.
func TestFillingOnOtherNetworks(t *testing.T) {
	needs.NoRaceDetector(t)
	for name, c := range testVariants(map[string]struct {
		network fake.Shape
		least   int64
	}{
		"slow line":        {withDownlink(250_000), 225_000},
		"slow connections": {fake.Shape{RTT: 100 * ms, Rate: 5e5, SlowStart: true}, 700_000},
		"jitter":           {fake.Shape{RTT: 100 * ms, Jitter: 20 * ms, Rate: 1e6, SlowStart: true}, 600_000},
		"slow server":      {fake.Shape{RTT: 120 * ms, Think: 200 * ms, Rate: 1e6, SlowStart: true}, 4e6},
	}, "slow line", "slow server") {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 2, Network: c.network}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(1, nil)
				fill := w.startLoad(p, fillChunks, teleplay.Fill)
				time.Sleep(30 * time.Second)
				rate := p.LineRate()
				t.Logf("filling has %d bytes/s and %d errors", rate, fill.errors.Load())
				if rate < c.least || fill.errors.Load() > 0 {
					t.Errorf("want at least %d and none", c.least)
				}
			})
		})
	}
}

// TestFillsOnASlowLineEndInOrder: a viewer who waits for a slow line can use only chunks without a gap. The chunks
// of two extents reach the pool in any order.
func TestFillsOnASlowLineEndInOrder(t *testing.T) {
	needs.NoRaceDetector(t)
	const line = 170_000
	inBubble(t, fake.Options{Bots: 2, Network: withDownlink(line)}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		film := w.storeFiles(syntheticFile(1, filmSize))[0]
		began := time.Now()
		var all sync.WaitGroup
		for _, i := range []uint16{4, 1, 2, 5, 7, 6, 3, 0} {
			all.Go(func() {
				err := p.Fetch(t.Context(), teleplay.Want{ID: teleplay.ChunkID{Message: film, Index: i}, Size: mib, Urgency: teleplay.Fill}, newChunkSink(mib))
				took, due := time.Since(began), time.Duration(i+1)*mib*time.Second/line
				t.Logf("chunk %d after %v", i, took)
				if err != nil || took > due*5/4+2*time.Second {
					t.Errorf("chunk %d ended after %v with the error %v; the line needs %v for the chunks up to it", i, took, err, due)
				}
			})
			time.Sleep(time.Millisecond)
		}
		all.Wait()
	})
}
