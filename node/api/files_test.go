package api_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
)

func TestFilesFoldersAndProgress(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	folder := decode[struct{ ID int32 }](t, srv.wantStatus(201, call{method: "POST", path: "/api/folders", body: map[string]any{"name": "Films"}, token: token}))
	srv.wantError(400, "name_taken", call{method: "POST", path: "/api/folders", body: map[string]any{"name": "films"}, token: token})
	inner := decode[struct{ ID int32 }](t, srv.wantStatus(201, call{method: "POST", path: "/api/folders", body: map[string]any{"name": "Series", "parent_id": folder.ID}, token: token}))
	srv.wantError(400, "folder_cycle", call{method: "PATCH", path: fmt.Sprintf("/api/folders/%d", folder.ID), body: map[string]any{"parent_id": inner.ID}, token: token})
	f := srv.add(srv.ada, teleplay.File{Size: 10, Duration: 400, MIME: "video/mp4", Placeholder: []byte("\xff\xd8")})
	g := srv.add(srv.ada, teleplay.File{Size: 20, Name: "Song.mp3", Kind: teleplay.Audio})
	moved := srv.wantStatus(200, call{method: "PATCH", path: fmt.Sprintf("/api/files/%d", f.ID), body: map[string]any{"folder_id": inner.ID}, token: token})
	if !strings.Contains(string(moved.body), fmt.Sprintf(`"folder_id":%d`, inner.ID)) {
		t.Errorf("the moved file has the wrong folder_id: %s", moved.body)
	}
	for path, want := range map[string][]int32{
		"/api/files":             {g.ID},
		"/api/files?folder_id=0": {g.ID},
		fmt.Sprintf("/api/files?folder_id=%d", inner.ID):     {f.ID},
		"/api/files?search=FILM":                             {f.ID},
		"/api/files?file_type=audio":                         {g.ID},
		"/api/files?file_type=nope":                          {},
		"/api/files?file_type=video&sort=name":               {f.ID},
		"/api/files?search=m&sort=size&order=asc&per_page=1": {f.ID},
		"/api/files?search=%25":                              {},
		"/api/files?search=&page=2":                          {},
		"/api/files?file_type=audio&fields=id":               nil,
		"/api/files?search=x&fields=id":                      nil,
	} {
		list := decode[struct {
			Files []struct{ ID int32 }
			IDs   []int32
			Total int
		}](t, srv.wantStatus(200, call{method: "GET", path: path, token: token}))
		got := []int32{}
		for _, f := range list.Files {
			got = append(got, f.ID)
		}
		if want != nil && fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("%s: got the files %v, want %v", path, got, want)
		}
		if want == nil && (len(got) != 0 || list.IDs == nil) {
			t.Errorf("%s: wrong list of IDs: %+v", path, list)
		}
	}
	for path, want := range map[string]int{"/api/folders": 1, "/api/folders?all=1": 2, fmt.Sprintf("/api/folders?parent_id=%d", folder.ID): 1} {
		if got := decode[[]any](t, srv.wantStatus(200, call{method: "GET", path: path, token: token})); len(got) != want {
			t.Errorf("%s: got %d folders, want %d", path, len(got), want)
		}
	}
	view := decode[struct {
		ID         int32
		Folder     struct{ ID int32 }
		Files      []struct{ ID int32 }
		ParentPath []struct{ ID int32 } `json:"parent_path"`
	}](t, srv.wantStatus(200, call{method: "GET", path: fmt.Sprintf("/api/folders/%d", inner.ID), token: token}))
	if view.ID != inner.ID || view.Folder.ID != inner.ID || len(view.Files) != 1 || len(view.ParentPath) != 1 || view.ParentPath[0].ID != folder.ID {
		t.Errorf("wrong response for a folder with its contents: %+v", view)
	}
	srv.wantStatus(200, call{method: "GET", path: "/api/tv/folder/0", token: token})

	progress := fmt.Sprintf("/api/files/%d/progress", f.ID)
	srv.wantStatus(200, call{method: "GET", path: progress, token: token})
	// The old web app sends a position with fractions of a second, and null for an unknown
	// duration. Responses contain whole seconds.
	a := srv.wantStatus(200, call{method: "POST", path: progress, body: `{"position":100.7,"duration":null,"completed":null}`, token: token})
	if !strings.Contains(string(a.body), `"position":100,`) {
		t.Errorf("the saved progress is %s, want position 100", a.body)
	}
	srv.wantStatus(200, call{method: "PUT", path: progress, body: `{"position":-5,"duration":400.064}`, token: token})
	a = srv.wantStatus(200, call{method: "POST", path: "/api/tv/progress", body: fmt.Sprintf(`{"file_id":%d,"position":390,"at":"2026-07-01T12:00:00Z"}`, f.ID), token: token})
	if strings.Contains(string(a.body), `"position":390`) {
		t.Errorf("progress with an older time replaced newer progress: %s", a.body)
	}
	a = srv.wantStatus(200, call{method: "POST", path: "/api/tv/progress", body: fmt.Sprintf(`{"file_id":%d,"position":390}`, f.ID), token: token})
	if !strings.Contains(string(a.body), `"completed":true`) {
		t.Errorf("a file watched to its end is not completed: %s", a.body)
	}
	srv.wantStatus(204, call{method: "DELETE", path: progress, token: token})

	srv.wantStatus(200, call{method: "DELETE", path: fmt.Sprintf("/api/folders/%d?move_files_to=0", folder.ID), token: token})
	srv.wantStatus(200, call{method: "GET", path: fmt.Sprintf("/api/files/%d", f.ID), token: token})
	srv.wantStatus(200, call{method: "DELETE", path: fmt.Sprintf("/api/files/%d", f.ID), token: token})
	srv.wantError(404, "not_found", call{method: "DELETE", path: fmt.Sprintf("/api/files/%d", f.ID), token: token})
	srv.wantStatus(200, call{method: "DELETE", path: fmt.Sprintf("/api/files/%d?permanent=1", g.ID), token: token})
	due, err := srv.db.ChannelDeletes(t.Context(), 10)
	must(t, err)
	if len(due) != 1 || due[0] != g.Message {
		t.Errorf("messages to delete from the storage channel are %v, want the message with the id %d", due, g.Message)
	}
}

// TestLabelAndStart checks the fields that tell apps what to show on a card and where to start a file.
func TestLabelAndStart(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	type fields struct {
		Label   string `json:"label"`
		StartAt int    `json:"start_at"`
	}
	for _, row := range []struct {
		file teleplay.File
		want fields
	}{
		{teleplay.File{Name: "Dark.S01E02.720p.mkv", Duration: 3000}, fields{"Dark · S1 E2", 100}},
		{teleplay.File{Name: "Dune (2021) 2160p.mkv.001", Duration: 3000}, fields{"Dune (2021) 2160p.mkv.001", 100}},
		{teleplay.File{Name: "Song.mp3", Kind: teleplay.Audio, Duration: 210}, fields{"Song", 0}},
		{teleplay.File{Name: "Novel.m4b", Kind: teleplay.Audio, Duration: 36_000}, fields{"Novel", 100}},
	} {
		row.file.Size = 10
		f := srv.add(srv.ada, row.file)
		_, err := srv.db.SaveProgress(t.Context(), f.User, f.ID, teleplay.ProgressUpdate{Position: 100})
		must(t, err)
		if got := decode[fields](t, srv.wantStatus(200, call{method: "GET", path: "/api/files/" + itoa(f.ID), token: token})); got != row.want {
			t.Errorf("the file %q, which was left at 100 s, has %+v, want %+v", f.Name, got, row.want)
		}
	}
}
