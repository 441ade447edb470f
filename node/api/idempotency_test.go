package api_test

import (
	"bytes"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// withoutIdempotencyKey lists the requests that need a login, do not only read, and accept no
// Idempotency-Key, each with the reason.
var withoutIdempotencyKey = map[string]string{
	"POST /api/admin/backup":                "a second backup does no harm",
	"PUT /api/admin/backup/key":             "setting the current key changes nothing",
	"POST /api/auth/logout":                 "it ends the login that a repeated request would need",
	"POST /api/auth/logout-all":             "it ends the login that a repeated request would need",
	"DELETE /api/auth/sessions/{id}":        "a session that has ended cannot end again",
	"DELETE /api/auth/app-passwords/{id}":   "an app password cannot be deleted twice",
	"POST /api/auth/app-passwords":          "its response contains a password, which must not be stored",
	"POST /api/auth/profile":                "choosing the current profile changes nothing",
	"PUT /api/auth/pin":                     "setting the current PIN changes nothing",
	"PUT /api/auth/lock":                    "each report of an open page counts",
	"PATCH /api/profiles/{id}":              "setting the current values changes nothing",
	"DELETE /api/profiles/{id}":             "a profile cannot be deleted twice",
	"POST /api/admin/users/{id}/logout":     "sessions that have ended cannot end again",
	"POST /api/admin/nodes/{node}/drain":    "a node that is shutting down continues to do so",
	"POST /api/admin/nodes/{node}/remove":   "a removal that has begun continues",
	"POST /api/admin/settings":              "the node restarts, and the same change has no second effect",
	"PATCH /api/admin/checklist":            "setting the current values changes nothing",
	"POST /api/admin/invitations":           "its line must not be stored, and an unused invitation expires",
	"DELETE /api/admin/invitations/{id}":    "a withdrawn invitation stays so",
	"POST /api/files/{id}/ticket":           "it changes nothing in the library",
	"POST /api/files/{id}/prepare":          "it changes nothing in the library",
	"POST /api/stream/prefetch":             "it changes nothing in the library",
	"PUT /api/thumbnail/{id}":               "a file keeps its first thumbnail",
	"POST /api/uploads":                     "a repeated request with a fingerprint returns the same upload",
	"POST /api/uploads/check":               "a file that has moved is found at its new source",
	"POST /api/uploads/read-back":           "a repeated request only reads the file again",
	"POST /api/keeps":                       "a repeated request returns the same keep",
	"PUT /api/keeps/limit":                  "setting the current limit changes nothing",
	"PATCH /api/files/{id}/tracks":          "choosing the chosen tracks changes nothing",
	"POST /api/files/{id}/subtitles":        "a repeated request returns the same subtitle",
	"PATCH /api/playback-settings":          "setting the current values changes nothing",
	"PUT /api/language":                     "choosing the current language changes nothing",
	"PUT /api/languages":                    "setting the current languages changes nothing",
	"POST /api/works/batch-age":             "setting the current age changes nothing",
	"PATCH /api/works/{id}":                 "setting the current poster and plot changes nothing",
	"PUT /api/channels/{id}/content":        "setting the current content changes nothing",
	"PUT /api/works/{id}/age":               "setting the current age changes nothing",
	"POST /api/works/{id}/candidates":       "it changes nothing in the library",
	"PUT /api/works/{id}/match":             "setting the current match changes nothing",
	"PUT /api/lookups":                      "choosing the current folders changes nothing",
	"PUT /api/bot-folder":                   "choosing the current folder changes nothing",
	"POST /api/progress/from-nfo":           "it skips what has a mark already",
	"PUT /api/admin/join-requests/{id}":     "giving the same answer changes nothing",
	"PUT /api/admin/lookups":                "setting the current values changes nothing",
	"POST /api/files/{id}/converted/stop":   "a player that has left cannot leave again",
	"POST /api/files/{id}/playing":          "the same state again changes nothing",
	"PATCH /api/uploads/{id}":               "a repeated piece has the wrong offset",
	"PUT /api/uploads/{id}/pieces/{offset}": "a repeated piece changes nothing",
	"POST /api/uploads/{id}/finish":         "each segment gets only one post",
	"DELETE /api/uploads/{id}":              "an upload cannot be cancelled twice",
	"POST /api/channels":                    "it waits for Telegram, and a channel cannot be attached twice",
	"POST /api/channels/{id}/scan":          "a second scan does no harm",
	"DELETE /api/channels/{id}":             "a channel cannot be detached twice",
	"POST /api/admin/channel":               "it waits for Telegram, and the library cannot move to a channel twice",
	"POST /api/admin/channel/preview":       "it changes nothing",
	"POST /api/files/delete-copies":         "it waits for Telegram, and a file cannot be deleted twice",
	"POST /api/last-copies/send":            "a last copy is sent only once",
	"POST /api/files/{id}/send-again":       "a missing file is sent only once",
	"DELETE /api/trash":                     "emptying a full trash takes many transactions, and a file cannot be deleted twice",
}

// Sends each request of openapi.json that accepts an Idempotency-Key twice with the same key. The
// second request must change nothing and get the same response.
func TestRepeatedWritesHappenOnce(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.Limits.Off = true })
	doc, err := apitest.OpenAPISpec()
	check.OK(t, err)
	token := srv.Login(srv.Ada).AccessToken
	for path, item := range doc.Paths.Map() {
		for method, op := range item.Operations() {
			takes := slices.ContainsFunc(op.Parameters, func(p *openapi3.ParameterRef) bool { return p.Value.Name == "Idempotency-Key" })
			needsLogin := len(*op.Security) > 0 && method != "GET" && method != "HEAD"
			if (takes == (withoutIdempotencyKey[method+" "+path] != "") && needsLogin) || (takes && !needsLogin) {
				t.Errorf(
					"%s %s: a write must accept an Idempotency-Key (idempotent in routes.go, the parameter in openapi.json) or have a reason in withoutIdempotencyKey",
					method, path)
			}
			if !takes {
				continue
			}
			for i, p := range idSlots(srv, srv.Ada, method, path, op) {
				name := fmt.Sprintf("%s %s, %s, %s", method, path, p.name, p.path)
				c := p.with(srv.NewObject(srv.Ada, p.kind), token)
				c.Header = http.Header{"Idempotency-Key": {fmt.Sprint(method, path, i)}}
				rev := func() int64 {
					n, err := srv.DB.Rev(t.Context(), srv.Ada.ID)
					check.OK(t, err)
					return n
				}
				first := srv.Do(c)
				if first.StatusCode/100 != 2 {
					t.Errorf("%s: got status %d, want 2xx: %s", name, first.StatusCode, first.Bytes)
				}
				before := rev()
				if again := srv.Do(c); again.StatusCode != first.StatusCode || !bytes.Equal(again.Bytes, first.Bytes) || rev() != before {
					t.Errorf("%s: a repeated request got another response, or changed something again: first status %d %s, then status %d %s",
						name, first.StatusCode, first.Bytes, again.StatusCode, again.Bytes)
				}
				c.Path += "&other=1"
				srv.WantError(422, "invalid", c)
			}
		}
	}
}

func TestIdempotencyKey(t *testing.T) {
	file := filepath.Join(t.TempDir(), "teleplay.db")
	srv := newTestServerWithDB(t, "sqlite:///"+file)
	token := srv.Login(srv.Ada).AccessToken
	add := func(name string, keys ...string) apitest.Call {
		return apitest.Call{
			Method: "POST", Path: "/api/folders", Token: token, Body: map[string]any{"name": name}, Header: http.Header{"Idempotency-Key": keys},
		}
	}
	srv.WantStatus(201, add("Films", strings.Repeat("k", 64)))
	srv.WantError(422, "invalid", add("Series", strings.Repeat("k", 65)))
	srv.WantError(422, "invalid", add("Series", "a", "b"))
	srv.WantError(422, "invalid", add("Series", strings.Repeat("k", 64)))

	// A request that has failed has changed nothing, so the client can use its Idempotency-Key
	// again.
	srv.WantError(400, "name_taken", add("Films", "later"))
	folders, err := srv.DB.Folders(t.Context(), srv.Ada.ID, nil)
	check.OK(t, err)
	check.OK(t, srv.DB.TrashFolder(t.Context(), srv.Ada.ID, folders[0].ID, nil))
	srv.WantStatus(201, add("Films", "later"))

	// The database never contains the token of a public link, because the stored response to a
	// request with an Idempotency-Key is encrypted.
	f := srv.Add(srv.Ada, teleplay.File{Size: 10})
	share := apitest.Call{Method: "POST", Path: fmt.Sprintf("/api/files/%d/share", f.ID), Token: token, Header: http.Header{"Idempotency-Key": {"share"}}}
	type shared struct {
		Hash string `json:"public_hash"`
	}
	hash := apitest.Decode[shared](t, srv.WantStatus(200, share)).Hash
	if again := apitest.Decode[shared](t, srv.WantStatus(200, share)).Hash; again != hash || len(hash) != 32 {
		t.Errorf("the first request returned the link token %q, the second %q", hash, again)
	}
	for _, part := range []string{file, file + "-wal"} {
		if b, err := os.ReadFile(part); err != nil || bytes.Contains(b, []byte(hash)) {
			t.Errorf("%s contains the token of a public link, or cannot be read (error: %v)", filepath.Base(part), err)
		}
	}

	// A node with another JWT_SECRET cannot decrypt the stored response to a repeated request, but
	// it does not make the change a second time.
	other := srv.AnotherNode(func(o *apitest.Options) { o.JWTSecret = []byte("another secret of thirty-two bytes!!") })
	share.Token = other.Login(srv.Ada).AccessToken
	other.WantError(422, "invalid", share)
}
