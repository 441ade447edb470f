package api_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
)

type devicePassword struct {
	ID       int32
	Profile  *int32 `json:"profile_id"`
	Password string
}

func addPasswordCall(token string, body any) call {
	return call{method: "POST", path: "/api/auth/app-passwords", token: token, body: body}
}

// shortPassword makes a short app password. profile is an ID or nil.
func (srv *testServer) shortPassword(token string, profile any) devicePassword {
	srv.t.Helper()
	return decode[devicePassword](srv.t, srv.wantStatus(201, addPasswordCall(token, map[string]any{"name": "TV", "scope": "watch", "short": true, "profile_id": profile})))
}

func TestShortAppPassword(t *testing.T) {
	srv := newTestServer(t)
	token, film := srv.login(srv.ada).AccessToken, srv.add(srv.ada, teleplay.File{Size: 10}).ID
	foreign := srv.addProfile(srv.login(srv.bob).AccessToken, `{"name":"Tom"}`)
	own := srv.addProfile(token, `{"name":"Ben"}`)
	for _, fields := range []string{`"short":true`, `"short":true,"scope":"all"`, `"scope":"upload","profile_id":` + itoa(own), `"scope":"watch","profile_id":0`, `"scope":"watch","short":1`} {
		srv.wantError(422, "invalid", addPasswordCall(token, `{"name":"TV",`+fields+`}`))
	}
	srv.wantError(404, "not_found", addPasswordCall(token, `{"name":"TV","scope":"watch","profile_id":`+itoa(foreign)+`}`))

	made := srv.shortPassword(token, nil)
	if !regexp.MustCompile(`^[a-z]{4}(-[a-z]{4}){3}$`).MatchString(made.Password) || made.Profile != nil {
		t.Fatalf("wrong short app password: %+v", made)
	}
	follower := srv.followerOverNetwork(func(*options) {})
	for _, typed := range []string{made.Password, strings.ToUpper(strings.ReplaceAll(made.Password, "-", "")), strings.ReplaceAll(made.Password, "-", " ")} {
		follower.wantStatus(200, getWith(typed, "/api/stream/%d", film))
		follower.wantStatus(200, call{method: "GET", path: fmt.Sprintf("/api/files/%d/playlist.m3u8", film), header: basicAuth(typed)})
	}
	srv.wantError(403, "forbidden", call{method: "DELETE", path: "/api/files/" + itoa(film), token: made.Password})

	unused := srv.shortPassword(token, nil).Password
	for _, last := range "abcdefghij" {
		follower.wantError(401, "unauthenticated", getWith("aaaa-aaaa-aaaa-aaa"+string(last), "/api/files"))
	}
	follower.wantError(429, "rate_limited", getWith(unused, "/api/files"))
	follower.wantStatus(200, getWith(made.Password, "/api/files"))
}

func TestAppPasswordsFollowTheirProfile(t *testing.T) {
	f := newFamily(t)
	tom := f.addProfile(f.token, `{"name":"Tom"}`)
	made := f.shortPassword(f.token, tom)
	earlier := f.byLogin(made.Password)
	earlier = append(earlier, getWith("", "/api/stream/%d?ticket=%s", f.film.ID, f.ticket(made.Password, f.film.ID, "").Ticket))
	var streams []response
	for _, node := range []*testServer{f.testServer, f.follower} {
		for _, c := range earlier {
			a := node.raw(c)
			defer a.Body.Close()
			if streams = append(streams, a); a.StatusCode != 200 {
				t.Fatalf("%.40s does not start: status %d", c.path, a.StatusCode)
			}
		}
	}
	f.asAda(200, "PATCH", fmt.Sprint("/api/profiles/", tom), map[string]any{"folder_ids": []int32{f.cartoon.Folder}})()
	close(f.rest)
	for _, a := range streams {
		if _, err := io.Copy(io.Discard, a.Body); err == nil {
			t.Errorf("the open stream %.40s has continued", a.Request.URL.Path)
		}
	}
	f.follower.wantStatus(401, earlier[len(earlier)-1])
	f.wantStatus(404, getWith(made.Password, "/api/stream/%d", f.film.ID))
	if me := f.me(made.Password); me.Profile.ID != tom || !me.Profile.Child {
		t.Errorf("the app password is %+v, want a child's", me)
	}
	if list := decode[[]devicePassword](t, f.wantStatus(200, getWith(f.token, "/api/auth/app-passwords"))); len(list) != 1 || *list[0].Profile != tom || *made.Profile != tom {
		t.Errorf("wrong list of app passwords: %+v", list)
	}
	ticket := f.ticket(made.Password, f.cartoon.ID, "").Ticket
	if !strings.HasPrefix(ticket, "tpt4.") {
		t.Errorf("nodes would not ask whether the child still sees the file of the ticket %.5s", ticket)
	}
	cartoon := []call{getWith(made.Password, "/api/stream/%d", f.cartoon.ID), getWith("", "/api/stream/%d?ticket=%s", f.cartoon.ID, ticket)}
	for _, c := range cartoon {
		f.follower.wantStatus(200, c)
	}
	f.asAda(200, "PATCH", fmt.Sprint("/api/profiles/", tom), `{"folder_ids":[]}`)()
	for _, c := range append(cartoon, getWith(made.Password, "/api/files")) {
		f.follower.wantStatus(401, c)
	}
}

// The secrets of other projects' apps open nothing at /api.
func TestAppLoginIsUselessAtTheAPI(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.URLTokens = true })
	apps, film := srv.leader.Apps(), itoa(srv.add(srv.ada, teleplay.File{Size: 10}).ID)
	device := access.AppDevice{Device: access.Device{Address: "127.0.0.1", Name: "Roku"}}
	code, secret, err := apps.AddCode(t.Context(), device)
	must(t, err)
	srv.answerCode(srv.ada, code.Code, 0)
	srv.wantStatus(404, call{method: "POST", path: verify, body: map[string]any{"device_code": secret}})
	srv.wantStatus(404, call{method: "POST", path: verify, body: map[string]any{"code": code.Code}, header: http.Header{"User-Agent": {""}}})
	tv, err := apps.ByCode(t.Context(), secret, device)
	must(t, err)
	for _, c := range []call{
		getWith(tv.Token, "/api/files"), refreshCall(tv.Token),
		{method: "GET", path: "/api/files", header: http.Header{"Cookie": {"tp=" + tv.Token}}},
		{method: "GET", path: "/api/stream/" + film + "?token=" + tv.Token},
		{method: "GET", path: "/api/files/" + film + "/playlist.m3u8", header: basicAuth(tv.Token)},
	} {
		srv.wantError(401, "unauthenticated", c)
	}
	token := srv.login(srv.ada).AccessToken
	if list := string(srv.wantStatus(200, getWith(token, "/api/auth/sessions")).body); !strings.Contains(list, `"device_name":"Roku"`) {
		t.Errorf("the list of logins lacks the app: %s", list)
	}
	srv.wantStatus(204, call{method: "DELETE", path: "/api/auth/sessions/" + itoa(tv.Viewer.Session), token: token})
	if _, err := apps.ByToken(t.Context(), tv.Token); !errors.Is(err, access.ErrSessionEnded) {
		t.Errorf("the token of the ended login gives the error %v", err)
	}
}
