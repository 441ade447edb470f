package cache_test

import (
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// tmpfs mounts a small file system in memory at dir, and unmounts it at the end of the test. This
// needs root.
func tmpfs(t *testing.T, dir, options string) (unmount func()) {
	t.Helper()
	if err := os.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, options); err != nil {
		needs.MissingRight(t, "mounting a small file system needs root: "+err.Error())
	}
	unmount = sync.OnceFunc(func() {
		if err := syscall.Unmount(dir, 0); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(unmount)
	return unmount
}

// logBuffer keeps the text of a log in memory, so that a test can count how often something was
// logged.
type logBuffer struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *logBuffer) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *logBuffer) count(part string) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Count(l.text.String(), part)
}

// TestDiskFullDuringAWrite mounts a small file system for the folder that contains the file of one
// chunk. Only half of the chunk fits, so the kernel returns ENOSPC during the write.
func TestDiskFullDuringAWrite(t *testing.T) {
	dir := t.TempDir()
	ch := testChunk(id(7, 0), mib)
	folder := filepath.Dir(cache.ChunkFile(dir, ch.ID))
	unmount := tmpfs(t, folder, "size=512k")
	synctest.Test(t, func(t *testing.T) {
		var log logBuffer
		d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib, Log: slog.New(slog.NewTextHandler(&log, nil))})
		others := make([]*teleplay.Chunk, 10)
		for i := range others {
			others[i] = testChunk(id(7, i+1), 1000)
		}
		d.Put(ch)
		// Writing pauses after the first chunk has failed, so the disk cache drops the following chunks.
		for _, other := range others {
			d.Put(other)
		}
		synctest.Wait()
		if files, err := os.ReadDir(folder); err != nil || len(files) != 0 {
			t.Errorf("after the failed write %d unfinished files are left (error %v)", len(files), err)
		}
		if s := d.Stats(); s.Dropped != 11 || s.Written != 0 || !s.Paused || s.Bytes != 0 {
			t.Errorf("after the disk was full, want 11 dropped chunks and writing paused: %+v", s)
		}
		if n := log.count("no space left"); n != 1 {
			t.Errorf("the log reports the full disk %d times, want once:\n%s", n, log.text.String())
		}
		unmount()
		time.Sleep(59 * time.Second)
		if !d.Stats().Paused {
			t.Error("the disk cache resumed writing less than a minute after the disk was full, want a pause of a minute")
		}
		time.Sleep(2 * time.Second)
		d.Put(ch)
		synctest.Wait()
		if s := d.Stats(); s.Written != 1 || s.Paused || !canRead(t, d, ch) {
			t.Errorf("a minute after the disk was full, the disk cache must write again: %+v", s)
		}
	})
}

// TestDiskKeepsSpaceFree: the disk cache leaves the configured space of the disk free, and deletes
// chunks when other programs need the space.
func TestDiskKeepsSpaceFree(t *testing.T) {
	dir := t.TempDir()
	tmpfs(t, dir, "size=32m")
	free := func() int64 {
		var s syscall.Statfs_t
		if err := syscall.Statfs(dir, &s); err != nil {
			t.Fatal(err)
		}
		return int64(s.Bavail) * s.Bsize
	}
	synctest.Test(t, func(t *testing.T) {
		d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 64 * mib, Free: 8 * mib})
		for i := range 60 {
			d.Put(testChunk(id(7, i), mib))
			synctest.Wait()
			if free() < 8*mib {
				t.Fatalf("only %d bytes of the disk are free after %d chunks, want at least 8 MiB", free(), i+1)
			}
		}
		if s := d.Stats(); s.Written != 60 || s.Dropped != 0 || s.Chunks < 22 || !d.Has(id(7, 59)) {
			t.Errorf("on a disk of 32 MiB, want 60 written chunks, at least 22 of them still cached, and none dropped: %+v", s)
		}
		for _, name := range []string{"a.mkv", "b.mkv", "c.mkv"} {
			if err := os.WriteFile(filepath.Join(dir, name), make([]byte, 7*mib), 0o600); err != nil {
				t.Fatal(err)
			}
			time.Sleep(time.Minute)
			synctest.Wait()
			if free() < 8*mib {
				t.Errorf("a minute after %s was written, only %d bytes of the disk are free, want at least 8 MiB", name, free())
			}
		}
		if s := d.Stats(); s.Chunks != 2 || s.Paused || !d.Has(id(7, 59)) {
			t.Errorf("other files have left 3 MiB for the disk cache, want 2 chunks in it: %+v", s)
		}
		if err := os.WriteFile(filepath.Join(dir, "d.mkv"), make([]byte, 7*mib), 0o600); err != nil {
			t.Fatal(err)
		}
		d.Put(testChunk(id(8, 0), mib))
		synctest.Wait()
		if s := d.Stats(); s.Dropped != 1 || !s.Paused || s.Chunks != 0 {
			t.Errorf("other files have left no space for the disk cache, want no chunk in it and writing paused: %+v", s)
		}
	})
}
