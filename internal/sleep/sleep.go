// Package sleep waits in a way that can be cancelled, and says how long to wait after failures.
package sleep

import (
	"context"
	"time"
)

// For waits for d. It returns ctx.Err() as soon as ctx ends.
func For(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Wake signals the goroutine that waits for c, a channel of size 1. It never blocks: if the last signal
// has not been read yet, that one is enough.
func Wake(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
