package catalog_test

import (
	"database/sql"
	"flag"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"testing"

	_ "github.com/jackc/pgx/v5/stdlib"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"go.uber.org/goleak"
)

// server is the PostgreSQL server that all tests of this package share. The first test that needs
// the server starts it.
var server struct {
	once sync.Once
	err  error
	*pgtest.Server
	admin  *sql.DB // connection to the server's database "postgres"
	number atomic.Int32
}

// tests runs all tests of this package and then stops the PostgreSQL server.
type tests struct{ *testing.M }

func (m tests) Run() int {
	status := m.M.Run()
	if server.Server != nil {
		server.admin.Close()
		if err := server.Close(); err != nil {
			fmt.Fprintln(os.Stderr, "stopping PostgreSQL failed:", err)
			status = max(status, 1)
		}
	}
	return status
}

func TestMain(m *testing.M) {
	if !needs.LongVariant() {
		_ = flag.Set("rapid.checks", "15") // to save time, each test with random steps runs 15 times instead of 100 times
	}
	goleak.VerifyTestMain(tests{m})
}

// postgres returns a new PostgreSQL database without data. If tables is true, the database already
// has the catalog's tables, which is faster than creating them in each test.
func postgres(t testing.TB, tables bool) testDatabase {
	t.Helper()
	needs.Program(t, "PostgreSQL")
	server.once.Do(func() {
		if server.Server, server.err = pgtest.Start(); server.err != nil {
			return
		}
		if server.admin, server.err = sql.Open("pgx", server.URL("postgres")); server.err != nil {
			return
		}
		if _, server.err = server.admin.Exec(`CREATE DATABASE tables`); server.err != nil {
			return
		}
		var db *catalog.DB
		if db, server.err = catalog.Open(t.Context(), catalog.Options{URL: server.URL("tables")}); server.err == nil {
			server.err = db.Close()
		}
	})
	if server.err != nil {
		t.Fatal(server.err)
	}
	name := fmt.Sprintf("test%d", server.number.Add(1))
	from := "template1"
	if tables {
		from = "tables"
	}
	execute(t, server.admin, `CREATE DATABASE `+name+` TEMPLATE `+from)
	// Otherwise autovacuum would visit hundreds of databases each minute.
	t.Cleanup(func() { _, _ = server.admin.Exec(`DROP DATABASE ` + name + ` WITH (FORCE)`) })
	url := server.URL(name)
	return testDatabase{url: url, name: name, openRaw: func(t testing.TB) *sql.DB { return openSQL(t, "pgx", url) }, sqlTime: func(ms string) string { return "to_timestamp((" + ms + ") / 1000.0)" }}
}

func TestPostgres(t *testing.T) {
	for name, test := range suite {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, newTestCatalog(t, postgres(t, true)))
		})
	}
}
