package follow

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// scanPause lies between two requests of all scans. After a flood wait, attach.Telegram.NextTurn makes them slower.
	scanPause = time.Second
	// lookPause lies between two looks at any channels, and ownLookPause between two at the same one.
	lookPause, ownLookPause = 500 * time.Millisecond, time.Second
	// Telegram loses some events, and sends none for a deleted channel.
	glanceInterval, lookInterval = time.Minute, 15 * time.Minute
	// All weekly scans together read crawlIDs after each crawlPause.
	crawlIDs, crawlPause = 100, 10 * time.Second
	// catalogDelay is how soon the schedule notices that a folder was purged, or that a person has lost access.
	catalogDelay = time.Second
	minBackoff   = time.Second // after a failure; it doubles up to glanceInterval
)

// schedule decides which channel is read next. It belongs to one goroutine.
type schedule struct {
	*Service
	plans                         map[int32]*plan
	nextLook, nextScan, nextCrawl time.Time // the earliest ones for all channels
}

// plan is what the schedule remembers about a channel. Without it, a look is due.
type plan struct {
	notes
	chores failures // of the steps that need no Telegram

	// These are the times of the last steps.
	looked, glanced, pushed, scanned, reread, roleChecked time.Time

	allowed          bool      // Followed.Allowed at the last look
	refused          time.Time // since when the channel refuses the bot; zero = it does not
	lookAgain        bool
	awaitsPush       bool // the last step with pushes has found a gap, and put them back
	doubted, demoted bool // news.woken and news.demoted, until Telegram has answered

	failedChanges int
	catchUp       catchUp
	newest        int32 // the newest post that a catch-up has seen
	needsScan     bool  // a catch-up has passed over edits or deletions
}

// step is some work for one channel that makes at most one commit with files.
type step struct {
	channel  attach.Followed
	do       func(context.Context, attach.Followed, *plan) error
	failures *failures
	due      time.Time
	since    time.Time // of the steps that are due, the one with the earliest goes first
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
	known, plans := maps.Clone(s.news), maps.Clone(s.plans)
	clear(s.news)
	clear(s.notes)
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
		s.news[c.TelegramID], s.plans[c.ID] = cmp.Or(known[c.TelegramID], &news{}), p
		if c.Detached || c.Refusal != "" {
			p.scans, p.catchUps, p.catchUp = failures{}, failures{}, catchUp{}
		} else {
			s.notes[c.ID] = p.notes
		}
		steps = append(steps, s.stepsOf(c, p, s.news[c.TelegramID])...)
	}
	maps.DeleteFunc(s.losses, func(id int32, _ attach.Loss) bool { return s.plans[id] == nil })
	return steps
}

// stepsOf returns the next steps of a channel. The caller must hold s.mu.
func (s *schedule) stepsOf(c attach.Followed, p *plan, n *news) (steps []step) {
	add := func(do func(context.Context, attach.Followed, *plan) error, f *failures, since time.Time, notBefore ...time.Time) {
		steps = append(steps, step{c, do, f, latest(append(notBefore, f.retry)...), since})
	}
	if c.Detached {
		add(s.removeSome, &p.chores, p.scanned)
		return steps
	}
	if c.Outdated > 0 {
		add(s.reread, &p.chores, p.reread, p.reread.Add(rereadPause))
	}
	isChecked := !p.looked.IsZero() && c.CheckedScan == c.Scan && c.Allowed == p.allowed
	regular := p.glanced.Add(glanceInterval)
	switch {
	case n.woken || p.lookAgain || !isChecked:
		add(s.look, &p.looks, p.looked.Add(-glanceInterval), p.looked.Add(ownLookPause), s.nextLook)
	case c.Refusal != "" || c.LossTold || !p.refused.IsZero() || p.needsScan || regular.Sub(p.looked) >= lookInterval:
		add(s.look, &p.looks, regular, regular, s.nextLook)
	default:
		add(s.glance, &p.looks, regular, regular, s.nextLook)
	}
	if isChecked && len(n.pushes) > 0 {
		add(s.storePushes, &p.chores, p.pushed.Add(-glanceInterval), p.pushed.Add(ownLookPause))
	}
	turn := latest(s.nextScan, s.telegram.NextTurn().At)
	switch {
	case !isChecked || c.Refusal != "" || p.demoted:
	case p.catchUp.pts != 0:
		add(s.continueCatchUp, &p.catchUps, p.scanned, turn)
	case c.IsCrawling():
		add(s.scan, &p.scans, p.scanned, turn, s.nextCrawl)
	case c.IsScanning():
		add(s.scan, &p.scans, p.scanned, turn)
	}
	return steps
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// take does a step. A failure delays only the steps of its kind in its channel.
func (s *schedule) take(ctx context.Context, next step) {
	c, p := next.channel, s.plans[next.channel.ID]
	err := next.do(ctx, c, p)
	if errors.Is(err, attach.ErrNoAccess) {
		err = s.noteRefusal(ctx, c, p, err)
	}
	if err == nil || ctx.Err() != nil {
		*next.failures = failures{}
		return
	}
	wait := next.failures.add(teleplay.RetryAfter(err))
	if !errors.Is(err, teleplay.ErrNotFound) { // otherwise the channel was detached meanwhile
		s.o.Log.Info("reading an attached channel failed, retrying", "channel", c.TelegramID, "retry_in", wait, "err", err)
	}
}

func (s *schedule) removeSome(ctx context.Context, c attach.Followed, p *plan) error {
	p.scanned = time.Now()
	_, err := s.o.Catalog.RemoveSome(ctx, c.TelegramID)
	return err
}
