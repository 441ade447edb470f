package postcheck

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	surveySize    = 40 // files
	surveyTimeout = 5 * time.Second
	// A result counts for surveyLife, and for shortSurveyLife if it is a loss or is in doubt.
	surveyLife, shortSurveyLife = 5 * time.Minute, 15 * time.Second
	// People cannot take the file out of a post, so a few notices mean a block. But they do delete posts.
	minNotices, minDeleted = 2, 5
)

// Surveys find channels in which most posts have lost their files, whatever Telegram says about the channels themselves.
// Any goroutine may use them. All exported fields are required.
type Surveys struct {
	// Sample returns the first posts of up to n files of a channel.
	Sample func(ctx context.Context, channel int64, n int) ([]posts.Address, error)
	// Posts is attach.Telegram.Posts.
	Posts func(ctx context.Context, channel int64, ids []int32) (posts []teleplay.Post, pts int32, err error)
	// Changed learns when a loss begins or ends. It must not block.
	Changed func(channel int64, loss attach.Loss)

	mu      sync.Mutex
	results map[int64]survey
}

type survey struct {
	attach.Loss
	began time.Time
}

// Loss returns a recent result for a channel. It has no cause if the channel is well. With an error, it is the last known one.
func (s *Surveys) Loss(ctx context.Context, channel int64) (attach.Loss, error) {
	return s.notOlder(ctx, channel, surveyLife)
}

// LossNow is Loss for a caller that has seen a post without its file. It always asks Telegram.
func (s *Surveys) LossNow(ctx context.Context, channel int64) (attach.Loss, error) {
	return s.notOlder(ctx, channel, 0)
}

func (s *Surveys) notOlder(ctx context.Context, channel int64, life time.Duration) (attach.Loss, error) {
	s.mu.Lock()
	last := s.results[channel]
	s.mu.Unlock()
	if last.Cause != "" {
		life = min(life, shortSurveyLife)
	}
	began := time.Now()
	if began.Sub(last.began) < life {
		return last.Loss, nil
	}
	loss, err := s.read(ctx, channel)
	if err != nil {
		return last.Loss, err
	}
	s.store(channel, survey{loss, began})
	return loss, nil
}

func (s *Surveys) store(channel int64, result survey) {
	s.mu.Lock()
	defer s.mu.Unlock()
	last := s.results[channel]
	if result.began.Before(last.began) {
		return
	}
	if s.results == nil {
		s.results = map[int64]survey{}
	}
	maps.DeleteFunc(s.results, func(_ int64, old survey) bool { return old.Cause == "" && time.Since(old.began) > surveyLife })
	s.results[channel] = result
	if result.Loss != last.Loss {
		s.Changed(channel, result.Loss)
	}
}

func (s *Surveys) read(ctx context.Context, channel int64) (attach.Loss, error) {
	sample, err := s.Sample(ctx, channel, surveySize)
	if err != nil || len(sample) < minNotices {
		return attach.Loss{}, err
	}
	ids := slicesx.Map(sample, func(a posts.Address) int32 { return a.Message })
	ctx, cancel := context.WithTimeout(ctx, surveyTimeout)
	defer cancel()
	found, pts, err := s.Posts(ctx, channel, ids)
	sample = slices.DeleteFunc(sample, func(a posts.Address) bool { return a.Message > pts }) // the channel has never had these
	return judge(sample, found), err
}

// judge counts no deleted post of a person, because people tidy up their channels.
func judge(sample []posts.Address, found []teleplay.Post) attach.Loss {
	hasFile, notices, reason := map[int32]bool{}, 0, ""
	for _, p := range found {
		if p.Media != nil {
			hasFile[p.Message] = true
			continue
		}
		notices++
		if notices == 1 {
			reason = p.Text
		} else if p.Text != reason { // these are captions, which are private
			reason = ""
		}
	}
	own, gone := 0, 0
	for _, a := range sample {
		if a.Attached {
			continue
		}
		own++
		if !hasFile[a.Message] {
			gone++
		}
	}
	switch {
	case notices >= minNotices && notices > len(hasFile):
		return attach.BlockedFor(reason)
	case gone >= minDeleted && 2*gone > own:
		return attach.Loss{Cause: attach.Emptied}
	}
	return attach.Loss{}
}
