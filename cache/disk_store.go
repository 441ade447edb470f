package cache

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// storeTimeout is how long Store waits for a disk that does not respond.
const storeTimeout = 2 * time.Minute

// ErrDiskFull means that the disk has no room for a chunk of its class.
var ErrDiskFull = teleplay.Fail(teleplay.ErrUnavailable, "disk_full", "The disk of the cache is full. Free some space on it, or stop keeping some files.")

// Store writes a complete chunk to the disk, and returns when its file is written. If the chunk is
// already there, it gets the class that lets it stay longer: kept, then read, then filled.
//
// Kept chunks do not count towards the size of the cache, and are never evicted. Filled chunks take
// at most half of the size and are evicted first, until Read, Put or Pin makes them read chunks.
//
// Store fails with ErrDiskFull if there is no room, and with another ErrUnavailable if the disk
// cannot be written now.
func (d *Disk) Store(ctx context.Context, ch *teleplay.Chunk, class teleplay.ChunkClass) error {
	if !hasSums(ch) || len(ch.Bytes) == 0 || len(ch.Bytes) > teleplay.ChunkSize || class > teleplay.ClassKept {
		return fmt.Errorf("store chunk %v: its size, checksums or class are %w", ch.ID, teleplay.ErrInvalid)
	}
	late := time.NewTimer(storeTimeout)
	defer late.Stop()
	done := make(chan error, 1)
	for stores, closing := d.stores, d.closing; ; {
		select {
		case stores <- writeJob{chunk: ch, class: class, done: done}:
			stores, closing = nil, nil
		case err := <-done:
			return storeError(ch.ID, err)
		case <-closing:
			return storeError(ch.ID, errClosed)
		case <-late.C:
			return storeError(ch.ID, errSlow)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// storeChunk does the work of Store in the goroutine that writes to the disk.
func (d *Disk) storeChunk(j writeJob) error {
	if e := d.index.raiseClass(j.chunk.ID, j.class); e != nil {
		if err := d.renameFile(e); err != nil || d.index.current(e).list != listDeleting {
			return err
		}
	}
	return d.writeNew(j)
}

func storeError(id teleplay.ChunkID, err error) error {
	switch {
	case err == nil:
		return nil
	case isFull(err):
		return ErrDiskFull
	}
	return fmt.Errorf("store chunk %v on disk: %w: %w", id, teleplay.ErrUnavailable, err)
}

// isFull reports whether a write has failed for lack of space.
func isFull(err error) bool {
	return errors.Is(err, ErrDiskFull) || errors.Is(err, errNoRoom) || system.IsDiskFull(err)
}
