package access

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Each node remembers what the leader has said about uses. It asks again in the background whenever it has read the access
// lists, and closes the streams of the uses that have ended. So a request rarely waits for the leader.

const (
	// answerLife is how long a ticket or an answer needs no question.
	answerLife = time.Minute
	// renewedFor is how long an answer is renewed after the last request for it, so that a paused player continues at once.
	renewedFor = time.Hour
	// renewalPause is the time between two renewals at least, because a busy leader commits many times a second.
	renewalPause = time.Second
	// silenceLife is how long requests do not wait for a leader that has failed to answer. A renewal asks it again within
	// this time, and waits at most for renewalTimeout.
	silenceLife, renewalTimeout = 10 * time.Second, 5 * time.Second
	// maxAnswers is how many answers a node remembers, and maxUsesPerCall keeps a question far below the limit for calls.
	maxAnswers, maxUsesPerCall = 8192, 1000
)

// answer is what a node knows about a use.
type answer struct {
	end     teleplay.AccessEnd // "" = the use was allowed, or is unknown
	asked   time.Time          // when the question began; zero = the leader has never answered
	changed <-chan struct{}    // on the leader, the result of Catalog.Changed before the question
	needed  time.Time          // when a request last needed the answer
}

// answers has the answers of one node.
type answers struct {
	questions singleflight.Group
	due       chan struct{} // receives a value when the answers should be renewed; one value stands for any number

	mu       sync.Mutex
	byUse    recent.Map[use, *answer] // the values are guarded by mu
	failedAt time.Time                // when the last question failed; zero = it has succeeded; guarded by mu
}

// entry returns the answer for a use, and adds an unknown one if there is none. The caller must hold mu.
func (s *answers) entry(u use) *answer {
	a := s.byUse.Get(u)
	if a == nil {
		a = &answer{}
		s.byUse.Put(u, a)
	}
	return a
}

// need returns the answer for a request, and whether the leader has just failed to answer.
func (s *answers) need(u use, now time.Time) (_ answer, silent bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	a := s.entry(u)
	a.needed = now
	return *a, now.Sub(s.failedAt).Abs() < silenceLife
}

// store remembers an answer, unless a question that began later was faster.
func (s *answers) store(u use, new answer, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if a := s.entry(u); !a.asked.After(new.asked) || a.asked.After(now) { // the second is true after the clock was set back
		new.needed = a.needed
		*a = new
	}
}

func (s *answers) setFailedAt(at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.failedAt = at
}

// toRenew returns the uses of the open streams, which count as needed now, and the others that were needed recently and have not ended.
func (s *answers) toRenew(open []use, now time.Time) []use {
	s.mu.Lock()
	defer s.mu.Unlock()
	uses := map[use]bool{}
	for u, a := range s.byUse.All() {
		if a.end == "" && now.Sub(a.needed) < renewedFor {
			uses[u] = true
		}
	}
	for _, u := range open {
		s.entry(u).needed, uses[u] = now, true
	}
	return slices.Collect(maps.Keys(uses))
}

func (s *answers) renewSoon() { sleep.Wake(s.due) }

// checkUse fails if a use has ended. issued is when the leader allowed it by making a ticket, and share is the share
// through which the user saw the file then, or 0. If the leader does not answer, what this node has learnt last counts.
//
// If strict is true, the leader trusts no ticket, and an answer only until its next commit.
func (c *Checker) checkUse(ctx context.Context, u use, issued time.Time, share int32, strict bool) error {
	now := c.o.Now()
	a, silent := c.answers.need(u, now)
	if at, ended := c.ended.shareEnd(share); ended && !at.Before(a.asked) {
		a = answer{end: teleplay.EndNotShared, asked: at} // the question may find another share
	}
	age := min(now.Sub(a.asked).Abs(), now.Sub(issued).Abs())
	accounts := c.leader.Load()
	outdated := accounts != nil && strict && a.changed != accounts.catalog.Changed()
	if a.end == "" && age < answerLife && !outdated {
		if age > answerLife-accessRefresh { // the next regular renewal may come too late
			c.answers.renewSoon()
		}
		return nil
	}
	if !silent {
		if end, err := c.askForRequest(ctx, u); err == nil {
			return useErrors[end]
		}
	}
	c.answers.renewSoon()
	if issued.After(a.asked) {
		return nil
	}
	return useErrors[a.end]
}

// askForRequest asks about one use, and waits at most for accessTimeout. Requests at the same time share the question.
func (c *Checker) askForRequest(ctx context.Context, u use) (teleplay.AccessEnd, error) {
	ends, err, _ := c.answers.questions.Do(fmt.Sprint(u), func() (any, error) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), accessTimeout)
		defer cancel()
		return c.ask(ctx, c.listSource(), []use{u})
	})
	if err != nil {
		return "", err
	}
	return ends.([]teleplay.AccessEnd)[0], nil
}

// ask returns for each use why it has ended, or "". It remembers the answers, and stops the streams of the ended uses.
func (c *Checker) ask(ctx context.Context, from listSource, uses []use) ([]teleplay.AccessEnd, error) {
	a := answer{asked: c.o.Now()}
	if accounts, leads := from.(*Accounts); leads {
		a.changed = accounts.catalog.Changed()
	}
	ends, err := from.endsOf(ctx, uses)
	now := c.o.Now()
	if err != nil {
		c.answers.setFailedAt(now)
		return nil, fmt.Errorf("check the open files: %w", err)
	}
	c.answers.setFailedAt(time.Time{})
	ended := map[use]bool{}
	for i, u := range uses {
		if a.end = ends[i]; a.end != "" {
			ended[u] = true
		}
		c.answers.store(u, a, now) // this comes first, because a player reconnects at once
	}
	if len(ended) > 0 {
		c.watched.stop(func(p *permit) bool { return slices.ContainsFunc(p.uses, func(u use) bool { return ended[u] }) })
	}
	return ends, nil
}

// renewAnswers asks about the uses of the open streams and of the recent requests.
func (c *Checker) renewAnswers(ctx context.Context) error {
	for some := range slices.Chunk(c.answers.toRenew(c.watched.uses(), c.o.Now()), maxUsesPerCall) {
		if _, err := c.ask(ctx, c.listSource(), some); err != nil {
			return err
		}
	}
	return nil
}

// runRenewals renews the answers whenever that is due, until ctx ends.
func (c *Checker) runRenewals(ctx context.Context) {
	for {
		select {
		case <-c.answers.due:
		case <-ctx.Done():
			return
		}
		limited, cancel := context.WithTimeout(ctx, renewalTimeout)
		err := c.renewAnswers(limited)
		cancel()
		if err != nil && ctx.Err() == nil {
			c.o.Log.Debug("checking the open files failed, retrying", slog.Any("err", err))
			c.answers.renewSoon()
		}
		if sleep.For(ctx, renewalPause) != nil {
			return
		}
	}
}
