package upgrade_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// halfWatched is a library in the order in which it is played. before and after say what a file shows around the upgrade: its
// mark (*), where it starts, and whether Continue watching has a card for it. Without after, nothing changes.
var halfWatched = []struct {
	path             string
	length, position int
	before, after    string
}{
	{"Films/Tide (2001).mkv", 6000, 6000, "*0", ""},
	{"Films/Moon (2005).mkv", 6000, 900, "900 card", ""},
	{"Films/VID_20240712_183000.mp4", 1500, 700, "700 card", ""},
	// Versions share their place, and a series has one card.
	{"Moss Lane/Moss Lane - S01E01 [HDTV-720p].mkv", 1500, 1500, "*0", ""},
	{"Moss Lane/Moss Lane - S01E01 [WEBDL-1080p].mkv", 1500, 0, "0", "*0"},
	{"Moss Lane/Moss Lane - S01E02.mkv", 1500, 600, "600 card", "600"},
	{"Moss Lane/Moss Lane - S01E03.mkv", 1500, 500, "500 card", ""},
	// The release takes these episodes for versions.
	{"Harbour Police (2023)/01. Harbour Police (2023) WEB-DL 1080p.mkv", 2700, 2700, "*0", ""},
	{"Harbour Police (2023)/02. Harbour Police (2023) WEB-DL 1080p.mkv", 2700, 600, "600 card", ""},
	{"Harbour Police (2023)/03. Harbour Police (2023) WEB-DL 1080p.mkv", 2700, 0, "0", ""},
	{"Wood Shop/Season 2023/s2023.e031501 - Weave.mp4", 1500, 1500, "*0", ""},
	{"Wood Shop/Season 2023/s2023.e031601 - Saw.mp4", 1500, 0, "0", ""},
	// It takes these for a clip and two films.
	{"Wood Shop/Season 2023/s2023e123100 - Bench.mp4", 1500, 400, "400 card", ""},
	{"Downloads/Белая гора.1 серия из 8.2018.HDTVRip.avi", 2700, 2700, "*0", ""},
	{"Downloads/Белая гора.2 серия из 8.2018.HDTVRip.avi", 2700, 800, "800 card", ""},
	// It takes a book for finished with an hour left.
	{"Audiobooks/Long Road/Long Road.m4b", 36000, 32420, "*0", "32420 card"},
	{"Audiobooks/Far Shore/Far Shore.m4b", 36000, 35990, "*0", ""},
}

func testUpgradeOfProgress(t *testing.T, old release) {
	f := newReleasedFixture(t, old)
	request := (&userData{Fixture: f}).request
	type object struct{ ID json.Number }
	folders := map[string]json.Number{".": "0"}
	var folderOf func(string) json.Number
	folderOf = func(p string) json.Number {
		if folders[p] == "" {
			var added object
			request(http.MethodPost, "/api/folders", map[string]any{"name": path.Base(p), "parent_id": folderOf(path.Dir(p))}, &added)
			folders[p] = added.ID
		}
		return folders[p]
	}
	ids, before, after := map[string]string{}, map[string]string{}, map[string]string{}
	for i, row := range halfWatched {
		media := map[string]any{
			"kind": "video", "file_name": path.Base(row.path), "duration": row.length, "source": map[string]any{"seed": i + 1, "size": 1000 + i},
		}
		if path.Ext(row.path) == ".m4b" {
			media["kind"], media["mime_type"] = "audio", "audio/mp4"
		}
		id, err := f.SendFile(t.Context(), map[string]any{"media": media})
		if err != nil {
			t.Fatal(err)
		}
		request(http.MethodPatch, "/api/files/"+id, map[string]any{"folder_id": folderOf(path.Dir(row.path))}, nil)
		if row.position > 0 {
			request(http.MethodPut, "/api/files/"+id+"/progress", map[string]any{"position": row.position, "duration": row.length}, nil)
		}
		ids[row.path], before[row.path], after[row.path] = id, row.before, row.after
		if row.after == "" {
			after[row.path] = row.before
		}
	}
	check := func(when string, want map[string]string) {
		var home struct {
			Started []object `json:"continue_watching"`
		}
		request(http.MethodGet, "/api/tv/browse", nil, &home)
		got := map[string]string{}
		for name, id := range ids {
			var file struct {
				Completed bool
				Start     int `json:"start_at"`
			}
			request(http.MethodGet, "/api/files/"+id, nil, &file)
			got[name] = fmt.Sprint(file.Start)
			if file.Completed {
				got[name] = "*" + got[name]
			}
			if slices.Contains(home.Started, object{json.Number(id)}) {
				got[name] += " card"
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("wrong progress %s the upgrade (-want +got):\n%s", when, diff)
		}
	}
	check("before", before)
	f.Node.Stop()
	f.Before = ":"
	f.Start()
	check("after", after)
}
