package api_test

import (
	"encoding/base64"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

type checkedFile struct {
	State string
	ID    int32 `json:"file_id"`
}

func checkCall(token string, folder int32, files ...map[string]any) apitest.Call {
	return apitest.Call{Method: "POST", Path: "/api/uploads/check", Token: token, Body: map[string]any{"folder_id": folder, "files": files}}
}

func wantChecked(srv *apitest.Server, c apitest.Call, want ...checkedFile) {
	srv.T.Helper()
	if got := apitest.Decode[struct{ Files []checkedFile }](srv.T, srv.WantStatus(200, c)).Files; !slices.Equal(got, want) {
		srv.T.Fatalf("the states are %v, want %v", got, want)
	}
}

func TestCheckUploads(t *testing.T) {
	srv := newTestServer(t)
	token, film := srv.AppPassword(srv.Ada, "upload").Password, srv.Add(srv.Ada, teleplay.File{Name: "Alien.mkv", Size: 9})
	file := func(source string, size any, fingerprint string) map[string]any {
		return map[string]any{"source": source, "size": size, "fingerprint": fingerprint}
	}
	sum := "s1:" + strings.Repeat("0", 32)
	wantChecked(srv, checkCall(token, 0, file("Heat.mkv", 9, sum), file("Alien.mkv", 9, sum), file("Alien.mkv", 8, "")),
		checkedFile{"new", 0}, checkedFile{"present", film.ID}, checkedFile{"changed", film.ID})
	check.OK(t, srv.DB.PurgeFile(t.Context(), srv.Ada.ID, film.ID))
	many := slices.Repeat([]map[string]any{file("Alien.mkv", 9, sum)}, 501)
	wantChecked(srv, checkCall(token, 0, many[:500]...), slices.Repeat([]checkedFile{{"deleted", 0}}, 500)...)

	srv.WantError(404, "not_found", checkCall(token, 77, many[0]))
	for _, files := range [][]map[string]any{nil, many, {file("../a", 1, sum)}, {file("a", -1, sum)}, {file("a", nil, sum)}, {file("a", 1, "123")}, {nil}} {
		srv.WantError(422, "invalid", checkCall(token, 0, files...))
	}
}

func TestDryCheckRemembersNothing(t *testing.T) {
	srv := newTestServer(t)
	token, film := srv.AppPassword(srv.Ada, "upload").Password, srv.Add(srv.Ada, teleplay.File{Name: "Alien.mkv", Size: 9})
	question := checkCall(token, 0, map[string]any{"source": "Alien.mkv", "size": 9})
	question.Body.(map[string]any)["dry_run"] = true
	wantChecked(srv, question, checkedFile{"present", film.ID})
	check.OK(t, srv.DB.PurgeFile(t.Context(), srv.Ada.ID, film.ID))
	wantChecked(srv, question, checkedFile{"new", 0})
}

func TestCheckSaysThatAFileOfAnotherPersonStays(t *testing.T) {
	srv := newTestServer(t)
	family, err := srv.DB.AddFolder(t.Context(), srv.Bob.ID, "Family", 0)
	check.OK(t, err)
	check.OK(t, srv.DB.SetShares(t.Context(), srv.Bob.ID, family.ID, []teleplay.Share{{CanAdd: true}}))
	srv.Add(srv.Bob, teleplay.File{Name: "a.jpg", Size: 9, Folder: family.ID})
	question := checkCall(srv.AppPassword(srv.Ada, "upload").Password, 0, map[string]any{"source": "Family/a.jpg", "size": 8})
	if got := apitest.Decode[struct{ Files []struct{ Stays bool } }](t, srv.WantStatus(200, question)); !got.Files[0].Stays {
		t.Error("the answer does not say that the old file stays")
	}
}

func TestUploadWithASource(t *testing.T) {
	srv := newTestServer(t)
	token := srv.AppPassword(srv.Ada, "upload").Password
	encoded := func(key, value string) string {
		return "," + key + " " + base64.StdEncoding.EncodeToString([]byte(value))
	}
	// version returns the requests that check and begin a version of one file.
	version := func(content, more string) (question, begin apitest.Call) {
		sum, err := fingerprint.Of(strings.NewReader(content), int64(len(content)))
		check.OK(t, err)
		return checkCall(token, 0, map[string]any{"source": "Notes/Été/a.srt", "size": len(content), "fingerprint": sum}),
			beginUpload(token, "a.srt", int64(len(content)), encoded("source", "Notes/Été/a.srt")+encoded("fingerprint", sum)+more)
	}
	send := func(content, more string) int32 {
		_, begin := version(content, more)
		srv.WantStatus(204, piece(token, srv.WantStatus(201, begin).Header.Get("Location"), 0, []byte(content)))
		srv.Clock.Advance(48 * time.Hour)
		return apitest.Decode[checkedFile](t, srv.WantStatus(201, begin)).ID
	}
	first := send("one", "")
	checkOne, _ := version("one", "")
	checkTwo, _ := version("two", "")
	wantChecked(srv, checkOne, checkedFile{"present", first})
	wantChecked(srv, checkTwo, checkedFile{"changed", first})
	second := send("two", encoded("replace", "1"))
	wantChecked(srv, checkTwo, checkedFile{"present", second})
	list, err := srv.DB.Files(t.Context(), srv.Ada.ID, teleplay.FileQuery{Search: "a.srt"})
	if check.OK(t, err); len(list.Files) != 1 || list.Files[0].ID != second || list.Files[0].Folder == 0 {
		t.Errorf("the library has the files %+v", list.Files)
	}
	for _, metadata := range []string{encoded("source", "../a.srt"), encoded("source", "/a.srt"), encoded("replace",
		"yes"), encoded("confirmed", "2"), encoded("modified", "today"), encoded("hash", "h1:0")} {
		srv.WantError(422, "invalid", beginUpload(token, "a.srt", 1, metadata))
	}
}
