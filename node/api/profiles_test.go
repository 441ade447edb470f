package api_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

// ownUser is the user in /api/auth/me and in responses with tokens.
type ownUser struct {
	Admin   bool
	Scope   teleplay.Scope
	HasPIN  bool `json:"has_pin"`
	Profile struct {
		ID    int32
		Child bool
	}
}

func (srv *testServer) me(token string) ownUser {
	srv.t.Helper()
	return decode[ownUser](srv.t, srv.wantStatus(200, getWith(token, "/api/auth/me")))
}

func (srv *testServer) addProfile(token string, profile any) int32 {
	srv.t.Helper()
	return decode[struct{ ID int32 }](srv.t, srv.wantStatus(201, call{method: "POST", path: "/api/profiles", token: token, body: profile})).ID
}

// switchCall returns the request that chooses a profile; 0 = none. pin may be empty.
func switchCall(token string, profile int32, pin string) call {
	body := map[string]any{"profile_id": nil}
	if profile != 0 {
		body["profile_id"] = profile
	}
	if pin != "" {
		body["pin"] = pin
	}
	return call{method: "POST", path: "/api/auth/profile", token: token, body: body}
}

func (srv *testServer) switchTo(token string, profile int32, pin string) login {
	srv.t.Helper()
	return decode[login](srv.t, srv.wantStatus(200, switchCall(token, profile, pin)))
}

func (srv *testServer) setPIN(token string, pin any) {
	srv.t.Helper()
	srv.wantStatus(204, call{method: "PUT", path: "/api/auth/pin", token: token, body: map[string]any{"pin": pin}})
}

// family is Ada's library with a child's profile. The child sees the cartoon, and not the film. Streams wait in the
// middle, and the leader can call the follower.
type family struct {
	*viewing
	child   int32
	cartoon teleplay.File
}

func newFamily(t *testing.T) family {
	f := family{viewing: newViewing(t)}
	f.cartoon = f.add(f.ada, teleplay.File{Name: "Cartoon.mp4", Folder: f.newObject(f.ada, "folder"), Size: 256 << 10})
	f.child = f.addProfile(f.token, map[string]any{"name": "Mia", "folder_ids": []int32{f.cartoon.Folder}})
	return f
}

// leaderOf returns the Peers of a leader that has one follower. The call has no time limit, so a busy machine does not fail it.
func leaderOf(follower func() *api.API) *api.Peers {
	return &api.Peers{
		Leader: func() (string, bool) { return "leader", true },
		Others: func() []string { return []string{"follower"} },
		Call: func(ctx context.Context, node, name string, _ []byte) ([]byte, error) {
			if node != "follower" || name != "refresh" {
				return nil, errOffline
			}
			return nil, follower().RefreshAccess(context.WithoutCancel(ctx))
		},
	}
}

func TestProfiles(t *testing.T) {
	srv := newTestServer(t)
	token, folder := srv.login(srv.ada).AccessToken, srv.newObject(srv.ada, "folder")
	id := srv.addProfile(token, map[string]any{"name": "Mia", "max_age": 0})
	path := "/api/profiles/" + itoa(id)
	for _, step := range [][2]string{
		{`{}`, `"name":"Mia","child":true,"folder_ids":[],"max_age":0}`},
		{`{"name":"Max","folder_ids":[@]}`, `"name":"Max","child":true,"folder_ids":[@],"max_age":0}`},
		{`{"max_age":null}`, `"child":true,"folder_ids":[@],"max_age":null}`},
		{`{"folder_ids":[]}`, `"child":false,"folder_ids":[],"max_age":null}`},
	} {
		body, want := strings.ReplaceAll(step[0], "@", itoa(folder)), strings.ReplaceAll(step[1], "@", itoa(folder))
		for _, c := range []call{{method: "PATCH", path: path, token: token, body: body}, getWith(token, "/api/profiles")} {
			if got := string(srv.wantStatus(200, c).body); !strings.Contains(got, want) {
				t.Errorf("after %s, %s returns %s, want %s", body, c.method, got, want)
			}
		}
	}
	for route, bodies := range map[string][]string{
		"POST /api/profiles":     {``, `{"name":" "}`, `{"name":"A","max_age":-1}`, `{"name":"A","max_age":22}`, `{"name":"A","max_age":"6"}`},
		"PATCH " + path:          {`{"name":""}`, `{"max_age":6.5}`, `{"max_age":99}`},
		"PUT /api/auth/pin":      {``, `{"pin":1234}`, `{"pin":""}`, `{"pin":"123"}`, `{"pin":"123456789"}`, `{"pin":"12a4"}`, `{"pin":"١٢٣٤"}`},
		"POST /api/auth/profile": {``, `{"profile_id":0}`, `{"profile_id":"1"}`, `{"profile_id":null,"pin":1234}`},
	} {
		method, path, _ := strings.Cut(route, " ")
		for _, body := range bodies {
			srv.wantError(422, "invalid", call{method: method, path: path, token: token, body: body})
		}
	}
	srv.wantStatus(204, call{method: "DELETE", path: path, token: token})
	srv.wantError(404, "not_found", switchCall(token, id, ""))
	if got := strings.TrimSpace(string(srv.wantStatus(200, getWith(token, "/api/profiles")).body)); got != "[]" {
		t.Errorf("the list without profiles is %s", got)
	}
}

// Nothing that a login had before it became a child's works afterwards. The test never lets a node read its access lists.
func TestSwitchNarrowsTheLoginOnAllNodes(t *testing.T) {
	needs.RaceDetector(t)
	f := newFamily(t)
	page, cookies := f.loginFromPage("http://"+f.addr, nil)
	cookies.Set("Origin", "http://"+f.addr)
	tv := decode[login](t, page)
	pass := decode[login](t, f.wantStatus(200, call{method: "POST", path: "/api/auth/pass", header: cookies})).AccessToken
	_, listed, _ := strings.Cut(strings.TrimSpace(string(f.wantStatus(200, getWith(tv.AccessToken, "/api/files/%d/playlist.m3u8", f.film.ID)).body)), "/api/stream/")
	earlier := append(f.byLogin(tv.AccessToken), getWith(pass, "/api/stream/%d", f.film.ID), getWith("", "/api/stream/%s", listed),
		call{method: "GET", path: fmt.Sprint("/api/stream/", f.film.ID), header: cookies})
	nodes := []*testServer{f.testServer, f.follower}
	var streams []response
	var events []*eventReader
	for _, node := range nodes {
		for _, c := range earlier {
			a := node.raw(c)
			defer a.Body.Close()
			if streams = append(streams, a); a.StatusCode != 200 {
				t.Fatalf("%.40s does not start: status %d", c.path, a.StatusCode)
			}
		}
		events = append(events, node.openEvents(tv.AccessToken, ""))
	}

	child := f.follower.switchTo(tv.AccessToken, f.child, "")
	f.add(f.ada, teleplay.File{Name: "Secret.mp4"})
	close(f.rest)
	for i, a := range streams {
		if _, err := io.Copy(io.Discard, a.Body); err == nil {
			t.Errorf("the open stream %.40s has continued", earlier[i%len(earlier)].path)
		}
	}
	for _, stream := range events {
		for _, e := range stream.untilEnd() {
			if e.name != "" {
				t.Errorf("an earlier event stream has sent %+v", e)
			}
		}
	}
	if child.SessionID != tv.SessionID {
		t.Errorf("the login session has changed from %d to %d", tv.SessionID, child.SessionID)
	}
	for _, node := range append(nodes, f.anotherNode()) { // the last one has started after the switch
		for _, c := range append(earlier, getWith(tv.AccessToken, "/api/files"), getWith(pass, "/api/cluster"), switchCall(tv.AccessToken, 0, "")) {
			node.wantStatus(401, c)
		}
		node.wantStatus(404, getWith(child.AccessToken, "/api/stream/%d", f.film.ID))
		node.wantStatus(200, getWith("", "/api/stream/%d?ticket=%s", f.cartoon.ID, node.ticket(child.AccessToken, f.cartoon.ID, "").Ticket))
		node.wantStatus(200, getWith(f.token, "/api/stream/%d", f.film.ID)) // another login of Ada
	}
	for _, path := range []string{"/api/auth/pass", "/api/auth/refresh"} {
		token := decode[login](t, f.wantStatus(200, call{method: "POST", path: path, header: cookies})).AccessToken
		if me := f.me(token); me.Profile.ID != f.child || me.Scope != teleplay.ScopeWatch {
			t.Errorf("%s with the earlier cookie gives the login %+v", path, me)
		}
	}
}

func TestLostAnswerToASwitch(t *testing.T) {
	f := newFamily(t)
	f.setPIN(f.token, "2468")
	tv := f.login(f.ada)
	for _, profile := range []int32{f.child, 0} {
		f.switchTo(tv.AccessToken, profile, "2468")
		f.clock.advance(time.Minute) // longer than a replaced refresh token works
		f.wantError(401, "token_expired", switchCall(tv.AccessToken, profile, "2468"))
		a := f.wantStatus(200, refreshCall(tv.RefreshToken))
		if user := decode[struct{ User ownUser }](t, a).User; user.Profile.ID != profile || !user.HasPIN || (user.Scope == teleplay.ScopeAll) != (profile == 0) {
			t.Errorf("after the switch to profile %d, the refresh returns %+v", profile, user)
		}
		tv = f.switchTo(decode[login](t, a).AccessToken, profile, "")
	}
}

// A switch needs no refresh token, so it must not make a stolen access token last longer.
func TestSwitchDoesNotExtendTheAccessToken(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.AccessLife = 10 * time.Hour })
	token := srv.login(srv.ada).AccessToken
	srv.clock.advance(9 * time.Hour)
	token = srv.switchTo(token, 0, "").AccessToken
	srv.clock.advance(2 * time.Hour)
	srv.wantError(401, "token_expired", getWith(token, "/api/auth/me"))
}

// A switch returns the refresh token, which gives a failover token. If that could switch again, a thief would never have to refresh.
func TestFailoverTokenCannotSwitch(t *testing.T) {
	for _, life := range []time.Duration{15 * time.Minute, 4 * time.Hour, 10 * time.Hour} {
		srv := newTestServer(t, func(o *options) { o.AccessLife = life })
		_, cookies := srv.loginFromPage("http://"+srv.addr, nil)
		cookies.Set("Origin", "http://"+srv.addr)
		token := decode[login](t, srv.wantStatus(200, call{method: "POST", path: "/api/auth/pass", header: cookies})).AccessToken
		srv.wantError(403, "forbidden", switchCall(token, 0, ""))
		srv.clock.advance(4*time.Hour - time.Minute)
		srv.wantError(403, "forbidden", switchCall(token, 0, ""))
	}
}

func TestLoginsFollowTheirProfile(t *testing.T) {
	f := newFamily(t)
	close(f.rest)
	change := func(status int, method string, profile int32, body any) {
		f.asAda(status, method, fmt.Sprint("/api/profiles/", profile), body)()
	}
	film := func(l login) call {
		return getWith("", "/api/stream/%d?ticket=%s", f.film.ID, f.ticket(l.AccessToken, f.film.ID, "").Ticket)
	}
	tom := f.addProfile(f.token, `{"name":"Tom"}`)
	tv := f.switchTo(f.login(f.ada).AccessToken, tom, "")
	ticket := film(tv)
	change(200, "PATCH", tom, `{"name":"Tommy"}`)
	f.follower.wantStatus(200, ticket)

	change(200, "PATCH", tom, `{"max_age":12}`)
	f.follower.wantStatus(401, ticket)
	f.wantError(401, "token_expired", getWith(tv.AccessToken, "/api/auth/sessions"))
	tv = decode[login](t, f.wantStatus(200, refreshCall(tv.RefreshToken)))
	f.wantStatus(403, getWith(tv.AccessToken, "/api/auth/sessions"))

	change(200, "PATCH", tom, `{"max_age":null}`)
	f.wantError(401, "session_revoked", refreshCall(tv.RefreshToken))

	tv = f.switchTo(f.login(f.ada).AccessToken, tom, "")
	change(204, "DELETE", tom, nil)
	tv = decode[login](t, f.wantStatus(200, refreshCall(tv.RefreshToken)))
	if me := f.me(tv.AccessToken); me.Profile.ID != 0 || me.Scope != teleplay.ScopeAll {
		t.Errorf("after its adult's profile was deleted, the login is %+v", me)
	}

	tv = f.switchTo(tv.AccessToken, f.child, "")
	ticket = getWith("", "/api/stream/%d?ticket=%s", f.cartoon.ID, f.ticket(tv.AccessToken, f.cartoon.ID, "").Ticket)
	change(204, "DELETE", f.child, nil)
	for _, c := range []call{ticket, getWith(tv.AccessToken, "/api/files"), getWith(tv.AccessToken, "/api/cluster"), refreshCall(tv.RefreshToken)} {
		f.follower.wantError(401, "session_revoked", c)
	}
}

// The expired tokens of a login that began with only six digits still open films.
func TestExpiredTokenStaysRefusedAfterASwitch(t *testing.T) {
	f := newFamily(t)
	close(f.rest)
	code := decode[loginCode](t, f.wantStatus(200, call{method: "POST", path: generate})).Code
	f.answerCode(f.ada, code, 0)
	token := decode[login](t, f.wantStatus(200, call{method: "POST", path: verify, body: map[string]any{"code": code}})).AccessToken
	child := f.switchTo(token, f.child, "").AccessToken
	f.clock.advance(25 * time.Hour)
	f.refreshLists()
	f.wantStatus(200, getWith(child, "/api/stream/%d", f.cartoon.ID))
	f.wantStatus(401, getWith(token, "/api/stream/%d", f.film.ID))
}

func TestLoginWithAProfileEnds(t *testing.T) {
	for name, end := range map[string]func(family, login){
		"logout": func(f family, tv login) {
			f.wantStatus(200, call{method: "POST", path: "/api/auth/logout", token: tv.AccessToken})
		},
		"by another login": func(f family, tv login) {
			f.asAda(204, "DELETE", fmt.Sprint("/api/auth/sessions/", tv.SessionID), nil)()
		},
		"everywhere": func(f family, _ login) { f.asAda(200, "POST", "/api/auth/logout-all", nil)() },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFamily(t)
			f.film = f.cartoon
			tv := f.switchTo(f.login(f.ada).AccessToken, f.child, "")
			f.across(func() { end(f, tv) }, f.byLogin(tv.AccessToken), nil)
		})
	}
}

// No list says that a child has lost sight of a file, so nodes ask the leader about its streams and tickets.
func TestChildLosesAFilm(t *testing.T) {
	f := newFamily(t)
	f.film = f.cartoon
	token := f.switchTo(f.login(f.ada).AccessToken, f.child, "").AccessToken
	var streams []response
	for _, c := range f.byLogin(token) {
		for _, node := range []*testServer{f.testServer, f.follower} {
			a := node.raw(c)
			defer a.Body.Close()
			if streams = append(streams, a); a.StatusCode != 200 {
				t.Fatalf("%.40s does not start: status %d", c.path, a.StatusCode)
			}
		}
	}
	ticket := f.ticket(token, f.film.ID, "").Ticket
	if !strings.HasPrefix(ticket, "tpt4.") {
		t.Errorf("older nodes would accept the child's ticket %.5s", ticket)
	}
	f.asAda(200, "PATCH", fmt.Sprint("/api/profiles/", f.child), `{"folder_ids":[],"max_age":6}`)()
	close(f.rest)
	for _, a := range streams {
		if _, err := io.Copy(io.Discard, a.Body); err == nil {
			t.Errorf("the open stream %.40s has continued", a.Request.URL.Path)
		}
	}
	f.follower.wantStatus(404, getWith("", "/api/stream/%d?ticket=%s", f.film.ID, ticket))
	f.follower.wantStatus(404, getWith(token, "/api/stream/%d", f.film.ID))
}

func TestProfilesHaveTheirOwnState(t *testing.T) {
	f := newFamily(t)
	tom := f.addProfile(f.token, `{"name":"Tom"}`)
	progress := fmt.Sprintf("/api/files/%d/progress", f.cartoon.ID)
	tv := f.loginWithScope(f.ada, teleplay.ScopeWatch).AccessToken
	languages := map[int32]string{f.child: "de", tom: "ja"}
	for profile, language := range languages {
		tv = f.switchTo(tv, profile, "").AccessToken
		f.wantStatus(200, call{method: "PUT", path: progress, token: tv, body: map[string]any{"position": profile % 1000}})
		f.wantStatus(200, call{method: "PUT", path: "/api/languages", token: tv, body: map[string]any{"audio": []string{language}, "subtitles": []string{}, "subtitle_mode": "forced"}})
	}
	languages[0] = ""
	for profile, language := range languages {
		tv = f.switchTo(tv, profile, "").AccessToken
		position := decode[struct{ Position int32 }](t, f.wantStatus(200, getWith(tv, "%s", progress))).Position
		audio := decode[struct{ Audio []string }](t, f.wantStatus(200, getWith(tv, "/api/languages"))).Audio
		if position != profile%1000 || strings.Join(audio, "") != language {
			t.Errorf("profile %d has the position %d and the languages %v", profile, position, audio)
		}
	}
}

func TestChildGetsNoStoredResponseOfAnAdult(t *testing.T) {
	f := newFamily(t)
	tv := f.loginWithScope(f.ada, teleplay.ScopeWatch).AccessToken
	c := call{method: "PATCH", path: fmt.Sprint("/api/files/", f.film.ID), token: tv, body: `{"favorite":true}`, header: http.Header{"Idempotency-Key": {"one"}}}
	f.wantStatus(200, c)
	c.token = f.switchTo(tv, f.child, "").AccessToken
	if a := f.do(c); a.StatusCode == 200 {
		t.Errorf("the child got %s", a.body)
	}
}
