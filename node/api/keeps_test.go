package api_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// memoryDisks is the planner and the inventory of a test server. It has the posts that the test has put
// there, and refuses a keep that is larger than the limit.
type memoryDisks struct {
	keeps catalog.Keeps
	mu    sync.Mutex
	posts map[string][]int32 // by site
}

func (d *memoryDisks) keeper(db *catalog.DB) *athome.Keeper {
	return athome.New(athome.Options{Catalog: d.keeps, Planner: d, Inventory: d, Whereabouts: db.Parts().Whereabouts})
}

func (d *memoryDisks) put(site string, files ...teleplay.File) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, f := range files {
		d.posts[site] = append(d.posts[site], f.Message)
	}
}

func (d *memoryDisks) Posts(site string) []int32 {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.posts[site])
}

func (d *memoryDisks) HasAll(site string, f teleplay.File) bool {
	return slices.Contains(d.Posts(site), f.Message)
}

func (d *memoryDisks) HasAllAnywhere(f teleplay.File) bool { return d.HasAll("", f) }
func (d *memoryDisks) PostsAnywhere() []int32              { return d.Posts("") }

func (d *memoryDisks) CopyOf(f teleplay.File) whereabouts.Copy {
	if d.HasAllAnywhere(f) {
		return whereabouts.Kept
	}
	return whereabouts.Incomplete
}

func (d *memoryDisks) Limit(ctx context.Context) (l athome.Limit, err error) {
	l.Default, l.Max = 1<<40, 2<<40
	if l.Bytes, err = d.keeps.Limit(ctx); l.Bytes == 0 {
		l.Bytes = l.Default
	}
	return l, err
}

func (d *memoryDisks) Fit(ctx context.Context, files []teleplay.File) error {
	limit, err := d.Limit(ctx)
	if d.Progress("", files).Size > limit.Bytes {
		return teleplay.Fail(teleplay.ErrConflict, "no_room", "It does not fit.")
	}
	return err
}

func (d *memoryDisks) Progress(site string, files []teleplay.File) (p athome.Progress) {
	for _, f := range files {
		if p.Size += f.Size; d.HasAll(site, f) {
			p.Stored += f.Size
		} else {
			p.Left += 1500 * time.Millisecond
		}
	}
	return p
}

// wantFields checks fields in the response to a GET request. A path such as "files.0.kept" leads to each
// field; "#" is the length of a list.
func (srv *testServer) wantFields(token, path, fields, want string) {
	srv.t.Helper()
	body := decode[any](srv.t, srv.wantStatus(200, call{method: "GET", path: path, token: token}))
	var got []string
	for _, field := range strings.Fields(fields) {
		v := body
		for _, step := range strings.Split(field, ".") {
			if list, ok := v.([]any); !ok {
				v = v.(map[string]any)[step]
			} else if step == "#" {
				v = len(list)
			} else {
				v = list[step[0]-'0']
			}
		}
		text, err := json.Marshal(v)
		must(srv.t, err)
		got = append(got, string(text))
	}
	if strings.Join(got, " ") != want {
		srv.t.Errorf("GET %s: the fields %s are %s, want %s", path, fields, got, want)
	}
}

func (srv *testServer) addKeep(token string, body map[string]any) int32 {
	srv.t.Helper()
	return decode[struct{ ID int32 }](srv.t, srv.wantStatus(201, call{method: "POST", path: "/api/keeps", token: token, body: body})).ID
}

func TestListsShowWhatIsKeptAndAtHome(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	ada, bob := srv.login(srv.ada).AccessToken, srv.login(srv.bob).AccessToken
	folder := srv.newObject(srv.ada, "folder")
	must(t, srv.db.SetShares(t.Context(), srv.ada.ID, folder, []teleplay.Share{{}}))
	add := func(name string) teleplay.File {
		return srv.add(srv.ada, teleplay.File{Name: name, Folder: folder, Size: 100})
	}
	first, _, other := add("Dark S01E01.mkv"), add("Dark S01E02.mkv"), add("Dark S02E01.mkv")
	srv.newSeries(srv.ada)
	srv.disks.put("", first)
	srv.disks.put("another site", other)

	season := srv.addKeep(bob, map[string]any{"series_key": "ZGFyaw", "season": 1})
	key := decode[[]struct{ Key string }](t, srv.wantStatus(200, call{method: "GET", path: "/api/series", token: bob}))[0].Key
	srv.wantFields(bob, "/api/keeps", "keeps.0.kind keeps.0.name keeps.0.series_key keeps.0.season keeps.0.user_name keeps.0.files keeps.0.size keeps.0.stored keeps.0.seconds_left keeps.0.problem",
		`"season" "Dark" "`+key+`" 1 "Bob" 2 200 100 2 null`)
	const badges = "series.kept series.at_home_episodes files.0.kept files.1.kept files.2.kept files.0.at_home files.1.at_home files.2.at_home"
	srv.wantFields(bob, "/api/series/ZGFyaw", badges, "false 1 true true false true false false")
	srv.wantFields(ada, "/api/series/ZGFyaw", badges, "false 1 false false false true false false")
	srv.wantFields(ada, "/api/series", "#", "2")
	srv.wantFields(ada, "/api/series?at_home=true", "# 0.name", `1 "Dark"`)
	srv.wantFields(bob, "/api/files?at_home=1", "total files.0.file_name files.0.kept", `1 "Dark S01E01.mkv" true`)
	srv.wantFields(bob, "/api/files?at_home=1&folder_id=0", "total", "0")

	srv.wantStatus(204, call{method: "DELETE", path: "/api/keeps/" + itoa(season), token: bob})
	srv.wantFields(bob, "/api/files/"+itoa(first.ID), "kept at_home", "false true")
	srv.addKeep(bob, map[string]any{"series_key": "ZGFyaw"})
	srv.wantFields(bob, "/api/series", "0.kept 0.cover.kept", "true true")
	events := srv.openEvents(ada, "")
	events.next() // the first one has only the revision
	srv.addKeep(ada, map[string]any{"folder_id": folder})
	events.want("folder", `"shared":true,"kept":true`)
	srv.wantFields(ada, "/api/folders/"+itoa(folder), "kept files.2.kept", "true true")
	srv.wantFields(ada, "/api/folders/0", "kept subfolders.0.kept files.0.kept", "false true false")
	srv.wantFields(ada, "/api/folders/tree", "0.kept", "true")

	must(t, srv.db.MarkMissing(t.Context(), []int32{first.Message, other.Message}, nil))
	srv.wantFields(ada, "/api/files?at_home=1", "total files.0.missing", "1 true")
	srv.wantTexts(getWith(ada, "/api/keeps"), "problem")
	srv.wantFields(ada, "/api/keeps", "keeps.0.files keeps.0.problem", `2 "Files that are gone from Telegram and have their last copy at home: 1. `+
		`Send them again before you stop keeping them. Files that are missing in the storage channel cannot be kept: 1."`)
}

func TestAdministratorsManageKeeps(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.AuthUsers = []int64{700000001, 700000002} })
	admin, bob := srv.login(srv.ada).AccessToken, srv.login(srv.bob).AccessToken
	small, large := srv.add(srv.bob, teleplay.File{Size: 100}), srv.add(srv.bob, teleplay.File{Size: 101})
	limit := func(token string, bytes int64) call {
		return call{method: "PUT", path: "/api/keeps/limit", token: token, body: map[string]any{"bytes": bytes}}
	}
	srv.wantError(404, "not_found", limit(bob, 100))
	srv.wantError(422, "invalid", limit(admin, -1))
	if a := srv.wantError(409, "no_room", limit(admin, 2<<40+1)); !strings.Contains(string(a.body), teleplay.FormatSize(2<<40)) {
		t.Errorf("the refusal does not say how much room there is: %s", a.body)
	}
	srv.wantStatus(204, limit(admin, 100))
	srv.wantError(409, "no_room", call{method: "POST", path: "/api/keeps", token: bob, body: map[string]any{"file_id": large.ID}})
	keep := srv.addKeep(bob, map[string]any{"file_id": small.ID})
	srv.wantStatus(204, limit(admin, 1))
	if again := srv.addKeep(bob, map[string]any{"file_id": small.ID}); again != keep {
		t.Errorf("a repeated request made the keep %d beside %d", again, keep)
	}

	const fields = "keeps.# keeps.0.name keeps.0.file_id keeps.0.user_name keeps.0.size limit"
	srv.wantFields(bob, "/api/keeps", fields, fmt.Sprintf(`1 "Film" %d "Bob" 100 1`, small.ID))
	srv.wantFields(admin, "/api/keeps", fields, `1 null null "Bob" 100 1`)
	srv.wantStatus(204, call{method: "DELETE", path: "/api/keeps/" + itoa(keep), token: admin})
	srv.wantFields(bob, "/api/keeps", "keeps.#", "0")
}

func TestInvalidKeeps(t *testing.T) {
	srv := newTestServer(t)
	token, file, key := srv.login(srv.ada).AccessToken, itoa(srv.newObject(srv.ada, "file")), srv.newSeries(srv.ada)
	for _, body := range []string{
		``, `{}`, `{"file_id":0}`, `{"folder_id":0}`, `{"folder_id":-1}`, `{"season":1}`, `{"file_id":` + file + `,"season":1}`, `{"file_id":` + file + `,"series_key":"` + key + `"}`,
		`{"series_key":"` + key + `","season":0}`, `{"series_key":"` + key + `","season":99999999999}`, `{"series_key":1}`,
	} {
		srv.wantError(422, "invalid", call{method: "POST", path: "/api/keeps", token: token, body: body})
	}
	srv.wantError(404, "not_found", call{method: "POST", path: "/api/keeps", token: token, body: `{"series_key":""}`})
	srv.wantFields(token, "/api/keeps", "keeps.#", "0")

	without := srv.anotherNode(onlyALibrary)
	without.wantError(404, "not_found", call{method: "GET", path: "/api/keeps", token: token})
	without.wantFields(token, "/api/files?at_home=1", "total", "0")
	without.wantFields(token, "/api/series", "0.at_home_episodes", "0")
}

func TestKeptFilesComeFirstAtHome(t *testing.T) {
	srv := newTestServer(t)
	ada := srv.login(srv.ada).AccessToken
	for _, name := range []string{"A.mp4", "B.mp4", "Dark S01E01.mkv", "Dark S01E02.mkv"} {
		srv.disks.put("", srv.add(srv.ada, teleplay.File{Name: name, Size: 100}))
	}
	srv.add(srv.ada, teleplay.File{Name: "Dark S01E03.mkv", Size: 100})
	srv.addKeep(ada, map[string]any{"series_key": "ZGFyaw"})
	const list = "/api/files?at_home=1&kept_first=1&sort=name&per_page=3"
	srv.wantFields(ada, list, "total files.0.file_name files.1.file_name files.2.file_name", `4 "Dark S01E01.mkv" "Dark S01E02.mkv" "A.mp4"`)
	srv.wantFields(ada, list+"&page=2", "files.# files.0.file_name", `1 "B.mp4"`)
	srv.wantFields(ada, list+"&page=3", "total files.#", "4 0")
	srv.wantFields(srv.login(srv.bob).AccessToken, list, "total files.#", "0 0")
}
