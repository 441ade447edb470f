package node_test

import (
	"context"
	"encoding/binary"
	"math"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// filmWithIndex returns an MP4 file of 40 MiB, with an index of 2.5 MiB at the end, and its source.
func filmWithIndex() (teleplay.File, *source) { return mp4WithIndex(37*mib+mib/2, 2*mib+mib/2) }

// mp4WithIndex returns an MP4 file and its source. movie is the size of its pictures and sound in
// bytes, index the size of the index after them.
func mp4WithIndex(movie, index int) (teleplay.File, *source) {
	box := func(size int, kind string) []byte {
		return append(binary.BigEndian.AppendUint32(nil, uint32(size)), kind...)
	}
	f := file(int64(movie + index))
	f.Kind, f.Duration = teleplay.Video, float64(f.Size)/mib
	head := slices.Concat(box(16, "ftyp"), []byte("isom\x00\x00\x02\x00"), box(movie-16, "mdat"))
	return f, &source{fetch: func(_ context.Context, c call) error {
		b := make([]byte, c.size)
		switch int(c.id.Index) {
		case 0:
			copy(b, head)
		case movie / mib:
			copy(b[movie%mib:], box(index, "moov"))
		}
		c.sink.Put(0, b)
		return nil
	}}
}

// TestPrepare: Prepare fetches the beginning and the index of a film and the chunks around the
// given position, each once and less urgently than any player's request.
func TestPrepare(t *testing.T) {
	for name, c := range map[string]struct {
		second float64
		want   []int
	}{
		"from the beginning":   {0, []int{0, 37, 38, 39}},
		"from the middle":      {20.1, []int{0, 19, 20, 21, 37, 38, 39}},
		"from the end":         {39.99, []int{0, 37, 38, 39}},
		"beyond the end":       {1e300, []int{0, 37, 38, 39}},
		"before the beginning": {-1, []int{0, 37, 38, 39}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f, s := filmWithIndex()
				e := engine(t, s)
				for range 3 {
					e.Prepare(f, c.second)
					synctest.Wait()
				}
				got := s.indexes()
				slices.Sort(got)
				if diff := cmp.Diff(c.want, got); diff != "" {
					t.Errorf("prepared chunks (-want +got):\n%s", diff)
				}
				for _, one := range s.all() {
					if one.urgency != teleplay.Prepare {
						t.Errorf("chunk %v was fetched with urgency %d, want the urgency Prepare", one.id, one.urgency)
					}
				}
				if q := e.Stats(); q.Held != 0 || q.Running+q.Queued != 0 {
					t.Errorf("after the preparations the engine still uses memory or has fetches: %+v", q)
				}
			})
		})
	}
}

// unevenFilm returns a Matroska file of 80 seconds and 40 MiB, and its source. Its keyframe n is at the second 5n and
// at n² / 8 MiB, and its index is in the last chunk.
func unevenFilm() (teleplay.File, *source) {
	number := func(n uint64) []byte { return binary.BigEndian.AppendUint64(nil, n) }
	element := func(id string, children ...[]byte) []byte {
		content := slices.Concat(children...)
		return slices.Concat([]byte(id), number(1<<56|uint64(len(content))), content)
	}
	const cuesID, cuesAt = "\x1c\x53\xbb\x6b", 39 * mib
	body := make([]byte, cuesAt)
	copy(body, slices.Concat(
		element("\x11\x4d\x9b\x74", element("\x4d\xbb", element("\x53\xab", []byte(cuesID)), element("\x53\xac", number(cuesAt)))),
		element("\x15\x49\xa9\x66", element("\x44\x89", number(math.Float64bits(80_000)))),
		element("\x16\x54\xae\x6b", element("\xae", element("\xd7", number(1)), element("\x83", number(1)), element("\x86", []byte("V_VP9")))),
		element("\x1f\x43\xb6\x75"),
	))
	var cues [][]byte
	for n := range uint64(16) {
		cues = append(cues, element("\xbb", element("\xb3", number(n*5000)), element("\xb7", element("\xf7", number(1)), element("\xf1", number(n*n*mib/8)))))
	}
	content := slices.Concat(element("\x1a\x45\xdf\xa3"), element("\x18\x53\x80\x67", body, element(cuesID, cues...)))
	f := file(int64(len(content)))
	f.Kind, f.Duration = teleplay.Video, 80
	return f, &source{fetch: func(_ context.Context, c call) error {
		c.sink.Put(0, content[int(c.id.Index)*mib:][:c.size])
		return nil
	}}
}

func TestPreparedPictures(t *testing.T) {
	likely := func(e *node.Engine, f teleplay.File, second float64) {
		_ = e.PrepareLikely(context.Background(), f, second)
	}
	hugeIndex := func() (teleplay.File, *source) { return mp4WithIndex(10*mib+100, 16*mib) }
	lengthFromPlayer := func() (teleplay.File, *source) {
		f, s := filmWithIndex()
		f.Duration, f.Progress = 0, &teleplay.Progress{Duration: 80}
		return f, s
	}
	for name, c := range map[string]struct {
		film    func() (teleplay.File, *source)
		prepare func(*node.Engine, teleplay.File, float64)
		second  float64
		want    []int
	}{
		"the index has the place":         {unevenFilm, (*node.Engine).Prepare, 41, []int{0, 8, 9, 10, 39}},
		"only a player knows the length":  {lengthFromPlayer, (*node.Engine).Prepare, 41, []int{0, 19, 20, 21, 37, 38, 39}},
		"likely from the beginning":       {unevenFilm, likely, 0, []int{0, 1, 2, 39}},
		"likely resumed":                  {unevenFilm, likely, 41, []int{0, 1, 2, 8, 9, 10, 39}},
		"likely, with its index last":     {filmWithIndex, likely, -1, []int{0, 1, 37, 38, 39}},
		"likely, with too large an index": {hugeIndex, likely, 0, []int{0, 10}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f, s := c.film()
				c.prepare(engine(t, s), f, c.second)
				synctest.Wait()
				if diff := cmp.Diff(c.want, slices.Sorted(slices.Values(s.indexes()))); diff != "" {
					t.Errorf("prepared chunks (-want +got):\n%s", diff)
				}
			})
		})
	}
}

// TestPrepareAndDetect: the engine also says the type of the film that it has prepared, and fetches
// nothing more for that. After a failure it says nothing.
func TestPrepareAndDetect(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, s := filmWithIndex()
		e := engine(t, s)
		var got []teleplay.Detected
		found := func(d teleplay.Detected) { got = append(got, d) }
		e.PrepareAndDetect(f, 0, found)
		synctest.Wait()
		s.checkFetchedOnce(t, 4)
		f.Message, s.fetch = f.Message+1, func(context.Context, call) error { return teleplay.ErrNotFound }
		e.PrepareAndDetect(f, 0, found)
		synctest.Wait()
		if diff := cmp.Diff([]teleplay.Detected{{MIME: "video/mp4"}}, got); diff != "" {
			t.Errorf("detected types and lengths (-want +got):\n%s", diff)
		}
	})
}

// TestEvictedChunksArePreparedAgain: if the beginning and the index of a film were evicted, Prepare
// fetches them again.
func TestEvictedChunksArePreparedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, s := filmWithIndex()
		e := engine(t, s, noCache)
		for range 2 {
			before := len(s.all())
			e.Prepare(f, 0)
			synctest.Wait()
			if got := s.indexes()[before:]; !slices.Contains(got, 0) || !slices.Contains(got, 39) {
				t.Errorf("the chunks %v were fetched, want also the beginning (0) and the index (39) of the film", got)
			}
		}
	})
}

// TestIndexIsLoadedAfterTheFirstWindow: the index of a film is fetched when the client has taken
// all chunks of the first read-ahead window, but not for a client that reads less.
func TestIndexIsLoadedAfterTheFirstWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, s := filmWithIndex()
		e := engine(t, s)
		r := e.View("ada", f, whole(f))
		defer r.Close()
		readBytes(t, r, 3*mib-1)
		if slices.Contains(s.indexes(), 39) {
			t.Error("the engine fetched the film's index before the client had taken all chunks of the first read-ahead window, want that it does so only then")
		}
		readBytes(t, r, 1)
		for _, i := range []int{37, 38, 39} {
			if !slices.Contains(s.indexes(), i) {
				t.Errorf("chunk %d of the index was not fetched", i)
			}
		}
		s.checkFetchedOnce(t, len(s.all()))
	})
}

// TestPreparationsAreLimited: at most 32 films are prepared at once, each for at most a minute.
// After a failure a film can be prepared again, but after Close none.
func TestPreparationsAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		defer open()
		s := &source{fetch: fetch}
		e := engine(t, requestedBefore{s, 0}, func(o *node.Options) { o.ReadAhead = 100 })
		for i := range 100 {
			e.Prepare(teleplay.File{Message: int32(1 + i), Size: mib}, 0)
		}
		synctest.Wait()
		if n := len(s.all()); n != 32 {
			t.Errorf("%d films are being prepared at once, want 32", n)
		}
		time.Sleep(61 * time.Second)
		if q := e.Stats(); q.Running+q.Queued != 0 {
			t.Errorf("preparations are still running after a minute: %+v", q)
		}
		open()
		e.Prepare(teleplay.File{Message: 1, Size: mib}, 0)
		synctest.Wait()
		if n := len(s.all()); n != 33 {
			t.Errorf("%d fetches in total, want 33: one more, for the second preparation of a film", n)
		}
		e.Close()
		e.Prepare(teleplay.File{Message: 90, Size: mib}, 0)
		synctest.Wait()
		if n := len(s.all()); n != 33 {
			t.Error("Prepare fetched a chunk after the engine was closed, want that it fetches nothing")
		}
	})
}

// TestPreparingAFileOfTheWrongSize: a file of 100 bytes is prepared as if it had 5 MiB. The
// preparation must fail without further fetches, whether the file's chunk is cached or still being
// fetched.
func TestPreparingAFileOfTheWrongSize(t *testing.T) {
	needs.RaceDetector(t)
	for _, here := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			s := new(source)
			e := engine(t, s)
			r := e.Open(file(100), teleplay.Range{Length: 100})
			defer r.Close()
			fetch, open := gate()
			if !here {
				s.fetch = fetch
			}
			go r.Ready(t.Context())
			synctest.Wait()
			e.Prepare(file(5*mib), 0)
			open()
			synctest.Wait()
			s.checkFetchedOnce(t, 1)
		})
	}
}
