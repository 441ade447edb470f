package api_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestSeparate(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	type file struct {
		ID          int32  `json:"id"`
		Name        string `json:"file_name"`
		CanSeparate bool   `json:"can_separate"`
	}
	folder, joined := srv.NewObject(srv.Ada, "folder"), srv.AddJoined(srv.Ada, "Dune.mkv")
	path, member := "/api/files/"+apitest.Itoa(joined.ID), teleplay.User{
		ID: srv.NewObject(srv.Ada, "user"), TelegramID: 800000000 + int64(srv.Objects), FirstName: "U",
	}
	check.OK(t, srv.DB.SetShares(t.Context(), srv.Ada.ID, folder, []teleplay.Share{{Member: member.ID}}))
	if f := apitest.Decode[file](t,
		srv.WantStatus(200, apitest.Call{Method: "PATCH", Path: path, Body: map[string]any{"folder_id": folder}, Token: token})); !f.CanSeparate {
		t.Error("the owner is not told that the file can be separated")
	}
	if f := apitest.Decode[file](t, srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: srv.Login(member).AccessToken})); f.CanSeparate {
		t.Error("a member is told that the file can be separated")
	}
	got := apitest.Decode[struct{ Files []file }](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: path + "/separate", Token: token})).Files
	if len(got) != 2 || got[0].Name != "Dune.mkv.001" || got[1].Name != "Dune.mkv.002" || got[0].CanSeparate {
		t.Fatalf("the pieces are %+v", got)
	}
	srv.WantStatus(404, apitest.Call{Method: "GET", Path: path, Token: token})
	srv.WantError(409, "not_joined", apitest.Call{Method: "POST", Path: "/api/files/" + apitest.Itoa(got[0].ID) + "/separate", Token: token})
}
