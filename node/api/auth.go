package api

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/teleplay/teleplay"
)

// authRule says which login a route of the API needs.
type authRule int

const (
	authUnlimited   authRule = iota // the route needs no login and has no rate limit, for example health checks and the web app
	authAnonymous                   // the route needs no login, but has a rate limit
	authRefresh                     // the route needs no access token, but a refresh token, which its handler checks
	authUser                        // the route needs an access token; the leader handles the request
	authUserAnyNode                 // the route needs an access token; every node responds itself, also while no node leads
	authUpload                      // like authUser, but instead of the rate limit there is a limit for requests at the same time
	authAppPassword                 // the route needs an access token or an app password; it only reads from the library
	authStream                      // the route sends the bytes of a file and needs an access token or a ticket
	authThumbnail                   // the route sends a thumbnail and needs an access token or a ticket
	authLink                        // the URL must contain the token of a public link; if the link has a password, the client must have sent it before
	authLinkUnlock                  // the URL must contain the token of a public link; the route itself checks the password of the link
)

// authenticate finds the user who sent a request, or returns why the request is refused. For files
// and thumbnails, one valid token or ticket is enough: old apps send an expired one together with a
// valid one. authenticate checks the ticket first, because this needs no database query.
func (a *API) authenticate(ctx context.Context, q *request, rule authRule) error {
	if rule == authAppPassword {
		if password, basic := basicPassword(q); basic {
			return a.authByAppPassword(ctx, q, password)
		}
		rule = authUser
	}
	if rule == authUser || rule == authUserAnyNode || rule == authUpload {
		return a.authByHeader(ctx, q, authUser)
	}
	err := error(errUnauthenticated)
	for _, by := range []func(context.Context, *request, authRule) error{a.authByTicket, a.authByHeader, a.authByURLToken} {
		e := by(ctx, q, rule)
		if e == nil {
			return nil
		}
		if errors.Is(err, errUnauthenticated) { // the client gets the first error that is not errUnauthenticated, because it says more
			err = e
		}
	}
	return err
}

// authByURLToken accepts an access token in the URL of a file or thumbnail, as ?token=, if
// LEGACY_APPS has "url-token".
func (a *API) authByURLToken(ctx context.Context, q *request, rule authRule) error {
	token := q.queryParam("token")
	if token == nil {
		return errUnauthenticated
	}
	if !a.o.URLTokens {
		a.warnAboutURLToken(*token)
		return errUnauthenticated
	}
	return a.authByAccessToken(ctx, q, *token, rule)
}

// authByHeader accepts an access token in the Authorization header or in the cookie.
func (a *API) authByHeader(ctx context.Context, q *request, rule authRule) error {
	err := error(errUnauthenticated)
	bearer, cookie := bearerToken(q), string(q.Request.Header.Cookie(accessCookieName(q.https)))
	if bearer != "" {
		err = a.authByAccessToken(ctx, q, bearer, rule)
		// If the token in the Authorization header is refused, the one in the cookie is tried for
		// streams and thumbnails. For other requests, it is tried only if the token in the header
		// has expired and both belong to the same login session; issueTokens explains why.
		if err == nil || rule == authUser && !(errors.Is(err, errTokenExpired) && a.isSameSession(bearer, cookie)) {
			return err
		}
	}
	if cookie != "" {
		if bearer == "" && isUnsafeMethod(q) && !a.isOwnOrigin(q) { // the request has a cookie but no Authorization header, so a page of another website may have sent it
			return errForeignOrigin
		}
		if c := a.authByAccessToken(ctx, q, cookie, rule); c == nil || bearer == "" {
			return c
		}
	}
	return err
}

// isSameSession reports whether two access tokens, which may have expired, belong to the same login
// session.
func (a *API) isSameSession(x, y string) bool {
	_, c, _ := a.parseAccessToken(x)
	_, d, _ := a.parseAccessToken(y)
	return c.Session != 0 && c.Session == d.Session
}

func bearerToken(q *request) string {
	h, ok := q.singleHeader("Authorization")
	if scheme, token, cut := strings.Cut(h, " "); ok && cut && strings.EqualFold(scheme, "Bearer") {
		return strings.TrimSpace(token)
	}
	return ""
}

func isUnsafeMethod(q *request) bool { return !q.IsGet() && !q.IsHead() && !q.IsOptions() }

// authByAccessToken checks an access token and stores its user and login session in q.
func (a *API) authByAccessToken(ctx context.Context, q *request, token string, rule authRule) error {
	id, c, err := a.parseAccessToken(token)
	switch {
	case errors.Is(err, errTokenExpired) && (rule == authStream || rule == authThumbnail) && !a.o.NoBareCodes:
		err = a.allowExpiredToken(ctx, q, c.Session, err)
	case err != nil:
		return err
	}
	user := teleplay.User{}
	if err == nil {
		user, err = a.userOfSession(ctx, q, id, c)
	}
	if err != nil && rule == authThumbnail && errors.Is(err, teleplay.ErrDenied) && a.isBareCodeSession(ctx, q, c.Session) {
		// The old Android app hangs forever after five responses with status 401 at once, because
		// its token refresh waits in a queue behind these requests. So after its login session has
		// ended, its requests for thumbnails get status 403 instead of 401.
		return errSessionEndedForbidden
	}
	if err != nil {
		return err
	}
	q.user, q.session, q.oldApp = user, c.Session, c.OldApp && !a.o.NoBareCodes
	return nil
}

// allowExpiredToken returns nil if the login session of an expired token began with only the six
// digits of a login code, and has not ended. Old apps log in this way, and still use an access
// token in URLs and players after it has expired.
func (a *API) allowExpiredToken(ctx context.Context, q *request, session int32, expired error) error {
	s, err := q.library.Session(ctx, session)
	switch {
	case errors.Is(err, teleplay.ErrNotFound):
		return errSessionEnded
	case err != nil:
		return err
	case s.Kind != teleplay.BareCode:
		return expired
	case !a.isSessionAlive(s):
		return errSessionEnded
	}
	return nil
}

func (a *API) isBareCodeSession(ctx context.Context, q *request, session int32) bool {
	if a.o.NoBareCodes {
		return false
	}
	s, err := q.library.Session(ctx, session)
	return err == nil && s.Kind == teleplay.BareCode
}

// userOfSession returns the user of an access token. It fails if the login session of the token has
// ended, if the user is not allowed, or if this node does not know yet which sessions have ended.
func (a *API) userOfSession(ctx context.Context, q *request, id int32, c accessClaims) (teleplay.User, error) {
	if err := a.checkSessionsLoaded(ctx); err != nil {
		return teleplay.User{}, err
	}
	if a.hasEnded(c.Session) {
		return teleplay.User{}, errSessionEnded
	}
	if q.library == nil {
		return a.userFromToken(ctx, id, c)
	}
	user, err := q.library.cachedUser(ctx, id)
	if errors.Is(err, teleplay.ErrNotFound) || (err == nil && user.Version != c.LoginVersion) {
		return teleplay.User{}, errSessionEnded
	}
	if err != nil {
		return teleplay.User{}, err
	}
	if !a.isAllowedUser(user) {
		return teleplay.User{}, errUserNotAllowed
	}
	return user, nil
}

// userFromToken returns the user whom an access token names, without reading the user from the
// library. It first updates the access lists. If that fails or takes more than a second, it uses
// the last known lists.
func (a *API) userFromToken(ctx context.Context, id int32, c accessClaims) (teleplay.User, error) {
	a.refreshForRequest(ctx)
	user := teleplay.User{ID: id, TelegramID: c.TelegramID, Version: c.LoginVersion}
	switch {
	case a.hasEnded(c.Session):
		return teleplay.User{}, errSessionEnded
	case c.TelegramID == 0: // access tokens that an older version of the server has created contain no Telegram ID
		return teleplay.User{}, errTokenExpired
	case !a.isAllowedUser(user):
		return teleplay.User{}, errUserNotAllowed
	}
	return user, nil
}

// isAllowedUser reports whether AUTH_USERS contains the user or is empty, or an administrator has
// allowed the user.
func (a *API) isAllowedUser(u teleplay.User) bool {
	allowed := a.sharedState.Load().AuthUsers
	return len(allowed) == 0 || slices.Contains(allowed, u.TelegramID) || slices.Contains(a.joined.list(), u.TelegramID)
}
