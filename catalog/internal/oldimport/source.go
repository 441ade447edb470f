package oldimport

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	codes "modernc.org/sqlite/lib"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// OldLibrary is the database of the old TelePlay, from which an import reads. It is read in one
// transaction, which sees an unchanging snapshot. Nothing is written to it.
type OldLibrary struct {
	db *sql.DB
	tx *sql.Tx
}

// oldTables has the columns that an import reads from each table of the old TelePlay's database.
var oldTables = map[string][]string{
	"users":   {"id", "telegram_id", "username", "first_name", "last_name", "created_at", "last_active"},
	"folders": {"id", "user_id", "parent_id", "name", "created_at", "updated_at"},
	"files": {
		"id", "user_id", "folder_id", "channel_message_id", "file_name", "file_size", "mime_type", "file_type",
		"duration", "width", "height", "thumbnail_file_id", "public_hash", "created_at", "updated_at",
	},
	"watch_progress": {"id", "user_id", "file_id", "position", "duration", "completed", "updated_at"},
}

// OpenOldLibrary opens the database of the old TelePlay. The parameter address is the DATABASE_URL
// in the settings of the old TelePlay, or the path of its SQLite file. OpenOldLibrary fails if
// there is no database, or if the database belongs to another program.
func OpenOldLibrary(ctx context.Context, address string) (*OldLibrary, error) {
	address = sqldb.PlainURL(address)
	o := &OldLibrary{}
	err := o.open(address)
	if err == nil {
		err = o.begin(ctx)
	}
	if err != nil {
		o.Close()
		return nil, fmt.Errorf("open the old library: %w", sqldb.OneLine(sqldb.ExplainRefusal(err)))
	}
	return o, nil
}

func (o *OldLibrary) open(address string) (err error) {
	if strings.HasPrefix(address, "postgres://") || strings.HasPrefix(address, "postgresql://") {
		sqlDialect, err := sqldb.NewPostgres(address)
		if err != nil {
			return fmt.Errorf("the old library's URL %w", err)
		}
		// Each SQL statement of an import may take 60 s, because no client waits for a response.
		sqlDialect.(sqldb.Postgres).Config.RuntimeParams["statement_timeout"] = "60000"
		o.db, err = sqlDialect.Open(false)
		return err
	}
	path := strings.TrimPrefix(address, "sqlite:///")
	if strings.Contains(path, "://") {
		return errors.New("the old library's address must be postgresql://USER:PASSWORD@HOST/NAME, sqlite:/// followed by a path, or a path")
	}
	switch st, err := os.Stat(path); {
	case errors.Is(err, os.ErrNotExist):
		return fmt.Errorf("the file %s does not exist", path)
	case err != nil:
		return err
	case !st.Mode().IsRegular():
		return fmt.Errorf("%s is not a file", path)
	}
	db, err := sql.Open("sqlite", sqldb.FileURL(path, "mode=ro&_pragma=query_only(1)&_pragma=busy_timeout(5000)"))
	o.db = db
	return err
}

// begin starts the transaction that reads the old library, and checks that the old TelePlay's
// tables exist.
func (o *OldLibrary) begin(ctx context.Context) (err error) {
	if o.tx, err = o.db.BeginTx(ctx, nil); err != nil {
		return err
	}
	for _, table := range []string{"users", "folders", "files", "watch_progress"} {
		rows, err := o.tx.QueryContext(ctx, oldQuery(table)+` WHERE id IS NULL`)
		if err == nil {
			err = errors.Join(rows.Close(), rows.Err())
		}
		switch {
		case sqldb.IsSQLiteError(err, codes.SQLITE_ERROR, codes.SQLITE_NOTADB), pgCode(err) == "42P01", pgCode(err) == "42703":
			// The file is not a SQLite database, or the database lacks a table or column of the old TelePlay.
			return fmt.Errorf("this is not a database of the old TelePlay: %w", err)
		case err != nil:
			return err
		}
	}
	return nil
}

func (o *OldLibrary) Close() error {
	if o.tx != nil {
		_ = o.tx.Rollback() // this transaction has only read the old library's database, so the rollback discards no changes
	}
	if o.db == nil {
		return nil
	}
	return o.db.Close()
}

func oldQuery(table string) string {
	return `SELECT ` + strings.Join(oldTables[table], ", ") + ` FROM ` + table
}

// rows reads rows from a table of the old library, without converting their values.
func (o *OldLibrary) rows(ctx context.Context, table, where string, args ...any) ([]*oldRow, error) {
	columns := oldTables[table]
	rows, err := o.tx.QueryContext(ctx, oldQuery(table)+` `+where, args...)
	if err != nil {
		return nil, fmt.Errorf("read the table %s of the old library: %w", table, err)
	}
	defer rows.Close()
	var all []*oldRow
	for rows.Next() {
		r := &oldRow{table: table, columns: columns, values: make([]any, len(columns))}
		into := make([]any, len(columns))
		for i := range r.values {
			into[i] = &r.values[i]
		}
		if err := rows.Scan(into...); err != nil {
			return nil, fmt.Errorf("read the table %s of the old library: %w", table, err)
		}
		all = append(all, r)
	}
	if err := rows.Err(); err != nil {
		return nil, fmt.Errorf("read the table %s of the old library: %w", table, err)
	}
	return slices.Clip(all), nil
}

func (o *OldLibrary) count(ctx context.Context, table string) (n int, err error) {
	err = o.tx.QueryRowContext(ctx, `SELECT count(*) FROM `+table).Scan(&n)
	return n, err
}

// pgCode returns the error code of PostgreSQL in err, or "" if err does not come from a PostgreSQL
// server.
func pgCode(err error) string {
	if pgErr := (*pgconn.PgError)(nil); errors.As(err, &pgErr) {
		return pgErr.Code
	}
	return ""
}

// NewestFiles returns the newest files of the old library, at most limit of them. Only the fields
// Message (the file's message in the storage channel) and Size are set.
func (o *OldLibrary) NewestFiles(ctx context.Context, limit int) (files []teleplay.File, err error) {
	rows, err := o.rows(ctx, "files", fmt.Sprintf("ORDER BY id DESC LIMIT %d", limit))
	for _, r := range rows {
		f := teleplay.File{Message: int32(r.number("channel_message_id", 1, math.MaxInt32)), Size: r.number("file_size", 0, teleplay.MaxFileSize)}
		if len(r.problems) == 0 {
			files = append(files, f)
		}
	}
	return files, err
}
