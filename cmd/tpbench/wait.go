package main

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// waitUntil calls done every 10 ms until done returns true. After waitTimeout (30 s) it returns an
// error with the text in timeout.
func waitUntil(ctx context.Context, timeout string, done func() bool) error {
	return poll(ctx, 10*time.Millisecond, waitTimeout, timeout, done)
}

// poll does what waitUntil does, with another interval and another time limit.
func poll(ctx context.Context, interval, limit time.Duration, timeout string, done func() bool) error {
	for end := time.Now().Add(limit); !done(); {
		if time.Now().After(end) {
			return errors.New(timeout)
		}
		if err := sleep.For(ctx, interval); err != nil {
			return err
		}
	}
	return nil
}
