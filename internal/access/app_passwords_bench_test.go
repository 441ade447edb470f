package access_test

import (
	"crypto/rand"
	"log/slog"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// An upload sends its app password with each piece.
func BenchmarkByAppPassword(b *testing.B) {
	check := func(err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	url, err := sqlitetest.Create(b.TempDir())
	check(err)
	db, err := catalog.Open(b.Context(), catalog.Options{URL: url})
	check(err)
	defer db.Close()
	user, err := db.SaveUser(b.Context(), teleplay.Person{ID: 1})
	check(err)
	checker := access.New(access.Options{Settings: access.Settings{Users: []int64{1}}, Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)})
	accounts, end, err := checker.Lead(b.Context(), db)
	check(err)
	defer end()
	_, password, err := accounts.AddAppPassword(b.Context(), access.Viewer{User: user}, teleplay.AppPassword{Name: "NAS", Scope: teleplay.ScopeUpload}, false)
	check(err)
	b.ReportAllocs()
	for b.Loop() {
		_, err := accounts.ByAppPassword(b.Context(), password, "203.0.113.7")
		check(err)
	}
}
