package cache

import (
	"errors"
	"io/fs"
	"os"
	"time"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// renameBatch is how many files are renamed before the next queued chunk gets its turn.
const renameBatch = 256

// Class returns the class of a chunk. ok is false if the chunk is not on the disk. Class does not
// access the disk.
func (d *Disk) Class(id teleplay.ChunkID) (class teleplay.ChunkClass, ok bool) {
	e, now := d.index.get(id)
	return now.class, e != nil
}

// SetClass changes the class of a chunk, and returns false if the chunk is not on the disk. A chunk
// that is no longer kept is evicted before the others of its new class. SetClass does not wait for
// the disk, which stores the change a moment later.
func (d *Disk) SetClass(id teleplay.ChunkID, class teleplay.ChunkClass) bool {
	x := &d.index
	x.mu.Lock()
	defer x.mu.Unlock()
	e := x.find(id)
	if e == nil || class > teleplay.ClassKept {
		return false
	}
	if e.class != class {
		x.changeClass(e, class)
		d.wakeWriter()
	}
	return true
}

// raiseClass gives a chunk a class, unless its current class lets it stay longer. It returns nil if
// the chunk is not in the disk cache.
func (x *diskIndex) raiseClass(id teleplay.ChunkID, class teleplay.ChunkClass) *diskEntry {
	x.mu.Lock()
	defer x.mu.Unlock()
	e := x.find(id)
	if e != nil && e.class != class && (e.class == teleplay.ClassFilled || class == teleplay.ClassKept) {
		x.changeClass(e, class)
	}
	return e
}

// changeClass gives a chunk another class, and notes that its file needs a new name.
func (x *diskIndex) changeClass(e *diskEntry, class teleplay.ChunkClass) {
	released := e.class == teleplay.ClassKept
	x.unlink(e)
	e.class, x.changed = class, true
	x.move(e, false)
	if released { // a released series must not push out what people have just watched
		x.unlink(e)
		x.link(e, e.list, false)
	}
	if !e.misnamed {
		e.misnamed, x.misnamed = true, append(x.misnamed, e)
	}
	x.notify(e)
}

// Protect replaces the set of chunks that viewers will need soon. For the given time they are
// evicted after all others, those at the end of ids first, and never for a filled chunk. The set
// may name chunks that are not on the disk yet.
func (d *Disk) Protect(ids []teleplay.ChunkID, duration time.Duration) {
	set := make(map[uint64]bool, len(ids))
	for _, id := range ids {
		set[id.Uint64()] = true
	}
	x := &d.index
	x.mu.Lock()
	defer x.mu.Unlock()
	x.unprotect()
	x.protected, x.protectedUntil = set, time.Now().Add(duration)
	for _, id := range ids {
		if e := x.find(id); e != nil && e.list < listPinned {
			x.move(e, false)
		}
	}
}

// unprotect ends the protection of all chunks.
func (x *diskIndex) unprotect() {
	x.protected = nil
	for list := &x.lists[listProtected]; list.back() != nil; {
		x.move(list.back(), false)
	}
}

// Watch calls f for each chunk on the disk, and from then on whenever a chunk is added, changes its
// class, or is removed (present is false). It replaces an earlier function. The calls come one
// after the other while the disk cache is locked: f must be quick and call no method of the Disk.
func (d *Disk) Watch(f func(id teleplay.ChunkID, class teleplay.ChunkClass, present bool)) {
	x := &d.index
	x.mu.Lock()
	defer x.mu.Unlock()
	x.watch = f
	for _, e := range x.entries {
		x.notify(e)
	}
}

// renameFiles renames up to renameBatch files of chunks whose class has changed. more is true if
// there may be further ones.
func (d *Disk) renameFiles() (more bool) {
	for range renameBatch {
		e := d.index.nextMisnamed()
		if e == nil {
			return false
		}
		if err := d.renameFile(e); err != nil {
			d.pauseWriting(err)
			return false
		}
	}
	return true
}

// renameFile gives a chunk's file the name for its class. If the file is missing, the chunk is
// discarded.
func (d *Disk) renameFile(e *diskEntry) error {
	now := d.index.current(e)
	if now.list == listDeleting || now.named == now.class {
		return nil
	}
	old := now.file(d.dir)
	info, err := os.Stat(old) // after a crash, the index may have assumed the largest size
	if err == nil {
		now.named, now.blocks = now.class, uint16(SpaceFor(int(min(max(info.Size()-int64(trailerSize), 1), teleplay.ChunkSize)))/blockSize)
		d.renaming.Lock()
		if err = system.Rename(old, now.file(d.dir)); err == nil {
			d.index.renamed(e, now.named, now.blocks)
		}
		d.renaming.Unlock()
	}
	if errors.Is(err, fs.ErrNotExist) {
		d.discard(e)
		return nil
	}
	return err
}

// nextMisnamed returns a chunk whose file needs a new name, or nil if there is none.
func (x *diskIndex) nextMisnamed() *diskEntry {
	x.mu.Lock()
	defer x.mu.Unlock()
	for ; len(x.misnamed) > 0; x.misnamed = x.misnamed[1:] {
		e := x.misnamed[0]
		if e.list != listDeleting && e.named != e.class {
			return e
		}
		e.misnamed = false
	}
	x.misnamed = nil
	return nil
}

// renamed records the class and the size in the new name of a chunk's file.
func (x *diskIndex) renamed(e *diskEntry, named teleplay.ChunkClass, blocks uint16) {
	x.mu.Lock()
	defer x.mu.Unlock()
	e.named = named
	if e.blocks != blocks {
		x.unlink(e)
		e.blocks = blocks
		x.link(e, e.list, true)
	}
}
