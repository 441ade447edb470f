package backups

import (
	"context"
	"database/sql"
	"errors"
	"os"
	"sync"

	"github.com/pressly/goose/v3"

	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// createTables gives the new database db, which nothing has used yet, the tables of a schema.
func createTables(ctx context.Context, db *sql.DB, target sqldb.Dialect, schema int64) error {
	provider, err := migrations.NewProvider(target.Goose(), db)
	if err != nil {
		return err
	}
	all := provider.ListSources()
	newest := all[len(all)-1].Version
	if schema > newest {
		return teleplay.Fail(teleplay.ErrConflict, "", "A newer version of TelePlay has made this copy. Install that version, and try again.")
	}
	file, isFile := target.(sqldb.SQLite)
	if _, absent := os.Stat(string(file)); !isFile || absent == nil || schema < newest {
		_, err = provider.UpTo(ctx, schema)
		return err
	}
	content, err := emptyDatabase()
	if err != nil {
		return err
	}
	return os.WriteFile(string(file), content, 0o600)
}

// emptyDatabase returns a SQLite file with the newest schema. A restore opens several copies, and the migrations take
// longer than the rows of most.
var emptyDatabase = sync.OnceValues(func() (content []byte, err error) {
	db, err := OpenCopyFile("empty", "mode=memory&_pragma=foreign_keys(1)")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	db.SetMaxOpenConns(1) // each connection has a database of its own
	provider, err := migrations.NewProvider(goose.DialectSQLite3, db)
	if err != nil {
		return nil, err
	}
	if _, err := provider.Up(context.Background()); err != nil {
		return nil, err
	}
	conn, err := db.Conn(context.Background())
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	err = conn.Raw(func(c any) (err error) {
		content, err = c.(interface{ Serialize() ([]byte, error) }).Serialize()
		return err
	})
	return content, err
})
