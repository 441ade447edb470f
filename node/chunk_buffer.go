package node

import (
	"context"
	"math/bits"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// chunkBuffer receives the parts of one chunk, in any order. Readers can already read the parts
// that have arrived. The complete chunk uses the same memory.
type chunkBuffer struct {
	sized     sync.Once
	id        teleplay.ChunkID
	size      int
	allocated sync.Once
	spare     spareBuffer
	bytes     []byte
	sums      []byte

	// claimed and arrived are sets of parts: bit i stands for part i. Put first sets the bit of a
	// part in claimed, so that each part is copied only once. After copying, Put sets the bit in
	// arrived, and then readers may read the part.
	claimed, arrived atomic.Uint64

	origin chunkOrigin
	// telegramErr says why Telegram has not delivered the chunk, if other nodes may still deliver it.
	telegramErr atomic.Pointer[error]
	// timedOut is true if the first download of the chunk has timed out, while other nodes may still deliver it.
	timedOut atomic.Bool
	// arrivals counts the calls of Put, together with those for all other chunks that this node downloads; nil = nobody counts.
	arrivals atomic.Pointer[atomic.Int64]
	// peerProgress is when the node that downloads the chunk has last got bytes from Telegram, of any chunk; nil = never.
	peerProgress atomic.Pointer[time.Time]

	mu      sync.Mutex
	arrival chan struct{}
}

// setSize sets the id and the size of the chunk. Only the first call has an effect.
func (c *chunkBuffer) setSize(id teleplay.ChunkID, size int) {
	c.sized.Do(func() { c.id, c.size = id, size })
}

// allocate allocates the memory for the bytes and checksums of the chunk. Only the first call has
// an effect.
func (c *chunkBuffer) allocate() {
	c.allocated.Do(func() { c.bytes, c.sums = c.spare.take(c.size), make([]byte, teleplay.Parts(c.size)*sum.Size) })
}

// PeerDownloads is called when another node answers that it must download the chunk first.
func (c *chunkBuffer) PeerDownloads() { c.origin.peerDownloads.Store(true) }

// PeerProgresses is called when that node reports that bytes arrive on its line.
func (c *chunkBuffer) PeerProgresses() { c.peerProgress.Store(new(time.Now())) }

// useTelegram is called before this node asks Telegram for the chunk.
func (c *chunkBuffer) useTelegram(arrivals *atomic.Int64) {
	c.arrivals.Store(arrivals)
	c.origin.telegram.Store(true)
	c.telegramErr.Store(nil)
}

// telegramFailed records that Telegram has not delivered the chunk, while this node still asks
// other nodes for it. Nodes that have requested the chunk from this node learn that at once.
// Otherwise two nodes that cannot use Telegram could wait for each other.
func (c *chunkBuffer) telegramFailed(err error) {
	if err == nil {
		err = errIncomplete
	}
	c.telegramErr.Store(&err)
	c.notify()
}

// partSet returns the set of the first n parts of a chunk, with one bit for each part. n may be 64.
func partSet(n int) uint64 { return 1<<n - 1 }

func (c *chunkBuffer) allParts() uint64 { return partSet(teleplay.Parts(c.size)) }

// Missing returns the set of the chunk's parts that Put still accepts: bit i stands for part i.
func (c *chunkBuffer) Missing() uint64 { return c.allParts() &^ c.claimed.Load() }

// Put copies those parts in b that the buffer still lacks, and calculates their checksums. The
// parameter part is the number of the first part in b. If b reaches beyond the end of the chunk,
// Put ignores all of b. If b ends in the middle of a part, Put ignores that part.
func (c *chunkBuffer) Put(part int, b []byte) {
	if arrivals := c.arrivals.Load(); arrivals != nil {
		arrivals.Add(1)
	}
	c.PutProven(part, b, nil)
}

// PutProven does what Put does, but the caller passes the checksums of the parts, so that they need
// not be calculated again.
func (c *chunkBuffer) PutProven(part int, b, sums []byte) {
	n := teleplay.Parts(c.size)
	if part < 0 || part >= n {
		return
	}
	count := len(b) / teleplay.PartSize
	switch rest := c.size - part*teleplay.PartSize; {
	case len(b) > rest:
		return
	case len(b) == rest:
		count = n - part
	}
	run := partSet(count) << part
	added := run &^ c.claimed.Or(run)
	if added == 0 {
		return
	}
	c.allocate()
	for m := added; m != 0; m &= m - 1 {
		i := bits.TrailingZeros64(m)
		at, end := i*teleplay.PartSize, min((i+1)*teleplay.PartSize, len(c.bytes))
		copy(c.bytes[at:end], b[(i-part)*teleplay.PartSize:])
		if sums == nil {
			sum.Put(c.sums, c.id, i, c.bytes[at:end])
		} else {
			copy(c.sums[i*sum.Size:(i+1)*sum.Size], sums[(i-part)*sum.Size:])
		}
	}
	c.arrived.Or(added)
	c.notify()
}

// notify wakes all goroutines that wait for more parts of the chunk.
func (c *chunkBuffer) notify() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.arrival != nil {
		close(c.arrival)
		c.arrival = nil
	}
}

// ignoreRest makes the buffer ignore all parts of the chunk that arrive later.
func (c *chunkBuffer) ignoreRest() { c.claimed.Store(^uint64(0)) }

// readable returns the bytes of the chunk between the offsets from and to, but only up to the first
// part that has not arrived. If the byte at the offset from has not arrived, readable returns nil.
// The returned bytes never change.
func (c *chunkBuffer) readable(from, to int) []byte {
	part := from / teleplay.PartSize
	n := bits.TrailingZeros64(^(c.arrived.Load() >> part))
	if n == 0 {
		return nil
	}
	return c.bytes[from:min((part+n)*teleplay.PartSize, to)]
}

// complete returns whether all parts of the chunk have arrived. It must not be called before
// setSize.
func (c *chunkBuffer) complete() bool { return c.arrived.Load() == c.allParts() }

// waitForCopies returns when no other goroutine is copying the last missing parts of the chunk any
// more, or when ctx ends. A disk read that has timed out may still copy parts.
func (c *chunkBuffer) waitForCopies(ctx context.Context) {
	for c.Missing() == 0 {
		arrival := c.changed()
		if c.complete() {
			return
		}
		select {
		case <-arrival:
		case <-ctx.Done():
			return
		}
	}
}

// changed returns a channel that is closed when more parts of the chunk arrive, when Telegram
// fails, or when the fetch ends. The caller must get this channel before it checks which parts have
// arrived. Otherwise it would miss parts that arrive in between.
func (c *chunkBuffer) changed() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.arrival == nil {
		c.arrival = make(chan struct{})
	}
	return c.arrival
}

// spareBuffer holds memory for one chunk that was allocated in advance. The kernel may need as long
// to provide a new MiB as a node nearby needs for its whole answer. A nil spareBuffer is always
// empty.
type spareBuffer chan []byte

// take returns zeroed memory for a chunk of size bytes.
func (s spareBuffer) take(size int) []byte {
	if size == teleplay.ChunkSize {
		select {
		case b := <-s:
			return b
		default:
		}
	}
	return make([]byte, size)
}

// refill allocates memory for the next chunk if the spareBuffer is empty.
func (s spareBuffer) refill() {
	if len(s) == cap(s) {
		return
	}
	b := make([]byte, teleplay.ChunkSize)
	for i := 0; i < len(b); i += os.Getpagesize() {
		b[i] = 0 // write to each page of the memory, because the kernel provides a page only then
	}
	select {
	case s <- b:
	default:
	}
}
