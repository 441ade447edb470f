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

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func TestPostgresRefuses(t *testing.T) {
	t.Parallel()
	other := postgres(t, false)
	execute(t, other.openRaw(t), `CREATE TABLE users (id INTEGER PRIMARY KEY)`)
	execute(t, other.openRaw(t), `CREATE TABLE goose_db_version (id INTEGER PRIMARY KEY)`) // other programs also use goose for their migrations
	wantRefusal(t, other.url, other.name, "tables of another program")
	execute(t, server.admin, `DROP DATABASE IF EXISTS latin`) // the database exists if this process has run the test before, as with -count=2
	execute(t, server.admin, `CREATE DATABASE latin TEMPLATE template0 ENCODING 'LATIN1'`)
	wantRefusal(t, server.URL("latin"), "latin", "the database's encoding is LATIN1")
	wantRefusal(t, server.URL("nowhere"), "nowhere", "does not exist")
	wantRefusal(t, "postgresql://me:secret@127.0.0.1:1/films", "films at 127.0.0.1", "connection refused")
	_, err := catalog.Open(t.Context(), catalog.Options{URL: "postgresql://me:secret@127.0.0.1:1/films"})
	if strings.Contains(err.Error(), "secret") {
		t.Errorf("the error contains the password: %v", err)
	}
}

// TestPostgresURLs checks the forms of a URL that other programs and hosting companies use.
func TestPostgresURLs(t *testing.T) {
	t.Parallel()
	p := postgres(t, true)
	socket := neturl.QueryEscape(filepath.Dir(server.Socket()))
	for url, why := range map[string]string{
		"postgres://postgres@" + socket + "/" + p.name:                                                  "",
		"POSTGRES://postgres@" + socket + "/" + p.name:                                                  "",
		"postgresql+asyncpg://postgres@" + socket + "/" + p.name:                                        "",
		"jdbc:postgresql:///" + p.name + "?user=postgres&host=" + socket:                                "",
		p.url + "&pgbouncer=true&connection_limit=5&gssencmode=disable&keepalives=1&charset=utf8":       "",
		p.url + "&schema=public&serverVersion=15&sslmode=disable&channel_binding=prefer&pool_timeout=9": "",
		p.url + "&color=red":            `unrecognized configuration parameter "color"`,
		p.url + "&ssl=yes":              `parameter "ssl" cannot be changed`,
		p.url + "&connect_timeout=soon": "a wrong value of the parameter connect_timeout",
	} {
		_, err := catalog.Check(t.Context(), url)
		if why == "" && err != nil || why != "" && (err == nil || !strings.Contains(err.Error(), why) || len(err.Error()) > 250) {
			t.Errorf("Check of %s returned error %v, want a short one with %q", url, err, why)
		}
	}
}

// TestPostgresReadOnly checks that Lead fails at once if the database is read-only. If the database
// becomes read-only while Lead waits for another leader, Lead continues to wait, because another
// database server may be taking over.
func TestPostgresReadOnly(t *testing.T) {
	t.Parallel()
	tc := newLeader(t, postgres(t, true))
	lines := make(logLines, 100)
	tc.options.Log = slog.New(slog.NewTextHandler(lines, nil))
	next := tc.waitingLeader(t)
	execute(t, server.admin, `ALTER DATABASE `+tc.name+` SET default_transaction_read_only = on`)
	wantRefusal(t, tc.url, tc.name, "the database is read-only")
	if _, err := catalog.Lead(t.Context(), catalog.Options{URL: tc.url}); err == nil || !strings.Contains(err.Error(), "read-only") {
		t.Errorf("Lead returned error %v, want that the database is read-only", err)
	}
	ok(t, tc.Close())
	for line := range lines {
		if strings.Contains(line, "read-only") {
			break
		}
	}
	execute(t, server.admin, `ALTER DATABASE `+tc.name+` RESET default_transaction_read_only`)
	equal(t, (<-next).Epoch(), tc.Epoch()+1)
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
	p := postgres(t, false)
	role := p.name + " user" // the hint must put quotes around the user's name, because it contains a space
	execute(t, server.admin, `CREATE ROLE "`+role+`" LOGIN`)
	url := strings.Replace(p.url, "postgres@", neturl.PathEscape(role)+"@", 1)
	raw := p.openRaw(t)
	execute(t, raw, `REVOKE CREATE ON SCHEMA public FROM PUBLIC`) // since PostgreSQL 15, users may not create tables in the schema public by default
	_, err := catalog.Check(t.Context(), url)
	wantRefusal(t, url, p.name, "may not create tables")
	var e *teleplay.Error
	if !errors.As(err, &e) {
		t.Fatalf("Check returned error %v, want a *teleplay.Error with a hint", err)
	}
	_, grant, _ := strings.Cut(e.Hint, ": ")
	execute(t, raw, grant)
	must(catalog.Check(t.Context(), url))(t)
	ok(t, must(catalog.Open(t.Context(), catalog.Options{URL: url}))(t).Close())
	execute(t, raw, strings.NewReplacer("GRANT", "REVOKE", "TO", "FROM").Replace(grant))
	ok(t, must(catalog.Open(t.Context(), catalog.Options{URL: url}))(t).Close())
}

// When a process is killed during a migration, nothing of that migration remains, and the next
// start repeats it.
func TestPostgresMigrationKilled(t *testing.T) {
	t.Parallel()
	p := postgres(t, false)
	raw := p.openRaw(t)
	barrier := must(raw.BeginTx(t.Context(), nil))(t)
	defer barrier.Rollback()
	_, err := barrier.Exec(`CREATE TABLE sessions (id INTEGER)`) // this table blocks the migration when it creates its own table sessions, after about half of the tables
	ok(t, err)
	child := startChild(t, p.url+"&statement_timeout=0")
	wait.Until(t, "the migration is halfway", func() bool {
		var n int
		ok(t, raw.QueryRow(`SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock' AND query LIKE '%CREATE TABLE users%'`).Scan(&n))
		return n == 1
	})
	ok(t, child.Process.Kill())
	child.Wait()
	ok(t, barrier.Rollback())
	tc := newTestCatalog(t, p)
	tc.file(t, tc.a, "x", 0)
	equal(t, schema(t, p, postgresSchema), schema(t, postgres(t, true), postgresSchema))
}

// The catalog has the same tables, columns, nullable columns and indexes on SQLite and PostgreSQL.
func TestDatabasesHaveTheSameTables(t *testing.T) {
	t.Parallel()
	file := sqlite(t, false)
	ok(t, newTestCatalog(t, file).Close())
	want := schema(t, file, sqliteSchema)
	if len(want) < 100 {
		t.Fatalf("found only %d columns and indexes", len(want))
	}
	equal(t, schema(t, postgres(t, true), postgresSchema), want)
}

const (
	sqliteSchema = `SELECT m.name, c.name, CASE WHEN c."notnull" = 0 AND c.pk = 0 THEN 'NULL' ELSE '' END FROM sqlite_schema m JOIN pragma_table_info(m.name) c
			WHERE m.type = 'table' AND m.name NOT LIKE 'sqlite_%' AND m.name <> 'goose_db_version'
		UNION ALL SELECT tbl_name, name, 'index' FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL`
	postgresSchema = `SELECT table_name, column_name, CASE is_nullable WHEN 'YES' THEN 'NULL' ELSE '' END FROM information_schema.columns
			WHERE table_schema = 'public' AND table_name <> 'goose_db_version'
		UNION ALL SELECT tablename, indexname, 'index' FROM pg_indexes WHERE schemaname = 'public' AND indexname !~ '_(key|pkey)$'`
)

func schema(t *testing.T, p testDatabase, query string) (list []string) {
	t.Helper()
	rows, err := p.openRaw(t).Query(query)
	ok(t, err)
	defer rows.Close()
	for rows.Next() {
		var table, name, kind string
		ok(t, rows.Scan(&table, &name, &kind))
		list = append(list, fmt.Sprintln(table, name, kind))
	}
	ok(t, rows.Err())
	slices.Sort(list)
	return list
}
