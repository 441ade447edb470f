// Package access finds out who sends a request, and for how long that holds. It turns an access token, an app
// password, a ticket or a public link into a Viewer, whatever protocol has brought it.
//
// Every node has a Checker, which needs only keys and the access lists. The leader also has Accounts: the
// logins, login sessions, app passwords and public links in the catalog.
//
// Package limits, below it, has the rate limits.
package access

import (
	"cmp"
	"context"
	"io"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Options configure the Checker of one node. Only BotToken, NoBareCodes and EndedSessionsFile may be missing.
type Options struct {
	Settings
	Library           int64         // the first storage channel; tickets that name another one are refused
	BotToken          []byte        // checks the init data of Mini Apps
	AccessLife        time.Duration // how long an access token is valid
	NoBareCodes       bool          // true = nobody can log in with only the six digits of a login code
	EndedSessionsFile string        // where the access lists are stored; "" = nowhere
	Limits            *limits.Set
	// CallLeader sends the leader a call, whose body may be nil, and decodes the JSON of its answer into response.
	CallLeader func(ctx context.Context, name string, body []byte, response any) error
	// CallFollowers sends all other nodes a call without a body, and waits until they have answered or ctx ends.
	CallFollowers func(ctx context.Context, name string)

	Now  func() time.Time
	Rand io.Reader
	Log  *slog.Logger
}

// Settings are the options that can change while the node runs.
type Settings struct {
	Secret, PreviousSecret []byte  // JWT_SECRET, and the one before it or nil
	Users, Admins          []int64 // AUTH_USERS and ADMIN_USERS
	keys                   Keyring
	valid                  *validTokens
}

// Checker checks tokens and tickets without the library, so it works on every node. Any goroutine may use it.
type Checker struct {
	Grants Grants

	o             Options // the current Settings are in settings
	settings      atomic.Pointer[Settings]
	ended         endedSessions
	locked        lockedSessions
	joined        joinedPeople
	watched       permits
	answers       answers
	refusedApps   sync.Map                 // set of the IDs of login sessions whose app WarnAboutURLToken has already reported in the log
	leader        atomic.Pointer[Accounts] // nil = this node does not lead
	leaderChanged chan struct{}            // receives a value when this node has become the leader
}

// New returns a Checker. It refuses everybody until Load, Run or Lead has read the access lists.
func New(o Options) *Checker {
	c := &Checker{o: o, leaderChanged: make(chan struct{}, 1)}
	c.Grants = Grants{checker: c, byRequest: recent.Map[RequestHash, Grant]{Max: maxGrants, Now: o.Now}}
	c.ended = endedSessions{now: o.Now, log: o.Log, filePath: o.EndedSessionsFile, keys: c.Keys, endedAt: map[int32]time.Time{}}
	c.answers.due, c.answers.byUse.Max = make(chan struct{}, 1), maxAnswers
	c.Change(o.Settings)
	return c
}

// Change replaces the settings, and stops the streams of users who are no longer allowed.
func (c *Checker) Change(s Settings) {
	s.keys = newKeyring(s.Secret, s.PreviousSecret)
	s.valid = new(validTokens)
	s.valid.tokens.Max = maxValidTokens
	c.settings.Store(&s)
	// The list of ended sessions must be saved again, encrypted with the new JWT_SECRET, because this node may not know
	// the old one after a restart.
	c.ended.markUnsaved()
	c.stopRefused()
}

// Keys returns the keys that were derived from the current JWT_SECRET, and after them those of the
// previous one.
func (c *Checker) Keys() Keyring { return c.settings.Load().keys }

// IsAllowed reports whether a user may use the library.
func (c *Checker) IsAllowed(u teleplay.User) bool { return c.people().Allows(u.TelegramID) }

// IsAdmin reports whether a user is an administrator.
func (c *Checker) IsAdmin(u teleplay.User) bool { return c.people().IsAdmin(u.TelegramID) }

// OtherAdmins returns the Telegram IDs of the administrators, without that of this user.
func (c *Checker) OtherAdmins(u teleplay.User) []int64 {
	return slices.DeleteFunc(slices.Clone(c.people().Administrators()), func(id int64) bool { return id == u.TelegramID })
}

// hasLostAccess reports whether the user of an open request is no longer allowed. It returns
// false if this node does not know the Telegram account. This is so for forwarded requests, whose
// login the leader checks.
func (c *Checker) hasLostAccess(u teleplay.User) bool { return u.TelegramID != 0 && !c.IsAllowed(u) }

// Lead makes the Checker read the access lists from a catalog, until end is called. It fails if it cannot
// read them now, because it could not refuse the tokens of ended login sessions and of removed people.
func (c *Checker) Lead(ctx context.Context, db *catalog.DB) (accounts *Accounts, end func(), err error) {
	accounts = &Accounts{checker: c, catalog: db, users: map[int32]teleplay.User{}}
	accounts.Profiles, accounts.Apps = &Profiles{accounts, db}, &Apps{accounts: accounts, catalog: db}
	accounts.Logins = Logins{c, db, accounts.Profiles}
	accounts.Locks = newLocks(accounts)
	if err := accounts.Locks.begin(ctx); err != nil {
		return nil, nil, err
	}
	if err := c.readLists(ctx, accounts); err != nil {
		return nil, nil, err
	}
	c.leader.Store(accounts)
	sleep.Wake(c.leaderChanged)
	return accounts, func() { c.leader.CompareAndSwap(accounts, nil) }, nil
}

// Viewer is somebody whose login, ticket or public link was accepted.
type Viewer struct {
	User    teleplay.User  // for a public link, the owner of the link
	Session int32          // ID of the login session, or the negative of the ID of an app password; 0 = nobody is logged in
	Scope   teleplay.Scope // of the login session or app password; "" for a ticket or a public link
	OldApp  bool           // true = an app of an older TelePlay, which has logged in with only the six digits of a login code
	Profile int32          // the profile that the login session or app password uses, or used when it got the ticket; 0 = the user themself
	Child   bool           // true = Profile is a child's, so the login can only watch
	Device  int32          // the device of another project's app, for Keyring.ItemID; 0 = another kind of login
	App     string         // the name with which that app has logged in
	// Ticket is the only file that the viewer may open. The viewer has a ticket for it, or the leader has
	// sent one to this node. nil = no ticket was used.
	Ticket *teleplay.File
	Link   *teleplay.Link
	Proof  string // shows that the password of Link is known; "" = it has none

	grantedUse linkUse   // what the leader has said about Link, together with Ticket
	token      int32     // the token ID in the access token or ticket; 0 = the same as Session
	expires    time.Time // when the access token expires
	failover   bool      // whether the access token is a failover token
	byItemID   bool      // whether the viewer has sent only the id of an item
	openUntil  time.Time // when that id stops opening its file; zero for other viewers
}

// tokenID returns the ID that is added to the list of ended sessions when the viewer's access ends.
func (v Viewer) tokenID() int32 { return cmp.Or(v.token, v.Session) }

// IsLoggedIn reports whether the viewer has a login session or an app password, and not only a ticket or a
// public link. Has says what the viewer may do.
func (v Viewer) IsLoggedIn() bool { return v.Session != 0 && v.Ticket == nil && v.Link == nil }

// Watcher returns the id for which the catalog is read: that of the profile, or else that of the user.
func (v Viewer) Watcher() int32 { return cmp.Or(v.Profile, v.User.ID) }

// HasSession is like IsLoggedIn, but false for an app password.
func (v Viewer) HasSession() bool { return v.IsLoggedIn() && v.Session > 0 }

// useOf returns the terms on which a guest gets a file; "" for other viewers.
func (v Viewer) useOf(f teleplay.File) linkUse {
	if v.Link == nil || v.Ticket != nil {
		return v.grantedUse
	}
	return newLinkUse(*v.Link, f.ID)
}
