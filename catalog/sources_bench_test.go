package catalog_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// BenchmarkSources checks 500 files in 500 folders, half of which are new. It compares a library of 100,000
// files with one of 1,000 files in the same folders. Each file has a source.
func BenchmarkSources(b *testing.B) {
	for name, open := range map[string]func() catalogtest.Database{
		"sqlite":   func() catalogtest.Database { return catalogtest.SQLite(b, false) },
		"postgres": func() catalogtest.Database { return catalogtest.Postgres(b, true) },
	} {
		b.Run(name, func(b *testing.B) {
			large, small := newCheck(b, open(), 100_000), newCheck(b, open(), 1000)
			var inLarge, inSmall float64
			for b.Loop() {
				inLarge, inSmall = inLarge+timeCall(b, large), inSmall+timeCall(b, small)
			}
			b.ReportMetric(inLarge/float64(b.N), "ms/check")
			var limits ratioLimits
			if limits.check(b, "x-small", inLarge/inSmall, 3); limits.missed != nil {
				b.Error(limits.missed)
			}
		})
	}
}

// newCheck fills a library, records the sources of its files, and returns the check.
func newCheck(b *testing.B, p catalogtest.Database, size int) func() error {
	const folders = 1000
	db, err := catalog.Open(b.Context(), catalog.WithHourLease(catalog.Options{URL: p.URL}))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { db.Close() })
	user, err := db.SaveUser(b.Context(), teleplay.Person{ID: 1})
	if err != nil {
		b.Fatal(err)
	}
	catalogtest.FillLibrary(b, p, user.ID, folders, 2, size+1, 1)
	if err := catalogtest.RefreshKeys(b.Context(), db); err != nil {
		b.Fatal(err)
	}
	check := func(from, everyNew int) error {
		var files []sources.File
		for i := from; i < from+500; i++ {
			title := catalogtest.Titles[i%10]
			if i%50_000 == 1 {
				title = catalogtest.Titles[10]
			}
			f := catalogtest.Original(fmt.Sprint(title[0], i, title[1]), "")
			if f.Size = int64(i) * 1000; i%everyNew == 0 {
				f.Source = "New " + f.Source
			}
			for folder := 1 + i%folders; folder > 0; folder = (folder - 1) / 20 {
				f.Source = fmt.Sprint("Folder ", folder, "/", f.Source)
			}
			files = append(files, f)
		}
		results, err := db.Sources.Check(b.Context(), user.ID, 0, files, false)
		for i, r := range results {
			if (r.State == sources.Present) == ((from+i)%everyNew == 0) {
				return fmt.Errorf("%s is %s", files[i].Source, r.State)
			}
		}
		return err
	}
	began := time.Now()
	for from := 2; from < size; from += 500 {
		if err := check(from, 2*size); err != nil {
			b.Fatal(err)
		}
	}
	b.Logf("%s: the first run over %d files took %v", p.Label, size, time.Since(began).Round(time.Millisecond))
	return func() error { return check(2, 2) }
}
