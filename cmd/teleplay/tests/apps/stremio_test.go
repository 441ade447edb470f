package apps_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

const stremioEngine = proctest.Root + "/.venv/stremio"

// testStremio lets Stremio's engine use a follower, and plays the stream that the engine has chosen.
func testStremio(f *proctest.Fixture) {
	t := f.T
	follower, url := f.JoinNode(fmt.Sprintf("127.0.0.4:%d", freeport.For(t)))
	defer follower.Stop()
	var key struct {
		ID       int32
		Password string
	}
	f.Call(http.MethodPost, "/api/auth/app-passwords", map[string]any{"name": "Stremio", "scope": "stremio"}, &key)
	base := url + "/stremio/" + key.Password
	statusOf := func(url string) int {
		res, _ := proctest.SendWithToken(t, "", http.MethodGet, url, nil)
		return res.StatusCode
	}
	wait.Until(t, "the film has the IMDb id of its NFO file", func() bool { return statusOf(base+"/meta/movie/tt0000007.json") == 200 })

	var got map[string]string
	script := proctest.ReadRepoFile(t, "cmd/teleplay/tests/apps/testdata/stremio/watch.cjs")
	check.OK(t, json.Unmarshal(runClient(t, stremioEngine, "", "node", "-e", script, base+"/manifest.json"), &got))
	video := got["video"]
	for name, start := range map[string]string{"video": "\x1a\x45\xdf\xa3", "subtitle": "WEBVTT", "poster": "\xff\xd8", "logo": "\x89PNG"} {
		_, body := proctest.SendWithToken(t, "", http.MethodGet, got[name], nil)
		if !strings.HasPrefix(got[name], url) || !strings.HasPrefix(string(body), start) {
			t.Errorf("the %s at %s begins with %.40q, want %q from the follower", name, got[name], body, start)
		}
		delete(got, name)
	}
	want := map[string]string{
		"lint":     "true",
		"search":   "Harbour",
		"series":   "Coast, 2022, A boat sails north.",
		"episodes": "S1E1 S1E2 S2E1",
		"next":     ":1:2 Coast - S01E02.mkv",
		"film":     "Harbour: Drama",
		"byIMDb":   "Storm (2021).mkv",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the engine has found (-want +got):\n%s", diff)
	}
	frames := runClient(t, t.TempDir(), "", "ffmpeg", "-nostdin", "-v", "error", "-xerror", "-ss", "500", "-i", video, "-t", "5", "-an", "-f", "framecrc", "-")
	if n := strings.Count(string(frames), "\n0,"); n != 10 {
		t.Errorf("ffmpeg has decoded %d frames after a seek, want 10:\n%s", n, frames)
	}

	for _, path := range []string{"/configure", "/stream/movie/x", "/video/1/a", "x/manifest.json"} {
		if status := statusOf(base + path); status/100 != 4 {
			t.Errorf("%s has the status %d", path, status)
		}
	}
	f.Call(http.MethodDelete, fmt.Sprint("/api/auth/app-passwords/", key.ID), nil, nil)
	if status := statusOf(base + "/manifest.json"); status != 401 {
		t.Errorf("the deleted key gives the status %d", status)
	}
	if secret := strings.TrimPrefix(key.Password, "tpa1."); strings.Contains(f.Node.Log()+follower.Log(), secret) {
		t.Error("a node has logged the key")
	}
}
