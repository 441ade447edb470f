package node_test

import (
	"bytes"
	"context"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/valyala/fasthttp"
	"go.uber.org/goleak"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

func TestMain(m *testing.M) {
	// fasthttp starts a goroutine that runs as long as the process. It is started here, because in
	// the bubble of a synctest it would never end. After a shutdown, a goroutine of fasthttp's
	// worker pool still sleeps for a while. goleak ignores both.
	_, _ = new(fasthttp.Response).WriteTo(io.Discard)
	goleak.VerifyTestMain(m,
		goleak.IgnoreAnyFunction("github.com/valyala/fasthttp.updateServerDate.func1"),
		goleak.IgnoreAnyFunction("github.com/valyala/fasthttp.(*workerPool).Start.func2"))
}

const (
	mib  = teleplay.ChunkSize
	part = teleplay.PartSize
)

// noise is random data. The content of all test files consists of pages of 4 KiB that are cut from
// it.
var noise = func() []byte {
	b := make([]byte, 256<<10)
	rand.NewChaCha8([32]byte{}).Read(b)
	return b
}()

const page = 4 << 10

// pageFrom returns the content of a test file from the offset at to the end of the page of 4 KiB
// that contains this offset. The content depends only on the message id of the file and on the
// offset.
func pageFrom(message int32, at int64) []byte {
	z := (uint64(message)<<40 ^ uint64(at/page)) * 0x9e3779b97f4a7c15
	start := int(z>>32) % (len(noise) - page)
	return noise[start : start+page][at%page:]
}

func slice(message int32, from, length int64) []byte {
	return appendRun(make([]byte, 0, length), message, from, from+length)
}

func appendRun(b []byte, message int32, from, to int64) []byte {
	for from < to {
		r := pageFrom(message, from)
		r = r[:min(int64(len(r)), to-from)]
		b, from = append(b, r...), from+int64(len(r))
	}
	return b
}

// comparer is a writer that compares the data with the expected content of a test file at once,
// without storing it.
type comparer struct {
	message  int32
	from, at int64
	wrong    bool
}

func (c *comparer) Write(b []byte) (int, error) {
	for rest := b; len(rest) > 0; {
		want := pageFrom(c.message, c.at)
		n := min(len(want), len(rest))
		c.wrong = c.wrong || !bytes.Equal(rest[:n], want[:n])
		rest, c.at = rest[n:], c.at+int64(n)
	}
	return len(b), nil
}

// matches returns whether the data that was written to the comparer was correct and had this
// length.
func (c *comparer) matches(length int64) bool { return !c.wrong && c.at-c.from == length }

func chunkBytes(id teleplay.ChunkID, size int) []byte {
	return slice(id.Message, id.Offset(), int64(size))
}

// call is one call of source.Fetch.
type call struct {
	id      teleplay.ChunkID
	size    int
	from    int
	urgency teleplay.Urgency
	want    teleplay.Want
	sink    teleplay.Sink
}

// put puts consecutive parts of the chunk into the Sink. The first of them has the number from, the
// last one the number to-1.
func (c call) put(from, to int) {
	b := buffers.Get().(*[]byte) // the buffer is reused, because allocations are slow under the race detector
	defer buffers.Put(b)
	start := c.id.Offset() + int64(from*part)
	*b = appendRun((*b)[:0], c.id.Message, start, c.id.Offset()+int64(min(to*part, c.size)))
	c.sink.Put(from, *b)
}

var buffers = sync.Pool{New: func() any { b := make([]byte, 0, mib); return &b }}

func (c call) putAll() { c.put(0, teleplay.Parts(c.size)) }

// source is a node.Source in memory that records each call.
type source struct {
	// fetch simulates a fetch of a chunk. If fetch is nil, all parts of the chunk arrive at once.
	fetch func(context.Context, call) error

	mu       sync.Mutex
	calls    []call
	finished int
}

func (s *source) Fetch(ctx context.Context, w teleplay.Want, sink teleplay.Sink) error {
	c := call{w.ID, w.Size, w.From, w.Urgency, w, sink}
	s.mu.Lock()
	s.calls = append(s.calls, c)
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		s.finished++
		s.mu.Unlock()
	}()
	if s.fetch != nil {
		return s.fetch(ctx, c)
	}
	c.putAll()
	return nil
}

func (s *source) all() []call {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.calls)
}

func (s *source) indexes() []int {
	list := []int{}
	for _, c := range s.all() {
		list = append(list, int(c.id.Index))
	}
	return list
}

func (s *source) fetchCounts() map[teleplay.ChunkID]int {
	m := make(map[teleplay.ChunkID]int)
	for _, c := range s.all() {
		m[c.id]++
	}
	return m
}

// checkFetchedOnce fails the test unless n chunks were fetched, each of them once.
func (s *source) checkFetchedOnce(t *testing.T, n int) {
	t.Helper()
	times := s.fetchCounts()
	if len(times) != n || slices.Max(append(slices.Collect(maps.Values(times)), 0)) > 1 {
		t.Errorf("the chunks were fetched so many times: %v, want %d chunks, each once", times, n)
	}
}

// gate returns a fetch function for a source. This function blocks until open is called, and then
// delivers the chunk. If ctx ends first, it returns an error.
func gate() (fetch func(context.Context, call) error, open func()) {
	ch := make(chan struct{})
	return func(ctx context.Context, c call) error {
		select {
		case <-ch:
			c.putAll()
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}, sync.OnceFunc(func() { close(ch) })
}

// engine returns an Engine that fetches chunks from s. The functions in change may change its
// options. At the end of the test the Engine and its cache are closed.
func engine(t testing.TB, s node.Source, change ...func(*node.Options)) *node.Engine {
	t.Helper()
	o := node.Options{Source: s}
	for _, f := range change {
		f(&o)
	}
	if o.Cache == nil {
		o.Cache = cache.Open(cache.Options{})
	}
	e := node.New(o)
	t.Cleanup(func() {
		e.Close()
		o.Cache.Close()
	})
	return e
}

// noCache gives an engine a memory cache that is too small to keep any chunk.
func noCache(o *node.Options) { o.Cache = cache.Open(cache.Options{Memory: 1}) }

// file returns a file of this size with message id 7 and without a duration.
func file(size int64) teleplay.File { return teleplay.File{Message: 7, Size: size} }

func whole(f teleplay.File) teleplay.Range { return teleplay.Range{Length: f.Size} }
