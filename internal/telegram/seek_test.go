package telegram_test

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

const filmSize = 400 * mib

// withLanes returns a change of the options that makes each helper bot keep exactly n lanes
// (connections) to each data centre that it uses.
func withLanes(n int) func(*telegram.Options) {
	return func(o *telegram.Options) { o.Lanes, o.MaxLanes = n, n }
}

// warmFilm stores a film and downloads its first 8 chunks. So the pool has file references of the
// film, and its connections have passed TCP's slow start.
func (w *testTelegram) warmFilm(p *telegram.Pool) (message int32) {
	w.t.Helper()
	message = w.storeFiles(syntheticFile(1, filmSize))[0]
	for i := range uint16(8) {
		if err := readChunk(p, message, i, filmSize); err != nil {
			w.t.Fatal(err)
		}
	}
	return message
}

// timedFetch fetches a whole chunk of a film. The returned sink has the times until the first byte
// and the whole chunk had arrived.
func timedFetch(t *testing.T, p *telegram.Pool, message int32, index uint16, u teleplay.Urgency) *timedSink {
	t.Helper()
	s := &timedSink{chunkSink: newChunkSink(mib), started: time.Now()}
	if err := p.Fetch(context.Background(), teleplay.Want{ID: teleplay.ChunkID{Message: message, Index: index}, Size: mib, Urgency: u}, s); err != nil {
		t.Errorf("fetching chunk %d failed: %v after %v", index, err, time.Since(s.started))
	}
	return s
}

// TestTenSeeksAtOnce: when ten players seek at the same time, the first byte for the last one does
// not wait for the whole chunks of the others.
func TestTenSeeksAtOnce(t *testing.T) {
	needs.RaceDetector(t)
	for helpers, most := range map[int]time.Duration{1: 200 * time.Millisecond, 2: 125 * time.Millisecond} {
		whole := benchNetwork.RTT + 120*time.Duration(10*mib/2/helpers)*time.Second/time.Duration(benchNetwork.Rate)/100
		t.Run(fmt.Sprint(helpers), func(t *testing.T) {
			inBubble(t, fake.Options{Bots: helpers + 1, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(helpers, withLanes(2))
				message := w.warmFilm(p)
				var all sync.WaitGroup
				var seeks [10]*timedSink
				for i := range seeks {
					all.Go(func() { seeks[i] = timedFetch(t, p, message, uint16(20+i), teleplay.Urgent) })
					synctest.Wait()
				}
				all.Wait()
				for i, s := range seeks {
					if s.first > most || s.whole > whole {
						t.Errorf("seek %d of 10 at the same time is too slow: first byte after %v, whole chunk after %v", i, s.first, s.whole)
					}
				}
			})
		})
	}
}

// TestSeekWhileLanesFail: a connection to Telegram fails during a seek. If the connection is lost,
// its parts are requested again over another connection as soon as the loss is known. If nothing
// arrives over it, its parts are requested again when they are late. The other connections of the
// only bot continue to work.
func TestSeekWhileLanesFail(t *testing.T) {
	lost, silent := jsonObject{"nth": 1, "do": jsonObject{"reset": true}}, jsonObject{"nth": 1, "do": jsonObject{"stall": "20s"}}
	for name, c := range map[string]struct {
		faults []jsonObject
		most   time.Duration // longest allowed time until the first byte, which arrives over another connection than the one that fails
	}{
		"one is lost":          {[]jsonObject{lost}, 2*benchNetwork.RTT + 25*time.Millisecond},
		"one is silent":        {[]jsonObject{silent}, 150*time.Millisecond + benchNetwork.RTT + 25*time.Millisecond},
		"lost, another silent": {[]jsonObject{lost, {"nth": 3, "do": silent["do"]}}, 150*time.Millisecond + 2*benchNetwork.RTT + 50*time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 2, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(1, withLanes(4))
				message := w.warmFilm(p)
				for _, f := range c.faults {
					f["method"] = "upload.getFile"
					w.addFault(f)
				}
				if s := timedFetch(t, p, message, 21, teleplay.Urgent); s.first > c.most || s.whole > time.Second {
					t.Errorf("seek while a connection fails is too slow: first byte after %v, whole chunk after %v", s.first, s.whole)
				}
				if n := p.Stats(); (name == "one is lost" && n.Lanes != 3) || (name != "one is lost" && n.Hedges == 0) {
					t.Errorf("after the seek %d connections are open and %d parts were requested a second time, which does not fit the failure",
						n.Lanes, n.Hedges)
				}
				if s := timedFetch(t, p, message, 22, teleplay.Urgent); s.first > 60*time.Millisecond {
					t.Errorf("the next seek after the failure is too slow: first byte after %v", s.first)
				}
			})
		})
	}
}

// TestRaisedChunkWithLostResponses: the responses to a read-ahead were lost 11 s ago, when a player
// begins to wait for the chunk. A fetch for a player fails if it gets no data for 10 s, but these
// 10 s begin only when the player begins to wait. The chunk is requested again at once.
func TestRaisedChunkWithLostResponses(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 3, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(2, withLanes(2))
		message := w.warmFilm(p)
		w.addFault(jsonObject{"method": "upload.getFile", "count": 2, "do": jsonObject{"drop": true}})
		s := &timedSink{chunkSink: newChunkSink(mib), started: time.Now()}
		id := teleplay.ChunkID{Message: message, Index: 50}
		done := make(chan error, 1)
		want, change := teleplay.Want{ID: id, Size: mib, Urgency: teleplay.ReadAhead}.Changeable()
		go func() { done <- p.Fetch(t.Context(), want, s) }()
		const late = 11 * time.Second
		time.Sleep(late)
		if s.Missing() == 0 {
			t.Fatal("the chunk is complete, although Telegram should have dropped two responses")
		}
		change(teleplay.Want{})
		if err := <-done; err != nil {
			t.Error(err)
		}
		if s.whole < late || s.whole > late+time.Second {
			t.Errorf("the chunk was complete %v after a player began to wait for it, want at most 1 s", s.whole-late)
		}
	})
}

// TestReadAheadThatHasBecomeUrgent: if a player waits for a byte when the fetch begins, the first
// request fetches only the 16 KiB part that contains this byte. The next three requests fetch the
// 16, 32 and 64 KiB after it.
func TestReadAheadThatHasBecomeUrgent(t *testing.T) {
	const from, k = 32*teleplay.PartSize + 100, 1 << 10
	for name, c := range map[string]struct {
		now   teleplay.Want
		hurry bool
	}{
		"haste":   {teleplay.Want{Urgency: teleplay.Urgent, From: from}, true},
		"as told": {teleplay.Want{Urgency: teleplay.ReadAhead}, false},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 2, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(1, withLanes(1))
				message := w.warmFilm(p)
				before := len(w.calls("upload.getFile"))
				s := &timedSink{chunkSink: newChunkSink(mib), from: from, started: time.Now()}
				id := teleplay.ChunkID{Message: message, Index: 50}
				want, change := teleplay.Want{ID: id, Size: mib, Urgency: teleplay.ReadAhead}.Changeable()
				change(c.now)
				if err := p.Fetch(t.Context(), want, s); err != nil {
					t.Fatal(err)
				}
				limits := map[int64]int64{} // for each offset in the chunk at which a request began, the number of requested bytes
				least := int64(mib)
				for _, call := range w.calls("upload.getFile")[before:] {
					var a struct{ Offset, Limit int64 }
					if err := json.Unmarshal(call.Args, &a); err != nil {
						t.Fatal(err)
					}
					limits[a.Offset-id.Offset()] = a.Limit
					least = min(least, a.Limit)
				}
				if !c.hurry {
					if least < 128*k || limits[0] == 0 {
						t.Errorf("for a read-ahead, the smallest request has %d bytes and the one at the start of the chunk %d, want at least 128 KiB",
							least, limits[0])
					}
					return
				}
				for at, want := range map[int64]int64{512 * k: 16 * k, 528 * k: 16 * k, 544 * k: 32 * k, 576 * k: 64 * k} {
					if limits[at] != want {
						t.Errorf("the pool requested %d bytes at offset %d of the chunk, want %d", limits[at], at, want)
					}
				}
				if s.first > 60*time.Millisecond {
					t.Errorf("the byte that the player waits for arrived after %v, want at most 60 ms", s.first)
				}
			})
		})
	}
}

// timedSink is a Sink that records after which time three things had arrived: the byte that a
// player waits for, 64 KiB from there on, and the whole chunk.
type timedSink struct {
	*chunkSink
	from               int
	started            time.Time
	timesMu            sync.Mutex
	first, edge, whole time.Duration
}

func (s *timedSink) Put(part int, b []byte) {
	s.chunkSink.Put(part, b)
	s.timesMu.Lock()
	defer s.timesMu.Unlock()
	now, m := time.Since(s.started), s.Missing()
	at := s.from / teleplay.PartSize
	if s.first == 0 && m>>at&1 == 0 {
		s.first = now
	}
	if s.edge == 0 && m>>at&15 == 0 {
		s.edge = now
	}
	if s.whole == 0 && m == 0 {
		s.whole = now
	}
}

// benchNetwork has the same properties as the simulated network "bench" in cmd/tpbench.
var benchNetwork = fake.Shape{RTT: 50 * time.Millisecond, Rate: 5e6, SlowStart: true}

// TestColdSeek: a seek to a position that nobody has read is about as fast as the network allows,
// over connections with and without recent traffic. The simulated clock counts only the time on the
// network.
func TestColdSeek(t *testing.T) {
	needs.RaceDetector(t)
	for name, c := range testVariants(map[string]struct{ helpers, lanes int }{"2x1": {2, 1}, "2x2": {2, 2}, "2x4": {2, 4}, "4x1": {4, 1}}, "2x1", "2x4") {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := newMemoryTelegram(t, fake.Options{Bots: c.helpers + 1, Network: benchNetwork})
				const size = 4000 * mib
				message := w.storeFiles(syntheticFile(1, size))[0]
				o := w.options(w.keys(c.helpers + 1))
				o.Lanes, o.MaxLanes = c.lanes, c.lanes
				p := telegram.NewPool(o, w.tokens(1, c.helpers+1))
				runInBackground(t, "pool", p.Run)
				time.Sleep(5 * time.Second)
				next := uint16(0)
				read := func(from int, u teleplay.Urgency) *timedSink {
					next++
					s := &timedSink{chunkSink: newChunkSink(mib), from: from, started: time.Now()}
					if err := p.Fetch(context.Background(),
						teleplay.Want{ID: teleplay.ChunkID{Message: message, Index: next}, Size: mib, From: from, Urgency: u}, s); err != nil {
						t.Error(err)
					}
					return s
				}
				warm := func() {
					done := make(chan bool)
					for range 4 * c.helpers * c.lanes {
						go func() { read(0, teleplay.ReadAhead); done <- true }()
						synctest.Wait()
					}
					for range 4 * c.helpers * c.lanes {
						<-done
					}
				}
				lanes := c.helpers * c.lanes
				floor := func(bytes, lanes int) time.Duration {
					return benchNetwork.RTT + time.Duration(float64(bytes)/float64(lanes)/float64(benchNetwork.Rate)*float64(time.Second))
				}
				warm()
				time.Sleep(20 * time.Millisecond)
				for _, from := range []int{0, 500_000, 1_000_000} {
					s := read(from, teleplay.Urgent)
					t.Logf("seek to byte %7d of a chunk over warm connections: first byte after %v, 64 KiB after %v, 1 MiB after %v",
						from, s.first, s.edge, s.whole)
					if s.first > floor(teleplay.PartSize, 1)+time.Millisecond || s.edge > floor(64<<10, min(lanes, 2))+5*time.Millisecond ||
						s.whole > floor(mib, lanes)*115/100 {
						t.Errorf("seek to byte %d of a chunk over warm connections is too slow: first byte after %v, 64 KiB after %v, 1 MiB after %v",
							from, s.first, s.edge, s.whole)
					}
					time.Sleep(20 * time.Millisecond)
				}
				time.Sleep(2 * time.Second)
				s := read(0, teleplay.Urgent)
				t.Logf("seek over idle connections: first byte after %v, 64 KiB after %v, 1 MiB after %v", s.first, s.edge, s.whole)
				// An idle TCP connection delivers less than a part in its first round trip. So the
				// pool requests the first part in two halves, over two connections.
				if s.first > floor(teleplay.PartSize/2, 1)+time.Millisecond {
					t.Errorf("seek over idle connections is too slow: first byte after %v", s.first)
				}
			})
		})
	}
}
