package api_test

import (
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/catalog/pgtest"
)

// benchDatabase is a database for BenchmarkScreens.
type benchDatabase struct {
	url        string
	raw        *sql.DB
	isPostgres bool
}

func (d benchDatabase) run(b *testing.B, statement string, args ...any) {
	b.Helper()
	_, err := d.raw.Exec(statement, args...)
	noError(b, err)
}

// timeOf converts a number of milliseconds since 1970 into SQL.
func (d benchDatabase) timeOf(ms int) string {
	if d.isPostgres {
		return fmt.Sprintf("to_timestamp(%d / 1000.0)", ms)
	}
	return fmt.Sprint(ms)
}

// analyze updates the statistics, which PostgreSQL does by itself after about a minute.
func (d benchDatabase) analyze(b *testing.B) {
	if d.isPostgres {
		d.run(b, `VACUUM ANALYZE`)
	}
}

// benchHost has the databases "small" and "large".
type benchHost struct {
	dir      string
	postgres *pgtest.Server // nil = SQLite
}

// openLibraries returns the small and the large library in "sqlite" or "postgres". No catalog has them open, and
// the caller may change them: they are new, or copies of those in -screen-libraries.
func openLibraries(b *testing.B, database string) (libraries [2]screenLibrary) {
	host := newBenchHost(b, database)
	kept := filepath.Join(*screenLibraries, fmt.Sprintf("%s-%d", database, screenLibraryVersion))
	names := []string{"small", "large"}
	if index, err := os.ReadFile(filepath.Join(kept, "libraries.json")); err == nil && *screenLibraries != "" {
		noError(b, json.Unmarshal(index, &libraries))
		host.restore(b, kept)
	} else {
		for i, files := range []int{10_000, 100_000} {
			d := host.create(b, names[i])
			libraries[i] = buildLibrary(b, d, files)
			noError(b, d.raw.Close())
		}
		if *screenLibraries != "" {
			host.save(b, kept, libraries)
		}
	}
	for i, name := range names {
		libraries[i].benchDatabase = host.open(b, name)
	}
	return libraries
}

func newBenchHost(b *testing.B, database string) benchHost {
	if database == "sqlite" {
		return benchHost{dir: b.TempDir()}
	}
	server, err := pgtest.Start()
	noError(b, err)
	b.Cleanup(func() { _ = server.Close() })
	host := benchHost{filepath.Join(filepath.Dir(server.Socket()), "data"), server}
	admin := host.open(b, "postgres")
	admin.run(b, `ALTER SYSTEM SET max_parallel_workers_per_gather = 0`) // backendTimes cannot see such workers
	admin.run(b, `ALTER SYSTEM SET max_wal_size = '64MB'`)               // keeps copies small
	admin.run(b, `SELECT pg_reload_conf()`)
	return host
}

func (h benchHost) create(b *testing.B, name string) benchDatabase {
	if h.postgres != nil {
		h.open(b, "postgres").run(b, `CREATE DATABASE `+name)
	}
	return h.open(b, name)
}

func (h benchHost) open(b *testing.B, name string) benchDatabase {
	file := filepath.Join(h.dir, name+".db")
	url, driver, source := "sqlite:///"+file, "sqlite", "file:"+file+"?_pragma=cache_size(-200000)&_pragma=busy_timeout(60000)"
	if h.postgres != nil {
		url, driver, source = h.postgres.URL(name), "pgx", h.postgres.URL(name)
	}
	raw, err := sql.Open(driver, source)
	noError(b, err)
	b.Cleanup(func() { _ = raw.Close() })
	return benchDatabase{url, raw, h.postgres != nil}
}

// save copies the databases into a new directory. Other runs see that directory only when it is complete.
func (h benchHost) save(b *testing.B, kept string, libraries [2]screenLibrary) {
	noError(b, os.MkdirAll(filepath.Dir(kept), 0o750))
	draft, err := os.MkdirTemp(filepath.Dir(kept), "draft")
	noError(b, err)
	defer os.RemoveAll(draft)
	h.whileStopped(b, func() { copyWithOwners(b, h.dir, filepath.Join(draft, "data")) })
	noError(b, os.RemoveAll(filepath.Join(draft, "data", postgresSettings)))
	index, err := json.Marshal(libraries)
	noError(b, errors.Join(err, os.WriteFile(filepath.Join(draft, "libraries.json"), index, 0o600)))
	if err := os.Rename(draft, kept); !errors.Is(err, os.ErrExist) {
		noError(b, err)
	}
}

// postgresSettings is the file that names the socket of a server, so each server keeps its own.
const postgresSettings = "postgresql.conf"

func (h benchHost) restore(b *testing.B, kept string) {
	h.whileStopped(b, func() {
		entries, err := os.ReadDir(h.dir)
		noError(b, err)
		for _, e := range entries {
			if e.Name() != postgresSettings {
				noError(b, os.RemoveAll(filepath.Join(h.dir, e.Name())))
			}
		}
		copyWithOwners(b, filepath.Join(kept, "data"), h.dir)
	})
}

func (h benchHost) whileStopped(b *testing.B, f func()) {
	if h.postgres == nil {
		f()
		return
	}
	h.open(b, "postgres").run(b, `CHECKPOINT`)
	noError(b, h.postgres.Crash())
	f()
	noError(b, h.postgres.StartAgain())
}

func copyWithOwners(b *testing.B, from, to string) {
	if out, err := exec.CommandContext(b.Context(), "cp", "-a", from+"/.", to).CombinedOutput(); err != nil {
		b.Fatalf("copy %s: %v: %s", from, err, out)
	}
}
