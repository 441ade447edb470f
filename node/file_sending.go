package node

import (
	"context"
	"errors"
	"io"
	"os"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// On Linux, the kernel sends a chunk's file to a client of plain HTTP with sendfile:
//
//  1. The whole file is compared with its checksums (cache/disk_check.go), so a seek waits for 1 MiB from the disk.
//     The next files are checked ahead.
//  2. While the check holds, the FileSender sends the file (node/api/internal/clientconn/send_file_linux.go).
//  3. If the check or the FileSender fails, the Reader loads the chunk into memory. A damaged chunk is fetched again.
//
// Other systems, TLS, other nodes, and a disk cache on a network share or FUSE use chunks in memory.

// ErrFileNotSent means that a FileSender could not read a file. The client is still there.
var ErrFileNotSent = errors.New("the system cannot send this file")

// checksAhead is how many chunk files after the current one a Reader checks in advance.
const checksAhead = 2

// FileSender is a Pauser that can send bytes of a file without reading them into this process.
type FileSender interface {
	Pauser
	// SendFile does what Write does, with n bytes of f from offset on. It fails with ErrFileNotSent if the fault is the file's.
	SendFile(f *os.File, offset, n int) (int, error)
}

// PreferFiles says that WriteTo will get a FileSender. It must be called before the first read. The Reader then sends
// chunks from the files of the disk cache, and does not load them into memory.
func (r *Reader) PreferFiles() { r.prefersFiles = r.engine.disk != nil }

// useMemory ends the effect of PreferFiles.
func (r *Reader) useMemory() {
	if r.prefersFiles {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.prefersFiles, r.check = false, nil
	}
}

// fileOf returns the check of the file from which the Reader sends a chunk, or nil if it needs the chunk in memory.
//
// A chunk that is also in memory never waits for the disk, which may be asleep. Its file is checked in the background,
// and only when the chunk is read again: a check costs more than sending the file once saves.
func (r *Reader) fileOf(c teleplay.FileChunk, inMemory bool) *cache.FileCheck {
	e := r.engine
	switch {
	case !r.prefersFiles || r.failedFile == c.ID:
		return nil
	case !inMemory:
		r.onlyOnDisk = c.ID
		return e.disk.Checks.Start(c.ID, c.Size)
	}
	if check := e.disk.Checks.Passed(c.ID, c.Size); check != nil {
		return check
	}
	e.mu.Lock()
	again := e.memoryReads.add(c.ID, time.Now())
	e.mu.Unlock()
	if again {
		e.disk.Checks.StartIfIdle(c.ID, c.Size)
	}
	return nil
}

// readsFileAhead returns whether the Reader will send a later chunk from its file, so that it needs no fetch.
// If the chunk is near, it starts the check of the file.
func (r *Reader) readsFileAhead(c teleplay.FileChunk, near bool) bool {
	if !r.prefersFiles || !r.engine.disk.Checks.Possible(c.ID) {
		return false
	}
	if _, inMemory := r.engine.cache.Peek(c.ID); near && !inMemory {
		r.engine.disk.Checks.Start(c.ID, c.Size)
	}
	return true
}

// waitForCheck returns whether the file of the chunk with this id may be sent.
func (r *Reader) waitForCheck(ctx context.Context, check *cache.FileCheck, id teleplay.ChunkID) (passed bool, err error) {
	if !check.Passed() {
		select {
		case <-check.Done():
		case <-r.closed:
			return false, os.ErrClosed
		case <-ctx.Done():
			return false, context.Cause(ctx)
		}
	}
	if passed = check.Passed(); passed && r.onlyOnDisk == id { // the statistics count it like a fetch from the disk
		r.onlyOnDisk = teleplay.ChunkID{}
		r.engine.mu.Lock()
		r.engine.stats.Loaded++
		r.engine.mu.Unlock()
		check.CountRead()
	}
	return passed, nil
}

// skipFile makes the Reader load the chunk at its position into memory, from the disk or from another source.
func (r *Reader) skipFile() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failedFile, r.check = r.file.ChunkAt(r.pos).ID, nil
}

// send writes up to limit bytes of the piece to w. If the client pauses, unsent has the next bytes.
func (p piece) send(w io.Writer, limit int) (n int, unsent []byte, err error) {
	length := min(p.to-p.from, limit)
	if p.check == nil {
		n, err = w.Write(p.bytes[:length])
		unsent = p.bytes[n:]
	} else {
		n, unsent, err = p.sendFile(w.(FileSender), length)
	}
	if n < length && err == nil {
		err = io.ErrShortWrite
	}
	return n, unsent, err
}

func (p piece) sendFile(w FileSender, length int) (n int, unsent []byte, err error) {
	f, err := p.check.File()
	if err != nil {
		return 0, nil, ErrFileNotSent
	}
	if n, err = w.SendFile(f, p.from, length); errors.Is(err, ErrPaused) {
		unsent = make([]byte, min(length-n, resumeBytes))
		if _, err := f.ReadAt(unsent, int64(p.from+n)); err != nil {
			return n, nil, ErrFileNotSent
		}
	}
	return n, unsent, err
}
