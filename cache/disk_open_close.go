package cache

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// When the disk cache is closed, it still writes queued chunks, but starts to write no further
	// chunk after drainTimeout. Close returns after closeTimeout at the latest.
	drainTimeout, closeTimeout = 3 * time.Second, 5 * time.Second
)

// DiskOptions configure a Disk. Only Dir is required.
type DiskOptions struct {
	// Dir is the directory of the disk cache, which is created if it is missing. Only one process
	// may use it, and only for one storage channel: the same message id means another file in
	// another channel, and no checksum would show that.
	Dir string
	// Size is the maximum size of the disk cache in bytes, without kept chunks. 0 means a tenth of
	// the free disk space, including the space of all chunks, but at most DefaultDiskSize.
	Size int64
	// Free is how many bytes of the file system the disk cache leaves free; 0 means
	// DefaultDiskFree. The cache deletes chunks when other programs fill the file system.
	Free int64
	// Queue is how many bytes may wait in memory to be written to the disk; 0 means
	// DefaultDiskQueue.
	Queue int64
	// Hold is on while the chunks may be last copies. The disk cache then evicts none, whatever Size and Free
	// are, and takes only chunks for which it has room. nil means never.
	Hold interface{ IsOn() bool }
	// Log receives the log lines of the disk cache; nil means that nothing is logged.
	Log *slog.Logger
}

// Disk stores complete chunks in files, which survive a restart. It never delays its callers for
// long: a chunk that cannot be written in time is dropped, and a chunk that cannot be read in time
// is left to another source. Its methods are safe for concurrent use.
type Disk struct {
	// Checks says which chunk files the kernel may send to clients.
	Checks *FileChecks

	dir        string
	size, free int64
	hold       interface{ IsOn() bool }
	log        *slog.Logger
	// pieceTimeout and closeTimeout have the values of the constants of the same names; tests set
	// other values.
	pieceTimeout, closeTimeout time.Duration
	index                      diskIndex
	readSlots                  chan struct{} // a semaphore that limits how many chunks are read from the disk at once
	buffers                    sync.Pool     // reusable buffers of type *diskBuffer for disk reads
	queue                      chan writeJob // chunks of Put and Pin
	stores                     chan writeJob // chunks of Store
	wake                       chan struct{} // wakes the goroutine that writes to the disk, so that it deletes and renames files
	renaming                   sync.Mutex    // held while the name of a chunk's file differs from that in the index
	local                      bool          // the result of isLocal
	folders                    folderCheck
	id                         atomic.Pointer[string]
	replaced                   atomic.Bool  // whether checkID has changed the id
	space                      atomic.Int64 // free bytes of the file system plus those of all chunks, as last measured
	// closing is closed when Close is called, and writerDone when the goroutine that writes chunks
	// to the disk has stopped.
	closing, writerDone chan struct{}
	close               func() error

	paused       atomic.Pointer[error]     // why the disk cache has paused writing; nil = it has not
	hanging      atomic.Int32              // number of disk reads that have timed out and have not ended
	readPauseEnd atomic.Pointer[time.Time] // until when the disk counts as too slow; nil = it does not

	hits, writes, dropped, damaged atomic.Int64
}

// OpenDisk opens a disk cache. It lists the chunk files in the directory without opening them, and
// starts the goroutine that writes chunks. The caller must close the Disk.
func OpenDisk(o DiskOptions) (*Disk, error) {
	if o.Free <= 0 {
		o.Free = DefaultDiskFree
	}
	if o.Queue <= 0 {
		o.Queue = DefaultDiskQueue
	}
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	d := &Disk{
		dir: o.Dir, size: o.Size, free: o.Free, hold: o.Hold, log: o.Log, pieceTimeout: pieceTimeout, closeTimeout: closeTimeout,
		readSlots:  make(chan struct{}, maxDiskReads),
		buffers:    sync.Pool{New: func() any { return new(diskBuffer) }},
		queue:      make(chan writeJob, max(o.Queue/teleplay.ChunkSize, 1)),
		stores:     make(chan writeJob),
		wake:       make(chan struct{}, 1),
		closing:    make(chan struct{}),
		writerDone: make(chan struct{}),
	}
	d.Checks = &FileChecks{disk: d, latest: map[*diskEntry]*FileCheck{}, open: openFiles{limit: openFilesLimit(), files: map[*FileCheck]*os.File{}}}
	d.close = sync.OnceValue(d.doClose)
	if err := d.loadIndex(); err != nil {
		return nil, err
	}
	d.local = isLocal(d.dir)
	s := d.Stats()
	d.log.Info("disk cache opened", "dir", d.dir, "size", d.size, "chunks", s.Chunks, "bytes", s.Bytes)
	go d.write()
	return d, nil
}

var errHangs = errors.New("close disk cache: the disk does not respond")

// Close writes the queued chunks and the order of use to the disk, and waits for running reads, for
// a few seconds at most. Afterwards reads fail and new chunks are dropped. If the disk does not
// respond, Close returns an error, and goroutines that wait for the disk still run.
func (d *Disk) Close() error { return d.close() }

func (d *Disk) doClose() error {
	close(d.closing)
	d.Checks.open.close()
	ctx, cancel := context.WithTimeout(context.Background(), d.closeTimeout)
	defer cancel()
	for range cap(d.readSlots) {
		select {
		case d.readSlots <- struct{}{}:
		case <-ctx.Done():
			return errHangs
		}
	}
	select {
	case <-d.writerDone:
		return nil
	case <-ctx.Done():
		return errHangs
	}
}

// checkWritable returns an error if the directory of the disk cache is not writable. Without this
// check, OpenDisk would succeed and the disk cache would never store a chunk.
func (d *Disk) checkWritable() error {
	if err := os.MkdirAll(d.dir, 0o700); err != nil {
		return err
	}
	name := filepath.Join(d.dir, "try"+tempSuffix)
	if err := os.WriteFile(name, nil, 0o600); err != nil {
		return err
	}
	return system.Remove(name)
}
