package receiver

import (
	"context"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxBuffers is how many parts of all uploads can be in memory: 16 MiB.
	maxBuffers = 32
	// While maxStalled or more buffers wait for their clients and none is free, a request takes one away whose
	// client has sent less than minProgress bytes in stallTime. So the other buffers always get free.
	maxStalled  = maxBuffers / 2
	minProgress = 16 << 10
	stallTime   = 2 * time.Second
	// bufferWait is how long a request waits for a buffer.
	bufferWait = 25 * time.Second
	// keptLife is how long the beginning of a part is kept for the next request.
	keptLife = time.Hour
)

var (
	errNoBuffer = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "The server is busy with other uploads. Try again.").After(5 * time.Second)
	errStalled  = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy",
		"This piece arrived too slowly, and other uploads needed the memory. Try again.",
	).After(time.Second)
)

// buffers is the memory for the parts of all uploads.
type buffers struct {
	used chan struct{} // has a value for each buffer in use; waiting requests are served in order
	pool sync.Pool     // values of type *[partSize]byte

	mu         sync.Mutex
	incomplete map[*buffer]struct{} // the buffers that wait for their clients
	between    map[partKey]*buffer  // those of them that no request is filling
}

// buffer holds one part. buffers.mu guards its fields until it is complete.
type buffer struct {
	key      partKey
	data     []byte // nil = freed
	progress time.Time
}

func newBuffers() *buffers {
	return &buffers{
		used: make(chan struct{}, maxBuffers), pool: sync.Pool{New: func() any { return new([partSize]byte) }},
		incomplete: map[*buffer]struct{}{}, between: map[partKey]*buffer{},
	}
}

// get returns an empty buffer. The caller must free it or keep it.
func (all *buffers) get(ctx context.Context, key partKey) (*buffer, error) {
	select {
	case all.used <- struct{}{}:
	default:
		if err := all.wait(ctx); err != nil {
			return nil, err
		}
	}
	b := &buffer{key, all.pool.Get().(*[partSize]byte)[:0], time.Now()}
	all.mu.Lock()
	defer all.mu.Unlock()
	all.incomplete[b] = struct{}{}
	return b, nil
}

func (all *buffers) wait(ctx context.Context) error {
	for end := time.Now().Add(bufferWait); time.Now().Before(end); {
		all.dropStalled()
		select {
		case all.used <- struct{}{}:
			return nil
		case <-time.After(stallTime):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return errNoBuffer
}

// dropStalled frees the buffer that has waited longest for its client, if too many wait.
func (all *buffers) dropStalled() {
	all.mu.Lock()
	defer all.mu.Unlock()
	var oldest *buffer
	for b := range all.incomplete {
		if oldest == nil || b.progress.Before(oldest.progress) {
			oldest = b
		}
	}
	if len(all.incomplete) >= maxStalled && time.Since(oldest.progress) >= stallTime {
		all.freeLocked(oldest)
	}
}

// dropOld frees the buffers whose clients have not come back.
func (all *buffers) dropOld() {
	all.mu.Lock()
	defer all.mu.Unlock()
	for _, b := range all.between {
		if time.Since(b.progress) > keptLife {
			all.freeLocked(b)
		}
	}
}

// fill adds bytes to a buffer, which is complete when it has size bytes. It fails if the buffer was taken away.
func (all *buffers) fill(b *buffer, data []byte, size int) error {
	all.mu.Lock()
	defer all.mu.Unlock()
	if b.data == nil {
		return errStalled
	}
	if len(b.data)%minProgress+len(data) >= minProgress {
		b.progress = time.Now()
	}
	if b.data = append(b.data, data...); len(b.data) == size {
		delete(all.incomplete, b)
	}
	return nil
}

// keep keeps an incomplete buffer for the next request.
func (all *buffers) keep(b *buffer) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if len(b.data) == 0 || all.between[b.key] != nil {
		all.freeLocked(b)
		return
	}
	all.between[b.key] = b
}

// kept returns how many bytes of a part are kept.
func (all *buffers) kept(key partKey) int64 {
	all.mu.Lock()
	defer all.mu.Unlock()
	if b := all.between[key]; b != nil {
		return int64(len(b.data))
	}
	return 0
}

// resume returns the kept buffer of a part if it has n bytes, or else nil.
func (all *buffers) resume(key partKey, n int) *buffer {
	all.mu.Lock()
	defer all.mu.Unlock()
	b := all.between[key]
	if b == nil || len(b.data) != n {
		return nil
	}
	delete(all.between, key)
	return b
}

func (all *buffers) free(b *buffer) {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.freeLocked(b)
}

func (all *buffers) freeLocked(b *buffer) {
	if b.data == nil {
		return
	}
	delete(all.incomplete, b)
	if all.between[b.key] == b {
		delete(all.between, b.key)
	}
	all.pool.Put((*[partSize]byte)(b.data[:partSize]))
	b.data = nil
	<-all.used
}
