// Package postqueue orders the posts of the storage channel, and makes them at the pace that Telegram allows.
// Telegram publishes no limit for channels, so the pace must be learned.
package postqueue

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

const (
	// MaxShortWait is the longest flood wait for which an upload waits. After a longer one its client gets an error.
	MaxShortWait = 10 * time.Second
	// Telegram is said to count the posts of a minute. A flood wait after fewer than minPostsForPace says nothing about
	// that limit. The learned interval is a tenth longer than the one that Telegram has allowed.
	postPeriod      = time.Minute
	minPostsForPace = 3
	paceMargin      = 1.1
	// paceMemory is the time in which a learned interval shrinks to 0. So a limit that still holds causes a short flood
	// wait about every 10 minutes.
	paceMemory = 2 * time.Hour
)

// Queue lets the main bot make or edit one post of the storage channel at a time, so no post is on its way when a
// flood wait begins. It pauses between posts only after it has learned a limit from a flood wait. The zero value is ready.
type Queue struct {
	mu        sync.Mutex
	waiting   []*postTurn   // urgent ones first, then in the order of their arrival
	changed   chan struct{} // closed when the first in the queue may have got its turn; nil = nobody waits for that
	posting   bool
	next      time.Time   // no post is made before this time
	recent    []time.Time // the posts of the last postPeriod
	learned   time.Duration
	learnedAt time.Time
}

type postTurn struct{ urgent bool }

// PostNow makes n posts by one call of post, before all uploads and deletions that wait. It is for backups and for
// files that were sent to the bot. It fails with errpolicy.PausedError if the pace allows no post within MaxShortWait.
func (q *Queue) PostNow(ctx context.Context, n int, post func() error) error {
	return q.run(ctx, &postTurn{urgent: true}, n, post)
}

// PostLater makes one post after all that wait.
func (q *Queue) PostLater(ctx context.Context, post func() error) error {
	return q.run(ctx, &postTurn{}, 1, post)
}

func (q *Queue) run(ctx context.Context, t *postTurn, n int, post func() error) error {
	if err := q.wait(ctx, t); err != nil {
		return err
	}
	began := time.Now()
	err := post()
	q.mu.Lock()
	defer q.mu.Unlock()
	q.posting = false
	q.record(began, n, err)
	q.signal()
	return err
}

func (q *Queue) wait(ctx context.Context, t *postTurn) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.waiting = Insert(q.waiting, t, func(t *postTurn) bool { return t.urgent })
	defer q.signal()
	defer func() { q.waiting = slices.DeleteFunc(q.waiting, func(other *postTurn) bool { return other == t }) }()
	for ctx.Err() == nil {
		var due <-chan time.Time
		switch pause := time.Until(q.next); {
		case t.urgent && pause > MaxShortWait:
			return errpolicy.PausedError{Wait: pause}
		case q.posting || q.waiting[0] != t:
		case pause > 0:
			due = time.After(pause)
		default:
			q.posting = true
			return nil
		}
		if q.changed == nil {
			q.changed = make(chan struct{})
		}
		changed := q.changed
		q.mu.Unlock()
		select {
		case <-changed:
		case <-due:
		case <-ctx.Done():
		}
		q.mu.Lock()
	}
	return ctx.Err()
}

// Insert adds t to the end of a queue, or after the other urgent entries if it is urgent.
func Insert[T any](queue []T, t T, urgent func(T) bool) []T {
	place := len(queue)
	for urgent(t) && place > 0 && !urgent(queue[place-1]) {
		place--
	}
	return slices.Insert(queue, place, t)
}

func (q *Queue) signal() {
	if q.changed != nil {
		close(q.changed)
		q.changed = nil
	}
}

// record notes the result of a call that began at the given time. The whole queue waits for a short flood wait. After a
// long one, the calls of that method fail with errpolicy.PausedError, and other methods continue.
func (q *Queue) record(began time.Time, n int, err error) {
	now := time.Now()
	for len(q.recent) > 0 && now.Sub(q.recent[0]) > postPeriod {
		q.recent = q.recent[1:]
	}
	do := errpolicy.Decide(err)
	if do.Kind != errpolicy.KindFlood {
		if err != nil && errpolicy.GotResponse(err) {
			n = 1 // Telegram has refused the call, so its posts were not made
		}
		for range n {
			q.recent = append(q.recent, began)
		}
		q.next = began.Add(time.Duration(n) * q.intervalAt(now))
		return
	}
	end := now.Add(do.Wait)
	if do.Wait <= MaxShortWait {
		q.next = end
	}
	if len(q.recent) >= minPostsForPace && !errors.As(err, new(errpolicy.PausedError)) {
		allowed := min(end.Sub(q.recent[0]), postPeriod+time.Second) / time.Duration(len(q.recent))
		// A short wait after a few slow posts does not show that Telegram allows only these few.
		before := q.intervalAt(now)
		allowed = min(max(allowed, before), before+do.Wait)
		q.learned, q.learnedAt = min(time.Duration(paceMargin*float64(allowed)), MaxShortWait), now
	}
}

func (q *Queue) intervalAt(now time.Time) time.Duration {
	return time.Duration(float64(q.learned) * max(0, 1-now.Sub(q.learnedAt).Seconds()/paceMemory.Seconds()))
}

// Interval returns the pause between two posts that the queue has learned from flood waits; 0 = none.
func (q *Queue) Interval() time.Duration {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.intervalAt(time.Now())
}
