package api_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

type loginCode struct {
	Code       string
	DeviceCode *string `json:"device_code"`
	ExpiresIn  int     `json:"expires_in"`
	Interval   int
	Match      *string
	Link       *string
}

// answerCode answers a login as if the user had sent the login code to the bot and then pressed a
// button. match is the number that the user chooses; 0 = the number that the device shows, -1 = the
// user refuses the login.
func (srv *testServer) answerCode(user teleplay.User, code string, match int) {
	srv.t.Helper()
	c, err := srv.db.ClaimCode(srv.t.Context(), code, user.ID)
	must(srv.t, err)
	if match == 0 {
		match = c.Match
	}
	_, err = srv.db.AnswerCode(srv.t.Context(), c.ID, user.ID, match)
	must(srv.t, err)
}

// approveTypedCode starts a goroutine that waits until a device has sent a login code of the bot,
// and then confirms the login for the user.
func (srv *testServer) approveTypedCode(user teleplay.User) {
	srv.t.Helper()
	answered := make(chan error, 1)
	srv.t.Cleanup(func() { must(srv.t, <-answered) })
	go func() {
		for ctx := srv.t.Context(); ; {
			changed := srv.db.Changed()
			typed, err := srv.db.TypedCodes(ctx, 1)
			if err == nil && len(typed) == 1 {
				_, err = srv.db.AnswerCode(ctx, typed[0].ID, user.ID, 0)
			}
			if err != nil || len(typed) == 1 {
				answered <- err
				return
			}
			select {
			case <-changed:
			case <-ctx.Done():
				answered <- ctx.Err()
				return
			}
		}
	}()
}

const (
	generate = "/api/auth/code/generate"
	verify   = "/api/auth/code/verify"
)

func TestLoginByDeviceCode(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	c := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate, body: map[string]any{"device_name": "Living-room\u202e TV\n", "client": "tv"}}))
	if len(c.Code) != 6 || c.DeviceCode == nil || len(*c.DeviceCode) < 43 || c.Match == nil || len(*c.Match) != 2 || c.ExpiresIn < 590 || c.Interval != 5 {
		t.Fatalf("wrong response to a device that requests a login code: %+v", c)
	}
	if c.Link == nil || *c.Link != "https://t.me/judge_bot?start="+c.Code {
		t.Errorf("wrong link to the bot: %v", c.Link)
	}
	request := call{method: "POST", path: verify, body: map[string]any{"device_code": *c.DeviceCode, "wait": 20}}
	now := request
	now.body = map[string]any{"device_code": *c.DeviceCode, "wait": 0.01}
	if a := srv.wantStatus(202, now); !strings.Contains(string(a.body), `"pending"`) {
		t.Errorf("the response about an unconfirmed login code is %s, want the status pending", a.body)
	}
	// If a device has a secret, nobody can log in with only the six digits of its login code.
	srv.wantError(404, "authorization_pending", call{method: "POST", path: verify, body: map[string]any{"code": c.Code}})

	srv.clock.advance(5 * time.Second) // a device may ask about its login code only every 5 s
	held := make(chan response, 1)
	go func() { held <- srv.do(request) }()
	claimed, err := srv.db.ClaimCode(t.Context(), c.Code, srv.ada.ID)
	must(t, err)
	if claimed.DeviceName != "Living-room TV" || fmt.Sprint(claimed.Match) != *c.Match {
		t.Errorf("the bot gets the wrong device name %q or the wrong number %d", claimed.DeviceName, claimed.Match)
	}
	_, err = srv.db.AnswerCode(t.Context(), claimed.ID, srv.ada.ID, claimed.Match)
	must(t, err)
	a := <-held
	if a.StatusCode != 200 { // a request that the confirmation does not wake gets 202
		t.Fatalf("the held request must get status 200 after the confirmation, but got %d: %s", a.StatusCode, a.body)
	}
	l := decode[login](t, a)
	if l.User.ID != srv.ada.ID {
		t.Errorf("the device is logged in as user %d, want %d", l.User.ID, srv.ada.ID)
	}
	srv.wantStatus(200, call{method: "GET", path: "/api/auth/me", token: l.AccessToken})
	srv.clock.advance(5 * time.Second)
	srv.wantError(410, "code_expired", request)
	s, err := srv.db.Session(t.Context(), l.SessionID)
	must(t, err)
	if s.DeviceName != "Living-room TV" || s.Client != "tv" || s.Kind != teleplay.DeviceCode || s.Address != "127.0.0.1" {
		t.Errorf("wrong login session: %+v", s)
	}
}

func TestLoginByBareCode(t *testing.T) {
	srv := newTestServer(t)
	tv := http.Header{"User-Agent": {"OldTV/1.0"}}
	for _, names := range [][2]string{{generate, verify}, {"/api/auth/generate-code", "/api/auth/verify-code"}} {
		// Old apps ask for a login code without a body and a Content-Type, but with an invalid
		// token.
		c := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: names[0], token: "dead.dead.dead", header: tv}))
		if c.DeviceCode != nil || c.Match != nil || c.ExpiresIn > 300 || c.ExpiresIn < 290 {
			t.Fatalf("wrong response to an old app that requests a login code: %+v", c)
		}
		request := call{method: "POST", path: names[1], body: map[string]any{"code": c.Code}, token: "dead.dead.dead", header: tv}
		unclaimed := srv.wantError(404, "authorization_pending", request)
		unknown := request
		unknown.body = map[string]any{"code": "000001"}
		if got := srv.wantError(404, "authorization_pending", unknown); withoutRequestID(got) != withoutRequestID(unclaimed) {
			t.Errorf("an unknown code and an unconfirmed one have different errors: %s %s", got.body, unclaimed.body)
		}
		waiting := request
		waiting.body = map[string]any{"code": c.Code, "wait": 0}
		srv.wantStatus(202, waiting)
		srv.answerCode(srv.ada, c.Code, 0)
		stranger := request
		stranger.header = http.Header{"User-Agent": {"Other/1.0"}}
		srv.wantError(404, "authorization_pending", stranger)
		if l := decode[login](t, srv.wantStatus(200, request)); l.User.ID != srv.ada.ID {
			t.Errorf("the device is logged in as user %d, want Ada", l.User.ID)
		}
		srv.wantError(410, "code_expired", request)
	}
}

func TestRefusedCode(t *testing.T) {
	srv := newTestServer(t)
	for name, match := range map[string]int{"login refused": -1, "wrong number": 9} {
		t.Run(name, func(t *testing.T) {
			srv := newTestServer(t)
			c := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate, body: map[string]any{"device_name": "x"}}))
			srv.answerCode(srv.ada, c.Code, match)
			srv.wantError(410, "access_denied", call{method: "POST", path: verify, body: map[string]any{"device_code": *c.DeviceCode, "wait": 1}})
			srv.wantStatus(200, call{method: "POST", path: generate, body: map[string]any{"device_name": "x"}})
		})
	}
	c := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate}))
	srv.answerCode(srv.ada, c.Code, -1)
	srv.wantError(410, "access_denied", call{method: "POST", path: verify, body: map[string]any{"code": c.Code}})
}

func TestExpiredCode(t *testing.T) {
	srv := newTestServer(t)
	device := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate, body: map[string]any{"device_name": "x"}}))
	bare := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate}))
	srv.clock.advance(10*time.Minute + time.Second)
	srv.wantError(410, "code_expired", call{method: "POST", path: verify, body: map[string]any{"device_code": *device.DeviceCode}})
	srv.wantError(410, "code_expired", call{method: "POST", path: verify, body: map[string]any{"code": bare.Code}})
	srv.wantError(404, "not_found", call{method: "POST", path: verify, body: map[string]any{"device_code": "unknown"}})
}

func TestDevicePollsTooOften(t *testing.T) {
	srv := newTestServer(t)
	c := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate, body: map[string]any{"device_name": "x"}}))
	request := call{method: "POST", path: verify, body: map[string]any{"device_code": *c.DeviceCode}}
	srv.wantStatus(202, request)
	a := srv.wantError(429, "slow_down", request)
	if a.Header.Get("Retry-After") != "10" {
		t.Errorf("Retry-After is %q, want 10: the interval plus 5 s", a.Header.Get("Retry-After"))
	}
	// The error response contains the new interval between requests. A device that keeps to it gets
	// no error.
	for range 3 {
		srv.clock.advance(10 * time.Second)
		if a := srv.wantStatus(202, request); !strings.Contains(string(a.body), `"interval":10`) {
			t.Errorf("the new interval is not in %s", a.body)
		}
	}
	// The interval between a device's requests also applies to a request with the field wait, which
	// the server may hold.
	request.body = map[string]any{"device_code": *c.DeviceCode, "wait": 0.000001}
	srv.wantError(429, "slow_down", request)
}

// While the bot's name is unknown, the server still creates login codes, but without a link to the
// bot.
func TestBotInfo(t *testing.T) {
	var known atomic.Bool
	srv := newTestServer(t, func(o *options) {
		o.Bot = func() (teleplay.Person, bool) { return teleplay.Person{Username: "judge_bot"}, known.Load() }
	})
	srv.wantError(503, "upstream_busy", call{method: "GET", path: "/api/auth/bot-info"})
	if c := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate})); c.Link != nil {
		t.Errorf("the response with the login code has a link to the bot although the bot's name is unknown: %s", *c.Link)
	}
	known.Store(true)
	srv.wantStatus(200, call{method: "GET", path: "/api/auth/bot-info"})
	srv.wantStatus(200, call{method: "GET", path: "/api/auth/bot/info"})
	if c := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate})); c.Link == nil {
		t.Error("the response with a login code has no link to the bot, want a link, because the bot's name is known")
	}
}

// If AUTH_USERS is set, only these users can log in. By default, the first of them is the
// administrator.
func TestAuthUsers(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.AuthUsers = []int64{700000001} })
	l := srv.login(srv.ada)
	if !l.User.Admin {
		t.Error("the first user in AUTH_USERS is no administrator after the login, want an administrator")
	}
	srv.wantError(410, "access_denied", call{method: "POST", path: "/api/auth/web-link", body: map[string]any{"key": srv.key(srv.bob)}})
	srv.wantError(410, "access_denied", call{method: "POST", path: "/api/auth/web-link", body: map[string]any{"key": srv.key(srv.bob), "peek": true}})
	c := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate}))
	srv.answerCode(srv.bob, c.Code, 0)
	srv.wantError(410, "access_denied", call{method: "POST", path: verify, body: map[string]any{"code": c.Code}})
}

// withoutRequestID returns the response's body up to the request ID.
func withoutRequestID(a response) string {
	i := strings.Index(string(a.body), `"request_id"`)
	if i < 0 {
		return string(a.body)
	}
	return string(a.body[:i])
}

// A login code that the bot has created logs in the first device that sends the code, after the
// user has confirmed the login.
func TestTypedBotCode(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	typed := func(code, agent string) call {
		return call{method: "POST", path: "/api/auth/code", body: map[string]any{"code": code}, header: http.Header{"User-Agent": {agent}}}
	}
	srv.wantError(422, "invalid", typed("", "TV"))
	srv.wantError(404, "authorization_pending", typed("000000", "TV"))
	c, err := srv.db.AddBotCode(t.Context(), srv.ada.ID)
	must(t, err)
	srv.approveTypedCode(srv.ada)
	if l := decode[login](t, srv.wantStatus(200, typed(c.Code[:3]+" "+c.Code[3:], "TV"))); l.User.ID != srv.ada.ID {
		t.Errorf("the device is logged in as user %d, want Ada", l.User.ID)
	}
	srv.wantError(410, "code_expired", typed(c.Code, "TV"))
	srv.wantError(404, "authorization_pending", typed(c.Code, "another"))

	// The bot's login code belongs to the first device that sends it, so it does not work on
	// another one. After the user has refused the login, the code does not work at all.
	c, err = srv.db.AddBotCode(t.Context(), srv.ada.ID)
	must(t, err)
	held := make(chan response, 1)
	changed := srv.db.Changed()
	go func() { held <- srv.do(typed(c.Code, "Thief")) }()
	<-changed
	srv.wantError(404, "authorization_pending", typed(c.Code, "TV"))
	_, err = srv.db.AnswerCode(t.Context(), c.ID, srv.ada.ID, -1)
	must(t, err)
	if a := <-held; a.StatusCode != 410 {
		t.Errorf("after the user had refused the login, the login code got status %d, want 410: %s", a.StatusCode, a.body)
	}
}

// A login code that the bot has created also works at the route for login codes that devices show,
// because existing apps send it there.
func TestBotCodeSentToVerify(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	c, err := srv.db.AddBotCode(t.Context(), srv.ada.ID)
	must(t, err)
	srv.approveTypedCode(srv.ada)
	srv.wantStatus(200, call{method: "POST", path: verify, body: map[string]any{"code": c.Code}})
}

// With LEGACY_APPS=off, nobody can log in with six digits alone. Login sessions that began in this
// way lose the exceptions for old apps. Devices that also send a secret can still log in.
func TestLoginWithoutOldApps(t *testing.T) {
	srv := newTestServer(t)
	c := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate}))
	srv.answerCode(srv.ada, c.Code, 0)
	l := decode[login](t, srv.wantStatus(200, call{method: "POST", path: verify, body: map[string]any{"code": c.Code}}))
	f := srv.add(srv.ada, teleplay.File{Size: 10})
	made, err := srv.db.AddBotCode(t.Context(), srv.ada.ID)
	must(t, err)
	waiting := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate}))
	srv.answerCode(srv.ada, waiting.Code, 0)

	off := srv.anotherNode(func(o *options) { o.NoBareCodes = true })
	off.wantError(422, "invalid", call{method: "POST", path: generate})
	off.wantError(404, "authorization_pending", call{method: "POST", path: verify, body: map[string]any{"code": waiting.Code}})
	for _, path := range []string{verify, "/api/auth/code"} {
		off.wantError(404, "authorization_pending", call{method: "POST", path: path, body: map[string]any{"code": made.Code}})
	}
	if typed, err := srv.db.TypedCodes(t.Context(), 1); err != nil || len(typed) != 0 {
		t.Errorf("the bot would ask the user to confirm the login codes %v (error: %v)", typed, err)
	}
	off.wantStatus(200, call{method: "GET", path: "/api/auth/me", token: l.AccessToken})
	off.clock.advance(time.Hour)
	off.wantError(401, "token_expired", call{method: "GET", path: fmt.Sprintf("/api/stream/%d", f.ID), token: l.AccessToken})
	off.wantStatus(200, call{method: "POST", path: generate, body: map[string]any{"device_name": "TV"}})
}

// Other people can guess or read the six digits of a login code. If another device sends a
// confirmed code, it gets the same error as for an unknown code, and the right device can still log
// in.
func TestCodeFromAnotherDevice(t *testing.T) {
	srv := newTestServer(t, behindProxy(func(*api.Limits) {}))
	as := func(address, agent string) http.Header {
		return http.Header{"X-Forwarded-For": {address}, "User-Agent": {agent}}
	}
	request := func(code string, h http.Header) call {
		return call{method: "POST", path: verify, body: map[string]any{"code": code}, header: h}
	}
	own := as("2001:db8:1:2::1", "OldTV/1.0")
	old := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate, header: own}))
	device := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate, body: map[string]any{"device_name": "TV"}, header: own}))
	srv.answerCode(srv.ada, old.Code, 0)
	srv.answerCode(srv.ada, device.Code, 0)
	for name, c := range map[string]call{
		"another address":                  request(old.Code, as("203.0.113.1", "OldTV/1.0")),
		"another network":                  request(old.Code, as("2001:db8:1:3::1", "OldTV/1.0")),
		"another app at the same address":  request(old.Code, as("2001:db8:1:2::1", "Thief/1.0")),
		"a device's code without a secret": request(device.Code, own),
	} {
		none := c
		none.body = map[string]any{"code": "000001"}
		if got, want := srv.wantError(404, "authorization_pending", c), srv.wantStatus(404, none); withoutRequestID(got) != withoutRequestID(want) {
			t.Errorf("login code from %s: got %s, but an unknown code gets %s", name, got.body, want.body)
		}
	}
	srv.wantStatus(200, request(old.Code, own))
	srv.wantStatus(200, call{method: "POST", path: verify, body: map[string]any{"device_code": *device.DeviceCode}, header: as("203.0.113.9", "moved")})
}

// An attacker can send somebody a link to the bot with the login code of the attacker's own device.
// The attacker is not logged in when the user opens the link: the user would also have to choose
// the number that only the attacker's device shows.
func TestLoginLinkWithForeignCode(t *testing.T) {
	srv := newTestServer(t)
	c := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate, body: map[string]any{"device_name": "Telegram Support"}}))
	if strings.Contains(*c.Link, *c.Match) && !strings.Contains(c.Code, *c.Match) {
		t.Errorf("the link %s contains the number %s, which only the device may show", *c.Link, *c.Match)
	}
	claimed, err := srv.db.ClaimCode(t.Context(), c.Code, srv.ada.ID) // the bot calls ClaimCode when a user opens the link to the bot that contains the login code
	must(t, err)
	poll := call{method: "POST", path: verify, body: map[string]any{"device_code": *c.DeviceCode}}
	srv.wantStatus(202, poll)
	_, err = srv.db.AnswerCode(t.Context(), claimed.ID, srv.ada.ID, 0) // the last argument 0 means that the user confirms the login without choosing a number
	must(t, err)
	srv.clock.advance(5 * time.Second)
	srv.wantError(410, "access_denied", poll)
}
