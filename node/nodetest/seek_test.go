package nodetest_test

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
)

// durations is a sorted list of durations.
type durations []time.Duration

// percentile returns the duration that the given percentage of the list does not exceed.
func (t durations) percentile(percent int) time.Duration {
	if len(t) == 0 {
		return 0
	}
	return t[(len(t)*percent-1)/100]
}

func (t durations) String() string {
	return fmt.Sprintf("%v, %v, %v (p50, p95, p99 of %d)", t.percentile(50), t.percentile(95), t.percentile(99), len(t))
}

// newFilms creates short films that no client has read yet.
type newFilms struct{ last atomic.Int32 }

func (l *newFilms) next() teleplay.File {
	return teleplay.File{Message: 1000 + l.last.Add(1), Size: 128 << 10}
}

// ownedBy returns a function that creates new short films. According to the ring s, node m owns the
// first chunk of each of them.
func (l *newFilms) ownedBy(m *member, s *ring.Snapshot) func() teleplay.File {
	return func() teleplay.File {
		f := l.next()
		for string(s.Owners(firstOf(f)).Owner) != m.id {
			f = l.next()
		}
		return f
	}
}

// firstOf returns the id of the first chunk of a film.
func firstOf(f teleplay.File) teleplay.ChunkID { return teleplay.ChunkID{Message: f.Message} }

// seeks starts to read a film in its middle at each of these nodes, and repeats this at the
// interval every until the time long has passed. next returns the film for each read. seeks returns
// how long each read waited for its first bytes, the shortest time first.
func (c *cluster) seeks(at []*member, every, long time.Duration, next func() teleplay.File) durations {
	c.t.Helper()
	var mu sync.Mutex
	var took durations
	var all sync.WaitGroup
	for start := time.Now(); time.Since(start) < long; time.Sleep(every) {
		for _, m := range at {
			f := next()
			all.Go(func() {
				m.open(f)
				const at = 70 << 10
				r := m.engine.Open(f, teleplay.Range{Start: at, Length: f.Size - at})
				defer r.Close()
				begin := time.Now()
				b := make([]byte, 16<<10)
				n, err := r.Read(b)
				d := time.Since(begin)
				if err != nil || n == 0 || !matches(f.Message, at, b[:n]) {
					c.t.Errorf("seek at node %d in film %d: got %d bytes, too few or wrong, and the error %v", m.number, f.Message, n, err)
				}
				mu.Lock()
				defer mu.Unlock()
				took = append(took, d)
			})
		}
	}
	all.Wait()
	slices.SortFunc(took, cmp.Compare[time.Duration])
	return took
}
