package catalog_test

import (
	"cmp"
	"flag"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

var millionFiles = flag.Int("million-files", 1_000_000, "number of files of the largest user in BenchmarkMillion; at least 100,000")

// BenchmarkMillion measures calls of the catalog, one at a time, with 1.5 million files of 20 users.
// One user has a million of them, in 5,000 folders. Each call runs in turn with the same call on a
// library of a hundredth of that size, and the ratio of their median times has a limit.
func BenchmarkMillion(b *testing.B) {
	for name, open := range map[string]func() catalogtest.Database{
		"sqlite":   func() catalogtest.Database { return catalogtest.SQLite(b, false) },
		"postgres": func() catalogtest.Database { return catalogtest.Postgres(b, true) },
	} {
		b.Run(name, func(b *testing.B) {
			compareLibraries(b, newBenchLibrary(b, open(), *millionFiles), newBenchLibrary(b, open(), 10_000))
		})
	}
}

// benchLibrary is a filled catalog with the calls that BenchmarkMillion measures.
type benchLibrary struct {
	db     *catalog.DB
	upload func() error
	calls  []benchCall
}

type benchCall struct {
	name  string
	limit float64 // for the time in the large library, divided by the time in the small one
	call  func() error
}

// searchLimit is the limit of all searches. They take a few ms, so a viewer notices only one that grows with the library: a hundredfold.
const searchLimit = 25

// ratioLimits collects missed limits. They are reported after all benchmarks, because a benchmark that fails prints no figures.
type ratioLimits struct{ missed []string }

// check prints a ratio of two times with its limit, and notes if the limit is missed.
func (l *ratioLimits) check(b *testing.B, unit string, ratio, limit float64) {
	b.ReportMetric(ratio, unit)
	b.ReportMetric(limit, unit+"-limit")
	if ratio > limit {
		l.missed = append(l.missed, fmt.Sprintf("%s: %.3g %s, the limit is %v", b.Name(), ratio, unit, limit))
	}
}

func compareLibraries(b *testing.B, large, small benchLibrary) {
	var limits ratioLimits
	for i, c := range large.calls {
		b.Run(c.name, func(b *testing.B) {
			first := timeCall(b, c.call) // the first calls have no limit, because they fill the caches
			timeCall(b, small.calls[i].call)
			runtime.GC() // filling the caches leaves much garbage
			var took, baseline []float64
			measure := func() {
				took, baseline = append(took, timeCall(b, c.call)), append(baseline, timeCall(b, small.calls[i].call))
			}
			for b.Loop() {
				measure()
			}
			for len(took) < 200 { // a percentile needs enough calls, especially if they are slow
				measure()
			}
			rounds := len(took)
			slices.Sort(took)
			slices.Sort(baseline)
			b.ReportMetric(0, "ns/op") // it would be the sum for both libraries
			b.ReportMetric(first, "first-ms")
			b.ReportMetric(took[rounds/2], "p50-ms")
			b.ReportMetric(took[rounds*99/100-1], "p99-ms")
			limits.check(b, "x-small", took[rounds/2]/baseline[rounds/2], c.limit)
		})
	}
	b.Run("backup", func(b *testing.B) { benchBackup(b, &limits, large, small) })
	if len(limits.missed) > 0 {
		b.Errorf("calls of the catalog were too slow:\n%s", strings.Join(limits.missed, "\n"))
	}
}

// timeCall returns how many ms a call takes.
func timeCall(b *testing.B, call func() error) float64 {
	began := time.Now()
	if err := call(); err != nil {
		b.Fatal(err)
	}
	return float64(time.Since(began)) / 1e6
}

// newBenchLibrary gives one user this many files, 200 in each folder, and 19 other users half as many together.
func newBenchLibrary(b *testing.B, p catalogtest.Database, files int) benchLibrary {
	ctx := b.Context()
	db, err := catalog.Open(ctx, catalog.Options{URL: p.URL})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { db.Close() })
	if err := db.Bind(ctx, 1, -1001234567890, nil); err != nil { // makes the recovery key that a backup needs
		b.Fatal(err)
	}
	var users []int32
	for i := range 20 {
		u, err := db.SaveUser(ctx, teleplay.Person{ID: int64(i + 1)})
		if err != nil {
			b.Fatal(err)
		}
		users = append(users, u.ID)
	}
	folders, others := files/200, files/2
	began, raw := time.Now(), p.OpenRaw(b)
	createIndexes := dropFileIndexes(b, p)
	catalogtest.FillLibrary(b, p, users[0], folders, 1, files, shuffled)
	for i, user := range users[1:] {
		catalogtest.FillLibrary(b, p, user, 0, files+1+i*others/19, files+(i+1)*others/19, shuffled)
	}
	if err := catalogtest.RefreshKeys(ctx, db); err != nil {
		b.Fatal(err)
	}
	createIndexes()
	catalogtest.Exec(b, raw, `DELETE FROM changed_folders`) // grouping so many files would take long; BenchmarkScreens measures works
	catalogtest.Exec(b, raw,
		`INSERT INTO watch_progress SELECT id, user_id, id, 5, 100, false, created_at, created_at, false FROM files WHERE channel_message_id % 200 = 0`)
	catalogtest.Exec(b, raw, catalogtest.AddMissingPlays)
	catalogtest.Exec(b, raw,
		`INSERT INTO bot_inbox (source_chat, source_message, random_id, channel_message_id, received_at) SELECT source_chat, source_message, id, channel_message_id, created_at FROM files`)
	catalogtest.Exec(b, raw, `UPDATE files SET document_id = document_id - 1 WHERE channel_message_id % 100 = 0`)
	catalogtest.Exec(b, raw, `INSERT INTO doubles SELECT user_id, document_id FROM files GROUP BY 1, 2 HAVING count(*) > 1`)
	if strings.HasPrefix(p.URL, "postgres:") {
		catalogtest.Exec(b, raw, `VACUUM ANALYZE`) // otherwise PostgreSQL updates its statistics only after about a minute
		catalogtest.Exec(b, raw, `CHECKPOINT`)     // otherwise it writes the test library to the disk during the measurements
	}
	syscall.Sync() // the kernel, too, would write the test library to the disk during the measurements
	b.Logf("%s: writing a library with %d files took %v", p.Label, files+others, time.Since(began).Round(time.Second))

	u, folder, parent := users[0], int32(1_000_000+folders), int32(1_000_000+folders/50)
	tenth, rare := files/10, (files+49_999)/50_000 // the numbers of files with a usual title and with the last one
	list := func(q teleplay.FileQuery, total int) func() error {
		return func() error {
			l, err := db.Files(ctx, u, q)
			if err == nil && (l.Total != total || len(l.Files) != min(total, 20)) {
				err = fmt.Errorf("the page has %d files and the whole list %d, want %d in the whole list", len(l.Files), l.Total, total)
			}
			return err
		}
	}
	var file int32
	if err := raw.QueryRow(`SELECT id FROM files WHERE channel_message_id = 1`).Scan(&file); err != nil {
		b.Fatal(err)
	}
	var episode int32
	for i, name := range []string{"The.Wire.S02E12.mkv", "The Wire - S03E01.mkv"} { // two episodes for a user who has no folders
		f, err := db.AddFile(ctx,
			teleplay.Upload{File: teleplay.File{User: users[1], Message: int32(4_000_000 + i), Name: name, Kind: teleplay.Video}, Chat: 3, Source: int32(i)})
		if err != nil {
			b.Fatal(err)
		}
		episode = cmp.Or(episode, f.ID)
	}
	if err := db.Regroup(ctx); err != nil {
		b.Fatal(err)
	}
	if strings.HasPrefix(p.URL, "postgres:") {
		catalogtest.Exec(b, raw, `ANALYZE files, works`) // the earlier statistics say that there is no work at all
	}
	message := int32(5_000_000)
	upload := func() error {
		message++
		_, err := db.AddFile(ctx,
			teleplay.Upload{File: teleplay.File{User: u, Folder: folder, Message: message, Name: "Neu.mkv", Kind: teleplay.Video}, Chat: 2, Source: message})
		return err
	}
	return benchLibrary{db, upload, []benchCall{
		{"newest", 2.8, list(teleplay.FileQuery{}, files)},
		{"folder", 1.4, list(teleplay.FileQuery{Folder: &folder}, 200)},
		{"folder-by-name", 1.4, list(teleplay.FileQuery{Folder: &folder, Sort: "name", Asc: true}, 200)},
		{"full-root-by-name", 1.5, func() error { // the call lists the first page of a root folder with about 26,000 files in the large library
			_, err := db.Files(ctx, users[1], teleplay.FileQuery{Folder: new(int32), Sort: "name", Asc: true})
			return err
		}},
		{"root-view", 2.6, func() error { _, err := db.FolderView(ctx, u, 0, teleplay.FolderQuery{}); return err }},
		{"folder-view", 1.5, func() error { _, err := db.FolderView(ctx, u, parent, teleplay.FolderQuery{}); return err }},
		{"videos", 1.4, list(teleplay.FileQuery{Kind: teleplay.Video}, files)},
		{"videos-by-name", 1.4, list(teleplay.FileQuery{Kind: teleplay.Video, Sort: "name", Asc: true}, files)},
		{"videos-by-size", 1.4, list(teleplay.FileQuery{Kind: teleplay.Video, Sort: "size"}, files)},
		{"videos-by-duration", 1.4, list(teleplay.FileQuery{Kind: teleplay.Video, Sort: "duration"}, files)},
		{"usage", 1.4, func() error { _, err := db.Usage(ctx, u); return err }},
		{"continue", 1.9, func() error {
			l, err := db.Files(ctx, u, teleplay.FileQuery{Marks: teleplay.Marks{Watched: new(false)}, Sort: "watched_at", PerPage: 100, WithoutTotal: true})
			if err == nil && len(l.Files) != 100 {
				err = fmt.Errorf("the page has %d files, want 100", len(l.Files))
			}
			return err
		}},
		{"search-1-letter-0-hits", searchLimit, list(teleplay.FileQuery{Search: "ж"}, 0)},
		{"search-1-letter-20-hits", searchLimit, list(teleplay.FileQuery{Search: "თ"}, rare)},
		{"search-1-letter-100000-hits", searchLimit, list(teleplay.FileQuery{Search: "к"}, tenth)},
		{"search-3-letters-0-hits", searchLimit, list(teleplay.FileQuery{Search: "qxz"}, 0)},
		{"search-3-letters-20-hits", searchLimit, list(teleplay.FileQuery{Search: "თბი"}, rare)},
		{"search-3-letters-100000-hits", searchLimit, list(teleplay.FileQuery{Search: "Øst"}, tenth)},
		{"search-8-letters-0-hits", searchLimit, list(teleplay.FileQuery{Search: "einhorns"}, 0)},
		{"search-8-letters-20-hits", searchLimit, list(teleplay.FileQuery{Search: "თბილისის"}, rare)},
		{"search-8-letters-100000-hits", searchLimit, list(teleplay.FileQuery{Search: "ØSTERBRO"}, tenth)},
		{"search-1-letter-all-hits", searchLimit, list(teleplay.FileQuery{Search: "e"}, files)},
		{"search-by-name-all-hits", searchLimit, list(teleplay.FileQuery{Search: "e", Sort: "name", Asc: true}, files)},
		{"search-2-digits", searchLimit, func() error { _, err := db.Files(ctx, u, teleplay.FileQuery{Search: "11"}); return err }},
		{"search-2-words-0-hits", searchLimit, list(teleplay.FileQuery{Search: "berlin wire"}, 0)},
		{"search-4-words-100000-hits", searchLimit, list(teleplay.FileQuery{Search: "rings lord two towers"}, tenth)},
		{"search-name-and-folder", searchLimit, list(teleplay.FileQuery{Search: "folder amelie"}, tenth)},
		{"search-videos-100000-hits", searchLimit, list(teleplay.FileQuery{Search: "wire", Kind: teleplay.Video}, tenth)},
		{"search-in-folder", searchLimit, list(teleplay.FileQuery{Search: "osterbro", Folder: &folder}, 200)},
		{"search-by-name-100000-hits", searchLimit, list(teleplay.FileQuery{Search: "wire", Sort: "name", Asc: true}, tenth)},
		{"search-by-size-100000-hits", searchLimit, list(teleplay.FileQuery{Search: "wire", Sort: "size"}, tenth)},
		{"search-by-watched-100000-hits", searchLimit, list(teleplay.FileQuery{Search: "wire", Sort: "watched_at"}, tenth)},
		{"search-folders", searchLimit, func() error {
			found, err := db.FindFolders(ctx, u, "folder 12", 20)
			if err == nil && len(found) != rare {
				err = fmt.Errorf("found %d folders, want %d", len(found), rare)
			}
			return err
		}},
		{"revision", 1.4, func() error { _, err := db.Revision(ctx, u); return err }},
		{"duplicates", 3.2, func() error {
			groups, err := db.Duplicates(ctx, u, 1, 20)
			if err == nil && len(groups) != 20 {
				err = fmt.Errorf("got %d groups of duplicates, want 20", len(groups))
			}
			return err
		}},
		{"next", 1.4, func() error {
			next, err := db.Next(ctx, users[1], episode)
			if err == nil && (next == nil || next.Name != "The Wire - S03E01.mkv") {
				err = fmt.Errorf("got %+v as the next episode, want The Wire - S03E01.mkv", next)
			}
			return err
		}},
		{"next-up", 2.5, func() error { _, err := db.NextUp(ctx, u, 20); return err }}, // the user has 5,000 plays instead of 50
		{"playlist", 4.1, func() error { // the call reads a playlist of 500 videos from five of the user's folders
			_, files, err := db.Playlist(ctx, u, 0, true, 500)
			if err == nil && len(files) != 500 {
				err = fmt.Errorf("the playlist has %d files, want 500", len(files))
			}
			return err
		}},
		{"file", 1.4, func() error { db.SignalChange(); _, err := db.File(ctx, u, file); return err }},
		{"upload", 1.5, upload},
		{"upload-and-search", searchLimit, func() error {
			err := upload()
			if err == nil {
				_, err = db.Files(ctx, u, teleplay.FileQuery{Search: "neu.mkv"})
			}
			return err
		}},
		{"progress", 1.4, func() error {
			_, err := db.SaveProgress(ctx, u, file, teleplay.ProgressUpdate{Position: 5})
			return err
		}},
	}}
}

// dropFileIndexes removes the indexes of the table of files that enforce nothing, and returns a function
// that creates them again. That saves most of the time.
func dropFileIndexes(b *testing.B, p catalogtest.Database) (create func()) {
	raw, query := p.OpenRaw(b), `SELECT name, sql FROM sqlite_master WHERE tbl_name = 'files' AND sql LIKE 'CREATE INDEX%'`
	if strings.HasPrefix(p.URL, "postgres:") {
		query = `SELECT indexname, indexdef FROM pg_indexes WHERE tablename = 'files' AND indexdef LIKE 'CREATE INDEX%'`
	}
	rows, err := raw.Query(query)
	if err != nil {
		b.Fatal(err)
	}
	defer rows.Close()
	definitions := map[string]string{}
	for rows.Next() {
		var name, definition string
		if err := rows.Scan(&name, &definition); err != nil {
			b.Fatal(err)
		}
		definitions[name] = definition
	}
	delete(definitions, "files_shelf") // the triggers of the table need this index
	for name := range definitions {
		catalogtest.Exec(b, raw, `DROP INDEX `+name)
	}
	return func() {
		for _, definition := range definitions {
			catalogtest.Exec(b, raw, definition)
		}
	}
}

// shuffled is a value for the parameter order of FillLibrary. It gives the files ids in a seemingly
// random order; the value 1 gives them ascending ids.
const shuffled = 611_953
