package telegram_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/telegram"
	"github.com/teleplay/teleplay/telegram/fake"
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

// TestFillBesideReadAhead: beside a download that never pauses, filling goes on with a small share.
func TestFillBesideReadAhead(t *testing.T) {
	needs.RaceDetector(t)
	const line = 1_000_000
	inBubble(t, fake.Options{Bots: 2, Network: withDownlink(line)}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		w.startLoad(p, 2, teleplay.ReadAhead)
		_, _, done := startFetch(t, p, w.storeFiles(syntheticFile(1, filmSize))[0], 0, teleplay.Fill)
		began := time.Now()
		err := <-done
		if share := mib / time.Since(began).Seconds() / line; err != nil || share < 0.03 || share > 0.25 {
			t.Errorf("filling got %.2f of the line and the error %v, want 0.03 to 0.25", share, err)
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
		time.Sleep(27 * time.Second)
		if n := fill.errors.Load(); n != fillChunks {
			t.Errorf("%d of %d chunks have failed after 27 s without a response", n, fillChunks)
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

// TestFillAfterFloodWait: for half an hour after a flood wait on this or another node, the bot sends
// four requests a second for filling and opens no lane for it. Viewers are not slowed down.
func TestFillAfterFloodWait(t *testing.T) {
	needs.RaceDetector(t)
	for name, flood := range map[string]func(*testTelegram, *telegram.Pool){
		"this node": func(w *testTelegram, _ *telegram.Pool) {
			w.addFault(jsonObject{"method": "upload.getFile", "count": 1, "do": errorFault(420, "FLOOD_PREMIUM_WAIT_3")})
		},
		"other node": func(w *testTelegram, p *telegram.Pool) { p.PauseBot(w.info.Bots[1].ID, time.Now().Add(3*time.Second)) },
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 2, Network: withDownlink(1_000_000)}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(1, nil)
				flood(w, p)
				_, _, done := startFetch(t, p, w.storeFiles(syntheticFile(1, filmSize))[0], 0, teleplay.Fill)
				if err := <-done; !teleplay.IsFloodWait(err) {
					t.Fatalf("filling ended with %v, want a flood wait", err)
				}
				// sent returns the number of requests in 2 s of downloads.
				sent := func(u teleplay.Urgency) int64 {
					before := p.Stats().Parts
					defer w.startLoad(p, 2, u).stop()
					time.Sleep(2 * time.Second)
					return p.Stats().Parts - before
				}
				time.Sleep(29 * time.Minute)
				lanes := p.Stats().Lanes
				if n := sent(teleplay.Fill); n < 6 || n > 9 || p.Stats().Lanes > lanes {
					t.Errorf("after 29 minutes, filling sent %d requests in 2 s and opened %d lanes, want 8 and none", n, p.Stats().Lanes-lanes)
				}
				if n := sent(teleplay.ReadAhead); n < 12 {
					t.Errorf("read-ahead sent only %d requests in 2 s", n)
				}
				time.Sleep(2 * time.Minute)
				if n := sent(teleplay.Fill); n < 20 {
					t.Errorf("after 31 minutes, filling sent only %d requests in 2 s", n)
				}
			})
		})
	}
}
