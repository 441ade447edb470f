package store_test

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/pressly/goose/v3"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// TestCheckup checks that Check reports the state of a database without changing it.
func TestCheckup(t *testing.T) { catalogtest.Run(t, testCheckup) }

func testCheckup(t *testing.T, tc *catalogtest.Catalog) {
	look := func(want catalog.Checkup) {
		t.Helper()
		got := check.Must(catalog.Check(t.Context(), tc.URL))(t)
		if !strings.Contains(got.Name, tc.Label) || !strings.Contains(got.Server, "SQL") {
			t.Errorf("Check returned %+v, want the name and the server version of the database", got)
		}
		got.Name, got.Server = "", ""
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("wrong result of Check (-want +got):\n%s", diff)
		}
	}
	look(catalog.Checkup{InUse: true})
	check.OK(t, tc.Bind(t.Context(), 7000001, -1001700000001, nil))
	look(catalog.Checkup{InUse: true, Bot: 7000001})
	tc.NewFile(t, tc.A, "x", 0)
	look(catalog.Checkup{InUse: true, Bot: 7000001, Channel: -1001700000001, HasFiles: true})
	check.OK(t, tc.Close())
	look(catalog.Checkup{Bot: 7000001, Channel: -1001700000001, HasFiles: true})
	tc.Open(t)
}

func TestCheckCreatesNothing(t *testing.T) {
	t.Parallel()
	catalogtest.RunWithoutTables(t, func(t *testing.T, p catalogtest.Database, dialect goose.Dialect) {
		if c := check.Must(catalog.Check(t.Context(), p.URL))(t); !c.Empty || c.InUse || c.Bot != 0 {
			t.Errorf("Check of an empty database returned %+v, want that it is empty, not in use and belongs to no bot", c)
		}
		if dialect == goose.DialectPostgres {
			var tables int
			check.OK(t, p.OpenRaw(t).QueryRow(`SELECT count(*) FROM pg_tables WHERE schemaname = 'public'`).Scan(&tables))
			check.Equal(t, tables, 0)
		} else if _, err := os.Stat(p.Label); err == nil {
			t.Error("Check created a file for a SQLite database that does not exist, want that it creates none")
		}
	})
}
