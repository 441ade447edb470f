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
