package receiver_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestSizes(t *testing.T) {
	sizes := receiver.New(receiver.Options{}).Sizes()
	for size, want := range map[int64]int64{1: 0, 2000 << 20: 0, 2000<<20 + 1: 512 << 20, 128 << 30: 512 << 20} {
		if got, err := sizes.SegmentSize(size); got != want || err != nil {
			t.Errorf("a file of %d bytes gets segments of %d (%v)", size, got, err)
		}
	}
	if _, err := sizes.SegmentSize(128<<30 + 1); !errors.Is(err, teleplay.ErrInvalid) {
		t.Errorf("a file above 128 GiB gives %v", err)
	}
}

func TestPartsInAnyOrderBecomeSegments(t *testing.T) {
	needs.RaceDetector(t)
	withReceiver(t, 3, func(f *fixture) {
		u := f.begin(7*part + 5)
		f.segmentSize = part
		f.crash() // the upload keeps its size of segments
		s := u.succeeds(u.put(2*part, 6*part))
		if want := []teleplay.Range{{Length: 2 * part}, {Start: 6 * part, Length: part + 5}}; !slices.Equal(s.Missing, want) {
			f.Errorf("%v is missing", s.Missing)
		}
		if f.wait(time.Second); u.status().PostsLeft != 2 || len(f.tg.posts) != 1 {
			f.Errorf("the full segment was not posted: %+v", u.status())
		}
		var requests sync.WaitGroup
		for _, n := range rand.New(rand.NewPCG(1, 1)).Perm(8) {
			requests.Go(func() { u.succeeds(u.put(int64(n*part), int64(min(n*part+part, len(u.data))))) })
		}
		requests.Wait()
		u.check()
		for _, p := range f.tg.posts {
			if p.Name != fmt.Sprintf("Alien.mkv.%03d", p.Segment.Number) || p.Segment.Count != 3 || p.Segment.Set != f.tg.posts[0].Segment.Set || p.Owner != 7 {
				f.Errorf("a post is %+v", p)
			}
		}
		if f.tg.sent != 8 {
			f.Errorf("%d parts were sent, want 8", f.tg.sent)
		}
	})
}

func TestBadPiecesAreRefused(t *testing.T) {
	withReceiver(t, 0, func(f *fixture) {
		u := f.begin(2*part + 5)
		for _, p := range []receiver.Piece{
			u.piece(1, part+1), u.piece(0, 100), u.piece(0, 0), {Offset: 2 * part, Length: 6}, {Offset: 1 << 62, Length: 1 << 62},
			{Length: part, Body: bytes.NewReader(u.data[:100])},
		} {
			if _, err := f.Put(f.Context(), f.user, u.id, p); !errors.Is(err, teleplay.ErrInvalid) {
				f.Errorf("%d bytes at %d give %v", p.Length, p.Offset, err)
			}
		}
		if _, err := f.Put(f.Context(), f.user+1, u.id, u.piece(0, part)); !errors.Is(err, teleplay.ErrNotFound) || f.tg.sent > 0 {
			f.Errorf("another user gets %v; %d parts were sent", err, f.tg.sent)
		}
		if _, err := f.Append(f.Context(), f.user, u.id, receiver.Piece{Length: -1, Body: bytes.NewReader(randomBytes())}); err != receiver.ErrTooLong ||
			len(f.tg.posts) > 0 {
			f.Errorf("a body that is longer than the file gives %v", err)
		}
		u.complete()
	})
}

func TestOneRequestSendsManyPartsAtOnce(t *testing.T) {
	needs.RaceDetector(t)
	withReceiver(t, 0, func(f *fixture) {
		u := f.begin(48 * part)
		u.succeeds(u.append(0, 48*part))
		u.check()
		if f.tg.most < 16 || f.db.saves.Load() > 2 {
			f.Errorf("%d parts were in flight, with %d commits", f.tg.most, f.db.saves.Load())
		}
	})
}

func TestSmallPieces(t *testing.T) {
	withReceiver(t, 1, func(f *fixture) {
		u := f.begin(2*part + 250)
		u.succeeds(u.append(0, part+100))
		if f.crash(); u.status().Offset != part {
			f.Errorf("after a restart the offset is %d", u.status().Offset)
		}
		for offset, size := int64(part), int64(len(u.data)); offset < size; {
			end := min(size, offset+100)
			if offset == part+300 {
				end = 2*part - 150
			}
			if offset = u.succeeds(u.append(offset, end)).Offset; offset != end {
				f.Fatalf("the offset is %d, want %d", offset, end)
			}
		}
		u.complete()
	})
}

func TestCrashAtEachStep(t *testing.T) {
	for _, step := range []string{"send", "sent", "join", "joined", "post", "posted"} {
		t.Run(step, func(t *testing.T) {
			withReceiver(t, 2, func(f *fixture) {
				u, db := f.begin(3*part), f.db
				f.tg.onStep(step, 100, func(context.Context) error { db.broken.Store(true); return errDisk })
				if _, err := u.put(0, 3*part); err == nil {
					f.Fatal("the step was not reached")
				}
				f.crash()
				f.tg.onStep("", 0, nil)
				u.complete()
			})
		})
	}
}

func TestDatabaseFailsAtTheEnd(t *testing.T) {
	for _, step := range []string{"sent", "joined", "posted"} {
		withReceiver(t, 0, func(f *fixture) {
			u := f.begin(3 * part)
			u.succeeds(u.append(0, 2*part))
			f.tg.onStep(step, 1, func(context.Context) error { f.db.broken.Store(true); return nil })
			if _, err := u.append(2*part, 3*part); !errors.Is(err, errDisk) {
				f.Errorf("%s: the last piece gives %v", step, err)
			}
			f.wait(time.Hour)
			f.db.broken.Store(false)
			u.succeeds(u.append(3*part-1, 3*part))
			if u.check(); f.tg.sent != 3 {
				f.Errorf("%s: %d parts were sent, want 3", step, f.tg.sent)
			}
		})
	}
}

func TestLostParts(t *testing.T) {
	for name, c := range map[string]struct {
		lose func(*fixture)
		sent int // 12 without a loss; the first segment is posted, and the second has 5 of its 6 parts
	}{
		"one part":    {func(f *fixture) { f.tg.expire(2) }, 13},
		"many parts":  {func(f *fixture) { f.tg.expire(0, 1, 2, 3, 4) }, 12 + 3 + 6},
		"refusal":     {func(f *fixture) { f.tg.onStep("join", 1, func(context.Context) error { return teleplay.ErrPartsLost }) }, 12 + 6},
		"short pause": {func(f *fixture) { f.wait(time.Hour) }, 12},
		"long pause":  {func(f *fixture) { f.wait(3 * time.Hour) }, 12 + 5},
		"new bot": {func(f *fixture) {
			for bot := range int64(2) {
				f.must(f.db.Bind(f.Context(), bot+1, 5, func() error { return nil }))
			}
		}, 12 + 5},
	} {
		t.Run(name, func(t *testing.T) {
			withReceiver(t, 6, func(f *fixture) {
				u := f.begin(12 * part)
				u.succeeds(u.put(0, 11*part))
				f.wait(time.Second)
				c.lose(f)
				if u.complete(); f.tg.sent != c.sent {
					f.Errorf("%d parts were sent, want %d", f.tg.sent, c.sent)
				}
			})
		})
	}
}

func TestAppendAfterALostPart(t *testing.T) {
	withReceiver(t, 0, func(f *fixture) {
		u := f.begin(4 * part)
		u.succeeds(u.append(0, 3*part))
		f.tg.expire(1)
		if _, err := u.append(3*part, 4*part); !errors.Is(err, teleplay.ErrPartsLost) || u.status().Offset != part {
			f.Fatalf("got %v and the offset %d", err, u.status().Offset)
		}
		u.succeeds(u.append(part, 4*part))
		if u.check(); f.tg.sent != 5 {
			f.Errorf("%d parts were sent, want 5", f.tg.sent)
		}
	})
}

func TestUploadOfTheEarlierSchemaContinues(t *testing.T) {
	withReceiver(t, 0, func(f *fixture) {
		f.begunByOlder = true
		u := f.begin(2 * part)
		old, err := f.db.Upload(f.Context(), f.user, u.id)
		f.must(errors.Join(err, f.tg.SaveParts(f.Context(), old, u.data[:part])))
		old.Received = part
		_, err = f.db.SaveUpload(f.Context(), old)
		f.must(err)
		if u.complete(); f.tg.sent != 2 {
			f.Errorf("%d parts were sent, want 2", f.tg.sent)
		}
	})
}

func TestWaitsOfTelegram(t *testing.T) {
	for _, step := range []string{"send", "join", "post"} {
		withReceiver(t, 0, func(f *fixture) {
			u := f.begin(100)
			f.tg.onStep(step, 1, func(context.Context) error {
				return teleplay.Fail(teleplay.ErrUnavailable, "", "").After(15 * time.Second)
			})
			u.succeeds(u.append(0, 100))
			u.check()
		})
	}
	withReceiver(t, 0, func(f *fixture) {
		u, begun := f.begin(100), time.Now()
		f.tg.onStep("post", 1, func(context.Context) error { <-time.After(time.Minute); return nil })
		if s := u.succeeds(u.put(0, 100)); s.File != 0 || len(s.Missing) > 0 || s.Offset != 99 {
			f.Errorf("while the post waits, the status is %+v", s)
		}
		_, err := f.Finish(f.Context(), f.user, u.id)
		if e, ok := errors.AsType[*teleplay.Error](err); !ok || e.Retry == 0 || time.Since(begun) > 26*time.Second {
			f.Errorf("Finish gives %v after %v", err, time.Since(begun))
		}
		f.wait(time.Minute)
		u.check() // the post has kept its place without a request
	})
}

func TestRefusedPostStopsTheUpload(t *testing.T) {
	withReceiver(t, 1, func(f *fixture) {
		u := f.begin(3 * part)
		f.tg.onStep("post", 100, func(context.Context) error { return teleplay.ErrDenied })
		u.succeeds(u.put(0, part))
		f.wait(time.Second)
		if _, err := u.put(part, 2*part); !errors.Is(err, teleplay.ErrDenied) || f.tg.sent != 1 {
			f.Errorf("got %v after %d parts", err, f.tg.sent)
		}
	})
}

func TestDroppedUploadLosesItsPosts(t *testing.T) {
	needs.RaceDetector(t)
	cancelAt := func(step string, result func(context.Context) error) func(upload) {
		return func(u upload) {
			u.tg.onStep(step, 1, func(ctx context.Context) error { u.cancel(); return result(ctx) })
			if _, err := u.put(part, 2*part); !errors.Is(err, teleplay.ErrNotFound) {
				u.Errorf("the last piece gives %v", err)
			}
		}
	}
	for name, c := range map[string]struct {
		drop  func(upload)
		posts int32
	}{
		"cancelled": {upload.cancel, 1},
		"expired":   {func(u upload) { u.wait(25 * time.Hour); u.must(u.db.SweepCodes(u.Context())) }, 1},
		"replaced": {func(u upload) {
			u.wait(time.Hour)
			for range 100 {
				u.begin(1)
			}
		}, 1},
		"cancelled in the queue":     {cancelAt("post", context.Context.Err), 1},
		"cancelled during the post":  {cancelAt("posted", func(context.Context) error { return nil }), 2},
		"the post's response is cut": {cancelAt("posted", context.Context.Err), 2},
	} {
		t.Run(name, func(t *testing.T) {
			withReceiver(t, 1, func(f *fixture) {
				u := f.begin(2 * part)
				u.succeeds(u.put(0, part))
				f.wait(time.Second)
				c.drop(u)
				f.wait(5 * time.Minute)
				hasFiles, err := f.db.HasFiles(f.Context())
				if want := []int32{1, 2}[:c.posts]; !slices.Equal(f.deletes(), want) || len(f.tg.posts) != len(want) || hasFiles || err != nil {
					f.Errorf("%v of %d posts are deleted; there is a file: %v (%v)", f.deletes(), len(f.tg.posts), hasFiles, err)
				}
			})
		})
	}
	withReceiver(t, 1, func(f *fixture) {
		u := f.begin(2 * part)
		u.complete()
		if u.cancel(); len(f.deletes()) > 0 {
			f.Error("the posts of a finished file are deleted")
		}
	})
}

func TestActiveUploadStays(t *testing.T) {
	withReceiver(t, 0, func(f *fixture) {
		u := f.begin(100)
		f.wait(23 * time.Hour)
		u.succeeds(u.append(0, 1))
		for range 101 {
			f.wait(time.Second)
			f.begin(1)
		}
		if got := time.Until(u.status().Expires); got < 23*time.Hour+50*time.Minute {
			f.Errorf("the upload expires in %v", got)
		}
	})
}

// Each stalled client holds a buffer, and there are more of them than buffers.
func TestStalledClientsStarveNobody(t *testing.T) {
	needs.RaceDetector(t)
	withReceiver(t, 0, func(f *fixture) {
		var stalled sync.WaitGroup
		silence, end := io.Pipe()
		for range 40 {
			u := f.begin(part)
			stalled.Go(func() {
				_, _ = f.Append(f.Context(), f.user, u.id, receiver.Piece{Length: part, Body: io.MultiReader(bytes.NewReader(u.data[:part-1]), silence)})
			})
		}
		f.wait(10 * time.Second)
		u := f.begin(8 * part)
		u.succeeds(u.append(0, 8*part))
		u.check()
		end.Close()
		stalled.Wait()
	})
}

func TestBuffersAreBounded(t *testing.T) {
	needs.RaceDetector(t)
	withReceiver(t, 0, func(f *fixture) {
		var requests sync.WaitGroup
		for range 12 {
			u := f.begin(5 * part)
			requests.Go(func() { u.succeeds(u.put(0, 4*part)) })
		}
		if requests.Wait(); f.tg.most != 32 {
			f.Errorf("%d parts were in memory, want 32", f.tg.most)
		}
	})
}

// A client asks again at once after a success without a file, so that must be an error.
func TestFinishFailsAfterTheReceiverHasStopped(t *testing.T) {
	withReceiver(t, 0, func(f *fixture) {
		u := f.begin(100)
		f.tg.onStep("post", 1, func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() })
		u.succeeds(u.put(0, 100))
		f.stop()
		if _, err := f.Finish(f.Context(), f.user, u.id); !errors.Is(err, teleplay.ErrUnavailable) {
			f.Errorf("Finish gives %v", err)
		}
	})
}

// The second client begins while a post of the first one waits, so the Receiver still has the upload in memory.
func TestLastClientDecidesAboutReplacing(t *testing.T) {
	withReceiver(t, 1, func(f *fixture) {
		begin := func(size int64, replace bool) upload {
			u, err := f.db.AddUpload(f.Context(), teleplay.ResumableUpload{
				User: f.user, Name: "Alien.mkv", Source: "Alien.mkv", Fingerprint: fmt.Sprintf("s1:%032x", size),
				Size: size, SegmentSize: part, Replace: replace,
			})
			f.must(err)
			return upload{f, u.ID, randomBytes()[:size]}
		}
		old := begin(100, false)
		old.complete()
		f.tg.onStep("post", 1, func(context.Context) error { <-time.After(time.Minute); return nil })
		u := begin(2*part, true)
		u.succeeds(u.put(0, part))
		u = begin(2*part, false)
		u.succeeds(u.put(part, 2*part))
		if f.wait(2 * time.Minute); u.status().File == 0 {
			f.Fatal("the upload has not ended")
		}
		if _, err := f.db.File(f.Context(), f.user, old.status().File); err != nil {
			f.Errorf("the earlier version has left the library: %v", err)
		}
	})
}
