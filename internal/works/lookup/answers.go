package lookup

import (
	"sync"
	"time"
)

const (
	answersLife     = time.Minute
	maxAnswersBytes = 4 << 20
)

// recentAnswers has the answers of the last minute. A work is often due several times in a row: after its match
// has joined it with others, and after each new episode. The zero value is empty.
type recentAnswers struct {
	mu     sync.Mutex
	since  time.Time // of the oldest answer; all expire with it
	bodies map[string][]byte
	bytes  int
}

// get returns nil if there is no such answer.
func (a *recentAnswers) get(request string) []byte {
	a.mu.Lock()
	defer a.mu.Unlock()
	if time.Since(a.since) >= answersLife {
		a.bodies = nil
	}
	return a.bodies[request]
}

func (a *recentAnswers) add(request string, body []byte) {
	a.mu.Lock()
	defer a.mu.Unlock()
	size := len(request) + len(body)
	if a.bodies == nil || a.bytes+size > maxAnswersBytes {
		a.since, a.bodies, a.bytes = time.Now(), map[string][]byte{}, 0
	}
	if size <= maxAnswersBytes {
		a.bodies[request], a.bytes = body, a.bytes+size
	}
}
