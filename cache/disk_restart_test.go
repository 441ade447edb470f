package cache_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// fullFileSize is the disk space in bytes that a chunk of full length uses.
var fullFileSize = cache.SpaceFor(mib)

// chunksOnDisk returns which of the first n chunks of a film are on the disk, like "0 1 2".
func chunksOnDisk(d *cache.Disk, film, n int) string {
	var list []string
	for i := range n {
		if d.Has(id(film, i)) {
			list = append(list, fmt.Sprint(i))
		}
	}
	return strings.Join(list, " ")
}

// copyDir copies the directory of an open disk cache. The copy has the files that remain if the
// process is killed at this moment.
func copyDir(t *testing.T, dir string) string {
	t.Helper()
	to := t.TempDir()
	if err := os.CopyFS(to, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	return to
}

func TestRestartKeepsChunksAndOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib}
		d := openDisk(t, o)
		for i := range 10 {
			d.Put(testChunk(id(7, i), mib))
		}
		synctest.Wait()
		canRead(t, d, testChunk(id(7, 0), mib))
		canRead(t, d, testChunk(id(7, 2), mib))
		if err := d.Close(); err != nil {
			t.Fatal(err)
		}
		d = openDisk(t, o)
		for i := range 10 {
			if !canRead(t, d, testChunk(id(7, i), mib)) {
				t.Errorf("after a restart chunk %d is missing", i)
			}
		}
		canRead(t, d, testChunk(id(7, 4), mib))
		if err := d.Close(); err != nil {
			t.Fatal(err)
		}
		// Eviction frees a twentieth of the disk cache more than necessary, so only 5 of 6 possible
		// chunks stay.
		o.Size = 6 * fullFileSize
		d = openDisk(t, o)
		synctest.Wait()
		if got := chunksOnDisk(d, 7, 10); got != "4 6 7 8 9" {
			t.Errorf("after a restart with a smaller size, the disk cache has the chunks %s, want the most recently used ones: 4 6 7 8 9", got)
		}
		if s := d.Stats(); s.Bytes != 5*fullFileSize || s.Evicted != 5 {
			t.Errorf("after a restart with a smaller size, want 5 chunks left and 5 evicted: %+v", s)
		}
	})
}

// TestKillLosesOnlyTheLatestOrder: if the process is killed, the disk cache loses no chunk, only
// what has changed in the order of use since it was last saved. At the next start it deletes
// unfinished chunk files and leaves files that do not belong to it.
func TestKillLosesOnlyTheLatestOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib}
		d := openDisk(t, o)
		d.Pin(testChunk(id(7, 0), mib))
		d.Put(testChunk(id(7, 1), 1000))
		synctest.Wait()
		time.Sleep(61 * time.Second) // the disk cache saves the chunks' order of use every minute
		canRead(t, d, testChunk(id(7, 0), mib))
		d.Put(testChunk(id(7, 2), 1000))
		synctest.Wait()

		o.Dir = copyDir(t, o.Dir)
		unfinished := cache.ChunkFile(o.Dir, id(7, 3)) + ".tmp"
		foreign := filepath.Join(filepath.Dir(unfinished), "holiday.jpg.tmp")
		misplaced := filepath.Join(filepath.Dir(unfinished), filepath.Base(cache.ChunkFile("", id(7, 4))))
		for _, name := range []string{unfinished, foreign, misplaced, filepath.Join(o.Dir, "letter.tmp")} {
			os.MkdirAll(filepath.Dir(name), 0o700)
			if err := os.WriteFile(name, []byte("half"), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		d = openDisk(t, o)
		if got := chunksOnDisk(d, 7, 9); got != "0 1 2" {
			t.Errorf("after a kill the disk cache has the chunks %s, want 0 1 2", got)
		}
		// One chunk was written after the order of use was saved. The size of its file is unknown,
		// so the largest size is assumed.
		if s := d.Stats(); s.Bytes != fullFileSize+cache.SpaceFor(1000)+fullFileSize || s.Pinned != fullFileSize {
			t.Errorf("after a kill, want 3 chunks with one pinned, and the largest size for the chunk of unknown size: %+v", s)
		}
		if _, err := os.Stat(unfinished); err == nil {
			t.Error("after a restart, the disk cache still has an unfinished chunk file, want it deleted")
		}
		for _, name := range []string{foreign, misplaced, filepath.Join(o.Dir, "letter.tmp")} {
			if _, err := os.Stat(name); err != nil {
				t.Errorf("a file that does not belong to the cache is missing: %v", err)
			}
		}
	})
}

// TestUnchangedOrderIsNotSaved: the disk cache saves the chunks' order of use only after it has changed.
func TestUnchangedOrderIsNotSaved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib})
		saved := func() bool {
			time.Sleep(time.Minute)
			synctest.Wait()
			return os.Remove(filepath.Join(dir, "order")) == nil
		}
		if saved() {
			t.Error("the disk cache saved the order of use although it contains no chunks, want no order file")
		}
		ch := testChunk(id(7, 0), mib)
		d.Put(ch)
		if !saved() || saved() {
			t.Error("the disk cache saved the order of use not at all or twice after a chunk was written, want once")
		}
		canRead(t, d, ch)
		if !saved() || saved() {
			t.Error("the disk cache saved the order of use not at all or twice after a chunk was read, want once")
		}
	})
}

func TestDamagedOrderFile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib}
		d := openDisk(t, o)
		d.Pin(testChunk(id(7, 0), 1000))
		d.Put(testChunk(id(7, 1), 1000))
		if err := d.Close(); err != nil {
			t.Fatal(err)
		}
		order, err := os.ReadFile(filepath.Join(o.Dir, "order"))
		if err != nil || len(order) != 2*16+8 {
			t.Fatalf("the order file of the disk cache has a wrong size of %d bytes, error %v", len(order), err)
		}
		for cut := range len(order) {
			o.Dir = copyDir(t, o.Dir)
			if err := os.WriteFile(filepath.Join(o.Dir, "order"), order[:cut], 0o600); err != nil {
				t.Fatal(err)
			}
			d := openDisk(t, o)
			if s := d.Stats(); s.Chunks != 2 || s.Bytes != 2*fullFileSize || s.Pinned != 0 {
				t.Errorf("with the order file cut to %d bytes, want 2 chunks of the largest size and none pinned: %+v", cut, s)
			}
			if err := d.Close(); err != nil {
				t.Fatal(err)
			}
		}
	})
}

func TestDiskFilePermissions(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "new", "cache")
	d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib})
	d.Put(testChunk(id(7, 0), teleplay.PartSize))
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	file := cache.ChunkFile(dir, id(7, 0))
	for name, want := range map[string]os.FileMode{
		dir: 0o700 | os.ModeDir, filepath.Dir(file): 0o700 | os.ModeDir, file: 0o600, filepath.Join(dir, "order"): 0o600,
	} {
		if i, err := os.Stat(name); err != nil || i.Mode() != want {
			t.Errorf("%s has the mode %v, error %v, want the mode %v", name, i.Mode(), err, want)
		}
	}
}

// TestOrderFileWithWrongSizes changes a size in the order file of the disk cache. The cache must
// then ignore the whole file, because it adds up these sizes to keep its budget.
func TestOrderFileWithWrongSizes(t *testing.T) {
	o := cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib}
	d := openDisk(t, o)
	d.Put(testChunk(id(7, 0), mib))
	if err := d.Close(); err != nil {
		t.Fatal(err)
	}
	name := filepath.Join(o.Dir, "order")
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	b[10] ^= 1
	if err := os.WriteFile(name, b, 0o600); err != nil {
		t.Fatal(err)
	}
	if s := openDisk(t, o).Stats(); s.Chunks != 1 || s.Bytes != fullFileSize {
		t.Errorf("with a wrong size in the order file, want 1 chunk of the largest size: %+v", s)
	}
}

// TestSecondPinWritesNothing: pinning a chunk again writes nothing to the disk. A node pins the
// same chunks again each time it prepares the same film.
func TestSecondPinWritesNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib})
		for i, want := range []error{nil, os.ErrNotExist} {
			d.Pin(testChunk(id(7, 0), mib))
			synctest.Wait()
			if err := os.Remove(filepath.Join(dir, "order")); !errors.Is(err, want) {
				t.Errorf(
					"the disk cache must write its order file after the first pin of a chunk and not after the second; after pin %d, the test's attempt to delete the file returned %v, want %v",
					i+1, err, want)
			}
		}
	})
}
