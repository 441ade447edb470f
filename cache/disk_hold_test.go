package cache_test

import (
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestNothingIsEvictedDuringAHold(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var ended endOfHold
		o := cache.DiskOptions{Dir: t.TempDir(), Size: 4 * small, Hold: &ended}
		d := openDisk(t, o)
		store(t, d, read, 1, 0, 2)
		store(t, d, filled, 1, 2, 4)
		store(t, d, kept, 1, 4, 6)
		d.SetClass(id(1, 5), read)
		d.Put(testChunk(id(2, 0), smallSize))
		for _, class := range []teleplay.ChunkClass{read, filled} {
			if err := d.Store(t.Context(), testChunk(id(2, 1), smallSize), class); !errors.Is(err, cache.ErrDiskFull) {
				t.Errorf("a full cache answered a chunk of class %d with %v", class, err)
			}
		}
		synctest.Wait()
		wantClasses(t, d, 1, "rrffkr", "after other chunks have arrived")
		wantClasses(t, d, 2, "--", "in a full cache")

		o.Dir, o.Size, o.Free = copyDir(t, o.Dir), small, 1<<60
		restarted := openDisk(t, o)
		synctest.Wait()
		wantClasses(t, restarted, 1, "rrffkr", "after a restart with a lower limit on a full disk")

		ended.Store(true)
		store(t, d, read, 2, 0, 4)
		wantClasses(t, d, 1, "----k-", "after the hold")
	})
}

// endOfHold is a hold that is on until it is set.
type endOfHold struct{ atomic.Bool }

func (e *endOfHold) IsOn() bool { return !e.Load() }
