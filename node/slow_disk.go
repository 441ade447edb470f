package node

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// listedOnDisk returns whether a disk cache has a chunk, also if the disk counts as too slow. disk may be nil.
func listedOnDisk(disk *cache.Disk, id teleplay.ChunkID) bool {
	if disk == nil {
		return false
	}
	_, ok := disk.Class(id)
	return ok
}

// slowDiskSource delivers a chunk that is on a disk which has been too slow, for example because it was asleep. It
// reads that disk only if a player waits and the Source is late or fails.
type slowDiskSource struct {
	Source
	disk *cache.Disk
}

func (s slowDiskSource) Fetch(ctx context.Context, w teleplay.Want, sink teleplay.Sink) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	ended := make(chan error)
	go func() { ended <- s.Source.Fetch(ctx, w, sink) }()
	late := time.NewTimer(rescueAfter)
	defer late.Stop()
	for {
		select {
		case err := <-ended:
			if err == nil || s.read(ctx, w, sink) {
				return nil
			}
			return err
		case <-late.C:
			if s.read(ctx, w, sink) {
				cancel()
				<-ended
				return nil
			}
			late.Reset(checkInterval)
		}
	}
}

// read reads the chunk from the disk if a player waits for it, and returns whether that has succeeded.
func (s slowDiskSource) read(ctx context.Context, w teleplay.Want, sink teleplay.Sink) bool {
	w, _ = w.Now()
	return w.Urgency <= teleplay.FirstWindow && ctx.Err() == nil && s.disk.Read(ctx, w.ID, w.Size, w.From, sink) == nil
}

// readSlowDisk returns a chunk from a disk that has been too slow, or nil if it is not there or cannot be read. The
// disk cache limits the time.
func readSlowDisk(disk *cache.Disk, w teleplay.Want) *teleplay.Chunk {
	if !listedOnDisk(disk, w.ID) || disk.Has(w.ID) {
		return nil
	}
	b := new(chunkBuffer)
	b.setSize(w.ID, w.Size)
	if disk.Read(context.Background(), w.ID, w.Size, 0, b) != nil {
		return nil
	}
	return &teleplay.Chunk{ID: w.ID, Bytes: b.bytes, Sums: b.sums}
}
