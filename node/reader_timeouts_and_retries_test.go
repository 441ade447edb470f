package node_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

var errFlooded = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "All bots are flooded.")

// TestErrorBeforeTheFirstByte: before the first byte of a stream, a reader returns each error but a flood wait at
// once and does not try again. The error must never look like the end of the file.
func TestErrorBeforeTheFirstByte(t *testing.T) {
	for name, row := range map[string]struct {
		err  error
		want error
	}{
		"busy":           {errFlooded.After(time.Second), teleplay.ErrUnavailable},
		"not found":      {teleplay.Fail(teleplay.ErrNotFound, "file_missing", ""), teleplay.ErrNotFound},
		"unknown":        {io.ErrClosedPipe, io.ErrClosedPipe},
		"EOF":            {io.EOF, teleplay.ErrUnavailable},
		"unexpected EOF": {io.ErrUnexpectedEOF, teleplay.ErrUnavailable},
		"timeout":        {context.DeadlineExceeded, teleplay.ErrUnavailable},
		"no parts":       {nil, teleplay.ErrUnavailable},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := file(2 * mib)
				s := &source{fetch: func(context.Context, call) error { return row.err }}
				r := engine(t, s).Open(f, whole(f))
				defer r.Close()
				begin := time.Now()
				if err := r.Ready(t.Context()); !errors.Is(err, row.want) || errors.Is(err, io.EOF) {
					t.Errorf("Ready returned the wrong error %v", err)
				}
				if n, err := r.WriteTo(io.Discard); n != 0 || !errors.Is(err, row.want) {
					t.Errorf("WriteTo returned %d bytes, want 0, or the wrong error %v", n, err)
				}
				if n, err := r.Read(make([]byte, 9)); n != 0 || !errors.Is(err, row.want) || errors.Is(err, io.EOF) {
					t.Errorf("Read returned %d bytes, want 0, or the wrong error %v", n, err)
				}
				if time.Since(begin) != 0 || len(s.all()) != 1 {
					t.Errorf("the source was asked %d times, want once; all calls together took %v, want no time", len(s.all()), time.Since(begin))
				}
			})
		})
	}
}

// failingFrom returns a source that starts to fail when the chunk with the number index, or a later
// one, is requested for the first time. It fails for the time d: it delivers only the first parts
// of such chunks and returns err.
func failingFrom(index uint16, parts int, err error, d time.Duration) *source {
	failsSince := sync.OnceValue(time.Now) // several chunks are fetched at the same time
	return &source{fetch: func(_ context.Context, c call) error {
		if c.id.Index >= index && time.Since(failsSince()) < d {
			c.put(0, parts)
			return err
		}
		c.putAll()
		return nil
	}}
}

func TestErrorInARunningStream(t *testing.T) {
	for name, row := range map[string]struct {
		parts   int
		err     error
		lasts   time.Duration
		least   time.Duration
		most    time.Duration
		healed  bool
		fetches int // how many requests the source may get in total during the stream
	}{
		"heals":                          {0, errFlooded, 3 * time.Second, 3 * time.Second, 8 * time.Second, true, 40},
		"heals after the demanded delay": {0, errFlooded.After(7 * time.Second), 7 * time.Second, 7 * time.Second, 7 * time.Second, true, 20},
		"heals within a chunk":           {10, errFlooded, 3 * time.Second, 3 * time.Second, 8 * time.Second, true, 40},
		"returns early without an error": {0, nil, time.Second, time.Second, 4 * time.Second, true, 40},
		"EOF within a chunk":             {63, io.EOF, time.Second, time.Second, 4 * time.Second, true, 40},
		"fails for too long":             {0, errFlooded, time.Hour, 20 * time.Second, 30 * time.Second, false, 40},
		"demands too long a delay":       {5, errFlooded.After(time.Minute), time.Hour, 0, 0, false, 20},
		"final error":                    {5, io.ErrNoProgress, time.Hour, 0, 0, false, 20},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := failingFrom(2, row.parts, row.err, row.lasts)
				f := file(4*mib + 77)
				r := engine(t, s, func(o *node.Options) { o.ReadAhead = 1 }).Open(f, whole(f))
				defer r.Close()
				begin := time.Now()
				var got bytes.Buffer
				_, err := r.WriteTo(&got)
				if took := time.Since(begin); took < row.least || took > row.most {
					t.Errorf("the stream with a failing source took %v, want %v to %v", took, row.least, row.most)
				}
				want := slice(7, 0, f.Size)
				if row.healed {
					if err != nil || !bytes.Equal(got.Bytes(), want) {
						t.Errorf("the source recovered, but the client got too few or wrong bytes (%d) or an error: %v", got.Len(), err)
					}
				} else {
					arrived := 2*mib + row.parts*part
					if err == nil || errors.Is(err, io.EOF) || !bytes.Equal(got.Bytes(), want[:arrived]) {
						t.Errorf("the client got %d bytes, want the %d bytes that had arrived, and an error other than io.EOF: %v", got.Len(), arrived, err)
					}
				}
				if n := len(s.all()); n > row.fetches {
					t.Errorf("the source was asked too often: %d times", n)
				}
			})
		})
	}
}

// TestLeavingDuringARetryDelay: while a reader waits before it tries again, it may be closed, or
// the context of Ready may end. Then Ready returns at once.
func TestLeavingDuringARetryDelay(t *testing.T) {
	gone := errors.New("gone")
	for name, row := range map[string]struct {
		leave func(*node.Reader, context.CancelCauseFunc)
		want  error
	}{
		"Close":   {func(r *node.Reader, _ context.CancelCauseFunc) { r.Close() }, os.ErrClosed},
		"context": {func(_ *node.Reader, cancel context.CancelCauseFunc) { cancel(gone) }, gone},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := file(2 * mib)
				r := engine(t, failingFrom(1, 0, floodWait(20*time.Second), time.Hour)).Open(f, whole(f))
				defer r.Close()
				readBytes(t, r, mib)
				ctx, cancel := context.WithCancelCause(t.Context())
				defer cancel(nil)
				time.AfterFunc(time.Second, func() { row.leave(r, cancel) })
				begin := time.Now()
				if err := r.Ready(ctx); !errors.Is(err, row.want) || time.Since(begin) != time.Second {
					t.Errorf("after %v Ready returned %v, want %v after 1 s", time.Since(begin), err, row.want)
				}
			})
		})
	}
}

// TestWrongLengths: data of a wrong length from a source must not move other data to a wrong
// position.
func TestWrongLengths(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rubbish := bytes.Repeat([]byte{0xee}, 2*mib)
		s := &source{fetch: func(_ context.Context, c call) error {
			last := (c.size - 1) / part
			c.sink.Put(0, rubbish[:part/2])
			c.sink.Put(0, rubbish)
			c.sink.Put(last, rubbish[:c.size-last*part+1])
			c.sink.Put(-1, rubbish[:part])
			c.sink.Put(last+1, rubbish[:part])
			c.putAll()
			c.sink.Put(0, rubbish[:part]) // this part of the chunk has already arrived, so the new bytes are ignored
			return nil
		}}
		f := file(2*mib + 3*part + 5)
		check(t, engine(t, s), f, whole(f))
	})
}

// TestLatePuts: parts that arrive after a fetch has failed must not reach the next fetch of the
// chunk.
func TestLatePuts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &source{fetch: func(context.Context, call) error { return errFlooded }}
		e := engine(t, s)
		f := file(mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		if err := r.Ready(t.Context()); err == nil {
			t.Fatal("the source failed, but Ready returned no error")
		}
		old := s.all()[0]
		if old.sink.Missing() != 0 {
			t.Error("the Sink of a failed fetch still has missing parts, want none, so that no source sends it more")
		}
		late := func() { old.sink.Put(0, bytes.Repeat([]byte{0xee}, mib)) }
		late()
		var got bytes.Buffer
		if _, err := r.WriteTo(&got); got.Len() != 0 || !errors.Is(err, errFlooded) {
			t.Errorf("the reader got %d bytes that arrived after the fetch had failed, error %v", got.Len(), err)
		}
		s.fetch = func(_ context.Context, c call) error {
			late()
			c.putAll()
			return nil
		}
		check(t, e, f, whole(f))
	})
}

// TestRunningStreamWaitsForMemory: a stream that waits for free memory continues as soon as there
// is enough, without a further delay.
func TestRunningStreamWaitsForMemory(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		s := new(source)
		e := engine(t, s, func(o *node.Options) { o.MemoryBudget = 2 * mib })
		f := file(2 * mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		loadFirstChunk(t, r)
		s.fetch = fetch
		for i := range 2 { // two readers use the whole memory budget
			r := e.Open(teleplay.File{Message: int32(1 + i), Size: mib}, teleplay.Range{Length: mib})
			defer r.Close()
			go r.WriteTo(io.Discard)
		}
		synctest.Wait()
		const full = 1500 * time.Millisecond
		time.AfterFunc(full, open)
		begin := time.Now()
		n, err := r.WriteTo(io.Discard)
		if n != f.Size || err != nil || time.Since(begin) != full {
			t.Errorf("after %v the client had %d bytes and the error %v, want the whole file after 1.5 s, when memory is free", time.Since(begin), n, err)
		}
	})
}
