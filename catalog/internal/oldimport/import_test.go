package oldimport_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// oldSQLite copies testdata/old.db, a database of the old TelePlay, runs the SQL statements in
// changes on the copy, and returns the path of the copy.
func oldSQLite(t *testing.T, changes ...string) string {
	t.Helper()
	b, err := os.ReadFile("testdata/old.db")
	check.OK(t, err)
	path := filepath.Join(t.TempDir(), "old library.db")
	check.OK(t, os.WriteFile(path, b, 0o600))
	if len(changes) > 0 {
		db := check.Must(sql.Open("sqlite", "file:"+path))(t)
		for _, c := range changes {
			catalogtest.Exec(t, db, c)
		}
		check.OK(t, db.Close())
	}
	return path
}

// oldPostgres copies testdata/old.db, a database of the old TelePlay, to PostgreSQL. It returns the
// database's URL in the form that the old TelePlay used.
func oldPostgres(t *testing.T) string {
	t.Helper()
	schema, err := os.ReadFile("testdata/old.sql")
	check.OK(t, err)
	p := catalogtest.Postgres(t, false)
	to, from := p.OpenRaw(t), catalogtest.OpenSQL(t, "sqlite", "file:testdata/old.db?mode=ro")
	catalogtest.Exec(t, to, strings.ReplaceAll(string(schema), "DATETIME", "TIMESTAMP"))
	for _, table := range []string{"users", "folders", "files", "watch_progress"} {
		rows := check.Must(from.Query("SELECT * FROM " + table))(t)
		columns := check.Must(rows.Columns())(t)
		for rows.Next() {
			cells, into, params := make([]any, len(columns)), make([]any, len(columns)), make([]string, len(columns))
			for i := range cells {
				into[i], params[i] = &cells[i], fmt.Sprintf("$%d", i+1)
			}
			check.OK(t, rows.Scan(into...))
			if i := slices.Index(columns, "completed"); i >= 0 {
				cells[i] = fmt.Sprint(cells[i]) == "1" || cells[i] == true
			}
			check.Must(to.Exec("INSERT INTO "+table+" VALUES ("+strings.Join(params, ", ")+")", cells...))(t)
		}
		check.OK(t, rows.Err())
		check.OK(t, rows.Close())
	}
	return strings.Replace(p.URL, "postgres://", "postgresql+asyncpg://", 1)
}

// importLibrary imports a database of the old TelePlay. It returns the result and the reported
// lines about repaired and skipped rows.
func importLibrary(t *testing.T, tc *catalogtest.Catalog, old string) (catalog.ImportResult, []string) {
	t.Helper()
	from := check.Must(catalog.OpenOldLibrary(t.Context(), old))(t)
	defer from.Close()
	var reported []string
	done := 0
	sum, err := tc.Import(t.Context(), from, time.Hour, func(line string) { reported = append(reported, line) }, func(n, all int) {
		if n <= done || n > all {
			t.Errorf("Import reported %d of %d files as done, after it had reported %d", n, all, done)
		}
		done = n
	})
	check.OK(t, err)
	return sum, reported
}

// contents returns one line for each folder and file of a user.
func contents(t *testing.T, tc *catalogtest.Catalog, telegram int64) (lines []string) {
	t.Helper()
	u := check.Must(tc.UserByTelegram(t.Context(), telegram))(t)
	paths := map[int32]string{0: ""}
	var walk func(id int32)
	walk = func(id int32) {
		for _, f := range check.Must(tc.Folders(t.Context(), u.ID, &id))(t) {
			paths[f.ID] = paths[id] + f.Name + "/"
			lines = append(lines, paths[f.ID]+" "+f.Created.Format(time.DateTime))
			walk(f.ID)
		}
	}
	walk(0)
	for _, f := range check.Must(tc.Files(t.Context(), u.ID, teleplay.FileQuery{Asc: true, PerPage: 100}))(t).Files {
		line := fmt.Sprintf("%s%s %d %d %s %s %g %dx%d %s",
			paths[f.Folder], f.Name, f.Message, f.Size, f.MIME, f.Kind, f.Duration, f.Width, f.Height, f.Created.Format(time.DateTime))
		if f.Progress != nil {
			line += fmt.Sprintf(" at %g of %g %v", f.Progress.Position, f.Progress.Duration, f.Progress.Updated.Format(time.DateTime))
		}
		if !f.Date.IsZero() {
			t.Errorf("the imported file %s has a message date, which the old library does not contain", f.Name)
		}
		lines = append(lines, line)
	}
	return lines
}

var adaContents = []string{
	"Films/ 2026-07-01 12:00:00",
	"Films/Series/ 2026-07-01 12:01:00",
	"Films/Series/Season 1/ 2026-07-01 12:02:00",
	"Harbour Lights.mp4 101 7460616 video/mp4 video 400 640x360 2026-07-01 13:00:00 at 160 of 400 2026-11-25 02:51:54",
	"Tail Index.mp4 102 4897742 video/mp4 video 40 640x360 2026-07-01 14:00:00 at 0 of 0 2026-11-25 02:51:44",
	"Films/Short Clip.webm 103 644046 video/webm video 10 640x360 2026-07-01 15:00:00",
	"Films/Series/Season 1/Kite.S01E01.Pilot.mkv 104 2448917 video/x-matroska video 0 0x0 2026-07-01 16:00:00",
	"Films/Series/Season 1/Kite.S01E02.Wind.mp4 105 2460498 video/mp4 video 20 640x360 2026-07-01 17:00:00",
	"Films/Series/Season 1/Kite.S01E01.Pilot.srt 106 51 application/x-subrip document 0 0x0 2026-07-01 18:00:00",
	"Evening Song.mp3 107 481115 audio/mpeg audio 30 0x0 2026-07-01 19:00:00",
	"Films/Morning Song.flac 108 104057 audio/flac audio 8 0x0 2026-07-01 20:00:00",
	"Pier at Dusk.jpg 109 44923 image/jpeg image 0 0x0 2026-07-01 21:00:00",
	"Größe 100%_ja & nein.mp4 112 191148 video/mp4 video 5 640x360 2026-07-02 00:00:00",
}

func TestImportSQLite(t *testing.T) { catalogtest.Run(t, testImportSQLite) }

func testImportSQLite(t *testing.T, tc *catalogtest.Catalog) {
	old := oldSQLite(t)
	before := check.Must(os.ReadFile(old))(t)
	testImport(t, tc, "sqlite+aiosqlite:///"+old)
	if !bytes.Equal(before, check.Must(os.ReadFile(old))(t)) || len(check.Must(os.ReadDir(filepath.Dir(old)))(t)) != 1 {
		t.Error("the import changed the old library's SQLite file or its directory, want that it changes nothing")
	}
}

func TestImportPostgres(t *testing.T) { catalogtest.Run(t, testImportPostgres) }

func testImportPostgres(t *testing.T, tc *catalogtest.Catalog) { testImport(t, tc, oldPostgres(t)) }

func testImport(t *testing.T, tc *catalogtest.Catalog, old string) {
	ctx := t.Context()
	ada := check.Must(tc.SaveUser(ctx, teleplay.Person{ID: 700000001, FirstName: "Ada L."}))(t)
	sum, reported := importLibrary(t, tc, old)
	check.Equal(t, sum, catalog.ImportResult{
		Users: catalog.ImportCount{Added: 1, Known: 1}, Folders: catalog.ImportCount{Added: 4},
		Files: catalog.ImportCount{Added: 11}, Progress: catalog.ImportCount{Added: 2}, Links: 3,
	})
	check.Equal(t, reported, []string(nil))
	check.Equal(t, contents(t, tc, 700000001), adaContents)
	check.Equal(t, contents(t, tc, 700000002),
		[]string{"Eve folder/ 2026-07-01 12:00:00", "Eve private.mp4 901 191121 video/mp4 video 5 640x360 2026-07-01 12:00:00"})
	if u := check.Must(tc.User(ctx, ada.ID))(t); u.FirstName != "Ada L." {
		t.Errorf("the import renamed an existing user to %q", u.FirstName)
	}
	hash := sha256.Sum256([]byte("07fa0331df4d1da838cf2af0ca4661e2"))
	if l := check.Must(tc.Link(ctx, hash[:]))(t); check.Must(tc.File(ctx, ada.ID, l.File))(t).Name != "Harbour Lights.mp4" ||
		l.Shared || !l.Expires.Equal(tc.Clock.Now().Add(time.Hour)) {
		t.Errorf("the imported public link is %+v, want one to Harbour Lights.mp4 that expires in an hour", l)
	}
	if due := tc.ThumbsDue(t); len(due) != 7 {
		t.Errorf("after the import, the bot must download %d thumbnails, want 7", len(due))
	}
	if n := len(tc.EventsSince(t, ada.ID, 0)); n != 13 {
		t.Errorf("the import stored %d events, want one for each folder and file", n)
	}
	if _, storage, _ := tc.Newest(ctx); storage != 901 {
		t.Errorf("the newest message in the storage channel is %d, want 901", storage)
	}

	if strings.HasPrefix(tc.URL, "postgres") {
		var rows int
		check.OK(t, tc.OpenRaw(t).QueryRow(`SELECT reltuples FROM pg_class WHERE relname = 'files'`).Scan(&rows))
		check.Equal(t, rows, 11) // the import has updated PostgreSQL's statistics about the table files
	}

	// A second import does not undo what people have changed since the first import.
	files := check.Must(tc.Files(ctx, ada.ID, teleplay.FileQuery{Asc: true, PerPage: 100}))(t).Files
	check.Must(tc.ChangeFile(ctx, ada.ID, files[0].ID, teleplay.FileChange{Name: new("Lights.mp4")}))(t)
	check.Must(tc.SaveProgress(ctx, ada.ID, files[0].ID, teleplay.ProgressUpdate{Position: 7}))(t)
	check.OK(t, tc.ForgetProgress(ctx, ada.ID, files[1].ID))
	check.OK(t, tc.PurgeFile(ctx, ada.ID, files[2].ID))
	check.OK(t, tc.TrashFile(ctx, ada.ID, files[6].ID))
	folders := check.Must(tc.Folders(ctx, ada.ID, nil))(t)
	check.Must(tc.ChangeFolder(ctx, ada.ID, folders[0].ID, teleplay.FolderChange{Name: new("Movies")}))(t)
	check.OK(t, tc.PurgeFolder(ctx, ada.ID, folders[1].ID, nil))
	changed, rev := contents(t, tc, 700000001), tc.RevOf(t, ada.ID)
	sum, reported = importLibrary(t, tc, old)
	check.Equal(t, sum, catalog.ImportResult{Users: catalog.ImportCount{Known: 2}, Folders: catalog.ImportCount{Known: 4},
		Files: catalog.ImportCount{Known: 11}, Progress: catalog.ImportCount{Known: 2}})
	check.Equal(t, reported, []string(nil))
	check.Equal(t, contents(t, tc, 700000001), changed)
	check.Equal(t, tc.RevOf(t, ada.ID), rev)
}

// TestImportRepairs checks that an import repairs invalid names and parent folders, leaves out
// invalid rows, and reports each of these rows. All other rows are imported.
func TestImportRepairs(t *testing.T) { catalogtest.Run(t, testImportRepairs) }

func testImportRepairs(t *testing.T, tc *catalogtest.Catalog) {
	folder := func(id, user int, parent, name string) string {
		return fmt.Sprintf(`INSERT INTO folders VALUES (%d, %d, %s, %s, '2026-07-01 12:00:00', 'some day')`, id, user, parent, name)
	}
	file := func(id int, user, folder, message, name, size string) string {
		return fmt.Sprintf(`INSERT INTO files VALUES (%d, %s, %s, 'x', 'x', %s, %s, %s, NULL, 'video', -5, NULL, 'wide', NULL, NULL, 'never', 'never')`,
			id, user, folder, message, name, size)
	}
	old := oldSQLite(t,
		`INSERT INTO users VALUES (3, 'nobody', NULL, 'Mallory', NULL, 1, 'x', 'x')`,
		folder(10, 1, "NULL", "'FILMS'"), folder(11, 1, "NULL", "'  '"), folder(12, 1, "77", "'Orphan'"), folder(13, 1, "4", "'In Eve''s'"),
		folder(14, 1, "16", "'Ring a'"), folder(15, 1, "14", "'Ring b'"), folder(16, 1, "15", "'Ring c'"), folder(17, 1, "17", "'Own'"),
		folder(18, 3, "NULL", "'Mallory''s'"), folder(19, 1, "10", "'"+strings.Repeat("ä", 200)+"'"), folder(20, 1, "'x'", "'Odd'"),
		file(30, "1", "NULL", "301", "''", "5"), file(31, "1", "4", "302", "'b'||char(10)||'c.mp4'", "5"), file(32, "1", "10", "303", "'Fine.mp4'", "5"),
		file(33, "1", "NULL", "304", "'Less.mp4'", "-1"), file(34, "1", "NULL", "101", "'Twice.mp4'", "5"), file(35, "3", "NULL", "305", "'Whose.mp4'", "5"),
		file(36, "1", "NULL", "'here'", "'Where.mp4'", "5"), file(37, "1", "20", "306", "'In odd.mp4'", "5"),
		`INSERT INTO watch_progress VALUES (40, 1, 13, 5, 5, 1, 'x'), (41, 1, 99, 5, 5, 1, 'x'), (42, 1, 32, -7, 5, 1, 'x'), (43, 1, 30, 4.5, 5, 1, 'x')`,
	)
	sum, reported := importLibrary(t, tc, old)
	check.Equal(t, sum, catalog.ImportResult{
		Users: catalog.ImportCount{Added: 2, Skipped: 1}, Folders: catalog.ImportCount{Added: 13, Skipped: 2},
		Files: catalog.ImportCount{Added: 15, Skipped: 4}, Progress: catalog.ImportCount{Added: 3, Skipped: 3}, Links: 3,
	})
	slices.Sort(reported)
	long := strings.Repeat("ä", 127)
	check.Equal(t, reported, []string{
		`imported into the root folder: file 31 "b\nc.mp4": its parent folder does not exist`,
		`imported into the root folder: file 37 "In odd.mp4": its parent folder does not exist`,
		`imported into the root folder: folder 12 "Orphan": its parent folder does not exist`,
		`imported into the root folder: folder 13 "In Eve's": its parent folder does not exist`,
		`imported into the root folder: folder 15 "Ring b": the folder was inside itself`,
		`imported into the root folder: folder 17 "Own": the folder was inside itself`,
		`imported under another name: file 30 "" is now "file"`,
		`imported under another name: file 31 "b\nc.mp4" is now "b c.mp4"`,
		`imported under another name: folder 10 "FILMS" is now "FILMS (2)"`,
		`imported under another name: folder 11 "  " is now "folder"`,
		`imported under another name: folder 19 "` + strings.Repeat("ä", 80) + `…" is now "` + long + `"`,
		`not imported: file 33 "Less.mp4": the column file_size has the invalid value -1`,
		`not imported: file 34 "Twice.mp4": file 1 of the old library already uses message 101 of the storage channel`,
		`not imported: file 35 "Whose.mp4": its owner does not exist`,
		`not imported: file 36 "Where.mp4": the column channel_message_id has the invalid value here`,
		`not imported: folder 18 "Mallory's": its owner does not exist`,
		`not imported: folder 20 "Odd": the column parent_id has the invalid value x`,
		`not imported: progress 40: its file belongs to another user`,
		`not imported: progress 41: its file does not exist`,
		`not imported: progress 42: the column position has the invalid value -7`,
		`not imported: user 3 "Mallory": the column telegram_id has the invalid value nobody`,
	})
	folders := []string{"folder", "FILMS (2)", "FILMS (2)/" + long, "Orphan", "In Eve's", "Ring b", "Ring b/Ring c", "Ring b/Ring c/Ring a", "Own"}
	contents := strings.Join(contents(t, tc, 700000001), "\n")
	for _, f := range folders {
		if !strings.Contains("\n"+contents, "\n"+f+"/ ") {
			t.Errorf("folder %s is missing in\n%s", f, contents)
		}
	}
	if _, reported = importLibrary(t, tc, old); slices.ContainsFunc(reported, func(s string) bool { return strings.HasPrefix(s, "imported") }) {
		t.Errorf("the second import imported rows again: %q", reported)
	}
}

// TestImportDeep checks that an import moves a folder to the root if the folder is inside more than
// 99 others.
func TestImportDeep(t *testing.T) { catalogtest.Run(t, testImportDeep) }

func testImportDeep(t *testing.T, tc *catalogtest.Catalog) {
	sum, reported := importLibrary(t, tc, oldSQLite(t, `WITH RECURSIVE n (value) AS (SELECT 1 UNION ALL SELECT value + 1 FROM n WHERE value < 150)
		INSERT INTO folders SELECT 1000 + value, 1, CASE WHEN value > 1 THEN 999 + value END, 'Deep ' || value, '2026-07-01 12:00:00', '2026-07-01 12:00:00' FROM n`))
	check.Equal(t, sum.Folders.Added, 154)
	check.Equal(t, reported, []string{`imported into the root folder: folder 1101 "Deep 101": a folder can be inside at most 99 other folders`})
}

// TestImportContinues checks that an import that was interrupted can be started again and imports
// the rest.
func TestImportContinues(t *testing.T) { catalogtest.Run(t, testImportContinues) }

func testImportContinues(t *testing.T, tc *catalogtest.Catalog) {
	old := oldSQLite(t, `WITH RECURSIVE n (value) AS (SELECT 1 UNION ALL SELECT value + 1 FROM n WHERE value < 250)
		INSERT INTO files SELECT 1000 + value, 1, 3, 'x', 'x', 1000 + value, 'Part ' || value, 5, NULL, 'video', NULL, NULL, NULL, NULL, NULL, '2026-07-01 12:00:00', '2026-07-01 12:00:00' FROM n`)
	from := check.Must(catalog.OpenOldLibrary(t.Context(), old))(t)
	defer from.Close()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	sum, err := tc.Import(ctx, from, time.Hour, func(string) {}, func(int, int) { cancel() })
	if !errors.Is(err, context.Canceled) || sum.Files.Added != 100 {
		t.Fatalf("the interrupted import returned %+v and error %v, want 100 added files and context.Canceled", sum, err)
	}
	again, _ := importLibrary(t, tc, old)
	check.Equal(t, again.Files, catalog.ImportCount{Added: 161, Known: 100})
	check.Equal(t, again.Folders, catalog.ImportCount{Known: 4})
}

// TestImportKnownFiles: if a file of this library already has the same message in the storage
// channel as a file of the old library, the import does not change it. It only adds the playback
// position, if both files belong to the same user.
func TestImportKnownFiles(t *testing.T) { catalogtest.Run(t, testImportKnownFiles) }

func testImportKnownFiles(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	ada := check.Must(tc.SaveUser(ctx, teleplay.Person{ID: 700000001}))(t)
	var current [2]teleplay.File
	for i, user := range []int32{ada.ID, tc.B} {
		u := tc.NextUpload(user, "Here.mp4")
		u.File.Message = int32(101 + i)
		current[i] = check.Must(tc.AddFile(ctx, u))(t)
	}
	rev := tc.RevOf(t, ada.ID)
	sum, reported := importLibrary(t, tc, oldSQLite(t))
	check.Equal(t, sum.Files, catalog.ImportCount{Added: 9, Known: 2})
	check.Equal(t, sum.Progress, catalog.ImportCount{Added: 1, Skipped: 1})
	check.Equal(t, reported, []string{"not imported: progress 2: its file belongs to another user"})
	got := check.Must(tc.File(ctx, ada.ID, current[0].ID))(t)
	if got.Progress == nil || got.Progress.Position != 160 {
		t.Errorf("the playback position was not imported; the file has the progress %+v", got.Progress)
	}
	got.Progress = nil
	check.Equal(t, got, current[0])
	check.Equal(t, check.Must(tc.File(ctx, tc.B, current[1].ID))(t), current[1])
	if !slices.Contains(tc.EventsSince(t, ada.ID, rev), teleplay.Event{Kind: "progress", Action: "changed", ID: current[0].ID}) {
		t.Error("the import added a playback position without an event for the user's devices, want an event")
	}
}

// TestComplete checks that Complete stores the details that Telegram reports of an imported file,
// and that a second call changes nothing.
func TestComplete(t *testing.T) { catalogtest.Run(t, testComplete) }

func testComplete(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	importLibrary(t, tc, oldSQLite(t))
	u := check.Must(tc.UserByTelegram(ctx, 700000001))(t)
	f := check.Must(tc.Files(ctx, u.ID, teleplay.FileQuery{Search: "Pilot.mkv"}))(t).Files[0]
	date := time.Date(2025, 2, 3, 4, 5, 6, 0, time.UTC)
	m := teleplay.Media{Document: 5, DC: 4, Size: 99, Duration: 3, Width: 4, Height: 5, Placeholder: []byte{1}, Thumb: true}
	for _, m := range []teleplay.Media{m, {Size: 7}} {
		got := check.Must(tc.Complete(ctx, u.ID, f.ID, m, date.Add(time.Duration(99-m.Size)*time.Hour)))(t)
		check.Equal(t, got, check.Must(tc.File(ctx, u.ID, f.ID))(t))
		if !got.Date.Equal(date) || got.Size != 99 || got.Duration != 3 || got.Width != 4 || !bytes.Equal(got.Placeholder, []byte{1}) || got.Name != f.Name {
			t.Errorf("Complete returned %+v, want the details of the first call", got)
		}
	}
	if due := tc.ThumbsDue(t); !slices.ContainsFunc(due, func(d teleplay.File) bool { return d.ID == f.ID }) {
		t.Error("ThumbsDue left out a file whose details Complete has just stored, want that the file is listed, so that its thumbnail is fetched")
	}
	if _, err := tc.Complete(ctx, tc.A, f.ID, m, date); !errors.Is(err, teleplay.ErrNotFound) {
		t.Errorf("Complete for a file of another user returned error %v, want ErrNotFound", err)
	}
}

// TestOpenOldLibraryRefuses checks that the error of OpenOldLibrary explains why an address does
// not lead to a database of the old TelePlay.
func TestOpenOldLibraryRefuses(t *testing.T) {
	dir := t.TempDir()
	text, empty := filepath.Join(dir, "text"), filepath.Join(dir, "empty")
	check.OK(t, os.WriteFile(text, []byte(strings.Repeat("no database ", 1000)), 0o600))
	check.OK(t, os.WriteFile(empty, nil, 0o600))
	current := catalogtest.New(t, catalogtest.SQLite(t, true))
	check.OK(t, current.Close())
	currentPostgres := catalogtest.New(t, catalogtest.Postgres(t, true))
	check.OK(t, currentPostgres.Close())
	for address, why := range map[string]string{
		filepath.Join(dir, "none"): "the file " + filepath.Join(dir, "none") + " does not exist",
		"sqlite:////none/none.db":  "the file /none/none.db does not exist", dir: "is not a file",
		text: "not a database of the old TelePlay", empty: "not a database of the old TelePlay",
		current.URL: "not a database of the old TelePlay", currentPostgres.URL: "not a database of the old TelePlay",
		catalogtest.Postgres(t, false).URL: "not a database of the old TelePlay",
		"mysql://x/y":                      "the old library's address must be", "postgres://a:secret%@x/y": "the old library's URL cannot be read",
		"postgres://nobody@/none?host=" + dir: "failed to connect",
	} {
		old, err := catalog.OpenOldLibrary(t.Context(), address)
		if err == nil {
			old.Close()
			t.Errorf("OpenOldLibrary accepted %s, which is not a database of the old TelePlay", address)
		} else if s := err.Error(); !strings.Contains(s, why) || strings.Contains(s, "\n") || strings.Contains(s, "secret") {
			t.Errorf("OpenOldLibrary(%s) failed with %q, want a single line with %q and without the password", address, s, why)
		}
	}
	if len(check.Must(os.ReadDir(dir))(t)) != 2 {
		t.Error("OpenOldLibrary created a file for an address that it refused, want that it creates none")
	}
}
