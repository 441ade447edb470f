package telegram_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestASlowLineIsNotWasted: readers want more at once than the line delivers within the time limit
// of a request.
func TestASlowLineIsNotWasted(t *testing.T) {
	needs.NoRaceDetector(t)
	for name, c := range testVariants(map[string]struct {
		line    int64
		bots    int
		readers int
		urgency teleplay.Urgency
	}{
		"reading ahead":    {170_000, 1, 8, teleplay.ReadAhead},
		"two players":      {170_000, 1, 2, teleplay.Urgent},
		"three bots":       {500_000, 3, 2, teleplay.Urgent},
		"a very slow line": {64_000, 1, 8, teleplay.ReadAhead},
	}, "reading ahead", "two players") {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 1 + c.bots, Network: withDownlink(c.line)}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(c.bots, nil)
				load := w.startLoad(p, c.readers, c.urgency)
				const chunks = 16
				got := load.bytesIn(time.Duration(chunks*mib/c.line)*time.Second) / mib
				s, failed := p.Stats(), load.errors.Load()
				if got < chunks-3 || s.TimedOut+s.Hedges+failed > 0 {
					t.Errorf("%d chunks have arrived and %d have failed, with %+v; want at least %d, and nothing requested twice", got, failed, s, chunks-3)
				}
			})
		})
	}
}

// TestALostPacketOnASlowLineRepeatsNothing: one connection hands nothing over for a while, and later requests on others pass it.
// Only a connection that stays silent is stuck.
func TestALostPacketOnASlowLineRepeatsNothing(t *testing.T) {
	needs.NoRaceDetector(t)
	for silence, stuck := range map[string]bool{"2s": false, "20s": true} {
		inBubble(t, fake.Options{Bots: 2, Network: homeLine(1, 250*ms)}, func(t *testing.T, w *testTelegram) {
			p := w.connectedPool(1, withLanes(4))
			w.startLoad(p, 2, teleplay.Urgent)
			time.Sleep(5 * time.Second)
			before := p.Stats()
			w.addFault(jsonObject{"method": "upload.getFile", "nth": 1, "do": jsonObject{"delay": silence}})
			time.Sleep(10 * time.Second)
			if s := p.Stats(); (s.Hedges+s.TimedOut > before.Hedges+before.TimedOut) != stuck {
				t.Errorf("after a silence of %s, the counters went from %+v to %+v; want second requests: %v", silence, before, s, stuck)
			}
		})
	}
}

// TestASlowServerIsNotTakenForASlowLine: if each response takes long, only many requests at once give a good rate.
func TestASlowServerIsNotTakenForASlowLine(t *testing.T) {
	needs.NoRaceDetector(t)
	network := fake.Shape{RTT: 100 * time.Millisecond, Think: 3 * time.Second, Rate: 5e6}
	inBubble(t, fake.Options{Bots: 2, Network: network}, func(t *testing.T, w *testTelegram) {
		load := w.startLoad(w.connectedPool(1, nil), 8, teleplay.ReadAhead)
		time.Sleep(30 * time.Second)
		if rate := load.bytesIn(20*time.Second) / 20; rate < 1e6 {
			t.Errorf("the download has %d bytes/s, want at least 1 MB/s", rate)
		}
	})
}

// TestSlowConnectionsAreNotTakenForASlowLine: each further lane adds to the rate.
func TestSlowConnectionsAreNotTakenForASlowLine(t *testing.T) {
	needs.NoRaceDetector(t)
	const each = 80_000
	inBubble(t, fake.Options{Bots: 2, Network: fake.Shape{RTT: 20 * time.Millisecond, Rate: each}}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		w.startLoad(p, 3, teleplay.Urgent)
		time.Sleep(time.Minute)
		s, rate := p.Stats(), p.LineRate()
		t.Logf("%d bytes/s on %d lanes, after %d timeouts", rate, s.Lanes, s.TimedOut)
		if rate < 6*each {
			t.Errorf("want the rate of at least six lanes, %d bytes/s", 6*each)
		}
	})
}

// TestTheWindowGrowsWithTheLine: the line becomes 18 times as fast.
func TestTheWindowGrowsWithTheLine(t *testing.T) {
	needs.NoRaceDetector(t)
	inBubble(t, fake.Options{Bots: 2, Network: withDownlink(170_000)}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		load := w.startLoad(p, 2, teleplay.Urgent)
		time.Sleep(30 * time.Second)
		w.control("PATCH", "/network", jsonObject{"default": jsonObject{"downlink": narrowLine}}, nil)
		time.Sleep(4 * time.Second)
		if rate := load.bytesIn(4*time.Second) / 4; rate < narrowLine*3/4 {
			t.Errorf("the download has %d bytes/s, want at least 75 %% of %d", rate, narrowLine)
		}
	})
}
