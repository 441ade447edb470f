package api_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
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

func currentUser(srv *apitest.Server, token string) ownUser {
	srv.T.Helper()
	return apitest.Decode[ownUser](srv.T, srv.WantStatus(200, apitest.GetWith(token, "/api/auth/me")))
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
	f.cartoon = f.Add(f.Ada, teleplay.File{Name: "Cartoon.mp4", Folder: f.NewObject(f.Ada, "folder"), Size: 256 << 10})
	f.child = f.AddProfile(f.token, map[string]any{"name": "Mia", "folder_ids": []int32{f.cartoon.Folder}})
	return f
}

// leaderOf returns the Peers of a leader that has one follower. The call has no time limit, so a busy machine does not fail it.
func leaderOf(follower func() *api.API) *api.Peers {
	return &api.Peers{
		Leader: func() (string, bool) { return "leader", true },
		Others: func() []string { return []string{"follower"} },
		Call: func(ctx context.Context, node, name string, _ []byte) ([]byte, error) {
			if node != "follower" || name != "refresh" {
				return nil, apitest.ErrOffline
			}
			return nil, follower().RefreshAccess(context.WithoutCancel(ctx))
		},
	}
}

func TestProfiles(t *testing.T) {
	srv := newTestServer(t)
	token, folder := srv.Login(srv.Ada).AccessToken, srv.NewObject(srv.Ada, "folder")
	id := srv.AddProfile(token, map[string]any{"name": "Mia", "max_age": 0})
	path := "/api/profiles/" + apitest.Itoa(id)
	for _, step := range [][2]string{
		{`{}`, `"name":"Mia","child":true,"folder_ids":[],"max_age":0}`},
		{`{"name":"Max","folder_ids":[@]}`, `"name":"Max","child":true,"folder_ids":[@],"max_age":0}`},
		{`{"max_age":null}`, `"child":true,"folder_ids":[@],"max_age":null}`},
		{`{"folder_ids":[]}`, `"child":false,"folder_ids":[],"max_age":null}`},
	} {
		body, want := strings.ReplaceAll(step[0], "@", apitest.Itoa(folder)), strings.ReplaceAll(step[1], "@", apitest.Itoa(folder))
		for _, c := range []apitest.Call{{Method: "PATCH", Path: path, Token: token, Body: body}, apitest.GetWith(token, "/api/profiles")} {
			if got := string(srv.WantStatus(200, c).Bytes); !strings.Contains(got, want) {
				t.Errorf("after %s, %s returns %s, want %s", body, c.Method, got, want)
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
			srv.WantError(422, "invalid", apitest.Call{Method: method, Path: path, Token: token, Body: body})
		}
	}
	srv.WantStatus(204, apitest.Call{Method: "DELETE", Path: path, Token: token})
	srv.WantError(404, "not_found", apitest.SwitchCall(token, id, ""))
	if got := strings.TrimSpace(string(srv.WantStatus(200, apitest.GetWith(token, "/api/profiles")).Bytes)); got != "[]" {
		t.Errorf("the list without profiles is %s", got)
	}
}

// Nothing that a login had before it became a child's works afterwards. The test never lets a node read its access lists.
func TestSwitchNarrowsTheLoginOnAllNodes(t *testing.T) {
	needs.RaceDetector(t)
	f := newFamily(t)
	page, cookies := loginFromPage(f.Server, "http://"+f.Addr, nil)
	cookies.Set("Origin", "http://"+f.Addr)
	tv := apitest.Decode[apitest.Login](t, page)
	pass := apitest.Decode[apitest.Login](t, f.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/pass", Header: cookies})).AccessToken
	_, listed, _ := strings.Cut(strings.TrimSpace(string(f.WantStatus(200, apitest.GetWith(tv.AccessToken, "/api/files/%d/playlist.m3u8", f.film.ID)).Bytes)),
		"/api/stream/")
	earlier := append(f.byLogin(tv.AccessToken), apitest.GetWith(pass, "/api/stream/%d", f.film.ID), apitest.GetWith("", "/api/stream/%s", listed),
		apitest.Call{Method: "GET", Path: fmt.Sprint("/api/stream/", f.film.ID), Header: cookies})
	nodes := []*apitest.Server{f.Server, f.follower}
	var streams []apitest.Response
	var events []*eventReader
	for _, node := range nodes {
		for _, c := range earlier {
			a := node.Raw(c)
			defer a.Body.Close()
			if streams = append(streams, a); a.StatusCode != 200 {
				t.Fatalf("%.40s does not start: status %d", c.Path, a.StatusCode)
			}
		}
		events = append(events, openEvents(node, tv.AccessToken, ""))
	}

	child := f.follower.SwitchTo(tv.AccessToken, f.child, "")
	f.Add(f.Ada, teleplay.File{Name: "Secret.mp4"})
	close(f.rest)
	for i, a := range streams {
		if _, err := io.Copy(io.Discard, a.Body); err == nil {
			t.Errorf("the open stream %.40s has continued", earlier[i%len(earlier)].Path)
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
	for _, node := range append(nodes, f.AnotherNode()) { // the last one has started after the switch
		for _, c := range append(earlier, apitest.GetWith(tv.AccessToken, "/api/files"),
			apitest.GetWith(pass, "/api/cluster"), apitest.SwitchCall(tv.AccessToken, 0, "")) {
			node.WantStatus(401, c)
		}
		node.WantStatus(404, apitest.GetWith(child.AccessToken, "/api/stream/%d", f.film.ID))
		node.WantStatus(200, apitest.GetWith("", "/api/stream/%d?ticket=%s", f.cartoon.ID, node.Ticket(child.AccessToken, f.cartoon.ID, "").Ticket))
		node.WantStatus(200, apitest.GetWith(f.token, "/api/stream/%d", f.film.ID)) // another login of Ada
	}
	for _, path := range []string{"/api/auth/pass", "/api/auth/refresh"} {
		token := apitest.Decode[apitest.Login](t, f.WantStatus(200, apitest.Call{Method: "POST", Path: path, Header: cookies})).AccessToken
		if me := currentUser(f.Server, token); me.Profile.ID != f.child || me.Scope != teleplay.ScopeWatch {
			t.Errorf("%s with the earlier cookie gives the login %+v", path, me)
		}
	}
}

func TestLostAnswerToASwitch(t *testing.T) {
	f := newFamily(t)
	f.SetPIN(f.token, "2468")
	tv := f.Login(f.Ada)
	for _, profile := range []int32{f.child, 0} {
		f.SwitchTo(tv.AccessToken, profile, "2468")
		f.Clock.Advance(time.Minute) // longer than a replaced refresh token works
		f.WantError(401, "token_expired", apitest.SwitchCall(tv.AccessToken, profile, "2468"))
		a := f.WantStatus(200, refreshCall(tv.RefreshToken))
		if user := apitest.Decode[struct{ User ownUser }](t, a).User; user.Profile.ID != profile ||
			!user.HasPIN || (user.Scope == teleplay.ScopeAll) != (profile == 0) {
			t.Errorf("after the switch to profile %d, the refresh returns %+v", profile, user)
		}
		tv = apitest.Decode[apitest.Login](t, a)
		tv.AccessToken = f.SwitchTo(tv.AccessToken, profile, "").AccessToken
	}
}

// A switch needs no refresh token, so it must not make a stolen access token last longer.
func TestSwitchDoesNotExtendTheAccessToken(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.AccessLife = 10 * time.Hour })
	token := srv.Login(srv.Ada).AccessToken
	srv.Clock.Advance(9 * time.Hour)
	token = srv.SwitchTo(token, 0, "").AccessToken
	srv.Clock.Advance(2 * time.Hour)
	srv.WantError(401, "token_expired", apitest.GetWith(token, "/api/auth/me"))
}

func TestFailoverTokenCannotSwitch(t *testing.T) {
	for _, life := range []time.Duration{15 * time.Minute, 4 * time.Hour, 10 * time.Hour} {
		srv := newTestServer(t, func(o *apitest.Options) { o.AccessLife = life })
		_, cookies := loginFromPage(srv, "http://"+srv.Addr, nil)
		cookies.Set("Origin", "http://"+srv.Addr)
		token := apitest.Decode[apitest.Login](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/pass", Header: cookies})).AccessToken
		srv.WantError(403, "forbidden", apitest.SwitchCall(token, 0, ""))
		srv.Clock.Advance(4*time.Hour - time.Minute)
		srv.WantError(403, "forbidden", apitest.SwitchCall(token, 0, ""))
	}
}

func TestLoginsFollowTheirProfile(t *testing.T) {
	f := newFamily(t)
	close(f.rest)
	change := func(status int, method string, profile int32, body any) {
		f.asAda(status, method, fmt.Sprint("/api/profiles/", profile), body)()
	}
	film := func(l apitest.Login) apitest.Call {
		return apitest.GetWith("", "/api/stream/%d?ticket=%s", f.film.ID, f.Ticket(l.AccessToken, f.film.ID, "").Ticket)
	}
	tom := f.AddProfile(f.token, `{"name":"Tom"}`)
	switched := func(l apitest.Login, profile int32) apitest.Login {
		l.AccessToken = f.SwitchTo(l.AccessToken, profile, "").AccessToken
		return l
	}
	tv := switched(f.Login(f.Ada), tom)
	ticket := film(tv)
	change(200, "PATCH", tom, `{"name":"Tommy"}`)
	f.follower.WantStatus(200, ticket)

	change(200, "PATCH", tom, `{"max_age":12}`)
	f.follower.WantStatus(401, ticket)
	f.WantError(401, "token_expired", apitest.GetWith(tv.AccessToken, "/api/auth/sessions"))
	tv = apitest.Decode[apitest.Login](t, f.WantStatus(200, refreshCall(tv.RefreshToken)))
	f.WantStatus(403, apitest.GetWith(tv.AccessToken, "/api/auth/sessions"))

	change(200, "PATCH", tom, `{"max_age":null}`)
	f.WantError(401, "session_revoked", refreshCall(tv.RefreshToken))

	tv = switched(f.Login(f.Ada), tom)
	change(204, "DELETE", tom, nil)
	tv = apitest.Decode[apitest.Login](t, f.WantStatus(200, refreshCall(tv.RefreshToken)))
	if me := currentUser(f.Server, tv.AccessToken); me.Profile.ID != 0 || me.Scope != teleplay.ScopeAll {
		t.Errorf("after its adult's profile was deleted, the login is %+v", me)
	}

	tv = switched(tv, f.child)
	ticket = apitest.GetWith("", "/api/stream/%d?ticket=%s", f.cartoon.ID, f.Ticket(tv.AccessToken, f.cartoon.ID, "").Ticket)
	change(204, "DELETE", f.child, nil)
	for _, c := range []apitest.Call{
		ticket, apitest.GetWith(tv.AccessToken, "/api/files"), apitest.GetWith(tv.AccessToken, "/api/cluster"), refreshCall(tv.RefreshToken),
	} {
		f.follower.WantError(401, "session_revoked", c)
	}
}

// The expired tokens of a login that began with only six digits still open films.
func TestExpiredTokenStaysRefusedAfterASwitch(t *testing.T) {
	f := newFamily(t)
	close(f.rest)
	code := apitest.Decode[apitest.LoginCode](t, f.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode})).Code
	f.AnswerCode(f.Ada, code, 0)
	token := apitest.Decode[apitest.Login](t,
		f.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": code}})).AccessToken
	child := f.SwitchTo(token, f.child, "").AccessToken
	f.Clock.Advance(25 * time.Hour)
	refreshLists(f.Server)
	f.WantStatus(200, apitest.GetWith(child, "/api/stream/%d", f.cartoon.ID))
	f.WantStatus(401, apitest.GetWith(token, "/api/stream/%d", f.film.ID))
}

func TestLoginWithAProfileEnds(t *testing.T) {
	for name, end := range map[string]func(family, apitest.Login){
		"logout": func(f family, tv apitest.Login) {
			f.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout", Token: tv.AccessToken})
		},
		"by another login": func(f family, tv apitest.Login) {
			f.asAda(204, "DELETE", fmt.Sprint("/api/auth/sessions/", tv.SessionID), nil)()
		},
		"everywhere": func(f family, _ apitest.Login) { f.asAda(200, "POST", "/api/auth/logout-all", nil)() },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFamily(t)
			f.film = f.cartoon
			tv := f.SwitchTo(f.Login(f.Ada).AccessToken, f.child, "")
			f.across(func() { end(f, tv) }, f.byLogin(tv.AccessToken), nil)
		})
	}
}

// No list says that a child has lost sight of a file, so nodes ask the leader about its streams and tickets.
func TestChildLosesAFilm(t *testing.T) {
	f := newFamily(t)
	f.film = f.cartoon
	token := f.SwitchTo(f.Login(f.Ada).AccessToken, f.child, "").AccessToken
	var streams []apitest.Response
	for _, c := range f.byLogin(token) {
		for _, node := range []*apitest.Server{f.Server, f.follower} {
			a := node.Raw(c)
			defer a.Body.Close()
			if streams = append(streams, a); a.StatusCode != 200 {
				t.Fatalf("%.40s does not start: status %d", c.Path, a.StatusCode)
			}
		}
	}
	ticket := f.Ticket(token, f.film.ID, "").Ticket
	f.asAda(200, "PATCH", fmt.Sprint("/api/profiles/", f.child), `{"folder_ids":[],"max_age":6}`)()
	close(f.rest)
	for _, a := range streams {
		if _, err := io.Copy(io.Discard, a.Body); err == nil {
			t.Errorf("the open stream %.40s has continued", a.Request.URL.Path)
		}
	}
	f.follower.WantStatus(404, apitest.GetWith("", "/api/stream/%d?ticket=%s", f.film.ID, ticket))
	f.follower.WantStatus(404, apitest.GetWith(token, "/api/stream/%d", f.film.ID))
}

func TestProfilesHaveTheirOwnState(t *testing.T) {
	f := newFamily(t)
	tom := f.AddProfile(f.token, `{"name":"Tom"}`)
	progress := fmt.Sprintf("/api/files/%d/progress", f.cartoon.ID)
	tv := f.LoginWithScope(f.Ada, teleplay.ScopeWatch).AccessToken
	sendPageReport(f.Server, tv, chosenPage)
	f.SetPIN(f.token, "2468")
	languages := map[int32]string{f.child: "de", tom: "ja"}
	for profile, language := range languages {
		tv = f.SwitchTo(tv, profile, "2468").AccessToken
		f.WantStatus(200, apitest.Call{Method: "PUT", Path: progress, Token: tv, Body: map[string]any{"position": profile % 1000}})
		f.WantStatus(200, apitest.Call{Method: "PUT", Path: "/api/languages", Token: tv,
			Body: map[string]any{"audio": []string{language}, "subtitles": []string{}, "subtitle_mode": "forced"}})
	}
	languages[0] = ""
	for profile, language := range languages {
		tv = f.SwitchTo(tv, profile, "2468").AccessToken
		position := apitest.Decode[struct{ Position int32 }](t, f.WantStatus(200, apitest.GetWith(tv, "%s", progress))).Position
		audio := apitest.Decode[struct{ Audio []string }](t, f.WantStatus(200, apitest.GetWith(tv, "/api/languages"))).Audio
		if position != profile%1000 || strings.Join(audio, "") != language {
			t.Errorf("profile %d has the position %d and the languages %v", profile, position, audio)
		}
	}
}

func TestChildGetsNoStoredResponseOfAnAdult(t *testing.T) {
	f := newFamily(t)
	tv := f.LoginWithScope(f.Ada, teleplay.ScopeWatch).AccessToken
	c := apitest.Call{
		Method: "PATCH", Path: fmt.Sprint("/api/files/", f.film.ID), Token: tv, Body: `{"favorite":true}`, Header: http.Header{"Idempotency-Key": {"one"}},
	}
	f.WantStatus(200, c)
	c.Token = f.SwitchTo(tv, f.child, "").AccessToken
	if a := f.Do(c); a.StatusCode == 200 {
		t.Errorf("the child got %s", a.Bytes)
	}
}
