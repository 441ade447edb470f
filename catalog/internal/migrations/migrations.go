// Package migrations holds the steps that build the schema of the catalog. Each SQL file is one
// step for both SQLite and PostgreSQL, and runs in its own transaction.
//
// # Writing a migration
//
// Add a file with the next number, such as 00099_notes.sql:
//
//	-- What users have written about a file.
//	CREATE TABLE notes (
//	    file_id    INTEGER NOT NULL REFERENCES files (id) ON DELETE CASCADE,
//	    note       TEXT    NOT NULL,
//	    created_at {time}  NOT NULL
//	);
//
// Then run "go test" in this folder, with PostgreSQL installed. It prints the four lines to add to
// testdata/digests.txt.
//
// Write SQL that both databases understand. Use these placeholders where they differ:
//
//	{time}           a point in time; SQLite stores milliseconds since 1970 (UTC)
//	{key}            text that is compared byte by byte, independent of the server's language
//	{blob}           bytes
//	{no timeout}     the first statement of a migration that can take more than 2 s in a large
//	                 library, which PostgreSQL would otherwise cancel
//	{sqlite: ...}    a section only for SQLite
//	{postgres: ...}  a section only for PostgreSQL
//
// A section holds a few words or whole statements, such as the triggers in 00006_kinds.sql. It may
// contain the first four placeholders, but no other braces.
//
// A migration that was released must not change. Goose recognizes an applied migration only by the
// number in its file name, so it would not run the changed one. Comments and spaces inside a CREATE
// statement must not change either, because SQLite stores the text of the statement.
package migrations

import (
	"context"
	"database/sql"
	"embed"
	"fmt"
	"strings"

	"github.com/pressly/goose/v3"
)

//go:embed *.sql
var files embed.FS

var placeholders = []struct{ name, sqlite, postgres string }{
	{"{time}", "BIGINT", "TIMESTAMPTZ"},
	{"{key}", "TEXT", `TEXT COLLATE "C"`},
	{"{blob}", "BLOB", "BYTEA"},
	{"{no timeout}", "", "SET LOCAL statement_timeout = 0;"},
}

// NewProvider returns the goose provider that runs the migrations on a SQLite or PostgreSQL database.
// It allows goose to run a missing migration even if one with a higher number was applied, because
// two migrations may have been developed at the same time.
func NewProvider(dialect goose.Dialect, db *sql.DB) (*goose.Provider, error) {
	entries, err := files.ReadDir(".")
	if err != nil {
		return nil, err
	}
	var steps []*goose.Migration
	for _, file := range entries {
		version, err := goose.NumericComponent(file.Name())
		if err != nil {
			return nil, err
		}
		// The database gets each file as one script. Goose's own parser takes a buffer of 4 MB for
		// each line, which doubles the time of the API's tests with the race detector.
		run := func(ctx context.Context, tx *sql.Tx) error {
			text, err := script(dialect, file.Name())
			if err == nil {
				_, err = tx.ExecContext(ctx, text)
			}
			return err
		}
		steps = append(steps, goose.NewGoMigration(version, &goose.GoFunc{RunTx: run}, nil))
	}
	return goose.NewProvider(dialect, db, nil, goose.WithGoMigrations(steps...),
		goose.WithLogger(goose.NopLogger()), goose.WithDisableGlobalRegistry(true), goose.WithAllowOutofOrder(true))
}

// script returns the SQL of the named file for one kind of database.
func script(dialect goose.Dialect, name string) (string, error) {
	text, err := files.ReadFile(name)
	if err != nil {
		return "", err
	}
	return render(dialect, string(text))
}

// render replaces the placeholders and sections in text. Other braces stay, because comments and
// strings may contain JSON. The database rejects a misspelled placeholder as a syntax error.
func render(dialect goose.Dialect, text string) (string, error) {
	postgres := dialect == goose.DialectPostgres
	for _, p := range placeholders {
		value := p.sqlite
		if postgres {
			value = p.postgres
		}
		text = strings.ReplaceAll(text, p.name, value)
	}
	text, err := renderSections(text, "{sqlite:", !postgres)
	if err != nil {
		return "", err
	}
	return renderSections(text, "{postgres:", postgres)
}

// renderSections replaces each section that begins with opening by its content, or by nothing if
// keep is false.
func renderSections(text, opening string, keep bool) (string, error) {
	parts := strings.Split(text, opening)
	var out strings.Builder
	out.WriteString(parts[0])
	for _, part := range parts[1:] {
		content, rest, closed := strings.Cut(part, "}")
		if !closed || strings.Contains(content, "{") {
			return "", fmt.Errorf("the section %.60q is not closed, or contains a brace", opening+content)
		}
		if keep {
			out.WriteString(strings.TrimPrefix(content, " "))
		}
		out.WriteString(rest)
	}
	return out.String(), nil
}
