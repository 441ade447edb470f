package api

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
)

// alsoLocked returns the route for locked logins too. It may only choose a profile, or continue what has begun.
func (r route) alsoLocked() route {
	r.takesLocked = true
	return r
}

// authByAccessToken accepts an access token, unless its login is locked and the route needs an open one.
func (a *API) authByAccessToken(ctx context.Context, q *request, token string) (access.Viewer, error) {
	v, err := a.access.ByAccessToken(ctx, q.accounts(), token, q.route.purpose())
	if err == nil && !q.route.takesLocked && a.access.IsLocked(v.Session) {
		return access.Viewer{}, access.ErrLocked
	}
	return v, err
}

type lockJSON struct {
	Locked  bool   `json:"locked"`
	PageKey string `json:"page_key,omitempty"`
}

// reportPage handles PUT /api/auth/lock.
func reportPage(ctx context.Context, q *request) error {
	var in struct {
		AutoLock *bool  `json:"auto_lock"`
		Open     bool   `json:"open"`
		PageKey  string `json:"page_key"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.AutoLock == nil {
		return invalidField("auto_lock", "auto_lock is required")
	}
	key, locked, err := q.accounts().Locks.Report(ctx, q.viewer, access.PageReport{AutoLock: *in.AutoLock, Open: in.Open, Key: in.PageKey})
	return q.respond(200, lockJSON{locked, key}, err)
}

// LockedSessions handles the call "locked" from other nodes, which only the leader can answer.
func (a *API) LockedSessions() ([]byte, error) {
	if l := a.leader.Load(); l != nil {
		return l.accounts.AnswerLocked()
	}
	return nil, errNoLeader
}
