package catalog_test

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay/catalog"
)

// testCheckup checks that Check reports the state of a database without changing it.
func testCheckup(t *testing.T, tc *testCatalog) {
	look := func(want catalog.Checkup) {
		t.Helper()
		got := must(catalog.Check(t.Context(), tc.url))(t)
		if !strings.Contains(got.Name, tc.name) || !strings.Contains(got.Server, "SQL") {
			t.Errorf("Check returned %+v, want the name and the server version of the database", got)
		}
		got.Name, got.Server = "", ""
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("wrong result of Check (-want +got):\n%s", diff)
		}
	}
	look(catalog.Checkup{InUse: true})
	ok(t, tc.Bind(t.Context(), 7000001, -1001700000001, nil))
	look(catalog.Checkup{InUse: true, Bot: 7000001})
	tc.file(t, tc.a, "x", 0)
	look(catalog.Checkup{InUse: true, Bot: 7000001, Channel: -1001700000001, HasFiles: true})
	ok(t, tc.Close())
	look(catalog.Checkup{Bot: 7000001, Channel: -1001700000001, HasFiles: true})
	tc.open(t)
}

func TestCheckCreatesNothing(t *testing.T) {
	t.Parallel()
	onBothEmptyDatabases(t, func(t *testing.T, p testDatabase, dialect goose.Dialect) {
		if c := must(catalog.Check(t.Context(), p.url))(t); !c.Empty || c.InUse || c.Bot != 0 {
			t.Errorf("Check of an empty database returned %+v, want that it is empty, not in use and belongs to no bot", c)
		}
		if dialect == goose.DialectPostgres {
			var tables int
			ok(t, p.openRaw(t).QueryRow(`SELECT count(*) FROM pg_tables WHERE schemaname = 'public'`).Scan(&tables))
			equal(t, tables, 0)
		} else if _, err := os.Stat(p.name); err == nil {
			t.Error("Check created a file for a SQLite database that does not exist, want that it creates none")
		}
	})
}
