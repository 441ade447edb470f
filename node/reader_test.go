package node_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math"
	"math/rand/v2"
	"os"
	"sync"
	"testing"
	"testing/iotest"
	"testing/synctest"

	"pgregory.net/rapid"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// check reads a range of a file once with Read and once with WriteTo, and compares it with the
// expected content.
func check(t rapid.TB, e *node.Engine, f teleplay.File, span teleplay.Range) {
	t.Helper()
	for _, method := range []string{"WriteTo", "Read"} {
		r := e.Open(f, span)
		got := &comparer{message: f.Message, from: span.Start, at: span.Start}
		var err error
		if method == "Read" {
			_, err = io.Copy(got, struct{ io.Reader }{r})
		} else {
			var n int64
			n, err = r.WriteTo(got)
			if n != got.at-got.from {
				t.Errorf("WriteTo returned %d bytes but wrote %d", n, got.at-got.from)
			}
		}
		if err != nil || !got.matches(span.Length) {
			t.Errorf("%s of the range %+v in a file of %d bytes delivered %d bytes, too few or wrong ones, or failed: %v",
				method, span, f.Size, got.at-got.from, err)
		}
		if n, err := r.Read(make([]byte, 1)); n != 0 || err != io.EOF {
			t.Errorf("at the end of the range Read returned %d bytes and the error %v, want 0 and io.EOF", n, err)
		}
		if err := r.Close(); err != nil {
			t.Error(err)
		}
	}
}

func TestWholeFiles(t *testing.T) {
	for _, size := range []int64{0, 1, part - 1, part, mib - 1, mib, mib + 1, 20e6} {
		s := new(source)
		f := file(size)
		check(t, engine(t, s), f, whole(f))
		s.checkFetchedOnce(t, int((size+mib-1)/mib))
	}
}

func TestRandomRanges(t *testing.T) {
	s := &source{fetch: func(_ context.Context, c call) error {
		n := teleplay.Parts(c.size)
		for _, i := range rand.Perm(n) {
			c.put(i, i+1)
		}
		return nil
	}}
	e := engine(t, s, noCache)
	rapid.Check(t, func(t *rapid.T) {
		size := rapid.Int64Range(0, 5*mib).Draw(t, "size")
		f := file(size)
		f.Message = int32(1 + size) // each size has its own message, because a file never changes its size
		start := rapid.Int64Range(0, size).Draw(t, "start")
		check(t, e, f, teleplay.Range{Start: start, Length: rapid.Int64Range(0, size-start).Draw(t, "length")})
	})
}

func TestReaderImplementsIOReader(t *testing.T) {
	f := file(mib + 1000)
	r := engine(t, new(source)).Open(f, teleplay.Range{Start: 5, Length: mib + 100})
	defer r.Close()
	if err := iotest.TestReader(r, slice(f.Message, 5, mib+100)); err != nil {
		t.Error(err)
	}
}

// TestLargestFileByRandomRanges reads random ranges of a file of 4 GiB minus 1 byte in several
// goroutines.
func TestLargestFileByRandomRanges(t *testing.T) {
	s := new(source)
	e := engine(t, s)
	f := file(teleplay.MaxFileSize - 1)
	const readers = 4
	var wg sync.WaitGroup
	for g := range readers {
		wg.Go(func() {
			rnd := rand.New(rand.NewPCG(7, uint64(g)))
			for range 200 / readers {
				span := teleplay.Range{Start: rnd.Int64N(f.Size)}
				span.Length = rnd.Int64N(min(f.Size-span.Start, 256<<10) + 1)
				r := e.Open(f, span)
				var got bytes.Buffer
				if _, err := r.WriteTo(&got); err != nil || !bytes.Equal(got.Bytes(), slice(f.Message, span.Start, span.Length)) {
					t.Errorf("the range %+v has too few or wrong bytes (error %v)", span, err)
				}
				r.Close()
			}
		})
	}
	wg.Wait()
	check(t, e, f, teleplay.Range{Start: f.Size - mib - 5, Length: mib + 5})
}

func TestEmptyReadFetchesNothing(t *testing.T) {
	s := new(source)
	r := engine(t, s).Open(file(100), whole(file(100)))
	defer r.Close()
	if n, err := r.Read(nil); n != 0 || err != nil || len(s.all()) != 0 {
		t.Errorf("a Read of 0 bytes returned %d bytes and the error %v, and caused %d fetches", n, err, len(s.all()))
	}
}

func TestRangeOutsideTheFile(t *testing.T) {
	e := engine(t, new(source))
	for _, span := range []teleplay.Range{
		{Start: -1, Length: 2}, {Start: 0, Length: 101}, {Start: 101}, {Start: 50, Length: -1}, {Start: 1, Length: 1<<63 - 1},
	} {
		r := e.Open(file(100), span)
		if err := r.Ready(t.Context()); !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("for the range %+v Ready returned %v, want ErrInvalid", span, err)
		}
		if n, err := r.WriteTo(io.Discard); n != 0 || !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("for the range %+v WriteTo wrote %d bytes and returned %v, want ErrInvalid", span, n, err)
		}
		r.Close()
	}
	r := e.Open(file(teleplay.MaxFileSize+1), teleplay.Range{Length: 1})
	defer r.Close()
	if err := r.Ready(t.Context()); !errors.Is(err, teleplay.ErrInvalid) {
		t.Errorf("for a file that is too large Ready returned %v, want ErrInvalid", err)
	}
}

func TestTwoSizesOfOneMessage(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		e := engine(t, &source{fetch: fetch})
		f, other := file(2*part), file(3*part)
		first := e.Open(f, whole(f))
		defer first.Close()
		ready := make(chan error, 1)
		go func() { ready <- first.Ready(t.Context()) }()
		synctest.Wait()
		wrong := func(when string) {
			t.Helper()
			r := e.Open(other, whole(other))
			defer r.Close()
			for range 2 { // a second attempt to read the file must fail, too
				if n, err := r.WriteTo(io.Discard); n != 0 || err == nil {
					t.Errorf("%s: for a file with a wrong size, WriteTo wrote %d bytes and returned the error %v, want 0 bytes and an error", when, n, err)
				}
			}
		}
		wrong("while the chunk is being fetched")
		open()
		if err := <-ready; err != nil {
			t.Error(err)
		}
		check(t, e, f, whole(f))
		wrong("when the chunk is cached")
	})
}

func TestFirstPartBeforeTheChunkIsComplete(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		more := make(chan [2]int)
		s := &source{fetch: func(_ context.Context, c call) error {
			for p := range more {
				c.put(p[0], p[1])
			}
			return nil
		}}
		f := file(mib)
		r := engine(t, s).Open(f, teleplay.Range{Start: 5*part + 9, Length: mib - 5*part - 9})
		defer r.Close()
		ready := make(chan error, 1)
		go func() { ready <- r.Ready(t.Context()) }()

		more <- [2]int{6, 64} // the part that the reader needs is still missing
		synctest.Wait()
		if len(ready) > 0 {
			t.Fatal("Ready returned before the first byte had arrived")
		}
		more <- [2]int{5, 6}
		if err := <-ready; err != nil {
			t.Fatal(err)
		}
		got, err := io.ReadAll(struct{ io.Reader }{r})
		if err != nil || !bytes.Equal(got, slice(7, 5*part+9, mib-5*part-9)) {
			t.Errorf("the reader got too few or wrong bytes (%d) or an error: %v", len(got), err)
		}
		if c := s.all()[0]; c.from != 5*part+9 || c.urgency != teleplay.Urgent {
			t.Errorf("the chunk was fetched from byte %d with urgency %d, want the first byte of the range and urgency 0", c.from, c.urgency)
		}
		close(more) // parts 0 to 4 never arrive, so the fetch fails, but the reader does not need them
	})
}

// writeSizes is a client that records the size of each Write.
type writeSizes []int

func (w *writeSizes) Write(p []byte) (int, error) {
	*w = append(*w, len(p))
	return len(p), nil
}

func TestCompleteChunkIsOneWrite(t *testing.T) {
	e := engine(t, new(source))
	f := file(3 * mib)
	check(t, e, f, whole(f))
	r := e.Open(f, teleplay.Range{Start: 100, Length: 2*mib + 1})
	defer r.Close()
	var w writeSizes
	r.WriteTo(&w)
	if len(w) != 3 || w[0] != mib-100 || w[1] != mib || w[2] != 101 {
		t.Errorf("the client got Writes with these numbers of bytes: %v, want one Write for each of the 3 cached chunks", w)
	}
}

// TestWriteSizes: the first Write to a client has at most 5 s of playing time, but at least 64 KiB and at
// most a chunk.
func TestWriteSizes(t *testing.T) {
	e := engine(t, new(source))
	f := file(mib)
	check(t, e, f, whole(f))
	for _, row := range []struct {
		duration float64
		want     int
	}{
		{0, mib}, {math.NaN(), mib}, {-1, mib}, {5e-324, mib}, {1, mib}, {5, mib}, {10, mib / 2}, {1e6, 64 << 10},
	} {
		f.Duration = row.duration
		r := e.Open(f, whole(f))
		var w writeSizes
		if n, err := r.WriteTo(&w); n != mib || err != nil || w[0] != row.want {
			t.Errorf("file with a duration of %v s: the first Write has %d bytes, want %d; WriteTo returned the error %v", row.duration, w[0], row.want, err)
		}
		r.Close()
	}
}

type failingClient struct{ n int }

func (w failingClient) Write(p []byte) (int, error) { return min(w.n, len(p)), io.ErrClosedPipe }

func TestFailingWriter(t *testing.T) {
	f := file(2 * mib)
	r := engine(t, new(source)).Open(f, whole(f))
	defer r.Close()
	if n, err := r.WriteTo(failingClient{10}); n != 10 || err != io.ErrClosedPipe {
		t.Errorf("WriteTo returned %d bytes and the error %v, want 10 and the error of the client", n, err)
	}
	var rest bytes.Buffer // the second WriteTo continues after the last written byte
	if _, err := r.WriteTo(&rest); err != nil || !bytes.Equal(rest.Bytes(), slice(7, 10, 2*mib-10)) {
		t.Errorf("the second WriteTo wrote %d bytes, which are not the rest of the range, or returned the error %v", rest.Len(), err)
	}
}

// shortWriter writes only half of the bytes and returns no error.
type shortWriter struct{}

func (shortWriter) Write(p []byte) (int, error) { return len(p) / 2, nil }

func TestShortWriteIsAnError(t *testing.T) {
	f := file(2 * mib)
	r := engine(t, new(source)).Open(f, teleplay.Range{Length: part})
	defer r.Close()
	if n, err := r.WriteTo(shortWriter{}); n != part/2 || err != io.ErrShortWrite {
		t.Errorf("WriteTo returned %d bytes and the error %v, want half a part and io.ErrShortWrite", n, err)
	}
}

func TestCloseEndsAWaitingRead(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		f := file(mib)
		e := engine(t, &source{fetch: fetch})
		r := e.Open(f, whole(f))
		done := make(chan error)
		go func() {
			_, err := r.WriteTo(io.Discard)
			done <- err
		}()
		synctest.Wait()
		r.Close()
		r.Close()
		if err := <-done; !errors.Is(err, os.ErrClosed) {
			t.Errorf("after Close, the waiting WriteTo returned %v, want os.ErrClosed", err)
		}
		if _, err := r.Read(make([]byte, 1)); !errors.Is(err, os.ErrClosed) {
			t.Errorf("Read after Close returned %v, want os.ErrClosed", err)
		}
		open()
		synctest.Wait()
		if s := e.Stats(); s != (node.Stats{Loaded: 1}) {
			t.Errorf("after Close, want only one loaded chunk in the statistics: %+v", s)
		}
	})
}

func TestReadyEndsWithItsContext(t *testing.T) {
	fetch, open := gate()
	defer open()
	f := file(mib)
	r := engine(t, &source{fetch: fetch}).Open(f, whole(f))
	defer r.Close()
	ctx, cancel := context.WithCancelCause(t.Context())
	gone := errors.New("gone")
	cancel(gone)
	if err := r.Ready(ctx); !errors.Is(err, gone) {
		t.Errorf("Ready returned %v, want the reason why its context ended", err)
	}
	open()
	if err := r.Ready(t.Context()); err != nil {
		t.Errorf("after the context of an earlier Ready had ended, the next Ready failed: %v", err)
	}
}

// closingClient closes its reader during the first Write.
type closingClient struct{ r *node.Reader }

func (w closingClient) Write(p []byte) (int, error) {
	w.r.Close()
	return len(p), nil
}

// TestCloseDuringAWrite: if a reader is closed while it writes to its client, it starts no
// read-ahead.
func TestCloseDuringAWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s)
		f := file(100 * mib)
		r := e.Open(f, whole(f))
		if _, err := r.WriteTo(closingClient{r}); !errors.Is(err, os.ErrClosed) {
			t.Errorf("WriteTo of the closed reader returned %v, want os.ErrClosed", err)
		}
		synctest.Wait()
		s.checkFetchedOnce(t, 1)
		if q := e.Stats(); q != (node.Stats{Loaded: 1, Sent: mib}) {
			t.Errorf("after Close, want only one loaded chunk in the statistics: %+v", q)
		}
	})
}

// TestFinishedRangeHoldsNoMemory: a reader that has reached the end of its range uses no part of
// the memory budget, even before it is closed.
func TestFinishedRangeHoldsNoMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		more := make(chan struct{})
		s := &source{fetch: func(_ context.Context, c call) error {
			c.put(0, 1)
			<-more
			c.putAll()
			return nil
		}}
		e := engine(t, s)
		r := e.Open(file(mib), teleplay.Range{Length: part})
		defer r.Close()
		readBytes(t, r, part)
		close(more)
		synctest.Wait()
		if q := e.Stats(); q.Held != 0 || q.Loaded != 1 {
			t.Errorf("after the reader has delivered its whole range, want 1 loaded chunk and no used part of the memory budget, got %+v", q)
		}
	})
}
