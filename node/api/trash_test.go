package api_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

type trash struct {
	Items []struct {
		FileID   *int32 `json:"file_id"`
		FolderID *int32 `json:"folder_id"`
		Name     string
	}
	Total, Days int
}

func TestTrash(t *testing.T) {
	srv := newTestServer(t)
	ada, bob := srv.Login(srv.Ada).AccessToken, srv.Login(srv.Bob).AccessToken
	folder, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Series", 0)
	check.OK(t, err)
	inside := srv.Add(srv.Ada, teleplay.File{Size: 10, Folder: folder.ID})
	f := srv.Add(srv.Ada, teleplay.File{Name: "Film.mp4", Size: 10})
	stream := apitest.Call{Method: "GET", Path: fmt.Sprintf("/api/stream/%d", f.ID), Token: ada}
	srv.WantStatus(200, apitest.Call{Method: "DELETE", Path: fmt.Sprintf("/api/folders/%d", folder.ID), Token: ada})
	srv.Clock.Advance(1e9)
	srv.WantStatus(200, apitest.Call{Method: "DELETE", Path: fmt.Sprintf("/api/files/%d", f.ID), Token: ada})
	srv.WantError(404, "not_found", stream)

	list := func(token string) trash {
		return apitest.Decode[trash](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/trash", Token: token}))
	}
	if l := list(ada); l.Total != 2 || len(l.Items) != 2 || l.Items[0].FileID == nil || *l.Items[0].FileID != f.ID || *l.Items[1].FolderID != folder.ID {
		t.Fatalf("Ada's trash is %+v, want a file and a folder", l)
	}
	if l := list(bob); l.Total != 0 || l.Days != 30 {
		t.Errorf("Bob's trash is %+v, want no items and Days = 30", l)
	}

	type restored struct {
		FileIDs   []int32 `json:"file_ids"`
		FolderIDs []int32 `json:"folder_ids"`
	}
	back := apitest.Call{Method: "POST", Path: "/api/trash/restore",
		Body: map[string]any{"file_ids": []int32{f.ID, 2147483000, f.ID}, "folder_ids": []int32{folder.ID}}, Token: bob}
	if r := apitest.Decode[restored](t, srv.WantStatus(200, back)); len(r.FileIDs)+len(r.FolderIDs) != 0 {
		t.Errorf("Bob has restored Ada's file or folder: %+v", r)
	}
	srv.WantError(404, "not_found", stream)
	srv.WantStatus(200, apitest.Call{Method: "DELETE", Path: "/api/trash", Token: bob})
	back.Token = ada
	if r := apitest.Decode[restored](t, srv.WantStatus(200, back)); !slices.Equal(r.FileIDs, []int32{f.ID}) || !slices.Equal(r.FolderIDs, []int32{folder.ID}) {
		t.Errorf("Ada has restored %+v from the trash, want a file and a folder", r)
	}
	srv.WantStatus(200, stream)
	if f, err := srv.DB.File(t.Context(), srv.Ada.ID, inside.ID); err != nil || f.Folder != folder.ID {
		t.Errorf("the file of a restored folder is not in its old folder: %+v (error: %v)", f, err)
	}

	srv.WantStatus(200, apitest.Call{Method: "DELETE", Path: fmt.Sprintf("/api/files/%d", f.ID), Token: ada})
	srv.WantStatus(200, apitest.Call{Method: "DELETE", Path: "/api/trash", Token: ada})
	if l := list(ada); l.Total != 0 {
		t.Errorf("the trash was emptied, but contains %+v", l)
	}
	if r := apitest.Decode[restored](t, srv.WantStatus(200, back)); len(r.FileIDs) != 0 {
		t.Error("the API restored a file from the trash that had been deleted for good, want that it restores nothing")
	}
	srv.WantError(422, "invalid", apitest.Call{Method: "POST", Path: "/api/trash/restore", Body: `{}`, Token: ada})
	srv.WantError(422, "invalid", apitest.Call{Method: "GET", Path: "/api/trash?per_page=101", Token: ada})
}
