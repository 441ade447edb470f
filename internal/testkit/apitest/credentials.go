package apitest

import (
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/base64"
	"maps"
	"path"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

var Secret = []byte("a secret of at least thirty-two bytes")

// DerivedKey returns the key that the API derives from JWT_SECRET for one kind of token, for
// example with the label "access/1" for access tokens.
func DerivedKey(label string) []byte {
	b, err := hkdf.Key(sha256.New, Secret, nil, "teleplay "+label, 32)
	if err != nil {
		panic(err)
	}
	return b
}

func KeyID() string {
	b, err := hkdf.Key(sha256.New, Secret, nil, "teleplay kid/1", 6)
	if err != nil {
		panic(err)
	}
	return base64.RawURLEncoding.EncodeToString(b)
}

// SignToken creates a JWT with any signing method, header and claims, also invalid ones.
func SignToken(t *testing.T, method jwt.SigningMethod, key any, header, claims map[string]any) string {
	t.Helper()
	token := jwt.NewWithClaims(method, jwt.MapClaims(claims))
	maps.Copy(token.Header, header)
	s, err := token.SignedString(key)
	check.OK(t, err)
	return s
}

// InvalidCredential is a credential that must not open anything, with the expected status.
type InvalidCredential struct {
	Token, Query string
	Status       int
}

// InvalidCredentials returns all kinds of invalid credentials, by a description. Most of them
// belong to Ada. stranger is the access token of a user outside AUTH_USERS.
func (srv *Server) InvalidCredentials(stranger string) map[string]InvalidCredential {
	srv.T.Helper()
	live, ended, film := srv.Login(srv.Ada), srv.Login(srv.Ada), srv.Add(srv.Ada, teleplay.File{Name: "Ada's film", Size: 1000}).ID
	old := srv.Clock.Now().Add(-time.Hour).Unix()
	expired := SignToken(srv.T, jwt.SigningMethodHS256, DerivedKey("access/1"), map[string]any{"typ": "at+jwt", "kid": KeyID()},
		map[string]any{"sub": Itoa(srv.Ada.ID), "aud": "teleplay-api", "sid": live.SessionID, "ver": 1, "iat": old, "exp": old + 60})
	good, dead := srv.Ticket(live.AccessToken, film, "").Ticket, srv.Ticket(ended.AccessToken, film, "").Ticket
	srv.WantStatus(200, Call{Method: "POST", Path: "/api/auth/logout", Token: ended.AccessToken})
	link, err := srv.Leader.Share(srv.T.Context(), srv.Ada.ID, film)
	check.OK(srv.T, err)
	return map[string]InvalidCredential{
		"nobody":                          {"", "", 401},
		"an expired token":                {expired, "", 401},
		"a refresh token":                 {live.RefreshToken, "", 401},
		"a ticket as an access token":     {good, "", 401},
		"the token of an ended session":   {ended.AccessToken, "", 401},
		"a link token as an access token": {path.Base(link), "", 401},
		"a link token as a ticket":        {"", "ticket=" + path.Base(link), 401},
		"a ticket for another file":       {"", "ticket=" + good, 401},
		"a ticket of an ended session":    {"", "ticket=" + dead, 401},
		"an access token in the URL":      {"", "token=" + live.AccessToken, 401},
		"a user outside AUTH_USERS":       {stranger, "", 403},
	}
}
