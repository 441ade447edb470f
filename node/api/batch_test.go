package api_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestBatches(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	films, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Films", 0)
	check.OK(t, err)
	music, err := srv.DB.AddFolder(t.Context(), srv.Ada.ID, "Music", 0)
	check.OK(t, err)
	one, two, foreign := srv.Add(srv.Ada, teleplay.File{Size: 10}).ID, srv.Add(srv.Ada,
		teleplay.File{Size: 20}).ID, srv.Add(srv.Bob, teleplay.File{Size: 40}).ID
	type done struct {
		Deleted, Moved int
		Missing        []int32
	}
	post := func(path, body string, args ...any) apitest.Call {
		return apitest.Call{Method: "POST", Path: path, Body: fmt.Sprintf(body, args...), Token: token}
	}
	for _, row := range []struct {
		call apitest.Call
		want done
	}{
		{post("/api/files/batch-move", `{"ids":[%d,%d,%d],"folder_id":%d}`, one, foreign, one, films.ID), done{Moved: 1, Missing: []int32{foreign}}},
		{post("/api/files/batch-move", `{"ids":[%d,%d]}`, one, two), done{Moved: 2, Missing: []int32{}}},
		{post("/api/files/batch-move", `{"folder_id":null}`), done{Missing: []int32{}}},
		{post("/api/files/batch-delete", ` [%d,%d]`, one, foreign), done{Deleted: 1, Missing: []int32{foreign}}},
		{post("/api/files/batch-delete", `{"ids":[%d]}`, two), done{Deleted: 1, Missing: []int32{}}},
	} {
		if diff := cmp.Diff(row.want, apitest.Decode[done](t, srv.WantStatus(200, row.call))); diff != "" {
			t.Errorf("%s with the body %s: wrong response: %s", row.call.Path, row.call.Body, diff)
		}
	}
	if _, err := srv.DB.File(t.Context(), srv.Bob.ID, foreign); err != nil {
		t.Errorf("Bob's file is gone after Ada's batch: %v", err)
	}
	usage := apitest.Decode[struct {
		Total int64 `json:"total_size"`
		Trash int64 `json:"trash_size"`
		Files int
	}](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/files/storage", Token: token}))
	if usage.Total != 0 || usage.Trash != 30 || usage.Files != 0 {
		t.Errorf("wrong storage usage after all files were moved to the trash: %+v", usage)
	}

	srv.WantError(400, "folder_cycle", post("/api/folders/batch-move", `{"ids":[%d,%d],"folder_id":%d}`, music.ID, films.ID, films.ID))
	srv.WantStatus(200, post("/api/folders/batch-move", `{"ids":[%d],"folder_id":%d}`, music.ID, films.ID))
	srv.WantStatus(200, post("/api/folders/batch-delete", `[%d,%d]`, films.ID, music.ID))
	if roots := apitest.Decode[[]tree](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/folders?all=1", Token: token})); len(roots) != 0 {
		t.Errorf("deleted folders are still listed: %+v", roots)
	}

	many := "[0" + strings.Repeat(",0", 1000) + "]"
	for _, path := range []string{"/api/files/batch-delete", "/api/files/batch-move", "/api/folders/batch-delete", "/api/folders/batch-move"} {
		srv.WantError(422, "invalid", post(path, `{"ids":%s}`, many))
		srv.WantError(422, "invalid", post(path, `{"ids":[1],"folder_id":-1}`))
		srv.WantError(400, "bad_request", post(path, `[1] [2]`))
		srv.WantError(400, "bad_request", post(path, `5`))
	}
	srv.WantError(422, "invalid", post("/api/files/batch-delete", "%s", many))
	srv.WantError(422, "invalid", post("/api/files/batch-delete", `["1"]`))
	srv.WantError(400, "bad_request", post("/api/files/batch-move", `[1]`)) // only the routes for deletions accept a bare list of IDs
}
