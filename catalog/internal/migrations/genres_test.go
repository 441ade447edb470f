package migrations

import (
	"io/fs"
	"testing"

	"github.com/pressly/goose/v3"
)

func TestOnlySongsAreReadAgainForTheirGenres(t *testing.T) {
	names, err := fs.Glob(files, "*_genres.sql")
	ok(t, err)
	db := open(t, "sqlite", "file::memory:")
	db.SetMaxOpenConns(1) // each connection would have its own database
	_, err = db.ExecContext(t.Context(), `CREATE TABLE files (id, file_type); CREATE TABLE ingest_tasks (file_id, job, version);
		INSERT INTO files VALUES (1, 'audio'), (2, 'image');
		INSERT INTO ingest_tasks VALUES (1, 'tags', 3), (1, 'contents', 3), (2, 'tags', 3);`+statements(t, goose.DialectSQLite3, names[0]))
	ok(t, err)
	if got := sortedRows(t, db, `SELECT concat_ws(' ', file_id, job) FROM ingest_tasks WHERE version < 2`); got != "1 tags" {
		t.Errorf("the outdated tasks are %q, want only the tags of the song", got)
	}
}
