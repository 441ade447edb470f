package catalog_test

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

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
)

// oldSQLite copies testdata/old.db, a database of the old TelePlay, runs the SQL statements in
// changes on the copy, and returns the path of the copy.
func oldSQLite(t *testing.T, changes ...string) string {
	t.Helper()
	b, err := os.ReadFile("testdata/old.db")
	ok(t, err)
	path := filepath.Join(t.TempDir(), "old library.db")
	ok(t, os.WriteFile(path, b, 0o600))
	if len(changes) > 0 {
		db := must(sql.Open("sqlite", "file:"+path))(t)
		for _, c := range changes {
			execute(t, db, c)
		}
		ok(t, db.Close())
	}
	return path
}

// oldPostgres copies testdata/old.db, a database of the old TelePlay, to PostgreSQL. It returns the
// database's URL in the form that the old TelePlay used.
func oldPostgres(t *testing.T) string {
	t.Helper()
	schema, err := os.ReadFile("testdata/old.sql")
	ok(t, err)
	p := postgres(t, false)
	to, from := p.openRaw(t), openSQL(t, "sqlite", "file:testdata/old.db?mode=ro")
	execute(t, to, strings.ReplaceAll(string(schema), "DATETIME", "TIMESTAMP"))
	for _, table := range []string{"users", "folders", "files", "watch_progress"} {
		rows := must(from.Query("SELECT * FROM " + table))(t)
		columns := must(rows.Columns())(t)
		for rows.Next() {
			cells, into, params := make([]any, len(columns)), make([]any, len(columns)), make([]string, len(columns))
			for i := range cells {
				into[i], params[i] = &cells[i], fmt.Sprintf("$%d", i+1)
			}
			ok(t, rows.Scan(into...))
			if i := slices.Index(columns, "completed"); i >= 0 {
				cells[i] = fmt.Sprint(cells[i]) == "1" || cells[i] == true
			}
			must(to.Exec("INSERT INTO "+table+" VALUES ("+strings.Join(params, ", ")+")", cells...))(t)
		}
		ok(t, rows.Err())
		ok(t, rows.Close())
	}
	return strings.Replace(p.url, "postgres://", "postgresql+asyncpg://", 1)
}

// importLibrary imports a database of the old TelePlay. It returns the result and the reported
// lines about repaired and skipped rows.
func (tc *testCatalog) importLibrary(t *testing.T, old string) (catalog.ImportResult, []string) {
	t.Helper()
	from := must(catalog.OpenOldLibrary(t.Context(), old))(t)
	defer from.Close()
	var reported []string
	done := 0
	sum, err := tc.Import(t.Context(), from, time.Hour, func(line string) { reported = append(reported, line) }, func(n, all int) {
		if n <= done || n > all {
			t.Errorf("Import reported %d of %d files as done, after it had reported %d", n, all, done)
		}
		done = n
	})
	ok(t, err)
	return sum, reported
}

// contents returns one line for each folder and file of a user.
func (tc *testCatalog) contents(t *testing.T, telegram int64) (lines []string) {
	t.Helper()
	u := must(tc.UserByTelegram(t.Context(), telegram))(t)
	paths := map[int32]string{0: ""}
	var walk func(id int32)
	walk = func(id int32) {
		for _, f := range must(tc.Folders(t.Context(), u.ID, &id))(t) {
			paths[f.ID] = paths[id] + f.Name + "/"
			lines = append(lines, paths[f.ID]+" "+f.Created.Format(time.DateTime))
			walk(f.ID)
		}
	}
	walk(0)
	for _, f := range must(tc.Files(t.Context(), u.ID, teleplay.FileQuery{Asc: true, PerPage: 100}))(t).Files {
		line := fmt.Sprintf("%s%s %d %d %s %s %g %dx%d %s", paths[f.Folder], f.Name, f.Message, f.Size, f.MIME, f.Kind, f.Duration, f.Width, f.Height, f.Created.Format(time.DateTime))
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

func testImportSQLite(t *testing.T, tc *testCatalog) {
	old := oldSQLite(t)
	before := must(os.ReadFile(old))(t)
	testImport(t, tc, "sqlite+aiosqlite:///"+old)
	if !bytes.Equal(before, must(os.ReadFile(old))(t)) || len(must(os.ReadDir(filepath.Dir(old)))(t)) != 1 {
		t.Error("the import changed the old library's SQLite file or its directory, want that it changes nothing")
	}
}

func testImportPostgres(t *testing.T, tc *testCatalog) { testImport(t, tc, oldPostgres(t)) }

func testImport(t *testing.T, tc *testCatalog, old string) {
	ctx := t.Context()
	ada := must(tc.SaveUser(ctx, teleplay.Person{ID: 700000001, FirstName: "Ada L."}))(t)
	sum, reported := tc.importLibrary(t, old)
	equal(t, sum, catalog.ImportResult{
		Users: catalog.ImportCount{Added: 1, Known: 1}, Folders: catalog.ImportCount{Added: 4}, Files: catalog.ImportCount{Added: 11}, Progress: catalog.ImportCount{Added: 2}, Links: 3,
	})
	equal(t, reported, []string(nil))
	equal(t, tc.contents(t, 700000001), adaContents)
	equal(t, tc.contents(t, 700000002), []string{"Eve folder/ 2026-07-01 12:00:00", "Eve private.mp4 901 191121 video/mp4 video 5 640x360 2026-07-01 12:00:00"})
	if u := must(tc.User(ctx, ada.ID))(t); u.FirstName != "Ada L." {
		t.Errorf("the import renamed an existing user to %q", u.FirstName)
	}
	hash := sha256.Sum256([]byte("07fa0331df4d1da838cf2af0ca4661e2"))
	if l := must(tc.Link(ctx, hash[:]))(t); must(tc.File(ctx, ada.ID, l.File))(t).Name != "Harbour Lights.mp4" || l.Shared || !l.Expires.Equal(tc.clock.Now().Add(time.Hour)) {
		t.Errorf("the imported public link is %+v, want one to Harbour Lights.mp4 that expires in an hour", l)
	}
	if due := must(tc.ThumbsDue(ctx, 100))(t); len(due) != 7 {
		t.Errorf("after the import, the bot must download %d thumbnails, want 7", len(due))
	}
	if n := len(tc.eventsSince(t, ada.ID, 0)); n != 13 {
		t.Errorf("the import stored %d events, want one for each folder and file", n)
	}
	if _, storage, _ := tc.Newest(ctx); storage != 901 {
		t.Errorf("the newest message in the storage channel is %d, want 901", storage)
	}

	if strings.HasPrefix(tc.url, "postgres") {
		var rows int
		ok(t, tc.openRaw(t).QueryRow(`SELECT reltuples FROM pg_class WHERE relname = 'files'`).Scan(&rows))
		equal(t, rows, 11) // the import has updated PostgreSQL's statistics about the table files
	}

	// A second import does not undo what people have changed since the first import.
	files := must(tc.Files(ctx, ada.ID, teleplay.FileQuery{Asc: true, PerPage: 100}))(t).Files
	must(tc.ChangeFile(ctx, ada.ID, files[0].ID, teleplay.FileChange{Name: ptr("Lights.mp4")}))(t)
	must(tc.SaveProgress(ctx, ada.ID, files[0].ID, teleplay.ProgressUpdate{Position: 7}))(t)
	ok(t, tc.ForgetProgress(ctx, ada.ID, files[1].ID))
	ok(t, tc.PurgeFile(ctx, ada.ID, files[2].ID))
	ok(t, tc.TrashFile(ctx, ada.ID, files[6].ID))
	folders := must(tc.Folders(ctx, ada.ID, nil))(t)
	must(tc.ChangeFolder(ctx, ada.ID, folders[0].ID, teleplay.FolderChange{Name: ptr("Movies")}))(t)
	ok(t, tc.PurgeFolder(ctx, ada.ID, folders[1].ID, nil))
	changed, rev := tc.contents(t, 700000001), tc.rev(t, ada.ID)
	sum, reported = tc.importLibrary(t, old)
	equal(t, sum, catalog.ImportResult{Users: catalog.ImportCount{Known: 2}, Folders: catalog.ImportCount{Known: 4}, Files: catalog.ImportCount{Known: 11}, Progress: catalog.ImportCount{Known: 2}})
	equal(t, reported, []string(nil))
	equal(t, tc.contents(t, 700000001), changed)
	equal(t, tc.rev(t, ada.ID), rev)
}

// testImportRepairs checks that an import repairs invalid names and parent folders, leaves out
// invalid rows, and reports each of these rows. All other rows are imported.
func testImportRepairs(t *testing.T, tc *testCatalog) {
	folder := func(id, user int, parent, name string) string {
		return fmt.Sprintf(`INSERT INTO folders VALUES (%d, %d, %s, %s, '2026-07-01 12:00:00', 'some day')`, id, user, parent, name)
	}
	file := func(id int, user, folder, message, name, size string) string {
		return fmt.Sprintf(`INSERT INTO files VALUES (%d, %s, %s, 'x', 'x', %s, %s, %s, NULL, 'video', -5, NULL, 'wide', NULL, NULL, 'never', 'never')`, id, user, folder, message, name, size)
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
	sum, reported := tc.importLibrary(t, old)
	equal(t, sum, catalog.ImportResult{
		Users: catalog.ImportCount{Added: 2, Skipped: 1}, Folders: catalog.ImportCount{Added: 13, Skipped: 2}, Files: catalog.ImportCount{Added: 15, Skipped: 4}, Progress: catalog.ImportCount{Added: 3, Skipped: 3}, Links: 3,
	})
	slices.Sort(reported)
	long := strings.Repeat("ä", 127)
	equal(t, reported, []string{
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
	contents := strings.Join(tc.contents(t, 700000001), "\n")
	for _, f := range folders {
		if !strings.Contains("\n"+contents, "\n"+f+"/ ") {
			t.Errorf("folder %s is missing in\n%s", f, contents)
		}
	}
	if _, reported = tc.importLibrary(t, old); slices.ContainsFunc(reported, func(s string) bool { return strings.HasPrefix(s, "imported") }) {
		t.Errorf("the second import imported rows again: %q", reported)
	}
}

// testImportDeep checks that an import moves a folder to the root if the folder is inside more than
// 99 others.
func testImportDeep(t *testing.T, tc *testCatalog) {
	sum, reported := tc.importLibrary(t, oldSQLite(t, `WITH RECURSIVE n (value) AS (SELECT 1 UNION ALL SELECT value + 1 FROM n WHERE value < 150)
		INSERT INTO folders SELECT 1000 + value, 1, CASE WHEN value > 1 THEN 999 + value END, 'Deep ' || value, '2026-07-01 12:00:00', '2026-07-01 12:00:00' FROM n`))
	equal(t, sum.Folders.Added, 154)
	equal(t, reported, []string{`imported into the root folder: folder 1101 "Deep 101": a folder can be inside at most 99 other folders`})
}

// testImportContinues checks that an import that was interrupted can be started again and imports
// the rest.
func testImportContinues(t *testing.T, tc *testCatalog) {
	old := oldSQLite(t, `WITH RECURSIVE n (value) AS (SELECT 1 UNION ALL SELECT value + 1 FROM n WHERE value < 250)
		INSERT INTO files SELECT 1000 + value, 1, 3, 'x', 'x', 1000 + value, 'Part ' || value, 5, NULL, 'video', NULL, NULL, NULL, NULL, NULL, '2026-07-01 12:00:00', '2026-07-01 12:00:00' FROM n`)
	from := must(catalog.OpenOldLibrary(t.Context(), old))(t)
	defer from.Close()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	sum, err := tc.Import(ctx, from, time.Hour, func(string) {}, func(int, int) { cancel() })
	if !errors.Is(err, context.Canceled) || sum.Files.Added != 100 {
		t.Fatalf("the interrupted import returned %+v and error %v, want 100 added files and context.Canceled", sum, err)
	}
	again, _ := tc.importLibrary(t, old)
	equal(t, again.Files, catalog.ImportCount{Added: 161, Known: 100})
	equal(t, again.Folders, catalog.ImportCount{Known: 4})
}

// testImportKnownFiles: if a file of this library already has the same message in the storage
// channel as a file of the old library, the import does not change it. It only adds the playback
// position, if both files belong to the same user.
func testImportKnownFiles(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	ada := must(tc.SaveUser(ctx, teleplay.Person{ID: 700000001}))(t)
	var current [2]teleplay.File
	for i, user := range []int32{ada.ID, tc.b} {
		u := tc.upload(user, "Here.mp4")
		u.File.Message = int32(101 + i)
		current[i] = must(tc.AddFile(ctx, u))(t)
	}
	rev := tc.rev(t, ada.ID)
	sum, reported := tc.importLibrary(t, oldSQLite(t))
	equal(t, sum.Files, catalog.ImportCount{Added: 9, Known: 2})
	equal(t, sum.Progress, catalog.ImportCount{Added: 1, Skipped: 1})
	equal(t, reported, []string{"not imported: progress 2: its file belongs to another user"})
	got := must(tc.File(ctx, ada.ID, current[0].ID))(t)
	if got.Progress == nil || got.Progress.Position != 160 {
		t.Errorf("the playback position was not imported; the file has the progress %+v", got.Progress)
	}
	got.Progress = nil
	equal(t, got, current[0])
	equal(t, must(tc.File(ctx, tc.b, current[1].ID))(t), current[1])
	if !slices.Contains(tc.eventsSince(t, ada.ID, rev), teleplay.Event{Kind: "progress", Action: "changed", ID: current[0].ID}) {
		t.Error("the import added a playback position without an event for the user's devices, want an event")
	}
}

// testComplete checks that Complete stores the details that Telegram reports of an imported file,
// and that a second call changes nothing.
func testComplete(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	tc.importLibrary(t, oldSQLite(t))
	u := must(tc.UserByTelegram(ctx, 700000001))(t)
	f := must(tc.Files(ctx, u.ID, teleplay.FileQuery{Search: "Pilot.mkv"}))(t).Files[0]
	date := time.Date(2025, 2, 3, 4, 5, 6, 0, time.UTC)
	m := teleplay.Media{Document: 5, DC: 4, Size: 99, Duration: 3, Width: 4, Height: 5, Placeholder: []byte{1}, Thumb: true}
	for _, m := range []teleplay.Media{m, {Size: 7}} {
		got := must(tc.Complete(ctx, u.ID, f.ID, m, date.Add(time.Duration(99-m.Size)*time.Hour)))(t)
		equal(t, got, must(tc.File(ctx, u.ID, f.ID))(t))
		if !got.Date.Equal(date) || got.Size != 99 || got.Duration != 3 || got.Width != 4 || !bytes.Equal(got.Placeholder, []byte{1}) || got.Name != f.Name {
			t.Errorf("Complete returned %+v, want the details of the first call", got)
		}
	}
	if due := must(tc.ThumbsDue(ctx, 100))(t); !slices.ContainsFunc(due, func(d teleplay.File) bool { return d.ID == f.ID }) {
		t.Error("ThumbsDue left out a file whose details Complete has just stored, want that the file is listed, so that its thumbnail is fetched")
	}
	if _, err := tc.Complete(ctx, tc.a, f.ID, m, date); !errors.Is(err, teleplay.ErrNotFound) {
		t.Errorf("Complete for a file of another user returned error %v, want ErrNotFound", err)
	}
}

// TestOpenOldLibraryRefuses checks that the error of OpenOldLibrary explains why an address does
// not lead to a database of the old TelePlay.
func TestOpenOldLibraryRefuses(t *testing.T) {
	dir := t.TempDir()
	text, empty := filepath.Join(dir, "text"), filepath.Join(dir, "empty")
	ok(t, os.WriteFile(text, []byte(strings.Repeat("no database ", 1000)), 0o600))
	ok(t, os.WriteFile(empty, nil, 0o600))
	current := newTestCatalog(t, sqlite(t, true))
	ok(t, current.Close())
	currentPostgres := newTestCatalog(t, postgres(t, true))
	ok(t, currentPostgres.Close())
	for address, why := range map[string]string{
		filepath.Join(dir, "none"): "the file " + filepath.Join(dir, "none") + " does not exist", "sqlite:////none/none.db": "the file /none/none.db does not exist", dir: "is not a file",
		text: "not a database of the old TelePlay", empty: "not a database of the old TelePlay",
		current.url: "not a database of the old TelePlay", currentPostgres.url: "not a database of the old TelePlay", postgres(t, false).url: "not a database of the old TelePlay",
		"mysql://x/y": "the old library's address must be", "postgres://a:secret%@x/y": "the old library's URL cannot be read", "postgres://nobody@/none?host=" + dir: "failed to connect",
	} {
		old, err := catalog.OpenOldLibrary(t.Context(), address)
		if err == nil {
			old.Close()
			t.Errorf("OpenOldLibrary accepted %s, which is not a database of the old TelePlay", address)
		} else if s := err.Error(); !strings.Contains(s, why) || strings.Contains(s, "\n") || strings.Contains(s, "secret") {
			t.Errorf("OpenOldLibrary(%s) failed with %q, want a single line with %q and without the password", address, s, why)
		}
	}
	if len(must(os.ReadDir(dir))(t)) != 2 {
		t.Error("OpenOldLibrary created a file for an address that it refused, want that it creates none")
	}
}
