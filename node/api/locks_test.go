package api_test

import (
	"io"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

type lockState struct {
	Locked bool
	Key    string `json:"page_key"`
}

func sendPageReport(srv *apitest.Server, token string, body any) lockState {
	srv.T.Helper()
	return apitest.Decode[lockState](srv.T, srv.WantStatus(200, apitest.Call{Method: "PUT", Path: "/api/auth/lock", Token: token, Body: body}))
}

const chosenPage, askingPage = `{"auto_lock":true,"open":true}`, `{"auto_lock":true}`

// withPIN gives Ada a child and the PIN 2468, and returns the child's profile.
func withPIN(srv *apitest.Server) int32 {
	token := srv.Login(srv.Ada).AccessToken
	srv.SetPIN(token, "2468")
	return srv.AddProfile(token, `{"name":"Mia","max_age":6}`)
}

func listFilesWith(token string) apitest.Call { return apitest.GetWith(token, "/api/files") }

func TestLockedLoginOpensNothing(t *testing.T) {
	srv := newTestServer(t, apitest.OnlyAda, forAllRoutes)
	withPIN(srv)
	tv := srv.Login(srv.Ada)
	sendPageReport(srv, tv.AccessToken, chosenPage)
	srv.Clock.Advance(5 * time.Minute)
	token := apitest.Decode[apitest.Login](t, srv.WantStatus(200, refreshCall(tv.RefreshToken))).AccessToken
	allowed := []string{
		"GET /api/auth/me", "GET /api/profiles", "POST /api/auth/profile", "PUT /api/auth/lock", "POST /api/auth/logout",
		"HEAD /api/uploads/{id}", "GET /api/uploads/{id}", "PATCH /api/uploads/{id}", "PUT /api/uploads/{id}/pieces/{offset}", "POST /api/uploads/{id}/finish",
	}
	operationsWithLogin(t, func(method, path string, op *openapi3.Operation) {
		if slices.Contains(allowed, method+" "+path) {
			return
		}
		c := validCall(srv, method, path, op)
		c.Token = token
		if a := srv.Do(c); a.StatusCode != 403 || (method != "HEAD" && !strings.Contains(string(a.Bytes), "login_locked")) {
			t.Errorf("%s %s: a locked login gets %d %.200s", method, path, a.StatusCode, a.Bytes)
		}
	})
	srv.WantFields(token, "/api/auth/me", "locked", "true")
	srv.WantStatus(200, apitest.GetWith(token, "/api/profiles"))
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: token})
}

func TestLoginLocksFiveMinutesAfterItsLastPage(t *testing.T) {
	srv := newTestServer(t, apitest.OnlyAda)
	mia := withPIN(srv)
	page, cookies := loginFromPage(srv, "http://"+srv.Addr, nil)
	tv := apitest.Decode[apitest.Login](t, page).AccessToken
	for range 2 {
		sendPageReport(srv, tv, chosenPage)
		srv.Clock.Advance(3 * time.Minute)
		srv.WantStatus(200, listFilesWith(tv))
	}
	if got := sendPageReport(srv, tv, askingPage); got != (lockState{}) {
		t.Errorf("a page that still asks gets %+v", got)
	}
	srv.Clock.Advance(2 * time.Minute)
	for _, report := range []string{chosenPage, `{"auto_lock":false,"open":true}`, `{"auto_lock":true,"open":true,"page_key":"guess"}`} {
		if got := sendPageReport(srv, tv, report); got != (lockState{Locked: true}) {
			t.Errorf("the report %s gets %+v", report, got)
		}
	}
	for _, path := range []string{"/api/files", "/api/admin/backup"} {
		srv.WantError(403, "login_locked", apitest.Call{Method: "GET", Path: path, Header: cookies})
	}
	srv.WantError(403, "pin_required", apitest.SwitchCall(tv, 0, ""))
	srv.WantError(403, "wrong_pin", apitest.SwitchCall(tv, 0, "1111"))
	srv.WantError(403, "login_locked", listFilesWith(tv))
	srv.SwitchTo(tv, 0, "2468")
	srv.WantStatus(200, listFilesWith(tv))

	srv.Clock.Advance(5 * time.Minute)
	child := srv.SwitchTo(tv, mia, "").AccessToken
	srv.WantStatus(200, listFilesWith(child))
	srv.WantStatus(401, listFilesWith(tv))
}

func TestLoginsThatNeverLock(t *testing.T) {
	srv := newTestServer(t)
	withPIN(srv)
	own, noPIN := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken
	srv.AddProfile(noPIN, `{"name":"Max","max_age":6}`)
	sendPageReport(srv, own, chosenPage)
	sendPageReport(srv, own, `{"auto_lock":false,"open":true}`)
	sendPageReport(srv, noPIN, chosenPage)
	tokens := []string{own, noPIN, srv.LoginWithScope(srv.Ada, teleplay.ScopeAll).AccessToken, srv.AppPassword(srv.Ada, teleplay.ScopeAll).Password}
	srv.Clock.Advance(6 * time.Minute)
	refreshLists(srv)
	for _, token := range tokens {
		srv.WantStatus(200, listFilesWith(token))
	}
	// A browser that was logged in before it could ask for the lock does not get five more minutes.
	if !sendPageReport(srv, tokens[2], askingPage).Locked {
		t.Error("an old login whose first report is from a page that asks is not locked")
	}
}

func TestLockLetsStreamsAndUploadsFinish(t *testing.T) {
	f := newFamily(t)
	f.SetPIN(f.token, "2468")
	sendPageReport(f.follower, f.token, chosenPage)
	var streams []apitest.Response
	nodes, ticket := []*apitest.Server{f.Server, f.follower}, f.Ticket(f.token, f.film.ID, "").Ticket
	for _, node := range nodes {
		a := node.Raw(apitest.GetWith(f.token, "/api/download/%d", f.film.ID))
		defer a.Body.Close()
		streams = append(streams, a)
	}
	upload := f.WantStatus(201, beginUpload(f.token, "Note.txt", 2, "")).Header.Get("Location")
	events := openEvents(f.Server, f.token, "")

	f.Clock.Advance(5 * time.Minute)
	for _, node := range nodes {
		refreshLists(node)
		for _, path := range []string{"/api/files", "/api/admin/status", "/api/cluster", "/api/stream/" + apitest.Itoa(f.cartoon.ID)} {
			node.WantError(403, "login_locked", apitest.GetWith(f.token, "%s", path))
		}
	}
	close(f.rest)
	for _, a := range streams {
		if n, err := io.Copy(io.Discard, a.Body); err != nil || n != f.film.Size {
			t.Errorf("a running download has ended after %d bytes: %v", n, err)
		}
	}
	f.follower.WantStatus(200, apitest.GetWith("", "/api/stream/%d?ticket=%s", f.film.ID, ticket))
	f.WantStatus(204, piece(f.token, upload, 0, []byte("hi")))
	for _, e := range events.untilEnd() {
		if e.name == "file" && strings.Contains(e.data, "Note.txt") {
			t.Errorf("the event stream of a locked login has sent %+v", e)
		}
	}
	f.follower.SwitchTo(f.token, 0, "2468")
	f.follower.WantStatus(200, apitest.GetWith(f.token, "/api/cluster"))
}

func TestLockSurvivesItsLeader(t *testing.T) {
	file := filepath.Join(t.TempDir(), "ended")
	keepLists := func(o *apitest.Options) { o.EndedSessionsFile = file }
	srv := newTestServer(t, apitest.OnlyAda, keepLists)
	withPIN(srv)
	closed, watching := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Ada).AccessToken
	sendPageReport(srv, closed, chosenPage)
	srv.Clock.Advance(3 * time.Minute)
	sendPageReport(srv, watching, chosenPage)
	srv.Clock.Advance(2 * time.Minute)
	refreshLists(srv)
	check.OK(t, srv.Stop())
	srv.Clock.Advance(4 * time.Minute)

	alone := srv.AnotherNode(apitest.OnlyAda, keepLists, func(o *apitest.Options) { o.Catalog = nil })
	alone.WantError(403, "login_locked", apitest.GetWith(closed, "/api/cluster"))
	alone.WantStatus(200, apitest.GetWith(watching, "/api/cluster"))
	next := srv.AnotherNode(apitest.OnlyAda)
	next.WantError(403, "login_locked", listFilesWith(closed))
	next.WantStatus(200, listFilesWith(watching))
}

func TestLoginIsLockedAfterANightWithoutTheNode(t *testing.T) {
	srv := newTestServer(t)
	withPIN(srv)
	login := srv.Login(srv.Ada)
	sendPageReport(srv, login.AccessToken, chosenPage)
	check.OK(t, srv.Stop())
	srv.Clock.Advance(8 * time.Hour)

	next := srv.AnotherNode()
	login = apitest.Decode[apitest.Login](t, next.WantStatus(200, refreshCall(login.RefreshToken)))
	next.WantError(403, "login_locked", listFilesWith(login.AccessToken))
}

func TestLoginThatCanLockLeavesNoPhotoInTheCache(t *testing.T) {
	srv := newTestServer(t)
	withPIN(srv)
	refreshLists(srv)
	photo := srv.Add(srv.Ada, teleplay.File{Name: "Beach.jpg", Kind: teleplay.Image, Size: 10})
	a := srv.WantStatus(200, apitest.GetWith(srv.Login(srv.Ada).AccessToken, "/api/stream/%d", photo.ID))
	check.Equal(t, a.Header.Get("Cache-Control"), "private, no-cache, no-transform")
}

func TestPageThatStayedOpenNeedsNoPIN(t *testing.T) {
	srv := newTestServer(t)
	withPIN(srv)
	tv, other := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Ada).AccessToken
	report := map[string]any{"auto_lock": true, "open": true, "page_key": sendPageReport(srv, tv, chosenPage).Key}
	sendPageReport(srv, other, chosenPage)
	srv.Clock.Advance(6 * time.Minute) // no report has arrived
	refreshLists(srv)
	if sendPageReport(srv, tv, report).Locked || !sendPageReport(srv, other, report).Locked {
		t.Error("the key of a page must open its own login, and no other")
	}
	refreshLists(srv)
	srv.WantStatus(200, listFilesWith(tv))
}

func TestChangingThePINNeedsTheOldOne(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	change := func(body string) apitest.Call {
		return apitest.Call{Method: "PUT", Path: "/api/auth/pin", Token: token, Body: body}
	}
	srv.Clock.Advance(11 * time.Minute)
	srv.WantStatus(204, change(`{"pin":"2468"}`))
	srv.WantError(403, "pin_required", change(`{"pin":"1357"}`))
	srv.WantError(403, "pin_required", change(`{"pin":null}`))
	srv.WantError(403, "wrong_pin", change(`{"pin":null,"old_pin":"1111"}`))
	srv.WantStatus(204, change(`{"pin":"1357","old_pin":"2468"}`))
	for range 20 {
		_, _, err := srv.DB.Profiles.CountGuess(t.Context(), srv.Ada.ID, func(int) time.Duration { return 0 })
		check.OK(t, err)
	}
	srv.WantError(429, "rate_limited", change(`{"pin":null,"old_pin":"1357"}`))
	srv.SetPIN(srv.Login(srv.Ada).AccessToken, nil)
}

// answerLeave presses a button of the bot's only new question.
func answerLeave(srv *apitest.Server, answer teleplay.LeaveState) {
	srv.T.Helper()
	ctx := srv.T.Context()
	owed := check.Must(srv.DB.UnsentReplies(ctx, 10))(srv.T)
	if len(owed) != 1 || owed[0].Leave == nil || owed[0].Chat != srv.Ada.TelegramID {
		srv.T.Fatalf("the bot must send %+v, want one question to Ada", owed)
	}
	check.OK(srv.T, srv.DB.ReplySent(ctx, owed[0].Chat, owed[0].Message))
	check.OK(srv.T, srv.DB.Profiles.AnswerLeave(ctx, srv.Ada.ID, owed[0].Leave.Session, owed[0].Leave.Number, answer))
}

// leaveChild switches from a child's profile while Ada has no PIN.
func leaveChild(srv *apitest.Server, token string, profile int32) string {
	srv.T.Helper()
	srv.WantError(403, "confirmation_required", apitest.SwitchCall(token, profile, ""))
	answerLeave(srv, teleplay.LeaveAllowed)
	return srv.SwitchTo(token, profile, "").AccessToken
}

func TestLeavingAChildsProfileWithoutAPINNeedsTheBot(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.AccessLife = 24 * time.Hour })
	tv := srv.Login(srv.Ada).AccessToken
	mia, teen := srv.AddProfile(tv, `{"name":"Mia","max_age":6}`), srv.AddProfile(tv, `{"name":"Max","max_age":16}`)
	tv = srv.SwitchTo(srv.SwitchTo(tv, mia, "").AccessToken, mia, "").AccessToken
	for _, pin := range []string{"", "1234", ""} {
		srv.WantError(403, "confirmation_required", apitest.SwitchCall(tv, 0, pin))
	}
	answerLeave(srv, teleplay.LeaveDenied)
	srv.WantError(403, "forbidden", apitest.SwitchCall(tv, 0, ""))

	srv.Clock.Advance(time.Minute)
	srv.WantError(403, "confirmation_required", apitest.SwitchCall(tv, teen, ""))
	answerLeave(srv, teleplay.LeaveAllowed)
	if a := srv.Do(apitest.SwitchCall(tv, 0, "")); a.StatusCode != 429 && a.StatusCode != 403 {
		t.Fatalf("the answer about one profile has opened another: status %d", a.StatusCode)
	}
	srv.Clock.Advance(10 * time.Minute)
	tv = leaveChild(srv, tv, teen) // the earlier answer has expired
	tv = srv.SwitchTo(leaveChild(srv, tv, 0), mia, "").AccessToken
	srv.WantError(403, "confirmation_required", apitest.SwitchCall(tv, 0, "")) // an answer counts once
}

func TestSwitchGivesAStolenAccessTokenNoRefreshToken(t *testing.T) {
	srv := newTestServer(t)
	byCode := func(client string) apitest.Login {
		body := map[string]any{"device_name": "TV", "client": client}
		code := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: body}))
		srv.AnswerCode(srv.Ada, code.Code, 0)
		return apitest.Decode[apitest.Login](t,
			srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": code.DeviceCode}}))
	}
	app := byCode("android")
	sendPageReport(srv, app.AccessToken, `{"auto_lock":false}`)
	for name, l := range map[string]apitest.Login{"a link": srv.Login(srv.Ada), "a browser's code": byCode("web"), "an app that reports": app} {
		for _, header := range []http.Header{nil, {"Origin": {"http://" + srv.Addr}}} {
			c := apitest.SwitchCall(l.AccessToken, 0, "")
			c.Header = header
			if a := srv.WantStatus(200, c); strings.Contains(string(a.Bytes)+strings.Join(a.Header.Values("Set-Cookie"), " "), "tpr1.") {
				t.Errorf("the login by %s gets a refresh token: %s %v", name, a.Bytes, a.Header)
			}
		}
		srv.WantStatus(200, refreshCall(l.RefreshToken))
	}

	// An installed app replaces both tokens.
	installed := byCode("android")
	srv.Clock.Advance(time.Minute)
	srv.WantStatus(200, refreshCall(srv.SwitchTo(installed.AccessToken, 0, "").RefreshToken))
}
