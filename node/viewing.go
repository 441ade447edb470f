package node

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// idleViewingTime is how long the position of a client in a file is remembered after its last
	// connection has ended. Players open a new connection for each seek, and some for every few
	// MiB.
	idleViewingTime = 10 * time.Second
	// If a client requests a new range that starts at most maxSkip chunks after its last position
	// in the file, read-ahead continues with the same window.
	maxSkip = 2
	// maxViewings is how many positions of one client in one file are remembered: for the picture,
	// for the index, and for the position before a seek. If a client downloads the file over more
	// parallel connections, the positions of the others are not remembered.
	maxViewings = 3
	// idleViewingShare limits the memory for clients that have no open connection to a file:
	// 1/idleViewingShare of the memory budget may be used for the chunks that are kept for their
	// return.
	idleViewingShare = 8
)

// viewingKey identifies a client and a file. A client can have several positions in a file, and all
// of them have the same viewingKey.
type viewingKey struct {
	client string
	post   posts.Key // the first one of the file
}

// viewing is the position of one client in one file, over several connections. Players do not tell
// which connections belong together. So a new range belongs to a viewing if it comes from the same
// client and starts near the position of the viewing. The reader of the new range continues with
// the read-ahead window of the client's previous reader. The viewing also keeps the current and the
// previous chunk in memory, because players step back a little when they continue.
//
// Engine.mu guards all fields.
type viewing struct {
	viewingKey
	windowState
	reader *Reader      // the latest reader of the client at this position, or nil if it is closed
	chunks [2]heldChunk // the chunk that the client reads now, and the previous one
	expiry *time.Timer
}

// heldChunk is a chunk that a viewing keeps in memory for its client, or the fetch that loads the
// chunk.
type heldChunk struct {
	chunk *teleplay.Chunk
	fetch *fetch
	teleplay.FileChunk
}

func (h heldChunk) get(id teleplay.ChunkID) *teleplay.Chunk {
	switch {
	case h.ID != id:
		return nil
	case h.fetch != nil && h.fetch.succeeded():
		return h.fetch.chunk
	}
	return h.chunk
}

// View does what Open does, for a client that plays the file. client must be the same for all
// connections of one player. If the range starts near the place where the client has stopped
// reading, the new Reader continues with the read-ahead window of the client's previous Reader.
func (e *Engine) View(client string, f teleplay.File, r teleplay.Range) *Reader {
	reader := e.Open(f, r)
	if client == "" || reader.err != nil || r.Length == 0 {
		return reader
	}
	key := viewingKey{client, f.Posts()[0].Key()}
	first := f.ChunkAt(r.Start)
	e.mu.Lock()
	defer e.mu.Unlock()
	list := e.viewings[key]
	for _, v := range slices.Backward(list) {
		if e.continues(v, first) {
			reader.window.windowState = v.windowState
			e.activate(v)
			v.reader, reader.viewing = reader, v
			return reader
		}
	}
	if len(list) >= maxViewings {
		i := slices.IndexFunc(list, func(v *viewing) bool { return v.reader == nil })
		if i < 0 {
			return reader
		}
		e.removeViewing(list[i])
	}
	reader.viewing = &viewing{viewingKey: key, reader: reader}
	e.viewings[key] = append(e.viewings[key], reader.viewing)
	return reader
}

// continues returns whether a new range of the file continues a viewing. The first chunk of the
// range must be close to the client's last position, or be one that the read-ahead window of the
// viewing is fetching.
func (e *Engine) continues(v *viewing, first teleplay.FileChunk) bool {
	ahead := first.Number - v.chunks[0].Number
	if v.chunks[0].ID.Message == 0 {
		return false // this viewing is new: its client has not read anything yet
	}
	return (ahead >= -1 && ahead <= maxSkip) || (ahead > 0 && ahead <= v.size && e.fetches[first.ID] != nil)
}

// recordPosition stores the current chunk and the read-ahead window of the reader in its viewing.
func (r *Reader) recordPosition(c teleplay.FileChunk) {
	v := r.viewing
	if v == nil {
		return
	}
	r.engine.mu.Lock()
	defer r.engine.mu.Unlock()
	if v.reader == nil { // a newer connection of the client had taken over this viewing, but is closed again
		r.engine.activate(v)
		v.reader = r
	}
	if v.reader != r {
		return // a newer connection of the client has taken over this viewing
	}
	if v.chunks[0].ID != c.ID {
		r.engine.extentReads.add(c.ID.Extent(), time.Now())
	}
	switch {
	case r.engine.windowShare() < 2:
		v.chunks[1] = heldChunk{} // the memory for the previous chunk is needed for read-ahead
	case v.chunks[0].ID != c.ID:
		v.chunks[1] = v.chunks[0]
	}
	v.chunks[0] = heldChunk{r.chunk, r.fetch, c}
	v.windowState = r.window.windowState
}

// keptChunk returns a complete chunk that the viewing of the reader has kept in memory, or nil.
func (r *Reader) keptChunk(id teleplay.ChunkID) *teleplay.Chunk {
	v := r.viewing
	if v == nil {
		return nil
	}
	r.engine.mu.Lock()
	defer r.engine.mu.Unlock()
	for _, h := range v.chunks {
		if ch := h.get(id); ch != nil {
			return ch
		}
	}
	return nil
}

// dropKeptChunks releases the chunks that are kept in memory for the reader's client. The client's
// position is still remembered.
func (r *Reader) dropKeptChunks() {
	v := r.viewing
	if v == nil {
		return
	}
	r.engine.mu.Lock()
	defer r.engine.mu.Unlock()
	if v.reader == r {
		for i := range v.chunks {
			v.chunks[i].chunk, v.chunks[i].fetch = nil, nil
		}
	}
}

// detach is called when a reader is closed. The client's position in the file is then remembered
// for idleViewingTime. The caller holds Engine.mu.
func (e *Engine) detach(r *Reader) {
	v := r.viewing
	if v == nil || v.reader != r {
		return
	}
	v.reader = nil
	v.windowState = r.window.windowState
	e.idleViewings = append(e.idleViewings, v)
	if int64(len(e.idleViewings)*len(v.chunks)) > max(2, e.memoryBudget/teleplay.ChunkSize/idleViewingShare) {
		e.removeViewing(e.idleViewings[0])
	}
	v.expiry = time.AfterFunc(idleViewingTime, func() {
		e.mu.Lock()
		defer e.mu.Unlock()
		if v.reader == nil {
			e.removeViewing(v)
		}
	})
}

// activate removes a viewing from idleViewings, and stops the timer that would make this node
// forget it.
func (e *Engine) activate(v *viewing) {
	if i := slices.Index(e.idleViewings, v); i >= 0 {
		e.idleViewings = slices.Delete(e.idleViewings, i, i+1)
	}
	if v.expiry != nil {
		v.expiry.Stop()
		v.expiry = nil
	}
}

// removeViewing forgets a position of a client at which no reader is open. Closed readers may still
// refer to the viewing.
func (e *Engine) removeViewing(v *viewing) {
	e.activate(v)
	v.chunks = [2]heldChunk{}
	list := e.viewings[v.viewingKey]
	if i := slices.Index(list, v); i >= 0 {
		list = slices.Delete(list, i, i+1)
	}
	if len(list) == 0 {
		delete(e.viewings, v.viewingKey)
		return
	}
	e.viewings[v.viewingKey] = list
}
