package uploader

import (
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/uploader/client"
	"github.com/teleplay/teleplay/internal/uploader/console"
)

// silentWait is how long the server may let a file wait before the command says so, because short waits for
// posts are usual. It is also the shortest time between two such lines.
const silentWait = 30 * time.Second

// waits says why nothing is sent, once for each outage, however many files wait.
type waits struct {
	display *console.Display

	mu      sync.Mutex
	saidAt  time.Time
	waiting bool // true = there was no progress since saidAt
}

// show is the function for client.Retry.OnWait.
func (w *waits) show(err error, total time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	wait := client.RetryAfter(err)
	if (wait > 0 && total < silentWait) || !client.IsOutage(err) || w.waiting || time.Since(w.saidAt) < silentWait {
		return
	}
	w.saidAt, w.waiting = time.Now(), true
	if wait >= silentWait {
		w.display.Printf("Waiting for %s: %v", console.Duration(wait), err)
	} else {
		w.display.Printf("Waiting, and trying again: %v", err)
	}
}

// end is called at each progress. Responses that were on their way when the outage began do not end it.
func (w *waits) end() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.waiting = w.waiting && time.Since(w.saidAt) < silentWait
}
