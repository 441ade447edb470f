package api_test

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestInvalidAccessTokens(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Misses = 1000 })
	l := srv.Login(srv.Ada)
	now := srv.Clock.Now()
	header := map[string]any{"typ": "at+jwt", "kid": apitest.KeyID()}
	good := map[string]any{
		"sub": strconv.Itoa(int(srv.Ada.ID)), "aud": "teleplay-api", "sid": l.SessionID, "ver": 1, "iat": now.Unix(), "exp": now.Add(time.Minute).Unix(),
	}
	key := apitest.DerivedKey("access/1")
	but := func(m map[string]any, change ...any) map[string]any {
		out := map[string]any{}
		for k, v := range m {
			out[k] = v
		}
		for i := 0; i < len(change); i += 2 {
			if out[change[i].(string)] = change[i+1]; change[i+1] == nil {
				delete(out, change[i].(string))
			}
		}
		return out
	}
	hs := jwt.SigningMethodHS256
	me := func(token string) apitest.Call {
		return apitest.Call{Method: "GET", Path: "/api/auth/me", Token: token}
	}
	srv.WantStatus(200, me(apitest.SignToken(t, hs, key, header, good)))
	part := strings.Split(l.AccessToken, ".")
	for name, token := range map[string]string{
		"alg none":                      apitest.SignToken(t, jwt.SigningMethodNone, jwt.UnsafeAllowNoneSignatureType, header, good),
		"alg HS512":                     apitest.SignToken(t, jwt.SigningMethodHS512, key, header, good),
		"alg HS384":                     apitest.SignToken(t, jwt.SigningMethodHS384, key, header, good),
		"no signature":                  part[0] + "." + part[1] + ".",
		"only two parts":                part[0] + "." + part[1],
		"another payload":               part[0] + "." + strings.Split(apitest.SignToken(t, hs, key, header, but(good, "sub", "1")), ".")[1] + "." + part[2],
		"signed with the refresh key":   apitest.SignToken(t, hs, apitest.DerivedKey("refresh/1"), header, good),
		"signed with the secret itself": apitest.SignToken(t, hs, apitest.Secret, header, good),
		"signed with an empty key":      apitest.SignToken(t, hs, []byte{}, header, good),
		"typ JWT":                       apitest.SignToken(t, hs, key, but(header, "typ", "JWT"), good),
		"typ missing":                   apitest.SignToken(t, hs, key, but(header, "typ", nil), good),
		"kid missing":                   apitest.SignToken(t, hs, key, but(header, "kid", nil), good),
		"kid with a path":               apitest.SignToken(t, hs, key, but(header, "kid", "../../../../dev/null"), good),
		"kid empty":                     apitest.SignToken(t, hs, []byte{}, but(header, "kid", ""), good),
		"kid number":                    apitest.SignToken(t, hs, key, but(header, "kid", 0), good),
		"aud wrong":                     apitest.SignToken(t, hs, key, header, but(good, "aud", "other")),
		"aud missing":                   apitest.SignToken(t, hs, key, header, but(good, "aud", nil)),
		"aud wrong, expired":            apitest.SignToken(t, hs, key, header, but(good, "aud", "other", "exp", now.Add(-time.Hour).Unix())),
		"exp missing":                   apitest.SignToken(t, hs, key, header, but(good, "exp", nil)),
		"exp in the past":               apitest.SignToken(t, hs, key, header, but(good, "exp", now.Add(-2*time.Minute).Unix())),
		"nbf in the future":             apitest.SignToken(t, hs, key, header, but(good, "nbf", now.Add(5*time.Minute).Unix())),
		"iat in the future":             apitest.SignToken(t, hs, key, header, but(good, "iat", now.Add(5*time.Minute).Unix())),
		"sub missing":                   apitest.SignToken(t, hs, key, header, but(good, "sub", nil)),
		"sub is a name":                 apitest.SignToken(t, hs, key, header, but(good, "sub", "ada")),
		"sub unknown":                   apitest.SignToken(t, hs, key, header, but(good, "sub", "2147483647")),
		"sid missing":                   apitest.SignToken(t, hs, key, header, but(good, "sid", nil)),
		"ver outdated":                  apitest.SignToken(t, hs, key, header, but(good, "ver", 0)),
		"refresh token":                 l.RefreshToken,
		"garbage":                       "dead.dead.dead",
	} {
		if a := srv.Do(me(token)); a.StatusCode != 401 || a.Header.Get("WWW-Authenticate") != "Bearer" {
			t.Errorf("invalid access token (%s): want status 401 and WWW-Authenticate: Bearer, got status %d: %s", name, a.StatusCode, a.Bytes)
		}
	}
	// an access token that expired 50 s ago still works, because the clocks of two nodes may differ by 60 s
	srv.WantStatus(200, me(apitest.SignToken(t, hs, key, header, but(good, "exp", now.Add(-50*time.Second).Unix()))))
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	// Without LEGACY_APPS=url-token, no request may send its access token in the URL.
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?token=%s", f.ID, l.AccessToken)})
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: "/api/auth/me?token=" + l.AccessToken})
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: "/api/auth/me", Header: http.Header{"Authorization": {"Basic YTpi"}}})
}

func TestAccessTokenExpires(t *testing.T) {
	srv := newTestServer(t)
	l := srv.Login(srv.Ada)
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	srv.Clock.Advance(16*time.Minute + time.Second)
	srv.WantError(401, "token_expired", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: l.AccessToken})
	srv.WantError(401, "token_expired", apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: l.AccessToken})
}

// A node remembers the tokens that it has checked. They must expire all the same.
func TestUsedAccessTokenExpires(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.AccessLife = time.Hour })
	request := apitest.GetWith(srv.Login(srv.Ada).AccessToken, "/api/auth/me")
	srv.WantStatus(200, request)
	srv.Clock.Advance(2 * time.Hour)
	srv.WantError(401, "token_expired", request)
}
