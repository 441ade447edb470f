package api_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
)

type checkedFile struct {
	State string
	ID    int32 `json:"file_id"`
}

func checkCall(token string, folder int32, files ...map[string]any) call {
	return call{method: "POST", path: "/api/uploads/check", token: token, body: map[string]any{"folder_id": folder, "files": files}}
}

func (srv *testServer) wantChecked(c call, want ...checkedFile) {
	srv.t.Helper()
	if got := decode[struct{ Files []checkedFile }](srv.t, srv.wantStatus(200, c)).Files; !slices.Equal(got, want) {
		srv.t.Fatalf("the states are %v, want %v", got, want)
	}
}

func TestCheckUploads(t *testing.T) {
	srv := newTestServer(t)
	token, film := srv.appPassword(srv.ada, "upload").Password, srv.add(srv.ada, teleplay.File{Name: "Alien.mkv", Size: 9})
	file := func(source string, size any, fingerprint string) map[string]any {
		return map[string]any{"source": source, "size": size, "fingerprint": fingerprint}
	}
	sum := "s1:" + strings.Repeat("0", 32)
	srv.wantChecked(checkCall(token, 0, file("Heat.mkv", 9, sum), file("Alien.mkv", 9, sum), file("Alien.mkv", 8, "")),
		checkedFile{"new", 0}, checkedFile{"present", film.ID}, checkedFile{"changed", film.ID})
	must(t, srv.db.PurgeFile(t.Context(), srv.ada.ID, film.ID))
	many := slices.Repeat([]map[string]any{file("Alien.mkv", 9, sum)}, 501)
	srv.wantChecked(checkCall(token, 0, many[:500]...), slices.Repeat([]checkedFile{{"deleted", 0}}, 500)...)

	srv.wantError(404, "not_found", checkCall(token, 77, many[0]))
	for _, files := range [][]map[string]any{nil, many, {file("../a", 1, sum)}, {file("a", -1, sum)}, {file("a", nil, sum)}, {file("a", 1, "123")}, {nil}} {
		srv.wantError(422, "invalid", checkCall(token, 0, files...))
	}
}
