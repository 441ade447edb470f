package api

import (
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/valyala/fasthttp"
)

// refreshPath is the path of the cookie with the refresh token: browsers send this cookie only to
// /api/auth and to the paths below it.
const refreshPath = "/api/auth"

// accessCookieName and refreshCookieName return the names of the cookies for the access token and
// the refresh token. Browsers accept cookies with the prefix __Host- or __Secure- only over HTTPS.
// So over plain HTTP, for example in a home network, the names have no prefix.
func accessCookieName(https bool) string {
	if https {
		return "__Host-tp"
	}
	return "tp"
}

func refreshCookieName(https bool) string {
	if https {
		return "__Secure-tpr"
	}
	return "tpr"
}

// setCookies stores the access token and the refresh token in cookies that scripts cannot read, but
// only if a page of this server sent the request. Otherwise a page of another website could log its
// visitor in as somebody else.
func (rt loginRoutes) setCookies(q *request, login access.Login) {
	if !rt.isOwnOrigin(q) {
		return
	}
	setCookie(q, accessCookieName(q.https), login.AccessToken, "/", login.AccessLife)
	if login.RefreshToken != "" {
		setCookie(q, refreshCookieName(q.https), login.RefreshToken, refreshPath, access.RefreshLife)
	}
}

func clearCookies(q *request) {
	setCookie(q, accessCookieName(q.https), "", "/", -1)
	setCookie(q, refreshCookieName(q.https), "", refreshPath, -1)
}

func setCookie(q *request, name, value, path string, life time.Duration) {
	c := fasthttp.AcquireCookie()
	defer fasthttp.ReleaseCookie(c)
	c.SetKey(name)
	c.SetValue(value)
	c.SetPath(path)
	c.SetHTTPOnly(true)
	c.SetSecure(q.https)
	c.SetSameSite(fasthttp.CookieSameSiteStrictMode)
	if life < 0 {
		c.SetExpire(fasthttp.CookieExpireDelete)
	} else {
		c.SetMaxAge(int(life / time.Second))
	}
	q.Response.Header.SetCookie(c)
}
