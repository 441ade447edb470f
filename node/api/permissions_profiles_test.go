package api_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// screenPaths are requests whose parameters the test of all operations does not fill.
func screenPaths(h *apitest.Household) []string {
	return []string{"/api/files?folder_id=" + apitest.Itoa(h.Chosen), "/api/files?search=e", "/api/files/recent",
		"/api/tv/search?q=se", "/api/tv/browse", "/api/works", "/api/works?search=se", "/api/works/filters",
		"/api/series", "/api/folders", "/api/folders/0", "/api/folders/tree",
		"/api/folders/0/playlist.m3u8?recursive=1", "/api/folders/" + apitest.Itoa(h.Chosen)}
}

// Sends every operation of openapi.json that needs a login as a child and with a login that can only watch. For the
// child, each place for an ID gets an unknown ID, each object that the child sees, and each that it does not see.
func TestPermissionsOfProfiles(t *testing.T) {
	needs.NoRaceDetector(t)
	for _, role := range []string{"child", "watch-only login"} {
		t.Run(role, func(t *testing.T) {
			h := apitest.NewHousehold(t)
			token, watcher := h.LoginWithScope(h.Ada, teleplay.ScopeWatch).AccessToken, h.Ada.ID
			secrets := []string{"Private", "0008Q-M1R6M", "Ada's (app password|upload)", `"can_change":true`}
			if role == "child" { // the objects that idSlots adds are hidden too, except its works, which are rated 12
				token, watcher = h.SwitchTo(h.Login(h.Ada).AccessToken, h.Child, "").AccessToken, h.Child
				secrets = append(append(secrets, "(?i:secret)", `Ada's (file|folder|joined)`, `Show\d`, "Harbour"), h.Links...)
				for _, ids := range h.Hidden {
					for _, id := range ids {
						secrets = append(secrets, `\b`+apitest.Itoa(id)+`\b`)
					}
				}
			}
			secret := regexp.MustCompile(strings.Join(secrets, "|"))
			withoutSecrets := func(what, text string) string {
				t.Helper()
				if found := secret.FindString(text); found != "" {
					t.Errorf("%s reveals %q: %s", what, found, text)
				}
				return text
			}
			ask := func(p idSlot, id int32) string {
				t.Helper()
				return withoutSecrets(fmt.Sprint(p.method, " ", p.path, " ", p.body), responseText(h.Server, p, id, token))
			}

			for _, path := range screenPaths(h) {
				if text := withoutSecrets(path, string(h.WantStatus(200, apitest.GetWith(token, "%s", path)).Bytes)); !strings.Contains(text, "Seen") {
					t.Errorf("%s shows nothing: %s", path, text)
				}
			}
			for _, path := range []string{"/api/tv/search?q=horror", "/api/tv/search?q=papers", "/api/files?search=diary",
				"/api/works?search=war", "/api/files?favorite=1", "/api/works?unwatched=1"} {
				ask(idSlot{method: "GET", path: path}, unknownID)
			}
			checkTickets(h, token, role == "child")

			events := openEvents(h.Server, token, "0")
			papers := h.Folder(h.Ada, "Secret news", 0)
			h.Film(h.Ada, "Secret Late (2010).mkv", papers, 0)
			_, err := h.DB.ChangeFile(t.Context(), h.Ada.ID, h.Hidden["file"][0], teleplay.FileChange{Name: new("Secret Horror (2003).mp4")})
			check.OK(t, err)
			last := h.Add(h.Ada, teleplay.File{Name: "Seen note.txt", Kind: teleplay.Document, Folder: h.Chosen})
			for e := range events.events {
				if withoutSecrets("an event", e.data); strings.Contains(e.data, last.Name) || (e.name == "resync" && isLatest(h, watcher, e.id)) {
					break
				}
			}
			events.close()

			// All objects are made first, so that the catalog needs to be read again only after a commit.
			slotsOf, own := map[*openapi3.Operation][]idSlot{}, map[string]int32{"": unknownID}
			operationsWithLogin(t, func(method, path string, op *openapi3.Operation) {
				slotsOf[op] = idSlots(h.Server, h.Ada, method, path, op)
				for i, p := range slotsOf[op] {
					if op.OperationID == "getSubtitleForFilm" { // the other one of its two files must be one that the child sees
						slotsOf[op][i].path = regexp.MustCompile(`/\d+`).ReplaceAllString(p.path, "/"+apitest.Itoa(h.Seen["file"][0]))
					}
					if own[p.kind] == 0 {
						own[p.kind] = h.NewObject(h.Ada, p.kind)
					}
				}
			})
			check.OK(t, h.DB.Regroup(t.Context()))
			before := h.Rows(watcher)
			operationsWithLogin(t, func(method, path string, op *openapi3.Operation) {
				if path == "/api/auth/logout" || path == "/api/auth/profile" || path == "/api/auth/lock" { // they change only the login itself
					return
				}
				allowed := slices.Contains(scopesOf(op), teleplay.ScopeWatch) || (role == "child" && path == "/api/languages")
				committed := h.DB.Changed()
				for _, p := range slotsOf[op] {
					missing := ask(p, unknownID)
					hidden, seen := h.Hidden[p.kind], h.Seen[p.kind]
					if !allowed || role != "child" { // the response does not depend on the object
						hidden, seen = hidden[:min(len(hidden), 1)], seen[:min(len(seen), 1)]
					}
					for _, id := range hidden {
						if got := ask(p, id); role == "child" && got != missing {
							t.Errorf("%s %s, %s: the responses for a hidden object and for a missing one differ:\n%.400s\n%.400s",
								method, path, p.name, got, missing)
						}
					}
					for i, id := range append(slices.Clone(seen), own[p.kind]) {
						got, renames := ask(p, id), method+path == "PATCH/api/files/{id}"
						if (!allowed && !strings.HasPrefix(got, "403")) || (allowed && !renames && i < len(seen) && !strings.HasPrefix(got, "20")) {
							t.Errorf("%s %s, %s: allowed = %v, but the response is %.400s", method, path, p.name, allowed, got)
						}
					}
				}
				if method+path == "PATCH/api/files/{id}" {
					for _, body := range []string{`{"favorite":true}`, `{"file_name":"Renamed.mkv"}`, `{"folder_id":0}`} {
						ask(idSlot{method: method, path: "/api/files/" + slotID, body: body}, h.Seen["file"][0])
					}
				}
				select {
				case <-committed:
					if after := h.Rows(watcher); !slices.Equal(before, after) {
						t.Errorf("%s %s changed the catalog; new rows: %q",
							method, path, slices.DeleteFunc(slices.Clone(after), func(row string) bool { return slices.Contains(before, row) }))
						before = after
					}
				default:
				}
			})
		})
	}
}

// isLatest reports whether an event has the current revision of a user or profile.
func isLatest(h *apitest.Household, watcher int32, id string) bool {
	rev, err := h.DB.Rev(h.T.Context(), watcher)
	check.OK(h.T, err)
	return fmt.Sprint(rev) == id
}

// checkTickets checks that a ticket opens its own file on each route for tickets, and no hidden one.
func checkTickets(h *apitest.Household, token string, child bool) {
	film := h.Seen["file"][0]
	ticket := "ticket=" + h.Ticket(token, film, "").Ticket
	operationsWithLogin(h.T, func(method, path string, op *openapi3.Operation) {
		if !slices.ContainsFunc(*op.Security, func(s openapi3.SecurityRequirement) bool { return s["ticket"] != nil }) {
			return
		}
		p := idSlots(h.Server, h.Ada, method, path, op)[0]
		if status := requestHeaders(h.Server, p.with(film, ""), ticket).StatusCode; status/100 != 2 {
			h.T.Errorf("%s %s with its ticket: status %d", method, path, status)
		}
		for _, id := range h.Hidden["file"] {
			if status := requestHeaders(h.Server, p.with(id, ""), ticket).StatusCode; status != 401 {
				h.T.Errorf("%s %s with the ticket of another file: status %d", method, path, status)
			}
			if status := requestHeaders(h.Server, p.with(id, token), ticket).StatusCode; child && status != 404 {
				h.T.Errorf("%s %s with the child's token and the ticket of another file: status %d", method, path, status)
			}
		}
	})
}
