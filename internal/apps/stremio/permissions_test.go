package stremio_test

import (
	"encoding/base32"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/apps/dav"
	"github.com/teleplay/teleplay/internal/apps/jellyfin"
	"github.com/teleplay/teleplay/internal/apps/stremio"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/node/api"
)

var (
	requestID = regexp.MustCompile(`"request_id":"\w+"`)
	parameter = regexp.MustCompile(`\{[^}]*\}`)
)

// answerTo returns the status and the body of a response, without what differs each time.
func answerTo(srv *apitest.Server, c apitest.Call) string {
	a := srv.Raw(c)
	defer a.Body.Close()
	body, err := io.ReadAll(a.Body)
	check.OK(srv.T, err)
	return fmt.Sprintf("%d %s", a.StatusCode, requestID.ReplaceAll(body, nil))
}

// callsWithID returns a request for each route of the add-on that takes an id, in each form of that id.
func (a app) callsWithID(id int32) (calls []apitest.Call) {
	for _, m := range stremio.Protocol().Mounts {
		path, forms := strings.TrimPrefix(m.Path, "/{key}"), []string{"%d"}
		if strings.HasPrefix(path, "/catalog/") || !strings.Contains(path, "{id}") {
			continue
		} else if strings.Contains(path, "{type}") {
			path, forms = strings.Replace(path, "{type}/", "", 1), []string{"movie/tp:%d.json", "series/tp:%d.json", "series/tp:%d:1:1.json"}
		}
		for _, form := range forms {
			c := a.call("%s", strings.NewReplacer("{id}", fmt.Sprintf(form, id), "{film}", fmt.Sprint(id), "{name}", "poster").Replace(path))
			c.Method = m.Method
			calls = append(calls, c)
		}
	}
	return calls
}

// wantHidden checks that each route answers for some files and works as for an id that does not exist.
func (a app) wantHidden(ids ...int32) {
	a.T.Helper()
	for i, unknown := range a.callsWithID(1) {
		want := answerTo(a.Server, unknown)
		for _, id := range ids {
			if c := a.callsWithID(id)[i]; !strings.HasPrefix(want, "404") || answerTo(a.Server, c) != want {
				a.T.Errorf("%s %s gives\n%.300s\nand an unknown id\n%.300s", c.Method, c.Path, answerTo(a.Server, c), want)
			}
		}
	}
}

func TestPermissionsOfAKeyEndAtFilmsAndSeries(t *testing.T) {
	needs.NoRaceDetector(t)
	srv := apitest.New(t, withoutLimits)
	folder, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Salt (2017)", 0)
	check.OK(t, err)
	var ids []int32
	for _, f := range []teleplay.File{
		{Name: "Salt (2017).mkv", Folder: folder.ID, Duration: 6000},
		{Name: "IMG_0001.jpg", Kind: teleplay.Image}, {Name: "IMG_0002.jpg", Kind: teleplay.Image, Folder: folder.ID},
		{Name: "VID_20240101_120000.mp4"}, {Name: "VID_20240101_120000.srt", Kind: teleplay.Document}, {Name: "VID_20240102_120000.mp4", Folder: folder.ID},
		{Name: "Taxes.pdf", Kind: teleplay.Document}, {Name: "Salt (2017).nfo", Kind: teleplay.Document, Folder: folder.ID},
		{Name: "01 Song.mp3", Kind: teleplay.Audio, Tags: teleplay.Tags{Album: "Tides", Artist: "Band", Title: "Song"}},
	} {
		f.Size = 9
		f = srv.Add(srv.Ada, f)
		check.OK(t, srv.DB.SetThumb(t.Context(), f.ID, teleplay.Thumb{ETag: "a", Bytes: []byte("x")}))
		if ids = append(ids, f.ID); f.Kind == teleplay.Audio {
			ids = append(ids, srv.GivePoster(srv.WorkOf(f)))
		}
	}
	for _, node := range leaderAndFollower(srv) {
		a := newApp(node, srv.Ada, 0)
		a.want("/catalog/movie/films.json", "Salt")
		a.WantRaw(200, a.call("/video/%d/a", ids[0]))
		a.open(a.get("/catalog/movie/films.json").Metas[0].Poster)
		a.WantRaw(404, a.call("/subtitle/%d/a", ids[0]))
		a.wantHidden(ids[1:]...)
	}
}

func TestPermissionsOfAChildsAndAMembersKey(t *testing.T) {
	needs.NoRaceDetector(t)
	h := apitest.NewHousehold(t)
	imdbIDs := map[int32]string{}
	for i, id := range append(h.Hidden["file"], h.Seen["file"]...) {
		f, err := h.DB.File(t.Context(), h.Ada.ID, id)
		check.OK(t, err)
		if f.Kind == teleplay.Video && f.Work.Kind == teleplay.WorkFilm {
			imdbIDs[id] = fmt.Sprint("tt000000", i)
			r := details.Result{Details: details.Details{IDs: teleplay.ProviderIDs{IMDb: imdbIDs[id]}, Genres: []string{f.Name}}}
			if w, err := h.DB.WorkLists.View(t.Context(), f.User, f.Work.ID); err == nil && w.MinAge != nil {
				r.MinAge, r.Ages.Described = w.MinAge, []int32{id}
			}
			describe(h.Server, f, r)
		}
	}
	free := h.AnotherNode()
	keys := []app{newApp(free, h.Ada, 0), newApp(free, h.Ada, h.Child), newApp(free, h.Bob, 0)}
	for _, node := range leaderAndFollower(h.AnotherNode(func(o *apitest.Options) { o.AuthUsers = []int64{teleplay.Everybody} })) {
		parent, child, member := app{node, keys[0].key}, app{node, keys[1].key}, app{node, keys[2].key}
		child.want("/catalog/movie/films/search=seen.json", "Seen Fable", "Seen Tale")
		member.want("/catalog/movie/films/search=secret.json", "Secret War")
		member.wantHidden(h.Seen["file"][0], h.Seen["work"][0])
		for _, path := range []string{"/manifest.json", "/catalog/movie/films.json", "/catalog/movie/films/search=secret.json"} {
			if !strings.Contains(answerTo(node, parent.call("%s", path)), "Secret") || strings.Contains(answerTo(node, child.call("%s", path)), "Secret") {
				t.Errorf("%s must show the secret films to Ada, and not to the child", path)
			}
		}
		child.wantHidden(append(h.Hidden["file"], h.Hidden["work"]...)...)
		for _, id := range h.Hidden["file"] {
			parent.WantRaw(200, parent.call("/video/%d/a", id))
			if imdb := imdbIDs[id]; imdb != "" {
				parent.open(parent.get("/stream/movie/%s.json", imdb).Streams[0].URL)
				child.want("/stream/movie/" + imdb + ".json")
				child.WantRaw(404, child.call("/meta/movie/%s.json", imdb))
			}
		}
		child.open(child.get("/stream/movie/%s.json", imdbIDs[h.Seen["file"][2]]).Streams[0].URL)
	}
}

// Sends the key in each place where a protocol takes a secret. TestPermissionsOfScopes in package api does so for the API.
func TestPermissionsOfAKeyInOtherProtocols(t *testing.T) {
	needs.NoRaceDetector(t)
	srv := apitest.New(t, withoutLimits)
	film := addVideos(srv, srv.Ada, 0, "Salt (2017).mkv")[0]
	for _, node := range leaderAndFollower(srv) {
		key, sent := newApp(node, srv.Ada, 0).key.Password, 0
		for _, p := range []api.Protocol{dav.Protocol(), jellyfin.Protocol(apitest.Channel)} {
			for _, m := range p.Mounts {
				if m.Login == api.AnyNode || m.Login == api.Anonymous {
					continue
				}
				path := p.Prefix + parameter.ReplaceAllString(strings.Replace(m.Path, "{path:*}", "", 1), apitest.Itoa(film.ID))
				for _, c := range []apitest.Call{
					{Token: key}, {Header: apitest.BasicAuth(key)}, {Header: http.Header{"X-Emby-Token": {key}}},
					{Path: fmt.Sprintf("?api_key=%s&ticket=%[1]s&token=%[1]s", key)},
				} {
					c.Method, c.Path, sent = m.Method, path+c.Path, sent+1
					if got := answerTo(node, c); !strings.HasPrefix(got, "401") && !strings.HasPrefix(got, "403") {
						t.Errorf("%s %s with %v: %.200s", c.Method, c.Path, c.Header, got)
					}
				}
			}
		}
		logIn := func(password string) apitest.Call {
			return apitest.Call{Method: "POST", Path: "/jellyfin/Users/AuthenticateByName", Body: map[string]any{"Pw": password}}
		}
		node.WantRaw(200, logIn(node.AppPassword(srv.Ada, "watch").Password))
		node.WantRaw(403, logIn(key))
		t.Logf("%d requests", sent)
	}
}

// Another login must not get into a URL that Stremio stores.
func TestPermissionsOfOtherLoginsInTheAddOn(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	film, token := addVideos(srv, srv.Ada, 0, "Salt (2017).mkv")[0], srv.Login(srv.Ada).AccessToken
	secrets := map[string]int{token: 401, srv.Ticket(token, film.ID, "").Ticket: 401, "tpa1.wrong": 401}
	for _, scope := range []teleplay.Scope{"all", "upload", "watch", "playlists"} {
		secrets[srv.AppPassword(srv.Ada, scope).Password] = 403
	}
	for _, node := range leaderAndFollower(srv) {
		for secret, status := range secrets {
			for _, m := range stremio.Protocol().Mounts {
				path := parameter.ReplaceAllString(strings.Replace(m.Path, "{key}", secret, 1), apitest.Itoa(film.ID))
				node.WantRaw(status, apitest.Call{Method: m.Method, Path: "/stremio" + path, Token: token})
			}
		}
	}
}

func TestKeysHave160BitsAndAreNoLogins(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	key := strings.ToUpper(strings.TrimPrefix(newApp(srv, srv.Ada, 0).key.Password, "tpa1."))
	if raw, err := base32.StdEncoding.DecodeString(key); err != nil || len(raw)*8 != 160 {
		t.Errorf("the key has %d bits: %v", len(raw)*8, err)
	}
	short := map[string]any{"name": "Stremio", "scope": "stremio", "short": true}
	srv.WantError(422, "invalid", apitest.Call{Method: "POST", Path: "/api/auth/app-passwords", Token: srv.Login(srv.Ada).AccessToken, Body: short})
	srv.WantError(422, "invalid", apitest.Call{Method: "POST", Path: "/api/auth/code", Body: map[string]any{"scope": "stremio"}})
}

// Stremio asks for each title that somebody opens, so only wrong keys may count.
func TestWrongKeysCountAsMisses(t *testing.T) {
	srv := apitest.New(t)
	change := func(o *apitest.Options) { withProtocols(o); o.Limits.Misses = 3 }
	for _, node := range []*apitest.Server{srv.AnotherNode(change), srv.FollowerOverNetwork(change)} {
		a, guesser := newApp(node, srv.Ada, 0), app{Server: node}
		for range 5 {
			a.WantRaw(404, a.call("/meta/movie/tt123.json"))
		}
		for i, c := range []struct {
			path   string
			status int
		}{{"/manifest.json", 401}, {"/video/1/a", 401}, {"/stream/movie/tt1.json", 401}, {"/manifest.json", 429}} {
			guesser.key.Password = fmt.Sprintf("tpa1.%032d", i)
			node.WantRaw(c.status, guesser.call("%s", c.path))
		}
		a.WantRaw(200, a.call("/manifest.json"))
	}
}

func TestADeletedKeyStops(t *testing.T) {
	srv := apitest.New(t, withoutLimits)
	film := addVideos(srv, srv.Ada, 0, "Salt (2017).mkv")[0]
	srv.WorkOf(film)
	for _, node := range leaderAndFollower(srv) {
		a := newApp(node, srv.Ada, 0)
		a.WantRaw(200, a.call("/video/%d/a", film.ID))
		a.WantStatus(204, apitest.Call{Method: "DELETE", Path: "/api/auth/app-passwords/" + apitest.Itoa(a.key.ID), Token: a.Login(srv.Ada).AccessToken})
		a.WantRaw(401, a.call("/catalog/movie/films.json"))
		check.OK(t, node.API.RefreshAccess(t.Context())) // a follower does this every 20 s
		a.WantRaw(401, a.call("/video/%d/a", film.ID))
	}
}
