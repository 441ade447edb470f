package api_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

type namedFile struct {
	ID   int32
	Name string `json:"file_name"`
}

type tree struct {
	Name     string
	Total    int `json:"total_count"`
	Children []tree
}

func fileNames(files []namedFile) (names []string) {
	for _, f := range files {
		names = append(names, f.Name)
	}
	return names
}

// The home screen's list of started files contains files that the user has not finished, the last
// watched first. The list contains no short files, no files that were only opened briefly, and no
// files of other users.
func TestHomeScreen(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	watch := func(f teleplay.File, position, duration float64) {
		srv.Clock.Advance(time.Second)
		_, err := srv.DB.SaveProgress(t.Context(), f.User, f.ID, teleplay.ProgressUpdate{Position: position, Duration: duration})
		check.OK(t, err)
	}
	for _, f := range []struct {
		name                       string
		length, position, duration float64
	}{
		{"first", 1000, 500, 0},
		{"started", 1000, 50, 0},
		{"opened briefly", 1000, 49, 0},
		{"seen", 1000, 900, 0},
		{"short", 299, 150, 0},
		{"length only known to the player", 0, 150, 300},
		{"last", 300, 15, 0},
		{"not opened", 1000, 0, 0},
	} {
		srv.Clock.Advance(time.Second)
		file := srv.Add(srv.Ada, teleplay.File{Name: f.name, Duration: f.length})
		if f.position > 0 {
			watch(file, f.position, f.duration)
		}
	}
	watch(srv.Add(srv.Bob, teleplay.File{Name: "Bob's", Duration: 1000}), 500, 0)

	started := []string{"last", "length only known to the player", "started", "first"}
	recent := []string{"not opened", "last", "length only known to the player"}
	get := func(path string) apitest.Call { return apitest.Call{Method: "GET", Path: path, Token: token} }
	for path, want := range map[string][]string{
		"/api/files/continue-watching":         started,
		"/api/files/continue-watching?limit=2": started[:2],
		"/api/files/recent?limit=3":            recent,
	} {
		list := apitest.Decode[struct {
			Files []namedFile
			Total int
		}](t, srv.WantStatus(200, get(path)))
		if got := fileNames(list.Files); !slices.Equal(got, want) || list.Total != len(want) {
			t.Errorf("%s: got the files %q, total %d, want %q", path, got, list.Total, want)
		}
	}
	for path, want := range map[string][]string{"/api/tv/continue?limit=2": started[:2], "/api/tv/recent?limit=3": recent} {
		if got := fileNames(apitest.Decode[[]namedFile](t, srv.WantStatus(200, get(path)))); !slices.Equal(got, want) {
			t.Errorf("%s: got the files %q, want %q", path, got, want)
		}
	}
	_, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Films", 0)
	check.OK(t, err)
	rev, err := srv.DB.Rev(t.Context(), srv.Ada.ID)
	check.OK(t, err)
	home := apitest.Decode[struct {
		Continue []namedFile `json:"continue_watching"`
		Recent   []namedFile
		Folders  []tree
		Rev      int64
	}](t, srv.WantStatus(200, get("/api/tv/browse")))
	if !slices.Equal(fileNames(home.Continue), started) || len(home.Recent) != 8 || len(home.Folders) != 1 || home.Rev != rev {
		t.Errorf("wrong lists for the home screen: %+v", home)
	}
	for _, path := range []string{
		"/api/files/recent?limit=101", "/api/files/continue-watching?limit=0", "/api/tv/recent?limit=51", "/api/tv/continue?limit=x",
	} {
		srv.WantError(422, "invalid", get(path))
	}
}

// The API finds the title, the series and the next episode of a video by the names of the files.
func TestNextEpisode(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	type video struct {
		ID              int32
		Series, Title   string
		Season, Episode int
		Year            int
	}
	pilot := srv.Add(srv.Ada, teleplay.File{Name: "The.Wire.2002.S01E01.The.Target.720p.mkv"})
	second := srv.Add(srv.Ada, teleplay.File{Name: "The Wire S01E02.mkv"})
	next := func(f teleplay.File) *video {
		t.Helper()
		return apitest.Decode[*video](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/files/%d/next", f.ID), Token: token}))
	}
	if got := next(pilot); got == nil || *got != (video{second.ID, "The Wire", "", 1, 2, 0}) {
		t.Errorf("after the first episode comes %+v, want the second", got)
	}
	if got := next(second); got != nil {
		t.Errorf("after the last episode comes %+v, want nothing", got)
	}
	got := apitest.Decode[video](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/files/%d", pilot.ID), Token: token}))
	if want := (video{pilot.ID, "The Wire", "The Target", 1, 1, 2002}); got != want {
		t.Errorf("the API describes the first episode as %+v, want %+v", got, want)
	}
	_, err := srv.DB.SaveProgress(t.Context(), srv.Ada.ID, pilot.ID, teleplay.ProgressUpdate{Position: 100, Duration: 100})
	check.OK(t, err)
	home := apitest.Decode[struct {
		NextUp []video `json:"next_up"`
	}](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/tv/browse", Token: token}))
	if len(home.NextUp) != 1 || home.NextUp[0].ID != second.ID {
		t.Errorf("next_up is %+v, want only the second episode", home.NextUp)
	}
}

func TestSearchAndTree(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	parent := int32(0)
	for _, name := range []string{"Films", "Kite", "Season 1"} {
		f, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, name, parent)
		check.OK(t, err)
		parent = f.ID
	}
	for i := range 3 {
		srv.Add(srv.Ada, teleplay.File{Name: fmt.Sprintf("kite %d.mkv", i), Folder: parent})
	}
	srv.Add(srv.Bob, teleplay.File{Name: "Bob's kite.mkv"})
	_, err := srv.DB.AddFolder(t.Context(), srv.Bob.ID, "Bob's kites", 0)
	check.OK(t, err)

	found := apitest.Decode[struct {
		Query          string
		Total          int
		Results, Files []namedFile
		Folders        []tree
	}](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/tv/search?q=KITE&limit=2", Token: token}))
	if found.Query != "KITE" || found.Total != 3 || len(found.Results) != 2 ||
		!slices.Equal(found.Results, found.Files) || len(found.Folders) != 1 || found.Folders[0].Name != "Kite" {
		t.Errorf("wrong search result: %+v", found)
	}
	for _, query := range []string{"", "?q=", "?q=x&limit=101"} {
		srv.WantError(422, "invalid", apitest.Call{Method: "GET", Path: "/api/tv/search" + query, Token: token})
	}

	roots := apitest.Decode[[]tree](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/folders/tree", Token: token}))
	if len(roots) != 1 || roots[0].Total != 3 || len(roots[0].Children) != 1 ||
		len(roots[0].Children[0].Children) != 1 || roots[0].Children[0].Children[0].Name != "Season 1" {
		t.Errorf("wrong folder tree: %+v", roots)
	}
}

// Wherever a person stops, the series is in exactly one row of the home screen, under its name.
func TestStartedSeriesIsInOneRow(t *testing.T) {
	srv := newTestServer(t)
	token, folder := srv.Login(srv.Ada).AccessToken, int32(0)
	for _, name := range []string{"Kite", "Season 01"} {
		f, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, name, folder)
		check.OK(t, err)
		folder = f.ID
	}
	var episodes []int32
	for _, name := range []string{"S01E01.mkv", "S01E02.mkv", "S01E03.mkv"} {
		episodes = append(episodes, srv.Add(srv.Ada, teleplay.File{Name: name, Folder: folder, Duration: 600}).ID)
	}
	for _, row := range []struct {
		episode  int
		position float64
		want     string
	}{
		{0, 600, "[] [{Kite · S1 E2}]"},
		{1, 2, "[] [{Kite · S1 E2}]"},
		{1, 8, "[] [{Kite · S1 E2}]"},
		{1, 15, "[] [{Kite · S1 E2}]"},
		{1, 40, "[{Kite · S1 E2}] []"},
		{1, 600, "[] [{Kite · S1 E3}]"},
		{0, 600, "[] [{Kite · S1 E3}]"},
		{2, 600, "[] []"},
	} {
		srv.Clock.Advance(time.Second)
		_, err := srv.DB.SaveProgress(t.Context(), srv.Ada.ID, episodes[row.episode], teleplay.ProgressUpdate{Position: row.position})
		check.OK(t, err)
		home := apitest.Decode[struct {
			Started []struct{ Label string } `json:"continue_watching"`
			NextUp  []struct{ Label string } `json:"next_up"`
		}](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/tv/browse", Token: token}))
		if got := fmt.Sprint(home.Started, home.NextUp); got != row.want {
			t.Errorf("after %v s of episode %d the rows are %s, want %s", row.position, row.episode+1, got, row.want)
		}
	}
}
