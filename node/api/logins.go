package api

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// loginRoutes give tokens to clients.
type loginRoutes struct {
	converter
	*origins
	*lifetime
	disconnects *disconnects
	log         *slog.Logger

	noBareCodes, urlTokens bool // as in Options
	version                string
	connection             func(site string) Connection
}

// writeLogin responds to a successful login with the tokens, the user, and the ID and the scope of
// the login session.
func (rt loginRoutes) writeLogin(ctx context.Context, q *request, login access.Login) error {
	site := q.site()
	if nodes := q.members(); site == "" && len(nodes) > 1 { // a node of another site may lead later
		site = nodes[0].Site
	}
	if err := q.library().NoteLoginSite(ctx, login, site); err != nil { // the client needs its tokens in any case
		rt.log.Debug("storing the site of a login failed", slog.String("request", q.id), slog.Any("err", err))
	}
	tokens, err := rt.issueTokens(ctx, q, login)
	return q.respond(200, loginJSON{tokens, login.Session.ID, tokens.User.Scope}, err)
}

// issueTokens returns the access token, the refresh token and the user for the response to a login or a token
// refresh. If a page of this server sent the request, it also stores them in cookies.
//
// The old web app puts its access token into the URL of a film. If the app got another token, it
// would load the film again, from the beginning. So if LEGACY_APPS has "code" and "url-token",
// the old web app gets the session's first access token again at each refresh, made with the
// previous JWT_SECRET if there is one. When this token has expired, it opens only media: for other
// requests, authByHeader accepts the new token in the cookie.
func (rt loginRoutes) issueTokens(ctx context.Context, q *request, login access.Login) (_ tokensJSON, err error) {
	rt.setCookies(q, login)
	if rt.urlTokens && !rt.noBareCodes && login.Session.Kind == teleplay.BareCode && rt.isOwnOrigin(q) {
		login.AccessToken, err = q.logins().FirstAccessToken(login)
	}
	user := rt.ownUserJSON(login.User, access.ScopeOf(login.Session), login.Profile)
	user.Locked = rt.access.IsLocked(login.Session.ID)
	if language, err := q.library().TextLanguageOfLogin(ctx, login); err == nil { // the client needs its new tokens in any case
		user.Language = &language
	}
	return tokensJSON{login.AccessToken, login.RefreshToken, "bearer", int(login.AccessLife / time.Second), user}, err
}

// refreshLogin handles POST /api/auth/refresh: a client sends its refresh token and gets a new
// access token and a new refresh token.
func (rt loginRoutes) refreshLogin(ctx context.Context, q *request) error {
	var in struct {
		Token string `json:"refresh_token"`
		Old   string `json:"refreshToken"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	token := cmp.Or(in.Token, in.Old)
	if token == "" {
		if token = string(q.Request.Header.Cookie(refreshCookieName(q.https))); token != "" && !rt.isOwnOrigin(q) {
			return errForeignOrigin
		}
	}
	switch {
	case token == "" && rt.isOwnOrigin(q):
		return access.ErrUnauthenticated // if the web app sends no refresh token, nobody is logged in there
	case token == "":
		return invalidField("refresh_token", "a refresh token is required")
	}
	retrying, stopWatching := rt.disconnects.untilDisconnect(rt.whileServing, q)
	login, err := q.logins().Refresh(ctx, retrying, token)
	stopWatching()
	if err != nil {
		if access.IsLoginEnded(err) {
			return err
		}
		rt.log.Warn("token refresh failed, closing the connection without a response", slog.String("request", q.id), slog.Any("err", err))
		return errClientGone
	}
	tokens, err := rt.issueTokens(ctx, q, login)
	return q.respond(200, tokens, err)
}

// loginByLink handles POST /api/auth/web-link: it logs a user in with the key of a login link from
// the bot. The key works only once. If the field peek in the request is true, loginByLink only
// returns whose account the link opens, and the key can still be used. So the user can decide
// before logging in.
func (rt loginRoutes) loginByLink(ctx context.Context, q *request) error {
	var in struct {
		Key  string `json:"key"`
		Peek bool   `json:"peek"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Key == "" {
		return invalidField("key", "the key of a login link is required")
	}
	if in.Peek {
		user, err := q.logins().UserOfKey(ctx, in.Key, q.address)
		return q.respond(200, linkUserJSON{rt.userJSON(user)}, err)
	}
	login, err := q.logins().ByKey(ctx, in.Key, q.device("web"))
	if err != nil {
		return err
	}
	return rt.writeLogin(ctx, q, login)
}

// loginByMiniApp handles POST /api/auth/telegram. When a user opens the web app inside Telegram, as
// a Mini App, the app gets init data that Telegram has signed. With this data, the app logs the
// user in.
func (rt loginRoutes) loginByMiniApp(ctx context.Context, q *request) error {
	var in struct {
		Data string `json:"init_data"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Data == "" {
		return invalidField("init_data", "the init data of the Mini App is required")
	}
	login, err := q.logins().ByMiniApp(ctx, in.Data, q.device("telegram"))
	if err != nil {
		return err
	}
	return rt.writeLogin(ctx, q, login)
}

type failoverTokenJSON struct {
	AccessToken string `json:"access_token"`
	TokenType   string `json:"token_type"`
	ExpiresIn   int    `json:"expires_in"`
}

// createFailoverToken handles POST /api/auth/pass: it gives the web app an access token with which
// the app can continue at another node.
func (rt loginRoutes) createFailoverToken(ctx context.Context, q *request) error {
	if !rt.isOwnOrigin(q) {
		return errForeignOrigin
	}
	token := string(q.Request.Header.Cookie(refreshCookieName(q.https)))
	if token == "" {
		return access.ErrUnauthenticated
	}
	token, err := q.logins().FailoverToken(ctx, token)
	return q.respond(200, failoverTokenJSON{token, "bearer", int(access.FailoverTokenLife / time.Second)}, err)
}

// botInfo handles GET /api/auth/bot-info: it returns the name of the main bot and the version of
// the server.
func (rt loginRoutes) botInfo(_ context.Context, q *request) error {
	bot, ok := q.leader.parts.Bot()
	if !ok {
		return errBotNotConnected
	}
	return q.respond(200, botJSON{bot.Username, shapes.NullIfEmpty(bot.FirstName), rt.version, rt.connection("").Telegram}, nil)
}

var errBotNotConnected = teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", "The bot is not connected to Telegram yet. Try again in a few seconds.")
