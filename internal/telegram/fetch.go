package telegram

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Fetch downloads the missing parts of the chunk that w names from Telegram into sink. It begins
// with the part that contains byte w.From, continues to the end of the chunk, and then downloads
// the parts before that one. If the caller changes which byte it needs first or how urgent the
// chunk is, Fetch adapts its next requests. Fetch returns nil when no part is missing any more.
//
// Its errors are ErrNotFound with code file_missing, ErrUnavailable with code upstream_timeout or
// with code upstream_busy (all helper bots are paused; Retry says how long), and the error of ctx.
// If Telegram rejects a request as invalid, Fetch returns Telegram's error. ErrUnavailable has
// the code channel_unavailable if no bot may download from the post's channel. An id that no chunk can have gives ErrInvalid.
//
// A chunk with the urgency Fill gets only what viewers leave (line.go). Each chunk may wait for its turn
// as long as Telegram sends other bytes. Slow responses and Telegram's internal errors are waited out for 30 s.
//
// Fetch never cancels a request that was sent, because Telegram would send the response anyway. So
// parts may arrive in sink after Fetch has returned.
func (p *Pool) Fetch(ctx context.Context, w teleplay.Want, sink teleplay.Sink) error {
	if w.Size <= 0 {
		return nil
	}
	if !w.ID.Key().Valid() {
		return fmt.Errorf("download chunk %v from Telegram: %w", w.ID, errInvalidKey)
	}
	err := p.withPost(ctx, w.ID.Key(), func(post locatedPost) error { return p.fetchFrom(ctx, post, w, sink) })
	if err != nil && ctx.Err() == nil && !errors.Is(err, teleplay.ErrNotFound) {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.failedAt = time.Now()
	}
	return err
}

func (p *Pool) fetchFrom(ctx context.Context, post locatedPost, w teleplay.Want, sink teleplay.Sink) error {
	j, changed, err := p.addJob(w, post, sink)
	if err != nil {
		return err
	}
	for {
		select {
		case <-j.done:
			return j.err
		case <-changed:
			changed = p.replan(j)
		case <-ctx.Done():
			p.mu.Lock()
			defer p.mu.Unlock()
			p.finishJob(j, context.Canceled)
			p.schedule(time.Now()) // less urgent downloads may have waited for this one
			return fmt.Errorf("download chunk %v from Telegram: %w", w.ID, ctx.Err())
		}
	}
}

// addJob starts the download of a chunk for a call of Fetch. The channel changed is closed when w
// changes.
func (p *Pool) addJob(w teleplay.Want, post locatedPost, sink teleplay.Sink) (j *job, changed <-chan struct{}, err error) {
	w, changed = w.Now()
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	switch {
	case p.isMissing(post):
		return nil, nil, errpolicy.FileMissing()
	case p.ended:
		return nil, nil, p.fetchError(w.ID, errpolicy.ErrClosed)
	}
	j = newJob(w, post, sink, now)
	j.changed = changed
	p.jobs = slices.Insert(p.jobs, placeOf(j, p.jobs), j)
	p.schedule(now)
	return j, changed, nil
}

// replan applies the changed Want of the download j and runs the scheduler. The returned channel is
// closed at the next change of the Want.
func (p *Pool) replan(j *job) (changed <-chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	j.applyWant(now)
	p.schedule(now)
	return j.changed
}

// HasRequested returns false if the running Fetch of this chunk into sink waits for no response
// from Telegram and sink has no part of the chunk yet. In all other cases, also without such a
// Fetch, it returns true.
func (p *Pool) HasRequested(id teleplay.ChunkID, sink teleplay.Sink) (requested bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, j := range p.jobs {
		if j.id == id && j.sink.Sink == sink {
			return len(j.requests) > 0 || j.sink.Missing() != j.allParts()
		}
	}
	return true
}

// finishJob ends the download of a chunk; err says why it failed, nil = it is complete. The caller
// must hold p.mu.
func (p *Pool) finishJob(j *job, err error) {
	if j.finished {
		return
	}
	j.finished, j.err = true, err
	close(j.done)
	for i, other := range p.jobs {
		if other == j {
			p.jobs = append(p.jobs[:i:i], p.jobs[i+1:]...)
			break
		}
	}
}

// fetchError converts the final error of a download to an error of the root package. subject is the
// chunk or the storage message.
func (p *Pool) fetchError(subject any, err error) error {
	var busy errpolicy.BusyError
	switch {
	case errors.As(err, &busy):
		wait := busy.Until.Sub(p.connector.Now())
		return fmt.Errorf("download from Telegram (chunk or storage message %v): %w", subject, errpolicy.UpstreamBusy(wait))
	case errors.Is(err, errpolicy.ErrChannelClosed):
		return fmt.Errorf("download from Telegram (chunk or post %v): %w", subject, errpolicy.ChannelUnavailable())
	case errors.Is(err, teleplay.ErrNotFound), errors.Is(err, errUnchecked),
		errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("download from Telegram (chunk or storage message %v): %w", subject, err)
	}
	return fmt.Errorf("download from Telegram (chunk or storage message %v): %w (cause: %w)", subject, errpolicy.UpstreamTimeout(), err)
}
