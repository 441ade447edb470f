package postcheck

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

const (
	roundInterval = 7 * 24 * time.Hour // from the beginning of one round to that of the next
	// roundPause is the time between two requests of a round, which so reads 100,000 posts in three hours.
	roundPause = 10 * time.Second
	// idlePause is how long the leader waits after its start, after a failure, and until it looks for work again.
	idlePause = 10 * time.Minute
	// A post that seems to have lost its file is read again after secondOpinion. Until then a round cannot store its
	// position, so it collects such posts for at most maxUnconfirmed requests.
	secondOpinion  = 5 * time.Minute
	maxUnconfirmed = 30
)

// Library is what Rounds need of the catalog; catalog/internal/tasks describes the methods.
type Library interface {
	Round(ctx context.Context) (began time.Time, next int32, err error)
	SetRound(ctx context.Context, began time.Time, next int32) error
	PostsFrom(ctx context.Context, first int32, n int) ([]int32, error)
	Suspects(ctx context.Context, ids []int32, posts []teleplay.Post) ([]int32, error)
	TellOwners(ctx context.Context, quiet, longest time.Duration, maxNames int, text func(l *texts.Language, names []string, count int) string) error
}

// Rounds find the missing files that nobody plays. A round compares all files with their posts, and continues
// after a restart or on another leader. Between rounds the owners are told what is missing.
type Rounds struct {
	checker *Checker
	library Library
	hurry   chan struct{}
}

func NewRounds(checker *Checker, library Library) *Rounds {
	return &Rounds{checker, library, make(chan struct{}, 1)}
}

// Run works until ctx ends.
func (r *Rounds) Run(ctx context.Context) {
	var sweeps sync.WaitGroup
	defer sweeps.Wait()
	sweeps.Go(func() { r.runSweeps(ctx) })
	for pause := idlePause; sleep.For(ctx, pause) == nil; {
		pause = idlePause
		if err := r.work(ctx); err != nil && ctx.Err() == nil {
			pause = max(idlePause, teleplay.RetryAfter(err))
			r.checker.log.Info("comparing the library with the storage channel failed, retrying", "retry_in", pause, "err", err)
		}
	}
}

// work finishes a round that is due or has begun, and tells the owners.
func (r *Rounds) work(ctx context.Context) error {
	began, next, err := r.library.Round(ctx)
	if next == 0 && time.Since(began).Abs() >= roundInterval { // a wrong clock may have stored a day in the future
		began, next = time.Now(), math.MinInt32
	}
	for next != 0 && err == nil {
		if next, err = r.compareFrom(ctx, next); err == nil {
			err = r.library.SetRound(ctx, began, next)
		}
	}
	if err != nil {
		return err
	}
	if a := r.checker.Addressed; a.Surveys != nil {
		if loss, _ := a.Surveys.Loss(ctx, a.Storage); loss.Cause != "" { // the alarm about the channel says it all
			return nil
		}
	}
	return r.library.TellOwners(ctx, noticeDelay, maxNoticeDelay, namesInNotice, noticeText)
}

// compareFrom compares some posts with their files, and returns the post with which the round continues; 0 = it has ended.
func (r *Rounds) compareFrom(ctx context.Context, first int32) (next int32, err error) {
	var suspects []int32
	next = first
	for requests := 0; next != 0 && (requests == 0 || (len(suspects) > 0 && requests < maxUnconfirmed)); requests++ {
		ids, err := r.library.PostsFrom(ctx, next, postsPerRequest)
		if err != nil {
			return 0, err
		}
		next = 0
		if len(ids) == postsPerRequest {
			next = cmp.Or(ids[len(ids)-1]+1, 1)
		}
		if err := sleep.For(ctx, roundPause); err != nil {
			return 0, err
		}
		found, err := r.suspects(ctx, ids, true)
		if err != nil && !errors.Is(err, attach.ErrNoAccess) { // an earlier storage channel may be gone for good
			return 0, err
		}
		suspects = append(suspects, found...)
	}
	pause := secondOpinion
	for ids := range slices.Chunk(suspects, postsPerRequest) {
		if err := sleep.For(ctx, pause); err != nil {
			return 0, err
		}
		if err := r.checker.check(ctx, ids); err != nil {
			return 0, err
		}
		pause = roundPause
	}
	return next, nil
}

// suspects reads up to postsPerRequest posts, and returns those that seem to have lost their files and are not marked.
// With attach.ErrNoAccess, the result is that of the other channels.
func (r *Rounds) suspects(ctx context.Context, ids []int32, keepExpiring bool) ([]int32, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	r.checker.AwaitTurn(ctx, len(ids))
	ids, posts, unread := r.checker.read(ctx, ids)
	if len(ids) == 0 {
		return nil, unread
	}
	suspects, err := r.library.Suspects(ctx, ids, posts)
	if err == nil && keepExpiring {
		err = r.checker.keepExpiring(ctx, posts)
	}
	return suspects, cmp.Or(err, unread)
}

var errSuspect = teleplay.Fail(teleplay.ErrUnavailable, "", "A post seems to have lost its file, and is being checked.")

// Confirm returns nil if each of these posts has its file, is marked as missing, or belongs to no file. Otherwise
// it lets the Checker read the others again, so a later call succeeds.
func (r *Rounds) Confirm(ctx context.Context, posts []int32) error {
	for ids := range slices.Chunk(posts, postsPerRequest) {
		unmarked, err := r.library.Suspects(ctx, ids, nil) // the channel of the others may be gone for good
		if err != nil {
			return err
		}
		suspects, err := r.suspects(ctx, unmarked, false) // a person may have just stopped keeping them
		for _, id := range suspects {
			r.checker.Report(id)
			err = errSuspect
		}
		if err != nil {
			return err
		}
		if err := sleep.For(ctx, requestInterval*time.Duration(len(ids))/postsPerRequest); err != nil {
			return err
		}
	}
	return nil
}
