package keep

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/keep/inventory"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestThePlannerAgreesWithARealDisk checks what the simulated disks assume: the units of the room, what is
// protected, and what a release does.
func TestThePlannerAgreesWithARealDisk(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		disk, err := cache.OpenDisk(cache.DiskOptions{Dir: t.TempDir(), Size: 16 * mib, Free: 1})
		if err != nil {
			t.Fatal(err)
		}
		defer disk.Close()
		var downloads atomic.Int32
		store := func(ctx context.Context, id teleplay.ChunkID, size int, class teleplay.ChunkClass) (bool, error) {
			_, cached := disk.Class(id)
			if !cached && class != teleplay.ClassRead {
				downloads.Add(1)
			}
			b, sums := make([]byte, size), make([]byte, 8*teleplay.Parts(size))
			for part := range teleplay.Parts(size) {
				sum.Put(sums, id, part, b[:min(teleplay.PartSize, size-part*teleplay.PartSize)])
			}
			return !cached, disk.Store(ctx, &teleplay.Chunk{ID: id, Bytes: b, Sums: sums}, class)
		}
		worker := OpenWorker(WorkerOptions{Disk: disk, Fill: store, Epoch: func() uint64 { return 0 }})
		defer worker.Close()
		s := &simulation{t: t, listChange: make(chan struct{}), stop: func() {}}
		s.options = withoutLosses(Options{
			Inventory: inventory.New(inventory.Options{Disk: disk, KeepSize: new(int64(8 * mib))}), Keeps: s,
			KeepsChanged: func() <-chan struct{} { return read(s, func() chan struct{} { return s.listChange }) },
			Wishes:       func(context.Context) []Wish { return read(s, func() []Wish { return s.wishes }) },
			Send:         func(ctx context.Context, _ string, o Order) (Result, error) { return worker.Do(ctx, o) },
		})
		film, kept := fileOf(1, 40*mib), []teleplay.File{fileOf(2, 5*mib+1), fileOf(3, 3*mib)}
		s.keep(kept...)
		s.start()
		defer s.stop()
		for c := range film.Chunks(teleplay.Range{Length: film.Size}) {
			s.wish(wishFrom(film, c.Start/mib+2))
			sleep.For(t.Context(), 1500*time.Millisecond)
			if _, cached := disk.Class(c.ID); !cached && c.Number >= 2 {
				t.Fatalf("the viewer does not find the chunk %v", c.ID)
			}
			if _, err := store(t.Context(), c.ID, c.Size, teleplay.ClassRead); err != nil {
				t.Fatal(err)
			}
		}
		if p, stats := s.planner.Progress("", kept), s.planner.Stats(); downloads.Load() != 38+6 || p.Stored != kept[0].Size || len(stats.Failures) > 0 {
			t.Errorf("after %d downloads the progress is %+v, and the counters are %+v", downloads.Load(), p, stats)
		}
		s.keep(kept[1])
		s.wait(10 * time.Second)
		if got := disk.Room().Kept; got != 3*cache.SpaceFor(mib) {
			t.Errorf("the disk keeps %d bytes, want only the second file", got)
		}
	})
}
