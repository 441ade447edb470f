package telegram_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestShortTroubleIsWaitedOut: a seek gets its chunk after the trouble, with few calls and without a new connection.
func TestShortTroubleIsWaitedOut(t *testing.T) {
	for name, c := range map[string]struct {
		do          jsonObject
		lasts, most time.Duration
		calls       int64
	}{
		"answers take 8 s":  {jsonObject{"delay": "8s"}, 10 * time.Second, 19 * time.Second, 35},
		"answers take 20 s": {jsonObject{"delay": "20s"}, time.Second, 21 * time.Second, 35},
		"server errors":     {errorFault(500, "TIMEOUT"), 4 * time.Second, 7 * time.Second, 35},
		"-503 for 25 s":     {errorFault(-503, "Timeout"), 25 * time.Second, 28 * time.Second, 60},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 2, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
				var d dialLog
				p := w.connectedPool(1, func(o *telegram.Options) { d.record(o); withLanes(2)(o) })
				film, began, calls := w.warmFilm(p), time.Now(), p.Stats().Parts
				w.addFault(jsonObject{"method": "upload.getFile", "count": 0, "do": c.do})
				time.AfterFunc(c.lasts, func() { w.control("DELETE", "/faults", nil, nil) })
				took := timedFetch(t, p, film, 20, teleplay.Urgent).whole
				if calls = p.Stats().Parts - calls; took > c.most || calls > c.calls || len(d.between(began, time.Now())) > 0 {
					t.Errorf("the chunk took %v, %d calls and %d new connections, want at most %v, %d and none",
						took, calls, len(d.between(began, time.Now())), c.most, c.calls)
				}
				time.Sleep(c.lasts)
			})
		})
	}
}

// TestKeepRecoversFromAFloodWait: two minutes after a short wait on this or another node, a keep has 80 % of its rate.
func TestKeepRecoversFromAFloodWait(t *testing.T) {
	needs.NoRaceDetector(t)
	for name, c := range testVariants(map[string]struct {
		network   fake.Shape
		otherNode bool
	}{
		"8 Mbit/s":         {homeLine(8, 250*ms), false},
		"other node":       {homeLine(8, 250*ms), true},
		"fast connections": {benchNetwork, false},
	}, "8 Mbit/s") {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 2, Network: c.network}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(1, nil)
				keep := w.startLoad(p, fillChunks, teleplay.Fill)
				time.Sleep(10 * time.Second)
				before := keep.bytesIn(15 * time.Second)
				if c.otherNode {
					p.PauseBot(w.info.Bots[1].ID, time.Now().Add(2*time.Second))
				} else {
					w.addFault(jsonObject{"method": "upload.getFile", "do": errorFault(420, "FLOOD_WAIT_1")})
				}
				time.Sleep(time.Minute)
				if after := keep.bytesIn(15 * time.Second); after < before*8/10 || keep.errors.Load() == 0 {
					t.Errorf("the keep has %d bytes in 15 s after %d errors, and had %d before", after, keep.errors.Load(), before)
				}
			})
		})
	}
}

// TestSeeksKeepToALimitOfCalls: Telegram allows 20 calls a second, which a bot learns from at most two flood waits.
func TestSeeksKeepToALimitOfCalls(t *testing.T) {
	needs.NoRaceDetector(t)
	for name, network := range testVariants(map[string]fake.Shape{"20 Mbit/s": homeLine(20, 60*ms), "fast connections": benchNetwork}, "20 Mbit/s") {
		t.Run(name, func(t *testing.T) {
			limits := fake.Limits{GetFile: fake.GetFileLimits{Account: fake.Rate{Calls: 20}}}
			inBubble(t, fake.Options{Bots: 2, Network: network, Limits: limits}, func(t *testing.T, w *testTelegram) {
				v := w.newViewer(w.newEngine(w.connectedPool(1, nil)), 1)
				var last time.Duration
				for i := range 30 {
					last = <-v.seek(mib)
					time.Sleep(time.Duration(i%4) * 400 * ms)
				}
				if waits := w.uploadCounts().Floods; waits > 2 || last > time.Second {
					t.Errorf("there were %d flood waits and the last seek took %v, want at most 2 and 1 s", waits, last)
				}
			})
		})
	}
}

func TestUploadLimit(t *testing.T) {
	const limit, size = 300_000, 8 * uploadPart
	inBubble(t, fake.Options{Bots: 1, Network: fake.Shape{RTT: 50 * ms}}, func(t *testing.T, w *testTelegram) {
		o := w.options(w.keys(1))
		o.UploadLimit = func() int64 { return limit }
		b := telegram.NewMainBot(o, w.info.Bots[0].Token, fixedState{})
		runInBackground(t, "main bot", b.Run)
		if took := sendFiles(t, b, 1, size); took < lineTime(size, 1.01*limit) || took > lineTime(size, 0.9*limit) {
			t.Errorf("the upload took %v, want a little more than %v", took, lineTime(size, limit))
		}
	})
}
