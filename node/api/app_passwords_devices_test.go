package api_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

type devicePassword struct {
	ID       int32
	Profile  *int32 `json:"profile_id"`
	Password string
}

func addPasswordCall(token string, body any) apitest.Call {
	return apitest.Call{Method: "POST", Path: "/api/auth/app-passwords", Token: token, Body: body}
}

// shortPassword makes a short app password. profile is an ID or nil.
func shortPassword(srv *apitest.Server, token string, profile any) devicePassword {
	srv.T.Helper()
	return apitest.Decode[devicePassword](srv.T,
		srv.WantStatus(201, addPasswordCall(token, map[string]any{"name": "TV", "scope": "watch", "short": true, "profile_id": profile})))
}

func TestShortAppPassword(t *testing.T) {
	srv := newTestServer(t)
	token, film := srv.Login(srv.Ada).AccessToken, srv.Add(srv.Ada, teleplay.File{Size: 10}).ID
	foreign := srv.AddProfile(srv.Login(srv.Bob).AccessToken, `{"name":"Tom"}`)
	own := srv.AddProfile(token, `{"name":"Ben"}`)
	for _, fields := range []string{`"short":true`, `"short":true,"scope":"all"`, `"scope":"upload","profile_id":` +
		apitest.Itoa(own), `"scope":"watch","profile_id":0`, `"scope":"watch","short":1`} {
		srv.WantError(422, "invalid", addPasswordCall(token, `{"name":"TV",`+fields+`}`))
	}
	srv.WantError(404, "not_found", addPasswordCall(token, `{"name":"TV","scope":"watch","profile_id":`+apitest.Itoa(foreign)+`}`))

	made := shortPassword(srv, token, nil)
	if !regexp.MustCompile(`^[a-z]{4}(-[a-z]{4}){3}$`).MatchString(made.Password) || made.Profile != nil {
		t.Fatalf("wrong short app password: %+v", made)
	}
	follower := srv.FollowerOverNetwork(func(*apitest.Options) {})
	for _, typed := range []string{made.Password, strings.ToUpper(strings.ReplaceAll(made.Password, "-", "")), strings.ReplaceAll(made.Password, "-", " ")} {
		follower.WantStatus(200, apitest.GetWith(typed, "/api/stream/%d", film))
		follower.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/files/%d/playlist.m3u8", film), Header: apitest.BasicAuth(typed)})
	}
	srv.WantError(403, "forbidden", apitest.Call{Method: "DELETE", Path: "/api/files/" + apitest.Itoa(film), Token: made.Password})

	unused := shortPassword(srv, token, nil).Password
	for _, last := range "abcdefghij" {
		follower.WantError(401, "unauthenticated", apitest.GetWith("aaaa-aaaa-aaaa-aaa"+string(last), "/api/files"))
	}
	follower.WantError(429, "rate_limited", apitest.GetWith(unused, "/api/files"))
	follower.WantStatus(200, apitest.GetWith(made.Password, "/api/files"))
}

func TestAppPasswordsFollowTheirProfile(t *testing.T) {
	f := newFamily(t)
	tom := f.AddProfile(f.token, `{"name":"Tom"}`)
	made := shortPassword(f.Server, f.token, tom)
	earlier := f.byLogin(made.Password)
	earlier = append(earlier, apitest.GetWith("", "/api/stream/%d?ticket=%s", f.film.ID, f.Ticket(made.Password, f.film.ID, "").Ticket))
	var streams []apitest.Response
	for _, node := range []*apitest.Server{f.Server, f.follower} {
		for _, c := range earlier {
			a := node.Raw(c)
			defer a.Body.Close()
			if streams = append(streams, a); a.StatusCode != 200 {
				t.Fatalf("%.40s does not start: status %d", c.Path, a.StatusCode)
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
	f.follower.WantStatus(401, earlier[len(earlier)-1])
	f.WantStatus(404, apitest.GetWith(made.Password, "/api/stream/%d", f.film.ID))
	if me := currentUser(f.Server, made.Password); me.Profile.ID != tom || !me.Profile.Child {
		t.Errorf("the app password is %+v, want a child's", me)
	}
	if list := apitest.Decode[[]devicePassword](t, f.WantStatus(200, apitest.GetWith(f.token, "/api/auth/app-passwords"))); len(list) != 1 ||
		*list[0].Profile != tom || *made.Profile != tom {
		t.Errorf("wrong list of app passwords: %+v", list)
	}
	ticket := f.Ticket(made.Password, f.cartoon.ID, "").Ticket
	cartoon := []apitest.Call{
		apitest.GetWith(made.Password, "/api/stream/%d", f.cartoon.ID), apitest.GetWith("", "/api/stream/%d?ticket=%s", f.cartoon.ID, ticket),
	}
	for _, c := range cartoon {
		f.follower.WantStatus(200, c)
	}
	f.asAda(200, "PATCH", fmt.Sprint("/api/profiles/", tom), `{"folder_ids":[]}`)()
	for _, c := range append(cartoon, apitest.GetWith(made.Password, "/api/files")) {
		f.follower.WantStatus(401, c)
	}
}

// The secrets of other projects' apps open nothing at /api.
func TestAppLoginIsUselessAtTheAPI(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.URLTokens = true })
	apps, film := srv.Leader.Apps(), apitest.Itoa(srv.Add(srv.Ada, teleplay.File{Size: 10}).ID)
	device := access.AppDevice{Device: access.Device{Address: "127.0.0.1", Name: "Roku"}}
	code, secret, err := apps.AddCode(t.Context(), device)
	check.OK(t, err)
	srv.AnswerCode(srv.Ada, code.Code, 0)
	srv.WantStatus(404, apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": secret}})
	srv.WantStatus(404, apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": code.Code}, Header: http.Header{"User-Agent": {""}}})
	tv, err := apps.ByCode(t.Context(), secret, device)
	check.OK(t, err)
	for _, c := range []apitest.Call{
		apitest.GetWith(tv.Token, "/api/files"), refreshCall(tv.Token),
		{Method: "GET", Path: "/api/files", Header: http.Header{"Cookie": {"tp=" + tv.Token}}},
		{Method: "GET", Path: "/api/stream/" + film + "?token=" + tv.Token},
		{Method: "GET", Path: "/api/files/" + film + "/playlist.m3u8", Header: apitest.BasicAuth(tv.Token)},
	} {
		srv.WantError(401, "unauthenticated", c)
	}
	token := srv.Login(srv.Ada).AccessToken
	if list := string(srv.WantStatus(200, apitest.GetWith(token, "/api/auth/sessions")).Bytes); !strings.Contains(list, `"device_name":"Roku"`) {
		t.Errorf("the list of logins lacks the app: %s", list)
	}
	srv.WantStatus(204, apitest.Call{Method: "DELETE", Path: "/api/auth/sessions/" + apitest.Itoa(tv.Viewer.Session), Token: token})
	if _, err := apps.ByToken(t.Context(), tv.Token); !errors.Is(err, access.ErrSessionEnded) {
		t.Errorf("the token of the ended login gives the error %v", err)
	}
}
