package node

import (
	"context"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// setResult stores the result of a fetch and wakes all readers that wait. After an error, the next
// reader of the chunk starts a new fetch. rest is the result of cacheChunk.
func (e *Engine) setResult(f *fetch, err error) (rest func(context.Context)) {
	if err != nil {
		f.err = err
		f.buffer.ignoreRest()
		if e.fetches[f.id] == f { // a fetch that was cancelled because nobody needed the chunk does not count as failed
			delete(e.fetches, f.id)
			e.stats.Failed++
		}
		e.noteMissing(f.id, err)
		e.log.Debug("fetching a chunk failed", slog.Any("chunk", f.id), slog.Any("err", err))
	} else {
		f.chunk = &teleplay.Chunk{ID: f.id, Bytes: f.buffer.bytes, Sums: f.buffer.sums}
		rest = e.cacheChunk(f)
		e.stats.Loaded++
	}
	close(f.done)
	f.buffer.notify()
	return rest
}

// cacheChunk puts the complete chunk of a fetch into this node's caches, with these exceptions:
//
//   - Only fills have wanted it. The node that fills stores it on its disk.
//   - It came from another node that stores it and is not slow, and this node had not fetched it in
//     this way in the last minutes.
//   - This node has downloaded it for an owner that cannot. It goes to the owner's disk.
//
// The caller holds Engine.mu. If rest is not nil, the caller must call it without the lock.
func (e *Engine) cacheChunk(f *fetch) (rest func(context.Context)) {
	origin := &f.buffer.origin
	if f.onlyFill {
		f.notCached = origin.onlyFromPeer()
		switch {
		case e.closed:
		case f.ownFill && f.refs == 1:
			return func(ctx context.Context) { e.storeAbandoned(ctx, f.chunk) }
		case !f.ownFill && origin.downloaded():
			e.queue.fills.keepRecent(e, f)
		}
		return nil
	}
	if f.notCached = origin.onlyFromPeer() && !e.peerChunks.add(f.id, time.Now()); f.notCached {
		return nil
	}
	if owner := origin.owner.Load(); owner != nil && !f.ownFill && e.offering < max(1, backgroundChunks(e.memoryBudget)) {
		e.cache.Put(f.chunk, f.wasRead)
		e.offering++
		return func(ctx context.Context) { e.sendToOwner(ctx, owner, f.chunk) }
	}
	e.store(f.chunk, f.wasRead)
	return nil
}

// store puts a chunk into the memory cache and, if there is one, into the disk cache.
func (e *Engine) store(ch *teleplay.Chunk, read bool) {
	e.cache.Put(ch, read)
	if e.disk != nil {
		e.disk.Put(ch)
	}
}
