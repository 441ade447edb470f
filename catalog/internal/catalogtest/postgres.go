package catalogtest

import (
	"context"
	"database/sql"
	"errors"
	"flag"
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/pgtest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"go.uber.org/goleak"
)

// SharedServer is the PostgreSQL server of all tests in this process.
type SharedServer struct {
	*pgtest.Server
	Admin *sql.DB // connected to the database "postgres"

	once      sync.Once
	err       error
	databases atomic.Int32
	strategy  string // the end of CREATE DATABASE
}

var shared = &SharedServer{}

// Server returns the shared server. The first call starts it.
func Server(t testing.TB) *SharedServer {
	t.Helper()
	needs.Program(t, "PostgreSQL")
	shared.once.Do(func() { shared.err = shared.start(t.Context()) })
	check.OK(t, shared.err)
	return shared
}

func (s *SharedServer) start(ctx context.Context) (err error) {
	if s.Server, err = pgtest.Start(); err != nil {
		return err
	}
	if s.Admin, err = sql.Open("pgx", s.URL("postgres")); err != nil {
		return err
	}
	// Since version 15, PostgreSQL copies a template through its log by default. A test needs only the files.
	const strategy = `SELECT CASE WHEN current_setting('server_version_num')::integer >= 150000 THEN ' STRATEGY FILE_COPY' ELSE '' END`
	if err := s.Admin.QueryRow(strategy).Scan(&s.strategy); err != nil {
		return err
	}
	if _, err := s.Admin.Exec(`CREATE DATABASE tables` + s.strategy); err != nil {
		return err
	}
	db, err := catalog.Open(ctx, catalog.Options{URL: s.URL("tables")})
	if err != nil {
		return err
	}
	return db.Close()
}

// Postgres returns a database without data on the shared server, with or without the catalog's tables.
func Postgres(t testing.TB, tables bool) Database {
	t.Helper()
	s := Server(t)
	name, from := fmt.Sprint("test", s.databases.Add(1)), "template1"
	if tables {
		from = "tables"
	}
	Exec(t, s.Admin, `CREATE DATABASE `+name+` TEMPLATE `+from+s.strategy)
	// Otherwise autovacuum would visit hundreds of databases each minute.
	t.Cleanup(func() { _, _ = s.Admin.Exec(`DROP DATABASE ` + name + ` WITH (FORCE)`) })
	return Database{
		URL:     s.URL(name),
		Label:   name,
		OpenRaw: func(t testing.TB) *sql.DB { return OpenSQL(t, "pgx", s.URL(name)) },
		SQLTime: func(ms string) string { return "to_timestamp((" + ms + ") / 1000.0)" },
	}
}

// Main runs the tests of a package, stops the shared server, and fails if a goroutine is left.
func Main(m *testing.M) {
	if !needs.LongVariant() {
		_ = flag.Set("rapid.checks", "15") // instead of 100; only packages that use rapid have the flag
	}
	goleak.VerifyTestMain(stoppingServer{m})
}

type stoppingServer struct{ tests *testing.M }

func (m stoppingServer) Run() int {
	status := m.tests.Run()
	if shared.Admin == nil {
		return status
	}
	if err := errors.Join(shared.Admin.Close(), shared.Close()); err != nil {
		fmt.Fprintln(os.Stderr, "stopping PostgreSQL failed:", err)
		return 1
	}
	return status
}
