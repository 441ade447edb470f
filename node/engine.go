// Package node reads ranges of files. It takes the chunks of a file from the cache, and fetches
// missing chunks from a Source.
//
// A range is read in these steps:
//
//  1. Engine.Open or Engine.View returns a Reader for the range. Nothing is fetched yet.
//  2. The Reader needs the chunk at its position (reader.go), in whichever segment of the file that is. If
//     the chunk is not in memory, the Reader joins the fetch of the chunk or creates one (fetch.go).
//  3. The fetch waits in a queue until enough memory is free (queue.go, memory_budget.go). Then
//     the disk cache or the Source puts the parts of the chunk into a buffer, in any order
//     (chunk_buffer.go).
//  4. The Reader sends the parts to the client as soon as they have arrived without a gap.
//  5. When the client has taken the first bytes, the Reader starts to read ahead (read_ahead.go).
//  6. The complete chunk is cached. Exception: if it came from another node that stores it and is
//     not slow, this node caches it only when it fetches it a second time within some minutes
//     (fetch_result_caching.go). If the Source fails for a while, the
//     Reader tries again (reader_timeouts_and_retries.go).
//  7. Reader.Close cancels each fetch that nobody else needs and that has not requested any data
//     yet. The other fetches continue.
//
// Over plain HTTP, a chunk in the disk cache needs no fetch: the kernel sends its file (file_sending.go).
//
// Engine.Fill puts a chunk on the disk for later, with the same fetches (fill.go, fill_queue.go).
//
// In a cluster, the Source is a ClusterSource (cluster_source.go). It first asks a node that has the
// chunk on its disk. Otherwise all nodes ask the same node to download it: the chunk's owner, or, if
// the owner cannot reach Telegram, its successor or another node that can (source_order.go). The next
// source is asked if a node fails or is slow. If a player still waits, each node that may have the chunk
// is asked (rescue.go), and a disk that has been too slow is read (slow_disk.go). Other nodes answer with Engine.ChunkForPeer
// (serve_peers.go). A node that has downloaded a chunk for an owner without Telegram offers it to
// that owner (owner_offer.go). If the chosen bots are not in the channel of a post, all others are tried (channel_access.go).
// other_sites.go says when chunks come from another site.
//
// Chunks never change, so all Readers of a chunk share the same memory.
package node

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Source delivers chunks that this node has not cached, for example from Telegram.
type Source interface {
	// Fetch loads the chunk that w describes, and puts its missing parts into s. It first requests
	// the part that contains byte w.From of the chunk, then the other parts in the order in which a
	// player needs them. The urgency of w may change during the call: w.Now returns the current
	// values and reports changes. Fetch returns when no more parts will come, or at once when ctx
	// ends. If Fetch returns nil although parts are missing, the engine calls it again, as long as
	// each call delivers some parts. Fetch must itself end a download that is stuck, and be safe for concurrent use.
	//
	// An error that wraps teleplay.ErrUnavailable means a temporary failure; Error.Retry then says
	// how long to wait before the next try, if that is known. context.DeadlineExceeded, io.EOF and
	// io.ErrUnexpectedEOF also count as temporary failures. All other errors are permanent.
	Fetch(ctx context.Context, w teleplay.Want, s teleplay.Sink) error
}

// RequestChecker is a Source that knows whether it has already requested any data of a chunk.
type RequestChecker interface {
	// The engine calls HasRequested when nobody needs the chunk any more that Fetch is loading into
	// s. HasRequested returns at once whether Fetch has requested any data of the chunk. If not,
	// the engine cancels Fetch. The engine holds its lock during the call, so HasRequested must not
	// call the engine.
	HasRequested(id teleplay.ChunkID, s teleplay.Sink) (begun bool)
}

const (
	// DefaultMemoryBudget is the default of Options.MemoryBudget in bytes: the memory budget for running
	// fetches and read-ahead.
	DefaultMemoryBudget = 256 << 20
	// DefaultReadAhead is the default of Options.ReadAhead. On the link to another site, more chunks at
	// the same time would delay a seek.
	DefaultReadAhead = 2
	// ReadAheadPerBot chunks at the same time keep one bot busy, although a whole chunk may be one request.
	ReadAheadPerBot = 3
)

// Options configure an Engine. Source and Cache are required.
type Options struct {
	Source Source
	Cache  *cache.Cache
	// Disk is the disk cache; nil means that there is none. The engine looks for a chunk on the
	// disk before it asks Source. Each chunk that it caches in memory is also stored on the disk.
	Disk *cache.Disk
	// MemoryBudget is the memory budget in bytes for running fetches and read-ahead; 0 means
	// DefaultMemoryBudget. The budget does not include the memory cache, the chunk that each Reader is
	// sending, the chunks that viewings keep for short steps backwards and for returning players
	// (about half of MemoryBudget at most), and queued chunks that other nodes wait for (a quarter of
	// MemoryBudget at most, or one chunk). Chunks that a player waits for and that are on the disk of
	// any node may exceed it by an eighth, or by one chunk.
	MemoryBudget int64
	// ReadAhead is how many fetches that no player waits for may ask Source at once; 0 means
	// DefaultReadAhead. To keep all bots busy, set it to ReadAheadPerBot times the number of bots.
	ReadAhead int
	// When the engine has fetched the beginning and the index of a film in advance and pinned them
	// in the cache, it calls Pinned with those chunks that were not pinned before. Pinned must not
	// block, and may be nil.
	Pinned func([]Offer)
	// Log receives the engine's log lines; nil means that the engine logs nothing.
	Log *slog.Logger
}

// Engine fetches chunks for its Readers. Its methods are safe for concurrent use.
type Engine struct {
	source       Source
	cache        *cache.Cache
	disk         *cache.Disk // disk cache; nil = there is none
	log          *slog.Logger
	memoryBudget int64
	// readAheadBudget is how many bytes of the memory budget read-ahead may use: three quarters. The
	// rest is for chunks that players wait for.
	readAheadBudget int64
	maxReadAhead    int
	onPinned        func([]Offer)
	// takeSlots is a semaphore that limits how many chunks offered by other nodes are fetched at
	// once.
	takeSlots chan struct{}
	spare     spareBuffer
	wg        sync.WaitGroup // counts running fetches of chunks and preparations of films; Close waits for them

	sent, sentFromCache atomic.Int64 // see Stats

	mu      sync.Mutex
	closed  bool
	readers int
	paused  int // number of open Readers whose clients have paused
	// fetches has the fetch of each chunk that is queued, running, or complete and still in use.
	fetches map[teleplay.ChunkID]*fetch
	// For each client and file, viewings has the client's positions in the file. idleViewings are
	// the viewings without an open Reader, sorted by when their last Reader was closed, oldest
	// first.
	viewings     map[viewingKey][]*viewing
	idleViewings []*viewing
	queue        queue
	held         int64     // total size in bytes of the chunks that are being fetched, or were fetched and are still in use
	reserved     int64     // total size in bytes of the queued chunks that other nodes wait for; their memory is allocated before the fetch starts
	readAheads   []*fetch  // the running fetches that count towards maxReadAhead
	offering     int       // number of downloaded chunks that their owners are fetching from this node
	cancelUntil  time.Time // until this time each abandoned download is cancelled, because many clients have left
	stats        Stats

	preparing int // number of films whose beginning and index are being fetched in advance
	// peerChunks counts how often this node has recently fetched a chunk from another node whose
	// task is to store it. The chunk is cached here only after the second fetch. So the caches of
	// all nodes together hold more different chunks.
	peerChunks  recentCounts
	missing     map[posts.Key]missingFile // files that were recently found to be missing in Telegram, by their posts
	memoryReads recentCounts              // how often Readers that prefer files have recently sent a chunk from memory
	extentReads recentCounts              // how often viewers have recently read chunks of each extent
}

// New creates an Engine. It starts no goroutines.
func New(o Options) *Engine {
	if o.MemoryBudget <= 0 {
		o.MemoryBudget = DefaultMemoryBudget
	}
	if o.ReadAhead <= 0 {
		o.ReadAhead = DefaultReadAhead
	}
	if o.Pinned == nil {
		o.Pinned = func([]Offer) {}
	}
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	return &Engine{
		source:          o.Source,
		disk:            o.Disk,
		cache:           o.Cache,
		log:             o.Log,
		memoryBudget:    o.MemoryBudget,
		readAheadBudget: o.MemoryBudget / 4 * 3,
		maxReadAhead:    o.ReadAhead,
		queue:           queue{fills: fills{limit: max(1, min(max(minFills, 2*o.ReadAhead), backgroundChunks(o.MemoryBudget)))}},
		onPinned:        o.Pinned,
		takeSlots:       make(chan struct{}, maxTakes),
		spare:           make(spareBuffer, 1),
		fetches:         make(map[teleplay.ChunkID]*fetch),
		viewings:        make(map[viewingKey][]*viewing),
		missing:         make(map[posts.Key]missingFile),
	}
}

// Close cancels all fetches of chunks and waits until they have ended. Open Readers still return
// cached chunks and parts that have already arrived. After that they fail with ErrUnavailable and
// the code "draining".
func (e *Engine) Close() {
	e.mu.Lock()
	e.closed = true
	e.queue.fills.dropRecent(e, len(e.queue.fills.recent))
	for _, f := range e.fetches {
		switch {
		case f.queued != nil:
			e.unqueue(f)
			e.setResult(f, errDraining)
		case f.cancel != nil:
			f.cancel()
		}
	}
	e.mu.Unlock()
	e.wg.Wait()
}

// Stats are the statistics of an Engine. Readers, Queued, Running and Held are current values; the
// other fields count since New.
type Stats struct {
	Readers int
	Queued  int   // number of fetches of chunks that wait in the queue
	Running int   // number of running fetches of chunks
	Held    int64 // total size in bytes of the chunks that are being fetched or were read ahead; Options.MemoryBudget limits it

	Loaded int64 // number of fetches that have delivered their chunk, and of chunks that were not in memory and were sent from their files
	Failed int64 // number of fetches that have failed; a fetch that was cancelled because nobody needed its chunk does not count

	// Sent is how many bytes the clients of all Readers have got. SentFromCache is how many of them
	// were in a cache of this or another node before the Reader asked for them. A chunk that was
	// downloaded as the Reader's own read-ahead does not count as cached.
	Sent, SentFromCache int64
}

func (e *Engine) Stats() Stats {
	e.mu.Lock()
	defer e.mu.Unlock()
	s := e.stats
	s.Readers, s.Queued, s.Held = e.readers, e.queue.len(), e.held
	s.SentFromCache = e.sentFromCache.Load() // read first, so that it is never above Sent
	s.Sent = e.sent.Load()
	return s
}
