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

func errorCode(err error) string {
	var e *teleplay.Error
	if !errors.As(err, &e) {
		return fmt.Sprint(err)
	}
	return e.Code
}

// TestExpiredReferences: all file references expire, and then 32 chunks are fetched at the same
// time. Each bot reads the storage message once, and no fetch fails. An expired reference delays a
// fetch by at most two round trips.
func TestExpiredReferences(t *testing.T) {
	needs.RaceDetector(t)
	const rtt = 50 * time.Millisecond
	inBubble(t, fake.Options{Bots: 4, Network: fake.Shape{RTT: rtt}}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(3, nil)
		const size = 32 * mib
		message := w.storeFiles(syntheticFile(1, size))[0]
		read := func() {
			var all sync.WaitGroup
			for i := range uint16(32) {
				all.Go(func() {
					u := teleplay.ReadAhead
					if i == 0 {
						u = teleplay.Urgent
					}
					if err := p.Fetch(t.Context(), teleplay.Want{ID: teleplay.ChunkID{Message: message, Index: i}, Size: mib, Urgency: u},
						newChunkSink(mib)); err != nil {
						t.Error(err)
					}
				})
			}
			all.Wait()
		}
		read()
		before := time.Now()
		time.Sleep(time.Millisecond)
		w.control("POST", "/references/expire", jsonObject{}, nil)
		read()
		for _, b := range w.info.Bots[1:] {
			if n := len(w.callsSince("channels.getMessages", b.ID, before)); n != 1 {
				t.Errorf("bot %d read the storage message %d times after the file references had expired, want once", b.ID, n)
			}
			if n := errorCounts(p, b.ID); len(n) != 1 || n["reference"] == 0 {
				t.Errorf("bot %d got the errors %v, want only expired file references", b.ID, n)
			}
		}
		small := w.storeFiles(syntheticFile(2, smallSize))[0]
		for i, most := range []time.Duration{4 * rtt, rtt, rtt, 3 * rtt} {
			if i == 3 {
				w.control("POST", "/references/expire", jsonObject{}, nil)
			}
			time.Sleep(time.Second)
			start := time.Now()
			if err := readChunk(p, small, 0, smallSize); err != nil {
				t.Error(err)
			}
			if took := time.Since(start); took > most {
				t.Errorf("fetch %d of the small file took %v, want at most %v", i, took, most)
			}
		}
	})
}

// TestReferenceNeverAccepted: Telegram rejects all file references of a file. A bot whose reference
// was rejected tries one new reference. When three bots have done that, the fetch fails.
func TestReferenceNeverAccepted(t *testing.T) {
	for _, message := range []string{"FILE_REFERENCE_INVALID", "FILE_ID_INVALID", "LOCATION_INVALID"} {
		t.Run(message, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 6}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(5, nil)
				file := w.storeFiles(syntheticFile(1, smallSize))[0]
				w.addFault(jsonObject{"method": "upload.getFile", "count": 0, "do": errorFault(400, message)})
				if err := readChunk(p, file, 0, smallSize); errorCode(err) != "upstream_timeout" {
					t.Errorf("Fetch returned error %v, want upstream_timeout", err)
				}
				requests := map[int64]int{}
				for _, c := range w.calls("upload.getFile") {
					requests[c.Account]++
				}
				twice := 0
				for bot, n := range requests {
					if reads := len(w.callsSince("channels.getMessages", bot, time.Time{})); n > 2 || reads > 2 {
						t.Errorf("bot %d sent %d file requests and read the storage message %d times, want at most 2 of each", bot, n, reads)
					}
					if n == 2 {
						twice++
					}
				}
				if twice != 3 {
					t.Errorf("%d bots tried a second file reference, want 3", twice)
				}
			})
		})
	}
}

// TestBadResponses: if a response has too few or too many bytes, or redirects to a CDN, its parts are
// requested once more. A response that arrives twice causes no further request. The file has the
// right bytes.
func TestBadResponses(t *testing.T) {
	for name, do := range map[string]jsonObject{
		"short": {"short": 512}, "long": {"long": 512}, "CDN": {"cdn_redirect": true}, "twice": {"twice": true},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(2, nil)
				const size, seed = 4 * mib, 5
				message := w.storeFiles(syntheticFile(seed, size))[0]
				if got, want := hashFile(t, p, message, seed, size); got != want {
					t.Fatal("the file has wrong bytes before any bad response")
				}
				again := int64(1)
				if name == "twice" {
					again = 0
				}
				before := len(w.calls("upload.getFile"))
				w.addFault(jsonObject{"method": "upload.getFile", "nth": 7, "do": do})
				if got, want := hashFile(t, p, message, seed, size); got != want {
					t.Error("the download of a file delivered wrong bytes after one bad response, want the bytes of the file")
				}
				var good int64
				for _, c := range w.calls("upload.getFile")[before:] {
					if c.Fault == 0 || again == 0 {
						good += c.Bytes
					}
				}
				if good != size {
					t.Errorf("the good responses have %d bytes, want the file's %d", good, size)
				}
				met := map[string]int64{}
				for _, b := range w.info.Bots[1:] {
					for r, n := range errorCounts(p, b.ID) {
						met[r] += n
					}
				}
				want := map[string]int64{}
				if again > 0 {
					want["bytes"] = 1
				}
				if diff := cmp.Diff(want, met); diff != "" {
					t.Errorf("wrong error counts of the helper bots (-want +got):\n%s", diff)
				}
			})
		})
	}
}

// TestFileMigration: when Telegram responds with FILE_MIGRATE, the pool asks the named data centre
// for the file. It also remembers where the file is.
func TestFileMigration(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, nil)
		media := syntheticFile(1, smallSize)
		media["dc"] = 4
		message := w.storeFiles(media)[0]
		if err := readChunk(p, message, 0, smallSize); err != nil {
			t.Fatal(err)
		}
		for _, c := range []struct {
			fault string
			want  []int
		}{{"FILE_MIGRATE_2", []int{4, 2, 4}}, {"", []int{4}}} { // the fault names data centre 2, which sends the bot back to data centre 4
			before := len(w.calls("upload.getFile"))
			if c.fault != "" {
				w.addFault(jsonObject{"method": "upload.getFile", "do": errorFault(303, c.fault)})
			}
			if err := readChunk(p, message, 0, smallSize); err != nil {
				t.Error(err)
			}
			var dcs []int
			for _, c := range w.calls("upload.getFile")[before:] {
				dcs = append(dcs, c.DC)
			}
			if diff := cmp.Diff(c.want, dcs); diff != "" {
				t.Errorf("upload.getFile was called at wrong data centres (-want +got):\n%s", diff)
			}
		}
		if diff := cmp.Diff(map[string]int64{"migrate": 2}, errorCounts(p, w.info.Bots[1].ID)); diff != "" {
			t.Errorf("wrong error counts of the helper bot (-want +got):\n%s", diff)
		}
	})
}

// TestBadRequestIsReported: if Telegram rejects a file request as invalid, that is a bug of
// TelePlay. The pool logs an error and does not send the request again, also not with another bot.
func TestBadRequestIsReported(t *testing.T) {
	for _, message := range []string{"OFFSET_INVALID", "LIMIT_INVALID"} {
		t.Run(message, func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
				var log logLines
				p := w.connectedPool(2, func(o *telegram.Options) { o.Log = slog.New(slog.NewTextHandler(&log, nil)) })
				file := w.storeFiles(syntheticFile(1, smallSize))[0]
				w.addFault(jsonObject{"method": "upload.getFile", "count": 0, "do": errorFault(400, message)})
				if err := readChunk(p, file, 0, smallSize); err == nil || errors.Is(err, teleplay.ErrUnavailable) {
					t.Errorf("Fetch returned error %v for an invalid request, want one that is not ErrUnavailable", err)
				}
				if n := len(w.calls("upload.getFile")); n != 1 || log.count("level=ERROR") != 1 {
					t.Errorf("after an invalid request there are %d file requests and %d error lines in the log, want one of each", n, log.count("level=ERROR"))
				}
				if n := p.Stats().Errors; len(n) != 1 {
					t.Errorf("the pool counted the errors %v, want one kind of error for one bot", n)
				}
			})
		})
	}
}

// TestServerErrors: after an internal error of Telegram, a part that a player waits for is
// requested from another bot at once. Other parts are requested again after 0.1 s, then after
// another 0.4 s, and then every 1.6 s for 30 s.
func TestServerErrors(t *testing.T) {
	for _, f := range []jsonObject{errorFault(500, "RPC_CALL_FAIL"), errorFault(-500, "NO_WORKERS"), errorFault(400, "TIMEOUT")} {
		t.Run(fmt.Sprint(f), func(t *testing.T) {
			inBubble(t, fake.Options{Bots: 3}, func(t *testing.T, w *testTelegram) {
				p := w.connectedPool(2, nil)
				message := w.storeFiles(syntheticFile(1, smallSize))[0]
				w.addFault(jsonObject{"method": "upload.getFile", "do": f})
				start := time.Now()
				if err := readChunk(p, message, 0, smallSize); err != nil {
					t.Error(err)
				}
				calls := w.calls("upload.getFile")
				if len(calls) != 2 || calls[0].Account == calls[1].Account || time.Since(start) > 0 {
					t.Errorf("after an internal error of Telegram, there are %d file requests in %v, want 2 of different bots at once",
						len(calls), time.Since(start))
				}
				time.Sleep(time.Second)
				w.addFault(jsonObject{"method": "upload.getFile", "count": 0, "do": f})
				start = time.Now()
				err := p.Fetch(t.Context(), teleplay.Want{ID: teleplay.ChunkID{Message: message}, Size: smallSize, Urgency: teleplay.ReadAhead},
					newChunkSink(smallSize))
				if errorCode(err) != "upstream_timeout" {
					t.Errorf("Fetch returned error %v, want upstream_timeout", err)
				}
				var at []time.Duration
				for _, c := range w.calls("upload.getFile")[2:] {
					at = append(at, c.Date.Sub(start))
				}
				want := []time.Duration{0, 100 * ms}
				for at := 500 * ms; at < 30*time.Second; at += 1600 * ms {
					want = append(want, at)
				}
				if diff := cmp.Diff(want, at); diff != "" {
					t.Errorf("the requests came at wrong times (-want +got):\n%s", diff)
				}
			})
		})
	}
}

// TestRequestTimeouts: if no response arrives, a part that a player waits for is requested again
// after 5 s, and any other part after 15 s. A connection that answers pings is replaced only
// when one of its requests has had no response for 40 s.
func TestRequestTimeouts(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		var d dialLog
		p := w.connectedPool(1, func(o *telegram.Options) { d.record(o); o.Lanes, o.MaxLanes = 1, 1 })
		message := w.storeFiles(syntheticFile(1, smallSize))[0]
		read := func(u teleplay.Urgency) time.Duration {
			start := time.Now()
			if err := p.Fetch(t.Context(), teleplay.Want{ID: teleplay.ChunkID{Message: message}, Size: smallSize, Urgency: u},
				newChunkSink(smallSize)); err != nil {
				t.Error(err)
			}
			return time.Since(start)
		}
		read(teleplay.Urgent)
		start := time.Now()
		for u, want := range map[teleplay.Urgency]time.Duration{teleplay.Urgent: 5 * time.Second, teleplay.ReadAhead: 15 * time.Second} {
			w.addFault(jsonObject{"method": "upload.getFile", "do": jsonObject{"drop": true}})
			time.Sleep(time.Second)
			if took := read(u); took != want+100*time.Millisecond {
				t.Errorf("a lost response delayed a chunk with urgency %d by %v, want 5.1 s for urgency 0 and 15.1 s for others", u, took)
			}
		}
		if n := d.between(start, time.Now()); len(n) != 0 {
			t.Errorf("the bot opened %d new connections after single lost responses, want none before 40 s", len(n))
		}
		time.Sleep(30 * time.Second)
		if n := d.between(start, time.Now()); len(n) != 1 {
			t.Errorf("the bot opened %d new connections, want one that replaces the connection with lost responses", len(n))
		}
		read(teleplay.Urgent)
		w.addFault(jsonObject{"method": "upload.getFile", "count": 2, "do": jsonObject{"drop": true}})
		read(teleplay.Urgent)
		if n := d.between(start, time.Now()); len(n) != 1 || p.Stats().TimedOut != 4 {
			t.Errorf("the bot opened %d new connections, want 1; %d requests timed out, want 4", len(n), p.Stats().TimedOut)
		}
	})
}

// TestConnectionNotInitialized: Telegram forgets that the client has called initConnection on its
// connections, and rejects all further calls on them. The bots open new connections, and neither a
// download nor a message fails.
func TestConnectionNotInitialized(t *testing.T) {
	inBubble(t, fake.Options{Bots: 2}, func(t *testing.T, w *testTelegram) {
		p := w.connectedPool(1, withLanes(1))
		b, _ := w.runMainBot(fixedState{})
		in := newInbox(t, b)
		w.userSends(jsonObject{"text": "hello"})
		in.next(t)
		message := w.storeFiles(syntheticFile(1, smallSize))[0]
		var open struct{ Sessions []struct{ Connection int64 } }
		w.control("GET", "/sessions?open=true", nil, &open)
		for _, s := range open.Sessions {
			w.addFault(jsonObject{"method": "*", "connection": s.Connection, "count": 0, "do": errorFault(400, "CONNECTION_NOT_INITED")})
		}
		if err := readChunk(p, message, 0, smallSize); err != nil {
			t.Error(err)
		}
		w.botSends(b, "hi", 1)
		if n := w.totals(); len(open.Sessions) != 2 || n.Logins != 0 || n.Exchanges != 0 {
			t.Errorf("there were %d connections at the start, want 2; the fake Telegram counted %+v, want no login and no new auth key", len(open.Sessions), n)
		}
	})
}
