package catalog_test

import (
	"errors"
	"fmt"
	"log/slog"
	neturl "net/url"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func TestPostgresRefuses(t *testing.T) {
	t.Parallel()
	other := catalogtest.Postgres(t, false)
	catalogtest.Exec(t, other.OpenRaw(t), `CREATE TABLE users (id INTEGER PRIMARY KEY)`)
	catalogtest.Exec(t, other.OpenRaw(t), `CREATE TABLE goose_db_version (id INTEGER PRIMARY KEY)`) // other programs also use goose for their migrations
	catalogtest.WantRefusal(t, other.URL, other.Label, "tables of another program")
	// the database exists if this process has run the test before, as with -count=2
	catalogtest.Exec(t, catalogtest.Server(t).Admin, `DROP DATABASE IF EXISTS latin`)
	catalogtest.Exec(t, catalogtest.Server(t).Admin, `CREATE DATABASE latin TEMPLATE template0 ENCODING 'LATIN1'`)
	catalogtest.WantRefusal(t, catalogtest.Server(t).URL("latin"), "latin", "the database's encoding is LATIN1")
	catalogtest.WantRefusal(t, catalogtest.Server(t).URL("nowhere"), "nowhere", "does not exist")
	catalogtest.WantRefusal(t, "postgresql://me:secret@127.0.0.1:1/films", "films at 127.0.0.1", "connection refused")
	_, err := catalog.Open(t.Context(), catalog.Options{URL: "postgresql://me:secret@127.0.0.1:1/films"})
	if strings.Contains(err.Error(), "secret") {
		t.Errorf("the error contains the password: %v", err)
	}
}

// TestPostgresURLs checks the forms of a URL that other programs and hosting companies use.
func TestPostgresURLs(t *testing.T) {
	t.Parallel()
	p := catalogtest.Postgres(t, true)
	socket := neturl.QueryEscape(filepath.Dir(catalogtest.Server(t).Socket()))
	for url, why := range map[string]string{
		"postgres://postgres@" + socket + "/" + p.Label:                                                 "",
		"POSTGRES://postgres@" + socket + "/" + p.Label:                                                 "",
		"postgresql+asyncpg://postgres@" + socket + "/" + p.Label:                                       "",
		"jdbc:postgresql:///" + p.Label + "?user=postgres&host=" + socket:                               "",
		p.URL + "&pgbouncer=true&connection_limit=5&gssencmode=disable&keepalives=1&charset=utf8":       "",
		p.URL + "&schema=public&serverVersion=15&sslmode=disable&channel_binding=prefer&pool_timeout=9": "",
		p.URL + "&color=red":            `unrecognized configuration parameter "color"`,
		p.URL + "&ssl=yes":              `parameter "ssl" cannot be changed`,
		p.URL + "&connect_timeout=soon": "a wrong value of the parameter connect_timeout",
	} {
		_, err := catalog.Check(t.Context(), url)
		if (why == "" && err != nil) || (why != "" && (err == nil || !strings.Contains(err.Error(), why) || len(err.Error()) > 250)) {
			t.Errorf("Check of %s returned error %v, want a short one with %q", url, err, why)
		}
	}
}

// TestPostgresReadOnly checks that Lead fails at once if the database is read-only. If the database
// becomes read-only while Lead waits for another leader, Lead continues to wait, because another
// database server may be taking over.
func TestPostgresReadOnly(t *testing.T) {
	t.Parallel()
	tc := newLeader(t, catalogtest.Postgres(t, true))
	lines := make(logLines, 100)
	tc.Options.Log = slog.New(slog.NewTextHandler(lines, nil))
	next := waitingLeader(t, tc)
	catalogtest.Exec(t, catalogtest.Server(t).Admin, `ALTER DATABASE `+tc.Label+` SET default_transaction_read_only = on`)
	catalogtest.WantRefusal(t, tc.URL, tc.Label, "the database is read-only")
	if _, err := catalog.Lead(t.Context(), catalog.Options{URL: tc.URL}); err == nil || !strings.Contains(err.Error(), "read-only") {
		t.Errorf("Lead returned error %v, want that the database is read-only", err)
	}
	check.OK(t, tc.Close())
	for line := range lines {
		if strings.Contains(line, "read-only") {
			break
		}
	}
	catalogtest.Exec(t, catalogtest.Server(t).Admin, `ALTER DATABASE `+tc.Label+` RESET default_transaction_read_only`)
	check.Equal(t, (<-next).Epoch(), tc.Epoch()+1)
}

type logLines chan string

func (l logLines) Write(line []byte) (int, error) {
	l <- string(line)
	return len(line), nil
}

// If the database's user may not create tables, Check and Open fail with a hint that contains the
// GRANT statement for this right. If the library already exists, its user does not need this right.
func TestPostgresRightToCreate(t *testing.T) {
	t.Parallel()
	p := catalogtest.Postgres(t, false)
	role := p.Label + " user" // the hint must put quotes around the user's name, because it contains a space
	catalogtest.Exec(t, catalogtest.Server(t).Admin, `CREATE ROLE "`+role+`" LOGIN`)
	url := strings.Replace(p.URL, "postgres@", neturl.PathEscape(role)+"@", 1)
	raw := p.OpenRaw(t)
	catalogtest.Exec(t, raw, `REVOKE CREATE ON SCHEMA public FROM PUBLIC`) // since PostgreSQL 15, users may not create tables in the schema public by default
	_, err := catalog.Check(t.Context(), url)
	catalogtest.WantRefusal(t, url, p.Label, "may not create tables")
	var e *teleplay.Error
	if !errors.As(err, &e) {
		t.Fatalf("Check returned error %v, want a *teleplay.Error with a hint", err)
	}
	_, grant, _ := strings.Cut(e.Hint, ": ")
	catalogtest.Exec(t, raw, grant)
	check.Must(catalog.Check(t.Context(), url))(t)
	check.OK(t, check.Must(catalog.Open(t.Context(), catalog.Options{URL: url}))(t).Close())
	catalogtest.Exec(t, raw, strings.NewReplacer("GRANT", "REVOKE", "TO", "FROM").Replace(grant))
	check.OK(t, check.Must(catalog.Open(t.Context(), catalog.Options{URL: url}))(t).Close())
}

// When a process is killed during a migration, nothing of that migration remains, and the next
// start repeats it.
func TestPostgresMigrationKilled(t *testing.T) {
	t.Parallel()
	p := catalogtest.Postgres(t, false)
	raw := p.OpenRaw(t)
	barrier := check.Must(raw.BeginTx(t.Context(), nil))(t)
	defer barrier.Rollback()
	// this table blocks the migration when it creates its own table sessions, after about half of the tables
	_, err := barrier.Exec(`CREATE TABLE sessions (id INTEGER)`)
	check.OK(t, err)
	child := catalogtest.StartChild(t, p.URL+"&statement_timeout=0")
	wait.Until(t, "the migration is halfway", func() bool {
		var n int
		check.OK(t,
			raw.QueryRow(
				`SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock' AND query LIKE `+
					`'%CREATE TABLE users%'`).Scan(&n))
		return n == 1
	})
	check.OK(t, child.Process.Kill())
	child.Wait()
	check.OK(t, barrier.Rollback())
	tc := catalogtest.New(t, p)
	tc.NewFile(t, tc.A, "x", 0)
	check.Equal(t, schema(t, p, postgresSchema), schema(t, catalogtest.Postgres(t, true), postgresSchema))
}

// The catalog has the same tables, columns, nullable columns and indexes on SQLite and PostgreSQL.
func TestDatabasesHaveTheSameTables(t *testing.T) {
	t.Parallel()
	file := catalogtest.SQLite(t, true)
	check.OK(t, catalogtest.New(t, file).Close())
	want := schema(t, file, sqliteSchema)
	if len(want) < 100 {
		t.Fatalf("found only %d columns and indexes", len(want))
	}
	check.Equal(t, schema(t, catalogtest.Postgres(t, true), postgresSchema), want)
}

const (
	sqliteSchema = `SELECT m.name, c.name, CASE WHEN c."notnull" = 0 AND c.pk = 0 THEN 'NULL' ELSE '' END FROM sqlite_schema m JOIN pragma_table_info(m.name) c
			WHERE m.type = 'table' AND m.name NOT LIKE 'sqlite_%' AND m.name <> 'goose_db_version'
		UNION ALL SELECT tbl_name, name, 'index' FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL`
	postgresSchema = `SELECT table_name, column_name, CASE is_nullable WHEN 'YES' THEN 'NULL' ELSE '' END FROM information_schema.columns
			WHERE table_schema = 'public' AND table_name <> 'goose_db_version'
		UNION ALL SELECT tablename, indexname, 'index' FROM pg_indexes WHERE schemaname = 'public' AND indexname !~ '_(key|pkey)$'`
)

func schema(t *testing.T, p catalogtest.Database, query string) (list []string) {
	t.Helper()
	rows, err := p.OpenRaw(t).Query(query)
	check.OK(t, err)
	defer rows.Close()
	for rows.Next() {
		var table, name, kind string
		check.OK(t, rows.Scan(&table, &name, &kind))
		list = append(list, fmt.Sprintln(table, name, kind))
	}
	check.OK(t, rows.Err())
	slices.Sort(list)
	return list
}
