package node_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

// runWithDisk calls f with an engine that has a disk cache in dir, and closes both. A later call
// with the same dir finds the chunks on the disk.
func runWithDisk(t *testing.T, dir string, s node.Source, f func(*node.Engine, *cache.Disk)) {
	t.Helper()
	disk, err := cache.OpenDisk(cache.DiskOptions{Dir: dir, Size: 1 << 30, Free: 1})
	if err != nil {
		t.Fatal(err)
	}
	chunks := cache.Open(cache.Options{})
	e := node.New(node.Options{Source: s, Cache: chunks, Disk: disk})
	f(e, disk)
	e.Close()
	chunks.Close()
	if err := disk.Close(); err != nil {
		t.Error(err)
	}
}

// TestARestartServesFromDisk: after a restart all chunks come from the disk cache. Only chunks
// whose files are damaged are fetched from the source again, once.
func TestARestartServesFromDisk(t *testing.T) {
	dir, f := t.TempDir(), file(12*mib+777)
	play := func(want int) {
		t.Helper()
		s := new(source)
		runWithDisk(t, dir, s, func(e *node.Engine, _ *cache.Disk) { check(t, e, f, whole(f)) })
		s.checkFetchedOnce(t, want)
	}
	play(13)
	play(0)
	for _, name := range chunkFiles(t, dir, 13)[:2] {
		b, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		b[100]++
		if err := os.WriteFile(name, b, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	play(2)
	play(0)
}

// blockReadAhead opens another file and blocks its read-ahead: two chunks wait for the source, and
// more are queued. The function leave ends this and closes the file.
func blockReadAhead(t *testing.T, e *node.Engine, s *source) (leave func()) {
	t.Helper()
	fetch, open := gate()
	f := teleplay.File{Message: 8, Size: 100 * mib}
	r := e.Open(f, whole(f))
	readBytes(t, r, 7*mib)
	s.fetch = func(ctx context.Context, c call) error {
		if c.urgency == teleplay.Urgent {
			c.putAll()
			return nil
		}
		return fetch(ctx, c)
	}
	readBytes(t, r, 1)
	if q := e.Stats(); q.Running != 2 || q.Queued == 0 {
		t.Fatalf("the engine has the statistics %+v, want 2 running fetches and some queued", q)
	}
	return func() {
		open()
		r.Close()
	}
}

// TestDiskReadsDoNotWaitForTheSource: chunks in the disk cache are read ahead even while other
// read-ahead waits for the source.
func TestDiskReadsDoNotWaitForTheSource(t *testing.T) {
	dir, f := t.TempDir(), file(8*mib)
	runWithDisk(t, dir, new(source), func(e *node.Engine, _ *cache.Disk) { check(t, e, f, whole(f)) })
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		runWithDisk(t, dir, s, func(e *node.Engine, disk *cache.Disk) {
			defer blockReadAhead(t, e, s)()
			r := e.Open(f, whole(f))
			defer r.Close()
			readBytes(t, r, 3*mib+1)
			if n := disk.Stats().Read; n != 8 {
				t.Errorf("%d chunks were read from the disk, want 4 read by the client and 4 read ahead", n)
			}
		})
		for _, c := range s.all() {
			if c.id.Message == f.Message {
				t.Errorf("chunk %v is in the disk cache, but was fetched from the source", c.id)
			}
		}
	})
}

// TestFailedDiskReadsWaitForTheSource: the disk fails to deliver chunks that are read ahead, while
// no further read-ahead may ask the source. Then only chunks that the client waits for are fetched
// at once. In the end each chunk must be fetched once.
func TestFailedDiskReadsWaitForTheSource(t *testing.T) {
	dir, f := t.TempDir(), file(8*mib)
	runWithDisk(t, dir, new(source), func(e *node.Engine, _ *cache.Disk) { check(t, e, f, whole(f)) })
	for _, name := range chunkFiles(t, dir, 8) {
		if err := os.Truncate(name, 5); err != nil {
			t.Fatal(err)
		}
	}
	synctest.Test(t, func(t *testing.T) {
		s := new(source)
		runWithDisk(t, dir, s, func(e *node.Engine, _ *cache.Disk) {
			leave := blockReadAhead(t, e, s)
			before := len(s.all())
			r := e.Open(f, whole(f))
			defer r.Close()
			readBytes(t, r, 3*mib+1)
			if n := len(s.all()) - before; n != 4 {
				t.Errorf("%d chunks were fetched from the source, want the 4 that the client waited for", n)
			}
			leave()
			readBytes(t, r, 5*mib-1)
		})
		for id, n := range s.fetchCounts() {
			if n != 1 {
				t.Errorf("chunk %v was fetched from the source %d times, want once", id, n)
			}
		}
	})
}

// TestFailedDiskReadAheadIsLimited: if the disk fails and read-ahead asks the source instead, this
// counts towards the limit of read-ahead fetches.
func TestFailedDiskReadAheadIsLimited(t *testing.T) {
	dir, f := t.TempDir(), file(20*mib)
	runWithDisk(t, dir, new(source), func(e *node.Engine, _ *cache.Disk) { check(t, e, f, whole(f)) })
	for _, name := range chunkFiles(t, dir, 20) {
		if err := os.Truncate(name, 5); err != nil {
			t.Fatal(err)
		}
	}
	synctest.Test(t, func(t *testing.T) {
		fetch, open := gate()
		defer open()
		s := &source{fetch: func(ctx context.Context, c call) error {
			if c.id.Index > 8 {
				return fetch(ctx, c)
			}
			c.putAll()
			return nil
		}}
		runWithDisk(t, dir, s, func(e *node.Engine, _ *cache.Disk) {
			r := e.Open(f, whole(f))
			defer r.Close()
			// Each time the reader comes to the next chunk, it repeats the read-ahead that has
			// failed.
			for _, n := range []int64{7*mib + 1, mib} {
				readBytes(t, r, n)
				synctest.Wait()
			}
			if q := e.Stats(); q.Running != 2 {
				t.Errorf("%d fetches are running, want the 2 that may read ahead from the source: %+v", q.Running, q)
			}
			open()
		})
	})
}

// TestHeadAndIndexArePinnedOnDisk: the beginning and the index of a film are pinned in the disk
// cache, so that chunks of other films do not replace them.
func TestHeadAndIndexArePinnedOnDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, s := filmWithIndex()
		runWithDisk(t, t.TempDir(), s, func(e *node.Engine, disk *cache.Disk) {
			e.Prepare(f, 20)
			synctest.Wait()
			if q := disk.Stats(); q.Chunks != 7 || q.Pinned/mib != 4 {
				t.Errorf("the engine has the statistics %+v, want 7 chunks on the disk, 4 of them pinned", q)
			}
		})
	})
}

func chunkFiles(t *testing.T, dir string, want int) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*", "*"))
	if err != nil || len(files) != want {
		t.Fatalf("the disk cache has a wrong number of chunk files: %d (error %v)", len(files), err)
	}
	return files
}
