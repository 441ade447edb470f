package cache

import (
	"context"
	"errors"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// checkLife is how long the bytes of a chunk file count as correct after their check has begun.
	checkLife = time.Minute
	// A file that is used during the last renewalTime of its check is checked again, so that no client has to wait.
	renewalTime = 15 * time.Second
	// maxChecks is how many checks are remembered at most. They cover 8 GiB.
	maxChecks = 8192
	// maxOptionalChecks leaves most of maxDiskReads for the reads that clients wait for.
	maxOptionalChecks = maxDiskReads / 4
)

var errNotChecked = errors.New("the check of the chunk file does not hold any more")

// FileCheck compares a chunk file with its checksums. For a minute afterwards, the kernel may send the
// file to clients, so that this process need not read its bytes.
type FileCheck struct {
	disk  *Disk
	entry *diskEntry
	size  int
	until time.Time
	done  chan struct{}
	next  *FileCheck                  // the check that will replace this one; FileChecks.mu guards it
	file  atomic.Pointer[os.FileInfo] // the file that was found correct; nil = the check runs or has failed, or the file has changed
}

// FileChecks has the checks of a disk cache that began less than a minute ago. Its methods are safe for concurrent use.
type FileChecks struct {
	disk    *Disk
	open    openFiles
	running atomic.Int32
	passed  atomic.Int64

	mu     sync.Mutex
	latest map[*diskEntry]*FileCheck
	order  []*FileCheck // the oldest first
}

// Possible does what Disk.Has does, but returns false on a network share: no timeout could end the sending of a file
// from a share that hangs.
func (x *FileChecks) Possible(id teleplay.ChunkID) bool { return x.disk.local && x.disk.Has(id) }

// Start returns the check of a chunk's file, and starts one unless it runs or holds. size is the length of the
// chunk. Start does not block. It returns nil if Possible would return false.
//
// A check has the timeouts of Disk.Read, and deletes a damaged file too.
func (x *FileChecks) Start(id teleplay.ChunkID, size int) *FileCheck { return x.find(id, size, true) }

// StartIfIdle does what Start does, for a check that nobody needs. It does nothing while several checks run.
func (x *FileChecks) StartIfIdle(id teleplay.ChunkID, size int) {
	if x.running.Load() < maxOptionalChecks {
		x.Start(id, size)
	}
}

// Passed returns the check of a chunk's file if it has succeeded and holds, otherwise nil.
func (x *FileChecks) Passed(id teleplay.ChunkID, size int) *FileCheck { return x.find(id, size, false) }

func (x *FileChecks) find(id teleplay.ChunkID, size int, start bool) *FileCheck {
	d, now := x.disk, time.Now()
	e, _ := d.index.get(id)
	if e == nil || !d.local || !d.Has(id) {
		return nil
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.forgetOld(now)
	c := x.latest[e]
	if c != nil && c.next != nil && c.next.Passed() {
		c, x.latest[e] = c.next, c.next
	}
	switch {
	case c != nil && c.size == size && c.Passed():
		if c.next == nil && c.until.Sub(now) < renewalTime {
			c.next = x.begin(e, size, now)
		}
		return c
	case !start:
		return nil
	case c == nil || c.size != size || (!c.running() && !c.Passed()):
		x.latest[e] = x.begin(e, size, now)
	}
	return x.latest[e]
}

// begin starts a check. The caller holds the lock.
func (x *FileChecks) begin(e *diskEntry, size int, now time.Time) *FileCheck {
	c := &FileCheck{disk: x.disk, entry: e, size: size, until: now.Add(checkLife), done: make(chan struct{})}
	x.order = append(x.order, c)
	x.running.Add(1)
	go c.run() // Disk.Close ends its wait for a read slot, or waits for its read
	return c
}

// forgetOld removes the checks that have expired, and makes room for a new one. The caller holds the lock.
func (x *FileChecks) forgetOld(now time.Time) {
	for len(x.order) >= maxChecks || (len(x.order) > 0 && !now.Before(x.order[0].until)) {
		switch c := x.order[0]; {
		case x.latest[c.entry] != c:
		case c.next != nil:
			x.latest[c.entry] = c.next
		default:
			delete(x.latest, c.entry)
		}
		x.order[0], x.order = nil, x.order[1:]
	}
}

func (c *FileCheck) run() {
	defer close(c.done)
	defer c.disk.Checks.running.Add(-1)
	var file os.FileInfo
	err := c.disk.readInTime(context.Background(), c.entry, c.entry.id, func(r diskRead) (err error) {
		if file, err = r.file.Stat(); err != nil {
			return err
		}
		r.pieces.Add(1) // the whole chunk may take longer than one piece
		readInLargePages(r.file, c.size)
		return r.copyParts(c.entry.id, c.size, 0, noSink{})
	})
	if err == nil {
		c.disk.Checks.passed.Add(1)
		c.file.Store(&file)
	}
}

// noSink wants all parts of a chunk, and keeps none.
type noSink struct{}

func (noSink) Missing() uint64 { return ^uint64(0) }
func (noSink) Put(int, []byte) {}

// Done returns a channel that is closed when the check has ended. That takes a few seconds at most.
func (c *FileCheck) Done() <-chan struct{} { return c.done }

func (c *FileCheck) running() bool {
	select {
	case <-c.done:
		return false
	default:
		return true
	}
}

// Passed returns whether the check has found the file correct.
func (c *FileCheck) Passed() bool { return c.file.Load() != nil }

// CountRead adds the chunk to DiskStats.Read.
func (c *FileCheck) CountRead() { c.disk.hits.Add(1) }

// File returns the checked file, which begins with the bytes of the chunk. That counts as a viewer's read, like Read.
// File fails if the check has not passed or is too old, or if a program has changed the file since.
//
// The caller must neither close the file nor use its position. The disk cache may close it at any time.
func (c *FileCheck) File() (*os.File, error) {
	checked := c.file.Load()
	if checked == nil || c.expired() || c.disk.touch(c.entry.id) != c.entry {
		return nil, errNotChecked
	}
	f, err := c.disk.Checks.open.get(c)
	if err == nil && !isUnchanged(f, *checked) {
		err = errNotChecked
	}
	if err != nil {
		c.file.Store(nil)
		return nil, err
	}
	return f, nil
}

func (c *FileCheck) expired() bool { return !time.Now().Before(c.until) }

func isUnchanged(f *os.File, before os.FileInfo) bool {
	now, err := f.Stat()
	return err == nil && os.SameFile(now, before) && now.Size() == before.Size() && now.ModTime().Equal(before.ModTime())
}
