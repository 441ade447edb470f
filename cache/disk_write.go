package cache

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// DefaultDiskQueue is how many bytes may wait in memory by default until they are written to
	// the disk cache. A hard disk writes them in about a second.
	DefaultDiskQueue = 64 << 20
	// saveInterval is how often the disk cache saves in which order its chunks were used. After a
	// crash, the order is as it was last saved.
	saveInterval = time.Minute
	// writePause is how long the disk cache writes no chunks after a write or a deletion has
	// failed, for example because the disk is full.
	writePause = time.Minute
)

// writeJob is a chunk that waits to be written to the disk.
type writeJob struct {
	chunk *teleplay.Chunk
	class teleplay.ChunkClass
	pin   bool
	done  chan<- error // gets the result of a Store
}

// Put queues a complete chunk to be written to the disk. Nobody may change its bytes afterwards.
// Put does not block: it drops the chunk if the queue is full, if the chunk has no checksums, or
// after Close.
func (d *Disk) Put(ch *teleplay.Chunk) { d.enqueue(writeJob{chunk: ch}) }

// Pin does what Put does, for the beginning and the index of a film, which each player needs first.
// Pinned chunks are evicted last. They may use a quarter of the disk cache. When they need more,
// the least recently used pinned chunks become normal chunks.
func (d *Disk) Pin(ch *teleplay.Chunk) { d.enqueue(writeJob{chunk: ch, pin: true}) }

func (d *Disk) enqueue(j writeJob) {
	if e := d.touch(j.chunk.ID); e != nil {
		if list := d.index.current(e).list; !j.pin || list == listPinned || list == listKept {
			return
		}
	}
	select {
	case <-d.closing:
	default:
		if !hasSums(j.chunk) {
			break
		}
		select {
		case d.queue <- j:
			return
		default:
		}
	}
	d.dropped.Add(1)
}

func hasSums(ch *teleplay.Chunk) bool {
	return len(ch.Sums) == teleplay.Parts(len(ch.Bytes))*sum.Size
}

// wakeWriter makes the goroutine that writes to the disk call cleanUp.
func (d *Disk) wakeWriter() { sleep.Wake(d.wake) }

// write runs in the only goroutine that creates, renames and deletes files of an open disk cache.
// So it cannot delete a file that another goroutine has just created.
func (d *Disk) write() {
	defer close(d.writerDone)
	d.cleanUp()
	tick := time.NewTicker(saveInterval)
	defer tick.Stop()
	var resume <-chan time.Time
	for {
		select {
		case j := <-d.queue:
			d.writeChunk(j)
			if j.pin && len(d.queue) == 0 {
				d.saveOrder() // after a crash, the disk cache must still know which chunks are pinned
			}
		case j := <-d.stores:
			j.done <- d.storeChunk(j)
		case <-d.wake:
			d.cleanUp()
		case <-tick.C:
			d.Checks.open.closeWhere((*FileCheck).expired)
			d.discardMissing()
			d.cleanUp()
			d.saveOrder()
		case <-resume:
			d.paused.Store(nil)
			resume = nil
		case <-d.closing:
			d.drain()
			d.saveOrder()
			return
		}
		if d.paused.Load() != nil && resume == nil {
			resume = time.After(writePause)
		}
	}
}

// drain writes the queued chunks and renames files until drainTimeout is over, and drops the rest.
func (d *Disk) drain() {
	for end := time.Now().Add(drainTimeout); ; {
		select {
		case j := <-d.queue:
			if time.Now().After(end) {
				d.dropped.Add(1)
			} else {
				d.writeChunk(j)
			}
		default:
			if time.Now().After(end) || !d.renameFiles() {
				return
			}
		}
	}
}

// writeChunk writes a chunk of Put or Pin to the disk if it is not there yet.
func (d *Disk) writeChunk(j writeJob) {
	switch e := d.touch(j.chunk.ID); {
	case e != nil && j.pin:
		d.index.pin(e)
	case e == nil && d.writeNew(j) != nil:
		d.dropped.Add(1)
	}
}

// writeNew writes a chunk that is not on the disk.
func (d *Disk) writeNew(j writeJob) error {
	size, kept := SpaceFor(len(j.chunk.Bytes)), j.class == teleplay.ClassKept
	if why := d.paused.Load(); why != nil {
		return *why
	}
	if size > d.size && !kept {
		return ErrDiskFull
	}
	err := d.makeRoom(size, j.class) // this also deletes a damaged file of the same chunk
	if err == nil {
		e := diskEntry{id: j.chunk.ID, named: j.class, blocks: uint16(size / blockSize)}
		direct := d.local && len(d.queue) <= cap(d.queue)/4
		err = writeFile(e.file(d.dir), kept, func(f *os.File) error { return writeContent(f, j.chunk, direct) })
	}
	switch {
	case err == nil:
		d.index.add(j.chunk.ID, size, j.class, j.pin)
		d.writes.Add(1)
	case !errors.Is(err, ErrDiskFull):
		d.pauseWriting(err)
	}
	return err
}

// writeContent writes a chunk and its trailer to a new file. A direct write bypasses the page cache, which saves CPU time and memory:
// the chunk is in the memory cache, or nobody reads it soon. But that waits for the disk. So while chunks arrive faster
// than the disk takes them, they go through the page cache.
func writeContent(f *os.File, ch *teleplay.Chunk, direct bool) error {
	rest := ch.Bytes
	if direct {
		rest = rest[writeDirect(f, rest):]
	}
	_, err := f.Write(rest)
	if err == nil {
		_, err = f.Write(appendTrailer(nil, ch))
	}
	return err
}

// pauseWriting makes the disk cache write no chunks for writePause.
func (d *Disk) pauseWriting(err error) {
	if d.paused.Swap(&err) == nil {
		d.log.Warn("disk cache has paused writing", "for", writePause, "err", err)
	}
}

// writeFile writes a file under a temporary name and renames it when it is complete. Only kept
// chunks are synced: checksums show what a power cut has damaged, but only when the chunk is read,
// and a kept chunk may be read when Telegram cannot replace it.
func writeFile(name string, sync bool, write func(*os.File) error) error {
	const flags = os.O_CREATE | os.O_WRONLY | os.O_TRUNC
	f, err := os.OpenFile(name+tempSuffix, flags, 0o600)
	if errors.Is(err, fs.ErrNotExist) {
		if err = os.MkdirAll(filepath.Dir(name), 0o700); err == nil {
			f, err = os.OpenFile(name+tempSuffix, flags, 0o600)
		}
	}
	if err != nil {
		return err
	}
	if err = write(f); err == nil && sync {
		err = f.Sync()
	}
	err = errors.Join(err, f.Close())
	if err == nil {
		err = system.Rename(name+tempSuffix, name)
	}
	if err != nil {
		os.Remove(name + tempSuffix) // a temporary file that cannot be deleted now is deleted or replaced later
	}
	return err
}
