package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Reader reads a range of a file. Only one goroutine at a time may call Read, WriteTo and Ready.
// Another goroutine may call Close, which ends a call that waits for data.
//
// A Reader returns io.EOF only at the end of the range, never because a download has failed.
type Reader struct {
	engine *Engine
	file   teleplay.File
	span   teleplay.Range
	err    error // why the range cannot be read: it is outside the file, or the file is too large; nil = it can be read
	closed chan struct{}

	viewing *viewing // position of the client in the file, which this Reader continues; nil = it is not tracked

	sent atomic.Int64 // how many bytes of the range have been read
	pos  int64        // position in the file of the next byte to read; used only by the goroutine that reads

	// Only the goroutine that reads uses these fields.
	prefersFiles bool             // see PreferFiles
	onlyOnDisk   teleplay.ChunkID // the current chunk, if it is not in memory and the statistics do not have its file yet

	mu       sync.Mutex
	isClosed bool
	// chunk is the chunk at the Reader's position. While it is still incomplete, chunk is nil and
	// fetch loads it. When the position has moved to another chunk, both are nil until the next
	// read. If the chunk is sent from its file, check is set instead.
	chunk  *teleplay.Chunk
	fetch  *fetch
	check  *cache.FileCheck
	window window
	// downloaded is the latest chunk that was downloaded for this Reader, and so was in no cache.
	downloaded teleplay.ChunkID
	failedFile teleplay.ChunkID // the latest chunk that could not be sent from its file

	// These are for TakeSupply.
	fetched  teleplay.ChunkID // the latest chunk that a fetch has loaded for this Reader
	supplier playing.Cause    // where that chunk came from
	failure  playing.Cause    // why the last attempt has failed; "" = bytes were read since
	sources  playing.Sources
	start    playing.Start // from the first bytes until TakeSupply has named it
}

// piece is the part of a chunk between the offsets from and to. It is in memory, or in a checked file.
type piece struct {
	bytes    []byte
	check    *cache.FileCheck
	from, to int
}

// Open returns a Reader for range r of file f. Nothing is fetched before the first call of Ready,
// Read or WriteTo. The caller must close the Reader.
func (e *Engine) Open(f teleplay.File, r teleplay.Range) *Reader {
	reader := &Reader{engine: e, file: f, span: r, pos: r.Start, closed: make(chan struct{})}
	reader.window.maxSize = bitrateWindow(f)
	reader.window.indexChunks = new(atomic.Int32)
	if !f.Has(r) {
		reader.err = teleplay.Fail(teleplay.ErrInvalid, "", "The requested range is outside the file.")
	}
	e.mu.Lock()
	e.readers++
	e.mu.Unlock()
	return reader
}

// Ready returns nil when the next byte of the range is available, or when none is left. It is for callers that can
// still report an error: it waits for a slow source and sits out short flood waits, but returns any other error and does
// not try again, except once after a failed read-ahead. If a chunk of the range was recently found to be missing in
// Telegram, and no node has it, Ready fails even if the first byte is cached. When ctx ends, Ready returns and the fetch continues.
func (r *Reader) Ready(ctx context.Context) error {
	if err := r.engine.missingError(r.file, r.span); err != nil {
		return err
	}
	if _, err := r.next(ctx, false); err != io.EOF {
		return err
	}
	return nil
}

// Read waits until the next byte of the range is available, and copies the bytes that have arrived
// to p. One call returns bytes of only one chunk.
func (r *Reader) Read(p []byte) (int, error) {
	if len(p) == 0 {
		return 0, nil
	}
	r.useMemory()
	next, err := r.next(context.Background(), r.pos > r.span.Start)
	n := copy(p, next.bytes)
	r.advance(n, true)
	return n, err
}

// WriteTo writes the rest of the range to w. It writes a complete chunk with one Write, or with
// several if the file has a low bitrate (writeLimit). It writes the parts of an incomplete chunk as they arrive.
// It allocates no memory for chunks that are in the memory cache.
func (r *Reader) WriteTo(w io.Writer) (int64, error) {
	if _, ok := w.(FileSender); !ok {
		r.useMemory()
	}
	limit := newWriteLimit(r.file, w)
	for written := int64(0); ; {
		p, err := r.next(context.Background(), r.pos > r.span.Start)
		if err == io.EOF {
			return written, nil
		}
		if err != nil {
			return written, err
		}
		if timeout := limit.timeout(); timeout > pauseTimeout {
			r.postponePause(timeout)
		}
		began := time.Now()
		n, unsent, err := p.send(w, limit.size)
		limit.update(n, time.Since(began))
		written += int64(n)
		paused := errors.Is(err, ErrPaused)
		r.advance(n, !paused)
		if paused {
			n, err = r.pause(w, unsent)
			written += int64(n)
			r.advance(n, false)
		}
		if errors.Is(err, ErrFileNotSent) {
			r.skipFile()
		} else if err != nil {
			return written, err
		}
		if r.pos < r.span.End() {
			runtime.Gosched() // a fast client never makes this goroutine wait, so it would keep the CPU for 10 ms
		}
	}
}

// Position returns the offset in the file of the next byte to read. Any goroutine may call it.
func (r *Reader) Position() int64 { return r.span.Start + r.sent.Load() }

// Close releases all chunks and fetches of the Reader. It cancels each fetch that nobody else needs
// and that has not requested any data yet. The other fetches usually continue. Close may be called again.
func (r *Reader) Close() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isClosed {
		return nil
	}
	r.isClosed = true
	close(r.closed)
	r.window.close(r.engine)
	r.releaseLocked()
	r.engine.mu.Lock()
	r.engine.readers--
	r.engine.detach(r)
	r.engine.mu.Unlock()
	return nil
}

// next waits until at least one byte at the Reader's position is available. It returns the
// available bytes of the chunk, and does not change the position. started is readRetry.started.
func (r *Reader) next(ctx context.Context, started bool) (piece, error) {
	if r.err != nil {
		return piece{}, r.err
	}
	if r.pos == r.span.End() {
		return piece{}, io.EOF
	}
	c := r.file.ChunkAt(r.pos)
	from, to := c.Trim(teleplay.Range{Start: r.pos, Length: r.span.End() - r.pos})
	retry, retriedUrgently := readRetry{started: started}, false
	for {
		f, ch, check, err := r.acquire(c, from)
		if ch != nil {
			return piece{bytes: ch.Bytes[from:to], from: from, to: to}, nil
		}
		if check != nil {
			if passed, err := r.waitForCheck(ctx, check, c.ID); err != nil || passed {
				return piece{check: check, from: from, to: to}, err
			}
			r.skipFile()
			continue
		}
		if f != nil {
			if b := f.buffer.readable(from, to); b != nil {
				return piece{bytes: b, from: from, to: from + len(b)}, nil
			}
			if err = r.waitForByte(ctx, f, from, &retry); err == nil {
				continue
			}
			if f.failed() && f.startUrgency > teleplay.Urgent && !retriedUrgently && !errors.Is(err, errDraining) {
				// The fetch started as read-ahead, before a player waited for the chunk, and has
				// failed. The Reader tries an urgent fetch before it returns an error. Otherwise a
				// seek to this chunk would fail without a request of its own.
				retriedUrgently, retry.timedOut = true, retry.timedOut || isTimeout(err)
				r.release()
				continue
			}
			err = preferMissing(r.file, err)
			r.noteFailure(f, err)
		}
		delay, ok := retry.next(err)
		if !ok {
			return piece{}, err
		}
		r.release() // release the failed fetch, so that the next attempt starts a new fetch
		if err := r.sleep(ctx, delay); err != nil {
			return piece{}, err
		}
	}
}

// acquire returns the check of the file from which the chunk at the Reader's position is sent, or else the chunk if
// it is complete, or else the fetch that loads it. The Reader keeps the result until release is called.
func (r *Reader) acquire(c teleplay.FileChunk, from int) (*fetch, *teleplay.Chunk, *cache.FileCheck, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isClosed {
		return nil, nil, nil, os.ErrClosed
	}
	if r.chunk == nil && r.fetch == nil && r.check == nil {
		id, size := c.ID, c.Size
		ch, ok := r.engine.cache.Get(id)
		if !ok {
			ch = r.keptChunk(id)
		}
		if ch != nil && len(ch.Bytes) != size {
			return nil, nil, nil, sizeMismatch(id, size)
		}
		if r.check = r.fileOf(c, ch != nil); r.check == nil {
			r.chunk = ch
		}
		if r.check == nil && ch == nil {
			var err error
			if r.fetch, r.chunk, err = r.engine.join(id, size, from, teleplay.Urgent); err != nil {
				return nil, nil, nil, err
			}
		}
		if (r.chunk != nil && len(r.chunk.Bytes) != size) || (r.fetch != nil && r.fetch.size != size) {
			r.releaseLocked()
			return nil, nil, nil, sizeMismatch(id, size)
		}
		r.noteDownload(r.window.fetches[c.Number%maxWindow])
		r.window.advance(r, c)
		r.recordPosition(c)
	}
	r.replaceFetch()
	return r.fetch, r.chunk, r.check, nil
}

// sizeMismatch is the error for a chunk that should have size bytes according to the length of its
// file, but had another size in an earlier request.
func sizeMismatch(id teleplay.ChunkID, size int) error {
	return fmt.Errorf("read chunk %v: this request expects a chunk of %d bytes, but an earlier request expected another size", id, size)
}

// replaceFetch makes the Reader hold the chunk itself instead of the fetch that has loaded it, if
// that fetch is complete. Fetches count in the memory budget, so a client that stops reading would
// otherwise block other clients. The caller holds Reader.mu.
func (r *Reader) replaceFetch() {
	if r.fetch != nil && r.fetch.succeeded() {
		ch := r.fetch.chunk
		r.releaseLocked()
		r.chunk = ch
	}
}

// release makes the Reader drop its current chunk, or the fetch that loads it.
func (r *Reader) release() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.releaseLocked()
}

// releaseLocked does what release does. The caller holds Reader.mu.
func (r *Reader) releaseLocked() {
	if r.fetch != nil {
		r.noteDownload(r.fetch)
		r.engine.leave(r.fetch)
	}
	r.fetch, r.chunk, r.check = nil, nil, nil
}

// noteDownload records where the bytes of a fetch of this Reader come from. f may be
// nil. The caller holds Reader.mu.
func (r *Reader) noteDownload(f *fetch) {
	if f == nil || f.buffer.arrived.Load() == 0 {
		return
	}
	r.fetched, r.supplier = f.id, f.buffer.supplier()
	if f.buffer.origin.downloaded() {
		r.downloaded = f.id
	}
}

// waitForByte waits for the byte at the offset from of the chunk that f loads, and returns nil when
// it has arrived. It returns an error when the fetch fails, the deadline passes, the Reader is
// closed or ctx ends.
func (r *Reader) waitForByte(ctx context.Context, f *fetch, from int, retry *readRetry) error {
	timeout := time.NewTimer(time.Until(retry.deadline()))
	defer timeout.Stop()
	for {
		arrival := f.buffer.changed()
		if f.buffer.readable(from, from+1) != nil {
			return nil
		}
		if !retry.timedOut && f.buffer.timedOut.Load() {
			retry.timedOut = true
			timeout.Reset(time.Until(retry.deadline()))
		}
		select {
		case <-arrival:
		case <-f.done:
			return f.err
		case <-timeout.C:
			return errTimeout
		case <-r.closed:
			return os.ErrClosed
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

func (r *Reader) sleep(ctx context.Context, d time.Duration) error {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-r.closed:
		return os.ErrClosed
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// advance moves the Reader's position by the n bytes that the client has taken. The caller sets
// continues to false if the client has paused, so that advance starts no read-ahead.
func (r *Reader) advance(n int, continues bool) {
	if n == 0 {
		return
	}
	r.pos += int64(n)
	r.sent.Add(int64(n))
	r.mu.Lock()
	defer r.mu.Unlock()
	last := r.file.ChunkAt(r.pos - 1)
	r.engine.sent.Add(int64(n))
	r.noteDownload(r.fetch)
	r.countSource(last.ID, n)
	if r.downloaded != last.ID {
		r.engine.sentFromCache.Add(int64(n))
	}
	if r.isClosed {
		return
	}
	if continues {
		r.window.clientTook(r, last)
	}
	done := r.pos == last.End()
	if r.pos == r.span.End() && r.fetch != nil {
		r.fetch.endsRange.Store(true)
	}
	if done || r.pos == r.span.End() {
		r.releaseLocked()
	}
	if done && last.Size == teleplay.ChunkSize && r.window.chunkDone() && r.viewing != nil {
		r.prefetchIndex()
	}
}
