package api_test

import (
	"database/sql"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// household is the library of Ada, an administrator, with the profile of a child of 12 years. The names
// say who may see an object: "Seen" everybody, "Secret" not the child, "Private" only a login with all rights.
type household struct {
	*testServer
	tables        *sql.DB
	child, chosen int32
	seen, hidden  map[string][]int32 // by the kind of object: what the child sees, and what only Ada sees
	links         []string           // the tokens of public links
}

func newHousehold(t *testing.T) *household {
	url, err := sqlitetest.Create(t.TempDir())
	must(t, err)
	srv := setup{database: url}.start(t, onlyAda, func(o *options) { o.Limits.Off = true })
	h := &household{testServer: srv, seen: map[string][]int32{}, hidden: map[string][]int32{}}
	h.tables, err = sql.Open("sqlite", "file:"+strings.TrimPrefix(url, "sqlite:///")+"?mode=ro")
	must(t, err)
	t.Cleanup(func() { _ = h.tables.Close() })

	h.chosen = h.folder(h.ada, "Seen cartoons", 0)
	films, shared := h.folder(h.ada, "Seen films", 0), h.folder(h.bob, "Seen at Bob's", 0)
	must(t, h.db.SetShares(t.Context(), h.bob.ID, shared, []teleplay.Share{{Member: h.ada.ID, CanAdd: true}}))
	h.folder(h.ada, "Secret and empty", h.chosen)
	h.film(h.ada, "Seen Kite S01E01.mkv", h.chosen, 0)
	h.film(h.ada, "Seen Kite S01E02.mkv", h.chosen, 0)
	h.film(h.ada, "Seen Tale (2001).mkv", films, 12)
	h.film(h.bob, "Seen Fable (2002).mkv", shared, 6)
	h.film(h.ada, "Secret Horror (2003).mkv", h.chosen, 18)
	h.film(h.ada, "Secret Horror (2003).en.srt", h.chosen, 0)
	h.film(h.ada, "Secret Drama (2004).mkv", films, 13)
	h.film(h.ada, "Secret Unrated (2005).mkv", films, 0)
	h.film(h.bob, "Secret War (2006).mkv", shared, 16)
	h.film(h.ada, "Secret Diary (2007).mkv", h.folder(h.ada, "Secret papers", 0), 0)
	h.film(h.bob, "Private Film (2008).mkv", 0, 6)
	must(t, h.db.TrashFile(t.Context(), h.ada.ID, h.film(h.ada, "Private Trash (2009).mkv", h.chosen, 0)))
	_, err = h.db.AddAppPassword(t.Context(), h.ada.ID, "Private password", []byte("x"))
	must(t, err)
	_, err = h.db.AddUpload(t.Context(), teleplay.ResumableUpload{User: h.ada.ID, Name: "Private upload", Size: 4})
	must(t, err)

	parent := h.login(h.ada).AccessToken
	for _, id := range h.hidden["file"] { // Ada's marks, keeps and links must not show the child anything
		must(t, h.db.MarkFiles(t.Context(), h.ada.ID, []int32{id}, teleplay.Marks{Favorite: new(true)}))
		_, err = h.db.SaveProgress(t.Context(), h.ada.ID, id, teleplay.ProgressUpdate{Position: 900})
		must(t, err)
	}
	_, err = h.db.Keeps().Add(t.Context(), h.ada.ID, athome.Target{File: h.hidden["file"][0]})
	must(t, err)
	for field, id := range map[string]int32{"folder_id": h.chosen, "file_id": h.seen["file"][0]} {
		_, path := h.addLink(parent, map[string]any{field: id})
		h.links = append(h.links, path[strings.LastIndex(path, "/")+1:])
	}
	h.child = h.addProfile(parent, map[string]any{"name": "Mia", "folder_ids": []int32{h.chosen}, "max_age": 12})
	h.setPIN(parent, "9753")
	h.switchLookupsOn()
	h.wantStatus(200, call{method: "PUT", path: "/api/lookups", token: parent, body: map[string]any{"folder_ids": h.hidden["folder"], "releases": false}})
	return h
}

func (h *household) note(name, kind string, id int32) int32 {
	list := map[bool]map[string][]int32{true: h.seen, false: h.hidden}[strings.HasPrefix(name, "Seen")]
	if !strings.HasPrefix(name, "Private") && !slices.Contains(list[kind], id) {
		list[kind] = append(list[kind], id)
	}
	return id
}

func (h *household) folder(owner teleplay.User, name string, parent int32) int32 {
	f, err := h.db.AddFolder(h.t.Context(), owner.ID, name, parent)
	must(h.t, err)
	return h.note(name, "folder", f.ID)
}

// film adds a video with a thumbnail and a poster, or a subtitle. age is the rating of its work; 0 = none.
func (h *household) film(owner teleplay.User, name string, folder int32, age int) int32 {
	if strings.HasSuffix(name, ".srt") {
		return h.note(name, "file", h.add(owner, teleplay.File{Name: name, Folder: folder, Size: 1000, Kind: teleplay.Document}).ID)
	}
	f := h.add(owner, teleplay.File{Name: name, Folder: folder, Size: 1000, Duration: 6000})
	h.giveTrack(f)
	must(h.t, h.db.SetThumb(h.t.Context(), f.ID, teleplay.Thumb{ETag: "a", Bytes: []byte("x")}))
	r := details.Result{Details: details.Details{Genres: []string{strings.Fields(name)[0] + " genre"}}, Pictures: []details.Picture{{Name: details.Poster, Origin: "test", JPEG: []byte("jpeg")}}}
	title := strings.Join(strings.Fields(name)[:2], " ")
	r.Collection, r.People = title+" set", []works.Person{{Name: "Busy director", Job: works.Director}, {Name: title + " actor", Job: works.Actor}}
	if age != 0 {
		r.Details.MinAge, r.Ages.Described = &age, []int32{f.ID}
	}
	task := details.Task{Work: h.note(name, "work", h.workOf(f))}
	must(h.t, h.tables.QueryRowContext(h.t.Context(), `SELECT details_due FROM works WHERE id = $1`, task.Work).Scan(&task.Changes))
	must(h.t, h.db.Works().Details().Store(h.t.Context(), task, r))
	return h.note(name, "file", f.ID)
}

// rows returns all rows of the catalog as text, except those with the playback state of one user or profile.
func (h *household) rows(except int32) (all []string) {
	read := func(query string) (lines []string) {
		rows, err := h.tables.QueryContext(h.t.Context(), query)
		must(h.t, err)
		defer rows.Close()
		columns, err := rows.Columns()
		must(h.t, err)
		values, pointers := make([]any, len(columns)), make([]any, len(columns))
		for i := range values {
			pointers[i] = &values[i]
		}
		for rows.Next() {
			must(h.t, rows.Scan(pointers...))
			lines = append(lines, strings.TrimSpace(fmt.Sprintln(values...)))
		}
		must(h.t, rows.Err())
		return lines
	}
	for _, table := range read(`SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT IN ('lease', 'given_ids')`) {
		query := "SELECT * FROM " + table
		switch table {
		case "plays", "watch_progress", "favorites", "playlists", "list_entries", "languages", "series_choices", "playback_settings", "app_settings", "events":
			query += fmt.Sprint(" WHERE user_id <> ", except)
		case "users": // the other columns count events
			query = fmt.Sprintf("SELECT id, telegram_id, first_name, auth_version, pin_hash, CASE WHEN id <> %d THEN text_language END FROM users", except)
		}
		for _, row := range read(query) {
			all = append(all, table+": "+row)
		}
	}
	return all
}

// screens are requests whose parameters the test of all operations does not fill.
func (h *household) screens() []string {
	return []string{"/api/files?folder_id=" + itoa(h.chosen), "/api/files?search=e", "/api/files/recent", "/api/tv/search?q=se", "/api/tv/browse", "/api/works", "/api/works?search=se", "/api/works/filters",
		"/api/series", "/api/folders", "/api/folders/0", "/api/folders/tree", "/api/folders/0/playlist.m3u8?recursive=1", "/api/folders/" + itoa(h.chosen)}
}

// Sends every operation of openapi.json that needs a login as a child and with a login that can only watch. For the
// child, each place for an ID gets an unknown ID, each object that the child sees, and each that it does not see.
func TestPermissionsOfProfiles(t *testing.T) {
	needs.NoRaceDetector(t)
	for _, role := range []string{"child", "watch-only login"} {
		t.Run(role, func(t *testing.T) {
			h := newHousehold(t)
			token, watcher := h.loginWithScope(h.ada, teleplay.ScopeWatch).AccessToken, h.ada.ID
			secrets := []string{"Private", "0008Q-M1R6M", "Ada's (app password|upload)", `"can_change":true`}
			if role == "child" { // the objects that idSlots adds are hidden too, except its works, which are rated 12
				token, watcher = h.switchTo(h.login(h.ada).AccessToken, h.child, "").AccessToken, h.child
				secrets = append(append(secrets, "(?i:secret)", `Ada's (file|folder|joined)`, `Show\d`, "Harbour"), h.links...)
				for _, ids := range h.hidden {
					for _, id := range ids {
						secrets = append(secrets, `\b`+itoa(id)+`\b`)
					}
				}
			}
			secret := regexp.MustCompile(strings.Join(secrets, "|"))
			check := func(what, text string) string {
				t.Helper()
				if found := secret.FindString(text); found != "" {
					t.Errorf("%s reveals %q: %s", what, found, text)
				}
				return text
			}
			ask := func(p idSlot, id int32) string {
				t.Helper()
				return check(fmt.Sprint(p.method, " ", p.path, " ", p.body), h.responseText(p, id, token))
			}

			for _, path := range h.screens() {
				if text := check(path, string(h.wantStatus(200, getWith(token, "%s", path)).body)); !strings.Contains(text, "Seen") {
					t.Errorf("%s shows nothing: %s", path, text)
				}
			}
			for _, path := range []string{"/api/tv/search?q=horror", "/api/tv/search?q=papers", "/api/files?search=diary", "/api/works?search=war", "/api/files?favorite=1", "/api/works?unwatched=1"} {
				ask(idSlot{method: "GET", path: path}, unknownID)
			}
			h.checkTickets(token, role == "child")

			events := h.openEvents(token, "0")
			papers := h.folder(h.ada, "Secret news", 0)
			h.film(h.ada, "Secret Late (2010).mkv", papers, 0)
			_, err := h.db.ChangeFile(t.Context(), h.ada.ID, h.hidden["file"][0], teleplay.FileChange{Name: new("Secret Horror (2003).mp4")})
			must(t, err)
			last := h.add(h.ada, teleplay.File{Name: "Seen note.txt", Kind: teleplay.Document, Folder: h.chosen})
			for e := range events.events {
				if check("an event", e.data); strings.Contains(e.data, last.Name) || e.name == "resync" && h.isLatest(watcher, e.id) {
					break
				}
			}
			events.close()

			// All objects are made first, so that the catalog needs to be read again only after a commit.
			slotsOf, own := map[*openapi3.Operation][]idSlot{}, map[string]int32{"": unknownID}
			operationsWithLogin(t, func(method, path string, op *openapi3.Operation) {
				slotsOf[op] = h.idSlots(h.ada, method, path, op)
				for _, p := range slotsOf[op] {
					if own[p.kind] == 0 {
						own[p.kind] = h.newObject(h.ada, p.kind)
					}
				}
			})
			must(t, h.db.Works().Regroup(t.Context()))
			before := h.rows(watcher)
			operationsWithLogin(t, func(method, path string, op *openapi3.Operation) {
				if path == "/api/auth/logout" || path == "/api/auth/profile" { // they change only the login itself; other tests cover them
					return
				}
				allowed := slices.Contains(scopesOf(op), teleplay.ScopeWatch) || role == "child" && path == "/api/languages"
				committed := h.db.Changed()
				for _, p := range slotsOf[op] {
					missing := ask(p, unknownID)
					hidden, seen := h.hidden[p.kind], h.seen[p.kind]
					if !allowed || role != "child" { // the response does not depend on the object
						hidden, seen = hidden[:min(len(hidden), 1)], seen[:min(len(seen), 1)]
					}
					for _, id := range hidden {
						if got := ask(p, id); role == "child" && got != missing {
							t.Errorf("%s %s, %s: the responses for a hidden object and for a missing one differ:\n%.400s\n%.400s", method, path, p.name, got, missing)
						}
					}
					for i, id := range append(slices.Clone(seen), own[p.kind]) {
						got, renames := ask(p, id), method+path == "PATCH/api/files/{id}"
						if !allowed && !strings.HasPrefix(got, "403") || allowed && !renames && i < len(seen) && !strings.HasPrefix(got, "20") {
							t.Errorf("%s %s, %s: allowed = %v, but the response is %.400s", method, path, p.name, allowed, got)
						}
					}
				}
				if method+path == "PATCH/api/files/{id}" {
					for _, body := range []string{`{"favorite":true}`, `{"file_name":"Renamed.mkv"}`, `{"folder_id":0}`} {
						ask(idSlot{method: method, path: "/api/files/" + slotID, body: body}, h.seen["file"][0])
					}
				}
				select {
				case <-committed:
					if after := h.rows(watcher); !slices.Equal(before, after) {
						t.Errorf("%s %s changed the catalog; new rows: %q", method, path, slices.DeleteFunc(slices.Clone(after), func(row string) bool { return slices.Contains(before, row) }))
						before = after
					}
				default:
				}
			})
		})
	}
}

// isLatest reports whether an event has the current revision of a user or profile.
func (h *household) isLatest(watcher int32, id string) bool {
	rev, err := h.db.Rev(h.t.Context(), watcher)
	must(h.t, err)
	return fmt.Sprint(rev) == id
}

// checkTickets checks that a ticket opens its own file on each route for tickets, and no hidden one.
func (h *household) checkTickets(token string, child bool) {
	film := h.seen["file"][0]
	ticket := "ticket=" + h.ticket(token, film, "").Ticket
	operationsWithLogin(h.t, func(method, path string, op *openapi3.Operation) {
		if !slices.ContainsFunc(*op.Security, func(s openapi3.SecurityRequirement) bool { return s["ticket"] != nil }) {
			return
		}
		p := h.idSlots(h.ada, method, path, op)[0]
		if status := h.requestHeaders(p.with(film, ""), ticket).StatusCode; status/100 != 2 {
			h.t.Errorf("%s %s with its ticket: status %d", method, path, status)
		}
		for _, id := range h.hidden["file"] {
			if status := h.requestHeaders(p.with(id, ""), ticket).StatusCode; status != 401 {
				h.t.Errorf("%s %s with the ticket of another file: status %d", method, path, status)
			}
			if status := h.requestHeaders(p.with(id, token), ticket).StatusCode; child && status != 404 {
				h.t.Errorf("%s %s with the child's token and the ticket of another file: status %d", method, path, status)
			}
		}
	})
}
