package node

import (
	"math"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxWindow is how many chunks a reader may read ahead at most.
	maxWindow = 8
	// firstWindowChunks is how many chunks a reader reads ahead after the client has taken the first
	// bytes. Before that, it fetches only the first chunk, so that this chunk gets the full
	// bandwidth.
	firstWindowChunks = 2
	// windowTime is how many seconds of playing time a reader may read ahead, rounded up to whole
	// chunks. So a song needs less memory than a film.
	windowTime = 20
)

// window has the chunks that a reader reads ahead. Its size doubles, up to maxWindow, each time the
// client has taken as many chunks as the size says. The window moves only when the client takes
// bytes, so nothing is fetched for a paused client. The window does not keep chunks in memory that
// were already cached: if the cache evicts such a chunk before the reader needs it, it is fetched
// again.
type window struct {
	windowState
	maxSize    int // maximum size of the read-ahead window for the bitrate of the file, in chunks
	fetches    [maxWindow]*fetch
	pauseTimer *time.Timer
	paused     bool // whether the client has paused and the chunks read ahead for it are released
	advancedTo int  // FileChunk.Number of the chunk that the reader began to read most recently, plus 1; 0 = none yet
}

// windowState is the part of a reader's read-ahead state that the client's next reader of the same
// file continues with.
type windowState struct {
	// size is the size of the read-ahead window in chunks; 0 until the client has taken the first
	// byte.
	size        int
	chunksTaken int           // number of chunks that the client has taken since the window's size was last set, not counting the client's first chunk
	indexChunks *atomic.Int32 // the maximum size of the read-ahead window is lower by this many chunks, because the index of the film is fetched in advance
}

// prefetchIndex fetches the index of a film before a client needs it for a seek. It is called when
// the client has taken all chunks of its first read-ahead window. So for a client that only looks
// at the start of a film, the index is not fetched. The fetched chunks lower the maximum size of
// the read-ahead window, by half at most. An index that needs more chunks is not fetched. The
// caller holds Reader.mu.
func (r *Reader) prefetchIndex() {
	const most = maxWindow / 2
	slots := r.window.indexChunks
	slots.Store(most)
	r.engine.mu.Lock()
	defer r.engine.mu.Unlock()
	r.engine.startPreparation(r.file, 0, most, nil, func(unused int) { slots.Add(-int32(unused)) })
}

// bitrateWindow returns how many chunks of a file contain windowTime seconds of playing time, from
// 1 to maxWindow. It returns maxWindow if the duration of the file is unknown.
func bitrateWindow(f teleplay.File) int {
	if !(f.Duration > 0) {
		return maxWindow
	}
	chunks := math.Ceil(float64(f.Size) / f.Duration * windowTime / teleplay.ChunkSize)
	return int(max(1, min(chunks, maxWindow)))
}

// The reader calls advance when it begins to read the chunk now. advance moves the
// read-ahead window. The caller holds Reader.mu.
func (w *window) advance(r *Reader, now teleplay.FileChunk) {
	if w.pauseTimer == nil {
		w.pauseTimer = time.AfterFunc(pauseTimeout, r.pauseWindow)
	} else {
		w.pauseTimer.Reset(pauseTimeout)
	}
	// The read-ahead window need not keep the current chunk, because the reader itself keeps it.
	w.releaseSlot(r.engine, now.Number%maxWindow)
	retry := w.advancedTo == now.Number+1
	w.advancedTo = now.Number + 1
	if w.size > 0 && !retry { // a retry of the current chunk must not also retry all chunks of the read-ahead window
		w.requestAhead(r, now)
	}
}

// requestAhead starts to fetch the missing chunks of the read-ahead window, which begins after the
// chunk now and continues into the next segment.
func (w *window) requestAhead(r *Reader, now teleplay.FileChunk) {
	u := teleplay.ReadAhead
	if w.size == firstWindowChunks {
		u = teleplay.FirstWindow
	}
	r.engine.mu.Lock()
	n := min(w.size, w.maxSize, maxWindow-int(w.indexChunks.Load()), r.engine.windowShare())
	r.engine.mu.Unlock()
	for c := now; c.Number < now.Number+n && c.End() < r.span.End(); {
		c = r.file.ChunkAt(c.End())
		slot := c.Number % maxWindow
		if f := w.fetches[slot]; f != nil && !f.failed() {
			continue
		}
		w.releaseSlot(r.engine, slot)
		if r.readsFileAhead(c, c.Number <= now.Number+checksAhead) || r.keptChunk(c.ID) != nil {
			continue
		}
		f, _, err := r.engine.join(c.ID, c.Size, 0, u)
		if err != nil {
			return // no need to report the error: the reader gets the same error when it needs this chunk
		}
		w.fetches[slot] = f
	}
}

// The reader calls clientTook when its client has taken bytes of the chunk now. When
// these are the first bytes of a stream, or the first ones after a pause, clientTook starts the
// read-ahead. The caller holds Reader.mu.
func (w *window) clientTook(r *Reader, now teleplay.FileChunk) {
	restart := w.paused || w.size == 0
	if w.size == 0 {
		w.size, w.chunksTaken = firstWindowChunks, -1
	}
	w.setPaused(r.engine, false)
	if restart {
		w.requestAhead(r, now)
	}
	w.pauseTimer.Reset(pauseTimeout)
}

// postponePause gives the client this much time to take the next bytes.
func (r *Reader) postponePause(timeout time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if !r.isClosed {
		r.window.pauseTimer.Reset(timeout)
	}
}

// setPaused records whether the client has paused, also in the engine's number of paused readers.
func (w *window) setPaused(e *Engine, on bool) {
	if w.paused == on {
		return
	}
	w.paused = on
	e.mu.Lock()
	defer e.mu.Unlock()
	if on {
		e.paused++
	} else {
		e.paused--
	}
}

// The reader calls chunkDone when its client has taken a chunk to the end. chunkDone doubles the
// size of the read-ahead window, up to maxWindow, if the client has taken as many chunks as the
// size says. first is true if that was the client's first window.
func (w *window) chunkDone() (first bool) {
	if w.chunksTaken++; w.chunksTaken == w.size {
		first = w.size == firstWindowChunks
		w.size, w.chunksTaken = min(2*w.size, maxWindow), 0
	}
	return first
}

// pauseWindow releases all chunks that were read ahead or kept for a client that has paused.
func (r *Reader) pauseWindow() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isClosed {
		return
	}
	r.window.release(r.engine)
	r.window.setPaused(r.engine, true)
	r.dropKeptChunks()
	r.replaceFetch()
	switch {
	case r.fetch == nil:
	case r.fetch.failed():
		r.releaseLocked()
	default:
		r.window.pauseTimer.Reset(pauseTimeout) // the fetch of the current chunk still runs, so try later to release its memory
	}
}

// close stops the read-ahead of a reader that is being closed.
func (w *window) close(e *Engine) {
	if w.pauseTimer != nil {
		w.pauseTimer.Stop()
	}
	w.setPaused(e, false)
	w.release(e)
}

// release releases all fetches of the read-ahead window without giving up the engine's lock in
// between. Otherwise a queued fetch of this window could start in the memory that another one
// frees.
func (w *window) release(e *Engine) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for slot, f := range w.fetches {
		if f != nil {
			e.release(f)
			w.fetches[slot] = nil
		}
	}
	e.dispatch()
}

func (w *window) releaseSlot(e *Engine, slot int) {
	if f := w.fetches[slot]; f != nil {
		e.leave(f)
		w.fetches[slot] = nil
	}
}
