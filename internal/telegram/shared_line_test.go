package telegram_test

import (
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

const (
	ms       = time.Millisecond
	filmRate = 3e6 / 8 // bytes/s
)

// homeLine is a line that all connections share, with a router that queues much.
func homeLine(mbit float64, rtt time.Duration) fake.Shape {
	return fake.Shape{RTT: rtt, Downlink: int64(mbit * 1e6 / 8), Uplink: int64(mbit * 1e6 / 8 / 5), Queue: 500 * ms, SlowStart: true}
}

var homeLines = map[string]fake.Shape{
	"0.5 Mbit/s":            {RTT: 300 * ms, Downlink: slowLine, Uplink: slowLine, Queue: 500 * ms, SlowStart: true},
	"8 Mbit/s":              homeLine(8, 250*ms),
	"20 Mbit/s":             homeLine(20, 60*ms),
	"50 Mbit/s":             homeLine(50, 250*ms),
	"100 Mbit/s":            homeLine(100, 10*ms),
	"8 Mbit/s, short queue": {RTT: 250 * ms, Downlink: 1e6, Uplink: 2e5, Queue: 10 * ms, SlowStart: true},
}

// viewer reads a film through a node's engine, as a browser does: as fast as it can, up to 30 s ahead.
type viewer struct {
	t      *testing.T
	engine *node.Engine
	film   teleplay.File
	random *rand.Rand
	stop   func()
}

func (w *testTelegram) newEngine(p *telegram.Pool) *node.Engine {
	chunks := cache.Open(cache.Options{Memory: 16 * mib})
	e := node.New(node.Options{Source: p, Cache: chunks, ReadAhead: node.ReadAheadPerBot})
	w.t.Cleanup(func() { e.Close(); chunks.Close() })
	return e
}

func (w *testTelegram) newViewer(e *node.Engine, seed uint32) *viewer {
	const size = 2000 * mib
	v := &viewer{t: w.t, engine: e, random: rand.New(rand.NewPCG(uint64(seed), 1)), stop: func() {}}
	v.film = teleplay.File{Message: w.storeFiles(syntheticFile(seed, size))[0], Size: size}
	w.t.Cleanup(func() { v.stop() })
	return v
}

// seek goes to a random place. The channel gets the time until so many bytes have arrived.
func (v *viewer) seek(needed int64) <-chan time.Duration {
	v.stop()
	at, began := v.random.Int64N(v.film.Size*9/10), time.Now()
	r := v.engine.Open(v.film, teleplay.Range{Start: at, Length: v.film.Size - at})
	took, left := make(chan time.Duration, 1), make(chan struct{})
	var reading sync.WaitGroup
	v.stop = sync.OnceFunc(func() { close(left); r.Close(); reading.Wait() })
	reading.Go(func() {
		_, err := io.CopyN(io.Discard, r, needed)
		took <- time.Since(began)
		for read := int64(0); err == nil; read += 64 << 10 {
			select {
			case <-time.After(time.Until(began.Add(lineTime(int(read), filmRate) - 30*time.Second))):
			case <-left:
			}
			_, err = io.CopyN(io.Discard, r, 64<<10)
		}
		select {
		case <-left:
		default:
			v.t.Errorf("the player got the error %v", err)
		}
	})
	return took
}

// medianSeek returns how long seeks take, as a multiple of what the line allows. skips quick seeks come before each.
func (v *viewer) medianSeek(line fake.Shape, skips int) float64 {
	needed := min(max(line.Downlink*11/10, 200_000), 2_500_000)
	var times []time.Duration
	for range 5 {
		for range skips {
			v.seek(needed)
			time.Sleep(200 * ms)
		}
		times = append(times, <-v.seek(needed))
		time.Sleep(1700 * ms)
	}
	ratio := float64(slices.Sorted(slices.Values(times))[len(times)/2]) / float64(line.RTT+lineTime(int(needed), float64(line.Downlink)))
	v.t.Logf("seeks took %v, in the median %.2f times the limit", times, ratio)
	return ratio
}

// onHomeLines runs a test on two lines, or on all in the long variant.
func onHomeLines(t *testing.T, f func(*testing.T, *testTelegram, fake.Shape)) {
	needs.NoRaceDetector(t)
	for name, line := range testVariants(maps.Clone(homeLines), "8 Mbit/s", "20 Mbit/s") {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3, Network: line}, func(t *testing.T, w *testTelegram) { f(t, w, line) })
		})
	}
}

func TestSeeksOnASharedLine(t *testing.T) {
	onHomeLines(t, func(t *testing.T, w *testTelegram, line fake.Shape) {
		p := w.connectedPool(1, nil)
		e := w.newEngine(p)
		v := w.newViewer(e, 1)
		<-v.seek(mib)
		time.Sleep(4 * time.Second)
		want := func(what string, got, most float64) {
			if got > most {
				t.Errorf("%s takes %.2f times what the line allows, want at most %v", what, got, most)
			}
		}
		want("a seek", v.medianSeek(line, 0), 1.6)
		want("a seek after ten skips", v.medianSeek(line, 10), 2)
		keep := w.startLoad(p, fillChunks, teleplay.Fill)
		want("a seek during a keep", v.medianSeek(line, 0), 2)
		keep.stop()
		w.newViewer(e, 2).seek(1)
		v.seek(1)
		time.Sleep(10 * time.Second)
		calls := p.Stats().Parts
		time.Sleep(10 * time.Second)
		if got := float64(p.Stats().Parts-calls) / 10; got > 10.5 && line.Downlink < 3e6 {
			t.Errorf("two viewers make %.1f calls a second", got)
		}
		line.Downlink -= min(filmRate, line.Downlink/2) // the first viewer's share
		want("a second viewer's seek", v.medianSeek(line, 0), 2.5)
		if s := p.Stats(); s.Hedges+s.TimedOut > s.Parts/100 {
			t.Errorf("requests that waited behind the line were repeated: %+v", s)
		}
	})
}

// lineDelay returns the median time that small calls of another bot wait in the line's queues during the time d.
func (w *testTelegram) lineDelay(b *telegram.MainBot, line fake.Shape, d time.Duration) time.Duration {
	var delays []time.Duration
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(time.Duration(len(delays)*37%100) * ms) {
		began := time.Now()
		if _, err := b.WriteText(w.t.Context(), 0, "hello"); err != nil {
			w.t.Fatal(err)
		}
		delays = append(delays, time.Since(began)-line.RTT)
	}
	return slices.Sorted(slices.Values(delays))[len(delays)/2]
}

// traffic returns the bytes that the fake Telegram has sent and received so far.
func (w *testTelegram) traffic() (down, up float64) {
	var stats struct {
		Totals struct {
			Down float64 `json:"bytes_sent"`
			Up   float64 `json:"bytes_received"`
		}
	}
	w.control("GET", "/stats", nil, &stats)
	return stats.Totals.Down, stats.Totals.Up
}

// startUpload uploads until the test ends.
func (w *testTelegram) startUpload(b *telegram.MainBot) {
	var sending sync.WaitGroup
	w.t.Cleanup(sending.Wait)
	for i := range 8 {
		sending.Go(func() {
			for data := make([]byte, uploadPart); w.t.Context().Err() == nil; {
				if err := b.SaveParts(w.t.Context(), uploadOf(int64(i+1), uploadPart), data); err != nil && w.t.Context().Err() == nil {
					w.t.Error(err)
					return
				}
			}
		})
	}
}

// TestBackgroundGivesWay: a keep and an upload use most of a free line with little delay and few calls. They leave most
// of it to foreign traffic, and take it back afterwards.
func TestBackgroundGivesWay(t *testing.T) {
	for _, direction := range []string{"down", "up"} {
		t.Run(direction, func(t *testing.T) {
			onHomeLines(t, func(t *testing.T, w *testTelegram, line fake.Shape) {
				p := w.connectedPool(1, nil)
				b, _ := w.runMainBot(fixedState{})
				time.Sleep(3 * time.Second)
				var delay time.Duration
				measured := map[string]time.Duration{"down": 15 * time.Second, "up": 45 * time.Second}[direction] // parts of uploads are large
				share := func(settle time.Duration) float64 {
					time.Sleep(settle)
					began := time.Now()
					down, up := w.traffic()
					delay = w.lineDelay(b, line, measured)
					downAfter, upAfter := w.traffic()
					share := max((downAfter-down)/float64(line.Downlink), (upAfter-up)/float64(line.Uplink)) / time.Since(began).Seconds()
					t.Logf("%.2f of the line, with a delay of %v", share, delay)
					return share
				}
				if direction == "down" {
					w.startLoad(p, fillChunks, teleplay.Fill)
				} else {
					w.startUpload(b)
				}
				time.Sleep(10*time.Second + 2*lineTime(uploadPart, float64(line.Uplink)))
				calls := p.Stats().Parts
				most := max(100*ms, lineTime(teleplay.PartSize, float64(line.Downlink))) // no request is smaller than a part
				if got := share(0); got < 0.8 || delay > most {
					t.Errorf("it has %.2f of a free line and adds %v, want 0.8 and at most %v", got, delay, most)
				}
				if got := float64(p.Stats().Parts-calls) / measured.Seconds(); got > max(10.5, 1.2*float64(line.Downlink)/mib) {
					t.Errorf("it makes %.1f calls a second", got)
				}
				w.control("PATCH", "/network", jsonObject{"default": jsonObject{fmt.Sprint("foreign_", direction): "300ms"}}, nil)
				if got := share(5 * time.Second); (got < 0.1 && line.Queue > 100*ms) || (got > 0.45 && line.Uplink > 100_000) {
					t.Errorf("it has %.2f of the line beside foreign traffic, want 0.1 to 0.45", got)
				}
				w.control("PATCH", "/network", jsonObject{"default": jsonObject{fmt.Sprint("foreign_", direction): nil}}, nil)
				if got := share(10*time.Second + 60*line.RTT); got < 0.75 {
					t.Errorf("it has %.2f of the line after the foreign traffic, want 0.75", got)
				}
			})
		})
	}
}

// TestViewersKeepTheirShare: foreign traffic, which fills the queue, does not starve a viewer.
func TestViewersKeepTheirShare(t *testing.T) {
	needs.NoRaceDetector(t)
	line := homeLine(8, 250*ms)
	line.ForeignDown = 400 * ms
	inBubble(t, fake.Options{Bots: 2, Network: line}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		time.Sleep(5 * time.Second)
		load := w.startLoad(p, 3, teleplay.ReadAhead)
		time.Sleep(10 * time.Second)
		if rate := load.bytesIn(30*time.Second) / 30; rate < 1.2*filmRate {
			t.Errorf("the viewer has %d bytes/s, want more than the film's %v", rate, filmRate)
		}
	})
}

// TestSeeksFollowTheLinesRate: the window shrinks and grows with the line.
func TestSeeksFollowTheLinesRate(t *testing.T) {
	needs.NoRaceDetector(t)
	inBubble(t, fake.Options{Bots: 2, Network: homeLine(20, 60*ms)}, func(t *testing.T, w *testTelegram) {
		v := w.newViewer(w.newEngine(w.connectedPool(1, nil)), 1)
		for _, mbit := range []float64{20, 3, 20} {
			line := homeLine(mbit, 60*ms)
			w.control("PATCH", "/network", jsonObject{"default": jsonObject{"downlink": line.Downlink}}, nil)
			v.seek(1)
			time.Sleep(5 * time.Second)
			if got := v.medianSeek(line, 0); got > 1.6 {
				t.Errorf("at %v Mbit/s a seek takes %.2f times what the line allows, want at most 1.6", mbit, got)
			}
		}
	})
}
