package cache

import (
	"errors"
	"io/fs"
	"os"
	"time"
)

// foldersPerCheck is how many changed folders are listed in one check that finds no file missing.
// With a terabyte of chunks, a folder has 4,000 files.
const foldersPerCheck = 8

// folderCheck is the state of the search for chunk files that somebody has deleted. Only the
// goroutine that writes to the disk uses it.
type folderCheck struct {
	modified [256]time.Time // when each folder was last changed before it was last listed
	next     uint8          // the folder at which the next check begins
}

// folderTime returns when a folder of the disk cache was last changed, or the zero time if it
// cannot be read.
func folderTime(path string) time.Time {
	if info, err := os.Stat(path); err == nil {
		return info.ModTime()
	}
	return time.Time{}
}

// discardMissing discards the chunks whose files somebody has deleted. Otherwise a kept file would
// count as stored until it is needed. Only changed folders are listed, so an idle disk can sleep.
func (d *Disk) discardMissing() {
	c, listed, incomplete := &d.folders, 0, map[uint8]bool{}
	present := map[uint64]bool{}
	for range 256 {
		if listed >= foldersPerCheck && len(incomplete) == 0 {
			break
		}
		folder := c.next
		c.next++
		expected := d.index.filesIn(folder)
		if expected == 0 {
			continue
		}
		path := chunkFolder(d.dir, folder)
		modified := folderTime(path)
		if !modified.IsZero() && modified.Equal(c.modified[folder]) {
			continue
		}
		names, err := fileNames(path)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			continue
		}
		c.modified[folder] = modified
		listed++
		var keys []uint64
		for _, name := range names {
			if e, ok := parseChunkFile(folder, name); ok {
				keys = append(keys, e.id.Uint64())
			}
		}
		if len(keys) < expected {
			incomplete[folder] = true
			for _, key := range keys {
				present[key] = true
			}
		}
	}
	if len(incomplete) == 0 {
		return
	}
	d.checkID()
	n := d.index.discardWhere(func(e *diskEntry) bool { return incomplete[folderOf(e.id)] && !present[e.id.Uint64()] })
	if n > 0 {
		d.log.Warn("chunk files of the disk cache were deleted by another program", "chunks", n)
	}
}

func (x *diskIndex) filesIn(folder uint8) int {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.inFolder[folder]
}

// discardWhere discards the chunks for which missing returns true, and returns their number.
func (x *diskIndex) discardWhere(missing func(*diskEntry) bool) (n int) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, e := range x.entries {
		if e.list != listDeleting && missing(e) {
			x.markDeleting(e)
			n++
		}
	}
	return n
}
