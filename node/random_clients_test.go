package node_test

import (
	"bytes"
	"context"
	"io"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node"
)

// TestRandomClients: clients read, pause, seek and leave at random. The source is slow and often
// fails, and the cache and the memory budget are small. All bytes must be correct, and at the end
// the engine must use no memory.
func TestRandomClients(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		const window = 12 * mib
		var e *node.Engine
		s := &source{fetch: func(ctx context.Context, c call) error {
			if held := e.Stats().Held; held > window {
				t.Errorf("the memory budget of 12 MiB is exceeded: %d MiB are used", held/mib)
			}
			for range 4 {
				i := rand.IntN(teleplay.Parts(c.size))
				c.put(i, min(i+16, teleplay.Parts(c.size)))
				time.Sleep(rand.N(50 * time.Millisecond))
			}
			switch rand.IntN(20) {
			case 0:
				return errFlooded.After(rand.N(2 * time.Second))
			case 1:
				return io.ErrUnexpectedEOF
			case 2:
				return nil
			}
			c.putAll()
			return nil
		}}
		e = engine(t, s, func(o *node.Options) {
			o.MemoryBudget = window
			o.Cache = cache.Open(cache.Options{Memory: 20 * mib})
		})
		var wg sync.WaitGroup
		var complete, interrupted int
		var mu sync.Mutex
		for client := range 12 {
			wg.Go(func() {
				for range 6 {
					f := teleplay.File{Message: int32(1 + client%4), Size: 40*mib + 123, Duration: 40}
					span := teleplay.Range{Start: rand.Int64N(f.Size)}
					span.Length = rand.Int64N(min(f.Size-span.Start, 4*mib) + 1)
					e.Prepare(f, float64(span.Start)/mib)
					r := e.View([]string{"ada", "ada", ""}[client/4], f, span)
					if client%3 == 0 {
						timer := time.AfterFunc(rand.N(500*time.Millisecond), func() { r.Close() })
						defer timer.Stop()
					}
					w := &pausingBuffer{pause: client%5 == 0}
					_, err := r.WriteTo(w)
					r.Close()
					n := int64(w.Len())
					if !bytes.Equal(w.Bytes(), slice(f.Message, span.Start, n)) {
						t.Errorf("the stream of the range %+v has wrong bytes", span)
					}
					if err == nil && n != span.Length {
						t.Errorf("the stream of the range %+v ended after only %d bytes and without an error", span, n)
					}
					mu.Lock()
					if err == nil {
						complete++
					} else {
						interrupted++
					}
					mu.Unlock()
				}
			})
		}
		wg.Wait()
		time.Sleep(time.Minute)
		if q := e.Stats(); q.Readers+q.Queued+q.Running != 0 || q.Held != 0 {
			t.Errorf("after all clients have left, the engine still has readers, fetches or used memory: %+v", q)
		}
		if complete < 20 || interrupted < 5 {
			t.Errorf("%d streams were complete, want at least 20, and %d were interrupted, want at least 5", complete, interrupted)
		}
	})
}

// pausingBuffer is a client that stores what it gets. If pause is set, it pauses before some of its
// writes.
type pausingBuffer struct {
	bytes.Buffer
	pause bool
}

func (w *pausingBuffer) Write(p []byte) (int, error) {
	if w.pause && rand.IntN(4) == 0 {
		time.Sleep(rand.N(15 * time.Second))
	}
	return w.Buffer.Write(p)
}
