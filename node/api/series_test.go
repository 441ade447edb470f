package api_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

// The requests with which the web app shows and sorts a folder: series, marks, filters and subtitles.
func TestSeriesMarksAndFilters(t *testing.T) {
	srv := newTestServer(t)
	token, folder := srv.Login(srv.Ada).AccessToken, srv.NewObject(srv.Ada, "folder")
	one := srv.Add(srv.Ada, teleplay.File{Name: "Kite S01E01.mkv", Folder: folder, Size: 1}).ID
	two := srv.Add(srv.Ada, teleplay.File{Name: "Kite S01E02.mkv", Folder: folder, Size: 2}).ID
	film := srv.Add(srv.Ada, teleplay.File{Name: "Film.mkv", Folder: folder, Size: 3 << 30}).ID
	subtitle := srv.Add(srv.Ada, teleplay.File{Name: "Film.en.srt", Kind: teleplay.Document, Folder: folder, Size: 3}).ID
	send := func(method, path string, body any) apitest.Response {
		return srv.WantStatus(200, apitest.Call{Method: method, Path: path, Token: token, Body: body})
	}
	send("POST", "/api/files/batch-mark", map[string]any{"ids": []int32{one}, "watched": true})
	if !apitest.Decode[struct{ Favorite bool }](t,
		send("PATCH", "/api/files/"+apitest.Itoa(film), `{"favorite":true,"file_name":"New.mkv","with_subtitles":true}`)).Favorite {
		t.Error("the file has not become a favourite")
	}
	for query, want := range map[string][]int32{
		"favorite=1": {film}, "watched=1": {one}, "watched=0&favorite=0": {two, subtitle}, "recursive=1&min_size=2&max_size=3": {two, subtitle},
		"recursive=1&min_size=3221225472": {film}, "search=new": {subtitle, film}, "hide_subtitles=1&hide_episodes=1&folder_id=" + apitest.Itoa(folder): {film},
	} {
		if diff := cmp.Diff(want,
			apitest.Decode[struct{ IDs []int32 }](t, send("GET", "/api/files?fields=id&sort=size&order=asc&"+query, nil)).IDs); diff != "" {
			t.Errorf("%s lists the wrong files:\n%s", query, diff)
		}
	}
	for _, query := range []string{"favorite=2", "watched=", "min_size=-1", "max_size=1e3", "max_size=9223372036854775808", "recursive=yes"} {
		srv.WantError(422, "invalid", apitest.Call{Method: "GET", Path: "/api/files?" + query, Token: token})
	}
	key := apitest.Decode[[]struct{ Key string }](t, send("GET", fmt.Sprint("/api/series?folder_id=", folder), nil))[0].Key
	type file struct{ ID int32 }
	view := apitest.Decode[struct {
		Series struct{ Next file }
		Files  []file
	}](t, send("GET", "/api/series/"+key, nil))
	if view.Series.Next.ID != two || !cmp.Equal(view.Files, []file{{one}, {two}}) {
		t.Errorf("the series is %+v, want the episodes %d and %d, and the second one next", view, one, two)
	}
	for _, path := range []string{"/api/files/batch-move", "/api/files/batch-delete"} {
		if ids := apitest.Decode[struct{ IDs []int32 }](t,
			send("POST", path, map[string]any{"ids": []int32{film}, "with_subtitles": true})).IDs; len(ids) != 2 {
			t.Errorf("%s has changed the files %v, want the film and its subtitles", path, ids)
		}
	}
}
