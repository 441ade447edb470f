package api_test

import (
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// A login link or code works only once, even if several clients use it at the same moment.
func TestLoginKeysWorkOnce(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t, func(o *options) { o.Limits.Off = true })
	c := decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate, body: map[string]any{"device_name": "TV"}}))
	srv.answerCode(srv.ada, c.Code, 0)
	for _, use := range []call{
		{method: "POST", path: "/api/auth/web-link", body: map[string]any{"key": srv.key(srv.ada)}},
		{method: "POST", path: verify, body: map[string]any{"device_code": c.DeviceCode}},
	} {
		var all sync.WaitGroup
		got := make([]int, 10)
		for i := range got {
			all.Go(func() { got[i] = srv.do(use).StatusCode })
		}
		all.Wait()
		slices.Sort(got)
		if want := []int{200, 410, 410, 410, 410, 410, 410, 410, 410, 410}; !slices.Equal(got, want) {
			t.Errorf("%s: concurrent requests with the same login link or code got the statuses %v, want %v", use.path, got, want)
		}
	}
}

func TestWebLink(t *testing.T) {
	srv := newTestServer(t)
	key := srv.key(srv.ada)
	link := func(body map[string]any) call { return call{method: "POST", path: "/api/auth/web-link", body: body} }
	for range 2 { // a request with "peek" does not use up the login link
		a := srv.wantStatus(200, link(map[string]any{"key": key, "peek": true}))
		if strings.Contains(string(a.body), "token") || len(a.Cookies()) > 0 {
			t.Fatalf("a request with peek = true has logged the client in: %s", a.body)
		}
	}
	use := link(map[string]any{"key": key})
	use.header = http.Header{"User-Agent": {"Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36"}}
	srv.wantStatus(200, use)
	if all, err := srv.db.Sessions(t.Context(), srv.ada.ID); err != nil || len(all) != 1 || all[0].DeviceName != "Chrome on Linux" {
		t.Errorf("the login sessions are %+v (error: %v), want one with the device name Chrome on Linux", all, err)
	}
	srv.wantError(410, "code_expired", link(map[string]any{"key": key}))
	srv.wantError(410, "code_expired", link(map[string]any{"key": key, "peek": true}))
	srv.wantError(410, "code_expired", link(map[string]any{"key": "made up"}))
	srv.wantError(422, "invalid", link(map[string]any{}))
	expired := srv.key(srv.ada)
	srv.clock.advance(61 * time.Second)
	srv.wantError(410, "code_expired", link(map[string]any{"key": expired}))
}
