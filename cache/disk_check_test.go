//go:build linux

package cache_test

import (
	"errors"
	"maps"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func mustWork(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// withStoredChunk calls f on a simulated clock, with a disk cache that has one chunk and room for a second.
func withStoredChunk(t *testing.T, f func(t *testing.T, d *cache.Disk, ch *teleplay.Chunk, file string)) {
	synctest.Test(t, func(t *testing.T) {
		dir, ch := t.TempDir(), testChunk(id(7, 0), mib)
		d := openDisk(t, cache.DiskOptions{Dir: dir, Size: 5 * mib / 2})
		mustWork(t, d.Store(t.Context(), ch, teleplay.ClassRead))
		f(t, d, ch, cache.ChunkFile(dir, ch.ID))
	})
}

// checkedFile waits for the check of a chunk, and returns its file.
func checkedFile(d *cache.Disk, ch *teleplay.Chunk) (*os.File, error) {
	c := d.Checks.Start(ch.ID, len(ch.Bytes))
	<-c.Done()
	return c.File()
}

func changeByte(t *testing.T, file string, offset int) {
	t.Helper()
	b, err := os.ReadFile(file)
	mustWork(t, err)
	b[offset]++
	mustWork(t, os.WriteFile(file, b, 0o600))
}

func isOpen(f *os.File) bool {
	_, err := f.Stat()
	return !errors.Is(err, os.ErrClosed)
}

func TestCheckHoldsForAMinute(t *testing.T) {
	withStoredChunk(t, func(t *testing.T, d *cache.Disk, ch *teleplay.Chunk, _ string) {
		if d.Checks.Passed(ch.ID, mib) != nil || d.Checks.Start(id(8, 0), mib) != nil {
			t.Fatal("a file that was only written, or a missing one, has a check")
		}
		f, err := checkedFile(d, ch)
		mustWork(t, err)
		got := make([]byte, mib)
		if _, err := f.ReadAt(got, 0); err != nil || string(got) != string(ch.Bytes) {
			t.Fatalf("the checked file does not begin with the chunk (error: %v)", err)
		}
		time.Sleep(44 * time.Second) // on the simulated clock
		first := d.Checks.Passed(ch.ID, mib)
		if first == nil || first != d.Checks.Start(ch.ID, mib) || d.Stats().Checked != 1 {
			t.Fatalf("after 44 s the first check must still hold, but the file was read %d times", d.Stats().Checked)
		}
		if d.Checks.Passed(ch.ID, mib-1) != nil {
			t.Error("the check holds for a chunk of another size")
		}
		time.Sleep(16 * time.Second) // on the simulated clock
		if _, err := first.File(); err == nil || d.Checks.Passed(ch.ID, mib) != nil {
			t.Error("the check still holds after a minute")
		}
		if synctest.Wait(); isOpen(f) {
			t.Error("the file of an expired check is still open")
		}
		if _, err := checkedFile(d, ch); err != nil || d.Stats().Checked != 2 {
			t.Errorf("a new check must read the file again; error: %v, reads: %d", err, d.Stats().Checked)
		}
	})
}

func TestFileInUseIsCheckedAgainInTime(t *testing.T) {
	withStoredChunk(t, func(t *testing.T, d *cache.Disk, ch *teleplay.Chunk, file string) {
		<-d.Checks.Start(ch.ID, mib).Done()
		for range 20 {
			time.Sleep(10 * time.Second) // on the simulated clock
			if d.Checks.Passed(ch.ID, mib) == nil {
				t.Fatal("a file that is used every 10 s has no check")
			}
			synctest.Wait()
		}
		if n := d.Stats().Checked; n != 5 {
			t.Errorf("the file was checked %d times in 200 s, want 5", n)
		}
		changeByte(t, file, 5)
		time.Sleep(50 * time.Second) // on the simulated clock
		d.Checks.Passed(ch.ID, mib)
		synctest.Wait()
		checkDeleted(t, d, ch, file)
	})
}

func TestCheckFindsDamage(t *testing.T) {
	for _, offset := range []int{0, mib / 2, mib - 1, mib, mib + len(cache.Trailer(testChunk(id(7, 0), 1))) - 1} {
		withStoredChunk(t, func(t *testing.T, d *cache.Disk, ch *teleplay.Chunk, file string) {
			changeByte(t, file, offset)
			if _, err := checkedFile(d, ch); err == nil {
				t.Fatalf("a file with a wrong byte at offset %d has passed its check", offset)
			}
			checkDeleted(t, d, ch, file)
		})
	}
}

func TestCheckEndsWhenItsFileChanges(t *testing.T) {
	for name, change := range map[string]func(t *testing.T, file string){
		"written": func(t *testing.T, file string) {
			changeByte(t, file, 5)
			mustWork(t, os.Chtimes(file, time.Time{}, time.Unix(1, 0))) // the kernel's clock for files may not have advanced yet
		},
		"shortened": func(t *testing.T, file string) { mustWork(t, os.Truncate(file, 5)) },
		"replaced by a file with the same size and time": func(t *testing.T, file string) {
			before, err := os.Stat(file)
			mustWork(t, err)
			mustWork(t, os.WriteFile(file+".new", make([]byte, before.Size()), 0o600))
			mustWork(t, errors.Join(os.Chtimes(file+".new", time.Time{}, before.ModTime()), os.Rename(file+".new", file)))
		},
	} {
		withStoredChunk(t, func(t *testing.T, d *cache.Disk, ch *teleplay.Chunk, file string) {
			c := d.Checks.Start(ch.ID, mib)
			<-c.Done()
			change(t, file)
			if _, err := c.File(); err == nil || d.Checks.Passed(ch.ID, mib) != nil {
				t.Errorf("the check still holds for a file that was %s", name)
			}
		})
	}
}

func TestSendingAFileCountsAsARead(t *testing.T) {
	withStoredChunk(t, func(t *testing.T, d *cache.Disk, first *teleplay.Chunk, _ string) {
		second := testChunk(id(7, 1), mib)
		mustWork(t, d.Store(t.Context(), second, teleplay.ClassRead))
		evicted, err := checkedFile(d, second)
		mustWork(t, err)
		stays, err := checkedFile(d, first)
		mustWork(t, err)
		mustWork(t, d.Store(t.Context(), testChunk(id(7, 2), mib), teleplay.ClassRead))
		if !d.Has(first.ID) || d.Has(second.ID) {
			t.Error("the disk cache has evicted the chunk that was sent last")
		}
		if isOpen(evicted) || !isOpen(stays) {
			t.Error("only the file of the evicted chunk must be closed, so that its disk space is free")
		}
		if mustWork(t, d.Close()); isOpen(stays) {
			t.Error("a file is still open after Close")
		}
	})
}

func TestOpenChunkFilesAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const chunks = 300
		d, open := openDisk(t, cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib}), map[*os.File]bool{}
		for i := range 2 * chunks {
			ch := testChunk(id(7, i%chunks), 10)
			mustWork(t, d.Store(t.Context(), ch, teleplay.ClassRead))
			f, err := checkedFile(d, ch)
			mustWork(t, err)
			open[f] = true
		}
		maps.DeleteFunc(open, func(f *os.File, _ bool) bool { return !isOpen(f) })
		if checks := d.Stats().Checked; len(open) > 256 || checks != chunks {
			t.Errorf("%d files are open after %d checks, want at most 256 after one check for each chunk", len(open), checks)
		}
	})
}

func TestCheckOfAHangingDiskEnds(t *testing.T) {
	o, first, second, respond := hangingDisk(t)
	d := openDisk(t, o)
	defer respond()
	cache.SetPieceTimeout(d, 100*time.Millisecond)
	if _, err := checkedFile(d, first); err == nil || d.Checks.Possible(second.ID) || d.Checks.Start(second.ID, mib) != nil {
		t.Errorf("the check of a hanging disk must fail, and no other one may start; error: %v", err)
	}
}

func TestOptionalChecksLeaveTheDiskToClients(t *testing.T) {
	const chunks = 20
	o := cache.DiskOptions{Dir: t.TempDir(), Size: 64 * mib}
	d := openDisk(t, o)
	cache.SetPieceTimeout(d, time.Hour)
	for i := range 1 + chunks {
		mustWork(t, d.Store(t.Context(), testChunk(id(7, i), 10), teleplay.ClassRead))
	}
	for i := range chunks {
		file := cache.ChunkFile(o.Dir, id(7, i))
		mustWork(t, os.Remove(file))
		makePipe(t, file)
		defer func() { // the checks end before the disk cache is closed
			pipe, _ := os.OpenFile(file, os.O_RDWR, 0)
			if c := d.Checks.Start(id(7, i), 10); c != nil {
				<-c.Done()
			}
			_ = pipe.Close()
		}()
		d.Checks.StartIfIdle(id(7, i), 10)
	}
	if n := cache.RunningChecks(d); n != 4 || !canRead(t, d, testChunk(id(7, chunks), 10)) {
		t.Errorf("%d checks wait for the disk, want 4 and a successful read beside them", n)
	}
}
