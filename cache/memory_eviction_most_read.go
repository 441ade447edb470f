package cache

import (
	"sync"
	"sync/atomic"

	"github.com/dgraph-io/ristretto/v2"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// popularShare limits how many chunks count as popular: their total size is at most this many
	// percent of the memory for normal chunks.
	popularShare = 25
	// countersPerChunk is how many read counters ristretto gets for each chunk that fits into the
	// memory cache, as ristretto's authors recommend.
	countersPerChunk = 10
	// readBuffer is how many reads are collected before ristretto counts them. It is small so that
	// few reads get lost. Reads that wait to be counted are in a sync.Pool, which the garbage
	// collector empties. In a test with 2,000 reads, ristretto counted 448 with a readBuffer of 64,
	// and 1,896 with 8.
	readBuffer = 8
)

// popularChunks asks ristretto which chunks are read most often. ristretto stores only the keys of
// the chunks. Under load it may drop a key. Then the chunk does not count as popular.
type popularChunks struct {
	maxBytes int64
	lfu      *ristretto.Cache[uint64, struct{}]
	set      func(key uint64, _ struct{}, cost int64) bool // ristretto's method Set, which tests replace

	mu sync.RWMutex // close needs the write lock, because ristretto panics when it is used during its Close

	offered, dropped atomic.Int64
}

func openPopularChunks(memory int64) *popularChunks {
	max := memory * popularShare / 100
	policy, err := ristretto.NewCache(&ristretto.Config[uint64, struct{}]{
		NumCounters:        countersPerChunk * (1 + memory/teleplay.ChunkSize),
		MaxCost:            1 + max, // ristretto rejects a maximum cost of 0
		BufferItems:        readBuffer,
		IgnoreInternalCost: true, // the cost of a chunk is its size, without the memory that ristretto itself needs for it
	})
	if err != nil {
		panic(err) // ristretto.NewCache fails only if an option is not positive
	}
	return &popularChunks{maxBytes: max, lfu: policy, set: policy.Set}
}

// countRead tells ristretto that a chunk was read once.
func (p *popularChunks) countRead(key uint64) {
	p.mu.RLock()
	defer p.mu.RUnlock()
	p.lfu.Get(key)
}

// propose gives a chunk to ristretto, which later decides whether the chunk is popular.
func (p *popularChunks) propose(key uint64, size int64) {
	p.mu.RLock()
	defer p.mu.RUnlock()
	p.offered.Add(1)
	if !p.set(key, struct{}{}, size) {
		p.dropped.Add(1)
	}
}

// isPopular returns whether ristretto has accepted the chunk as popular. The call does not count as
// a read of the chunk.
func (p *popularChunks) isPopular(key uint64) bool {
	p.mu.RLock()
	defer p.mu.RUnlock()
	_, ok := p.lfu.GetTTL(key)
	return ok
}

// wait returns when ristretto has decided on all proposed chunks.
func (p *popularChunks) wait() {
	p.mu.RLock()
	defer p.mu.RUnlock()
	p.lfu.Wait()
}

func (p *popularChunks) close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.lfu.Close()
}
