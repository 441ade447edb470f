package peer

import (
	"encoding/binary"
	"errors"
	"io"
	"math/bits"
	"time"

	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// While a node waits for parts of the requested chunks, it sends a heartbeat every
	// heartbeatInterval. Only a failed write tells it that the other node has left, and until then the chunks
	// compete with those of the player's new position. Fills compete with nobody, and can wait for minutes.
	heartbeatInterval, fillHeartbeatInterval = 50 * time.Millisecond, 250 * time.Millisecond
	// progressAfter is how long a response waits before it reports progress. On a fast line it has its chunk by then. If
	// the link to the other node is slow, an earlier report would arrive late, and keep that node from asking Telegram.
	progressAfter = 400 * time.Millisecond
	// firstPartPause is the delay between the part that a player waits for and the rest of the
	// chunk. Without the pause, the rest would delay the first part.
	firstPartPause = 100 * time.Microsecond
)

// responseBody is the body of the response to a request for chunks. It comes from a pool, and Close
// returns it there.
type responseBody struct {
	wire      *Wire
	requester [32]byte // fingerprint of the key of the node that sent the request
	urgency   teleplay.Urgency
	spare     bool // whether the request has one of the places of maxSpares
	began     time.Time
	deadline  time.Time
	firstSlot int  // index in the extent of the chunk that is sent first
	urgent    bool // whether a player waits and no part of a chunk has been sent yet
	chunks    [extentChunks]responseChunk

	heartbeatAt time.Time // when the next heartbeat is due
	progress    int64     // PendingChunk.Progress at the last heartbeat

	out     io.Writer
	written int64
	buffer  [frameHeaderSize + teleplay.PartsPerChunk*sum.Size + doneSize + errorSize + maxCodeLength]byte
}

// responseChunk is one chunk of the extent in a response to another node.
type responseChunk struct {
	wanted    bool            // whether the other node has requested this chunk; a request can leave out chunks of the extent
	firstPart int             // index in the chunk of the part that is sent first
	chunk     *teleplay.Chunk // the complete chunk, or the memory into which it is being loaded
	loading   PendingChunk    // the chunk while it is being loaded, otherwise nil
	err       error
	sentParts uint64 // bit i is set if part i of the chunk was sent to the other node
	done      bool   // whether the whole chunk, or an error instead, has been sent
}

// load gets all requested chunks from the function share, beginning with the chunk that is sent
// first. all has what the Wants of these chunks have in common. load returns an error if none of
// them is available.
func (r *responseBody) load(q chunkQuery, all teleplay.Want, share func(teleplay.Want) (*teleplay.Chunk, PendingChunk, error)) error {
	var from int
	r.firstSlot, from = q.start()
	sizes := q.sizes()
	available, err := false, error(nil)
	for i := range extentChunks {
		slot := (r.firstSlot + i) % extentChunks
		c := &r.chunks[slot]
		if c.wanted = sizes[slot] != 0; !c.wanted {
			continue
		}
		w := all
		w.ID, w.Size = q.chunk(slot), sizes[slot]
		if i == 0 {
			w.From, c.firstPart = from, from/teleplay.PartSize
		}
		c.chunk, c.loading, c.err = share(w)
		if c.loading != nil {
			c.chunk = c.loading.Chunk()
		}
		if c.err == nil && (c.chunk == nil || len(c.chunk.Bytes) != w.Size || len(c.chunk.Sums) != teleplay.Parts(w.Size)*sum.Size) {
			c.release()
			c.err = errMismatch
		}
		if c.err == nil {
			available = true
		} else if err == nil {
			err = c.err
		}
	}
	if available {
		return nil
	}
	return err
}

var errMismatch = teleplay.Fail(teleplay.ErrNotFound, "unfit", "The chunk on this node has another size than requested, or no checksums.")

// contentLength returns the length of the response body. It returns false if a requested chunk is
// still being loaded or is missing.
func (r *responseBody) contentLength() (length int, ok bool) {
	for i := range r.chunks {
		c := &r.chunks[i]
		if !c.wanted {
			continue
		}
		if c.err != nil || c.loading != nil {
			return 0, false
		}
		length += frameHeaderSize + len(c.chunk.Sums) + len(c.chunk.Bytes) + frameHeaderSize + doneSize
		if c.firstPart > 0 {
			length += frameHeaderSize // add a second frame header, because the parts of this chunk are sent in two frames
		}
	}
	return length, true
}

// cached returns the chunks of the extent that are not being downloaded: bit i stands for chunk i.
func (r *responseBody) cached() (set int) {
	for slot := range r.chunks {
		if loading := r.chunks[slot].loading; loading == nil || loading.Cached() {
			set |= 1 << slot
		}
	}
	return set
}

// WriteTo sends the parts of the requested chunks that are available, and then the others as they
// arrive. It never copies their bytes.
func (r *responseBody) WriteTo(out io.Writer) (int64, error) {
	r.out = out
	r.nextHeartbeat()
	for {
		var more [extentChunks]<-chan struct{}
		unfinished := false
		for i := range extentChunks {
			slot := (r.firstSlot + i) % extentChunks
			if c := &r.chunks[slot]; c.wanted && !c.done {
				var err error
				if more[slot], err = r.sendChunk(slot, c); err != nil {
					return r.written, err
				}
				unfinished = unfinished || !c.done
			}
		}
		if !unfinished {
			return r.written, nil
		}
		if err := r.waitForParts(more); err != nil {
			return r.written, err
		}
	}
}

// waitForParts waits until new parts of the requested chunks arrive or the deadline of the request
// has passed. It sends heartbeats meanwhile.
func (r *responseBody) waitForParts(more [extentChunks]<-chan struct{}) error {
	for {
		timer := time.NewTimer(min(time.Until(r.heartbeatAt), time.Until(r.deadline)))
		select {
		case <-more[0]:
		case <-more[1]:
		case <-more[2]:
		case <-more[3]:
		case <-timer.C:
			if time.Until(r.deadline) <= 0 {
				r.timeOut()
				return nil
			}
			if err := r.write(r.nextHeartbeat().append(r.buffer[:0])); err != nil {
				return err
			}
			continue
		}
		timer.Stop()
		return nil
	}
}

// nextHeartbeat returns the heartbeat to send now, and sets the time of the one after it.
func (r *responseBody) nextHeartbeat() frame {
	before, interval := r.progress, heartbeatInterval
	if r.urgency == teleplay.Fill {
		interval = fillHeartbeatInterval
	}
	for i := range r.chunks {
		if loading := r.chunks[i].loading; loading != nil {
			r.progress, r.heartbeatAt = loading.Progress(), time.Now().Add(interval)
		}
	}
	if r.progress != before && time.Since(r.began) >= progressAfter {
		return frame{kind: frameProgress}
	}
	return frame{kind: frameHeartbeat}
}

// timeOut marks all unfinished chunks of the response as failed, because the deadline of the
// request has passed.
func (r *responseBody) timeOut() {
	for i := range r.chunks {
		if c := &r.chunks[i]; c.wanted && !c.done {
			c.release()
			c.err = errTimeout
		}
	}
}

// sendChunk sends the parts of a chunk that have arrived and were not sent yet. After the last part
// it sends the chunk's checksum, or after a failure the error. While parts are missing it returns a
// channel that is closed when more parts may have arrived.
func (r *responseBody) sendChunk(slot int, c *responseChunk) (more <-chan struct{}, err error) {
	var all, arrived uint64
	switch {
	case c.err != nil:
	case c.loading != nil:
		all = allParts(c.chunk)
		arrived, more, c.err = c.loading.Arrived()
	default:
		all = allParts(c.chunk)
		arrived = all
	}
	for arrived&^c.sentParts != 0 {
		part, parts := nextRun(arrived&^c.sentParts, c.firstPart)
		c.sentParts |= (1<<parts - 1) << part
		if err := r.sendParts(slot, c.chunk, part, parts); err != nil {
			return nil, err
		}
	}
	switch {
	case c.err != nil:
		code, reason, retry := encodeError(c.err)
		reason = reason[:min(len(reason), maxCodeLength)]
		b := frame{kind: frameError, slot: byte(slot), length: uint32(errorSize + len(reason))}.append(r.buffer[:0])
		b = binary.BigEndian.AppendUint16(b, uint16(code))
		b = binary.BigEndian.AppendUint32(b, uint32(retry.Milliseconds()))
		err = r.write(append(b, reason...))
	case c.sentParts == all:
		b := frame{kind: frameDone, slot: byte(slot), length: doneSize}.append(r.buffer[:0])
		b = binary.BigEndian.AppendUint64(b, sum.Chunk(c.chunk.ID, len(c.chunk.Bytes), c.chunk.Sums))
		err = r.write(binary.BigEndian.AppendUint32(b, uint32(len(c.chunk.Bytes))))
	default:
		return more, nil
	}
	c.done = true
	c.release()
	c.chunk = nil // a slow receiver must not keep chunks in memory that were already sent
	return nil, err
}

// allParts returns the set of all parts of a chunk: bit i stands for part i.
func allParts(ch *teleplay.Chunk) uint64 { return 1<<teleplay.Parts(len(ch.Bytes)) - 1 }

// nextRun returns the number of the first part in a set of parts, and how many consecutive parts of
// the set follow from there. It first looks at the parts with the number first or a higher one, and
// then at the others.
func nextRun(set uint64, first int) (part, parts int) {
	if tail := set >> first << first; tail != 0 {
		set = tail
	}
	part = bits.TrailingZeros64(set)
	return part, bits.TrailingZeros64(^(set >> part))
}

// sendParts sends consecutive parts of a chunk with their checksums to the other node.
func (r *responseBody) sendParts(slot int, ch *teleplay.Chunk, part, parts int) error {
	end := part + parts
	bytes := ch.Bytes[part*teleplay.PartSize : min(end*teleplay.PartSize, len(ch.Bytes))]
	sums := ch.Sums[part*sum.Size : end*sum.Size]
	f := frame{frameParts, byte(slot), byte(part), byte(parts), uint32(len(sums) + len(bytes))}
	if err := r.write(append(f.append(r.buffer[:0]), sums...)); err != nil {
		return err
	}
	if r.urgent && parts > 1 {
		if err := r.write(bytes[:teleplay.PartSize]); err != nil {
			return err
		}
		<-time.After(firstPartPause)
		bytes = bytes[teleplay.PartSize:]
	}
	r.urgent = false
	return r.write(bytes)
}

func (r *responseBody) write(b []byte) error {
	n, err := r.out.Write(b)
	r.written += int64(n)
	return err
}

// release stops waiting for the parts of a chunk that is still being loaded.
func (c *responseChunk) release() {
	if c.loading != nil {
		c.loading.Leave()
		c.loading = nil
	}
}

// fasthttp requires the method Read but never calls it, because it uses WriteTo. Read would have to
// copy all bytes.
func (r *responseBody) Read([]byte) (int, error) { return 0, errors.ErrUnsupported }

// SupportsBodyWriteTo makes fasthttp use WriteTo.
func (r *responseBody) SupportsBodyWriteTo() bool { return true }

// Close releases all chunks of the response, whether they were sent or not, and returns the
// responseBody to its pool.
func (r *responseBody) Close() error {
	for i := range r.chunks {
		r.chunks[i].release()
	}
	w := r.wire
	if r.spare {
		w.limiter.releaseSpare()
	} else {
		w.limiter.release(r.requester, r.urgency)
	}
	r.wire, r.out, r.written, r.chunks = nil, nil, 0, [extentChunks]responseChunk{}
	w.bodies.Put(r)
	return nil
}
