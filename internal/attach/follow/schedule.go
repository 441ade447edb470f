package follow

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	// scanPause lies between two requests of all scans, because a flood wait would also stop the look-ups of viewers.
	scanPause = time.Second
	// lookPause lies between two looks at any channels, and ownLookPause between two at the same one.
	lookPause, ownLookPause = 500 * time.Millisecond, time.Second
	lookInterval            = time.Minute // Telegram loses some events
	rescanInterval          = 7 * 24 * time.Hour
	// catalogDelay is how soon the schedule notices that a folder was purged, or that a person has lost access.
	catalogDelay = time.Second
	minBackoff   = time.Second // after a failure; it doubles up to lookInterval
)

// schedule decides which channel is read next. It belongs to one goroutine.
type schedule struct {
	*Service
	plans              map[int32]*plan
	nextLook, nextScan time.Time // the earliest ones for all channels
}

// plan is what the schedule remembers about a channel. Without it, a look is due.
type plan struct {
	looked, scanned time.Time
	reread          time.Time
	allowed         bool      // Followed.Allowed at the last look
	refused         time.Time // since when the channel refuses the bot; zero = it does not
	lookAgain       bool
	backoff         time.Duration
	retry           time.Time
}

// step is some work for one channel that makes at most one commit with files.
type step struct {
	channel attach.Followed
	do      func(context.Context, attach.Followed, *plan) error
	due     time.Time
	since   time.Time // of the steps that are due, the one with the earliest goes first
}

func (s *schedule) run(ctx context.Context) {
	for ctx.Err() == nil {
		changed := s.o.Changed()
		channels, err := s.o.Catalog.Followed(ctx)
		if err != nil {
			s.o.Log.Debug("listing the attached channels failed, retrying", "err", err)
			s.pause(ctx, time.Now().Add(minBackoff), nil)
			continue
		}
		now := time.Now()
		steps := s.steps(channels)
		if len(steps) == 0 {
			s.pause(ctx, now.Add(time.Hour), nil)
			continue
		}
		next := slices.MinFunc(steps, func(a, b step) int {
			if a.due.After(now) || b.due.After(now) {
				return a.due.Compare(b.due)
			}
			return a.since.Compare(b.since)
		})
		if next.due.After(now) {
			s.pause(ctx, next.due, changed)
		} else {
			s.take(ctx, next)
		}
	}
}

// pause waits until a time, or until something may have become due.
func (s *schedule) pause(ctx context.Context, until time.Time, changed <-chan struct{}) {
	select {
	case <-changed:
		s.pause(ctx, time.Now().Add(min(catalogDelay, time.Until(until))), nil)
	case <-time.After(time.Until(until)):
	case <-s.wake:
	case <-ctx.Done():
	}
}

// steps returns the next steps of all channels, and forgets the channels that are gone.
func (s *schedule) steps(channels []attach.Followed) (steps []step) {
	s.mu.Lock()
	defer s.mu.Unlock()
	woken, plans := maps.Clone(s.woken), maps.Clone(s.plans)
	clear(s.woken)
	clear(s.plans)
	s.alarms = 0
	for _, c := range channels {
		if c.LossTold && s.isLost(c) {
			s.alarms++
		}
		p := plans[c.ID]
		if p == nil {
			p = &plan{}
		}
		s.woken[c.TelegramID], s.plans[c.ID] = woken[c.TelegramID], p
		if c.Detached {
			steps = append(steps, step{c, s.removeSome, p.scanned.Add(p.backoff), p.scanned})
			continue
		}
		if c.Outdated > 0 {
			steps = append(steps, step{c, s.reread, p.reread.Add(rereadPause + p.backoff), p.reread})
		}
		isChecked := !p.looked.IsZero() && c.CheckedScan == c.Scan && c.Allowed == p.allowed
		look := step{c, s.look, p.looked.Add(lookInterval), p.looked.Add(lookInterval)}
		if woken[c.TelegramID] || p.lookAgain || !isChecked {
			look.due, look.since = p.looked.Add(ownLookPause), p.looked.Add(-lookInterval)
		}
		look.due = latest(look.due, s.nextLook, p.retry)
		steps = append(steps, look)
		if c.IsScanning() && isChecked && c.Refusal == "" {
			steps = append(steps, step{c, s.scan, latest(s.nextScan, p.retry), p.scanned})
		}
	}
	maps.DeleteFunc(s.losses, func(id int32, _ attach.Loss) bool { return s.plans[id] == nil })
	return steps
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// take does a step. A failure delays only the steps of its channel.
func (s *schedule) take(ctx context.Context, next step) {
	c, p := next.channel, s.plans[next.channel.ID]
	err := next.do(ctx, c, p)
	if errors.Is(err, attach.ErrNoAccess) {
		err = s.noteRefusal(ctx, c, p, err)
	}
	if err == nil || ctx.Err() != nil {
		p.backoff = 0
		return
	}
	p.backoff = sleep.NextBackoff(p.backoff, minBackoff, lookInterval)
	wait := max(p.backoff, retryAfter(err))
	p.retry = time.Now().Add(wait)
	if !errors.Is(err, teleplay.ErrNotFound) { // otherwise the channel was detached meanwhile
		s.o.Log.Info("reading an attached channel failed, retrying", "channel", c.TelegramID, "retry_in", wait, "err", err)
	}
}

func (s *schedule) removeSome(ctx context.Context, c attach.Followed, p *plan) error {
	p.scanned = time.Now()
	_, err := s.o.Catalog.RemoveSome(ctx, c.TelegramID)
	return err
}
