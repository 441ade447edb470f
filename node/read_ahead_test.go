package node_test

import (
	"context"
	"io"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// readBytes reads and discards n bytes, like a client.
func readBytes(t *testing.T, r *node.Reader, n int64) {
	t.Helper()
	// The fetches of the first read-ahead window end before the rest is read.
	for _, n := range []int64{min(n, 3*mib), max(0, n-3*mib)} {
		if got, err := io.CopyN(io.Discard, struct{ io.Reader }{r}, n); err != nil {
			t.Fatalf("a client read only %d of %d bytes: %v", got, n, err)
		}
		synctest.Wait()
	}
}

func upTo(n int) []int {
	list := make([]int, n)
	for i := range list {
		list[i] = i
	}
	return list
}

func TestWindowGrowsWithTakenChunks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s)
		f := file(100 * mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		if len(s.all()) > 0 {
			t.Error("Open fetched a chunk, want that only reading fetches chunks")
		}
		if err := r.Ready(t.Context()); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		want := func(taken string, chunks int) {
			t.Helper()
			got := s.indexes()
			slices.Sort(got)
			if diff := cmp.Diff(upTo(chunks), got); diff != "" {
				t.Errorf("chunks fetched after %s (-want +got):\n%s", taken, diff)
			}
		}
		want("Ready, want only the first chunk", 1)
		readBytes(t, r, 1)
		want("the first byte, want two more", 3)
		readBytes(t, r, mib)
		want("the first byte of chunk 1, want one more", 4)
		readBytes(t, r, mib)
		want("the first byte of chunk 2, want one more", 5)
		readBytes(t, r, mib)
		want("the first window, want four more", 8)
		readBytes(t, r, 4*mib)
		want("the second window, want eight more", 16)
		readBytes(t, r, 8*mib)
		want("the third window, want eight more again", 24)

		urgencies := map[teleplay.Urgency]int{}
		for _, c := range s.all() {
			urgencies[c.urgency]++
		}
		// The client waited only for chunk 0 (urgency 0). The 2 chunks of the first read-ahead
		// window, and the 2 that entered it while it moved, have urgency 1 (FirstWindow), and all
		// later ones urgency 2 (ReadAhead).
		if diff := cmp.Diff(map[teleplay.Urgency]int{0: 1, 1: 4, 2: 19}, urgencies); diff != "" {
			t.Errorf("number of fetches with each urgency (-want +got):\n%s", diff)
		}
	})
}

func TestWindowEndsWithTheRange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		f := file(100 * mib)
		r := engine(t, s).Open(f, teleplay.Range{Start: 10 * mib, Length: 2*mib + 1})
		defer r.Close()
		readBytes(t, r, 2*mib+1)
		got := s.indexes()
		slices.Sort(got)
		if diff := cmp.Diff([]int{10, 11, 12}, got); diff != "" {
			t.Errorf("the fetched chunks are not exactly those of the range (-want +got):\n%s", diff)
		}
	})
}

func TestWindowOfALowBitrateFile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		f := file(100 * mib)
		f.Duration = 800 // the file has 128 KiB for each second of playing time, so 20 s of it are 2.5 chunks
		r := engine(t, s).Open(f, whole(f))
		defer r.Close()
		readBytes(t, r, 20*mib+1)
		if n := len(s.all()); n != 21+3 {
			t.Errorf("%d chunks were fetched, want 21 read by the client and 3 read ahead", n)
		}
	})
}

func TestWindowsShareTheBudget(t *testing.T) {
	for others, share := range map[int]int{0: 8, 1: 6, 4: 2, 20: 1} {
		synctest.Test(t, func(t *testing.T) {
			s := new(source)
			e := engine(t, s, func(o *node.Options) { o.MemoryBudget = 16 * mib }) // read-ahead may use 12 MiB of this memory budget
			f := file(100 * mib)
			for range others {
				r := e.Open(file(1), teleplay.Range{})
				defer r.Close()
			}
			r := e.Open(f, whole(f))
			defer r.Close()
			readBytes(t, r, 20*mib+1)
			if n := len(s.all()) - 21; n != share {
				t.Errorf("%d chunks were read ahead beside %d other readers, want %d", n, others, share)
			}
		})
	}
}

// TestPausedReadersTakeNoWindowShare: readers of paused clients do not reduce the read-ahead window
// of an active reader, however many there are.
func TestPausedReadersTakeNoWindowShare(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s, func(o *node.Options) { o.MemoryBudget = 16 * mib }) // read-ahead may use 12 MiB of this memory budget
		f := file(100 * mib)
		var others []*node.Reader
		for range 20 {
			r := e.Open(file(100*mib), whole(f))
			defer r.Close()
			readBytes(t, r, 1)
			others = append(others, r)
		}
		play := func(from int64, want int) {
			t.Helper()
			before := len(s.all())
			r := e.Open(f, teleplay.Range{Start: from, Length: f.Size - from})
			defer r.Close()
			readBytes(t, r, 20*mib+1)
			if n := len(s.all()) - before - 21; n != want {
				t.Errorf("%d chunks were read ahead for the active reader, want %d", n, want)
			}
		}
		time.Sleep(11 * time.Second)
		play(10*mib, 8)
		for _, r := range others {
			readBytes(t, r, 1)
		}
		play(50*mib, 1)
	})
}

func TestPausedReader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s)
		f := file(100 * mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		readBytes(t, r, 30*mib+1)
		asked := len(s.all())
		if asked > 31+8 {
			t.Errorf("%d chunks were read ahead, want at most 8", asked-31)
		}
		time.Sleep(9 * time.Second)
		if held := e.Stats().Held; held < 8*mib {
			t.Errorf("after 9 s without a read, the chunks that were read ahead must still use 8 MiB of the memory budget, but only %d MiB are used", held/mib)
		}
		time.Sleep(2 * time.Second)
		synctest.Wait()
		if held := e.Stats().Held; held > mib {
			t.Errorf("after 11 s without a read, %d MiB of the memory budget are still used", held/mib)
		}
		time.Sleep(time.Hour)
		if n := len(s.all()); n != asked {
			t.Errorf("%d more chunks were fetched during the pause", n-asked)
		}
		readBytes(t, r, 10*mib)
		s.checkFetchedOnce(t, 41+8) // the released chunks are still cached
	})
}

// TestPausedClientHasAtMostItsWindow: for a paused client at most 8 chunks are fetched in advance,
// including the chunks of the film's index. This holds for any size of the index and wherever the
// client stops.
func TestPausedClientHasAtMostItsWindow(t *testing.T) {
	for _, index := range []int{1 << 10, 2*mib + mib/2, 9 * mib} {
		for _, stop := range []int64{3 * mib, 4*mib + 1, 7 * mib, 40*mib + 5} {
			synctest.Test(t, func(t *testing.T) {
				f, s := mp4WithIndex(100*mib+mib/2, index)
				e := engine(t, s)
				r := e.View("ada", f, whole(f))
				readBytes(t, r, stop/2)
				r.Close()
				// Real players also open a new connection in the middle of a film.
				r = e.View("ada", f, rangeFrom(f, stop/2))
				defer r.Close()
				readBytes(t, r, stop-stop/2)
				time.Sleep(time.Hour)
				synctest.Wait()
				if ahead := len(s.all()) - int((stop+mib-1)/mib); ahead > 8 {
					t.Errorf("index of %d KiB, paused at %d KiB: %d chunks were fetched in advance, want at most 8", index>>10, stop>>10, ahead)
				}
			})
		}
	}
}

// TestResumedClientReadsAheadAtOnce: after a pause, read-ahead starts as soon as the client takes
// the first byte, and not only at the next chunk.
func TestResumedClientReadsAheadAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		f := file(100 * mib)
		r := engine(t, s, noCache).Open(f, whole(f))
		defer r.Close()
		readBytes(t, r, 30*mib+1)
		time.Sleep(11 * time.Second)
		before := len(s.all())
		for range 3 {
			readBytes(t, r, 1)
			if n := len(s.all()) - before; n != 8 {
				t.Errorf("%d chunks were fetched after the pause, want the 8 of the read-ahead window, each once", n)
			}
		}
	})
}

// TestWaitingClientThatTakesNothingIsPaused: a paused client requests data again but takes no byte.
// It must count as paused again, and the chunks that were read ahead for it must be released.
func TestWaitingClientThatTakesNothingIsPaused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := engine(t, new(source), noCache)
		f := file(100 * mib)
		r := e.Open(f, whole(f))
		defer r.Close()
		readBytes(t, r, 30*mib)
		time.Sleep(11 * time.Second)
		if err := r.Ready(t.Context()); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		if held := e.Stats().Held; held < 8*mib {
			t.Errorf("%d MiB of the memory budget are used, want at least 8 for read-ahead", held/mib)
		}
		time.Sleep(11 * time.Second)
		if held := e.Stats().Held; held != 0 {
			t.Errorf("during the second pause %d MiB of the memory budget are still used, want 0", held/mib)
		}
	})
}

// TestFailedReadAheadIsRetried: a failed fetch of a chunk that is read ahead uses no memory, and is
// tried again when the read-ahead window moves.
func TestFailedReadAheadIsRetried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		failed := false
		s := &source{fetch: func(_ context.Context, c call) error {
			if c.id.Index == 2 && !failed {
				failed = true
				return errFlooded
			}
			c.putAll()
			return nil
		}}
		e := engine(t, s)
		f := file(100 * mib)
		r := e.Open(f, whole(f))
		readBytes(t, r, 1)
		readBytes(t, r, mib)
		id := func(i uint16) teleplay.ChunkID { return teleplay.ChunkID{Message: 7, Index: i} }
		want := map[teleplay.ChunkID]int{id(0): 1, id(1): 1, id(2): 2, id(3): 1}
		if diff := cmp.Diff(want, s.fetchCounts()); diff != "" {
			t.Errorf("fetches of each chunk (-want +got):\n%s", diff)
		}
		r.Close()
		synctest.Wait()
		if q := e.Stats(); q.Held != 0 {
			t.Errorf("the failed fetch still uses memory: %+v", q)
		}
	})
}

func TestCloseDropsQueuedReadAhead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		defer open()
		s := new(source)
		e := engine(t, s) // two fetches of chunks that are read ahead may run at once
		f := file(100 * mib)
		r := e.Open(f, whole(f))
		readBytes(t, r, 7*mib) // the client has read chunks 0 to 6, and 7 to 10 are read ahead
		s.fetch = fetch
		readBytes(t, r, 1) // the read-ahead window has 8 chunks now
		if q := e.Stats(); q.Running != 2 || q.Queued != 3 {
			t.Fatalf("the engine has the statistics %+v, want 2 running and 3 queued fetches", q)
		}
		before := len(s.all())
		r.Close()
		synctest.Wait()
		if q := e.Stats(); q.Running != 2 || q.Queued != 0 || q.Held != 2*mib {
			t.Errorf("after the reader has closed, want only the 2 running fetches and their memory: %+v", q)
		}
		open()
		synctest.Wait()
		if n := len(s.all()); n != before {
			t.Errorf("%d fetches started after the reader was closed", n-before)
		}
		if q := e.Stats(); q.Running != 0 || q.Held != 0 || q.Readers != 0 {
			t.Errorf("at the end, the engine still has fetches, readers or used memory: %+v", q)
		}
	})
}
