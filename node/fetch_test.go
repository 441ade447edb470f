package node_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"runtime"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

func TestManyReadersShareOneFetch(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		s := &source{fetch: fetch}
		e := engine(t, s)
		f := file(mib)
		want := slice(7, 0, mib)
		var wg sync.WaitGroup
		first := e.Open(f, whole(f))
		wg.Go(func() { first.WriteTo(io.Discard) })
		synctest.Wait()
		if q := e.Stats(); q.Running != 1 || len(s.all()) != 1 {
			t.Fatalf("the fetch of the first reader is not running: %+v", q)
		}
		for i := range 200 {
			wg.Go(func() {
				r := e.Open(f, whole(f))
				defer r.Close()
				var got bytes.Buffer
				if _, err := r.WriteTo(&got); err != nil || !bytes.Equal(got.Bytes(), want) {
					t.Errorf("reader %d got too few or wrong bytes (%d) or an error: %v", i, got.Len(), err)
				}
			})
		}
		synctest.Wait()
		first.Close() // the other 200 readers must still get the chunk after the first reader has closed
		synctest.Wait()
		open()
		wg.Wait()
		if n := len(s.all()); n != 1 {
			t.Errorf("the chunk was fetched %d times for 201 readers, want once", n)
		}
	})
}

func TestParallelReadersOfAColdFile(t *testing.T) {
	needs.RaceDetector(t)
	s := new(source)
	e := engine(t, s)
	f := file(40*mib + 5)
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			r := e.Open(f, whole(f))
			defer r.Close()
			if n, err := r.WriteTo(io.Discard); n != f.Size || err != nil {
				t.Errorf("WriteTo returned %d bytes and the error %v, want the whole file", n, err)
			}
		})
	}
	wg.Wait()
	s.checkFetchedOnce(t, 41)
}

// TestWindowKeepsEvictedChunks: chunks that were read ahead stay in memory until the client reads
// them, even if the cache evicts them.
func TestWindowKeepsEvictedChunks(t *testing.T) {
	s := new(source)
	f := file(30 * mib)
	r := engine(t, s, noCache).Open(f, whole(f))
	defer r.Close()
	if n, err := r.WriteTo(io.Discard); n != f.Size || err != nil {
		t.Errorf("WriteTo returned %d bytes and the error %v, want the whole file", n, err)
	}
	s.checkFetchedOnce(t, 30)
}

func TestFailedFetchIsNotCached(t *testing.T) {
	bad := true
	s := &source{fetch: func(_ context.Context, c call) error {
		if bad {
			return errors.New("some error")
		}
		c.putAll()
		return nil
	}}
	e := engine(t, s)
	f := file(mib)
	r := e.Open(f, whole(f))
	defer r.Close()
	if err := r.Ready(t.Context()); err == nil {
		t.Fatal("the source failed, but Ready returned no error")
	}
	bad = false
	check(t, e, f, whole(f))
	if n := len(s.all()); n != 2 {
		t.Errorf("the chunk was fetched %d times, want 2: the failed fetch and a new one", n)
	}
}

// TestLeavingAFailedFetchKeepsTheNextOne: a fetch has failed for one reader, and another reader has
// started a new fetch of the chunk. When the first reader closes, a third reader must still find
// the new fetch.
func TestLeavingAFailedFetchKeepsTheNextOne(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		s := &source{fetch: func(context.Context, call) error { return errFlooded }}
		e := engine(t, s)
		f := file(mib)
		first := e.Open(f, whole(f))
		if err := first.Ready(t.Context()); !errors.Is(err, errFlooded) {
			t.Fatalf("the source failed, so Ready must return its error, but it returned %v", err)
		}
		fetch, open := gate()
		s.fetch = fetch
		ready := make(chan error, 2)
		wait := func() {
			r := e.Open(f, whole(f))
			t.Cleanup(func() { r.Close() })
			go func() { ready <- r.Ready(t.Context()) }()
			synctest.Wait()
		}
		wait()
		first.Close()
		wait()
		open()
		for range 2 {
			if err := <-ready; err != nil {
				t.Error(err)
			}
		}
		if n := len(s.all()); n != 2 {
			t.Errorf("the chunk was fetched %d times, want 2: the failed fetch and a new one for both other readers", n)
		}
	})
}

func TestRunningFetchContinuesWithoutReaders(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		s := &source{fetch: fetch}
		c := cache.Open(cache.Options{})
		e := engine(t, s, func(o *node.Options) { o.Cache = c })
		f := file(mib)
		r := e.Open(f, whole(f))
		go r.Ready(context.Background())
		synctest.Wait()
		r.Close()
		synctest.Wait()
		if s := e.Stats(); s.Running != 1 || s.Held != mib || s.Readers != 0 {
			t.Errorf("after the only reader of a chunk has closed, want 1 running fetch that uses 1 MiB and no open reader, got %+v", s)
		}
		open()
		synctest.Wait()
		if _, ok := c.Peek(teleplay.ChunkID{Message: 7}); !ok {
			t.Error("a chunk is not cached after its fetch ended without a reader, want that it is cached")
		}
	})
}

// TestFetchTimeout: a fetch that does not end is cancelled after 10 minutes. A reader that waits for its
// first byte gives up after 30 s.
func TestFetchTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fetch, _ := gate()
		e := engine(t, &source{fetch: fetch})
		f := file(mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		begin := time.Now()
		err := r.Ready(t.Context())
		var fail *teleplay.Error
		if !errors.As(err, &fail) || fail.Code != "upstream_timeout" || time.Since(begin) != 30*time.Second {
			t.Errorf("after %v Ready returned %v, want a timeout after 30 s", time.Since(begin), err)
		}
		time.Sleep(10*time.Minute - 31*time.Second)
		if s := e.Stats(); s.Running != 1 {
			t.Errorf("just before its timeout the fetch must still be running: %+v", s)
		}
		time.Sleep(2 * time.Second)
		synctest.Wait()
		if s := e.Stats(); s.Running != 0 || s.Failed != 1 {
			t.Errorf("after its timeout the fetch must have failed: %+v", s)
		}
	})
}

// TestErrorAfterTheTimeoutIsATimeout: after the timeout of a fetch, readers get a timeout error,
// whatever error the source returns.
func TestErrorAfterTheTimeoutIsATimeout(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		e := engine(t, &source{fetch: func(ctx context.Context, _ call) error {
			<-ctx.Done()
			return errors.New("aborted")
		}})
		f := file(mib)
		first := e.Open(f, whole(f))
		go first.Ready(context.Background())
		time.Sleep(10*time.Minute - 5*time.Second)
		first.Close()
		r := e.Open(f, whole(f))
		defer r.Close()
		begin := time.Now()
		err := r.Ready(t.Context())
		var fail *teleplay.Error
		if !errors.As(err, &fail) || fail.Code != "upstream_timeout" || time.Since(begin) != 5*time.Second {
			t.Errorf("after %v Ready returned %v, want a timeout after 5 s", time.Since(begin), err)
		}
	})
}

// TestFailureAfterTheLastPart: a fetch is successful if all parts have arrived, even if the source
// returns an error afterwards.
func TestFailureAfterTheLastPart(t *testing.T) {
	s := &source{fetch: func(_ context.Context, c call) error {
		c.putAll()
		return errFlooded
	}}
	e := engine(t, s)
	f := file(3 * mib)
	check(t, e, f, whole(f))
	s.checkFetchedOnce(t, 3)
	if q := e.Stats(); q.Failed != 0 {
		t.Errorf("%d fetches count as failed, want 0", q.Failed)
	}
}

// TestSourceReturnsDuringThePut: the source may return from Fetch while another goroutine still
// copies the last parts of the chunk. The fetch must then succeed.
func TestSourceReturnsDuringThePut(t *testing.T) {
	needs.RaceDetector(t)
	s := &source{fetch: func(_ context.Context, c call) error {
		go c.putAll()
		for c.sink.Missing() != 0 {
			runtime.Gosched()
		}
		return nil
	}}
	f := file(100 * mib)
	e := engine(t, s)
	check(t, e, f, whole(f))
	s.checkFetchedOnce(t, 100)
	if q := e.Stats(); q.Failed != 0 {
		t.Errorf("%d fetches count as failed, want 0", q.Failed)
	}
}

func TestEngineClose(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, _ := gate()
		s := &source{}
		e := engine(t, s, func(o *node.Options) { o.ReadAhead = 1 })
		warm := teleplay.File{Message: 1, Size: mib}
		check(t, e, warm, whole(warm))

		s.fetch = fetch
		s.mu.Lock()
		s.calls = nil
		s.mu.Unlock()
		f := file(mib)
		cold := e.Open(f, whole(f))
		defer cold.Close()
		failed := make(chan error)
		go func() { failed <- cold.Ready(context.Background()) }()
		synctest.Wait()
		e.Close()
		e.Close()
		if s.finished != 1+1 {
			t.Errorf("Close did not wait for the source: %d of 2 calls have ended", s.finished)
		}
		if err := <-failed; !draining(err) {
			t.Errorf("after Close of the engine, a waiting reader got %v, want an error with the code \"draining\"", err)
		}
		late := e.Open(f, whole(f))
		defer late.Close()
		if err := late.Ready(t.Context()); !draining(err) {
			t.Errorf("a reader that was opened after Close of the engine got %v, want an error with the code \"draining\"", err)
		}
		check(t, e, warm, whole(warm)) // after Close, the engine still delivers cached chunks
	})
}

func draining(err error) bool {
	var fail *teleplay.Error
	return errors.As(err, &fail) && fail.Kind == teleplay.ErrUnavailable && fail.Code == "draining"
}
