package cache_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

const read, filled, kept = teleplay.ClassRead, teleplay.ClassFilled, teleplay.ClassKept

// small is the disk space of a chunk of smallSize bytes.
var small = cache.SpaceFor(smallSize)

// store stores the small chunks of a film from index from up to to.
func store(t *testing.T, d *cache.Disk, class teleplay.ChunkClass, film, from, to int) {
	t.Helper()
	for i := from; i < to; i++ {
		if err := d.Store(t.Context(), testChunk(id(film, i), smallSize), class); err != nil {
			t.Fatalf("storing chunk %d of film %d failed: %v", i, film, err)
		}
	}
}

// classes returns a letter for each of the first n chunks of a film: r, f, k, or - if it is missing.
func classes(d *cache.Disk, film, n int) (letters string) {
	for i := range n {
		if class, ok := d.Class(id(film, i)); ok {
			letters += "rfk"[class : class+1]
		} else {
			letters += "-"
		}
	}
	return letters
}

func wantClasses(t *testing.T, d *cache.Disk, film int, want, when string) {
	t.Helper()
	if got := classes(d, film, len(want)); got != want {
		t.Errorf("%s, film %d has the chunks %s, want %s", when, film, got, want)
	}
}

func ids(film, from, to int) (list []teleplay.ChunkID) {
	for i := from; i < to; i++ {
		list = append(list, id(film, i))
	}
	return list
}

func TestKeptChunksSurviveOtherViewingAndAKill(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := cache.DiskOptions{Dir: t.TempDir(), Size: 4 * small}
		d := openDisk(t, o)
		store(t, d, kept, 1, 0, 6)
		store(t, d, read, 2, 0, 40)
		store(t, d, kept, 2, 39, 40)
		store(t, d, filled, 3, 0, 1)
		o.Dir = copyDir(t, o.Dir) // the order file has not been written yet
		d = openDisk(t, o)
		wantClasses(t, d, 1, "kkkkkk", "after ten caches of other chunks and a kill")
		if class, _ := d.Class(id(2, 39)); class != kept || !canRead(t, d, testChunk(id(1, 5), smallSize)) || d.Room().Kept != 7*small {
			t.Errorf("after a kill, want 7 readable kept chunks with their exact sizes: %+v", d.Room())
		}
	})
}

func TestClassesChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib}
		d := openDisk(t, o)
		ch := func(i int) *teleplay.Chunk { return testChunk(id(1, i), smallSize) }
		store(t, d, filled, 1, 0, 6)
		store(t, d, kept, 1, 6, 9)
		canRead(t, d, ch(0))
		d.Put(ch(1))
		d.Pin(ch(2))
		if err := d.Copy(t.Context(), id(1, 3), smallSize, 0, newSink(t, ch(3))); err != nil || d.Stats().Read != 1 {
			t.Errorf("Copy returned the error %v, and must not count as a read: %+v", err, d.Stats())
		}
		store(t, d, read, 1, 4, 5)
		store(t, d, filled, 1, 4, 5)
		if !d.SetClass(id(1, 5), kept) || !d.SetClass(id(1, 6), read) || d.SetClass(id(1, 9), kept) || d.SetClass(id(1, 7), 3) {
			t.Error("SetClass must return true exactly for a chunk that is on the disk and a class that exists")
		}
		store(t, d, filled, 1, 7, 8)
		d.Pin(ch(8))
		canRead(t, d, ch(8))
		wantClasses(t, d, 1, "rrrfrkrkk-", "after the changes")
		synctest.Wait()
		o.Dir = copyDir(t, o.Dir)
		again := openDisk(t, o)
		wantClasses(t, again, 1, "rrrfrkrkk-", "after a kill")
		if r := again.Room(); r.Read != 4*small+fullFileSize || r.Filled != small || r.Kept != 3*small || d.Stats().Written != 9 {
			t.Errorf("want 5 read (one of unknown size), 1 filled and 3 kept chunks, each written once: %+v, %+v", r, d.Stats())
		}
		if err := errors.Join(again.Close(), cache.ClearDisk(o.Dir)); err != nil {
			t.Fatal(err)
		}
		if _, files := diskUsage(t, o.Dir); files != 0 {
			t.Errorf("ClearDisk has left %d chunk files", files)
		}
	})
}

func TestOrderOfEviction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := openDisk(t, cache.DiskOptions{Dir: t.TempDir(), Size: 8 * small})
		store(t, d, read, 1, 0, 3)
		store(t, d, filled, 2, 0, 6)
		wantClasses(t, d, 2, "--ffff", "with filled chunks for more than half of the cache")
		d.Protect([]teleplay.ChunkID{id(1, 0), id(2, 2)}, time.Minute)
		store(t, d, read, 3, 0, 3)
		wantClasses(t, d, 1, "rrr", "while there were filled chunks to evict")
		wantClasses(t, d, 2, "--f--f", "after other viewing")
		store(t, d, read, 3, 3, 24)
		wantClasses(t, d, 1, "r--", "after much other viewing")
		wantClasses(t, d, 2, "--f---", "after much other viewing")
		time.Sleep(time.Minute)
		store(t, d, read, 3, 24, 26)
		wantClasses(t, d, 2, "------", "after the protection has ended")
	})
}

// TestMovingWindow: filling never evicts what it has just stored for a viewer.
func TestMovingWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := openDisk(t, cache.DiskOptions{Dir: t.TempDir(), Size: 8 * small})
		store(t, d, read, 1, 0, 8)
		d.Protect(ids(2, 0, 10), time.Hour)
		store(t, d, filled, 2, 0, 4)
		if err := d.Store(t.Context(), testChunk(id(2, 4), smallSize), filled); !errors.Is(err, cache.ErrDiskFull) || d.Stats().Paused || d.Room().Full {
			t.Errorf("a filled chunk above the limit got the error %v, want ErrDiskFull and no pause: %+v", err, d.Stats())
		}
		for i := range 6 {
			canRead(t, d, testChunk(id(2, i), smallSize))
			d.Protect(ids(2, i+1, 10), time.Hour)
			store(t, d, filled, 2, i+4, i+5)
		}
		if got := classes(d, 2, 10)[4:]; got != "rrffff" {
			t.Errorf("after the viewer has read 6 chunks, the last 6 are %s, want rrffff", got)
		}
	})
}

func TestReleasedChunksLeaveFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 8 * small})
		store(t, d, read, 1, 0, 5)
		store(t, d, kept, 2, 0, 10)
		for _, id := range ids(2, 0, 10) {
			d.SetClass(id, read)
		}
		synctest.Wait()
		wantClasses(t, d, 1, "rrrrr", "after another film was released")
		if _, files := diskUsage(t, dir); files < 7 || files > 8 || d.Room().Kept != 0 {
			t.Errorf("after the release there are %d files, want 7 or 8 and nothing kept: %+v", files, d.Room())
		}
	})
}

// TestKeepingOnAFullDisk uses a disk of 40 MiB and a page for the id, with a reserve of 4 MiB.
func TestKeepingOnAFullDisk(t *testing.T) {
	dir := t.TempDir()
	tmpfs(t, dir, fmt.Sprint("size=", 40*mib+os.Getpagesize()))
	synctest.Test(t, func(t *testing.T) {
		o := cache.DiskOptions{Dir: dir, Free: 4 * mib}
		d := openDisk(t, o)
		n, err := 0, error(nil)
		for ; err == nil && n < 50; n++ {
			err = d.Store(t.Context(), testChunk(id(1, n), mib), kept)
		}
		if r := d.Room(); !errors.Is(err, cache.ErrDiskFull) || r.Kept != 31*fullFileSize || r.KeptLimit != 32*mib || r.Full {
			t.Fatalf("keeping ended with the error %v, want ErrDiskFull after 31 chunks: %+v", err, r)
		}
		if err := d.Close(); err != nil {
			t.Fatal(err)
		}
		d = openDisk(t, o)
		store(t, d, read, 2, 0, 2)
		store(t, d, filled, 3, 0, 2)
		if r := d.Room(); r.Size != 4*mib || r.KeptLimit != 32*mib || r.FilledLimit != 2*mib {
			t.Errorf("after a restart the kept chunks have changed the limits: %+v", r)
		}
		other := filepath.Join(dir, "other.mkv")
		if err := os.WriteFile(other, make([]byte, 6*mib), 0o600); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute + time.Second)
		if r := d.Room(); !r.Full || r.Read+r.Filled+r.FilledLimit != 0 || r.Kept != 31*fullFileSize ||
			r.KeptLimit != r.Kept || !canRead(t, d, testChunk(id(1, 0), mib)) {
			t.Errorf("after another program has filled the disk, want only the kept chunks, readable: %+v", r)
		}
		for _, class := range []teleplay.ChunkClass{kept, filled, read} {
			if err := d.Store(t.Context(), testChunk(id(4, 0), smallSize), class); !errors.Is(err, cache.ErrDiskFull) {
				t.Errorf("a chunk of class %d got the error %v on a full disk, want ErrDiskFull", class, err)
			}
		}
		if err := os.Remove(other); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute + time.Second)
		if store(t, d, kept, 4, 0, 1); d.Room().Full {
			t.Errorf("the disk has space again, but counts as full: %+v", d.Room())
		}
	})
}

func TestStoreFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, ch := openDisk(t, cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib}), testChunk(id(7, 0), mib)
		if err := d.Store(t.Context(), &teleplay.Chunk{ID: ch.ID, Bytes: ch.Bytes}, kept); !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("a chunk without checksums got the error %v, want ErrInvalid", err)
		}
		if err := d.Close(); err != nil {
			t.Fatal(err)
		}
		if err := d.Store(t.Context(), ch, kept); !errors.Is(err, teleplay.ErrUnavailable) || errors.Is(err, cache.ErrDiskFull) {
			t.Errorf("Store after Close returned %v, want ErrUnavailable", err)
		}
	})
}

func TestStoreOnAHangingDiskEndsWithItsContext(t *testing.T) {
	needs.RaceDetector(t)
	dir := t.TempDir()
	d, ch := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib}), testChunk(id(7, 0), mib)
	cache.SetCloseTimeout(d, 5*time.Minute)
	temp := cache.ChunkFile(dir, ch.ID) + ".tmp"
	makePipe(t, temp)
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- d.Store(ctx, ch, read) }()
	f, err := os.Open(temp) // returns when the disk cache writes; the pipe is too small for the chunk
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	cancel()
	if err := <-done; !errors.Is(err, context.Canceled) {
		t.Errorf("Store returned %v, want the error of its context", err)
	}
}

// watch returns a function that returns the chunks that Disk.Watch has reported so far.
func watch(d *cache.Disk) func() map[teleplay.ChunkID]teleplay.ChunkClass {
	var mu sync.Mutex
	seen := map[teleplay.ChunkID]teleplay.ChunkClass{}
	d.Watch(func(id teleplay.ChunkID, class teleplay.ChunkClass, present bool) {
		mu.Lock()
		defer mu.Unlock()
		if seen[id] = class; !present {
			delete(seen, id)
		}
	})
	return func() map[teleplay.ChunkID]teleplay.ChunkClass {
		mu.Lock()
		defer mu.Unlock()
		return maps.Clone(seen)
	}
}

func TestLostKeptChunksDisappear(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib})
		store(t, d, kept, 1, 0, 20)
		seen := watch(d)
		file := func(i int) string { return fmt.Sprint(cache.ChunkFile(dir, id(1, i)), ".kept", small/4096) }
		if err := errors.Join(os.Truncate(file(0), 100), os.Remove(file(1)), os.Remove(file(2))); err != nil {
			t.Fatal(err)
		}
		canRead(t, d, testChunk(id(1, 0), smallSize))
		store(t, d, kept, 1, 0, 1)
		time.Sleep(time.Minute + time.Second)
		if wantClasses(t, d, 1, "k--k", "a minute after files were deleted"); len(seen()) != 18 {
			t.Errorf("Watch has reported %d chunks, want 18", len(seen()))
		}
		if err := os.RemoveAll(dir); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		if r := d.Room(); len(seen()) != 0 || r.Kept != 0 || r.Read != 0 {
			t.Errorf("a minute after the directory was deleted, Watch still has %d chunks: %+v", len(seen()), r)
		}
	})
}

func TestIdleDiskWithClassesIsNotWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib})
		store(t, d, kept, 1, 0, 2)
		store(t, d, filled, 2, 0, 2)
		time.Sleep(time.Minute + time.Second)
		order := filepath.Join(dir, "order")
		if info, err := os.Stat(order); err != nil || info.Size() != 2*16+8 || os.Remove(order) != nil {
			t.Fatalf("want an order file with only the filled chunks: %v, %v", info, err)
		}
		d.Protect(ids(2, 0, 2), time.Minute)
		d.SetClass(id(1, 0), kept)
		store(t, d, filled, 2, 0, 2)
		canRead(t, d, testChunk(id(1, 0), smallSize))
		time.Sleep(time.Hour)
		if _, err := os.Stat(order); err == nil {
			t.Error("the order file was written although no chunk has changed")
		}
	})
}

// TestChunkWithTwoFiles: an older version ignores kept files, and may store the same chunk again.
func TestChunkWithTwoFiles(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib}
		d := openDisk(t, o)
		store(t, d, kept, 1, 0, 8)
		err := d.Close()
		for _, id := range ids(1, 0, 8) {
			err = errors.Join(err, os.WriteFile(cache.ChunkFile(o.Dir, id), nil, 0o600))
		}
		if err != nil {
			t.Fatal(err)
		}
		wantClasses(t, openDisk(t, o), 1, "kkkkkkkk", "with two files for each chunk")
		if _, files := diskUsage(t, o.Dir); files != 8 {
			t.Errorf("%d files are left, want 8", files)
		}
	})
}

// TestClassesUnderConcurrentUse: no kept chunk is lost while files are renamed and read, and the
// index, its watcher and the files agree in the end.
func TestClassesUnderConcurrentUse(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		o := cache.DiskOptions{Dir: t.TempDir(), Size: 16 * cache.SpaceFor(100)}
		d := openDisk(t, o)
		seen := watch(d)
		var wg sync.WaitGroup
		for g := range 4 {
			wg.Go(func() {
				r := rand.New(rand.NewPCG(uint64(g), 2))
				for i := range 10 {
					if err := d.Store(t.Context(), testChunk(id(1+g, i), 100), kept); err != nil {
						t.Error(err)
					}
				}
				for range 150 {
					ch, class := testChunk(id(1+g, r.IntN(10)), 100), teleplay.ChunkClass(r.IntN(3))
					switch r.IntN(5) {
					case 0:
						d.Protect(ids(1+g, 0, r.IntN(10)), time.Minute)
					case 1:
						d.Pin(ch)
					case 2:
						if err := d.Store(t.Context(), ch, min(class, filled)); err != nil && !errors.Is(err, cache.ErrDiskFull) {
							t.Error(err)
						}
					default:
						if d.SetClass(ch.ID, class) && class == kept && !canRead(t, d, ch) {
							t.Errorf("the kept chunk %v cannot be read", ch.ID)
						}
					}
				}
			})
		}
		wg.Wait()
		synctest.Wait()
		r := d.Room()
		if err := d.Close(); err != nil || r.Read+r.Filled > o.Size || d.Stats().Damaged != 0 {
			t.Errorf("Close returned the error %v; want no damaged chunk, and the cache within its size: %+v", err, r)
		}
		again := openDisk(t, o)
		synctest.Wait()
		if after := watch(again)(); !maps.Equal(seen(), after) {
			t.Errorf("Watch has reported %v, but after a restart the disk has %v", seen(), after)
		}
	})
}
