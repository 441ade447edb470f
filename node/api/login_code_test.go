package api_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

// approveTypedCode starts a goroutine that waits until a device has sent a login code of the bot,
// and then confirms the login for the user.
func approveTypedCode(srv *apitest.Server, user teleplay.User) {
	srv.T.Helper()
	answered := make(chan error, 1)
	srv.T.Cleanup(func() { check.OK(srv.T, <-answered) })
	go func() {
		for ctx := srv.T.Context(); ; {
			changed := srv.DB.Changed()
			typed, err := srv.DB.TypedCodes(ctx, 1)
			if err == nil && len(typed) == 1 {
				_, err = srv.DB.AnswerCode(ctx, typed[0].ID, user.ID, 0)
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

func TestLoginByDeviceCode(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	c := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200,
		apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "Living-room\u202e TV\n", "client": "tv"}}))
	hasCodes := len(c.Code) == 6 && c.DeviceCode != nil && len(*c.DeviceCode) >= 43 && c.Match != nil && len(*c.Match) == 2
	if !hasCodes || c.ExpiresIn < 590 || c.Interval != 5 {
		t.Fatalf("wrong response to a device that requests a login code: %+v", c)
	}
	if c.Link == nil || *c.Link != "https://t.me/judge_bot?start="+c.Code {
		t.Errorf("wrong link to the bot: %v", c.Link)
	}
	request := apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": *c.DeviceCode, "wait": 20}}
	now := request
	now.Body = map[string]any{"device_code": *c.DeviceCode, "wait": 0.01}
	if a := srv.WantStatus(202, now); !strings.Contains(string(a.Bytes), `"pending"`) {
		t.Errorf("the response about an unconfirmed login code is %s, want the status pending", a.Bytes)
	}
	// If a device has a secret, nobody can log in with only the six digits of its login code.
	srv.WantError(404, "authorization_pending", apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": c.Code}})

	srv.Clock.Advance(5 * time.Second) // a device may ask about its login code only every 5 s
	held := make(chan apitest.Response, 1)
	go func() { held <- srv.Do(request) }()
	claimed, err := srv.DB.ClaimCode(t.Context(), c.Code, srv.Ada.ID)
	check.OK(t, err)
	if claimed.DeviceName != "Living-room TV" || fmt.Sprint(claimed.Match) != *c.Match {
		t.Errorf("the bot gets the wrong device name %q or the wrong number %d", claimed.DeviceName, claimed.Match)
	}
	_, err = srv.DB.AnswerCode(t.Context(), claimed.ID, srv.Ada.ID, claimed.Match)
	check.OK(t, err)
	a := <-held
	if a.StatusCode != 200 { // a request that the confirmation does not wake gets 202
		t.Fatalf("the held request must get status 200 after the confirmation, but got %d: %s", a.StatusCode, a.Bytes)
	}
	l := apitest.Decode[apitest.Login](t, a)
	if l.User.ID != srv.Ada.ID {
		t.Errorf("the device is logged in as user %d, want %d", l.User.ID, srv.Ada.ID)
	}
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: l.AccessToken})
	srv.Clock.Advance(5 * time.Second)
	srv.WantError(410, "code_expired", request)
	s, err := srv.DB.Session(t.Context(), l.SessionID)
	check.OK(t, err)
	if s.DeviceName != "Living-room TV" || s.Client != "tv" || s.Kind != teleplay.DeviceCode || s.Address != "127.0.0.1" {
		t.Errorf("wrong login session: %+v", s)
	}
}

func TestLoginByBareCode(t *testing.T) {
	srv := newTestServer(t)
	tv := http.Header{"User-Agent": {"OldTV/1.0"}}
	for _, names := range [][2]string{{apitest.GenerateCode, apitest.Verify}, {"/api/auth/generate-code", "/api/auth/verify-code"}} {
		// Old apps ask for a login code without a body and a Content-Type, but with an invalid
		// token.
		c := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: names[0], Token: "dead.dead.dead", Header: tv}))
		if c.DeviceCode != nil || c.Match != nil || c.ExpiresIn > 300 || c.ExpiresIn < 290 {
			t.Fatalf("wrong response to an old app that requests a login code: %+v", c)
		}
		request := apitest.Call{Method: "POST", Path: names[1], Body: map[string]any{"code": c.Code}, Token: "dead.dead.dead", Header: tv}
		unclaimed := srv.WantError(404, "authorization_pending", request)
		unknown := request
		unknown.Body = map[string]any{"code": "000001"}
		if got := srv.WantError(404, "authorization_pending", unknown); withoutRequestID(got) != withoutRequestID(unclaimed) {
			t.Errorf("an unknown code and an unconfirmed one have different errors: %s %s", got.Bytes, unclaimed.Bytes)
		}
		waiting := request
		waiting.Body = map[string]any{"code": c.Code, "wait": 0}
		srv.WantStatus(202, waiting)
		srv.AnswerCode(srv.Ada, c.Code, 0)
		stranger := request
		stranger.Header = http.Header{"User-Agent": {"Other/1.0"}}
		srv.WantError(404, "authorization_pending", stranger)
		if l := apitest.Decode[apitest.Login](t, srv.WantStatus(200, request)); l.User.ID != srv.Ada.ID {
			t.Errorf("the device is logged in as user %d, want Ada", l.User.ID)
		}
		srv.WantError(410, "code_expired", request)
	}
}

func TestRefusedCode(t *testing.T) {
	srv := newTestServer(t)
	for name, match := range map[string]int{"login refused": -1, "wrong number": 9} {
		t.Run(name, func(t *testing.T) {
			srv := newTestServer(t)
			c := apitest.Decode[apitest.LoginCode](t,
				srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "x"}}))
			srv.AnswerCode(srv.Ada, c.Code, match)
			srv.WantError(410, "access_denied",
				apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": *c.DeviceCode, "wait": 1}})
			srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "x"}})
		})
	}
	c := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode}))
	srv.AnswerCode(srv.Ada, c.Code, -1)
	srv.WantError(410, "access_denied", apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": c.Code}})
}

func TestExpiredCode(t *testing.T) {
	srv := newTestServer(t)
	device := apitest.Decode[apitest.LoginCode](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "x"}}))
	bare := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode}))
	srv.Clock.Advance(10*time.Minute + time.Second)
	srv.WantError(410, "code_expired", apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": *device.DeviceCode}})
	srv.WantError(410, "code_expired", apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": bare.Code}})
	srv.WantError(404, "not_found", apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": "unknown"}})
}

func TestDevicePollsTooOften(t *testing.T) {
	srv := newTestServer(t)
	c := apitest.Decode[apitest.LoginCode](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "x"}}))
	request := apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": *c.DeviceCode}}
	srv.Clock.Stop()
	srv.WantStatus(202, request)
	a := srv.WantError(429, "slow_down", request)
	if a.Header.Get("Retry-After") != "10" {
		t.Errorf("Retry-After is %q, want 10: the interval plus 5 s", a.Header.Get("Retry-After"))
	}
	// The error response contains the new interval between requests. A device that keeps to it gets
	// no error.
	for range 3 {
		srv.Clock.Advance(10 * time.Second)
		if a := srv.WantStatus(202, request); !strings.Contains(string(a.Bytes), `"interval":10`) {
			t.Errorf("the new interval is not in %s", a.Bytes)
		}
	}
	// The interval between a device's requests also applies to a request with the field wait, which
	// the server may hold.
	request.Body = map[string]any{"device_code": *c.DeviceCode, "wait": 0.000001}
	srv.WantError(429, "slow_down", request)
}

// While the bot's name is unknown, the server still creates login codes, but without a link to the
// bot.
func TestBotInfo(t *testing.T) {
	var known atomic.Bool
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Bot = func() (teleplay.Person, bool) { return teleplay.Person{Username: "judge_bot"}, known.Load() }
	})
	srv.WantError(503, "upstream_busy", apitest.Call{Method: "GET", Path: "/api/auth/bot-info"})
	if c := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode})); c.Link != nil {
		t.Errorf("the response with the login code has a link to the bot although the bot's name is unknown: %s", *c.Link)
	}
	known.Store(true)
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/bot-info"})
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/bot/info"})
	if c := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode})); c.Link == nil {
		t.Error("the response with a login code has no link to the bot, want a link, because the bot's name is known")
	}
}

// If AUTH_USERS is set, only these users can log in. By default, the first of them is the
// administrator.
func TestAuthUsers(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.AuthUsers = []int64{700000001} })
	l := srv.Login(srv.Ada)
	if !l.User.Admin {
		t.Error("the first user in AUTH_USERS is no administrator after the login, want an administrator")
	}
	srv.WantError(410, "access_denied", apitest.Call{Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": srv.Key(srv.Bob)}})
	srv.WantError(410, "access_denied", apitest.Call{Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": srv.Key(srv.Bob), "peek": true}})
	c := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode}))
	srv.AnswerCode(srv.Bob, c.Code, 0)
	srv.WantError(410, "access_denied", apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": c.Code}})
}

// withoutRequestID returns the response's body up to the request ID.
func withoutRequestID(a apitest.Response) string {
	i := strings.Index(string(a.Bytes), `"request_id"`)
	if i < 0 {
		return string(a.Bytes)
	}
	return string(a.Bytes[:i])
}

// A login code that the bot has created logs in the first device that sends the code, after the
// user has confirmed the login.
func TestTypedBotCode(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	typed := func(code, agent string) apitest.Call {
		return apitest.Call{Method: "POST", Path: "/api/auth/code", Body: map[string]any{"code": code}, Header: http.Header{"User-Agent": {agent}}}
	}
	srv.WantError(422, "invalid", typed("", "TV"))
	srv.WantError(404, "authorization_pending", typed("000000", "TV"))
	c, err := srv.DB.AddBotCode(t.Context(), srv.Ada.ID)
	check.OK(t, err)
	approveTypedCode(srv, srv.Ada)
	if l := apitest.Decode[apitest.Login](t, srv.WantStatus(200, typed(c.Code[:3]+" "+c.Code[3:], "TV"))); l.User.ID != srv.Ada.ID {
		t.Errorf("the device is logged in as user %d, want Ada", l.User.ID)
	}
	srv.WantError(410, "code_expired", typed(c.Code, "TV"))
	srv.WantError(404, "authorization_pending", typed(c.Code, "another"))

	// The bot's login code belongs to the first device that sends it, so it does not work on
	// another one. After the user has refused the login, the code does not work at all.
	c, err = srv.DB.AddBotCode(t.Context(), srv.Ada.ID)
	check.OK(t, err)
	held := make(chan apitest.Response, 1)
	changed := srv.DB.Changed()
	go func() { held <- srv.Do(typed(c.Code, "Thief")) }()
	<-changed
	srv.WantError(404, "authorization_pending", typed(c.Code, "TV"))
	_, err = srv.DB.AnswerCode(t.Context(), c.ID, srv.Ada.ID, -1)
	check.OK(t, err)
	if a := <-held; a.StatusCode != 410 {
		t.Errorf("after the user had refused the login, the login code got status %d, want 410: %s", a.StatusCode, a.Bytes)
	}
}

func TestAShutdownDoesNotCallATypedCodeWrong(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	c, err := srv.DB.AddBotCode(t.Context(), srv.Ada.ID)
	check.OK(t, err)
	polls, held := watchPolls(srv), make(chan apitest.Response, 1)
	go func() {
		held <- srv.Do(apitest.Call{Method: "POST", Path: "/api/auth/code", Body: map[string]any{"code": c.Code}})
	}()
	<-polls
	check.OK(t, srv.Stop())
	if a := <-held; a.StatusCode != 503 || !strings.Contains(string(a.Bytes), `"draining"`) {
		t.Errorf("got status %d, want 503 with the code draining: %s", a.StatusCode, a.Bytes)
	}
}

// A login code that the bot has created also works at the route for login codes that devices show,
// because existing apps send it there.
func TestBotCodeSentToVerify(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	c, err := srv.DB.AddBotCode(t.Context(), srv.Ada.ID)
	check.OK(t, err)
	approveTypedCode(srv, srv.Ada)
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": c.Code}})
}

// With LEGACY_APPS=off, nobody can log in with six digits alone. Login sessions that began in this
// way lose the exceptions for old apps. Devices that also send a secret can still log in.
func TestLoginWithoutOldApps(t *testing.T) {
	srv := newTestServer(t)
	c := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode}))
	srv.AnswerCode(srv.Ada, c.Code, 0)
	l := apitest.Decode[apitest.Login](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": c.Code}}))
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	made, err := srv.DB.AddBotCode(t.Context(), srv.Ada.ID)
	check.OK(t, err)
	waiting := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode}))
	srv.AnswerCode(srv.Ada, waiting.Code, 0)

	off := srv.AnotherNode(func(o *apitest.Options) { o.NoBareCodes = true })
	off.WantError(422, "invalid", apitest.Call{Method: "POST", Path: apitest.GenerateCode})
	off.WantError(404, "authorization_pending", apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": waiting.Code}})
	for _, path := range []string{apitest.Verify, "/api/auth/code"} {
		off.WantError(404, "authorization_pending", apitest.Call{Method: "POST", Path: path, Body: map[string]any{"code": made.Code}})
	}
	if typed, err := srv.DB.TypedCodes(t.Context(), 1); err != nil || len(typed) != 0 {
		t.Errorf("the bot would ask the user to confirm the login codes %v (error: %v)", typed, err)
	}
	off.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: l.AccessToken})
	off.Clock.Advance(time.Hour)
	off.WantError(401, "token_expired", apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: l.AccessToken})
	off.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "TV"}})
}

// Other people can guess or read the six digits of a login code. If another device sends a
// confirmed code, it gets the same error as for an unknown code, and the right device can still log
// in.
func TestCodeFromAnotherDevice(t *testing.T) {
	srv := newTestServer(t, behindProxy(func(*api.Limits) {}))
	as := func(address, agent string) http.Header {
		return http.Header{"X-Forwarded-For": {address}, "X-Forwarded-Proto": {"https"}, "User-Agent": {agent}}
	}
	request := func(code string, h http.Header) apitest.Call {
		return apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": code}, Header: h}
	}
	own := as("2001:db8:1:2::1", "OldTV/1.0")
	old := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Header: own}))
	device := apitest.Decode[apitest.LoginCode](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "TV"}, Header: own}))
	srv.AnswerCode(srv.Ada, old.Code, 0)
	srv.AnswerCode(srv.Ada, device.Code, 0)
	for name, c := range map[string]apitest.Call{
		"another address":                  request(old.Code, as("203.0.113.1", "OldTV/1.0")),
		"another network":                  request(old.Code, as("2001:db8:1:3::1", "OldTV/1.0")),
		"another app at the same address":  request(old.Code, as("2001:db8:1:2::1", "Thief/1.0")),
		"a device's code without a secret": request(device.Code, own),
	} {
		none := c
		none.Body = map[string]any{"code": "000001"}
		if got, want := srv.WantError(404, "authorization_pending", c), srv.WantStatus(404, none); withoutRequestID(got) != withoutRequestID(want) {
			t.Errorf("login code from %s: got %s, but an unknown code gets %s", name, got.Bytes, want.Bytes)
		}
	}
	srv.WantStatus(200, request(old.Code, own))
	srv.WantStatus(200,
		apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": *device.DeviceCode}, Header: as("203.0.113.9", "moved")})
}

// An attacker can send somebody a link to the bot with the login code of the attacker's own device.
// The attacker is not logged in when the user opens the link: the user would also have to choose
// the number that only the attacker's device shows.
func TestLoginLinkWithForeignCode(t *testing.T) {
	srv := newTestServer(t)
	c := apitest.Decode[apitest.LoginCode](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "Telegram Support"}}))
	if strings.Contains(*c.Link, *c.Match) && !strings.Contains(c.Code, *c.Match) {
		t.Errorf("the link %s contains the number %s, which only the device may show", *c.Link, *c.Match)
	}
	// the bot calls ClaimCode when a user opens the link to the bot that contains the login code
	claimed, err := srv.DB.ClaimCode(t.Context(), c.Code, srv.Ada.ID)
	check.OK(t, err)
	poll := apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": *c.DeviceCode}}
	srv.WantStatus(202, poll)
	_, err = srv.DB.AnswerCode(t.Context(), claimed.ID, srv.Ada.ID, 0) // the last argument 0 means that the user confirms the login without choosing a number
	check.OK(t, err)
	srv.Clock.Advance(5 * time.Second)
	srv.WantError(410, "access_denied", poll)
}
