package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	// OutageLimit is how long a Retry continues without progress.
	OutageLimit = 15 * time.Minute
	// The pause between two tries doubles from firstPause to longestPause.
	firstPause, longestPause = 250 * time.Millisecond, 8 * time.Second
	// countedWait is the part of each Retry-After that counts for OutageLimit. So a flood wait of hours is
	// obeyed, but a server that always says "in a few seconds" is given up.
	countedWait = 30 * time.Second
	// maxFaults is how often a request is repeated after an error that may concern only this request.
	maxFaults = 5
	// maxDamaged is how often it is repeated, without a pause, if it or its response was damaged on the way.
	maxDamaged = 10
)

// ErrGaveUp means that an outage has lasted for OutageLimit.
var ErrGaveUp = fmt.Errorf("there was no progress for %d minutes", OutageLimit/time.Minute)

// Retry decides whether and when one task continues after an error. Only one goroutine may use it.
type Retry struct {
	Forever bool // true = no outage is too long
	// OnWait is called before each pause. It gets the error, and how long the task will then have waited.
	OnWait func(err error, total time.Duration)

	began, deadline time.Time // of the current outage
	pause           time.Duration
	faults, damaged int
}

// Progress tells r that the task has advanced, so that earlier errors no longer count.
func (r *Retry) Progress() { *r = Retry{Forever: r.Forever, OnWait: r.OnWait} }

// Wait waits until the task may try again after err, and returns nil. Otherwise it returns the task's error.
func (r *Retry) Wait(ctx context.Context, err error) error {
	if r.began.IsZero() {
		r.began, r.deadline = time.Now(), time.Now().Add(OutageLimit)
	}
	switch {
	case IsDamage(err):
		if r.damaged++; r.damaged > maxDamaged {
			return fmt.Errorf("the network to the server changes the data again and again: %w", err)
		}
		return ctx.Err()
	case HasStatus(err, http.StatusInternalServerError) || HasStatus(err, http.StatusConflict) || errors.Is(err, ErrUploadGone):
		if r.faults++; r.faults > maxFaults {
			return err
		}
	case !IsOutage(err):
		return err
	case !r.Forever && time.Now().After(r.deadline):
		return fmt.Errorf("%w: %w", ErrGaveUp, err)
	}
	r.pause = sleep.NextBackoff(r.pause, firstPause, longestPause)
	wait := RetryAfter(err)
	r.deadline = r.deadline.Add(max(0, wait-countedWait))
	wait = cmp.Or(wait, r.pause)
	if r.OnWait != nil {
		r.OnWait(err, time.Since(r.began)+wait)
	}
	return sleep.For(ctx, wait)
}

// Do calls try until it succeeds or Wait returns an error.
func (r Retry) Do(ctx context.Context, try func() error) error {
	for {
		err := try()
		if err == nil {
			return nil
		}
		if err := r.Wait(ctx, err); err != nil {
			return err
		}
	}
}
