package keep

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// A call between nodes may take 30 s, and an extent takes longer on a slow line. So a worker answers
	// "pending" after answerTime, and the planner sends the order again. If that has not happened after
	// abandonTime, the leader is gone, and the worker ends the fill.
	answerTime, abandonTime = 20 * time.Second, 40 * time.Second
	// protectTime is how long chunks stay protected if no leader renews the order.
	protectTime = time.Hour
	// maxFills bounds the fills that a worker runs at once. It is above what one planner orders.
	maxFills = 128
	// maxOrderChunks bounds the chunks that one order protects or releases, and so the memory for their ids.
	maxOrderChunks = 1 << 18
)

var (
	errOldLeader = teleplay.Fail(teleplay.ErrConflict, "old_leader", "Another node leads now.")
	errBadOrder  = teleplay.Fail(teleplay.ErrInvalid, "", "The order names chunks that no post can have, or too many.")
	errBusy      = teleplay.Fail(teleplay.ErrUnavailable, "busy", "This node takes no further orders at the moment.")
)

// Disk is the disk cache of a node.
type Disk interface {
	Class(teleplay.ChunkID) (teleplay.ChunkClass, bool)
	SetClass(teleplay.ChunkID, teleplay.ChunkClass) bool
	Protect([]teleplay.ChunkID, time.Duration)
}

// FillFunc puts a chunk of size bytes on the disk, and reports whether it came from Telegram.
type FillFunc func(ctx context.Context, id teleplay.ChunkID, size int, class teleplay.ChunkClass) (downloaded bool, err error)

// WorkerOptions are the options of a Worker. Only Log may be nil.
type WorkerOptions struct {
	Disk  Disk
	Fill  FillFunc
	Copy  func(ctx context.Context, from string, id teleplay.ChunkID, size int) error // keeps a chunk that another node has
	Epoch func() uint64                                                               // returns the epoch of the current leader; 0 = unknown
	Log   *slog.Logger
}

// Worker carries out the planner's orders on one node.
type Worker struct {
	o       WorkerOptions
	running sync.WaitGroup

	mu     sync.Mutex
	fills  map[Fill]*runningFill // those that run, or whose result nobody has taken yet
	closed bool
}

type runningFill struct {
	cancel  context.CancelFunc
	abandon *time.Timer
	done    chan struct{}
	result  Result // valid when done is closed
}

// OpenWorker returns a worker that takes orders until Close is called.
func OpenWorker(o WorkerOptions) *Worker {
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	return &Worker{o: o, fills: map[Fill]*runningFill{}}
}

// Close ends all fills and waits for them.
func (w *Worker) Close() {
	w.mu.Lock()
	w.closed = true
	for _, r := range w.fills {
		r.abandon.Stop()
		r.cancel()
	}
	w.mu.Unlock()
	w.running.Wait()
}

// Do carries out an order. It fails only if it refuses the order; the Result says why a fill has failed.
// It refuses the orders of an earlier leader.
func (w *Worker) Do(ctx context.Context, o Order) (Result, error) {
	if !o.valid() {
		return Result{}, errBadOrder
	}
	if o.Epoch < w.o.Epoch() {
		return Result{}, errOldLeader
	}
	if o.Protect != nil {
		var ids []teleplay.ChunkID
		for _, s := range *o.Protect {
			ids = slices.AppendSeq(ids, s.ids())
		}
		w.o.Disk.Protect(ids, protectTime)
	}
	for _, s := range o.Release {
		for id := range s.ids() {
			if class, ok := w.o.Disk.Class(id); ok && class == teleplay.ClassKept {
				w.o.Disk.SetClass(id, teleplay.ClassRead)
			}
		}
	}
	if o.Fill == nil {
		return Result{}, nil
	}
	r, err := w.join(*o.Fill)
	if err != nil {
		return Result{}, err
	}
	select {
	case <-r.done:
		w.forget(*o.Fill, r)
		return r.result, nil
	case <-time.After(answerTime):
		return Result{Pending: true}, nil
	case <-ctx.Done():
		return Result{}, ctx.Err()
	}
}

func (o Order) valid() bool {
	for _, spans := range []*[]Span{o.Protect, &o.Release} {
		if spans == nil {
			continue
		}
		chunks := 0
		for _, s := range *spans {
			if chunks += s.count(); !s.valid() || chunks > maxOrderChunks {
				return false
			}
		}
	}
	f := o.Fill
	return f == nil || (f.valid() && f.count() <= teleplay.ExtentChunks && f.PostSize > int64(f.End-1)*teleplay.ChunkSize &&
		(f.Class == teleplay.ClassFilled || f.Class == teleplay.ClassKept))
}

// join starts a fill, unless it runs already.
func (w *Worker) join(f Fill) (*runningFill, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	r := w.fills[f]
	switch {
	case w.closed || (r == nil && len(w.fills) >= maxFills):
		return nil, errBusy
	case r != nil:
		r.abandon.Reset(abandonTime)
		return r, nil
	}
	ctx, cancel := context.WithCancel(context.Background())
	r = &runningFill{cancel: cancel, done: make(chan struct{})}
	r.abandon = time.AfterFunc(abandonTime, func() { w.forget(f, r) })
	w.fills[f] = r
	w.running.Go(func() {
		defer close(r.done)
		r.result = w.fill(ctx, f)
	})
	return r, nil
}

func (w *Worker) forget(f Fill, r *runningFill) {
	w.mu.Lock()
	defer w.mu.Unlock()
	r.abandon.Stop()
	r.cancel()
	if w.fills[f] == r {
		delete(w.fills, f)
	}
}

// fill fetches all chunks at once. If several fail, a flood wait matters most.
func (w *Worker) fill(ctx context.Context, f Fill) (result Result) {
	var chunks sync.WaitGroup
	var mu sync.Mutex
	for id := range f.ids() {
		chunks.Go(func() {
			size := id.Length(f.PostSize)
			downloaded, err := w.store(ctx, f, id, size)
			mu.Lock()
			defer mu.Unlock()
			if downloaded {
				result.Downloaded += int64(size)
			}
			if err != nil && result.Failure != FloodWait {
				w.o.Log.Debug("fetching a chunk for later failed", "chunk", id, "err", err)
				result.Failure, result.Retry = failureOf(ctx, downloaded, err)
				result.ChannelLost = attach.IsUnavailable(err)
			}
		})
	}
	chunks.Wait()
	return result
}

func (w *Worker) store(ctx context.Context, f Fill, id teleplay.ChunkID, size int) (downloaded bool, err error) {
	if f.From != "" {
		return false, w.o.Copy(ctx, f.From, id, size)
	}
	return w.o.Fill(ctx, id, size, f.Class)
}

func failureOf(ctx context.Context, downloaded bool, err error) (Failure, time.Duration) {
	e, ok := errors.AsType[*teleplay.Error](err)
	switch {
	case ctx.Err() != nil:
		return NodeFailed, 0
	case errors.Is(err, cache.ErrDiskFull):
		return DiskFull, 0
	case downloaded && errors.Is(err, teleplay.ErrUnavailable):
		return DiskFailed, 0
	case ok && teleplay.IsFloodWait(err):
		return FloodWait, e.Retry
	case errors.Is(err, teleplay.ErrNotFound):
		return PostGone, 0
	}
	return DownloadFailed, 0
}
