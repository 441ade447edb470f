package api_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func addKeep(srv *apitest.Server, token string, body map[string]any) int32 {
	srv.T.Helper()
	return apitest.Decode[struct{ ID int32 }](srv.T, srv.WantStatus(201, apitest.Call{Method: "POST", Path: "/api/keeps", Token: token, Body: body})).ID
}

func TestListsShowWhatIsKeptAndAtHome(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t)
	ada, bob := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken
	folder := srv.NewObject(srv.Ada, "folder")
	check.OK(t, srv.DB.SetShares(t.Context(), srv.Ada.ID, folder, []teleplay.Share{{}}))
	add := func(name string) teleplay.File {
		return srv.Add(srv.Ada, teleplay.File{Name: name, Folder: folder, Size: 100})
	}
	first, _, other := add("Dark S01E01.mkv"), add("Dark S01E02.mkv"), add("Dark S02E01.mkv")
	newSeries(srv, srv.Ada)
	srv.Disks.Put("", first)
	srv.Disks.Put("another site", other)

	season := addKeep(srv, bob, map[string]any{"series_key": "ZGFyaw", "season": 1})
	key := apitest.Decode[[]struct{ Key string }](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/series", Token: bob}))[0].Key
	srv.WantFields(bob, "/api/keeps",
		"keeps.0.kind keeps.0.name keeps.0.series_key keeps.0.season keeps.0.user_name keeps.0.files keeps.0.size keeps.0.stored keeps.0.seconds_left keeps.0.problem",
		`"season" "Dark" "`+key+`" 1 "Bob" 2 200 100 2 null`)
	const badges = "series.kept series.at_home_episodes files.0.kept files.1.kept files.2.kept files.0.at_home files.1.at_home files.2.at_home"
	srv.WantFields(bob, "/api/series/ZGFyaw", badges, "false 1 true true false true false false")
	srv.WantFields(ada, "/api/series/ZGFyaw", badges, "false 1 false false false true false false")
	srv.WantFields(ada, "/api/series", "#", "2")
	srv.WantFields(ada, "/api/series?at_home=true", "# 0.name", `1 "Dark"`)
	srv.WantFields(bob, "/api/files?at_home=1", "total files.0.file_name files.0.kept", `1 "Dark S01E01.mkv" true`)
	srv.WantFields(bob, "/api/files?at_home=1&folder_id=0", "total", "0")

	srv.WantStatus(204, apitest.Call{Method: "DELETE", Path: "/api/keeps/" + apitest.Itoa(season), Token: bob})
	srv.WantFields(bob, "/api/files/"+apitest.Itoa(first.ID), "kept at_home", "false true")
	addKeep(srv, bob, map[string]any{"series_key": "ZGFyaw"})
	srv.WantFields(bob, "/api/series", "0.kept 0.cover.kept", "true true")
	events := openEvents(srv, ada, "")
	events.next() // the first one has only the revision
	addKeep(srv, ada, map[string]any{"folder_id": folder})
	events.want("folder", `"shared":true,"kept":true`)
	srv.WantFields(ada, "/api/folders/"+apitest.Itoa(folder), "kept files.2.kept", "true true")
	srv.WantFields(ada, "/api/folders/0", "kept subfolders.0.kept files.0.kept", "false true false")
	srv.WantFields(ada, "/api/folders/tree", "0.kept", "true")

	check.OK(t, srv.DB.MarkMissing(t.Context(), []int32{first.Message, other.Message}, nil))
	srv.WantFields(ada, "/api/files?at_home=1", "total files.0.missing", "1 true")
	wantTexts(srv, apitest.GetWith(ada, "/api/keeps"), "problem")
	srv.WantFields(ada, "/api/keeps", "keeps.0.files keeps.0.problem", `2 "Files that are gone from Telegram and have their last copy at home: 1. `+
		`Send them again before you stop keeping them. Files that are missing in the storage channel cannot be kept: 1."`)
}

func TestAdministratorsManageKeeps(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.AuthUsers = []int64{700000001, 700000002} })
	admin, bob := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken
	small, large := srv.Add(srv.Bob, teleplay.File{Size: 100}), srv.Add(srv.Bob, teleplay.File{Size: 101})
	limit := func(token string, bytes int64) apitest.Call {
		return apitest.Call{Method: "PUT", Path: "/api/keeps/limit", Token: token, Body: map[string]any{"bytes": bytes}}
	}
	srv.WantError(404, "not_found", limit(bob, 100))
	srv.WantError(422, "invalid", limit(admin, -1))
	if a := srv.WantError(409, "no_room", limit(admin, 2<<40+1)); !strings.Contains(string(a.Bytes), teleplay.FormatSize(2<<40)) {
		t.Errorf("the refusal does not say how much room there is: %s", a.Bytes)
	}
	srv.WantStatus(204, limit(admin, 100))
	srv.WantError(409, "no_room", apitest.Call{Method: "POST", Path: "/api/keeps", Token: bob, Body: map[string]any{"file_id": large.ID}})
	keep := addKeep(srv, bob, map[string]any{"file_id": small.ID})
	srv.WantStatus(204, limit(admin, 1))
	if again := addKeep(srv, bob, map[string]any{"file_id": small.ID}); again != keep {
		t.Errorf("a repeated request made the keep %d beside %d", again, keep)
	}

	const fields = "keeps.# keeps.0.name keeps.0.file_id keeps.0.user_name keeps.0.size limit"
	srv.WantFields(bob, "/api/keeps", fields, fmt.Sprintf(`1 "Film" %d "Bob" 100 1`, small.ID))
	srv.WantFields(admin, "/api/keeps", fields, `1 null null "Bob" 100 1`)
	srv.WantStatus(204, apitest.Call{Method: "DELETE", Path: "/api/keeps/" + apitest.Itoa(keep), Token: admin})
	srv.WantFields(bob, "/api/keeps", "keeps.#", "0")
}

func TestInvalidKeeps(t *testing.T) {
	srv := newTestServer(t)
	token, file, key := srv.Login(srv.Ada).AccessToken, apitest.Itoa(srv.NewObject(srv.Ada, "file")), newSeries(srv, srv.Ada)
	for _, body := range []string{
		``, `{}`, `{"file_id":0}`, `{"folder_id":0}`, `{"folder_id":-1}`, `{"season":1}`,
		`{"file_id":` + file + `,"season":1}`, `{"file_id":` + file + `,"series_key":"` + key + `"}`,
		`{"series_key":"` + key + `","season":0}`, `{"series_key":"` + key + `","season":99999999999}`, `{"series_key":1}`,
	} {
		srv.WantError(422, "invalid", apitest.Call{Method: "POST", Path: "/api/keeps", Token: token, Body: body})
	}
	srv.WantError(404, "not_found", apitest.Call{Method: "POST", Path: "/api/keeps", Token: token, Body: `{"series_key":""}`})
	srv.WantFields(token, "/api/keeps", "keeps.#", "0")
}

func TestKeptFilesComeFirstAtHome(t *testing.T) {
	srv := newTestServer(t)
	ada := srv.Login(srv.Ada).AccessToken
	for _, name := range []string{"A.mp4", "B.mp4", "Dark S01E01.mkv", "Dark S01E02.mkv"} {
		srv.Disks.Put("", srv.Add(srv.Ada, teleplay.File{Name: name, Size: 100}))
	}
	srv.Add(srv.Ada, teleplay.File{Name: "Dark S01E03.mkv", Size: 100})
	addKeep(srv, ada, map[string]any{"series_key": "ZGFyaw"})
	const list = "/api/files?at_home=1&kept_first=1&sort=name&per_page=3"
	srv.WantFields(ada, list, "total files.0.file_name files.1.file_name files.2.file_name", `4 "Dark S01E01.mkv" "Dark S01E02.mkv" "A.mp4"`)
	srv.WantFields(ada, list+"&page=2", "files.# files.0.file_name", `1 "B.mp4"`)
	srv.WantFields(ada, list+"&page=3", "total files.#", "4 0")
	srv.WantFields(srv.Login(srv.Bob).AccessToken, list, "total files.#", "0 0")
}

func TestKeepOfOneVersion(t *testing.T) {
	srv := newTestServer(t)
	ada := srv.Login(srv.Ada).AccessToken
	srv.Add(srv.Ada, teleplay.File{Name: "Dark S01E01 720p.mkv", Size: 100})
	f := srv.Add(srv.Ada, teleplay.File{Name: "Dark S01E01 1080p.mkv", Size: 200})
	addKeep(srv, ada, map[string]any{"series_key": "ZGFyaw"})
	srv.WantFields(ada, "/api/keeps", "keeps.0.size", "300")
	addKeep(srv, ada, map[string]any{"series_key": "ZGFyaw", "one_version": true})
	srv.WantFields(ada, "/api/keeps", "keeps.# keeps.0.one_version keeps.0.size", "1 true 200")
	srv.WantStatus(422, apitest.Call{Method: "POST", Path: "/api/keeps", Token: ada, Body: map[string]any{"folder_id": f.ID, "one_version": true}})
}

func TestKeptFilmHasTheVersionOfTheProfile(t *testing.T) {
	srv := newTestServer(t)
	ada := srv.Login(srv.Ada).AccessToken
	german := srv.Add(srv.Ada, teleplay.File{Name: "Heat (1995) - 720p German.mkv", Size: 100})
	english := srv.Add(srv.Ada, teleplay.File{Name: "Heat (1995) - 1080p English.mkv", Size: 200})
	mum := srv.SwitchTo(srv.Login(srv.Ada).AccessToken, srv.AddProfile(ada, `{"name":"Mum"}`), "").AccessToken
	srv.Do(apitest.Call{Method: "PUT", Path: "/api/languages", Token: mum, Body: `{"audio":["de"],"subtitles":[],"subtitle_mode":"always"}`})
	addKeep(srv, mum, map[string]any{"file_id": english.ID, "one_version": true})
	srv.WantFields(ada, "/api/keeps", "keeps.# keeps.0.file_id keeps.0.size", "1 "+apitest.Itoa(german.ID)+" 100")
}
