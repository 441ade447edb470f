package catalog_test

import (
	"fmt"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// BenchmarkChangeAmongManyFolders measures what a change in a folder with 5,000 subfolders adds to the next request.
func BenchmarkChangeAmongManyFolders(b *testing.B) {
	p := catalogtest.SQLite(b, false)
	check := func(err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	db, err := catalog.Open(b.Context(), catalog.Options{URL: p.URL})
	check(err)
	defer db.Close()
	raw := p.OpenRaw(b)
	user, err := db.SaveUser(b.Context(), teleplay.Person{ID: 1, FirstName: "A"})
	check(err)
	films, err := db.AddFolder(b.Context(), user.ID, "Films", 0)
	check(err)
	for i := range 5000 {
		_, err := db.AddFolder(b.Context(), user.ID, fmt.Sprintf("The Last Lighthouse %d (2019)", i), films.ID)
		check(err)
	}
	check(db.Regroup(b.Context()))
	for b.Loop() {
		catalogtest.Exec(b, raw, `INSERT INTO changed_folders (user_id, folder_id, started) VALUES ($1, $2, false)`, user.ID, films.ID)
		db.CatchUp(b.Context())
	}
}
