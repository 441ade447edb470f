package api_test

import (
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// A login link or code works only once, even if several clients use it at the same moment.
func TestLoginKeysWorkOnce(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Off = true })
	c := apitest.Decode[apitest.LoginCode](t,
		srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Body: map[string]any{"device_name": "TV"}}))
	srv.AnswerCode(srv.Ada, c.Code, 0)
	for _, use := range []apitest.Call{
		{Method: "POST", Path: "/api/auth/web-link", Body: map[string]any{"key": srv.Key(srv.Ada)}},
		{Method: "POST", Path: apitest.Verify, Body: map[string]any{"device_code": c.DeviceCode}},
	} {
		var all sync.WaitGroup
		got := make([]int, 10)
		for i := range got {
			all.Go(func() { got[i] = srv.Do(use).StatusCode })
		}
		all.Wait()
		slices.Sort(got)
		if want := []int{200, 410, 410, 410, 410, 410, 410, 410, 410, 410}; !slices.Equal(got, want) {
			t.Errorf("%s: concurrent requests with the same login link or code got the statuses %v, want %v", use.Path, got, want)
		}
	}
}

func TestWebLink(t *testing.T) {
	srv := newTestServer(t)
	key := srv.Key(srv.Ada)
	link := func(body map[string]any) apitest.Call {
		return apitest.Call{Method: "POST", Path: "/api/auth/web-link", Body: body}
	}
	for range 2 { // a request with "peek" does not use up the login link
		a := srv.WantStatus(200, link(map[string]any{"key": key, "peek": true}))
		if strings.Contains(string(a.Bytes), "token") || len(a.Cookies()) > 0 {
			t.Fatalf("a request with peek = true has logged the client in: %s", a.Bytes)
		}
	}
	use := link(map[string]any{"key": key})
	use.Header = http.Header{"User-Agent": {"Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36"}}
	srv.WantStatus(200, use)
	if all, err := srv.DB.Sessions(t.Context(), srv.Ada.ID); err != nil || len(all) != 1 || all[0].DeviceName != "Chrome on Linux" {
		t.Errorf("the login sessions are %+v (error: %v), want one with the device name Chrome on Linux", all, err)
	}
	srv.WantError(410, "code_expired", link(map[string]any{"key": key}))
	srv.WantError(410, "code_expired", link(map[string]any{"key": key, "peek": true}))
	srv.WantError(410, "code_expired", link(map[string]any{"key": "made up"}))
	srv.WantError(422, "invalid", link(map[string]any{}))
	expired := srv.Key(srv.Ada)
	srv.Clock.Advance(61 * time.Second)
	srv.WantError(410, "code_expired", link(map[string]any{"key": expired}))
}
