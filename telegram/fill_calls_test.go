package telegram_test

import (
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/telegram"
	"github.com/teleplay/teleplay/telegram/fake"
)

// fillCalls returns how many bytes, requests and pings a second filling has in the next 8 s. The pings include those that
// keep the connections open, one in 10 s for each.
func (w *testTelegram) fillCalls(p *telegram.Pool, fill *readerLoad) (rate, requests, pings float64) {
	const seconds = 8
	counter := w.addFault(jsonObject{"method": "ping", "count": 0, "do": jsonObject{"reset_after": 1 << 40}})
	before, bytes := p.Stats().Parts, fill.bytesIn(seconds*time.Second)
	var fault struct{ Hits float64 }
	w.control("GET", fmt.Sprint("/faults/", counter), nil, &fault)
	w.control("DELETE", "/faults", nil, nil)
	rate, requests, pings = float64(bytes)/seconds, float64(p.Stats().Parts-before)/seconds, fault.Hits/seconds
	w.t.Logf("%.0f bytes, %.1f requests and %.1f pings a second", rate, requests, pings)
	return rate, requests, pings
}

func TestFillingSendsFewCalls(t *testing.T) {
	needs.NoRaceDetector(t)
	const line = 50_000_000 / 8
	inBubble(t, fake.Options{Bots: 2, Network: withDownlink(line)}, func(t *testing.T, w *testTelegram) {
		var watched atomic.Bool
		p := w.connectedPool(1, func(o *telegram.Options) { o.Watched = watched.Load })
		fill := w.startLoad(p, fillChunks, teleplay.Fill)
		time.Sleep(10 * time.Second)
		if rate, requests, pings := w.fillCalls(p, fill); rate < 0.8*line || requests > 7 || pings > 1 {
			t.Error("while nobody watches, want 80 % of the line with whole chunks, and no pings for measuring")
		}
		watched.Store(true)
		time.Sleep(8 * time.Second)
		if rate, requests, pings := w.fillCalls(p, fill); rate < 0.75*line || requests < 15 || pings > 5 {
			t.Error("while somebody watches, want 75 % of the line with small requests, and at most half of the quick pings")
		}
	})
}
