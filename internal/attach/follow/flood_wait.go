package follow

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

type waitStore interface {
	FloodWait(ctx context.Context) (attach.FloodWait, error)
	SetFloodWait(ctx context.Context, w attach.FloodWait) error
}

const (
	callTimeout = 20 * time.Second
	// maxFloodWait is far above what Telegram demands. A stored wait that is longer comes from a wrong clock.
	maxFloodWait = 7 * 24 * time.Hour
)

var errFloodWait = wording.Reword(&teleplay.Error{Kind: teleplay.ErrUnavailable, Code: "upstream_busy", FloodWait: true},
	texts.New("Telegram has told the bot to wait. Try again later."))

// method is a kind of request that has its own flood wait.
type method int

const (
	forPosts method = iota
	forDescription
	forRole
	forChanges
	methods
)

// waitingTelegram stores the flood wait that ends last, so that the next leader obeys it too.
type waitingTelegram struct {
	attach.Telegram
	waits waitStore

	mu   sync.Mutex
	ends [methods]time.Time
}

// ResumeFloodWait obeys a wait that an earlier leader has got. It also tells the bot, because backups, thumbnails and
// downloads read posts too. Call it before they and Run start.
func (s *Service) ResumeFloodWait(ctx context.Context) error {
	w, err := s.o.Catalog.FloodWait(ctx)
	left := time.Until(w.End)
	if left <= 0 || left >= maxFloodWait {
		return err
	}
	for m := range methods {
		if w.ForPosts == (m == forPosts) { // the catalog does not tell the other methods apart
			s.telegram.setEnd(m, w.End)
		}
	}
	if w.ForPosts {
		s.o.Telegram.PausePosts(left)
	}
	return err
}

func (w *waitingTelegram) end(m method) time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.ends[m]
}

func (w *waitingTelegram) setEnd(m method, end time.Time) (isLast bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ends[m] = end
	return end.Equal(latest(w.ends[:]...))
}

func call[T any](ctx context.Context, w *waitingTelegram, m method, request func(context.Context) (T, error)) (result T, err error) {
	if left := time.Until(w.end(m)); left > 0 {
		return result, errFloodWait.After(left)
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	result, err = request(ctx)
	if end := time.Now().Add(teleplay.RetryAfter(err)); teleplay.IsFloodWait(err) && w.setEnd(m, end) {
		wait := attach.FloodWait{End: end.Add(time.Millisecond), ForPosts: m == forPosts} // the catalog rounds times down
		err = errors.Join(err, w.waits.SetFloodWait(context.WithoutCancel(ctx), wait))
	}
	return result, err
}

func (w *waitingTelegram) Describe(ctx context.Context, channel int64) (attach.Description, error) {
	return call(ctx, w, forDescription, func(ctx context.Context) (attach.Description, error) { return w.Telegram.Describe(ctx, channel) })
}

func (w *waitingTelegram) IsAdmin(ctx context.Context, channel, person int64) (bool, error) {
	return call(ctx, w, forRole, func(ctx context.Context) (bool, error) { return w.Telegram.IsAdmin(ctx, channel, person) })
}

func (w *waitingTelegram) Changes(ctx context.Context, channel int64, pts int32) (attach.Changes, error) {
	return call(ctx, w, forChanges, func(ctx context.Context) (attach.Changes, error) { return w.Telegram.Changes(ctx, channel, pts) })
}

func (w *waitingTelegram) Posts(ctx context.Context, channel int64, ids []int32) (posts []teleplay.Post, pts int32, err error) {
	posts, err = call(ctx, w, forPosts, func(ctx context.Context) (posts []teleplay.Post, err error) {
		posts, pts, err = w.Telegram.Posts(ctx, channel, ids)
		return posts, err
	})
	return posts, pts, err
}

func (w *waitingTelegram) Glance(ctx context.Context, channel int64) (d attach.Description, pts int32, err error) {
	d, err = call(ctx, w, forPosts, func(ctx context.Context) (d attach.Description, err error) {
		d, pts, err = w.Telegram.Glance(ctx, channel)
		return d, err
	})
	return d, pts, err
}
