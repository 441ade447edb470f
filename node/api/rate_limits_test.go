package api_test

import (
	"fmt"
	"net/http"
	"net/netip"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
)

func forwardedFor(address string) http.Header { return http.Header{"X-Forwarded-For": {address}} }

func behindProxy(change func(*api.Limits)) func(*options) {
	return func(o *options) {
		o.TrustedProxies = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("10.0.0.0/8")}
		change(&o.Limits)
	}
}

// exhaustLimit sends a request n times and expects the given status. The next response must be a
// 429 with Retry-After.
func (srv *testServer) exhaustLimit(n, status int, c call) {
	srv.t.Helper()
	for range n {
		srv.wantStatus(status, c)
	}
	a := srv.wantError(429, "rate_limited", c)
	if a.Header.Get("Retry-After") == "" {
		srv.t.Error("a response with status 429 has no Retry-After header, want one")
	}
}

func TestRateLimits(t *testing.T) {
	srv := newTestServer(t, behindProxy(func(l *api.Limits) {
		*l = api.Limits{Codes: 3, Verify: 8, WrongCodes: 4, Calls: 60, CallBurst: 5, Anonymous: 40, Thumbs: 60, ThumbBurst: 6, Misses: 7}
	}))
	token := srv.login(srv.ada).AccessToken
	f := srv.add(srv.ada, teleplay.File{Size: 10})
	must(t, srv.db.SetThumb(t.Context(), f.ID, teleplay.Thumb{ETag: "a", Bytes: []byte("x")}))

	srv.exhaustLimit(3, 200, call{method: "POST", path: generate, header: forwardedFor("203.0.113.1")})
	srv.wantStatus(200, call{method: "POST", path: generate, header: forwardedFor("203.0.113.2")})
	// All IPv6 addresses in the same /64 network, for example those of one home, share one rate
	// limit.
	for i := range 3 {
		srv.wantStatus(200, call{method: "POST", path: generate, header: forwardedFor(fmt.Sprintf("2001:db8:1:2::%d", i+1))})
	}
	srv.wantError(429, "rate_limited", call{method: "POST", path: generate, header: forwardedFor("2001:db8:1:2:ffff::9")})
	srv.wantStatus(200, call{method: "POST", path: generate, header: forwardedFor("2001:db8:1:3::1")})

	// Repeating the same wrong login code counts as one guess.
	dead := call{method: "POST", path: verify, body: map[string]any{"code": "000000"}, header: forwardedFor("203.0.113.3")}
	srv.exhaustLimit(8, 404, dead)
	// Different wrong login codes count separately.
	for i := range 4 {
		srv.wantStatus(404, call{method: "POST", path: verify, body: map[string]any{"code": fmt.Sprintf("00000%d", i)}, header: forwardedFor("203.0.113.4")})
	}
	srv.wantStatus(404, call{method: "POST", path: verify, body: map[string]any{"code": "000001"}, header: forwardedFor("203.0.113.4")})
	srv.wantStatus(404, call{method: "POST", path: verify, body: map[string]any{"code": "0000"}, header: forwardedFor("203.0.113.5")}) // an incomplete login code does not count as a guess
	srv.wantError(429, "rate_limited", call{method: "POST", path: verify, body: map[string]any{"code": "000009"}, header: forwardedFor("203.0.113.4")})
	srv.clock.advance(11 * time.Minute)
	srv.wantStatus(404, call{method: "POST", path: verify, body: map[string]any{"code": "000009"}, header: forwardedFor("203.0.113.4")})

	srv.exhaustLimit(5, 200, call{method: "GET", path: "/api/auth/me", token: token})
	srv.exhaustLimit(6, 200, call{method: "GET", path: fmt.Sprintf("/api/thumbnail/%d", f.ID), token: token})
	for range 20 { // requests for streams have no rate limit
		srv.wantStatus(200, call{method: "GET", path: fmt.Sprintf("/api/stream/%d", f.ID), token: token})
	}
	srv.exhaustLimit(40, 200, call{method: "GET", path: "/api/auth/bot-info", header: forwardedFor("203.0.113.6")})
	srv.wantStatus(200, call{method: "GET", path: "/health", header: forwardedFor("203.0.113.6")}) // health checks have no rate limit

	srv.exhaustLimit(7, 401, call{method: "GET", path: "/api/auth/me", header: forwardedFor("203.0.113.7")})
	// The access token of an ended login session does not count as a guess. The client must get the
	// real error, because otherwise the app would not ask the user to log in again.
	ended := srv.login(srv.bob).AccessToken
	srv.wantStatus(200, call{method: "POST", path: "/api/auth/logout", token: ended})
	for range 10 {
		srv.wantError(401, "session_revoked", call{method: "GET", path: "/api/auth/me", token: ended, header: forwardedFor("203.0.113.7")})
	}
	// A request with a valid login still works from an address that has sent too many requests
	// without one.
	srv.wantStatus(200, call{method: "GET", path: fmt.Sprintf("/api/stream/%d", f.ID), token: token, header: forwardedFor("203.0.113.7")})
	srv.exhaustLimit(7, 404, call{method: "GET", path: "/api/stream/2147483000", token: token, header: forwardedFor("203.0.113.8")})
	for range 6 { // requests for missing thumbnails do not count as failed requests
		srv.clock.advance(time.Second)
		srv.wantStatus(404, call{method: "GET", path: "/api/thumbnail/2147483000", token: token, header: forwardedFor("203.0.113.9")})
	}
}

// If many addresses guess login codes at the same time, nobody can log in with six digits alone
// until the minute is over. Devices that also send a secret can still log in.
func TestCodeGuessesFromManyAddresses(t *testing.T) {
	srv := newTestServer(t, behindProxy(func(*api.Limits) {}))
	old := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate}))
	srv.answerCode(srv.ada, old.Code, 0)
	made, err := srv.db.AddBotCode(t.Context(), srv.ada.ID)
	must(t, err)
	device := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate, body: map[string]any{"device_name": "TV"}}))
	srv.answerCode(srv.ada, device.Code, 0)
	live := map[string]bool{old.Code: true, made.Code: true, device.Code: true}
	for i, number := 0, 0; i < 100; number++ {
		if digits := fmt.Sprintf("%06d", number); !live[digits] {
			ask := call{method: "POST", path: verify, body: map[string]any{"code": digits}, header: forwardedFor(fmt.Sprintf("203.0.113.%d", i/10))}
			srv.wantError(404, "authorization_pending", ask)
			if i++; i < 100 {
				srv.wantError(404, "authorization_pending", ask) // a repeated wrong login code does not count as another guess
			}
		}
	}
	bare := call{method: "POST", path: verify, body: map[string]any{"code": old.Code}}
	srv.wantError(429, "rate_limited", bare)
	srv.wantError(429, "rate_limited", call{method: "POST", path: "/api/auth/code", body: map[string]any{"code": made.Code}})
	srv.wantStatus(200, call{method: "POST", path: verify, body: map[string]any{"device_code": *device.DeviceCode}})
	srv.clock.advance(time.Minute)
	srv.wantStatus(200, bare)
}

func TestRateLimitsCanBeSwitchedOff(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.Limits = api.Limits{Off: true, Calls: 1, CallBurst: 1, Anonymous: 1} })
	token := srv.login(srv.ada).AccessToken
	for range 20 {
		srv.wantStatus(200, call{method: "GET", path: "/api/auth/me", token: token})
		srv.wantStatus(200, call{method: "GET", path: "/health"})
	}
}

func TestStreamLimit(t *testing.T) {
	change, opened := openStalledStreams(func() *stalledStream { return &stalledStream{first: make([]byte, 10)} })
	srv := newTestServer(t, change, func(o *options) { o.Limits.Streams = 2 })
	token, bob := srv.login(srv.ada).AccessToken, srv.login(srv.bob).AccessToken
	f, g := srv.add(srv.ada, teleplay.File{Size: 10_000}), srv.add(srv.bob, teleplay.File{Size: 10_000})
	play := call{method: "GET", path: fmt.Sprintf("/api/stream/%d", f.ID), token: token}
	first, second := srv.raw(play), srv.raw(play)
	srv.wantError(429, "rate_limited", play)
	srv.wantStatus(200, call{method: "HEAD", path: play.path, token: token}) // a HEAD request opens no stream, so it is not limited
	other := srv.raw(call{method: "GET", path: fmt.Sprintf("/api/stream/%d", g.ID), token: bob})
	s := <-opened
	_ = first.Body.Close()
	<-s.closed
	wait.Until(t, "the closed stream no longer counts towards the limit", func() bool {
		third := srv.raw(play)
		_ = third.Body.Close()
		return third.StatusCode == 200
	})
	_, _ = second.Body.Close(), other.Body.Close()
}
