package backups

import (
	"context"
	"errors"
	"os"
	"sync/atomic"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/migrations"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// emptyDatabase is the file of a SQLite database without rows of a library.
type emptyDatabase struct {
	schema  int64
	content []byte
}

// lastCreated saves time, because a restore opens several copies, and the migrations take longer than the rows of most.
var lastCreated atomic.Pointer[emptyDatabase]

// createTables creates a database with the tables of a schema.
func createTables(ctx context.Context, target sqldb.Dialect, schema int64) error {
	file, isFile := target.(sqldb.SQLite)
	if _, err := os.Stat(string(file)); !isFile || err == nil {
		return migrateTo(ctx, target, schema)
	}
	if last := lastCreated.Load(); last != nil && last.schema == schema {
		return os.WriteFile(string(file), last.content, 0o600)
	}
	if err := migrateTo(ctx, target, schema); err != nil {
		return err
	}
	content, err := os.ReadFile(string(file))
	if err == nil {
		lastCreated.Store(&emptyDatabase{schema, content})
	}
	return err
}

func migrateTo(ctx context.Context, target sqldb.Dialect, schema int64) (err error) {
	db, err := target.Open(true)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	provider, err := migrations.NewProvider(target.Goose(), db)
	if err != nil {
		return err
	}
	if all := provider.ListSources(); schema > all[len(all)-1].Version {
		return teleplay.Fail(teleplay.ErrConflict, "", "A newer version of TelePlay has made this copy. Install that version, and try again.")
	}
	_, err = provider.UpTo(ctx, schema)
	return err
}
