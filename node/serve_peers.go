package node

import "github.com/teleplay/teleplay/internal/teleplay"

// errNotHere is the answer to another node that asked for a chunk only if this node already had it
// or was fetching it.
var errNotHere = teleplay.Fail(teleplay.ErrNotFound, "here", "This node does not have that chunk.")

// ChunkForPeer returns a chunk that another node wants. If the chunk is not in memory, ChunkForPeer fetches it
// and returns a PendingChunk, from which the other node gets the parts as they arrive. The fetch
// does not wait until a third node has fetched the chunk: otherwise two nodes that disagree about
// which node must store a chunk could wait for each other. If w.Peek is set and the chunk is
// neither cached nor being downloaded, ChunkForPeer returns ErrNotFound with the code "here".
func (e *Engine) ChunkForPeer(w teleplay.Want) (*teleplay.Chunk, *PendingChunk, error) {
	w.Shared = true
	if c, ok := e.source.(peerSource); ok && c.refusesFill(w) {
		return nil, nil, errTooManyFills
	}
	if w.Last {
		if ch := readSlowDisk(e.disk, w); ch != nil {
			return ch, nil, nil
		}
	}
	f, ch, err := e.joinWant(w)
	switch {
	case err != nil:
		return nil, nil, err
	case ch != nil && len(ch.Bytes) != w.Size:
		return nil, nil, sizeMismatch(w.ID, w.Size)
	case ch != nil:
		return ch, nil, nil
	case f.size != w.Size:
		e.leaveAs(f, w.Urgency)
		return nil, nil, sizeMismatch(w.ID, w.Size)
	}
	if err := e.reserve(f); err != nil {
		e.leaveAs(f, w.Urgency)
		return nil, nil, err
	}
	f.buffer.setSize(f.id, f.size)
	return nil, &PendingChunk{e, f, w.Urgency}, nil
}

// peerSource is a Source that asks other nodes: a ClusterSource, or a type that embeds it.
type peerSource interface {
	refusesFill(teleplay.Want) bool
	countArrivals() int64
}

// mayWaitForPeers returns whether a fetch waits for another node, or has not chosen its source yet.
// The caller holds Engine.mu.
func (f *fetch) mayWaitForPeers(s Source) bool {
	_, inCluster := s.(peerSource)
	return f.queued != nil || (!f.isDone() && (f.buffer.origin.waitsForPeers() || (inCluster && !f.buffer.origin.telegram.Load())))
}

// PendingChunk is the fetch of a chunk that another node wants.
type PendingChunk struct {
	engine  *Engine
	fetch   *fetch
	urgency teleplay.Urgency
}

// Arrived returns which parts of the chunk can be read: bit i of parts stands for part i. more is
// closed when more parts arrive, when Telegram fails, or when the fetch ends. err says why the
// fetch has failed, or why Telegram has failed while this node still asks other nodes.
func (l *PendingChunk) Arrived() (parts uint64, more <-chan struct{}, err error) {
	more = l.fetch.buffer.changed()
	if l.fetch.failed() {
		err = l.fetch.err
	} else if refused := l.fetch.buffer.telegramErr.Load(); refused != nil && !l.fetch.buffer.complete() {
		err = *refused
	}
	return l.fetch.buffer.arrived.Load(), more, err
}

// Chunk returns the chunk with the memory for all its bytes and checksums. The caller may only read
// the parts that Arrived has returned.
func (l *PendingChunk) Chunk() *teleplay.Chunk {
	f := &l.fetch.buffer
	f.allocate()
	return &teleplay.Chunk{ID: f.id, Bytes: f.bytes, Sums: f.sums}
}

// Cached returns whether this node has the chunk already, in memory or on its disk.
func (l *PendingChunk) Cached() bool { return l.fetch.succeeded() || l.engine.onDisk(l.fetch.id) }

// Progress returns a number that grows whenever Telegram sends this node parts of any chunk.
func (l *PendingChunk) Progress() int64 {
	if c, ok := l.engine.source.(peerSource); ok {
		return c.countArrivals()
	}
	return 0
}

// Leave tells the engine that the other node does not need the chunk any more. The caller must call
// it once. A fetch that has already requested data usually continues.
func (l *PendingChunk) Leave() { l.engine.leaveAs(l.fetch, l.urgency) }

// has returns whether a chunk is in memory, on the disk or being fetched.
func (e *Engine) has(id teleplay.ChunkID) bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	_, here := e.cache.Peek(id)
	return here || e.fetches[id] != nil || e.onDisk(id)
}

// onDisk returns whether the disk cache has a chunk and can be read now.
func (e *Engine) onDisk(id teleplay.ChunkID) bool { return e.disk != nil && e.disk.Has(id) }

// Holds returns for each extent whether any of its chunks is in this node's caches or being
// fetched.
func (e *Engine) Holds(extents []teleplay.ChunkID) []bool {
	list := make([]bool, len(extents))
	for i, id := range extents {
		for range teleplay.ExtentChunks {
			list[i] = list[i] || e.has(id)
			id.Index++
		}
	}
	return list
}
