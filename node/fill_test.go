package node_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

func chunkID(index int) teleplay.ChunkID { return teleplay.ChunkID{Message: 7, Index: uint16(index)} }

// engineWithDisk is engine with a disk cache, which is closed after the Engine.
func engineWithDisk(t *testing.T, s node.Source, change ...func(*node.Options)) (*node.Engine, *cache.Disk) {
	t.Helper()
	disk, err := cache.OpenDisk(cache.DiskOptions{Dir: t.TempDir(), Size: 1 << 30, Free: 1})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { disk.Close() })
	return engine(t, s, append(change, func(o *node.Options) { o.Disk = disk })...), disk
}

func checkFill(t *testing.T, e *node.Engine, id teleplay.ChunkID, class teleplay.ChunkClass, wantDownload bool) {
	t.Helper()
	if downloaded, err := e.Fill(t.Context(), id, mib, class); err != nil || downloaded != wantDownload {
		t.Errorf("Fill of chunk %v returned downloaded = %v and the error %v, want %v and no error", id, downloaded, err, wantDownload)
	}
}

func checkClass(t *testing.T, d *cache.Disk, id teleplay.ChunkID, want teleplay.ChunkClass) {
	t.Helper()
	if class, ok := d.Class(id); !ok || class != want {
		t.Errorf("chunk %v is on the disk: %v, with class %d; want class %d", id, ok, class, want)
	}
}

// TestFillStoresOnlyOnDisk: a filled chunk is downloaded once and takes no place in the memory cache.
// A second Fill only raises its class.
func TestFillStoresOnlyOnDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, memory := new(source), cache.Open(cache.Options{})
		e, disk := engineWithDisk(t, s, func(o *node.Options) { o.Cache = memory })
		checkFill(t, e, chunkID(0), teleplay.ClassFilled, true)
		checkFill(t, e, chunkID(0), teleplay.ClassFilled, false)
		checkClass(t, disk, chunkID(0), teleplay.ClassFilled)
		checkFill(t, e, chunkID(0), teleplay.ClassKept, false)
		checkFill(t, e, chunkID(0), teleplay.ClassFilled, false)
		checkClass(t, disk, chunkID(0), teleplay.ClassKept)
		if isCached(memory, 0) || s.all()[0].urgency != teleplay.Fill {
			t.Errorf("the chunk is in memory: %v; its urgency was %d; want only the disk and the urgency Fill", isCached(memory, 0), s.all()[0].urgency)
		}
		checkFill(t, e, chunkID(1), teleplay.ClassFilled, true)
		check(t, e, file(3*mib), whole(file(3*mib)))
		checkFill(t, e, chunkID(2), teleplay.ClassKept, false)
		synctest.Wait()
		checkClass(t, disk, chunkID(1), teleplay.ClassRead)
		checkClass(t, disk, chunkID(2), teleplay.ClassKept)
		s.checkFetchedOnce(t, 3)
	})
}

func TestFillErrors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		wait := teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "").After(time.Minute)
		s := &source{fetch: func(context.Context, call) error { return wait }}
		e, _ := engineWithDisk(t, s)
		for _, row := range []struct {
			name string
			e    *node.Engine
			size int
			want error
		}{
			{"no disk", engine(t, s), mib, teleplay.ErrConflict},
			{"no bytes", e, 0, teleplay.ErrInvalid},
			{"too many bytes", e, mib + 1, teleplay.ErrInvalid},
			{"Telegram refuses", e, mib, wait},
		} {
			if downloaded, err := row.e.Fill(t.Context(), chunkID(0), row.size, teleplay.ClassFilled); downloaded || !errors.Is(err, row.want) {
				t.Errorf("%s: Fill returned downloaded = %v and the error %v, want %v", row.name, downloaded, err, row.want)
			}
		}
		s.checkFetchedOnce(t, 1)
	})
}

// TestFillsLeaveRoomForViewers: 100 fills wait for minutes. They use an eighth of the memory budget. A
// viewer reads ahead as usual, and shares the downloads of the running and the queued fills.
func TestFillsLeaveRoomForViewers(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		lineFree := make(chan struct{})
		s := &source{fetch: func(ctx context.Context, c call) error {
			for w, changed := c.want.Now(); w.Urgency == teleplay.Fill; w, changed = c.want.Now() {
				select {
				case <-changed:
				case <-lineFree:
					c.putAll()
					return nil
				case <-ctx.Done():
					return ctx.Err()
				}
			}
			c.putAll()
			return nil
		}}
		const size = 4 * part
		e, disk := engineWithDisk(t, s, func(o *node.Options) { o.MemoryBudget = 32 * mib })
		var all sync.WaitGroup
		for i := range 100 {
			id, length := chunkID(i), mib
			if i >= 12 {
				id, length = teleplay.ChunkID{Message: int32(i)}, size
			}
			all.Go(func() {
				if _, err := e.Fill(t.Context(), id, length, teleplay.ClassKept); err != nil {
					t.Error(err)
				}
				checkClass(t, disk, id, teleplay.ClassKept)
			})
			synctest.Wait()
		}
		time.Sleep(5 * time.Minute)
		if got := e.Stats(); got.Running != 4 || got.Queued != 96 || got.Held != 4*mib {
			t.Errorf("the statistics are %+v, want 4 running fills of 4 MiB and 96 queued ones", got)
		}
		other := teleplay.File{Message: 8, Size: 4 * mib}
		r := e.Open(other, whole(other))
		readBytes(t, r, 1)
		synctest.Wait()
		r.Close()
		if n := len(s.all()); n != 4+3 {
			t.Errorf("after a viewer's first byte, %d chunks were requested, want the 4 fills, the viewer's chunk and 2 chunks ahead", n)
		}
		check(t, e, file(12*mib), whole(file(12*mib)))
		close(lineFree)
		all.Wait()
		s.checkFetchedOnce(t, 100+3)
		if got := e.Stats(); got.Held != 0 {
			t.Errorf("after all fills, %d bytes are still held", got.Held)
		}
	})
}

// TestCancelledFill: a download that has begun is stored although its caller has left. A queued one is dropped.
func TestCancelledFill(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		var open func()
		s.fetch, open = gate()
		e, disk := engineWithDisk(t, s, func(o *node.Options) { o.MemoryBudget = 8 * mib })
		ctx, cancel := context.WithCancel(t.Context())
		for i := range 2 {
			go func() {
				if _, err := e.Fill(ctx, chunkID(i), mib, teleplay.ClassKept); !errors.Is(err, context.Canceled) {
					t.Errorf("a cancelled Fill returned %v", err)
				}
			}()
			synctest.Wait()
		}
		cancel()
		synctest.Wait()
		open()
		synctest.Wait()
		checkClass(t, disk, chunkID(0), teleplay.ClassFilled)
		s.checkFetchedOnce(t, 1)
	})
}

// TestFillForAnotherNode: a node that downloads a chunk for another node's disk caches it nowhere. It
// keeps the chunk for a few seconds, so that a viewer who does not know of that disk yet causes no download.
func TestFillForAnotherNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, memory := new(source), cache.Open(cache.Options{})
		e, disk := engineWithDisk(t, s, func(o *node.Options) { o.Cache, o.MemoryBudget = memory, 16*mib })
		for i := range 4 {
			_, pending, err := e.ChunkForPeer(teleplay.Want{ID: chunkID(i), Size: mib, Urgency: teleplay.Fill})
			if err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
			pending.Leave()
		}
		if held := e.Stats().Held; held != 2*mib {
			t.Errorf("the node keeps %d bytes, want an eighth of its budget", held)
		}
		check(t, e, file(4*mib), teleplay.Range{Start: 3 * mib, Length: mib})
		s.checkFetchedOnce(t, 4)
		time.Sleep(4 * time.Second)
		if held := e.Stats().Held; held != 0 || isCached(memory, 2) || disk.Stats().Chunks != 0 {
			t.Errorf("later the node holds %d bytes, has a chunk in memory: %v, and %d chunks on disk; want nothing",
				held, isCached(memory, 2), disk.Stats().Chunks)
		}
	})
}

// TestBytesFromTheCache: bytes count as cached if any node had them, but not if they were downloaded
// for this stream, also as read-ahead or by another node.
func TestBytesFromTheCache(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		c, f := newTestCluster(t, 3), file(12*mib+5)
		for i, want := range []int64{0, f.Size, f.Size} {
			e := c.nodes[i].Engine
			play(t, e, f, mib)
			if got := e.Stats(); got.Sent != f.Size || got.SentFromCache != want {
				t.Errorf("viewer %d got %d bytes, %d of them from the cache; want %d and %d", i, got.Sent, got.SentFromCache, f.Size, want)
			}
		}
		e, _ := engineWithDisk(t, new(source))
		checkFill(t, e, chunkID(1), teleplay.ClassFilled, true)
		r := e.Open(file(3*mib), teleplay.Range{Start: 5, Length: 3*mib - 5})
		defer r.Close()
		readBytes(t, r, 3*mib-5)
		if got := e.Stats(); got.Sent != 3*mib-5 || got.SentFromCache != mib {
			t.Errorf("a single node has sent %d bytes, %d of them from the cache; want the one filled chunk", got.Sent, got.SentFromCache)
		}
	})
}

// TestViewerDoesNotWaitWithAFill: a fill pauses because another node is busy. A viewer who needs its
// chunk ends the pause.
func TestViewerDoesNotWaitWithAFill(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		e, _ := engineWithDisk(t, &source{fetch: func(_ context.Context, c call) error {
			if c.urgency == teleplay.Fill {
				return teleplay.Fail(teleplay.ErrUnavailable, "busy", "")
			}
			c.putAll()
			return nil
		}})
		var fill sync.WaitGroup
		defer fill.Wait()
		fill.Go(func() { checkFill(t, e, chunkID(0), teleplay.ClassKept, true) })
		synctest.Wait()
		start := time.Now()
		if check(t, e, file(mib), whole(file(mib))); time.Since(start) > 0 {
			t.Errorf("the viewer has waited for %v", time.Since(start))
		}
	})
}
