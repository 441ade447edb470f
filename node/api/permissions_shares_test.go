package api_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// Members may make these requests with the ID of a shared file or folder, besides most with GET and HEAD.
// All requests that are in neither list must fail with status 403, so a new route is closed until it is
// listed here.
var (
	forMembers = []string{
		"PUT /api/files/{id}/progress", "POST /api/files/{id}/progress", "DELETE /api/files/{id}/progress", "POST /api/files/{id}/dismiss",
		"POST /api/tv/progress", "PATCH /api/files/{id}/tracks",
		"POST /api/files/{id}/prepare", "POST /api/stream/prefetch", "POST /api/files/{id}/ticket", "POST /api/files/batch-mark",
		"PUT /api/thumbnail/{id}", "POST /api/trash/restore", "POST /api/uploads/check",
		"POST /api/uploads/read-back", "POST /api/keeps", "POST /api/files/{id}/converted/stop", "POST /api/files/{id}/playing",
		"POST /api/profiles", "PATCH /api/profiles/{id}",
		"POST /api/lists/{id}/items", "PATCH /api/lists/{id}/items", "DELETE /api/lists/{id}/items",
	}
	// In these requests, the shared folder is the one to which something is added.
	forMembersWhoMayAdd = []string{
		"PUT /api/bot-folder body folder_id", "PATCH /api/files/{id} body folder_id",
		"POST /api/files/batch-move body folder_id", "DELETE /api/folders/{id} query move_files_to",
		"POST /api/folders body parent_id", "PATCH /api/folders/{id} body parent_id", "POST /api/folders/batch-move body folder_id",
		"POST /api/files/{id}/subtitles path id",
	}
)

// sharedLibrary is Ada's library. All that she does not share has "Secret" in its name.
type sharedLibrary struct {
	top            int32
	shared, hidden map[string]int32 // a file and a folder inside the share, and outside; the hidden folder contains the share
	secrets        []string
}

func newSharedLibrary(srv *apitest.Server) (l sharedLibrary) {
	folder := func(name string, parent int32) int32 {
		f, err := srv.DB.AddFolder(srv.T.Context(), srv.Ada.ID, name, parent)
		check.OK(srv.T, err)
		return f.ID
	}
	file := func(name string, folder int32) int32 {
		f := srv.Add(srv.Ada, teleplay.File{Name: name, Folder: folder, Size: 1000, Duration: 600})
		srv.GiveTrack(f)
		check.OK(srv.T, srv.DB.SetThumb(srv.T.Context(), f.ID, teleplay.Thumb{ETag: "a", Bytes: []byte("x")}))
		return f.ID
	}
	above := folder("Secret above", 0)
	l.top = folder("Shared top", above)
	inside, beside := folder("Shared inside", l.top), folder("Secret beside", above)
	file("Kite S01E01 Shared.mkv", inside)
	l.shared = map[string]int32{"folder": inside, "file": file("Kite S01E02 Shared.mkv", inside)}
	l.hidden = map[string]int32{"folder": above, "file": file("Kite S01E03 Secret.mkv", beside)}
	for folder, objects := range map[int32]map[string]int32{inside: l.shared, beside: l.hidden} {
		joined, err := srv.DB.ChangeFile(srv.T.Context(), srv.Ada.ID, srv.NewObject(srv.Ada, "joined file"), teleplay.FileChange{Folder: &folder})
		check.OK(srv.T, err)
		objects["joined file"] = joined.ID
		objects["missing file"] = srv.AddMissing(srv.Ada, teleplay.File{Name: "Gone", Folder: folder}).ID
	}
	link, err := srv.Leader.Share(srv.T.Context(), srv.Ada.ID, l.shared["file"])
	check.OK(srv.T, err)
	l.secrets = []string{"Secret", apitest.Itoa(above), apitest.Itoa(beside), apitest.Itoa(l.hidden["file"]), link[len(link)-32:]}
	return l
}

// Tests every operation of openapi.json that needs a login with a shared folder. For each ID in its
// requests, it sends the request as a member who may view, a member who may add, a former member and a
// stranger. TestPermissions sends the same requests as the owner.
func TestPermissionsInSharedFolders(t *testing.T) {
	needs.NoRaceDetector(t)
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Off = true })
	l, people := newSharedLibrary(srv), map[string]teleplay.User{}
	for _, role := range []string{"viewer", "adder", "former member", "stranger"} {
		people[role] = teleplay.User{ID: srv.NewObject(srv.Ada, "user"), TelegramID: 800000000 + int64(srv.Objects), FirstName: "U"}
	}
	shares := []teleplay.Share{{Member: people["viewer"].ID}, {Member: people["adder"].ID, CanAdd: true}, {Member: people["former member"].ID, CanAdd: true}}
	check.OK(t, srv.DB.SetShares(t.Context(), srv.Ada.ID, l.top, shares))
	for _, s := range shares { // marks and positions must not keep a file in the lists of a former member
		check.OK(t, srv.DB.MarkFiles(t.Context(), s.Member, []int32{l.shared["file"]}, teleplay.Marks{Favorite: new(true)}))
		_, err := srv.DB.SaveProgress(t.Context(), s.Member, l.shared["file"], teleplay.ProgressUpdate{Position: 100})
		check.OK(t, err)
	}
	check.OK(t, srv.DB.SetShares(t.Context(), srv.Ada.ID, l.top, shares[:2]))
	doc, err := apitest.OpenAPISpec()
	check.OK(t, err)
	for role, user := range people {
		member, secrets := role == "viewer" || role == "adder", l.secrets
		if !member {
			secrets = append(slices.Clone(secrets), "Shared", apitest.Itoa(l.top), apitest.Itoa(l.shared["file"]))
		}
		token := srv.Login(user).AccessToken
		ask := func(p idSlot, id int32) string {
			t.Helper()
			text := responseText(srv, p, id, token)
			for _, secret := range secrets {
				if strings.Contains(text, secret) {
					t.Errorf("%s: %s %s %s reveals %q: %s", role, p.method, p.path, p.body, secret, text)
				}
			}
			return text
		}
		for _, path := range []string{
			"/api/tv/search?q=kite", "/api/tv/search?q=shared", "/api/series", "/api/series/a2l0ZQ", "/api/files?favorite=1", "/api/files/continue-watching",
			"/api/folders/0", "/api/folders/0/playlist.m3u8?recursive=1", "/api/folders/" + apitest.Itoa(l.top), "/api/folders/tree", "/api/tv/browse",
		} {
			if text := ask(idSlot{method: "GET", path: path}, unknownID); member && !strings.Contains(text, "Shared") {
				t.Errorf("%s: GET %s shows nothing that is shared: %s", role, path, text)
			}
		}
		if total := apitest.Decode[struct{ Total int }](t,
			srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/files?search=secret", Token: token})).Total; total != 0 {
			t.Errorf("%s finds %d files by the name of a folder above the share", role, total)
		}
		// The requests below change no thumbnail, because their files have one.
		for folder, allowed := range map[int32]bool{l.shared["folder"]: member, l.hidden["folder"]: false} {
			id := srv.Add(srv.Ada, teleplay.File{Name: "Shared clip", Folder: folder}).ID
			srv.WantStatus(map[bool]int{true: 200, false: 404}[allowed],
				apitest.Call{Method: "PUT", Path: "/api/thumbnail/" + apitest.Itoa(id), Token: token, Body: frameBody(t, 8)})
			if _, err := srv.DB.Thumb(t.Context(), srv.Ada.ID, id); (err == nil) != allowed {
				t.Errorf("%s: reading the sent thumbnail returns the error %v, want a thumbnail: %v", role, err, allowed)
			}
		}
		for path, item := range doc.Paths.Map() {
			for method, op := range item.Operations() {
				if len(*op.Security) == 0 || strings.HasPrefix(path, "/api/auth/logout") {
					continue
				}
				for _, p := range idSlots(srv, user, method, path, op) {
					missing := ask(p, unknownID)
					if l.shared[p.kind] == 0 {
						continue
					}
					before := ownersState(srv)
					if hidden := ask(p, l.hidden[p.kind]); hidden != missing {
						t.Errorf("%s: %s %s, %s: the responses for a hidden object and for a missing one differ:\n%s\n%s",
							role, method, path, p.name, hidden, missing)
					}
					got, want := ask(p, l.shared[p.kind]), missing
					adds := role == "adder" && slices.Contains(forMembersWhoMayAdd, fmt.Sprint(method, " ", path, " ", p.name))
					if reads := (method == "GET" || method == "HEAD") && !strings.HasSuffix(path, "/shares"); member &&
						(adds || reads || slices.Contains(forMembers, method+" "+path)) {
						want = "20"
					} else if member && !strings.HasPrefix(path, "/api/admin/") { // only administrators find these routes
						want = "403"
					}
					if !strings.HasPrefix(got, want) {
						t.Errorf("%s: %s %s, %s: the response for a shared object is\n%s\nwant\n%s", role, method, path, p.name, got, want)
					}
					if after := ownersState(srv); !adds && !cmp.Equal(before, after) {
						t.Fatalf("%s: %s %s, %s changed the owner's library:\n%s", role, method, path, p.name, cmp.Diff(before, after))
					}
				}
			}
		}
	}
}

// ownersState returns the number of the owner's newest event, which shows each change of her files and
// folders, and her public links.
func ownersState(srv *apitest.Server) []any {
	rev, err := srv.DB.Rev(srv.T.Context(), srv.Ada.ID)
	check.OK(srv.T, err)
	return []any{rev, readObject(srv, srv.Ada, "link", 0)}
}
