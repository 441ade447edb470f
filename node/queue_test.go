package node_test

import (
	"context"
	"errors"
	"io"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// TestSeekOvertakesQueuedReadAhead: if a client seeks to a chunk whose read-ahead is queued, the
// chunk is fetched at once, starting with the wanted byte.
func TestSeekOvertakesQueuedReadAhead(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		defer open()
		s := new(source)
		e := engine(t, s, func(o *node.Options) { o.ReadAhead = 1 })
		f := file(100 * mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		if err := r.Ready(t.Context()); err != nil {
			t.Fatal(err)
		}
		s.fetch = fetch
		readBytes(t, r, 1) // chunk 1 is being fetched, chunk 2 is queued
		seek := e.Open(f, teleplay.Range{Start: 2*mib + 100, Length: mib})
		defer seek.Close()
		go seek.Ready(context.Background())
		synctest.Wait()
		if diff := cmp.Diff([]int{0, 1, 2}, s.indexes()); diff != "" {
			t.Fatalf("started fetches, which must include the urgent one of chunk 2 (-want +got):\n%s", diff)
		}
		if c := s.all()[2]; c.urgency != teleplay.Urgent || c.from != 100 {
			t.Errorf("chunk 2 was fetched with urgency %d from byte %d, want urgency 0 and byte 100", c.urgency, c.from)
		}
		open()
		synctest.Wait()
	})
}

func TestWindowBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const window = 16 * mib
		var e *node.Engine
		s := &source{fetch: func(_ context.Context, c call) error {
			if held := e.Stats().Held; held > window {
				t.Errorf("the memory budget of 16 MiB is exceeded: %d MiB are used", held/mib)
			}
			time.Sleep(20 * time.Millisecond)
			c.putAll()
			return nil
		}}
		e = engine(t, s, noCache, func(o *node.Options) { o.MemoryBudget = window })
		var wg sync.WaitGroup
		for i := range 12 {
			wg.Go(func() {
				f := teleplay.File{Message: int32(1 + i), Size: 30 * mib}
				r := e.Open(f, whole(f))
				defer r.Close()
				if n, err := r.WriteTo(io.Discard); n != f.Size || err != nil {
					t.Errorf("reader %d got %d bytes and the error %v, want the whole file", i, n, err)
				}
			})
		}
		wg.Wait()
		synctest.Wait() // the last reader may finish before its fetch has ended
		s.checkFetchedOnce(t, 12*30)
		if q := e.Stats(); q.Held != 0 || q.Running != 0 || q.Queued != 0 {
			t.Errorf("after all readers have closed, the engine still uses memory or has fetches: %+v", q)
		}
	})
}

func TestUrgentChunkWaitsForMemory(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		s := &source{fetch: fetch}
		e := engine(t, s, func(o *node.Options) { o.MemoryBudget = 2 * mib })
		for i := range 2 {
			r := e.Open(teleplay.File{Message: int32(1 + i), Size: mib}, teleplay.Range{Length: mib})
			defer r.Close()
			go r.WriteTo(io.Discard)
		}
		synctest.Wait()

		f := file(mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		begin := time.Now()
		err := r.Ready(t.Context())
		var fail *teleplay.Error
		if !errors.As(err, &fail) || fail.Kind != teleplay.ErrUnavailable || fail.Retry == 0 || time.Since(begin) != time.Second {
			t.Errorf("after %v Ready returned %v, want an error with a retry time after 1 s", time.Since(begin), err)
		}
		if len(s.all()) != 2 {
			t.Errorf("%d fetches are running, but the memory budget allows only 2", len(s.all()))
		}

		again := e.Open(f, whole(f))
		defer again.Close()
		time.AfterFunc(500*time.Millisecond, open)
		begin = time.Now()
		if err := again.Ready(t.Context()); err != nil || time.Since(begin) != 500*time.Millisecond {
			t.Errorf("after %v Ready returned %v, want success after 0.5 s, when memory is free", time.Since(begin), err)
		}
	})
}

// TestStalledReadersHoldNoMemory: clients that have stopped reading keep one chunk each and use no
// part of the memory budget.
func TestStalledReadersHoldNoMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s, noCache, func(o *node.Options) { o.MemoryBudget = 8 * mib })
		for i := range 100 {
			f := teleplay.File{Message: int32(1 + i), Size: 20 * mib}
			r := e.Open(f, whole(f))
			defer r.Close()
			if err := r.Ready(t.Context()); err != nil {
				t.Fatalf("Ready of reader %d returned %v", i, err)
			}
			if i%2 == 0 {
				readBytes(t, r, 3*mib+1)
			}
			time.Sleep(11 * time.Second)
		}
		f := file(20 * mib)
		check(t, e, f, whole(f))
		synctest.Wait()
		if q := e.Stats(); q.Held != 0 {
			t.Errorf("100 readers whose clients have stopped reading use %d MiB of the memory budget, want 0", q.Held/mib)
		}
	})
}

// TestClosedReaderFreesMemory: a fetched chunk uses a part of the memory budget as long as a reader
// needs it. When this reader closes, the next fetch in the queue starts.
func TestClosedReaderFreesMemory(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		more := make(chan struct{})
		s := &source{fetch: func(_ context.Context, c call) error {
			c.put(0, 1)
			<-more
			c.putAll()
			return nil
		}}
		e := engine(t, s, func(o *node.Options) { o.MemoryBudget = mib })
		a := e.Open(teleplay.File{Message: 1, Size: mib}, teleplay.Range{Length: mib})
		readBytes(t, a, 1)
		close(more)
		synctest.Wait()
		b := e.Open(teleplay.File{Message: 2, Size: mib}, teleplay.Range{Length: mib})
		defer b.Close()
		ready := make(chan error, 1)
		go func() { ready <- b.Ready(t.Context()) }()
		synctest.Wait()
		if q := e.Stats(); q.Held != mib || q.Queued != 1 {
			t.Fatalf("the engine has the statistics %+v, want 1 MiB of the memory budget in use and 1 queued fetch", q)
		}
		begin := time.Now()
		a.Close()
		if err := <-ready; err != nil || time.Since(begin) != 0 {
			t.Errorf("%v after memory was freed, Ready of the waiting reader returned %v, want success at once", time.Since(begin), err)
		}
	})
}

// loadFirstChunk waits until the reader has its whole first chunk and uses no part of the memory
// budget any more.
func loadFirstChunk(t *testing.T, r *node.Reader) {
	t.Helper()
	for range 2 {
		if err := r.Ready(t.Context()); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
	}
}

// openReadingAhead opens a file with the message id m and reads 3 MiB of it. Then up to 4 chunks
// are read ahead.
func openReadingAhead(t *testing.T, e *node.Engine, m int32) *node.Reader {
	t.Helper()
	f := teleplay.File{Message: m, Size: 100 * mib}
	r := e.Open(f, whole(f))
	readBytes(t, r, 3*mib)
	readBytes(t, r, 1)
	readBytes(t, r, 1) // the current chunk is complete now and does not count towards the memory budget
	return r
}

// TestQuarterOfTheBudgetIsForUrgentChunks: read-ahead never uses the last quarter of the memory
// budget, so that a new client can start at once.
func TestQuarterOfTheBudgetIsForUrgentChunks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := engine(t, new(source), func(o *node.Options) { o.MemoryBudget = 4 * mib })
		a := openReadingAhead(t, e, 1)
		defer a.Close()
		if q := e.Stats(); q.Held != 3*mib || q.Queued != 0 {
			t.Errorf("one reader uses %d of 4 MiB and has %d queued fetches, want 3 and 0", q.Held/mib, q.Queued)
		}
		b := openReadingAhead(t, e, 2)
		defer b.Close()
		if q := e.Stats(); q.Held != 3*mib || q.Queued != 1 {
			t.Errorf("two readers use %d of 4 MiB and have %d queued fetches, want 3 and 1", q.Held/mib, q.Queued)
		}
		f := file(mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		begin := time.Now()
		if err := r.Ready(t.Context()); err != nil || time.Since(begin) != 0 {
			t.Errorf("a new client got its first byte after %v, error %v, want it at once", time.Since(begin), err)
		}
	})
}

// TestPausedReaderFreesMemory: when a client pauses, the queued read-ahead of other clients can
// start.
func TestPausedReaderFreesMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := engine(t, new(source), func(o *node.Options) { o.MemoryBudget = 4 * mib })
		a := openReadingAhead(t, e, 1)
		defer a.Close()
		time.Sleep(5 * time.Second)
		b := openReadingAhead(t, e, 2)
		defer b.Close()
		if q := e.Stats(); q.Queued != 1 {
			t.Fatalf("the engine has the statistics %+v, want 1 queued fetch of the second reader", q)
		}
		time.Sleep(6 * time.Second) // now the first client has paused for 11 s and the second for 6 s
		if q := e.Stats(); q.Queued != 0 || q.Held != mib {
			t.Errorf("after the first client has paused, want no queued fetch and 1 MiB of the memory budget in use, got %+v", q)
		}
	})
}

// TestBudgetSmallerThanAChunk: even if the memory budget is smaller than a chunk, one fetch at a
// time can run.
func TestBudgetSmallerThanAChunk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s, func(o *node.Options) { o.MemoryBudget = 1 })
		f := file(3*mib + 5)
		check(t, e, f, whole(f))
		s.checkFetchedOnce(t, 4)
	})
}

// TestQueueOrder: queued fetches start by urgency, then in the order of arrival.
func TestQueueOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		s := new(source)
		e := engine(t, s, func(o *node.Options) { o.ReadAhead = 1 })
		later := e.Open(teleplay.File{Message: 1, Size: 100 * mib}, teleplay.Range{Length: 100 * mib})
		defer later.Close()
		readBytes(t, later, 3*mib) // chunks 0 to 4 are loaded, and the read-ahead window has 4 chunks
		first := e.Open(teleplay.File{Message: 2, Size: 100 * mib}, teleplay.Range{Length: 100 * mib})
		defer first.Close()
		if err := first.Ready(t.Context()); err != nil {
			t.Fatal(err)
		}
		s.fetch = fetch
		before := len(s.all())
		readBytes(t, later, 1) // chunk 5 is being fetched, chunks 6 and 7 are queued as read-ahead
		readBytes(t, first, 1) // chunks 1 and 2 are queued as the first read-ahead window
		open()
		synctest.Wait()
		var got []string
		for _, c := range s.all()[before:] {
			got = append(got, c.id.String())
		}
		if diff := cmp.Diff([]string{"1/5", "2/1", "2/2", "1/6", "1/7"}, got); diff != "" {
			t.Errorf("order of the fetches (-want +got):\n%s", diff)
		}
	})
}

// TestUrgentFetchesAreNotReadAhead: fetches that a player waits for do not count towards the limit
// of read-ahead fetches.
func TestUrgentFetchesAreNotReadAhead(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		defer open()
		s := new(source)
		e := engine(t, s, func(o *node.Options) { o.ReadAhead = 1 })
		f := file(100 * mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		if err := r.Ready(t.Context()); err != nil {
			t.Fatal(err)
		}
		s.fetch = fetch
		for i := range 3 {
			r := e.Open(teleplay.File{Message: int32(1 + i), Size: mib}, teleplay.Range{Length: mib})
			defer r.Close()
			go r.Ready(t.Context())
		}
		synctest.Wait()
		readBytes(t, r, 1)
		if q := e.Stats(); q.Running != 3+1 || q.Queued != 1 {
			t.Errorf("the engine has the statistics %+v, want 4 running fetches (3 urgent ones and 1 read-ahead) and 1 queued one", q)
		}
	})
}

// TestReadAheadKeepsAFetchUrgent: a client waits for a chunk, and then another reader reads the
// same chunk ahead. The fetch must keep its urgency and its first wanted byte.
func TestReadAheadKeepsAFetchUrgent(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		s := new(source)
		e := engine(t, s, func(o *node.Options) { o.MemoryBudget = mib })
		f := file(100 * mib)
		behind := e.Open(f, whole(f))
		defer behind.Close()
		loadFirstChunk(t, behind)
		s.fetch = fetch
		room := e.Open(teleplay.File{Message: 1, Size: mib}, teleplay.Range{Length: mib})
		defer room.Close()
		go room.WriteTo(io.Discard)
		synctest.Wait()
		seek := e.Open(f, teleplay.Range{Start: mib + 100, Length: mib})
		defer seek.Close()
		ready := make(chan error, 1)
		go func() { ready <- seek.Ready(t.Context()) }()
		synctest.Wait()
		readBytes(t, behind, 1)
		if q := e.Stats(); q.Queued != 1 {
			t.Fatalf("the engine has the statistics %+v, want one queued fetch for both readers", q)
		}
		open()
		if err := <-ready; err != nil {
			t.Error(err)
		}
		if c := s.all()[2]; c.id.Index != 1 || c.urgency != teleplay.Urgent || c.from != 100 {
			t.Errorf("chunk %v was fetched with urgency %d from byte %d, want chunk 1 with urgency 0 from byte 100", c.id, c.urgency, c.from)
		}
	})
}

// TestClosedWindowStartsNoFetch: when a reader closes, the chunks that were read ahead for it free
// memory. The reader's own queued fetches must not start in this memory.
func TestClosedWindowStartsNoFetch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s, func(o *node.Options) { o.MemoryBudget = 16 * mib }) // read-ahead may use 12 MiB of this memory budget
		var readers []*node.Reader
		for m := range int32(2) { // the first reader has read ahead 8 chunks, the second 4, and 2 are queued
			f := teleplay.File{Message: 1 + m, Size: 100 * mib}
			r := e.Open(f, whole(f))
			defer r.Close()
			readBytes(t, r, 7*mib)
			readBytes(t, r, 1)
			readBytes(t, r, 1)
			readers = append(readers, r)
		}
		if q := e.Stats(); q.Held != 12*mib || q.Queued != 2 {
			t.Fatalf("the engine has the statistics %+v, want 12 MiB used and 2 queued fetches", q)
		}
		before := len(s.all())
		readers[1].Close()
		synctest.Wait()
		if n := len(s.all()) - before; n != 0 {
			t.Errorf("%d fetches started for a closed reader", n)
		}
	})
}
