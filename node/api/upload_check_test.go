package api_test

import (
	"context"
	"encoding/base64"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/ingest/readback"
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

// readAtOnce stands for a readback.Reader.
func readAtOnce(_ context.Context, f teleplay.File) (readback.Progress, error) {
	return readback.Progress{Bytes: f.Size, Done: true}, nil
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

func TestDryCheckRemembersNothing(t *testing.T) {
	srv := newTestServer(t)
	token, film := srv.appPassword(srv.ada, "upload").Password, srv.add(srv.ada, teleplay.File{Name: "Alien.mkv", Size: 9})
	check := checkCall(token, 0, map[string]any{"source": "Alien.mkv", "size": 9})
	check.body.(map[string]any)["dry_run"] = true
	srv.wantChecked(check, checkedFile{"present", film.ID})
	must(t, srv.db.PurgeFile(t.Context(), srv.ada.ID, film.ID))
	srv.wantChecked(check, checkedFile{"new", 0})
}

func TestCheckSaysThatAFileOfAnotherPersonStays(t *testing.T) {
	srv := newTestServer(t)
	family, err := srv.db.AddFolder(t.Context(), srv.bob.ID, "Family", 0)
	must(t, err)
	must(t, srv.db.SetShares(t.Context(), srv.bob.ID, family.ID, []teleplay.Share{{CanAdd: true}}))
	srv.add(srv.bob, teleplay.File{Name: "a.jpg", Size: 9, Folder: family.ID})
	check := checkCall(srv.appPassword(srv.ada, "upload").Password, 0, map[string]any{"source": "Family/a.jpg", "size": 8})
	if got := decode[struct{ Files []struct{ Stays bool } }](t, srv.wantStatus(200, check)); !got.Files[0].Stays {
		t.Error("the answer does not say that the old file stays")
	}
}

func TestUploadWithASource(t *testing.T) {
	srv := newTestServer(t)
	token := srv.appPassword(srv.ada, "upload").Password
	encoded := func(key, value string) string {
		return "," + key + " " + base64.StdEncoding.EncodeToString([]byte(value))
	}
	// version returns the requests that check and begin a version of one file.
	version := func(content, more string) (check, begin call) {
		sum, err := fingerprint.Of(strings.NewReader(content), int64(len(content)))
		must(t, err)
		return checkCall(token, 0, map[string]any{"source": "Notes/Été/a.txt", "size": len(content), "fingerprint": sum}),
			beginUpload(token, "a.txt", int64(len(content)), encoded("source", "Notes/Été/a.txt")+encoded("fingerprint", sum)+more)
	}
	send := func(content, more string) int32 {
		_, begin := version(content, more)
		srv.wantStatus(204, piece(token, srv.wantStatus(201, begin).Header.Get("Location"), 0, []byte(content)))
		srv.clock.advance(48 * time.Hour)
		return decode[checkedFile](t, srv.wantStatus(201, begin)).ID
	}
	first := send("one", "")
	checkOne, _ := version("one", "")
	checkTwo, _ := version("two", "")
	srv.wantChecked(checkOne, checkedFile{"present", first})
	srv.wantChecked(checkTwo, checkedFile{"changed", first})
	second := send("two", encoded("replace", "1"))
	srv.wantChecked(checkTwo, checkedFile{"present", second})
	list, err := srv.db.Files(t.Context(), srv.ada.ID, teleplay.FileQuery{Search: "a.txt"})
	if must(t, err); len(list.Files) != 1 || list.Files[0].ID != second || list.Files[0].Folder == 0 {
		t.Errorf("the library has the files %+v", list.Files)
	}
	for _, metadata := range []string{encoded("source", "../a.txt"), encoded("source", "/a.txt"), encoded("replace", "yes"), encoded("confirmed", "2"), encoded("modified", "today"), encoded("hash", "h1:0")} {
		srv.wantError(422, "invalid", beginUpload(token, "a.txt", 1, metadata))
	}
}
