// Package postcheck deals with posts of the storage channel that somebody has deleted, or whose files
// somebody has replaced. Telegram does not announce all such changes, so nodes find them when they download, and the
// leader reads all posts once a week. Attached posts are checked in the same way, but not weekly: their channels are scanned.
package postcheck

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	maxReports      = 1000 // how many reported posts can wait; further ones are reported again by later downloads
	postsPerRequest = 100
	requestInterval = time.Second
	// Telegram's answer may have been wrong, and an administrator can put a file back. So the posts of all
	// missing files are read again: minRecheck after the start and after a report, then with waits that
	// double up to maxRecheck.
	minRecheck, maxRecheck = time.Minute, time.Hour
)

// Channel is the storage channel; telegram.MainBot implements it.
type Channel interface {
	Posts(ctx context.Context, ids []int32) ([]teleplay.Post, error)
}

// Catalog stores which files are missing; catalog.DB implements it.
type Catalog interface {
	MissingFiles(ctx context.Context) ([]teleplay.File, error)
	MarkMissing(ctx context.Context, ids []int32, posts []teleplay.Post) error
}

// Checker runs on the leader and tells the catalog which files are missing. It reads each reported post
// itself, so one wrong answer of Telegram marks no file.
type Checker struct {
	Addressed Addressed // must be set before Run; without it, posts with an address are not checked
	// AwaitTurn is attach.Telegram.AwaitTurn. It can be replaced before Run.
	AwaitTurn func(ctx context.Context, ids int)
	// KeepExpiring gets the posts that Telegram will delete. It can be set before Run.
	KeepExpiring func(ctx context.Context, posts []int32) error

	channel Channel
	catalog Catalog
	log     *slog.Logger
	reports chan int32
}

func NewChecker(channel Channel, catalog Catalog, log *slog.Logger) *Checker {
	return &Checker{channel: channel, catalog: catalog, log: log, reports: make(chan int32, maxReports), AwaitTurn: func(context.Context, int) {}}
}

// Report says that a download has not found the file of a post. It does not block.
func (c *Checker) Report(post int32) {
	select {
	case c.reports <- post:
	default:
	}
}

// Run checks posts until ctx ends.
func (c *Checker) Run(ctx context.Context) {
	var batch, recheck []int32 // the posts of the next request; posts of missing files that wait for one
	wait, recheckAt := minRecheck, time.Now().Add(minRecheck)
	for {
		if len(batch)+len(recheck) == 0 {
			select {
			case post := <-c.reports:
				batch = append(batch, post)
			case <-time.After(time.Until(recheckAt)):
			case <-ctx.Done():
				return
			}
		}
		for len(batch) < postsPerRequest && len(c.reports) > 0 {
			batch = append(batch, <-c.reports)
		}
		if len(recheck) == 0 && !time.Now().Before(recheckAt) {
			wait = sleep.NextBackoff(wait, minRecheck, maxRecheck)
			recheck, recheckAt = c.missingPosts(ctx), time.Now().Add(wait)
		}
		if len(batch) > 0 {
			wait, recheckAt = minRecheck, time.Now().Add(min(minRecheck, time.Until(recheckAt)))
		}
		n := min(len(recheck), postsPerRequest-len(batch))
		pause := requestInterval
		if err := c.check(ctx, slices.Concat(batch, recheck[:n])); err == nil {
			batch, recheck = nil, recheck[n:]
		} else if ctx.Err() == nil {
			pause = max(minRecheck, teleplay.RetryAfter(err))
			c.log.Info("checking the posts of missing files failed, retrying", "retry_in", pause, "err", err)
		}
		if sleep.For(ctx, pause) != nil {
			return
		}
	}
}

func (c *Checker) missingPosts(ctx context.Context) []int32 {
	files, err := c.catalog.MissingFiles(ctx)
	if err != nil && ctx.Err() == nil {
		c.log.Info("listing the missing files failed, retrying later", "err", err)
	}
	return numbersOf(files)
}

func numbersOf(files []teleplay.File) (ids []int32) {
	for _, f := range files {
		ids = append(ids, teleplay.PostNumbers(f.Posts())...)
	}
	return ids
}

func (c *Checker) check(ctx context.Context, ids []int32) error {
	if len(ids) == 0 {
		return nil
	}
	c.AwaitTurn(ctx, len(ids))
	slices.Sort(ids)
	ids, posts, err := c.read(ctx, slices.Compact(ids))
	if errors.Is(err, attach.ErrNoAccess) { // a lost channel marks no file, and must not hold up the others
		err = nil
	}
	if err != nil || len(ids) == 0 {
		return err
	}
	return errors.Join(c.catalog.MarkMissing(ctx, ids, posts), c.keepExpiring(ctx, posts))
}
