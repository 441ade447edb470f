package migrations

import (
	"fmt"
	"io/fs"
	"regexp"
	"strings"
	"testing"

	"github.com/pressly/goose/v3"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// PostgreSQL cancels a statement of TelePlay after 2 s. If creating an index in a large library
// took longer, the migration would fail at each start. So a migration that creates an index on an
// existing table must turn off this timeout.
func TestIndexMigrationsHaveNoTimeout(t *testing.T) {
	existingTables := map[string]bool{}
	for _, step := range fileNames(t) {
		text := statements(t, goose.DialectPostgres, step)
		for _, index := range regexp.MustCompile(`CREATE (?:UNIQUE )?INDEX \w+ ON (\w+)`).FindAllStringSubmatch(text, -1) {
			if existingTables[index[1]] && !strings.Contains(text, "SET LOCAL statement_timeout = 0;") {
				t.Errorf("%s creates an index on the existing table %s, but does not turn off the statement timeout: begin it with {no timeout}",
					step, index[1])
			}
		}
		for _, table := range regexp.MustCompile(`CREATE TABLE (\w+)`).FindAllStringSubmatch(text, -1) {
			existingTables[table[1]] = true
		}
	}
	if !existingTables["files"] {
		t.Fatal("found no migration that creates the table with the name files")
	}
}

// Otherwise a standby with the former protocol could take the lease, and lead nodes that refuse it.
func TestEachProtocolHasAMigration(t *testing.T) {
	for protocol := 1; protocol <= teleplay.Protocol; protocol++ {
		pattern := fmt.Sprintf("*_protocol_%d.sql", protocol)
		if names, _ := fs.Glob(files, pattern); len(names) != 1 {
			t.Errorf("the migrations %s are %v: add one, even an empty one", pattern, names)
		}
	}
}

func TestRender(t *testing.T) {
	for _, c := range []struct{ text, sqlite, postgres string }{
		{"a {time}, b {key}, c {blob}", "a BIGINT, b TEXT, c BLOB", `a TIMESTAMPTZ, b TEXT COLLATE "C", c BYTEA`},
		{"{no timeout}", "", "SET LOCAL statement_timeout = 0;"},
		{"a {sqlite: 1}{postgres: 2} b{sqlite: 3}", "a 1 b3", "a 2 b"},
		{"{postgres:\na {time} -- why\n};", ";", "\na TIMESTAMPTZ -- why\n;"},
		{"'{}' {tiem}", "'{}' {tiem}", "'{}' {tiem}"},
	} {
		for dialect, want := range map[goose.Dialect]string{goose.DialectSQLite3: c.sqlite, goose.DialectPostgres: c.postgres} {
			if got, err := render(dialect, c.text); got != want || err != nil {
				t.Errorf("%q for %s = %q, %v; want %q", c.text, dialect, got, err, want)
			}
		}
	}
}

func TestBrokenSectionsAreRefused(t *testing.T) {
	for _, text := range []string{"{sqlite: a", "{sqlite: a {postgres: b}", "{postgres: a {sqlite: b}", "{postgres: '{}'}"} {
		for _, dialect := range dialects {
			if got, err := render(dialect, text); err == nil {
				t.Errorf("%q for %s = %q, want an error", text, dialect, got)
			}
		}
	}
}
