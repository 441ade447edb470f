package access

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"strconv"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	accessType = "at+jwt"
	// accessAudience tells a reader that it must obey the token's scope. Devices have also stored tokens with firstAudience.
	accessAudience, firstAudience = "teleplay-api-scoped", "teleplay-api"
	// clockLeeway is how much the clocks of two nodes, or of a node and Telegram, may differ. So an
	// access token is accepted until 60 s after it has expired.
	clockLeeway = 60 * time.Second
	// maxAccessLife is the longest time for which an access token or a ticket can be valid,
	// whatever the settings were when it was created.
	maxAccessLife = 24 * time.Hour
)

// accessClaims are the contents of an access token, which is a JWT.
type accessClaims struct {
	jwt.RegisteredClaims
	TokenID int32 `json:"sid"` // token ID of the login session; see profiles.go
	// LoginVersion is the version of the user's logins when the token was created. After the user has logged out
	// everywhere, the user's version is higher, and the leader refuses the token.
	LoginVersion int   `json:"ver"`
	TelegramID   int64 `json:"tid"`           // ID of the user's Telegram account; AUTH_USERS and the list of administrators contain such IDs
	OldApp       bool  `json:"old,omitempty"` // true = the login session belongs to an app of an older TelePlay, which logged in with only six digits

	Scope teleplay.Scope `json:"scope,omitempty"` // "" = all

	Session int32 `json:"ses,omitempty"` // ID of the login session; 0 = the same as TokenID
	Profile int32 `json:"pro,omitempty"`
	Child   bool  `json:"child,omitempty"`

	Failover bool `json:"fo,omitempty"` // true = this is a failover token
}

func (c accessClaims) session() int32 { return cmp.Or(c.Session, c.TokenID) }

// accessToken returns an access token for a login session. issued is when the token was created,
// and life is how long it is valid from then on. The same keys and parameters always give the same
// token.
func (k keySet) accessToken(user teleplay.User, s teleplay.Session, issued time.Time, life time.Duration) (string, error) {
	return k.sign(newAccessClaims(user, s, issued, life))
}

func newAccessClaims(user teleplay.User, s teleplay.Session, issued time.Time, life time.Duration) accessClaims {
	claims := accessClaims{
		RegisteredClaims: jwt.RegisteredClaims{
			Subject:   strconv.Itoa(int(user.ID)),
			Audience:  jwt.ClaimStrings{accessAudience},
			IssuedAt:  jwt.NewNumericDate(issued),
			ExpiresAt: jwt.NewNumericDate(issued.Add(life)),
		},
		TokenID:      tokenIDOf(s),
		LoginVersion: user.Version,
		TelegramID:   user.TelegramID,
		OldApp:       s.Kind == teleplay.BareCode,
		Profile:      s.Profile,
		Child:        s.Child,
	}
	if scope := ScopeOf(s); scope != teleplay.ScopeAll {
		claims.Scope = scope
	}
	if claims.TokenID != s.ID {
		claims.Session = s.ID
	}
	return claims
}

func (k keySet) sign(claims accessClaims) (string, error) {
	t := jwt.NewWithClaims(jwt.SigningMethodHS256, claims)
	t.Header["typ"] = accessType
	t.Header["kid"] = k.id
	return t.SignedString(k.access)
}

// parseAccessToken checks the format, signature, audience and times of an access token. It returns
// the ID of the user and the contents of the token. If the only problem is that the token has
// expired, it returns them together with ErrTokenExpired.
func (c *Checker) parseAccessToken(token string) (user int32, claims accessClaims, err error) {
	settings, now := c.settings.Load(), c.o.Now()
	if t, ok := settings.valid.find(token, now); ok {
		return t.user, t.claims, nil
	}
	if user, claims, err = c.verifyAccessToken(settings.keys, token); err == nil {
		settings.valid.add(token, validToken{user, claims, now})
	}
	return user, claims, err
}

func (c *Checker) verifyAccessToken(keys Keyring, token string) (user int32, claims accessClaims, err error) {
	_, err = jwt.ParseWithClaims(token, &claims, func(t *jwt.Token) (any, error) {
		if typ, _ := t.Header["typ"].(string); typ != accessType {
			return nil, ErrUnauthenticated
		}
		kid, _ := t.Header["kid"].(string)
		k, ok := keys.byID(kid)
		if !ok {
			return nil, ErrUnauthenticated
		}
		return k.access, nil
	},
		jwt.WithValidMethods([]string{"HS256"}), jwt.WithAudience(accessAudience, firstAudience), jwt.WithExpirationRequired(),
		jwt.WithIssuedAt(), jwt.WithLeeway(clockLeeway), jwt.WithTimeFunc(c.o.Now))
	// The JWT library returns one error for all invalid claims of a token. The result is
	// ErrTokenExpired only if the expiry time is the only invalid claim.
	if err != nil && (!errors.Is(err, jwt.ErrTokenExpired) || errors.Is(err, jwt.ErrTokenInvalidAudience) ||
		errors.Is(err, jwt.ErrTokenNotValidYet) || errors.Is(err, jwt.ErrTokenUsedBeforeIssued)) {
		return 0, accessClaims{}, ErrUnauthenticated
	}
	id, ok := ParseID(claims.Subject)
	if !ok || id == 0 || claims.TokenID <= 0 {
		return 0, accessClaims{}, ErrUnauthenticated
	}
	if err != nil {
		return id, claims, ErrTokenExpired
	}
	return id, claims, nil
}

// ParseID reads an ID from 0 to 2147483647. It accepts only digits, without leading zeros.
func ParseID(s string) (int32, bool) {
	if s == "" || len(s) > 10 || (s[0] == '0' && len(s) > 1) {
		return 0, false
	}
	for i := range len(s) {
		if s[i] < '0' || s[i] > '9' {
			return 0, false
		}
	}
	n, err := strconv.ParseInt(s, 10, 32)
	return int32(n), err == nil
}

// Purpose says what a client wants to do with an access token.
type Purpose int

const (
	ForCall Purpose = iota
	ForStream
	ForThumbnail
)

// ByAccessToken returns the viewer whose access token this is. accounts is nil if the library must not be
// asked; the purpose must then be ForCall.
func (c *Checker) ByAccessToken(ctx context.Context, accounts *Accounts, token string, purpose Purpose) (Viewer, error) {
	id, claims, err := c.parseAccessToken(token)
	switch {
	case errors.Is(err, ErrTokenExpired) && purpose != ForCall && !c.o.NoBareCodes:
		err = accounts.allowExpiredToken(ctx, claims, err)
	case err != nil:
		return Viewer{}, err
	}
	user := teleplay.User{}
	if err == nil {
		user, err = c.userOfSession(ctx, accounts, id, claims)
	}
	if err != nil && purpose == ForThumbnail && errors.Is(err, teleplay.ErrDenied) && accounts.isBareCodeSession(ctx, claims.session()) {
		// The old Android app hangs forever after five responses with status 401 at once, because
		// its token refresh waits in a queue behind these requests. So after its login session has
		// ended, its requests for thumbnails get status 403 instead of 401.
		return Viewer{}, errSessionEndedForbidden
	}
	if err != nil {
		return Viewer{}, err
	}
	return Viewer{
		User: user, Session: claims.session(), Scope: cmp.Or(claims.Scope, teleplay.ScopeAll), OldApp: claims.OldApp && !c.o.NoBareCodes,
		Profile: claims.Profile, Child: claims.Child, token: claims.TokenID, expires: claims.ExpiresAt.Time,
		failover: claims.Failover,
	}, nil
}

// IsSameSession reports whether two access tokens, which may have expired, belong to the same login
// session.
func (c *Checker) IsSameSession(x, y string) bool {
	_, first, _ := c.parseAccessToken(x)
	_, second, _ := c.parseAccessToken(y)
	return first.TokenID != 0 && first.session() == second.session()
}

// userOfSession returns the user of an access token. It fails if the login session of the token has
// ended, if the user is not allowed, or if this node does not know yet which sessions have ended.
func (c *Checker) userOfSession(ctx context.Context, accounts *Accounts, id int32, claims accessClaims) (teleplay.User, error) {
	if err := c.CheckLoaded(ctx); err != nil {
		return teleplay.User{}, err
	}
	if c.ended.has(claims.TokenID) {
		return teleplay.User{}, accounts.whyEnded(ctx, claims)
	}
	if accounts == nil {
		return c.userFromToken(ctx, id, claims)
	}
	user, err := accounts.cachedUser(ctx, id)
	if errors.Is(err, teleplay.ErrNotFound) || (err == nil && user.Version != claims.LoginVersion) {
		return teleplay.User{}, ErrSessionEnded
	}
	if err != nil {
		return teleplay.User{}, err
	}
	if !c.IsAllowed(user) {
		return teleplay.User{}, errUserNotAllowed
	}
	return user, nil
}

// whyEnded returns the error for an access token that is in the list of ended sessions. Only the library knows
// whether the session continues with another profile; a is nil if it must not be asked.
func (a *Accounts) whyEnded(ctx context.Context, claims accessClaims) error {
	if a == nil {
		return ErrSessionEnded
	}
	if s, err := a.catalog.Session(ctx, claims.session()); err == nil && a.checker.isSessionAlive(s) {
		return errProfileChanged
	}
	return ErrSessionEnded
}

// userFromToken returns the user whom an access token names, without reading the user from the
// library. It first updates the access lists. If that fails or takes more than a second, it uses
// the last known lists.
func (c *Checker) userFromToken(ctx context.Context, id int32, claims accessClaims) (teleplay.User, error) {
	c.refreshForRequest(ctx)
	user := teleplay.User{ID: id, TelegramID: claims.TelegramID, Version: claims.LoginVersion}
	switch {
	case c.ended.has(claims.TokenID):
		return teleplay.User{}, ErrSessionEnded
	case !c.IsAllowed(user):
		return teleplay.User{}, errUserNotAllowed
	}
	return user, nil
}

// allowExpiredToken returns nil if the login session of an expired token began with only the six
// digits of a login code, and has not ended. Old apps log in this way, and still use an access
// token in URLs and players after it has expired.
func (a *Accounts) allowExpiredToken(ctx context.Context, claims accessClaims, expired error) error {
	s, err := a.catalog.Session(ctx, claims.session())
	switch {
	case errors.Is(err, teleplay.ErrNotFound):
		return ErrSessionEnded
	case err != nil:
		return err
	case s.Kind != teleplay.BareCode:
		return expired
	case !a.checker.isSessionAlive(s):
		return ErrSessionEnded
	case tokenIDOf(s) != claims.TokenID: // the list of ended sessions has an old token ID only for a day
		return errProfileChanged
	}
	return nil
}

func (a *Accounts) isBareCodeSession(ctx context.Context, session int32) bool {
	if a.checker.o.NoBareCodes {
		return false
	}
	s, err := a.catalog.Session(ctx, session)
	return err == nil && s.Kind == teleplay.BareCode
}

// WarnAboutURLToken logs that an old app was refused because its access token is in a URL, and
// which setting allows such apps. It does so only once for each login session.
func (c *Checker) WarnAboutURLToken(token string) {
	_, claims, err := c.parseAccessToken(token)
	if err != nil && !errors.Is(err, ErrTokenExpired) {
		return
	}
	if _, known := c.refusedApps.LoadOrStore(claims.session(), true); !known {
		c.o.Log.Warn("refused an app of an older TelePlay that sends its access token in the URL of a file; to allow such apps, set LEGACY_APPS=code,url-token",
			slog.Int("session", int(claims.session())))
	}
}
