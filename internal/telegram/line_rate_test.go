package telegram_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// withDownlink returns the network profile bench behind a line of this many bytes a second.
func withDownlink(rate int64) fake.Shape {
	s := benchNetwork
	s.Downlink = rate
	return s
}

// TestLineRate: the pool measures the rate of a line that its downloads fill, follows a change, and
// forgets the rate. Idle times do not count.
func TestLineRate(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 2, Network: withDownlink(250_000)}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		wantRate := func(when string, want int64) {
			t.Helper()
			if got := p.LineRate(); got < want*85/100 || got > want*115/100 {
				t.Errorf("LineRate %s = %d, want about %d", when, got, want)
			}
		}
		wantRate("before the first download", 0)
		load := w.startLoad(p, 3, teleplay.ReadAhead)
		time.Sleep(15 * time.Second)
		wantRate("during a download", 250_000)
		w.control("PATCH", "/network", jsonObject{"default": jsonObject{"downlink": 500_000}}, nil)
		time.Sleep(20 * time.Second)
		load.stop()
		time.Sleep(time.Minute)
		wantRate("a minute after a download on a faster line", 500_000)
		time.Sleep(10 * time.Minute)
		wantRate("after a long idle time", 0)
	})
}
