package catalog_test

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// BenchmarkLargeFolder compares a change in a folder of 20,000 files with the same change in a folder of 200. Half of the files
// are films, and half are episodes of series with 20 each. PostgreSQL gets its first statistics only after the scan.
func BenchmarkLargeFolder(b *testing.B) {
	var limits ratioLimits
	for _, database := range []string{"sqlite", "postgres"} {
		for _, folder := range []string{"root", "channel"} {
			b.Run(database+"/"+folder, func(b *testing.B) {
				compareFolders(b, &limits, newFlatFolder(b, database, folder), newFlatFolder(b, database, folder))
			})
		}
	}
	if len(limits.missed) > 0 {
		b.Errorf("changes in a large folder were too slow:\n%s", strings.Join(limits.missed, "\n"))
	}
}

func compareFolders(b *testing.B, limits *ratioLimits, large, small *flatFolder) {
	const limit, rounds = 3, 15
	report := func(name string, took, baseline []float64) {
		median := func(all []float64) float64 { return slices.Sorted(slices.Values(all))[len(all)/2] }
		b.Run(name, func(b *testing.B) {
			for b.Loop() { // without the loop, this function would run several times
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(median(took), "p50-ms")
			limits.check(b, "x-small", median(took)/median(baseline), limit)
		})
	}
	small.scan(200)
	batches := large.scan(20_000)
	report("last batches of a scan", batches[len(batches)-10:], batches[:10])
	for _, c := range []struct {
		name    string
		measure func(f *flatFolder, round int) float64
	}{
		{"new film", func(f *flatFolder, i int) float64 { return f.timeNew(madeUpTitle(50_000+i) + " (2020).mkv") }},
		{"new episode", func(f *flatFolder, i int) float64 {
			return f.timeNew(fmt.Sprintf("%s S02E%02d.mkv", madeUpTitle(30_000+i%5), 1+i))
		}},
		{"rename", (*flatFolder).timeRename},
		{"first after a restart", (*flatFolder).timeAfterRestart},
	} {
		var took, baseline []float64
		for i := range rounds {
			took, baseline = append(took, c.measure(large, i)), append(baseline, c.measure(small, i))
		}
		report(c.name, took, baseline)
	}
}

// madeUpTitle returns another title for each number.
func madeUpTitle(n int) string {
	return "The K" +
		strings.NewReplacer("0", "al", "1", "en", "2", "ir", "3", "om", "4", "us", "5", "ab", "6", "ed", "7", "ig", "8", "ok", "9", "ut").Replace(fmt.Sprint(n))
}

// flatFolder is a library with all files in one folder. In that of a channel, only their posts have their titles.
type flatFolder struct {
	b            *testing.B
	url          string
	postgres     *sql.DB // nil for SQLite
	db           *catalog.DB
	user, folder int32
	files        []int32
}

func newFlatFolder(b *testing.B, database, folder string) *flatFolder {
	f := &flatFolder{b: b, url: catalogtest.SQLite(b, false).URL}
	if database == "postgres" {
		p := catalogtest.Postgres(b, true)
		f.url, f.postgres = p.URL, p.OpenRaw(b)
		for _, table := range []string{"files", "works", "work_keys", "file_ties"} {
			catalogtest.Exec(b, f.postgres, `ALTER TABLE `+table+` SET (autovacuum_enabled = false)`)
		}
	}
	f.open()
	b.Cleanup(func() { f.db.Close() })
	user, err := f.db.SaveUser(b.Context(), teleplay.Person{ID: 1})
	f.check(err)
	f.user = user.ID
	if folder == "channel" {
		d, err := f.db.AddFolder(b.Context(), f.user, "Cinema Club", 0)
		f.check(err)
		f.folder = d.ID
	}
	return f
}

func (f *flatFolder) check(err error) {
	if err != nil {
		f.b.Fatal(err)
	}
}

func (f *flatFolder) open() {
	var err error
	f.db, err = catalog.Open(f.b.Context(), catalog.Options{URL: f.url})
	f.check(err)
}

// timed returns how many ms a change takes together with its grouping, and with the steps that follow.
func (f *flatFolder) timed(change func(), then ...func()) float64 {
	began := time.Now()
	change()
	f.check(f.db.Regroup(f.b.Context()))
	for _, step := range then {
		step()
	}
	return float64(time.Since(began)) / 1e6
}

// add adds files in one transaction.
func (f *flatFolder) add(names ...string) {
	f.check(f.db.Write(f.b.Context(), "add files", func(t *store.Tx) (err error) {
		for _, name := range names {
			var u teleplay.Upload
			if f.folder != 0 {
				name, u.ReadsAs = "video.mkv", name
			}
			file := teleplay.File{
				User: f.user, Folder: f.folder, Message: int32(1 + len(f.files)), Name: name, Kind: teleplay.Video, Created: t.Now, Updated: t.Now,
			}
			if file.ID, err = t.NewID("files"); err == nil {
				_, err = t.InsertFile(file, u)
			}
			if err != nil {
				return err
			}
			f.files = append(f.files, file.ID)
		}
		return t.Announce(f.user, "file", "added", f.files[len(f.files)-len(names):]...)
	}))
}

// scan adds files in batches of 200, and returns the time of each.
func (f *flatFolder) scan(files int) (took []float64) {
	var names []string
	for i := range files / 2 {
		names = append(names, madeUpTitle(i)+" (2001).mkv", fmt.Sprintf("%s S01E%02d.mkv", madeUpTitle(30_000+i/20), 1+i%20))
	}
	for batch := range slices.Chunk(names, 200) {
		took = append(took, f.timed(func() { f.add(batch...) }, f.describe))
	}
	if f.postgres != nil {
		catalogtest.Exec(f.b, f.postgres, `ANALYZE`) // it would do that by itself within a minute
	}
	return took
}

// describe computes details until no work is due.
func (f *flatFolder) describe() {
	w := details.New(details.Options{Catalog: f.db.WorkDetails, ReadFile: func(context.Context, teleplay.File) ([]byte, error) { return nil, nil }})
	for worked := true; worked; {
		var err error
		worked, _, err = w.Step(f.b.Context())
		f.check(err)
	}
}

// list returns a step that lists the works, of which that of a file name must be the first.
func (f *flatFolder) list(order, name string) func() {
	return func() {
		page, err := f.db.WorkLists.List(f.b.Context(), f.user, works.Query{Sort: order})
		if f.check(err); !strings.HasPrefix(name, page.Works[0].Title+" ") {
			f.b.Fatalf("the first work is %q, want that of %q", page.Works[0].Title, name)
		}
	}
}

func (f *flatFolder) timeNew(name string) float64 {
	return f.timed(func() { f.add(name) }, f.describe, f.list("added", name))
}

func (f *flatFolder) timeRename(round int) float64 {
	name := fmt.Sprintf("Aster %d (2020).mkv", 99-round)
	return f.timed(func() {
		_, err := f.db.ChangeFile(f.b.Context(), f.user, f.files[round], teleplay.FileChange{Name: &name, WithSubtitles: true})
		f.check(err)
	}, f.describe, f.list("title", name))
}

// timeAfterRestart leaves out the list, because the first one reads all works, with or without a change.
func (f *flatFolder) timeAfterRestart(round int) float64 {
	f.check(f.db.Close())
	f.open()
	return f.timed(func() { f.add(madeUpTitle(60_000+round) + " (2020).mkv") }, f.describe)
}
