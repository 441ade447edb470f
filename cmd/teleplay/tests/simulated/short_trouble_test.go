package simulated_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

// TestEachProtocolSitsOutAFloodWaitOnAFollower: each client asks once, and our app learns why it waits.
func TestEachProtocolSitsOutAFloodWaitOnAFollower(t *testing.T) {
	withAudience(t, func(a *audience) {
		password := a.add("/api/auth/app-passwords", map[string]any{"name": "Kodi", "scope": "watch"}).Password
		token := a.add("/jellyfin/Users/AuthenticateByName", map[string]any{"Pw": password}).AccessToken
		var found struct{ Items []struct{ ID string } }
		a.call("", "GET", "/jellyfin/Items?Recursive=true&MediaTypes=Video&api_key="+token, nil, &found)
		link := a.add("/api/links", map[string]any{"file_id": a.film, "with_location": true}).URL
		ticket := a.add(fmt.Sprintf("/api/files/%d/ticket", a.film), map[string]any{}).Ticket
		send := func(method, path string, header http.Header) *http.Response {
			req, _ := http.NewRequestWithContext(a.t.Context(), method, "http://"+simulatedAddress+path, nil)
			req.Header = header
			resp, err := a.follower.transport.RoundTrip(req)
			if err != nil {
				a.t.Error(err)
				return &http.Response{}
			}
			defer resp.Body.Close()
			_, _ = io.Copy(io.Discard, resp.Body)
			return resp
		}
		a.control("POST", "/faults", map[string]any{
			"method": "upload.getFile", "do": map[string]any{"error": map[string]any{"code": 420, "message": "FLOOD_WAIT_25"}},
		}, nil)
		var all sync.WaitGroup
		defer all.Wait()
		for path, authorization := range map[string]string{
			fmt.Sprintf("/api/stream/%d?ticket=%s", a.film, ticket): "",
			fmt.Sprint("/api/download/", a.film):                    "Bearer " + a.member,
			strings.TrimPrefix(link, "http://"+simulatedAddress):    "",
			"/dav/Secret.mp4": "Bearer " + password,
			"/jellyfin/Videos/" + found.Items[0].ID + "/stream?static=true&api_key=" + token: "",
		} {
			all.Go(func() {
				began := time.Now()
				status := send("GET", path, http.Header{"Authorization": {authorization}, "Range": {"bytes=20000000-20000099"}}).StatusCode
				if took := time.Since(began); status != http.StatusPartialContent || took < 25*time.Second || took > 30*time.Second {
					a.t.Errorf("%s: status %d after %v, want 206 after the wait", path, status, took)
				}
			})
		}
		a.wait(time.Second)
		report := fmt.Sprintf("/api/files/%d/playing?state=loading&ticket=%s", a.film, ticket)
		check.Equal(a.t, send("POST", report, http.Header{}).Header.Get("Held-For"), "flood_wait")
	})
}
