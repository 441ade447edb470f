package apitest

import (
	"database/sql"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// Household is the library of Ada, an administrator, with the profile of a child of 12 years. The names
// say who may see an object: "Seen" everybody, "Secret" not the child, "Private" only a login with all rights.
type Household struct {
	*Server
	Tables        *sql.DB
	Child, Chosen int32
	Seen, Hidden  map[string][]int32 // by the kind of object: what the child sees, and what only Ada sees
	Links         []string           // the tokens of public links
}

func NewHousehold(t *testing.T) *Household {
	url, err := sqlitetest.Create(t.TempDir())
	check.OK(t, err)
	srv := Setup{Database: url}.Start(t, OnlyAda, func(o *Options) { o.Limits.Off = true })
	h := &Household{Server: srv, Seen: map[string][]int32{}, Hidden: map[string][]int32{}}
	h.Tables, err = sql.Open("sqlite", "file:"+strings.TrimPrefix(url, "sqlite:///")+"?mode=ro")
	check.OK(t, err)
	t.Cleanup(func() { _ = h.Tables.Close() })

	h.Chosen = h.Folder(h.Ada, "Seen cartoons", 0)
	films, shared := h.Folder(h.Ada, "Seen films", 0), h.Folder(h.Bob, "Seen at Bob's", 0)
	check.OK(t, h.DB.SetShares(t.Context(), h.Bob.ID, shared, []teleplay.Share{{Member: h.Ada.ID, CanAdd: true}}))
	h.Folder(h.Ada, "Secret and empty", h.Chosen)
	h.Film(h.Ada, "Seen Kite S01E01.mkv", h.Chosen, 0)
	h.Film(h.Ada, "Seen Kite S01E02.mkv", h.Chosen, 0)
	h.Film(h.Ada, "Seen Tale (2001).mkv", films, 12)
	h.Film(h.Bob, "Seen Fable (2002).mkv", shared, 6)
	h.Film(h.Ada, "Secret Horror (2003).mkv", h.Chosen, 18)
	h.Film(h.Ada, "Secret Horror (2003).en.srt", h.Chosen, 0)
	h.Film(h.Ada, "Secret Drama (2004).mkv", films, 13)
	h.Film(h.Ada, "Secret Unrated (2005).mkv", films, 0)
	h.Film(h.Bob, "Secret War (2006).mkv", shared, 16)
	h.Film(h.Ada, "Secret Diary (2007).mkv", h.Folder(h.Ada, "Secret papers", 0), 0)
	h.Film(h.Bob, "Private Film (2008).mkv", 0, 6)
	check.OK(t, h.DB.TrashFile(t.Context(), h.Ada.ID, h.Film(h.Ada, "Private Trash (2009).mkv", h.Chosen, 0)))
	_, err = h.DB.Apps.AddPassword(t.Context(), teleplay.AppPassword{User: h.Ada.ID, Name: "Private password", Scope: teleplay.ScopePlaylists}, []byte("x"))
	check.OK(t, err)
	_, err = h.DB.AddUpload(t.Context(), teleplay.ResumableUpload{User: h.Ada.ID, Name: "Private upload", Size: 4})
	check.OK(t, err)

	parent := h.Login(h.Ada).AccessToken
	for _, id := range h.Hidden["file"] { // Ada's marks, keeps and links must not show the child anything
		check.OK(t, h.DB.MarkFiles(t.Context(), h.Ada.ID, []int32{id}, teleplay.Marks{Favorite: new(true)}))
		_, err = h.DB.SaveProgress(t.Context(), h.Ada.ID, id, teleplay.ProgressUpdate{Position: 900})
		check.OK(t, err)
	}
	_, err = h.DB.Keeps.Add(t.Context(), h.Ada.ID, athome.Target{File: h.Hidden["file"][0]})
	check.OK(t, err)
	for field, id := range map[string]int32{"folder_id": h.Chosen, "file_id": h.Seen["file"][0]} {
		_, path := h.AddLink(parent, map[string]any{field: id})
		h.Links = append(h.Links, path[strings.LastIndex(path, "/")+1:])
	}
	h.Child = h.AddProfile(parent, map[string]any{"name": "Mia", "folder_ids": []int32{h.Chosen}, "max_age": 12})
	h.SetPIN(parent, "9753")
	h.SwitchLookupsOn()
	h.WantStatus(200, Call{Method: "PUT", Path: "/api/lookups", Token: parent, Body: map[string]any{"folder_ids": h.Hidden["folder"], "releases": false}})
	return h
}

func (h *Household) note(name, kind string, id int32) int32 {
	list := map[bool]map[string][]int32{true: h.Seen, false: h.Hidden}[strings.HasPrefix(name, "Seen")]
	if !strings.HasPrefix(name, "Private") && !slices.Contains(list[kind], id) {
		list[kind] = append(list[kind], id)
	}
	return id
}

func (h *Household) Folder(owner teleplay.User, name string, parent int32) int32 {
	f, err := h.DB.AddFolder(h.T.Context(), owner.ID, name, parent)
	check.OK(h.T, err)
	return h.note(name, "folder", f.ID)
}

// Film adds a video with a thumbnail and a poster, or a subtitle. age is the rating of its work; 0 = none.
func (h *Household) Film(owner teleplay.User, name string, folder int32, age int) int32 {
	if strings.HasSuffix(name, ".srt") {
		return h.note(name, "file", h.Add(owner, teleplay.File{Name: name, Folder: folder, Size: 1000, Kind: teleplay.Document}).ID)
	}
	f := h.Add(owner, teleplay.File{Name: name, Folder: folder, Size: 1000, Duration: 6000})
	h.GiveTrack(f)
	check.OK(h.T, h.DB.SetThumb(h.T.Context(), f.ID, teleplay.Thumb{ETag: "a", Bytes: []byte("x")}))
	r := details.Result{
		Details:  details.Details{Genres: []string{strings.Fields(name)[0] + " genre"}},
		Pictures: []details.Picture{{Name: details.Poster, Origin: "test", JPEG: []byte("jpeg")}},
	}
	title := strings.Join(strings.Fields(name)[:2], " ")
	r.Collection, r.People = title+" set", []works.Person{{Name: "Busy director", Job: works.Director}, {Name: title + " actor", Job: works.Actor}}
	if age != 0 {
		r.Details.MinAge, r.Ages.Described = &age, []int32{f.ID}
	}
	task := details.Task{Work: h.note(name, "work", h.WorkOf(f))}
	check.OK(h.T, h.Tables.QueryRowContext(h.T.Context(), `SELECT details_due FROM works WHERE id = $1`, task.Work).Scan(&task.Changes))
	check.OK(h.T, h.DB.WorkDetails.Store(h.T.Context(), task, r))
	return h.note(name, "file", f.ID)
}

// Rows returns all rows of the catalog as text, except those with the playback state of one user or profile.
func (h *Household) Rows(except int32) (all []string) {
	read := func(query string) (lines []string) {
		rows, err := h.Tables.QueryContext(h.T.Context(), query)
		check.OK(h.T, err)
		defer rows.Close()
		columns, err := rows.Columns()
		check.OK(h.T, err)
		values, pointers := make([]any, len(columns)), make([]any, len(columns))
		for i := range values {
			pointers[i] = &values[i]
		}
		for rows.Next() {
			check.OK(h.T, rows.Scan(pointers...))
			lines = append(lines, strings.TrimSpace(fmt.Sprintln(values...)))
		}
		check.OK(h.T, rows.Err())
		return lines
	}
	for _, table := range read(`SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT IN ('lease', 'given_ids')`) {
		query := "SELECT * FROM " + table
		switch table {
		case "plays", "watch_progress", "favorites", "playlists", "list_entries", "languages", "series_choices", "film_choices",
			"playback_settings", "app_settings", "events":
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
