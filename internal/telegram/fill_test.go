package telegram_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

const fillChunks = 16 // how many chunks the tests fill at once

// startFetch begins to fetch a chunk of a film. The channel gets the result.
func startFetch(t *testing.T, p *telegram.Pool, film int32, index uint16, u teleplay.Urgency) (s *chunkSink, change func(teleplay.Want), done <-chan error) {
	w, change := teleplay.Want{ID: teleplay.ChunkID{Message: film, Index: index}, Size: mib, Urgency: u}.Changeable()
	s, result := newChunkSink(mib), make(chan error, 1)
	go func() { result <- p.Fetch(t.Context(), w, s) }()
	return s, change, result
}

// TestFillWaitsForPlayer: on a slow line, filling requests nothing while a player waits for a chunk.
// It continues afterwards, although a download without progress fails after 25 s.
func TestFillWaitsForPlayer(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 2, Network: withDownlink(200_000)}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		film := w.storeFiles(syntheticFile(1, filmSize))[0]
		player := w.startLoad(p, 2, teleplay.Urgent)
		time.Sleep(time.Second)
		filled, _, done := startFetch(t, p, film, 9, teleplay.Fill)
		time.Sleep(40 * time.Second)
		if filled.Missing() != ^uint64(0) {
			t.Error("filling got parts while a player waited")
		}
		player.stop()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

// TestFillWaitsForReadAhead: filling gets nothing while reading ahead needs the whole line, and does not fail meanwhile.
func TestFillWaitsForReadAhead(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 2, Network: withDownlink(200_000)}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		viewer := w.startLoad(p, 2, teleplay.ReadAhead)
		time.Sleep(3 * time.Second)
		filled, _, done := startFetch(t, p, w.storeFiles(syntheticFile(1, filmSize))[0], 0, teleplay.Fill)
		time.Sleep(40 * time.Second)
		if filled.Missing() != ^uint64(0) {
			t.Error("filling got parts before reading ahead")
		}
		viewer.stop()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

// TestFillBecomesUrgent: a player seeks to the last chunk that waits for filling.
func TestFillBecomesUrgent(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 2, Network: withDownlink(1_000_000)}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		w.startLoad(p, fillChunks, teleplay.Fill)
		time.Sleep(time.Second)
		_, change, done := startFetch(t, p, w.storeFiles(syntheticFile(1, filmSize))[0], 0, teleplay.Fill)
		time.Sleep(time.Second)
		began := time.Now()
		change(teleplay.Want{Urgency: teleplay.Urgent})
		if err := <-done; err != nil || time.Since(began) > 1300*time.Millisecond {
			t.Errorf("the chunk took %v and had the error %v, want little more than the 1.05 s that the line needs", time.Since(began), err)
		}
	})
}

// TestFillFailsInOutage: chunks that wait for their turn fail too when Telegram is silent.
func TestFillFailsInOutage(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 2, Network: withDownlink(250_000)}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		fill := w.startLoad(p, fillChunks, teleplay.Fill)
		time.Sleep(2 * time.Second)
		w.addFault(jsonObject{"method": "upload.getFile", "count": 0, "do": jsonObject{"drop": true}})
		time.Sleep(31 * time.Second)
		if n := fill.errors.Load(); n != fillChunks {
			t.Errorf("%d of %d chunks have failed after 31 s without a response", n, fillChunks)
		}
	})
}

// TestFillWithFewLanes: a bot fills with any limit for its lanes, also after a response was lost.
func TestFillWithFewLanes(t *testing.T) {
	needs.RaceDetector(t)
	for name, lanes := range map[string][2]int{"one lane": {1, 1}, "none for filling": {2, 2}, "one for filling": {2, 3}} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 2, Network: withDownlink(500_000)}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(1, func(o *telegram.Options) { o.Lanes, o.MaxLanes = lanes[0], lanes[1] })
				_, _, done := startFetch(t, p, w.storeFiles(syntheticFile(1, filmSize))[0], 0, teleplay.Fill)
				time.Sleep(1500 * time.Millisecond)
				w.addFault(jsonObject{"method": "upload.getFile", "count": 1, "do": jsonObject{"drop": true}})
				if err := <-done; err != nil || p.Stats().TimedOut != 1 || p.Stats().Lanes > lanes[1] {
					t.Errorf("filling ended with the error %v and %+v", err, p.Stats())
				}
			})
		})
	}
}
