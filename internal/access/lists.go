package access

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// A node checks tokens and tickets without the library, by two access lists: the ended login
// sessions (ended_sessions.go) and the people who may use the library (joined_people.go).
// This file keeps both up to date.

const (
	// accessRefresh is how often each node reads the access lists. The leader also reads them after
	// each commit of the library. If reading fails, the node tries again after accessRetry.
	accessRefresh, accessRetry = 20 * time.Second, time.Second
	// accessTimeout is how long a request waits while its node updates the access lists. Then the
	// request continues with the last known lists.
	accessTimeout = time.Second
	// followerTimeout is how long a change of a profile waits until the followers have read the access lists.
	followerTimeout = 2 * time.Second
)

const accessListsFailed = "reading the ended login sessions and the allowed people failed, retrying"

// Load reads the access lists from their files and then updates them. Until the ended
// login sessions are known, the API refuses all requests with an access token, an app password or a
// ticket.
func (c *Checker) Load(ctx context.Context) {
	c.ended.load()
	c.loadLocked()
	c.loadJoinedPeople()
	if err := c.Refresh(ctx); err != nil && ctx.Err() == nil && !errors.Is(err, ErrNoLeader) {
		c.o.Log.Warn(accessListsFailed, slog.Any("err", err))
	}
}

// Run updates the access lists until ctx ends: every 20 s, when this node becomes the
// leader and, while it leads, at each commit of the library. The leader also extends the logins of apps that were used.
// After each attempt, the answers about open files are renewed.
func (c *Checker) Run(ctx context.Context) {
	var renewals sync.WaitGroup
	defer renewals.Wait()
	renewals.Go(func() { c.runRenewals(ctx) })
	level := slog.LevelWarn // the first of several failures in a row is logged as a warning, the others at debug level
	for {
		var changed <-chan struct{}
		if accounts := c.leader.Load(); accounts != nil {
			accounts.Apps.extendUsed(ctx)
			changed = accounts.catalog.Changed()
		}
		next := accessRefresh
		if err := c.refreshLists(ctx); err == nil {
			level = slog.LevelWarn
		} else if ctx.Err() == nil {
			if !errors.Is(err, ErrNoLeader) {
				c.o.Log.Log(ctx, level, accessListsFailed, slog.Any("err", err))
				level = slog.LevelDebug
			}
			next = accessRetry
		}
		c.answers.renewSoon()
		timer := time.NewTimer(next)
		select {
		case <-changed:
		case <-c.leaderChanged:
		case <-timer.C:
		case <-ctx.Done():
		}
		timer.Stop()
		if ctx.Err() != nil {
			return
		}
	}
}

// listSource reads the access lists: from the library of this node, or from the leader.
type listSource interface {
	endedSessions(ctx context.Context, since time.Time) ([]teleplay.Session, error)
	joinedPeople(ctx context.Context) (teleplay.People, error)
	endsOf(ctx context.Context, uses []use) ([]teleplay.AccessEnd, error)
}

func (c *Checker) listSource() listSource {
	if accounts := c.leader.Load(); accounts != nil {
		return accounts
	}
	return leaderCalls(c.o.CallLeader)
}

// Refresh updates the access lists from this node's library if this node leads, and otherwise from
// the leader. It also renews the answers about open files, and stops the streams that are no longer allowed.
func (c *Checker) Refresh(ctx context.Context) error {
	if err := c.refreshLists(ctx); err != nil {
		return err
	}
	return c.renewAnswers(ctx)
}

func (c *Checker) refreshLists(ctx context.Context) error {
	from := c.listSource()
	if accounts, leads := from.(*Accounts); leads {
		defer accounts.clearUsers()
	}
	if err := c.readLists(ctx, from); err != nil {
		return err
	}
	return c.updateLocked(ctx)
}

func (c *Checker) readLists(ctx context.Context, from listSource) error {
	if err := c.ended.update(ctx, from.endedSessions); err != nil {
		return err
	}
	c.stopRefused()
	c.ended.save()
	return c.updateJoinedPeople(ctx, from.joinedPeople)
}

// refreshForRequest updates the access lists while a request waits. If that fails or takes longer
// than accessTimeout, the last known lists stay.
func (c *Checker) refreshForRequest(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, accessTimeout)
	defer cancel()
	if err := c.refreshLists(ctx); err != nil {
		c.o.Log.Debug("reading the ended login sessions and the allowed people failed, using the last known lists", slog.Any("err", err))
	}
}

// Followers read the access lists with two calls to the leader. This file has both sides of each.

// leaderCalls reads the access lists with Options.CallLeader.
type leaderCalls func(ctx context.Context, name string, body []byte, response any) error

// AnswerEnded answers the call "ended": for each login session that has ended in the last day, when it ended.
func (a *Accounts) AnswerEnded(ctx context.Context) ([]byte, error) {
	ended, err := a.endedSessions(ctx, a.checker.o.Now().Add(-endedRetention))
	if err != nil {
		return nil, err
	}
	list := make(map[int32]time.Time, len(ended))
	for _, s := range ended {
		list[s.ID] = s.Revoked
	}
	return json.Marshal(list)
}

func (a *Accounts) endedSessions(ctx context.Context, since time.Time) ([]teleplay.Session, error) {
	return a.catalog.Revoked(ctx, since)
}

func (call leaderCalls) endedSessions(ctx context.Context, _ time.Time) (ended []teleplay.Session, err error) {
	var list map[int32]time.Time
	if err := call(ctx, "ended", nil, &list); err != nil {
		return nil, err
	}
	for id, at := range list {
		ended = append(ended, teleplay.Session{ID: id, Revoked: at})
	}
	return ended, nil
}

// AnswerPeople answers the call "people": who may use the library, and who administers it.
func (a *Accounts) AnswerPeople(ctx context.Context) ([]byte, error) {
	people, err := a.joinedPeople(ctx)
	if err != nil {
		return nil, err
	}
	return json.Marshal(people)
}

func (a *Accounts) joinedPeople(ctx context.Context) (teleplay.People, error) {
	requests, err := a.catalog.JoinRequests(ctx)
	return a.checker.ownPeople().With(requests), err
}

func (call leaderCalls) joinedPeople(ctx context.Context) (people teleplay.People, err error) {
	err = call(ctx, "people", nil, &people)
	return people, err
}
