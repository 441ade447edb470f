package simulated_test

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// audience has an administrator, and a member who plays her film on the follower.
type audience struct {
	*simulatedNode
	follower      *simulatedNode
	admin, member string
	adminID, film int32
}

const watchedRate = 40_000

func withAudience(t *testing.T, test func(*audience)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		a := &audience{simulatedNode: newSimulatedNode(t)}
		a.follower = a.addFollower()
		a.admin, a.adminID = a.logIn(0)
		a.member, _ = a.logIn(1)
		a.control("POST", a.chat(1), map[string]any{"media": map[string]any{
			"kind": "video", "file_name": "Secret.mp4", "duration": 1000, "width": 640, "height": 360,
			"source": map[string]any{"seed": 1, "size": 1000 * watchedRate},
		}}, nil)
		a.wait(joinTime)
		var all struct{ Files []struct{ ID int32 } }
		a.call(a.member, "GET", "/api/files", nil, &all)
		a.film = all.Files[0].ID
		test(a)
	})
}

// watch reads a part of the film as fast as it arrives, and asks again after a failure.
func (a *audience) watch(path, authorization string, from, to int64) {
	a.run("player", func(ctx context.Context) error {
		for ; from < to && ctx.Err() == nil; sleep.For(ctx, 5*time.Second) {
			req, _ := http.NewRequestWithContext(ctx, "GET", "http://"+simulatedAddress+path, nil)
			req.Header = http.Header{"Authorization": {authorization}, "Range": {fmt.Sprintf("bytes=%d-%d", from, to-1)}}
			if resp, err := a.follower.transport.RoundTrip(req); err == nil {
				n, _ := io.Copy(io.Discard, resp.Body)
				resp.Body.Close()
				if resp.StatusCode == http.StatusPartialContent {
					from += n
				} else if resp.StatusCode < 500 {
					return fmt.Errorf("%s: status %d", path, resp.StatusCode)
				}
			}
		}
		return nil
	})
}

func (a *audience) add(path string, body map[string]any) (out struct {
	ID                                 int32
	Password, Ticket, URL, AccessToken string
}) {
	a.t.Helper()
	a.call(a.member, "POST", path, body, &out)
	return out
}

// want compares the person, title, state and cause of each play, and returns the whole answer.
func (a *audience) want(want ...string) string {
	a.t.Helper()
	var list struct {
		Playing []struct {
			playing.Status
			Person, Title string
		}
	}
	_, body := a.follower.request(a.admin, "GET", "/api/admin/playing", nil)
	a.must(json.Unmarshal(body, &list))
	var got []string
	for _, p := range list.Playing {
		check.Equal(a.t, []any{p.NodeName, *p.Needed}, []any{a.follower.host.String(), int64(watchedRate)})
		got = append(got, fmt.Sprintf("%s/%s/%s/%s", p.Person, p.Title, p.State, cmp.Or(p.Stall, &playing.Stall{}).Cause))
	}
	slices.Sort(got)
	check.Equal(a.t, got, want)
	if bytes.Count(body, []byte("Secret")) != strings.Count(fmt.Sprint(want), "Secret") || bytes.Contains(body, []byte(`"file`)) {
		a.t.Errorf("the answer names the file: %s", body)
	}
	return string(body)
}

func (a *audience) floodWait() {
	a.control("POST", "/faults", map[string]any{
		"method": "upload.getFile", "do": map[string]any{"error": map[string]any{"code": 420, "message": "FLOOD_WAIT_300"}},
	}, nil)
}

func TestStallsOfOurAppsOnAFollower(t *testing.T) {
	withAudience(t, func(a *audience) {
		ticket := a.add(fmt.Sprintf("/api/files/%d/ticket", a.film), map[string]any{}).Ticket
		stream := fmt.Sprintf("/api/stream/%d?ticket=%s", a.film, ticket)
		report := func(state string) {
			a.follower.call("", "POST", fmt.Sprintf("/api/files/%d/playing?state=%s&ticket=%s", a.film, state, ticket), nil, nil)
			a.wait(5 * time.Second)
		}
		stall := func(cause playing.Cause) {
			report("playing")
			report("stalled")
			a.want("User 2//stalled/" + string(cause))
			_, status := a.request(a.admin, "GET", "/api/admin/status", nil)
			proctest.WantText(a.t, string(status), `"kind":"stalls","text":"Playback has stalled. `+cause.Text())
		}
		a.watch(stream, "", 10<<20, 10<<20+1000)
		report("paused")
		proctest.WantText(a.t, a.want("User 2//paused/"), `"sources":{"memory":0,"disk":0,"nodes":0,"telegram":1000}`, `"stalls":[]`)
		stall(playing.Network)
		a.control("PATCH", "/network", map[string]any{"default": map[string]any{"downlink": watchedRate / 2}}, nil)
		a.watch(stream, "", 20<<20, 30<<20)
		stall(playing.Telegram)
		a.floodWait()
		a.control("PATCH", "/network", map[string]any{"default": map[string]any{"downlink": nil}}, nil)
		report("playing")
		stall(playing.FloodWait)
		report("stopped")
		check.Equal(a.t, strings.Count(a.want(), `"cause"`), 3)
	})
}

func TestStallsOfOtherAppsOnAFollower(t *testing.T) {
	withAudience(t, func(a *audience) {
		password := a.add("/api/auth/app-passwords", map[string]any{"name": "Kodi", "scope": "watch"}).Password
		token := a.add("/jellyfin/Users/AuthenticateByName", map[string]any{"Pw": password}).AccessToken
		var found struct{ Items []struct{ ID string } }
		a.call("", "GET", "/jellyfin/Items?Recursive=true&MediaTypes=Video&api_key="+token, nil, &found)
		link := a.add("/api/links", map[string]any{"file_id": a.film, "with_location": true}).URL // so that no search for positions waits first
		a.floodWait()
		for path, authorization := range map[string]string{
			"/dav/Secret.mp4": "Bearer " + password,
			"/jellyfin/Videos/" + found.Items[0].ID + "/stream?static=true&api_key=" + token: "",
			strings.TrimPrefix(link, "http://"+simulatedAddress):                             "",
			fmt.Sprint("/api/download/", a.film):                                             "Bearer " + a.member,
		} {
			a.watch(path, authorization, 20<<20, 30<<20)
		}
		a.wait(8 * time.Second)
		a.want()
		a.wait(30 * time.Second)
		proctest.WantText(a.t, a.want("//stalled/flood_wait", "User 2//stalled/flood_wait", "User 2//stalled/flood_wait"), `"device":"Kodi"`, `"person":null`)
	})
}

func TestNowPlayingKeepsLibrariesPrivate(t *testing.T) {
	withAudience(t, func(a *audience) {
		folder := a.add("/api/folders", map[string]any{"name": "Films"}).ID
		a.add("/api/files/batch-move", map[string]any{"ids": []int32{a.film}, "folder_id": folder})
		profile := a.add("/api/profiles", map[string]any{"name": "Child", "folder_ids": []int32{folder}}).ID
		child := a.add("/api/auth/app-passwords", map[string]any{"name": "Tablet", "scope": "watch", "profile_id": profile}).Password
		report, shares := fmt.Sprintf("/api/files/%d/playing?state=playing", a.film), fmt.Sprintf("/api/folders/%d/shares", folder)
		status := func(token, method, path string) int {
			status, _ := a.follower.request(token, method, path, nil)
			return status
		}
		check.Equal(a.t, []int{status(a.admin, "POST", report), status(a.member, "POST", report+"x"), status(child, "POST", report)}, []int{404, 422, 204})
		check.Equal(a.t, []int{status(a.member, "GET", "/api/admin/playing"), status(child, "GET", "/api/admin/playing")}, []int{404, 403})
		a.want("User 2//playing/")
		a.call(a.member, "PUT", shares, map[string]any{"shares": []any{map[string]any{"user_id": a.adminID, "can_add": false}}}, nil)
		a.want("User 2/Secret/playing/")
		a.call(a.member, "PUT", shares, map[string]any{"shares": []any{}}, nil)
		proctest.WantText(a.t, a.want("User 2//playing/"), `"title":null`)
	})
}
