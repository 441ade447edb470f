package api_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

// oldPage is a browser tab with the old web app. The app keeps its tokens in the browser's storage.
// It knows nothing of the cookies, but the browser sends them.
type oldPage struct {
	*apitest.Server
	access, refresh string
	cookies         http.Header
	file            int32
	filmURL         string
	position        float64 // playback position in the film, in seconds
}

// newOldPage opens the old web app in a new tab and logs Ada in with a code that she confirms in
// the chat with the bot. file is the film that the page will play.
func newOldPage(srv *apitest.Server, file int32) *oldPage {
	srv.T.Helper()
	p := &oldPage{Server: srv, file: file}
	c := apitest.Decode[apitest.LoginCode](srv.T,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/generate-code", Header: http.Header{"Origin": {"http://films.test"}}}))
	srv.AnswerCode(srv.Ada, c.Code, 0)
	p.requestTokens("/api/auth/verify-code", map[string]any{"code": c.Code})
	return p
}

// requestTokens logs in or refreshes the login.
func (p *oldPage) requestTokens(path string, body any) {
	p.T.Helper()
	a := p.WantStatus(200, apitest.Call{Method: "POST", Path: path, Body: body, Header: http.Header{"Origin": {"http://films.test"}}})
	l := apitest.Decode[apitest.Login](p.T, a)
	p.access, p.refresh, p.cookies = l.AccessToken, l.RefreshToken, http.Header{"Origin": {"http://films.test"}}
	for _, c := range a.Cookies() {
		p.cookies.Add("Cookie", c.Name+"="+c.Value)
	}
}

// request sends a request of the old web app. After status 401, the app refreshes its tokens and
// tries once more.
func (p *oldPage) request(method, path string, body any) {
	p.T.Helper()
	c := apitest.Call{Method: method, Path: path, Body: body, Token: p.access, Header: p.cookies}
	if a := p.Do(c); a.StatusCode == 401 {
		p.requestTokens("/api/auth/refresh", map[string]any{"refresh_token": p.refresh})
		c.Token, c.Header = p.access, p.cookies
		p.WantStatus(200, c)
	} else if a.StatusCode != 200 {
		p.T.Fatalf("%s %s: want status 200 or 401, got %d: %s", method, path, a.StatusCode, a.Bytes)
	}
}

// play plays the film for some seconds. The film's URL contains the current access token. When the
// token changes, the player loads the film again and is back at the beginning.
func (p *oldPage) play(seconds float64) {
	p.T.Helper()
	p.Clock.Advance(time.Duration(seconds * float64(time.Second)))
	if url := fmt.Sprintf("/api/stream/%d?token=%s", p.file, p.access); url != p.filmURL {
		p.filmURL, p.position = url, 0
	} else {
		p.position += seconds
	}
	part := fmt.Sprintf("bytes=%d-%d", int(p.position), int(p.position)+9)
	p.WantStatus(206, apitest.Call{Method: "GET", Path: p.filmURL, Header: http.Header{"Range": {part}}})
}

// A film in the old web app plays on for hours, although the app refreshes its login in the meantime
// and the operator changes JWT_SECRET. The app saves the position every 10 s, and it reads the
// library again when the user returns to the tab.
func TestOldWebAppPlaysLongFilm(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.URLTokens = true })
	p := newOldPage(srv, srv.Add(srv.Ada, teleplay.File{Size: 1 << 20, Duration: 9000}).ID)
	progress := fmt.Sprintf("/api/files/%d/progress", p.file)
	p.play(0)
	first := p.refresh
	for s := 10.0; s <= 2*3600; s += 10 {
		p.play(10)
		p.request("POST", progress, map[string]any{"position": int(p.position), "duration": 9000.5})
		if saved, err := srv.DB.Progress(t.Context(), srv.Ada.ID, p.file); err != nil || saved.Position != s {
			t.Fatalf("after %v s of the film, the saved position is %v (error: %v)", s, saved.Position, err)
		}
		if int(s)%600 == 0 {
			p.request("GET", "/api/files?page=1&per_page=50", nil)
		}
		if s == 3600 {
			p.Server = srv.AnotherNode(func(o *apitest.Options) {
				o.URLTokens, o.JWTSecretPrevious, o.JWTSecret = true, o.JWTSecret, []byte("another secret of at least 32 bytes")
			})
		}
	}
	if p.refresh == first {
		t.Error("the old web app got no new refresh token in two hours, want at least one, because a login ends after 90 days without a new token")
	}

	// Somebody who reads the film's URL in a log can only load media, until the login ends. The
	// cookies of another login do not help.
	stolen := apitest.Call{Method: "GET", Path: "/api/auth/me", Token: strings.SplitAfter(p.filmURL, "token=")[1]}
	p.WantError(401, "token_expired", stolen)
	_, stolen.Header = loginFromPage(p.Server, "http://films.test", nil)
	p.WantError(401, "token_expired", stolen)
	p.WantStatus(200, apitest.Call{Method: "GET", Path: p.filmURL})
	p.request("POST", "/api/auth/logout", nil)
	p.WantError(401, "session_revoked", apitest.Call{Method: "GET", Path: p.filmURL})
}

// "Logout" of the old web app deletes the tokens in the browser's storage and opens the login page,
// which requests a code. The browser must not stay logged in by its cookies.
func TestOldWebAppLogout(t *testing.T) {
	srv := newTestServer(t)
	_, cookies := loginFromPage(srv, "http://"+srv.Addr, nil)
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Header: cookies})
	deleted := func(body any, origin string) (names []string) {
		h := cookies.Clone()
		h.Set("Origin", origin)
		for _, c := range srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/generate-code", Body: body, Header: h}).Cookies() {
			if c.Value != "" || c.Expires.After(time.Now()) {
				t.Errorf("the response sets the cookie %s instead of deleting it", c)
			}
			names = append(names, c.Name+" "+c.Path)
		}
		return names
	}
	if got := fmt.Sprint(deleted(nil, "http://"+srv.Addr)); got != "[tp / tpr /api/auth]" {
		t.Errorf("a code request of the old login page deletes the cookies %s, want tp and tpr", got)
	}
	if got := deleted(map[string]any{"device_name": "Firefox"}, "http://"+srv.Addr); got != nil {
		t.Errorf("a code request with device_name deletes the cookies %v, want none", got)
	}
	if got := deleted(nil, "http://other.test"); got != nil {
		t.Errorf("a code request from a page of another website deletes the cookies %v, want none", got)
	}
}

// If LEGACY_APPS lacks url-token, the old web app cannot play films. The log then names the missing
// setting once for each login.
func TestLogNamesSettingForOldWebApp(t *testing.T) {
	var j logBuffer
	srv := newTestServer(t, logTo(&j))
	for logins := range 2 {
		p := newOldPage(srv, srv.NewObject(srv.Ada, "file"))
		for range 3 {
			srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?token=%s", p.file, p.access)})
			srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d?token=dead.dead.dead", p.file)})
		}
		if n := strings.Count(j.String(), "LEGACY_APPS=code,url-token"); n != logins+1 {
			t.Errorf("after %d logins, the log names the setting %d times:\n%s", logins+1, n, j.String())
		}
		if strings.Contains(j.String(), p.access) {
			t.Error("the API wrote an access token to its log, want no token there")
		}
	}
}
