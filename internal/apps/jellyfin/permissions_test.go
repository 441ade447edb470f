package jellyfin_test

import (
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/apps/jellyfin"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

// jellyfinNodes starts a leader and a follower for the household.
func jellyfinNodes(h *apitest.Household) []*apitest.Server {
	change := func(o *apitest.Options) { apitest.OnlyAda(o); withJellyfin(o); o.Limits.Off = true }
	return []*apitest.Server{h.AnotherNode(change), h.FollowerOverNetwork(change)}
}

var requestIDField = regexp.MustCompile(`"request_id":"\w+"`)

// answerTo returns the status and the body of a response, without what differs each time.
func answerTo(srv *apitest.Server, c apitest.Call) string {
	a := srv.Raw(c)
	defer a.Body.Close()
	body, err := io.ReadAll(a.Body)
	check.OK(srv.T, err)
	return fmt.Sprintf("%d %s", a.StatusCode, requestIDField.ReplaceAll(body, nil))
}

// jellyfinCalls returns requests for a route that have an id in each place where the route may read one.
func jellyfinCalls(app jellyfinApp, m api.Mount, id string) (calls []apitest.Call) {
	path := strings.NewReplacer("{id}", id, "{source}", id, "{user}", id, "{name}", "x", "{type}", "primary",
		"{number}", "0", "{ticks}", "0", "{format}", "vtt", "{version}", "copy", "{part}", "index.m3u8").Replace(m.Path)
	if strings.Contains(m.Path, "{id}") {
		return []apitest.Call{app.request(m.Method, path, nil)}
	}
	for _, name := range []string{"ParentId", "Ids", "SeriesId", "ItemId"} {
		calls = append(calls, app.request(m.Method, path+"?Recursive=true&Fields=MediaSources&PositionTicks=9000000000&Size=1&"+name+"="+id, nil))
	}
	return calls
}

// Sends each route as a child, as another person and without a token, with the ids that Ada's own app has got.
func TestPermissionsOfJellyfinApps(t *testing.T) {
	needs.NoRaceDetector(t)
	h := apitest.NewHousehold(t)
	secret := regexp.MustCompile(`(?i:secret)|Private`)
	for i, srv := range jellyfinNodes(h) {
		parent, child := quickConnect(srv, h.Ada, 0, fmt.Sprint("tv", i)), quickConnect(srv, h.Ada, h.Child, fmt.Sprint("tv", i))
		ids, childs := parent.ids(), child.ids()
		if got := strings.Join(slices.Sorted(maps.Keys(childs)), "|"); secret.MatchString(got) ||
			!strings.Contains(got, "Seen Fable") || ids["Secret Horror"] == "" || ids["Private Film"] != "" {
			t.Fatalf("the child sees %s, and Ada %v", got, ids)
		}
		for _, name := range []string{"Secret War", "Secret Drama", "Secret", "Secret Diary", "Secret genre", "Secret papers"} {
			if ids[name] == "" {
				t.Fatalf("Ada does not see %s among %v", name, slices.Sorted(maps.Keys(ids)))
			}
			child.WantRaw(404, child.request("GET", "/Items/"+ids[name], nil))
		}
		for _, path := range []string{"/Search/Hints?SearchTerm=secr", "/Items/Filters", "/Items/Filters2", "/Items/Suggestions"} {
			if !secret.MatchString(answerTo(srv, parent.request("GET", path, nil))) || secret.MatchString(answerTo(srv, child.request("GET", path, nil))) {
				t.Errorf("%s must show the secret works to Ada, and not to the child", path)
			}
		}
		unknown, before := strings.Repeat("0", 32), h.Rows(h.Child)
		for _, m := range jellyfin.Protocol(apitest.Channel).Mounts {
			if m.Login == api.AnyNode || m.Login == api.Anonymous || m.Path == "/sessions/logout" {
				continue
			}
			for _, name := range []string{"Secret Horror", "Secret papers", "Seen Kite"} {
				for _, c := range jellyfinCalls(child, m, ids[name]) {
					got := answerTo(srv, c)
					if secret.MatchString(got) {
						t.Errorf("%s %s for %s shows the child %.300s", m.Method, m.Path, name, got)
					}
					if name != "Secret Horror" {
						continue
					}
					if missing := answerTo(srv, apitest.Call{Method: c.Method, Path: strings.ReplaceAll(c.Path, ids[name], unknown), Header: c.Header}); got !=
						missing && !strings.HasPrefix(got, "404") && strings.Contains(m.Path, "{id}") {
						t.Errorf("%s %s: the responses for a hidden item and for a missing one differ:\n%.300s\n%.300s", m.Method, m.Path, got, missing)
					}
					if c.Header = nil; m.Login != api.ByPictureID { // Ada's id is Ada's permission for the pictures
						if got := answerTo(srv, c); !strings.HasPrefix(got, "401") {
							t.Errorf("%s %s without a token: %.300s", m.Method, m.Path, got)
						}
					}
				}
			}
		}
		for _, row := range h.Rows(h.Child) {
			if !slices.Contains(before, row) && !strings.HasPrefix(row, "opened_files:") {
				t.Errorf("the child has changed the catalog: %s", row)
			}
		}
		bob := quickConnect(h.AnotherNode(withJellyfin), h.Bob, 0, "tv")
		for _, path := range []string{"/Items/%s", "/Items/%s/Download", "/Items/%s/Images/Primary", "/Items/%s/PlaybackInfo"} {
			bob.WantRaw(404, bob.request("GET", fmt.Sprintf(path, ids["Seen Tale"]), nil))
			child.WantRaw(200, child.request("GET", fmt.Sprintf(path, ids["Seen Tale"]), nil))
		}
		child.WantRaw(404, child.request("POST", "/Items/"+childs["Seen Tale"]+"/PlaybackInfo?MediaSourceId="+ids["Secret Horror"], nil))
		child.WantRaw(401, withoutToken("/Videos/"+childs["Seen Tale"]+"/stream?MediaSourceId="+ids["Secret Horror"]))
	}
}

// changedIDs returns an id with each of its digits changed.
func changedIDs(id string) (all []string) {
	for i := range id {
		all = append(all, id[:i]+map[bool]string{true: "1", false: "0"}[id[i] == '0']+id[i+1:])
	}
	return all
}

func TestPermissionsOfJellyfinIDs(t *testing.T) {
	needs.NoRaceDetector(t)
	for role := range 2 {
		h := apitest.NewHousehold(t)
		srv := jellyfinNodes(h)[role]
		app, asked := quickConnect(srv, h.Ada, 0, "tv"), 0
		want := func(picture, film int, id, when string) {
			t.Helper()
			asked++ // a follower reuses the leader's decision about the same URL for a minute
			for path, status := range map[string]int{
				"/Items/%s/Images/Primary": picture, "/Videos/%s/stream": film, "/Items/%s/Download": film, "/Audio/%s/universal": film,
			} {
				if got := answerTo(srv, withoutToken(fmt.Sprintf(path+"?n=%d", id, asked))); !strings.HasPrefix(got, fmt.Sprint(status)) {
					t.Errorf("node %d, %s: %s gives %.100q, want status %d", role, when, path, got, status)
				}
			}
		}
		ids := app.ids()
		own, shared := ids["Seen Tale"], ids["Seen Fable"]
		want(200, 401, own, "before the device has opened the film")
		app.item(own)
		app.WantRaw(200, app.request("GET", "/Items/"+shared+"/PlaybackInfo", nil))
		want(200, 200, own, "after it has read the item")
		want(200, 200, shared, "after it has read the PlaybackInfo")
		want(200, 401, quickConnect(srv, h.Ada, 0, "phone").ids()["Seen Tale"], "on another device")
		for _, id := range changedIDs(own) {
			want(401, 401, id, "with a changed id")
			srv.WantRaw(401, withoutToken("/Videos/"+id+"/stream?MediaSourceId="+own))
		}

		folder, err := h.DB.File(t.Context(), h.Ada.ID, h.Seen["file"][3])
		check.OK(t, err)
		check.OK(t, h.DB.SetShares(t.Context(), h.Bob.ID, folder.Folder, nil))
		want(404, 404, shared, "after the end of the share")

		h.Clock.Advance(24 * time.Hour)
		want(200, 401, own, "a day later")
		if again := quickConnect(srv, h.Ada, 0, "tv"); again.item(own).ID != own {
			t.Error("a new login of the device has other ids")
		}
		want(200, 200, own, "after a new login")
		app.WantRaw(401, app.request("GET", "/Items", nil))

		check.OK(t, h.DB.EndSessions(t.Context(), h.Ada.ID))
		want(401, 401, own, "after the end of the login")
		quickConnect(srv, h.Ada, 0, "tv").item(own)
		want(401, 401, own, "after a login that follows the end")
	}
}

func TestJellyfinLoginByAppPassword(t *testing.T) {
	needs.NoRaceDetector(t)
	h := apitest.NewHousehold(t)
	srv, token := jellyfinNodes(h)[1], h.Login(h.Ada).AccessToken
	logIn := func(password map[string]any) apitest.Call {
		password["name"] = "Infuse"
		made := apitest.Decode[struct{ Password string }](t,
			h.WantStatus(201, apitest.Call{Method: "POST", Path: "/api/auth/app-passwords", Token: token, Body: password}))
		return apitest.Call{Method: "POST", Path: "/jellyfin/Users/AuthenticateByName", Body: map[string]string{"Username": "anybody", "Pw": made.Password}}
	}
	srv.WantRaw(403, logIn(map[string]any{"scope": teleplay.ScopePlaylists}))
	srv.WantRaw(403, logIn(map[string]any{"scope": teleplay.ScopeUpload}))
	child := decodeRaw[struct {
		AccessToken string
		User        struct{ Name string }
	}](srv, logIn(map[string]any{"scope": teleplay.ScopeWatch, "profile_id": h.Child, "short": true}))
	if ids := (jellyfinApp{srv, child.AccessToken}).ids(); child.User.Name != "Mia" || ids["Seen Tale"] == "" || ids["Secret Horror"] != "" {
		t.Errorf("the login is that of %q, and sees %v", child.User.Name, ids)
	}
}
