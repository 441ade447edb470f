package access

import (
	"cmp"
	"context"
	"errors"
	"log/slog"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The tokens and tickets of a login session name its profile, so no request has to look it up. They also contain
// the session's token ID, which the list of ended sessions is about. When the session gets another profile, it
// gets a new token ID, and the old one is added to that list. So all nodes refuse the earlier tokens and
// tickets and stop their streams. The refresh token stays valid, so a client that has missed the change
// gets the new tokens with its next refresh.

// Profiles reads and changes the profiles and the PIN of a viewer, and the profile of the viewer's login session.
type Profiles struct {
	accounts *Accounts
	catalog  *catalog.DB
}

// List returns the profiles of the viewer's user.
func (p *Profiles) List(ctx context.Context, v Viewer) ([]teleplay.Profile, error) {
	return p.catalog.Profiles.List(ctx, v.User.ID)
}

// Current returns the profile that a viewer uses, or nil.
func (p *Profiles) Current(ctx context.Context, v Viewer) (*teleplay.Profile, error) {
	return p.find(ctx, v.User.ID, v.Profile)
}

func (p *Profiles) find(ctx context.Context, user, id int32) (*teleplay.Profile, error) {
	if id == 0 {
		return nil, nil
	}
	profile, err := p.catalog.Profiles.Get(ctx, user, id)
	return &profile, err
}

// Add gives the viewer's user a further profile.
func (p *Profiles) Add(ctx context.Context, v Viewer, profile teleplay.Profile) (teleplay.Profile, error) {
	profile.User = v.User.ID
	return p.catalog.Profiles.Add(ctx, profile)
}

// Change changes a profile, also for the login sessions that use it.
func (p *Profiles) Change(ctx context.Context, v Viewer, id int32, c teleplay.ProfileChange) (teleplay.Profile, error) {
	profile, err := p.catalog.Profiles.Change(ctx, v.User.ID, id, c)
	if err == nil {
		p.refreshAllNodes(ctx)
	}
	return profile, err
}

// Delete deletes a profile. If it is a child's, the login sessions that use it end.
func (p *Profiles) Delete(ctx context.Context, v Viewer, id int32) error {
	err := p.catalog.Profiles.Delete(ctx, v.User.ID, id)
	if err == nil {
		p.refreshAllNodes(ctx)
	}
	return err
}

var errSwitchInFailover = teleplay.Fail(teleplay.ErrDenied, "forbidden",
	"The node of this page does not respond. To switch the profile, reload the page later, or open TelePlay at another node.")

// Choice is a request to switch the profile.
type Choice struct {
	Profile  int32  // 0 = the user themself
	PIN      string // "" = none was sent
	FromPage bool   // true = a page of this server has sent it
}

// Switch chooses the profile of the viewer's login session, and opens the session if it is locked. The result has a
// refresh token only for an app that needs one; see replacesRefreshToken.
//
// The new access token expires no later than the one that the viewer has used. Otherwise a stolen access token
// could be renewed forever without a token refresh, which is where the server notices a theft. A failover token cannot
// switch, because only the page's own node can replace its cookies.
func (p *Profiles) Switch(ctx context.Context, v Viewer, c Choice) (Login, error) {
	if v.failover {
		return Login{}, errSwitchInFailover
	}
	a := p.accounts
	s, err := a.sessionOf(ctx, v)
	if err != nil {
		return Login{}, err
	}
	withRefreshToken := replacesRefreshToken(s) && !c.FromPage
	user, err := a.catalog.User(ctx, s.User) // the cached user may not know of a new PIN yet
	if err != nil {
		return Login{}, err
	}
	locked, changes := a.Locks.has(s.ID), c.Profile != s.Profile
	if err := p.checkChoice(ctx, user, s, locked, c); err != nil {
		return Login{}, err
	}
	if changes {
		if s, err = p.catalog.Profiles.Switch(ctx, s, c.Profile); err != nil {
			return Login{}, err
		}
		a.checker.ended.add(v.tokenID())
	}
	// This comes second: a child's profile opens without the PIN, and the adult's tokens must have ended by then.
	err = a.Locks.open(ctx, s.ID)
	if changes || locked {
		p.refreshAllNodes(ctx)
	}
	if err != nil {
		return Login{}, err
	}
	life := min(a.checker.o.AccessLife, max(0, v.expires.Sub(a.checker.o.Now())))
	login, err := a.Logins.loginFor(ctx, user, s, a.Logins.signingKeys(s), life)
	if !withRefreshToken {
		login.RefreshToken = ""
	}
	return login, err
}

// checkChoice returns nil if a login session may get the chosen profile.
func (p *Profiles) checkChoice(ctx context.Context, user teleplay.User, s teleplay.Session, locked bool, c Choice) error {
	to, err := p.find(ctx, s.User, c.Profile)
	leavesChild := s.Child && c.Profile != s.Profile
	switch {
	case err != nil: // a request for a deleted profile must not count as a guess
		return err
	case user.HasPIN && c.PIN != "":
		return p.checkPIN(ctx, user.ID, c.PIN)
	case user.HasPIN && (leavesChild || (locked && (to == nil || !to.IsChild()))):
		return errPINRequired
	case leavesChild:
		return p.checkLeave(ctx, s.ID, c.Profile)
	}
	return nil
}

// replacesRefreshToken reports whether the app of a login session may replace its refresh token by the one from a switch,
// and so needs one. Browsers have theirs in a cookie, and apps that report their pages keep theirs.
func replacesRefreshToken(s teleplay.Session) bool {
	inBrowser := s.Kind == "" || s.Client == "web"
	return !inBrowser && s.AutoLock == ""
}

// sessionOf reads the login session of a viewer. It fails if the session has ended, or has got another profile.
func (a *Accounts) sessionOf(ctx context.Context, v Viewer) (teleplay.Session, error) {
	s, err := a.catalog.Session(ctx, v.Session)
	switch {
	case errors.Is(err, teleplay.ErrNotFound), err == nil && !a.checker.isSessionAlive(s):
		err = ErrSessionEnded
	case err == nil && tokenIDOf(s) != v.tokenID():
		err = errProfileChanged
	}
	return s, err
}

// refreshAllNodes makes this node and the followers read the access lists now. A node that fails does so within
// accessRefresh.
func (p *Profiles) refreshAllNodes(ctx context.Context) {
	c := p.accounts.checker
	if err := c.Refresh(ctx); err != nil {
		c.o.Log.Warn(accessListsFailed, slog.Any("err", err))
	}
	ctx, cancel := context.WithTimeout(ctx, followerTimeout)
	defer cancel()
	c.o.CallFollowers(ctx, "refresh")
}

// tokenIDOf returns the ID in the current tokens and tickets of a login session.
func tokenIDOf(s teleplay.Session) int32 { return cmp.Or(s.TokenID, s.ID) }

// ScopeOf returns what a login session may do with its current profile.
func ScopeOf(s teleplay.Session) teleplay.Scope {
	if s.Child {
		return teleplay.ScopeWatch
	}
	return cmp.Or(s.Scope, teleplay.ScopeAll)
}
