package nodetest_test

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"math/bits"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/cache/sum"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// roundTrip is the time between a request to the simulated Telegram and the start of the
	// answer. A random time of up to roundTripJitter is added.
	roundTrip, roundTripJitter = 20 * time.Millisecond, 20 * time.Millisecond
	// queueDelay is how much later the simulated Telegram sends a chunk for which delayFirst was
	// called.
	queueDelay = 400 * time.Millisecond
	// telegramRate is the total bandwidth of a node's two bots in bytes per second.
	telegramRate = 2 * 25e6
	// partsPerPut is how many parts of a chunk arrive from Telegram at once.
	partsPerPut = 8
	// outageTime is how long a download without a connection to Telegram takes to fail.
	outageTime = 10 * time.Second
)

var errNoAnswer = teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", "Telegram does not answer.")

// telegram simulates Telegram with a limited bandwidth. It refuses requests of bots that it has
// told to wait, and counts the fetches of each chunk.
type telegram struct {
	seed    uint64
	cutOff  atomic.Bool // whether the internet has failed, so that no request gets an answer
	silent  atomic.Bool // like cutOff, but the nodes have not noticed it yet
	deleted atomic.Bool // whether all posts are deleted

	mu      sync.Mutex
	delayed map[teleplay.ChunkID]bool
	fetched map[teleplay.ChunkID]int // for each chunk, the number of fetches that have delivered at least one part
	bytes   int64                    // number of bytes that the simulated Telegram has sent
	all     []*bots
}

func newTelegram(seed uint64) *telegram {
	return &telegram{seed: seed, delayed: map[teleplay.ChunkID]bool{}, fetched: map[teleplay.ChunkID]int{}}
}

// fetchCounts returns for each chunk how many fetches from the simulated Telegram have delivered at
// least one part of it.
func (t *telegram) fetchCounts() map[teleplay.ChunkID]int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return maps.Clone(t.fetched)
}

// sent returns how many bytes the simulated Telegram has sent to all nodes.
func (t *telegram) sent() int64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.bytes
}

// delayFirst makes the simulated Telegram delay its next answer to a request for this chunk.
func (t *telegram) delayFirst(id teleplay.ChunkID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.delayed[id] = true
}

func (t *telegram) takeDelay(id teleplay.ChunkID) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	delayed := t.delayed[id]
	delete(t.delayed, id)
	return delayed
}

func (t *telegram) count(id teleplay.ChunkID, bytes int, first bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.bytes += int64(bytes)
	if first {
		t.fetched[id]++
	}
}

// bots simulates all bots of one run of a node.
type bots struct {
	telegram *telegram
	node     int
	outside  atomic.Bool // whether the bots are not in the channel of the posts with tags

	mu   sync.Mutex
	rand *rand.Rand
	// idleAt is when the connections of the bots will have transferred everything that was
	// requested.
	idleAt   time.Time
	floodEnd time.Time // until this time Telegram tells all bots of the node to wait
	// errorRate is the probability that a request to Telegram delivers only some parts of the chunk
	// and then an error.
	errorRate float64
	requests  map[teleplay.ChunkID]int
	// For each chunk, failures has the number of requests that Telegram refused or answered only in
	// part.
	failures map[teleplay.ChunkID]int
}

func (t *telegram) bots(node int) *bots {
	t.mu.Lock()
	defer t.mu.Unlock()
	b := &bots{
		telegram: t, node: node, rand: rand.New(rand.NewPCG(t.seed, uint64(node)<<32)),
		requests: map[teleplay.ChunkID]int{}, failures: map[teleplay.ChunkID]int{},
	}
	for _, old := range t.all {
		if old.node == node { // after a node's restart, Telegram still knows which bots must wait
			old.mu.Lock()
			b.floodEnd = old.floodEnd
			old.mu.Unlock()
		}
	}
	t.all = append(t.all, b)
	return b
}

func (b *bots) flood(d time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.floodEnd = time.Now().Add(d)
}

func (b *bots) flooded() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return time.Now().Before(b.floodEnd)
}

// hasErrors returns whether requests of these bots to Telegram may fail now.
func (b *bots) hasErrors() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return time.Now().Before(b.floodEnd) || b.errorRate > 0
}

func (b *bots) setErrorRate(p float64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.errorRate = p
}

func (b *bots) asked(id teleplay.ChunkID) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.requests[id] > 0
}

// fetchCounts returns how often these bots have fetched each chunk from Telegram, without failed
// requests.
func (b *bots) fetchCounts() map[teleplay.ChunkID]int {
	b.mu.Lock()
	defer b.mu.Unlock()
	m := maps.Clone(b.requests)
	for id, n := range b.failures {
		m[id] -= n
	}
	return m
}

// request starts a request for a chunk to the simulated Telegram. It returns the time until the
// answer starts, and whether the answer will be incomplete. It returns an error if Telegram has
// told the bots to wait.
func (b *bots) request(id teleplay.ChunkID) (wait time.Duration, incomplete bool, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.requests[id]++
	if left := time.Until(b.floodEnd); left > 0 {
		b.failures[id]++
		return 0, false, &teleplay.Error{
			Kind: teleplay.ErrUnavailable, Code: "upstream_busy", Detail: "Telegram asks to wait.", Retry: max(left, time.Second), FloodWait: true,
		}
	}
	if incomplete = b.rand.Float64() < b.errorRate; incomplete {
		b.failures[id]++
	}
	return roundTrip + time.Duration(b.rand.Float64()*float64(roundTripJitter)), incomplete, nil
}

// transfer adds n bytes to what the simulated Telegram sends to these bots, and returns how long it
// takes until they have arrived.
func (b *bots) transfer(n int) time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	if now := time.Now(); b.idleAt.Before(now) {
		b.idleAt = now
	}
	b.idleAt = b.idleAt.Add(time.Duration(float64(n) / telegramRate * float64(time.Second)))
	return time.Until(b.idleAt)
}

// Fetch implements node.Source. It simulates the download of a chunk from Telegram.
func (b *bots) Fetch(ctx context.Context, w teleplay.Want, s teleplay.Sink) error {
	id, size := w.ID, w.Size
	wait, incomplete, err := b.request(id)
	if b.telegram.cutOff.Load() || b.telegram.silent.Load() {
		return cmp.Or(sleep(ctx, outageTime), error(errNoAnswer))
	}
	if err != nil {
		return err
	}
	if id.Tag != 0 && b.outside.Load() {
		return attach.ErrUnavailable
	}
	if b.telegram.takeDelay(id) {
		wait += queueDelay
	}
	if err := sleep(ctx, wait); err != nil {
		return err
	}
	if b.telegram.deleted.Load() {
		return teleplay.Fail(teleplay.ErrNotFound, "file_missing", "Telegram no longer has this file.")
	}
	first, counted := w.From/teleplay.PartSize, false
	for {
		missing := s.Missing()
		if missing == 0 {
			return nil
		}
		if ahead := missing >> first << first; ahead != 0 {
			missing = ahead
		}
		part := bits.TrailingZeros64(missing)
		end := min(part+min(partsPerPut, bits.TrailingZeros64(^(missing>>part))), teleplay.Parts(size))
		start, stop := part*teleplay.PartSize, min(end*teleplay.PartSize, size)
		if err := sleep(ctx, b.transfer(stop-start)); err != nil {
			return err
		}
		b.telegram.count(id, stop-start, !counted)
		counted = true
		// The buffer is reused, because allocations are slow under the race detector.
		b := buffers.Get().(*[]byte)
		*b = appendContent((*b)[:0], id.Message, id.Offset()+int64(start), stop-start)
		s.Put(part, *b)
		buffers.Put(b)
		if incomplete {
			return errNoAnswer
		}
	}
}

func sleep(ctx context.Context, d time.Duration) error {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// sums returns the checksums of the parts of a chunk.
func sums(id teleplay.ChunkID, b []byte) []byte {
	list := make([]byte, teleplay.Parts(len(b))*sum.Size)
	for i := range teleplay.Parts(len(b)) {
		sum.Put(list, id, i, b[i*teleplay.PartSize:min((i+1)*teleplay.PartSize, len(b))])
	}
	return list
}

const page = 4 << 10

// noise is random data. The content of all films consists of pages that are cut from it.
var noise = func() []byte {
	b := make([]byte, 256<<10)
	rand.NewChaCha8([32]byte{}).Read(b)
	return b
}()

// pageOf returns the content of a film from the offset at to the end of the page of 4 KiB that
// contains this offset.
func pageOf(message int32, at int64) []byte {
	z := (uint64(message)<<40 ^ uint64(at/page)) * 0x9e3779b97f4a7c15
	start := int(z>>32) % (len(noise) - page)
	return noise[start+int(at%page) : start+page]
}

// content returns bytes of a film. They depend only on the film's message id and the offset.
func content(message int32, at int64, length int) []byte {
	return appendContent(make([]byte, 0, length+page), message, at, length)
}

func appendContent(b []byte, message int32, at int64, length int) []byte {
	for len(b) < length {
		b = append(b, pageOf(message, at+int64(len(b)))...)
	}
	return b[:length]
}

var buffers = sync.Pool{New: func() any { b := make([]byte, 0, mib+page); return &b }}

// matches returns whether b is what the film contains from the offset at on.
func matches(message int32, at int64, b []byte) bool {
	for len(b) > 0 {
		want := pageOf(message, at)
		n := min(len(want), len(b))
		if !bytes.Equal(b[:n], want[:n]) {
			return false
		}
		b, at = b[n:], at+int64(n)
	}
	return true
}
