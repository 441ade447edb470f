package telegram_test

import (
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestMissingMessage: Fetch of a file whose storage message was deleted fails within two round
// trips. Each of two bots tries to read the missing message at most once a minute, and other files are not
// affected.
func TestMissingMessage(t *testing.T) {
	const rtt = 50 * time.Millisecond
	inBubble(t, fake.Options{Bots: 3, Network: fake.Shape{RTT: rtt}}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(2, nil)
		ids := w.storeFiles(syntheticFile(1, smallSize), syntheticFile(2, smallSize))
		for range 4 {
			if err := readChunk(p, ids[1], 0, smallSize); err != nil {
				t.Fatal(err)
			}
		}
		w.control("DELETE", fmt.Sprintf("/channels/%d/messages/%d", w.info.Channels[0].ID, ids[0]), nil, nil)
		time.Sleep(time.Second)
		start := time.Now()
		for i := range 1850 {
			readStart := time.Now()
			err := readChunk(p, ids[0], 0, smallSize)
			if !errors.Is(err, teleplay.ErrNotFound) || errorCode(err) != "file_missing" {
				t.Fatalf("Fetch of a deleted storage message returned error %v, want file_missing", err)
			}
			if took := time.Since(readStart); took > 2*rtt {
				t.Fatalf("Fetch of a deleted storage message returned its error after %v, want at most two round trips", took)
			}
			if i%100 == 0 {
				if err := readChunk(p, ids[1], 0, smallSize); err != nil {
					t.Error(err)
				}
			}
			time.Sleep(100 * time.Millisecond)
		}
		var at []time.Duration
		for _, c := range w.callsSince("channels.getMessages", 0, start) {
			at = append(at, c.Date.Sub(start).Truncate(time.Second))
		}
		if diff := cmp.Diff([]time.Duration{0, 0, time.Minute, time.Minute, 2 * time.Minute, 2 * time.Minute, 3 * time.Minute, 3 * time.Minute},
			at); diff != "" {
			t.Errorf("channels.getMessages was called at wrong times (-want +got):\n%s", diff)
		}
		if n := w.callsSince("upload.getFile", 0, start); len(n) != 19 {
			t.Errorf("%d file requests were sent, want only the 19 for the other file", len(n))
		}
	})
}

// TestBotWithoutChannelAccess: the pool does not use a helper bot that has no access to the storage
// channel. It tries the bot again after five minutes. The log has one error, which says what the
// operator can do.
func TestBotWithoutChannelAccess(t *testing.T) {
	needs.RaceDetector(t)
	for name, c := range map[string]struct {
		denyAccess, allowAccess func(w *testTelegram, bot string)
		logged                  string
	}{
		"no member": {
			func(w *testTelegram, bot string) {
				w.control("PATCH", "/bots/"+bot, jsonObject{"channel_role": "none"}, nil)
			},
			func(w *testTelegram, bot string) {
				w.control("PATCH", "/bots/"+bot, jsonObject{"channel_role": "admin"}, nil)
			},
			"CHANNEL_",
		},
		"no right": {
			func(w *testTelegram, bot string) {
				w.addFault(jsonObject{"method": "channels.getMessages", "account": w.info.Bots[1].ID, "count": 0, "do": errorFault(400, "CHAT_ADMIN_REQUIRED")})
			},
			func(w *testTelegram, bot string) { w.control("DELETE", "/faults", nil, nil) },
			"CHAT_ADMIN_REQUIRED",
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3, Network: fake.Shape{RTT: 20 * time.Millisecond, Rate: 5_000_000}}, func(t *testing.T, w *testTelegram) {
				bot := w.info.Bots[1].ID
				c.denyAccess(w, fmt.Sprint(bot))
				var log logLines
				p := w.connectedPool(2, func(o *telegram.Options) { o.Log = slog.New(slog.NewTextHandler(&log, nil)) })
				message := w.storeFiles(syntheticFile(1, smallSize))[0]
				read := func() {
					t.Helper()
					if err := readChunk(p, message, 0, smallSize); err != nil {
						t.Error(err)
					}
				}
				start := time.Now()
				for range 50 {
					read()
					time.Sleep(100 * time.Millisecond)
				}
				pausedSince := time.Now()
				for range 280 {
					read()
					time.Sleep(time.Second)
				}
				for _, m := range []string{"upload.getFile", "channels.getMessages", "channels.getChannels"} {
					if n := w.callsSince(m, bot, pausedSince); len(n) != 0 {
						t.Errorf("the bot without access to the storage channel sent %d requests of the method %s while it was paused", len(n), m)
					}
				}
				if n := errorCounts(p, bot); len(n) != 1 {
					t.Errorf("the pool counted the errors %v for the bot without access to the storage channel, want one kind", n)
				}
				if n := log.count(fmt.Sprintf("bot=%d", bot)); n != 1 || log.count(c.logged) != 1 ||
					log.count("level=ERROR") != 1 || log.count("administrator") != 1 {
					t.Errorf("the log has %d lines about the bot without access to the storage channel, want one that says what to do: %v", n, log.text)
				}
				c.allowAccess(w, fmt.Sprint(bot))
				time.Sleep(time.Until(start.Add(5*time.Minute + 6*time.Second)))
				read() // this download makes the bot read the storage message in the background
				time.Sleep(time.Second)
				var all sync.WaitGroup
				for range 16 {
					all.Go(read)
				}
				all.Wait()
				if n := w.callsSince("upload.getFile", bot, pausedSince); len(n) == 0 {
					t.Error("the bot sent no file request after its access to the storage channel was restored, want at least one")
				}
			})
		})
	}
}
