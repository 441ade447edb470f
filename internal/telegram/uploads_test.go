package telegram_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/telegram/fake"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

const (
	uploadPart = teleplay.UploadPartSize
	fastLine   = 25_000_000 // 200 Mbit/s
	slowLine   = 62_500     // 0.5 Mbit/s
)

func onUplink(t *testing.T, rate int64, f func(*testing.T, *testTelegram, *telegram.MainBot)) {
	t.Helper()
	inBubble(t, fake.Options{Bots: 1, Network: fake.Shape{RTT: 100 * time.Millisecond, Uplink: rate}}, func(t *testing.T, w *testTelegram) {
		b, _ := w.runMainBot(fixedState{})
		time.Sleep(2 * time.Second)
		f(t, w, b)
	})
}

func uploadOf(random int64, size int) teleplay.ResumableUpload {
	return teleplay.ResumableUpload{Name: "a.bin", Size: int64(size), Random: random}
}

// sendFiles sends files of one size with a goroutine for each part, and returns how long that took.
func sendFiles(t *testing.T, b *telegram.MainBot, files, size int) time.Duration {
	t.Helper()
	var g errgroup.Group
	began, data := time.Now(), make([]byte, uploadPart)
	for range files {
		file := uploadOf(rand.Int64(), size)
		for offset := 0; offset < size; offset += uploadPart {
			u := file
			u.Received = int64(offset)
			g.Go(func() error { return b.SaveParts(t.Context(), u, data[:min(uploadPart, size-offset)]) })
		}
	}
	if err := g.Wait(); err != nil {
		t.Error(err)
	}
	return time.Since(began)
}

type uploadCounts struct {
	Connections, Floods, Logins, Exchanges int
	MaxConnections                         int `json:"connections_max"`
	Uploaded                               int `json:"bytes_uploaded"`
	Received                               int `json:"bytes_received"`
	WhileFlooded                           int `json:"calls_while_flooded"`
	Ignored                                int `json:"waits_ignored"`
}

func (w *testTelegram) uploadCounts() uploadCounts {
	var stats struct{ Totals uploadCounts }
	w.control("GET", "/stats", nil, &stats)
	return stats.Totals
}

func lineTime(bytes int, rate float64) time.Duration {
	return time.Duration(float64(bytes) / rate * float64(time.Second))
}

func TestUploadsFillAFastLine(t *testing.T) {
	needs.RaceDetector(t)
	const total = 20 << 20
	for _, size := range []int{total, 128 << 10} {
		onUplink(t, fastLine, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
			// The first upload needs two round trips to connect and one to measure. The last response takes one more.
			for _, trips := range []time.Duration{4, 1} {
				want := lineTime(total, 0.95*fastLine) + trips*100*time.Millisecond
				if took := sendFiles(t, b, total/size, size); took > want {
					t.Errorf("files of %d bytes took %v, want at most %v", size, took, want)
				}
			}
			time.Sleep(61 * time.Second)
			if c := w.uploadCounts(); c.MaxConnections != 5 || c.Connections != 1 || c.Logins+c.Exchanges != 0 || c.Uploaded != 2*total {
				t.Errorf("Telegram has counted %+v, want 4 further connections that have ended, no login, and each byte once", c)
			}
		})
	}
}

func TestPartsAreRepeated(t *testing.T) {
	for name, do := range map[string]jsonObject{
		"reset": {"reset": true}, "stall": {"stall": "1h"}, "no response": {"drop": true},
		"server error": errorFault(500, "INTERNAL"), "short wait": errorFault(420, "FLOOD_PREMIUM_WAIT_9"),
	} {
		t.Run(name, func(t *testing.T) {
			onUplink(t, fastLine, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
				w.addFault(jsonObject{"method": "upload.saveFilePart", "nth": 2, "do": do})
				u := uploadOf(1, 3*uploadPart)
				began := time.Now()
				if err := b.SaveParts(t.Context(), u, make([]byte, u.Size)); err != nil || time.Since(began) > 90*time.Second {
					t.Fatalf("SaveParts returns %v after %v", err, time.Since(began))
				}
				if _, err := b.JoinParts(t.Context(), u); err != nil {
					t.Error(err)
				}
			})
		})
	}
}

func TestPartsObeyWaits(t *testing.T) {
	needs.RaceDetector(t)
	onUplink(t, fastLine, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		w.control("PATCH", "/limits", jsonObject{"save_part": jsonObject{"bytes": 4 << 20, "seconds": []int{5, 5}}}, nil)
		sendFiles(t, b, 100, 100_000)
		if c := w.uploadCounts(); c.Floods != 2 || c.Ignored != 0 {
			t.Errorf("Telegram has counted %+v, want 2 waits and no call that ignores them", c)
		}
		w.addFault(jsonObject{"method": "upload.saveFilePart", "do": errorFault(420, "FLOOD_PREMIUM_WAIT_600")})
		before := len(w.calls("upload.saveFilePart"))
		for range 2 {
			var e *teleplay.Error
			if err := b.SaveParts(t.Context(), uploadOf(1, 1), []byte{1}); !errors.As(err, &e) ||
				!errors.Is(err, teleplay.ErrUnavailable) || e.Retry < 599*time.Second {
				t.Errorf("during a long wait SaveParts returns %v", err)
			}
		}
		if n := len(w.calls("upload.saveFilePart")) - before; n != 1 {
			t.Errorf("Telegram has got %d parts, want only the one that began the wait", n)
		}
		other := telegram.NewMainBot(w.options(w.keys(1)), w.info.Bots[0].Token, fixedState{})
		runInBackground(t, "a program that does not know of the wait", other.Run)
		time.Sleep(time.Second)
		if err := other.SaveParts(t.Context(), uploadOf(1, 1), []byte{1}); err == nil || w.uploadCounts().Ignored != 1 {
			t.Errorf("the fake Telegram has not counted a call that ignores a wait (error %v)", err)
		}
	})
}

func TestManyShortWaitsDoNotEndAnUpload(t *testing.T) {
	needs.RaceDetector(t)
	onUplink(t, fastLine, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		w.control("PATCH", "/limits", jsonObject{"save_part": jsonObject{"bytes": 2000, "seconds": []int{5, 5}}}, nil)
		sendFiles(t, b, 20, 1000)
		if c := w.uploadCounts(); c.Floods != 9 || c.Ignored != 0 {
			t.Errorf("Telegram has counted %+v, want 9 waits and no call that ignores them", c)
		}
		w.addFault(jsonObject{"method": "upload.saveFilePart", "count": 0, "do": errorFault(420, "FLOOD_WAIT_5")})
		began := time.Now()
		if err := b.SaveParts(t.Context(), uploadOf(1, 1), []byte{1}); errorCode(err) != "upstream_busy" || time.Since(began) > 30*time.Second {
			t.Errorf("when no part passes, SaveParts returns %v after %v", err, time.Since(began))
		}
	})
}

func TestBackupIsTriedForAMinute(t *testing.T) {
	onUplink(t, 0, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		backup := func() error {
			_, err := b.WriteFile(t.Context(), 0, "a backup", "a", io.NewSectionReader(bytes.NewReader([]byte{1}), 0, 1))
			return err
		}
		w.control("PUT", "/dcs/2", jsonObject{"up": false, "how": "refuse", "for": "30s"}, nil)
		if err := backup(); err != nil {
			t.Fatalf("during an outage of 30 s: %v", err)
		}
		w.addFault(jsonObject{"method": "upload.saveFilePart", "count": 0, "do": errorFault(500, "INTERNAL")})
		began := time.Now()
		if err, took := backup(), time.Since(began); !errors.Is(err, teleplay.ErrUnavailable) || took < 50*time.Second || took > 61*time.Second {
			t.Errorf("when Telegram always fails, WriteFile returns %v after %v", err, took)
		}
	})
}

func TestUploadWithFewConnections(t *testing.T) {
	needs.RaceDetector(t)
	for _, limit := range []int{1, 3} {
		onUplink(t, fastLine, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
			w.control("PATCH", "/limits", jsonObject{"connections_per_account": limit}, nil)
			sendFiles(t, b, 1, 4*uploadPart)
			if took := sendFiles(t, b, 1, 4*uploadPart); took > time.Second || !b.Ready() || w.uploadCounts().Connections != limit {
				t.Errorf("with %d connections a second upload took %v, and Telegram has counted %+v", limit, took, w.uploadCounts())
			}
		})
	}
}

func TestUploadDuringAnOutage(t *testing.T) {
	needs.RaceDetector(t)
	onUplink(t, slowLine, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		u, data := uploadOf(1, 2*uploadPart), make([]byte, 2*uploadPart)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := b.SaveParts(ctx, u, data); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("a cancelled upload returns %v", err)
		}
		clear(data) // the race detector notices if the bot still reads the bytes
		w.control("PUT", "/dcs/2", jsonObject{"up": false, "how": "refuse", "for": "30s"}, nil)
		began := time.Now()
		if err := b.SaveParts(t.Context(), u, data); !errors.Is(err, teleplay.ErrUnavailable) || time.Since(began) > 11*time.Second {
			t.Errorf("during an outage SaveParts returns %v after %v", err, time.Since(began))
		}
		time.Sleep(15 * time.Second)
		sendFiles(t, b, 1, 1000)
	})
}

func TestJoinParts(t *testing.T) {
	onUplink(t, 0, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		u := uploadOf(1, 2*uploadPart+1)
		if err := b.SaveParts(t.Context(), u, make([]byte, u.Size)); err != nil {
			t.Fatal(err)
		}
		for _, refusal := range []string{"FILE_PART_LENGTH_INVALID", "FILE_PART_INVALID", "FILE_PARTS_INVALID", "FILE_PART_MISSING", "FILE_PART_3_MISSING"} {
			w.addFault(jsonObject{"method": "messages.uploadMedia", "do": errorFault(400, refusal)})
			if _, err := b.JoinParts(t.Context(), u); !errors.Is(err, teleplay.ErrPartsLost) || errors.As(err, new(teleplay.PartMissingError)) {
				t.Errorf("after %s JoinParts returns %v, want ErrPartsLost without a part", refusal, err)
			}
		}
		w.control("POST", "/uploads/expire", jsonObject{"part": 2}, nil)
		if _, err := b.JoinParts(t.Context(), u); !errors.Is(err, teleplay.PartMissingError{Part: 2}) {
			t.Errorf("JoinParts returns %v, want that part 2 is missing", err)
		}
		u.Received = 2 * uploadPart
		if err := b.SaveParts(t.Context(), u, []byte{0}); err != nil {
			t.Fatal(err)
		}
		if _, err := b.JoinParts(t.Context(), u); err != nil {
			t.Error(err)
		}
		w.addFault(jsonObject{"method": "messages.uploadMedia", "do": jsonObject{"delay": "5m"}})
		if _, err := b.JoinParts(t.Context(), uploadOf(2, teleplay.MaxUploadSize)); !errors.Is(err, teleplay.PartMissingError{}) {
			t.Errorf("JoinParts of the largest file returns %v, want the response that took 5 minutes", err)
		}
	})
}

func TestBackupUsesTheWindow(t *testing.T) {
	onUplink(t, fastLine, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		data := make([]byte, 6<<20+1)
		_, _ = rand.NewChaCha8([32]byte{}).Read(data)
		began := time.Now()
		if _, err := b.WriteFile(t.Context(), 0, "a backup", "a", io.NewSectionReader(bytes.NewReader(data), 0, int64(len(data)))); err != nil ||
			time.Since(began) > time.Second {
			t.Fatalf("WriteFile returns %v after %v, want less than 10 round trips", err, time.Since(began))
		}
		var posts struct {
			Messages []struct {
				Media struct {
					ID string `json:"document_id"`
				}
			}
		}
		w.control("GET", fmt.Sprintf("/channels/%d/messages", w.info.Channels[0].ID), nil, &posts)
		if _, got := w.controlRequest("GET", "/documents/"+posts.Messages[0].Media.ID+"/bytes", nil); !bytes.Equal(got, data) {
			t.Error("the post has other bytes")
		}
	})
}

func TestBackupGoesBeforeWaitingParts(t *testing.T) {
	needs.RaceDetector(t)
	onUplink(t, slowLine, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		var sending sync.WaitGroup
		defer sending.Wait()
		sending.Go(func() { sendFiles(t, b, 1, 3*uploadPart) })
		time.Sleep(time.Second)
		began := time.Now()
		_, err := b.WriteFile(t.Context(), 0, "a backup", "a", io.NewSectionReader(bytes.NewReader(make([]byte, 1000)), 0, 1000))
		if took := time.Since(began); err != nil || took > lineTime(uploadPart, slowLine) {
			t.Errorf("WriteFile returns %v after %v, want at most the time of one part", err, took)
		}
	})
}

func TestPostsLearnTheirPace(t *testing.T) {
	needs.RaceDetector(t)
	onUplink(t, 0, func(t *testing.T, w *testTelegram, b *telegram.MainBot) {
		in := newInbox(t, b)
		w.userSends(jsonObject{"media": syntheticFile(1, 10)})
		sent, u := in.next(t), uploadOf(1, 1)
		err := b.SaveParts(t.Context(), u, []byte{1})
		if err == nil {
			u.Document, err = b.JoinParts(t.Context(), u)
		}
		if err != nil {
			t.Fatal(err)
		}
		if id, err := b.Uploads().FindPost(t.Context(), u.Document); id != 0 || err != nil {
			t.Errorf("before the first post FindPost returns %d, %v", id, err)
		}
		w.control("PATCH", "/limits", jsonObject{"send": jsonObject{"posts_per_minute": 20}}, nil)
		var posting sync.WaitGroup
		began := time.Now()
		for range 80 {
			u.Random++
			u := u
			posting.Go(func() {
				for {
					_, err := b.PostDocument(t.Context(), u)
					if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Retry > 0 {
						time.Sleep(e.Retry)
						continue
					}
					if err != nil {
						t.Error(err)
					}
					return
				}
			})
		}
		time.Sleep(1500 * time.Millisecond)
		if n, pace := len(w.calls("messages.sendMedia")), b.Uploads().PostInterval(); n < 14 || pace != 0 {
			t.Errorf("before the first wait, %d posts were made in 15 round trips, and the interval is %v", n, pace)
		}
		time.Sleep(100 * time.Second)
		synctest.Wait()
		if pace := b.Uploads().PostInterval(); pace < 3*time.Second || pace > 3500*time.Millisecond {
			t.Errorf("the learned interval is %v, want a little more than 3 s", pace)
		}
		urgent := time.Now()
		_, err = b.StoreFile(t.Context(), sent.From.ID, teleplay.Forward{Message: sent.Message, Random: 1000})
		_, backupErr := b.WriteText(t.Context(), 0, "a backup")
		if err != nil || backupErr != nil || time.Since(urgent) > 7*time.Second {
			t.Errorf("a person's file and a backup took %v (errors %v, %v), want the next two turns", time.Since(urgent), err, backupErr)
		}
		posting.Wait()
		if c, took := w.uploadCounts(), time.Since(began); c.Floods != 1 || c.WhileFlooded != 0 || took > 270*time.Second {
			t.Errorf("82 posts took %v, and Telegram has counted %+v, want one wait and no call during it", took, c)
		}
		if id, err := b.Uploads().FindPost(t.Context(), u.Document); id != 1 || err != nil {
			t.Errorf("FindPost returns %d, %v, want the first post", id, err)
		}
		time.Sleep(time.Hour)
		half := b.Uploads().PostInterval()
		if time.Sleep(time.Hour); half < time.Second || half > 2*time.Second || b.Uploads().PostInterval() != 0 {
			t.Errorf("the interval is %v after an hour and %v after two, want about half and 0", half, b.Uploads().PostInterval())
		}
	})
}
