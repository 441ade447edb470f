package cache

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"time"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// When the disk cache is full, it deletes up to evictBatch bytes more than necessary, so that
// the next chunks fit, too. It does not delete more at once, because no chunk is written
// meanwhile.
const evictBatch = 64 << 20

// cleanUp deletes the files of damaged chunks, and renames files. It also deletes other chunks
// while the disk cache is larger than allowed, or while other programs need the disk space.
func (d *Disk) cleanUp() {
	if err := d.makeRoom(0, teleplay.ClassRead); err != nil && !errors.Is(err, errNoRoom) {
		d.pauseWriting(err)
	} else if d.renameFiles() {
		d.wakeWriter()
	}
}

var errNoRoom = errors.New("the disk has too little free space for the disk cache")

// makeRoom deletes chunks from the disk until size more bytes of a class fit into the disk cache
// and the file system. It fails with ErrDiskFull if only this class has no room, and with errNoRoom
// if no chunk has.
func (d *Disk) makeRoom(size int64, class teleplay.ChunkClass) error {
	if err := os.MkdirAll(d.dir, 0o700); err != nil { // a user may have deleted the disk cache's directory
		return err
	}
	free, err := d.measureFree()
	if err != nil {
		return err
	}
	has, keep, last := d.index.usage(), d.size-size, listProtected
	switch class {
	case teleplay.ClassKept:
		if room := d.Room(); room.Kept+size > room.KeptLimit {
			return ErrDiskFull
		}
		keep = d.size
	case teleplay.ClassFilled:
		last = listRead
		if err := d.evict(has.cache-max(has.filled+size-d.size/2, 0), listFilled); err != nil {
			return err
		}
		if d.index.usage().filled+size > d.size/2 {
			return ErrDiskFull
		}
	}
	if d.index.usage().cache > keep {
		if err := d.evict(keep-min(d.size/20, evictBatch), listRead); err != nil {
			return err
		}
	}
	lacks := d.free + size - free
	if lacks > 0 {
		keep = min(keep, has.cache-lacks)
	}
	if err := d.evict(keep, last); err != nil {
		return err
	}
	if class != teleplay.ClassKept && size > 0 && d.index.usage().cache > keep && (class == teleplay.ClassFilled || lacks <= 0) {
		return ErrDiskFull
	}
	if lacks <= 0 {
		return nil
	}
	if free, err = d.measureFree(); err == nil && free < d.free+size {
		err = fmt.Errorf("%w: %d bytes are free, and %d must stay free", errNoRoom, free, d.free)
	}
	return err
}

// evict deletes the files of damaged chunks, then chunks of the lists up to last until the disk
// cache has at most keep bytes. While the disk cache is being closed, evict stops after about
// evictBatch bytes. During a hold it deletes only damaged chunks.
func (d *Disk) evict(keep int64, last diskList) error {
	if d.hold != nil && d.index.usage().cache > keep && d.hold.IsOn() {
		last = listDeleting
	}
	for deleted := int64(0); ; {
		if deleted > evictBatch {
			select {
			case <-d.closing:
				return errClosed
			default:
			}
		}
		e := d.index.nextToDelete(keep, last)
		if e == nil {
			return nil
		}
		if err := system.Remove(e.file(d.dir)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		d.index.remove(e)
		d.Checks.open.closeWhere(func(c *FileCheck) bool { return c.entry == e }) // an open file would keep its disk space
		deleted += e.size()
	}
}

// nextToDelete returns the next chunk whose file must be deleted, or nil if there is none. Damaged
// chunks come first. Chunks of the lists up to last follow only while the disk cache has more than
// keep bytes.
func (x *diskIndex) nextToDelete(keep int64, last diskList) *diskEntry {
	x.mu.Lock()
	defer x.mu.Unlock()
	if e := x.lists[listDeleting].back(); e != nil || x.cacheBytes() <= keep {
		return e
	}
	if x.protected != nil && !time.Now().Before(x.protectedUntil) {
		x.unprotect()
	}
	for list := listFilled; list <= last; list++ {
		if e := x.lists[list].back(); e != nil {
			x.markDeleting(e)
			x.evicted++
			return e
		}
	}
	return nil
}
