package telegram_test

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestSlowResolver: if the first helper bot takes long to read a storage message, another helper
// bot soon reads it, too, so that a player waits at most 0.5 s.
func TestSlowResolver(t *testing.T) {
	slow := func(method string) func(*testTelegram) {
		return func(w *testTelegram) {
			w.addFault(jsonObject{"method": method, "count": 1, "do": jsonObject{"delay": "3s"}})
		}
	}
	silent := func(bot int) func(*testTelegram) {
		return func(w *testTelegram) {
			w.control("POST", "/connections/stall", jsonObject{"account": w.info.Bots[bot].ID, "for": "60s"}, nil)
		}
	}
	for name, c := range map[string]struct {
		known bool // whether the bots have downloaded another file before
		delay func(*testTelegram)
	}{
		"slow to read":     {false, slow("channels.getMessages")},
		"slow to find":     {false, slow("channels.getChannels")},
		"half open, one":   {true, silent(1)},
		"half open, two":   {true, silent(2)},
		"half open, three": {true, silent(3)},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 4, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(3, withLanes(2))
				if c.known {
					w.warmFilm(p)
				}
				message := w.storeFiles(syntheticFile(2, filmSize))[0]
				c.delay(w)
				if s := timedFetch(t, p, message, 0, teleplay.Urgent); s.first > 500*time.Millisecond || s.whole > time.Second {
					t.Errorf("a seek is too slow while one bot cannot read the storage message: first byte after %v, whole chunk after %v", s.first, s.whole)
				}
			})
		})
	}
}

// TestMissingMessageWithLongRoundTrip: only two of four helper bots try to read a storage message
// that was deleted, even if the response takes 200 ms. This applies to Fetch and to
// PrefetchReferences.
func TestMissingMessageWithLongRoundTrip(t *testing.T) {
	inBubble(t, fake.Options{Bots: 5, Network: fake.Shape{RTT: 200 * time.Millisecond, Rate: 5e6}}, func(t *testing.T, w *testTelegram) {
		ids := w.storeFiles(syntheticFile(1, smallSize), syntheticFile(2, smallSize))
		p := w.connectedPool(4, withLanes(2))
		for _, id := range ids {
			w.control("DELETE", fmt.Sprintf("/channels/%d/messages/%d", w.info.Channels[0].ID, id), nil, nil)
		}
		if err := readChunk(p, ids[0], 0, smallSize); errorCode(err) != "file_missing" {
			t.Errorf("Fetch of a deleted storage message returned error %v, want file_missing", err)
		}
		time.Sleep(2 * time.Second)
		if n := len(w.calls("channels.getMessages")); n != 2 {
			t.Errorf("Fetch of a deleted storage message sent %d channels.getMessages requests, want 2", n)
		}
		p.PrefetchReferences(ids)
		time.Sleep(5 * time.Second)
		if n := len(w.calls("channels.getMessages")); n != 4 {
			t.Errorf("PrefetchReferences for two deleted storage messages sent %d channels.getMessages requests, want 2", n-2)
		}
		if err := readChunk(p, ids[1], 0, smallSize); errorCode(err) != "file_missing" {
			t.Errorf("Fetch of a deleted storage message returned error %v, want file_missing", err)
		}
		if n := len(w.calls("channels.getMessages")); n != 4 {
			t.Errorf("Fetch of a storage message that is known to be deleted sent %d channels.getMessages requests, want none", n-4)
		}
	})
}

// TestPrefetchBeforeHelperIsReady: if PrefetchReferences is called while no helper bot is logged
// in, the pool reads the storage messages as soon as one is.
func TestPrefetchBeforeHelperIsReady(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		message := w.storeFiles(syntheticFile(1, filmSize))[0]
		for _, dc := range []int{2, 4} {
			w.control("PUT", fmt.Sprint("/dcs/", dc), jsonObject{"up": false, "how": "refuse", "for": "2s"}, nil)
		}
		p := telegram.NewPool(w.options(w.keys(2)), w.tokens(1, 2))
		runInBackground(t, "pool", p.Run)
		p.PrefetchReferences([]int32{message})
		time.Sleep(time.Minute)
		if n := len(w.calls("channels.getMessages")); n != 1 {
			t.Errorf("PrefetchReferences sent %d channels.getMessages requests, want 1", n)
		}
		if err := readChunk(p, message, 0, filmSize); err != nil {
			t.Error(err)
		}
		if n := len(w.calls("channels.getMessages")); n != 1 {
			t.Errorf("%d channels.getMessages requests were sent until the first download had ended, want only the one of PrefetchReferences", n)
		}
	})
}

// TestRenewedReferenceExpires: a file reference expires that was renewed once but never used. The
// next download fetches another reference and takes at most a second until the first byte.
func TestRenewedReferenceExpires(t *testing.T) {
	for _, helpers := range []int{1, 2} {
		t.Run(fmt.Sprint(helpers), func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
				w.control("PATCH", "/settings", jsonObject{"reference_ttl": "3h"}, nil)
				message := w.storeFiles(syntheticFile(1, filmSize))[0]
				p := w.connectedPool(helpers, withLanes(2))
				p.PrefetchReferences([]int32{message})
				time.Sleep(61 * time.Minute)
				p.PrefetchReferences([]int32{message}) // this call renews the file reference, which is more than an hour old
				time.Sleep(time.Minute)
				if n := len(w.calls("channels.getMessages")); n != 2*helpers {
					t.Errorf("the bots sent %d channels.getMessages requests for two calls of PrefetchReferences, want 2 from each helper bot", n)
				}
				time.Sleep(4 * time.Hour)
				if s := timedFetch(t, p, message, 0, teleplay.Urgent); s.first > time.Second {
					t.Errorf("the first byte arrived after %v although only the file reference had expired, want at most 1 s", s.first)
				}
				if n := w.totals().ReferenceErrors; n == 0 {
					t.Error("the fake Telegram refused no file reference as expired, want at least one")
				}
			})
		})
	}
}

// TestLearnedReferenceLife: after a file reference has expired earlier than expected, the pool
// renews references more often. An hour later it renews them less often again.
func TestLearnedReferenceLife(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, withLanes(2))
		message := w.storeFiles(syntheticFile(1, smallSize))[0]
		if err := readChunk(p, message, 0, smallSize); err != nil {
			t.Fatal(err)
		}
		w.control("POST", "/references/expire", jsonObject{}, nil)
		readFor := func(d time.Duration) (renewals int) {
			t.Helper()
			before := len(w.calls("channels.getMessages"))
			for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(time.Second) {
				if err := readChunk(p, message, 0, smallSize); err != nil {
					t.Error(err)
				}
			}
			return len(w.calls("channels.getMessages")) - before
		}
		if n := readFor(2 * time.Minute); n < 5 {
			t.Errorf("the pool renewed a file reference %d times in two minutes, want at least 5 after a reference has expired early", n)
		}
		time.Sleep(time.Hour)
		if n := readFor(2 * time.Minute); n > 2 {
			t.Errorf("an hour after a file reference had expired early, the pool still renewed a reference %d times in two minutes, want at most 2", n)
		}
	})
}

// TestWrongSizeAffectsNoOtherFetch: a call of Fetch that expects another file size than the real
// one fails. Calls for the same file with the right size succeed at the same time.
func TestWrongSizeAffectsNoOtherFetch(t *testing.T) {
	needs.RaceDetector(t)
	inBubble(t, fake.Options{Bots: 3, Network: benchNetwork}, func(t *testing.T, w *testTelegram) {
		const size = 3*mib - 5
		p := w.connectedPool(2, withLanes(2))
		message := w.storeFiles(syntheticFile(1, size))[0]
		if err := readChunk(p, message, 2, size+5); errorCode(err) != "file_missing" ||
			len(w.calls("channels.getMessages")) != 2 || len(w.calls("upload.getFile")) != 0 {
			t.Errorf("Fetch with a wrong file size returned error %v after %d channels.getMessages requests, want file_missing after 2 and no file request",
				err, len(w.calls("channels.getMessages")))
		}
		wrong := make(chan error, 1)
		for i := range uint16(3) {
			go func() { wrong <- readChunk(p, message, 2, size+5) }()
			id := teleplay.ChunkID{Message: message, Index: i}
			b, err := fetch(t.Context(), p, id, size, 0)
			if err != nil || !bytes.Equal(b, syntheticBytes(1, id.Offset(), id.Length(size))) {
				t.Errorf("chunk %d: Fetch with the right file size returned %d bytes and error %v, want the bytes of the file", i, len(b), err)
			}
			if err := <-wrong; errorCode(err) != "file_missing" {
				t.Errorf("Fetch with a wrong file size returned error %v, want file_missing", err)
			}
		}
	})
}

// TestWrongOptions: Fetch and Run of a pool with wrong options return errors, and
// PrefetchReferences, Stats and Ready do not panic.
func TestWrongOptions(t *testing.T) {
	o := telegram.Options{DC: "x", Dial: func(context.Context, string, string) (net.Conn, error) { return nil, net.ErrClosed }}
	p := telegram.NewPool(o, []string{"1:a"})
	p.PrefetchReferences([]int32{1})
	id := teleplay.ChunkID{Message: 1}
	if _, err := fetch(t.Context(), p, id, smallSize, 0); errorCode(err) != "upstream_timeout" {
		t.Errorf("Fetch of a pool with wrong options returned error %v, want upstream_timeout", err)
	}
	if n := p.Stats().Lanes; n != 0 || p.Ready() {
		t.Errorf("a pool with wrong options has %d connections and is ready: %v; want no connection and not ready", n, p.Ready())
	}
	if err := p.Run(t.Context()); err == nil {
		t.Error("Run of a pool with wrong options returned no error, want one")
	}
}
