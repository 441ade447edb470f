package clientconn

import (
	"runtime"
	"slices"
	"sync"
	"time"
)

const (
	// A client is busy if its previous range began less than busyTime ago. Other clients, such as a player
	// that seeks, wait for no turn.
	busyTime = 100 * time.Millisecond
	// maxYields limits how often a round lets other goroutines run before it begins.
	maxYields = 3
)

// turns lets the responses to busy clients begin in rounds: first the handlers of all requests that have arrived run, and
// then their responses begin, in the order of each client's previous one.
//
// Go looks for new requests only when no goroutine can run, or every 10 ms, and then runs the latest one first. Without
// turns, some clients would therefore wait at least twice as long as others. Rounds also need less CPU time.
//
// No turn waits for a client or a disk. The zero value is ready.
type turns struct {
	mu    sync.Mutex
	round []*turn // the round that has not begun yet
}

// turn is the place of one connection in the rounds.
type turn struct {
	last  time.Time // when its previous response began
	begin chan struct{}
}

// wait returns when a response on the connection of t may begin.
func (q *turns) wait(t *turn) {
	if time.Since(t.last) < busyTime {
		if q.join(t) {
			go q.beginRound() // it waits for nobody
		}
		<-t.begin
	}
	t.last = time.Now()
}

func (q *turns) join(t *turn) (first bool) {
	if t.begin == nil {
		t.begin = make(chan struct{}, 1)
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	q.round = append(q.round, t)
	return len(q.round) == 1
}

// gather lets other goroutines run until no more join the round, and returns it in its order.
func (q *turns) gather() (round []*turn) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for i := 0; i < maxYields && len(round) < len(q.round); i++ {
		round = q.round
		q.mu.Unlock()
		runtime.Gosched()
		q.mu.Lock()
	}
	round, q.round = q.round, nil
	slices.SortFunc(round, func(a, b *turn) int { return a.last.Compare(b.last) })
	return round
}

func (q *turns) beginRound() {
	round := q.gather()
	for _, t := range round[1:] {
		t.begin <- struct{}{}
	}
	round[0].begin <- struct{}{} // Go runs the goroutine that was woken last first, and then the others in order
}
