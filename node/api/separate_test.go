package api_test

import (
	"testing"

	"github.com/teleplay/teleplay"
)

// addJoined adds two pieces, and returns the file that the catalog has joined from them.
func (srv *testServer) addJoined(user teleplay.User, name string) teleplay.File {
	srv.t.Helper()
	srv.add(user, teleplay.File{Name: name + ".001", Size: 600})
	return srv.add(user, teleplay.File{Name: name + ".002", Size: 400})
}

func TestSeparate(t *testing.T) {
	srv := newTestServer(t)
	token := srv.login(srv.ada).AccessToken
	type file struct {
		ID          int32  `json:"id"`
		Name        string `json:"file_name"`
		CanSeparate bool   `json:"can_separate"`
	}
	folder, joined := srv.newObject(srv.ada, "folder"), srv.addJoined(srv.ada, "Dune.mkv")
	path, member := "/api/files/"+itoa(joined.ID), teleplay.User{ID: srv.newObject(srv.ada, "user"), TelegramID: 800000000 + int64(srv.objects), FirstName: "U"}
	must(t, srv.db.SetShares(t.Context(), srv.ada.ID, folder, []teleplay.Share{{Member: member.ID}}))
	if f := decode[file](t, srv.wantStatus(200, call{method: "PATCH", path: path, body: map[string]any{"folder_id": folder}, token: token})); !f.CanSeparate {
		t.Error("the owner is not told that the file can be separated")
	}
	if f := decode[file](t, srv.wantStatus(200, call{method: "GET", path: path, token: srv.login(member).AccessToken})); f.CanSeparate {
		t.Error("a member is told that the file can be separated")
	}
	got := decode[struct{ Files []file }](t, srv.wantStatus(200, call{method: "POST", path: path + "/separate", token: token})).Files
	if len(got) != 2 || got[0].Name != "Dune.mkv.001" || got[1].Name != "Dune.mkv.002" || got[0].CanSeparate {
		t.Fatalf("the pieces are %+v", got)
	}
	srv.wantStatus(404, call{method: "GET", path: path, token: token})
	srv.wantError(409, "not_joined", call{method: "POST", path: "/api/files/" + itoa(got[0].ID) + "/separate", token: token})
}
