package follow

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/attach"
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

// waitingTelegram stores each flood wait, so that the next leader obeys it too.
type waitingTelegram struct {
	attach.Telegram
	waits waitStore
}

// ResumeFloodWait tells the bot about a wait that an earlier leader's scan has got, because backups, thumbnails and
// downloads read posts too. Call it before they start.
func (s *Service) ResumeFloodWait(ctx context.Context) error {
	w, err := s.o.Catalog.FloodWait(ctx)
	if left := timeLeft(w); left > 0 && w.ForPosts {
		s.o.Telegram.PausePosts(left)
	}
	return err
}

func timeLeft(w attach.FloodWait) time.Duration {
	if left := time.Until(w.End); left < maxFloodWait {
		return left
	}
	return 0
}

func call[T any](ctx context.Context, waits waitStore, forPosts bool, request func(context.Context) (T, error)) (result T, err error) {
	w, err := waits.FloodWait(ctx)
	if err != nil {
		return result, err
	}
	if left := timeLeft(w); left > 0 {
		return result, errFloodWait.After(left)
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	if result, err = request(ctx); teleplay.IsFloodWait(err) {
		end := time.Now().Add(retryAfter(err) + time.Millisecond) // the catalog rounds times down
		err = errors.Join(err, waits.SetFloodWait(context.WithoutCancel(ctx), attach.FloodWait{End: end, ForPosts: forPosts}))
	}
	return result, err
}

// retryAfter returns the wait that an error demands; 0 = none.
func retryAfter(err error) time.Duration {
	if e, ok := errors.AsType[*teleplay.Error](err); ok {
		return e.Retry
	}
	return 0
}

func (w waitingTelegram) Describe(ctx context.Context, channel int64) (attach.Description, error) {
	return call(ctx, w.waits, false, func(ctx context.Context) (attach.Description, error) { return w.Telegram.Describe(ctx, channel) })
}

func (w waitingTelegram) IsAdmin(ctx context.Context, channel, person int64) (bool, error) {
	return call(ctx, w.waits, false, func(ctx context.Context) (bool, error) { return w.Telegram.IsAdmin(ctx, channel, person) })
}

func (w waitingTelegram) Changes(ctx context.Context, channel int64, pts int32) (attach.Changes, error) {
	return call(ctx, w.waits, false, func(ctx context.Context) (attach.Changes, error) { return w.Telegram.Changes(ctx, channel, pts) })
}

func (w waitingTelegram) Posts(ctx context.Context, channel int64, ids []int32) (posts []teleplay.Post, pts int32, err error) {
	posts, err = call(ctx, w.waits, true, func(ctx context.Context) (posts []teleplay.Post, err error) {
		posts, pts, err = w.Telegram.Posts(ctx, channel, ids)
		return posts, err
	})
	return posts, pts, err
}
