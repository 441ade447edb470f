package node_test

import (
	"fmt"
	"runtime"
	"testing"
	"testing/synctest"
	"time"
	"weak"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// rangeFrom returns the range from offset to the end of the file.
func rangeFrom(f teleplay.File, offset int64) teleplay.Range {
	return teleplay.Range{Start: offset, Length: f.Size - offset}
}

// TestViewingContinuesOnANewConnection: if a client opens a new connection within 10 s and its
// range starts near the client's last position in the file, the read-ahead continues with the same
// window size. Otherwise the window starts small again.
func TestViewingContinuesOnANewConnection(t *testing.T) {
	const current = 16 // last chunk that the first reader has read
	for name, c := range map[string]struct {
		client string
		chunk  int
		later  time.Duration
		asked  int // how many chunks the engine fetches when the client reads the first byte over its second connection
	}{
		"at the same byte":        {"ada", current, 0, 8},
		"one chunk back":          {"ada", current - 1, 0, 7}, // the current and the previous chunk are kept in memory
		"two chunks ahead":        {"ada", current + 2, 0, 9},
		"after nine seconds":      {"ada", current + 2, 9 * time.Second, 9},
		"after eleven seconds":    {"ada", current + 2, 11 * time.Second, 3},
		"another client":          {"bob", current + 2, 0, 3},
		"a seek ahead":            {"ada", current + 20, 0, 3},
		"a seek back":             {"ada", current - 10, 0, 3},
		"a client without a name": {"", current + 2, 0, 3},
		"two chunks back":         {"ada", current - 2, 0, 3},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := new(source)
				e := engine(t, s, noCache)
				f := file(100 * mib)
				r := e.View("ada", f, whole(f))
				readBytes(t, r, current*mib+5)
				r.Close()
				time.Sleep(c.later)
				before := len(s.all())
				r = e.View(c.client, f, rangeFrom(f, int64(c.chunk)*mib+5))
				defer r.Close()
				readBytes(t, r, 1)
				if n := len(s.all()) - before; n != c.asked {
					t.Errorf("%d chunks were fetched when the client had read its first byte, want %d", n, c.asked)
				}
			})
		})
	}
}

// TestNewConnectionBeforeTheOldOneCloses: a player opens a second connection before it closes the
// first one. Its third connection must continue with the read-ahead window of the second one.
func TestNewConnectionBeforeTheOldOneCloses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s)
		f := file(100 * mib)
		old := e.View("ada", f, whole(f))
		readBytes(t, old, 16*mib+5)
		r := e.View("ada", f, rangeFrom(f, 17*mib))
		defer r.Close()
		readBytes(t, old, mib) // the last bytes that the old reader delivers do not change the position of the client
		old.Close()
		readBytes(t, r, 10*mib)
		r.Close()
		before := len(s.all())
		r = e.View("ada", f, rangeFrom(f, 27*mib))
		defer r.Close()
		readBytes(t, r, 5*mib)
		if n := len(s.all()) - before; n != 5 {
			t.Errorf("%d chunks were fetched, want the 5 by which the window moved", n)
		}
	})
}

// TestSeekIntoTheWindowContinuesIt: a seek to a chunk that the read-ahead window is already
// fetching continues with this window.
func TestSeekIntoTheWindowContinuesIt(t *testing.T) {
	for ahead, asked := range map[int64]int{8: 8, 9: 3} {
		synctest.Test(t, func(t *testing.T) {
			s := new(source)
			e := engine(t, s, noCache)
			f := file(100 * mib)
			old := e.View("ada", f, whole(f))
			defer old.Close()
			readBytes(t, old, 16*mib+5)
			before := len(s.all())
			r := e.View("ada", f, rangeFrom(f, (16+ahead)*mib))
			defer r.Close()
			readBytes(t, r, 1)
			if n := len(s.all()) - before; n != asked {
				t.Errorf("seek by %d chunks: %d chunks were fetched, want %d", ahead, n, asked)
			}
		})
	}
}

// TestShortConnectionsAreOneViewing: if a client reads a film over many short connections with
// pauses of less than 10 s, its read-ahead window grows as over a single connection.
func TestShortConnectionsAreOneViewing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s)
		f := file(100 * mib)
		for i := range int64(7) {
			r := e.View("ada", f, teleplay.Range{Start: i * mib, Length: mib})
			readBytes(t, r, mib)
			r.Close()
			time.Sleep(9 * time.Second)
		}
		r := e.View("ada", f, rangeFrom(f, 7*mib))
		defer r.Close()
		readBytes(t, r, 1)
		if n := len(s.all()); n != 7+1+8 {
			t.Errorf("%d chunks were fetched, want 8 read by the client and 8 read ahead", n)
		}
	})
}

// TestShortReadDoesNotTakeTheWindow: during a stream, a second connection of the same client reads
// a few bytes near its position and closes. The client must keep the read-ahead window of the
// stream.
func TestShortReadDoesNotTakeTheWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s, noCache)
		f := file(100 * mib)
		r := e.View("ada", f, whole(f))
		readBytes(t, r, 16*mib+5)
		look := e.View("ada", f, teleplay.Range{Start: 17 * mib, Length: 10})
		readBytes(t, look, 10)
		look.Close()
		readBytes(t, r, 10*mib)
		r.Close()
		before := len(s.all())
		r = e.View("ada", f, rangeFrom(f, 26*mib+5))
		defer r.Close()
		readBytes(t, r, 1)
		if n := len(s.all()) - before; n != 8 {
			t.Errorf("%d chunks were fetched, want the 8 of the stream's read-ahead window", n)
		}
	})
}

// TestWindowGrowsByBytes: the read-ahead window grows with the bytes that a client takes, not with
// the number of its connections.
func TestWindowGrowsByBytes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s)
		f := file(100 * mib)
		for i := range int64(20) {
			r := e.View("ada", f, teleplay.Range{Start: 10*mib + i*100, Length: 100})
			readBytes(t, r, 100)
			r.Close()
		}
		r := e.View("ada", f, rangeFrom(f, 10*mib+2000))
		defer r.Close()
		readBytes(t, r, 1)
		if n := len(s.all()); n != 3 {
			t.Errorf("%d chunks were fetched, want the current one and a first window of 2", n)
		}
	})
}

// TestPreviousChunkIsKept: the chunk before a client's position stays in memory for a short step
// back, even if the cache has evicted it.
func TestPreviousChunkIsKept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s, noCache)
		f := file(100 * mib)
		r := e.View("ada", f, whole(f))
		readBytes(t, r, 10*mib+5)
		r.Close()
		for range 3 {
			back := e.View("ada", f, teleplay.Range{Start: 9*mib + 7, Length: mib})
			readBytes(t, back, mib)
			back.Close()
		}
		for id, n := range s.fetchCounts() {
			if n != 1 && (id.Index == 9 || id.Index == 10) {
				t.Errorf("chunk %v was fetched %d times, want once, because it must be kept in memory", id, n)
			}
		}
		time.Sleep(11 * time.Second)
		before := len(s.all())
		back := e.View("ada", f, teleplay.Range{Start: 9*mib + 7, Length: 1})
		defer back.Close()
		readBytes(t, back, 1)
		if n := len(s.all()) - before; n != 1 {
			t.Errorf("the previous chunk was fetched %d times, want once, because after 11 s without a connection it must not be in memory", n)
		}
	})
}

// TestPausedViewingKeepsNoChunk: for a paused client, the engine remembers the position and the
// size of the read-ahead window, but keeps no chunk in memory.
func TestPausedViewingKeepsNoChunk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s, noCache)
		f := file(100 * mib)
		r := e.View("ada", f, whole(f))
		readBytes(t, r, 10*mib)
		time.Sleep(11 * time.Second)
		r.Close()
		before := len(s.all())
		r = e.View("ada", f, rangeFrom(f, 9*mib))
		defer r.Close()
		readBytes(t, r, 1)
		if n := len(s.all()) - before; n != 9 {
			t.Errorf("%d chunks were fetched, want the previous one and a window of 8", n)
		}
	})
}

// TestViewingsAreLimited: only 3 positions of one client in one file are remembered, and only a
// limited number of positions of clients without a connection.
func TestViewingsAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s, noCache, func(o *node.Options) { o.MemoryBudget = 64 * mib }) // all clients without a connection together may keep 8 chunks in memory
		f := file(4000 * mib)
		again := func(client string, chunk int64) (asked int) {
			t.Helper()
			before := len(s.all())
			r := e.View(client, f, rangeFrom(f, chunk*mib+mib/2))
			defer r.Close()
			readBytes(t, r, 1)
			return len(s.all()) - before
		}
		for _, chunk := range []int64{100, 200, 300, 400} {
			r := e.View("ada", f, rangeFrom(f, chunk*mib))
			readBytes(t, r, mib+1)
			r.Close()
		}
		for chunk, asked := range map[int64]int{201: 2, 301: 2, 401: 2} {
			if n := again("ada", chunk); n != asked {
				t.Errorf("a client returned to its remembered position in chunk %d: %d fetches, want %d, only for read-ahead", chunk, n, asked)
			}
		}
		if n := again("ada", 101); n != 3 {
			t.Errorf("a client returned to its oldest position, which must be forgotten: %d fetches, want 3 as at a new position", n)
		}
		for i := range 5 {
			r := e.View(fmt.Sprint("client ", i), f, rangeFrom(f, 1000*mib))
			readBytes(t, r, 1)
			r.Close()
		}
		if n := again("ada", 401); n != 3 {
			t.Errorf("a client returned after too many other clients had left: %d fetches, want 3 as at a new position", n)
		}
	})
}

// writtenChunks is a client that can tell how many of the chunks that were written to it are still
// in memory.
type writtenChunks []weak.Pointer[byte]

func (c *writtenChunks) Write(p []byte) (int, error) {
	*c = append(*c, weak.Make(&p[0]))
	return len(p), nil
}

func (c writtenChunks) inMemory() (n int) {
	runtime.GC()
	for _, p := range c {
		if p.Value() != nil {
			n++
		}
	}
	return n
}

// TestManyReadersKeepNoPreviousChunk: if there is hardly enough memory for read-ahead, the engine
// does not keep the chunk before a client's position.
func TestManyReadersKeepNoPreviousChunk(t *testing.T) {
	for crowd, each := range map[int]int{6: 2, 7: 1} {
		synctest.Test(t, func(t *testing.T) {
			s := new(source)
			e := engine(t, s, noCache, func(o *node.Options) { o.MemoryBudget = 16 * mib }) // read-ahead may use 12 MiB of this memory budget
			var given writtenChunks
			readers := make([]*node.Reader, crowd)
			for i := range readers {
				f := teleplay.File{Message: int32(1 + i), Size: 100 * mib}
				readers[i] = e.View("ada", f, teleplay.Range{Length: 3 * mib})
				defer readers[i].Close()
			}
			for _, r := range readers {
				if _, err := r.WriteTo(&given); err != nil {
					t.Fatal(err)
				}
			}
			synctest.Wait()
			s.calls = nil // drop the recorded calls, which would keep the chunks in memory
			if n := given.inMemory(); n != crowd*each {
				t.Errorf("%d readers keep %d chunks in memory, want %d each", crowd, n, each)
			}
		})
	}
}

// TestIdleViewingsAreLimited: the chunks that are kept for clients without a connection use at most
// an eighth of the memory budget.
func TestIdleViewingsAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		e := engine(t, s, noCache, func(o *node.Options) { o.MemoryBudget = 64 * mib })
		var given writtenChunks
		readers := make([]*node.Reader, 20)
		for i := range readers {
			f := teleplay.File{Message: int32(1 + i), Size: 100 * mib}
			readers[i] = e.View("ada", f, teleplay.Range{Length: 3 * mib})
			if _, err := readers[i].WriteTo(&given); err != nil {
				t.Fatal(err)
			}
		}
		for _, r := range readers {
			r.Close()
		}
		synctest.Wait()
		s.calls = nil // drop the recorded calls, which would keep the chunks in memory
		if n := given.inMemory(); len(given) != 60 || n != 8 {
			t.Errorf("%d of %d chunks are in memory, want the 8 that are kept for clients without a connection", n, len(given))
		}
		runtime.KeepAlive(readers)
	})
}
