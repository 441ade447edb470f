package telegram_test

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// playFilm downloads a film as a node does for a fast player: four chunks at the same time, of
// which the one that the player waits for is urgent. It returns the longest time in which the
// player got no new data.
func playFilm(t *testing.T, p *telegram.Pool, message int32, chunks int) (silence time.Duration) {
	t.Helper()
	id := func(i int) teleplay.ChunkID { return teleplay.ChunkID{Message: message, Index: uint16(i)} }
	type load struct {
		*chunkSink
		change func(teleplay.Want)
	}
	loads := make(chan load, chunks)
	room := make(chan struct{}, 4)
	var all sync.WaitGroup
	defer all.Wait()
	all.Go(func() {
		for i := range chunks {
			room <- struct{}{}
			f := newChunkSink(mib)
			want, change := teleplay.Want{ID: id(i), Size: mib, Urgency: teleplay.ReadAhead}.Changeable()
			loads <- load{f, change}
			all.Go(func() {
				if err := p.Fetch(t.Context(), want, f); err != nil {
					t.Errorf("fetching chunk %d of the film failed: %v", i, err)
				}
				<-room
			})
		}
	})
	last := time.Now()
	for range chunks {
		f := <-loads
		f.change(teleplay.Want{})
		for part := 0; part < teleplay.PartsPerChunk; time.Sleep(time.Millisecond) {
			for ; part < teleplay.PartsPerChunk && f.Missing()>>part&1 == 0; part++ {
				silence, last = max(silence, time.Since(last)), time.Now()
			}
		}
	}
	return silence
}

// TestAFilmIsFetchedOnce: when responses are late for reasons that concern all connections to
// Telegram, at most 1 % of a film is downloaded twice.
func TestAFilmIsFetchedOnce(t *testing.T) {
	const chunks = 16
	for name, c := range testVariants(map[string]struct {
		network fake.Shape
		hangs   bool // whether the whole network stops for 0.4 s again and again
		small   int  // number of small files to download before the film; their responses hardly advance TCP slow start
	}{
		"slow start": {network: benchNetwork},
		"thumbs":     {network: benchNetwork, small: 12},
		"jitter":     {network: fake.Shape{RTT: 50 * time.Millisecond, Jitter: 100 * time.Millisecond, Rate: 5e6, SlowStart: true}},
		"slow lines": {network: fake.Shape{RTT: 50 * time.Millisecond, Rate: 5e5, SlowStart: true}},
		"hiccups":    {network: benchNetwork, hangs: true},
	}, "thumbs", "jitter", "slow lines", "hiccups") {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3, Network: c.network}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(2, nil)
				for film := range 2 {
					message := w.storeFiles(syntheticFile(uint32(film), filmSize))[0]
					time.Sleep(2 * time.Second) // after a second without traffic, TCP slow start begins again
					for i := range c.small {
						if err := readChunk(p, w.storeFiles(syntheticFile(uint32(i), smallSize))[0], 0, smallSize); err != nil {
							t.Error(err)
						}
					}
					start := time.Now()
					ticker := time.NewTicker(777 * time.Millisecond)
					ctx, end := context.WithCancel(t.Context())
					var stalling sync.WaitGroup
					stalling.Go(func() {
						for c.hangs {
							select {
							case <-ticker.C:
								w.control("POST", "/connections/stall", jsonObject{"for": "400ms"}, nil)
							case <-ctx.Done():
								return
							}
						}
					})
					playFilm(t, p, message, chunks)
					end()
					stalling.Wait()
					time.Sleep(time.Second)
					var bytes int64
					for _, call := range w.callsSince("upload.getFile", 0, start.Add(-1)) {
						bytes += call.Bytes
					}
					if ratio := float64(bytes) / (chunks * mib); ratio < 1 || ratio > 1.01 {
						t.Errorf("film %d: the pool downloaded %.4f times its size, want 1 to 1.01 times", film, ratio)
					}
				}
			})
		})
	}
}

// TestLaneDiesDuringFilm: when nothing arrives any more over one connection to Telegram, its parts
// are requested again over others. A player waits at most 350 ms for new data.
func TestLaneDiesDuringFilm(t *testing.T) {
	inBubble(t, fake.Options{Bots: 3, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(2, nil)
		message := w.warmFilm(p)
		dies := time.AfterFunc(time.Second, func() { // nothing arrives for 10 minutes over the connection that sends the next request
			w.addFault(jsonObject{"method": "upload.getFile", "do": jsonObject{"stall": "10m"}})
		})
		defer dies.Stop()
		// A part that is late is requested a second time after 150 ms. The rest of the 350 ms is
		// for the response.
		if silence := playFilm(t, p, message, 60); silence > 350*time.Millisecond {
			t.Errorf("the player got no new data for %v when a connection died, want at most 350 ms", silence)
		}
		if n := p.Stats().Hedges; n == 0 {
			t.Error("no part was requested a second time after a connection had died, want at least one")
		}
	})
}
