package node

import (
	"container/list"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// fetchTimeout is how long the fetch of one chunk may run. Its time in the queue does not count. On a slow line a chunk may
// wait minutes for its turn, and only the Source can tell that from an outage. So the Source ends a fetch that gets nowhere.
const fetchTimeout = 10 * time.Minute

var (
	errDraining   = teleplay.Fail(teleplay.ErrUnavailable, "draining", "This node is shutting down.")
	errTimeout    = teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "The data of the file did not arrive in time. Try again.")
	errIncomplete = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "Not all of the requested data arrived. Try again.")
	errBusy       = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "This node is busy. Try again in a moment.").After(roomTimeout)
)

// fetch loads one chunk for all readers that want it. The readers take the bytes from the fetch and
// not from the cache, because the cache could evict the chunk before they have read it.
type fetch struct {
	id     teleplay.ChunkID
	size   int
	buffer chunkBuffer

	startUrgency teleplay.Urgency
	endsRange    atomic.Bool // whether a client has taken a range that ends in this chunk, so that its next range may begin there

	done  chan struct{}
	chunk *teleplay.Chunk // the complete chunk, or nil if its fetch failed; set before done is closed
	err   error           // why the fetch of the chunk failed, or nil; set before done is closed

	// Engine.mu guards the field want and all fields after it.
	want teleplay.Want // the chunk with its current urgency
	// change tells the source that the chunk is now more or less urgent, or that another node wants
	// it too.
	change func(teleplay.Want)
	// refs is the number of users of the fetch: the callers of join that have not called leave, and
	// the fetch itself while it runs.
	refs  int
	fills int // how many of the users have joined with the urgency Fill
	// wasRead says whether a player of this node has waited for the chunk, or another node has requested it for
	// its players; false = the chunk was only fetched in advance.
	wasRead   bool
	notCached bool          // true if this node has not cached the complete chunk, because it is another node's task to store it
	ownFill   bool          // whether Engine.Fill wants the chunk for this node's disk
	onlyFill  bool          // whether only fills have wanted the chunk so far
	countsIn  *fillQueue    // the queue of fills towards whose limit the fetch counts; nil = none
	reserved  bool          // whether memory for the chunk was reserved while its fetch was queued
	queued    *list.Element // the fetch's element in the queue; nil if the fetch has started or ended
	roomTimer *time.Timer   // this timer fails a fetch that a player waits for, if the fetch stays in the queue too long
	cancel    context.CancelFunc
}

// join returns the fetch that loads the chunk with this id. If there is none, it returns the chunk
// from the memory cache, or else creates a fetch. The caller must call leave once for each returned
// fetch. from is the offset in the chunk of the first byte that the caller needs. Urgency
// teleplay.Urgent means that a player waits, and counts as a read of the chunk.
func (e *Engine) join(id teleplay.ChunkID, size, from int, u teleplay.Urgency) (*fetch, *teleplay.Chunk, error) {
	return e.joinWant(teleplay.Want{ID: id, Size: size, From: from, Urgency: u})
}

// joinWant does what join does, also for another node. With w.Peek it creates a fetch only to read
// the disk, and returns errNotHere instead of a fetch that might wait for a third node.
func (e *Engine) joinWant(w teleplay.Want) (*fetch, *teleplay.Chunk, error) {
	id, u, other := w.ID, w.Urgency, w.Shared
	// A chunk that another node reads ahead counts as read, because this node does not see the
	// viewers of the other node.
	read := u == teleplay.Urgent || (other && u <= teleplay.ReadAhead)
	e.mu.Lock()
	defer e.mu.Unlock()
	f := e.fetches[id]
	if f == nil {
		// A fetch of this chunk may have ended after the caller looked for the chunk in the cache.
		// So look again, now that the lock prevents other fetches from ending.
		if ch, ok := e.cache.Peek(id); ok {
			if read {
				e.cache.Put(ch, true)
			}
			return nil, ch, nil
		}
		if e.closed {
			return nil, nil, errDraining
		}
	}
	if w.Peek && !e.onDisk(id) && (f == nil || f.mayWaitForPeers(e.source)) {
		return nil, nil, errNotHere
	}
	if f == nil {
		f = &fetch{id: id, size: w.Size, done: make(chan struct{}), onlyFill: true}
		f.want, f.change = teleplay.Want{ID: id, Size: w.Size, From: w.From, Urgency: u, Shared: other}.Changeable()
		f.buffer.spare = e.spare
		e.fetches[id] = f
		e.queue.push(f)
	}
	f.refs++
	if u == teleplay.Fill {
		f.fills++
	} else if u.IsAhead() {
		f.want.Ahead = u
	}
	f.buffer.origin.addAsker(w.Asker)
	if !other {
		f.buffer.origin.ownReader.Store(true)
	}
	f.ownFill = f.ownFill || (u == teleplay.Fill && !other)
	if f.onlyFill && u != teleplay.Fill {
		f.onlyFill = false
		if f.chunk != nil && !f.notCached {
			e.cache.Put(f.chunk, false)
		}
	}
	if read {
		f.wasRead = true
		// Cache the chunk again, now as read: the cache may have evicted it because no client had
		// read it.
		if f.chunk != nil && !f.notCached {
			e.cache.Put(f.chunk, true)
		}
	}
	e.raise(f, w)
	f.lowerForAsker(w)
	if f.queued != nil {
		// A chunk in the disk cache need not wait in the queue behind chunks that must come from
		// Telegram or from other nodes. If memory is full, neither need a chunk on another node's disk.
		if (e.onDisk(f.id) || e.held+int64(f.size) > e.memoryBudget) && e.canStart(f) {
			e.unqueue(f)
			e.start(f)
		}
		e.dispatch()
		if f.queued != nil && u == teleplay.Urgent && f.roomTimer == nil {
			f.roomTimer = time.AfterFunc(roomTimeout, func() { e.failForRoom(f) })
		}
	}
	return f, nil, nil
}

// The caller of join calls leave when it no longer needs the fetch. If nobody else needs the fetch
// and the source has not requested any data of the chunk, the fetch is cancelled. Otherwise it
// usually continues (abandon.go).
func (e *Engine) leave(f *fetch) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.release(f)
	e.dispatch()
}

// leaveAs is leave for a caller that may have joined with the urgency Fill.
func (e *Engine) leaveAs(f *fetch, u teleplay.Urgency) {
	e.mu.Lock()
	if u == teleplay.Fill {
		f.fills--
	}
	e.mu.Unlock()
	e.leave(f)
}

func (e *Engine) release(f *fetch) {
	if f.refs--; f.refs > 0 {
		if f.refs == 1 && f.cancel != nil && !f.isDone() {
			e.abandon(f)
		} else {
			e.leaveToFills(f)
		}
		return
	}
	if f.queued != nil {
		e.unqueue(f)
	}
	if e.fetches[f.id] == f {
		delete(e.fetches, f.id)
	}
	if f.cancel != nil {
		e.held -= int64(f.size)
		e.queue.fills.uncount(f)
	}
}

// isDone returns whether the fetch of the chunk has ended, with or without success.
func (f *fetch) isDone() bool {
	select {
	case <-f.done:
		return true
	default:
		return false
	}
}

func (f *fetch) succeeded() bool { return f.isDone() && f.err == nil }
func (f *fetch) failed() bool    { return f.isDone() && f.err != nil }

// start starts a fetch that was removed from the queue. The fetch first reads the disk cache. So
// one disk read serves all readers of the chunk, and the source delivers the parts that are damaged
// on the disk.
func (e *Engine) start(f *fetch) {
	readDisk := e.disk.Read
	if f.want.Urgency == teleplay.Fill {
		readDisk = e.disk.Copy
		e.queue.fills.count(f)
	}
	ctx, cancel := context.WithTimeout(context.Background(), fetchTimeout)
	f.cancel = cancel
	f.refs++
	e.held += int64(f.size)
	e.stats.Running++
	w, onDisk := f.want, e.onDisk(f.id)
	f.startUrgency = w.Urgency
	f.buffer.origin.disk.Store(onDisk)
	if w.Urgency > teleplay.Urgent && w.Urgency != teleplay.Fill && !onDisk {
		e.readAheads = append(e.readAheads, f)
	}
	f.buffer.setSize(f.id, f.size)
	e.wg.Go(func() {
		defer e.spare.refill()
		defer cancel()
		e.wg.Go(f.buffer.allocate) // allocate the memory for the chunk at the same time as the request is sent
		if onDisk && readDisk(ctx, f.id, f.size, w.From, &f.buffer) != nil && !e.mayAskSource(f) {
			e.finish(ctx, f, errBusy)
			return
		}
		source := e.source
		if f.buffer.Missing() != 0 && listedOnDisk(e.disk, f.id) {
			source = slowDiskSource{source, e.disk}
		}
		e.finish(ctx, f, e.load(ctx, f, source, w))
	})
}

// mayAskSource returns whether a fetch may ask the source after the disk cache has failed to
// deliver the chunk. If no player waits for the chunk and too many read-ahead fetches are running,
// the fetch may not. So a failing disk does not flood the source with requests.
func (e *Engine) mayAskSource(f *fetch) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	if f.want.Urgency == teleplay.Urgent || f.want.Urgency == teleplay.Fill {
		return true
	}
	if len(e.readAheads) >= e.maxReadAhead {
		return false
	}
	e.readAheads = append(e.readAheads, f)
	return true
}

// raise makes the fetch of a chunk as urgent as w, and tells the source which byte of the chunk is
// needed first and whether another node wants it too. The caller holds Engine.mu.
func (e *Engine) raise(f *fetch, w teleplay.Want) {
	sooner, shared := w.Urgency < f.want.Urgency, w.Shared && !f.want.Shared
	if !sooner && !shared {
		return
	}
	if f.queued != nil && (sooner || f.want.Urgency == teleplay.Fill) {
		e.queue.remove(f)
		defer e.queue.push(f)
	}
	if sooner {
		f.want.Urgency, f.want.From = w.Urgency, w.From
		e.queue.fills.uncount(f)
	}
	f.want.Shared = f.want.Shared || shared
	f.change(f.want)
}

// lowerForAsker makes a running fetch less urgent if the only node that wants it says so. The users of the fetch are then
// itself, that node's request, and its notice. A further one would be a newer request, which the notice is not about.
// The caller holds Engine.mu.
func (f *fetch) lowerForAsker(w teleplay.Want) {
	if w.Urgency > f.want.Urgency && w.Urgency < teleplay.Fill && f.cancel != nil && f.refs <= 3 && f.buffer.origin.wantedOnlyBy(w.Asker) {
		f.want.Urgency = w.Urgency
		f.change(f.want)
	}
}

// load calls the source until the chunk is complete. It gives up if the chunk is still incomplete
// after a call that returned an error or delivered no new part, or when ctx has ended. A fill
// waits for a busy node, unless a viewer needs its chunk.
func (f *fetch) load(ctx context.Context, s Source, w teleplay.Want) error {
	for {
		var err error
		before := f.buffer.Missing()
		w, changed := w.Now()
		if before != 0 && ctx.Err() == nil {
			f.buffer.origin.source.Store(true)
			err = s.Fetch(ctx, w, &f.buffer)
		}
		f.buffer.waitForCopies(ctx)
		switch {
		case f.buffer.complete():
			return nil
		case ctx.Err() == context.Canceled:
			return errDraining
		case errors.Is(err, context.DeadlineExceeded), ctx.Err() != nil:
			return errTimeout
		case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
			return errIncomplete // io.EOF must not reach the caller of a Reader, to whom it means the end of the range
		case w.Urgency == teleplay.Fill && nodeIsBusy(err):
			select {
			case <-time.After(busyRetry):
			case <-changed:
			case <-ctx.Done():
			}
		case err != nil:
			return fmt.Errorf("fetch chunk %v: %w", f.id, err)
		case f.buffer.Missing() == before:
			return errIncomplete
		}
	}
}

// finish records the result of a fetch that has ended, and starts queued fetches of other chunks.
// The fetch keeps its memory until the chunk is stored where it belongs.
func (e *Engine) finish(ctx context.Context, f *fetch, err error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.stats.Running--
	e.readAheads = slices.DeleteFunc(e.readAheads, func(o *fetch) bool { return o == f })
	if rest := e.setResult(f, err); rest != nil {
		e.dispatch()
		e.mu.Unlock()
		rest(ctx)
		e.mu.Lock()
	}
	e.release(f)
	e.dispatch()
}
