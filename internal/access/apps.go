package access

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Other projects' apps cannot refresh a token. So such an app gets one random token for its whole login session,
// which only the leader can check. The session has the scope watch and keeps its profile. It has no refresh
// token, and so gives no access token for the API.

// extendInterval is how long after its last extension the use of a login extends it again.
const extendInterval = time.Hour

// Apps begins and checks the logins of other projects' apps.
type Apps struct {
	accounts *Accounts
	catalog  *catalog.DB

	mu   sync.Mutex
	used map[int32]time.Time // the new end of each login session that extendUsed must extend; guarded by mu
}

// AppDevice is where an app logs in. Apps cleans its texts.
type AppDevice struct {
	Device
	ID string // the app's own id for the device; may be ""
}

// AppLogin is the result of an app's login.
type AppLogin struct {
	Token  string // only letters and digits
	Viewer Viewer
}

var errNoAppCode = teleplay.Fail(teleplay.ErrNotFound, "", "This login code is unknown, refused, used or expired. Get a new one.")

// AddCode creates a login code, which the user sends to the bot. The secret has only letters and digits.
func (a *Apps) AddCode(ctx context.Context, d AppDevice) (c teleplay.LoginCode, secret string, err error) {
	o := &a.accounts.checker.o
	if err := o.Limits.Codes.Take(d.Address); err != nil {
		return c, "", err
	}
	if secret, err = a.randomDigits(32); err != nil {
		return c, "", err
	}
	c, err = a.catalog.AddCode(ctx, teleplay.LoginCode{
		Kind: teleplay.AppCode, DeviceHash: hash(secret), Address: d.Address, DeviceName: CleanText(d.Name, MaxName), Client: CleanText(d.Client, MaxName),
		Expires: o.Now().Add(deviceCodeLife), Scope: teleplay.ScopeWatch,
	})
	return c, secret, err
}

// Code returns the login code of a secret if it is waiting, asked or approved, and otherwise ErrNotFound. Apps ask
// up to once a second, so only unknown secrets count for the limit of the address.
func (a *Apps) Code(ctx context.Context, secret, address string) (teleplay.LoginCode, error) {
	c, err := a.catalog.Apps.Code(ctx, hash(secret))
	switch {
	case errors.Is(err, teleplay.ErrNotFound):
		if err = a.accounts.checker.o.Limits.Verify.Take(address); err == nil {
			err = errNoAppCode
		}
	case err != nil:
	case c.State == teleplay.CodeWaiting, c.State == teleplay.CodeAsked, c.State == teleplay.CodeApproved:
		return c, nil
	default:
		err = errNoAppCode
	}
	return teleplay.LoginCode{}, err
}

// ByCode logs an app in whose login code the user has confirmed. The session has the names that the bot has shown.
func (a *Apps) ByCode(ctx context.Context, secret string, d AppDevice) (AppLogin, error) {
	c, err := a.Code(ctx, secret, d.Address)
	if errors.Is(err, teleplay.ErrNotFound) || (err == nil && c.State != teleplay.CodeApproved) {
		return AppLogin{}, ErrUnauthenticated
	}
	if err != nil {
		return AppLogin{}, err
	}
	user, err := a.catalog.User(ctx, c.User)
	if err != nil {
		return AppLogin{}, fmt.Errorf("find the user who confirmed the login code: %w", err)
	}
	if !a.accounts.Logins.mayLogIn(ctx, user) {
		return AppLogin{}, errLoginRefused
	}
	d.Name, d.Client = c.DeviceName, c.Client
	return a.logIn(user, d, func(s teleplay.Session) (teleplay.Session, error) { return a.catalog.SpendCode(ctx, c.ID, s) })
}

// ByPassword logs an app in with an app password that has the right Watch. The login has the profile of the
// password, and ends when the password is deleted.
func (a *Apps) ByPassword(ctx context.Context, password string, d AppDevice) (AppLogin, error) {
	v, err := a.accounts.ByAppPassword(ctx, password, d.Address)
	if err == nil {
		err = v.Check(Watch)
	}
	if err != nil {
		return AppLogin{}, err
	}
	return a.logIn(v.User, d, func(s teleplay.Session) (teleplay.Session, error) {
		return a.catalog.Apps.LogIn(ctx, passwordHash(password), s)
	})
}

// logIn makes a token and a login session, which store adds to the catalog.
func (a *Apps) logIn(user teleplay.User, d AppDevice, store func(teleplay.Session) (teleplay.Session, error)) (AppLogin, error) {
	token, err := a.randomDigits(16)
	if err != nil {
		return AppLogin{}, err
	}
	s, err := a.accounts.Logins.newSession(0, user.ID, teleplay.AppCode, Device{
		Address: d.Address,
		Name:    CleanText(d.Name, MaxName),
		Client:  CleanText(d.Client, MaxName),
	})
	if err != nil {
		return AppLogin{}, err
	}
	s.Hash, s.Generation = hash(token), 0 // refresh tokens are counted from 1, so none is valid
	if d.ID != "" {
		s.DeviceHash = hash(d.ID)
	}
	s, err = store(s)
	if errors.Is(err, teleplay.ErrNotFound) || errors.Is(err, teleplay.ErrConflict) { // the code or the password has ended since it was checked
		return AppLogin{}, ErrUnauthenticated
	}
	if err != nil {
		return AppLogin{}, err
	}
	return AppLogin{token, appViewer(user, s)}, nil
}

// randomDigits returns n random bytes as hex digits.
func (a *Apps) randomDigits(n int) (string, error) {
	b := make([]byte, n)
	if _, err := io.ReadFull(a.accounts.checker.o.Rand, b); err != nil {
		return "", fmt.Errorf("create a secret for an app: %w", err)
	}
	return hex.EncodeToString(b), nil
}

// ByToken returns the viewer whose token this is. It writes nothing: Checker.Run extends the login within 20 s.
func (a *Apps) ByToken(ctx context.Context, token string) (Viewer, error) {
	s, err := a.catalog.Apps.ByToken(ctx, hash(token))
	if errors.Is(err, teleplay.ErrNotFound) {
		return Viewer{}, ErrUnauthenticated
	}
	if err != nil {
		return Viewer{}, err
	}
	v, err := a.viewer(ctx, s)
	if now := a.accounts.checker.o.Now(); err == nil && now.Sub(s.LastSeen) >= extendInterval {
		a.noteUse(s, now)
	}
	return v, err
}

// viewer returns the viewer of a stored session. It needs no version of the user's logins, because "log out
// everywhere" ends all sessions in the transaction that raises the version.
func (a *Apps) viewer(ctx context.Context, s teleplay.Session) (Viewer, error) {
	if !a.accounts.checker.isSessionAlive(s) {
		return Viewer{}, ErrSessionEnded
	}
	user, err := a.accounts.cachedUser(ctx, s.User)
	if err != nil {
		return Viewer{}, err
	}
	if !a.accounts.checker.IsAllowed(user) {
		return Viewer{}, errUserNotAllowed
	}
	return appViewer(user, s), nil
}

func appViewer(user teleplay.User, s teleplay.Session) Viewer {
	return Viewer{User: user, Session: s.ID, Scope: teleplay.ScopeWatch, Profile: s.Profile, Child: s.Child, Device: s.Device, App: s.Client, token: s.TokenID}
}

func (a *Apps) noteUse(s teleplay.Session, now time.Time) {
	expires := now.Add(RefreshLife)
	if last := s.Created.AddDate(maxSessionYears, 0, 0); expires.After(last) { // the catalog would list it as logged in
		expires = last
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.used == nil {
		a.used = map[int32]time.Time{}
	}
	a.used[s.ID] = expires
}

// extendUsed stores the uses that ByToken has noted. If that fails, the next request of each app notes its use
// again.
func (a *Apps) extendUsed(ctx context.Context) {
	a.mu.Lock()
	used := a.used
	a.used = nil
	a.mu.Unlock()
	if len(used) == 0 {
		return
	}
	wait, cancel := context.WithTimeout(ctx, accessTimeout) // the access lists are read next
	defer cancel()
	if err := a.catalog.Apps.Extend(wait, used); err != nil && ctx.Err() == nil {
		a.accounts.checker.o.Log.Warn("extending the logins of apps failed, retrying after their next requests", slog.Any("err", err))
	}
}
