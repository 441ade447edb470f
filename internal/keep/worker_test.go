package keep

import (
	"context"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestAWorkerRefusesAnOldLeaderAndReleasesOnlyKeptChunks(t *testing.T) {
	simulate(t, equalNodes(1, 64, 100), func(s *simulation) {
		n := s.nodes[0]
		s.do(func() {
			n.put(teleplay.ChunkID{Message: 1}, teleplay.ClassKept)
			n.put(teleplay.ChunkID{Message: 1, Index: 1}, teleplay.ClassRead)
		})
		o := Order{Release: []Span{{key(1), 0, 9}}, Fill: &Fill{Span{key(2), 0, 2}, mib + 7, teleplay.ClassKept, ""}}
		if _, err := n.worker.Do(s.t.Context(), o); !errors.Is(err, teleplay.ErrConflict) || n.keptChunks() != 1 {
			t.Errorf("an order of an old leader returned %v, and left %v", err, n.chunks)
		}
		o.Epoch = 1
		if r, err := n.worker.Do(s.t.Context(), o); err != nil || r != (Result{Downloaded: mib + 7}) || n.keptChunks() != 2 || len(n.cached) != 1 {
			t.Errorf("an order of the leader returned %+v and %v, and left %v", r, err, n.chunks)
		}
	})
}

func TestAWorkerEndsAFillThatNobodyAsksFor(t *testing.T) {
	simulate(t, equalNodes(1, 64, 100), func(s *simulation) {
		var started, ended atomic.Int32
		w := OpenWorker(WorkerOptions{Disk: s.nodes[0], Epoch: func() uint64 { return 0 },
			Fill: func(ctx context.Context, _ teleplay.ChunkID, _ int, _ teleplay.ChunkClass) (bool, error) {
				started.Add(1)
				<-ctx.Done()
				ended.Add(1)
				return false, ctx.Err()
			}})
		defer w.Close()
		for range 5 {
			if r, err := w.Do(s.t.Context(), Order{Fill: &Fill{Span{key(1), 0, 1}, 1, teleplay.ClassKept, ""}}); err != nil ||
				!r.Pending || started.Load() != 1 || ended.Load() != 0 {
				t.Fatalf("the order returned %+v and %v; %d fills have started and %d ended", r, err, started.Load(), ended.Load())
			}
		}
		if s.wait(time.Minute); ended.Load() != 1 || len(w.fills) > 0 {
			t.Error("the fill still runs a minute after the last order")
		}
	})
}

// checkOrder checks that a worker refuses an order, or fetches only chunks that exist.
func checkOrder(t *testing.T, o Order) (accepted bool) {
	w := OpenWorker(WorkerOptions{Disk: &simNode{sim: &simulation{}}, Epoch: func() uint64 { return 0 },
		Fill: func(_ context.Context, id teleplay.ChunkID, size int, class teleplay.ChunkClass) (bool, error) {
			if id.Message <= 0 || id.Index >= 4096 || size <= 0 || size > mib || (class != teleplay.ClassFilled && class != teleplay.ClassKept) {
				t.Errorf("the order %+v fetches %v with %d bytes and the class %d", o.Fill, id, size, class)
			}
			return false, nil
		}})
	defer w.Close()
	_, err := w.Do(t.Context(), o)
	if err != nil && !errors.Is(err, teleplay.ErrInvalid) {
		t.Errorf("the order %+v failed with %v", o, err)
	}
	return err == nil
}

func TestAWorkerRefusesWrongOrders(t *testing.T) {
	random, accepted := rand.New(rand.NewPCG(1, 2)), 0
	pick := func(values ...int64) int64 { return values[random.IntN(len(values))] }
	for range 5000 {
		span := Span{key(int32(pick(-1, 0, 1))), uint(pick(-1, 0, 3, 4095)), uint(pick(-1, 0, 1, 4, 5, 4096, 4097))}
		if checkOrder(t, Order{Fill: &Fill{span, pick(-1, 0, 1, 3*mib, 4096*mib, 1<<62), teleplay.ChunkClass(pick(0, 1, 2, 3)), ""}}) {
			accepted++
		}
	}
	var many []Span
	for post := range int32(100) {
		many = append(many, Span{key(post + 1), 0, 4096})
	}
	if accepted == 0 || checkOrder(t, Order{Protect: &many}) || checkOrder(t, Order{Release: []Span{{key(1), 0, 1 << 31}}}) {
		t.Errorf("a worker accepted an order with too many chunks, or none of the random ones (%d)", accepted)
	}
}

func FuzzOrder(f *testing.F) {
	f.Add([]byte(`{"epoch":1,"protect":[{"post":1,"end":9}],"release":[{"post":2,"end":1}],"fill":{"post":1,"first":4,"end":6,"post_size":6000000,"class":2}}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		var o Order
		if json.Unmarshal(b, &o) == nil {
			checkOrder(t, o)
		}
	})
}
