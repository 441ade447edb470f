package node

import (
	"cmp"
	"time"

	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// TakeSupply returns where the bytes have come from that were read since the last call, and what the Reader waits for
// now. Any goroutine may call it.
func (r *Reader) TakeSupply() playing.Supply {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := playing.Supply{Sent: r.sources, Waits: r.failure, Failed: r.failure != ""}
	if !r.start.At.IsZero() {
		s.Start = new(r.start)
	}
	r.sources, r.start = playing.Sources{}, playing.Start{}
	switch pos := r.Position(); {
	case s.Failed, pos == r.span.End():
	case r.check != nil:
		select {
		case <-r.check.Done():
		default:
			s.Waits = playing.Disk
		}
	case r.fetch != nil:
		if part := (pos - r.file.ChunkAt(pos).Start) / teleplay.PartSize; r.fetch.buffer.arrived.Load()>>part&1 == 0 {
			s.Waits = r.fetch.buffer.supplier()
		}
	}
	return s
}

// supplier returns where the chunk comes from. A fetch in the queue waits for other downloads, and so for Telegram.
func (c *chunkBuffer) supplier() playing.Cause {
	switch o := &c.origin; {
	case o.disk.Load() && !o.source.Load():
		return playing.Disk
	case o.peers.Load() && !o.peerDownloads.Load() && (!o.telegram.Load() || c.telegramErr.Load() != nil):
		return playing.OtherNode
	}
	return playing.Telegram
}

// countSource counts n bytes of the current chunk. The caller holds Reader.mu.
func (r *Reader) countSource(id teleplay.ChunkID, n int) {
	var from playing.Cause
	if r.fetched == id {
		from = r.supplier
	} else if r.check != nil {
		from = playing.Disk
	}
	r.sources.Count(from, int64(n))
	if r.sent.Load() == int64(n) {
		r.start = playing.Start{Offset: r.span.Start, From: from, At: time.Now()}
	}
	r.failure = ""
}

// noteFailure records why the next bytes have not arrived from f.
func (r *Reader) noteFailure(f *fetch, err error) {
	asked := f.buffer.supplier()
	if f.failed() && f.buffer.origin.downloaded() { // other nodes were only the last hope
		asked = playing.Telegram
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failure = cmp.Or(playing.CauseOf(err, asked), r.failure)
}
