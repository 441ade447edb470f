package api_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/catalog/dbtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node/api"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
)

// The tests in this file imitate apps for the old TelePlay, which must continue to work. These apps
// expect status 404 for a login that is not confirmed yet, 410 for a login code that has expired,
// and any 2xx for a success. They send the position in a film with fractions of a second, and null
// for an unknown length; they read whole seconds. They send completed = false when the user closes
// the player after the end of a film. They create a public link for each film that they open.

// The login page of the old web app sends a login code after each digit that the user types. Later
// it asks about the expired code every 3 s, forever. A television behind the same router must still
// be able to log in.
func TestOldLoginPagePollsForever(t *testing.T) {
	srv := newTestServer(t)
	c := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode}))
	for _, whole := range []string{c.Code, "735182", "904466"} {
		for n := 1; n < 6; n++ {
			srv.WantError(404, "authorization_pending", apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": whole[:n]}})
		}
	}
	srv.Clock.Advance(5*time.Minute + time.Second)
	for range 30 * 60 / 3 {
		srv.WantError(410, "code_expired", apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": c.Code}})
		srv.Clock.Advance(3 * time.Second)
	}
	tv := apitest.Decode[apitest.LoginCode](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "TV"}}))
	srv.AnswerCode(srv.Ada, tv.Code, 0)
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": tv.DeviceCode}})
}

// An app can load five pages of 50 files, and request all thumbnails of a page at once, without
// reaching a rate limit.
func TestManyThumbnailsAtOnce(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	for range 5 {
		var all sync.WaitGroup
		for range 50 {
			f := srv.NewObject(srv.Ada, "file")
			all.Go(func() {
				srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/thumbnail/%d", f), Token: token})
			})
		}
		all.Wait()
	}
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/files?per_page=50", Token: token})
}

// The watch progress is saved even if the client disconnects during the request, as players do when
// the user closes them.
func TestSaveAfterClientDisconnects(t *testing.T) {
	started, disconnected, saved := make(chan struct{}), make(chan struct{}), make(chan struct{})
	srv := newTestServer(t)
	dbtest.Before(t, srv.DB, "store playback position", func(context.Context) error { close(started); <-disconnected; return nil })
	dbtest.After(t, srv.DB, "store playback position", func(context.Context) error { close(saved); return nil })
	f := srv.NewObject(srv.Ada, "file")
	c, err := net.Dial("tcp", srv.Addr)
	check.OK(t, err)
	const body = `{"position":77}`
	_, err = fmt.Fprintf(c, "PUT /api/files/%d/progress HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n%s",
		f, srv.Login(srv.Ada).AccessToken, len(body), body)
	check.OK(t, err)
	<-started
	check.OK(t, c.(*net.TCPConn).SetLinger(0)) // make Close send a TCP RST, like an app that cancels a request
	check.OK(t, c.Close())
	<-time.After(2 * clientconn.DisconnectCheckInterval)
	close(disconnected)
	wait.For(t, "the saved position", saved)
	p, err := srv.DB.Progress(t.Context(), srv.Ada.ID, f)
	if err != nil || p.Position != 77 {
		t.Errorf("stored progress is %+v, %v; want position 77", p, err)
	}
}

// Routes that need no login ignore an invalid access token, because old apps always send their
// token. If such a route responded with status 401, they would try to log in again and again.
func TestInvalidTokenOnPublicRoutes(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Off = true })
	doc, err := apitest.OpenAPISpec()
	check.OK(t, err)
	requests := 0
	for _, path := range slices.Sorted(maps.Keys(doc.Paths.Map())) {
		for method, op := range doc.Paths.Value(path).Operations() {
			if len(*op.Security) > 0 {
				continue
			}
			for _, p := range idSlots(srv, srv.Ada, method, path, op) {
				requests++
				without, dead := srv.Do(p.with(unknownID, "")), srv.Do(p.with(unknownID, "dead.dead.dead"))
				// the routes for a token refresh and for a login by Mini App check a credential in the request's body
				checksBody := strings.HasSuffix(path, "/refresh") || strings.HasSuffix(path, "/telegram")
				if without.StatusCode != dead.StatusCode || (dead.StatusCode == 401 && !checksBody) {
					t.Errorf("%s %s: status %d without an access token, but %d with an invalid one", method, path, without.StatusCode, dead.StatusCode)
				}
			}
		}
	}
	if requests < 10 {
		t.Errorf("only %d requests that need no login were tested, want at least 10", requests)
	}
}

// If the catalog is unavailable, a token refresh tries again for 20 s and then fails.
func TestRefreshWaitsForCatalog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := dbtest.Open(t)
		dbtest.Fail(t, db, "read login session", dbtest.ErrDown)
		start := time.Now()
		if err := api.RefreshWithoutCatalog(db); err == nil || time.Since(start) != 20*time.Second {
			t.Errorf("the token refresh ended with the error %v after %v, want an error after 20 s", err, time.Since(start))
		}
	})
}

func TestFileFieldsThatAppsRead(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 10, Kind: teleplay.Video})
	check.OK(t, srv.DB.SetThumb(t.Context(), f.ID, teleplay.Thumb{ETag: "a", Bytes: []byte("x")}))
	path := fmt.Sprintf("/api/files/%d", f.ID)
	card := func() map[string]any {
		t.Helper()
		return apitest.Decode[map[string]any](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token}))
	}
	c := card()
	for _, field := range []string{"duration", "last_pos", "progress", "progress_updated"} {
		if v, there := c[field]; !there || v != nil {
			t.Errorf("field %s of a new file is %v, want null: apps would show 0 as a value", field, v)
		}
	}
	if c["channel_message_id"] != 0.0 {
		t.Errorf("channel_message_id is %v, want 0: the real ID would show how many files other users have uploaded", c["channel_message_id"])
	}
	for _, field := range []string{"file_id", "file_unique_id"} {
		if s, _ := c[field].(string); s == "" {
			t.Errorf("field %s of a file is %v, want a text", field, c[field])
		}
	}
	srv.WantStatus(200, apitest.Call{Method: "PUT", Path: path + "/progress", Token: token, Body: `{"position":33.4}`})
	srv.WantStatus(200, apitest.Call{Method: "POST", Path: path + "/share", Token: token})
	c = card()
	if c["last_pos"] != 33.0 || c["progress"] != 33.0 || c["progress_updated"] == nil {
		t.Errorf("a file watched to 33 s must have last_pos 33, progress 33 and a time in progress_updated, but has %v, %v and %v",
			c["last_pos"], c["progress"], c["progress_updated"])
	}
	for _, field := range []string{"stream_url", "thumbnail_url", "download_url", "public_stream_url"} {
		if s, _ := c[field].(string); !strings.HasPrefix(s, "/api/") || strings.Contains(s, "?") {
			t.Errorf("field %s of a file is %v, want a path without a query: apps add an origin before it and a query after it", field, c[field])
		}
	}
}

// POST requests without a body and without a Content-Type work, because old apps send them.
func TestPostsWithoutABody(t *testing.T) {
	srv := newTestServer(t)
	f := srv.NewObject(srv.Ada, "file")
	for _, path := range []string{
		"/api/auth/generate-code", "/api/auth/code/generate", fmt.Sprintf("/api/files/%d/share", f), "/api/auth/logout", "/api/auth/logout-all",
	} {
		c, err := net.Dial("tcp", srv.Addr)
		check.OK(t, err)
		_, err = fmt.Fprintf(c, "POST %s HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nConnection: close\r\nContent-Length: 0\r\n\r\n",
			path, srv.Login(srv.Ada).AccessToken)
		check.OK(t, err)
		got, _ := io.ReadAll(c)
		if !strings.HasPrefix(string(got), "HTTP/1.1 200") {
			t.Errorf("POST %s without a body: want status 200, got %.200s", path, got)
		}
		_ = c.Close()
	}
}

// If an old app has logged in with six digits alone, its expired access token can still open
// streams and thumbnails until the login session ends. After that, requests for thumbnails get
// status 403, because the old Android app hangs after several responses with status 401 at once.
func TestOldAppsWithExpiredTokens(t *testing.T) {
	srv := newTestServer(t)
	c := apitest.Decode[apitest.LoginCode](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode}))
	srv.AnswerCode(srv.Ada, c.Code, 0)
	l := apitest.Decode[apitest.Login](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.Verify, Body: map[string]any{"code": c.Code}}))
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	check.OK(t, srv.DB.SetThumb(t.Context(), f.ID, teleplay.Thumb{ETag: "a", Bytes: []byte("x")}))
	stream := apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: l.AccessToken}
	picture := apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/thumbnail/%d", f.ID), Token: l.AccessToken}
	srv.Clock.Advance(time.Hour)
	srv.WantError(401, "token_expired", apitest.Call{Method: "GET", Path: "/api/auth/me", Token: l.AccessToken})
	srv.WantStatus(200, stream)
	srv.WantStatus(200, picture)
	check.OK(t, srv.DB.EndSession(t.Context(), srv.Ada.ID, l.SessionID))
	srv.WantError(401, "session_revoked", stream)
	srv.WantError(403, "forbidden", picture)
	srv.WantError(401, "unauthenticated", apitest.Call{Method: "GET", Path: picture.Path})
}

// Old apps only get file names without characters that Android or Windows forbids, because the old
// Android app saves a download under the file's name.
func TestFileNamesForOldApps(t *testing.T) {
	srv := newTestServer(t)
	old, current := newOldPage(srv, 0).access, srv.Login(srv.Ada).AccessToken
	for name, want := range map[string]string{
		`Alien: "Director's Cut" <1979> | *new*?.mkv`: "Alien_ _Director's Cut_ _1979_ _ _new__.mkv",
		`../Films\Part 1/2 \"file_name\":"x".mkv`:     `_Films_Part 1_2 __file_name____x_.mkv`,
		"Größe 100%_ja & nein.mp4":                    "Größe 100%_ja & nein.mp4",
		" .nomedia. ":                                 "nomedia",
		"...":                                         "file",
	} {
		f := srv.Add(srv.Ada, teleplay.File{Name: name, Size: 10})
		for _, path := range []string{fmt.Sprintf("/api/files/%d", f.ID), "/api/files?per_page=1", "/api/tv/recent?limit=1"} {
			for token, want := range map[string]string{old: want, current: f.Name} {
				field, err := json.Marshal(map[string]string{"file_name": want})
				check.OK(t, err)
				if a := srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token}); !strings.Contains(string(a.Bytes),
					strings.Trim(string(field), "{}")) {
					t.Errorf("%s: the file name %q is missing in the response %.200s", path, want, a.Bytes)
				}
			}
		}
	}
}

// Old apps report position 0 while a film loads. This does not replace the saved position, at which
// the user will continue the film. If another app reports 0, the user has chosen this position, so
// it is saved.
func TestOldAppsReportZero(t *testing.T) {
	srv := newTestServer(t)
	old, current := newOldPage(srv, 0).access, srv.Login(srv.Ada).AccessToken
	f := srv.Add(srv.Ada, teleplay.File{Size: 10, Duration: 9000})
	for _, step := range []struct {
		token, body string
		want        float64
	}{
		{old, `{"position":0,"duration":null}`, 0},
		{old, `{"position":4321,"duration":9000}`, 4321},
		{old, `{"position":0,"duration":9000,"completed":false}`, 4321},
		{old, `{"position":10}`, 10},
		{current, `{"position":0}`, 0},
	} {
		a := srv.WantStatus(200, apitest.Call{Method: "PUT", Path: fmt.Sprintf("/api/files/%d/progress", f.ID), Token: step.token, Body: step.body})
		saved, err := srv.DB.Progress(t.Context(), srv.Ada.ID, f.ID)
		if shown := apitest.Decode[struct{ Position float64 }](t, a).Position; err != nil || saved.Position != step.want || shown != step.want {
			t.Errorf("after a request with the body %s, position %v is saved and %v is shown, want %v (error: %v)",
				step.body, saved.Position, shown, step.want, err)
		}
	}
}
