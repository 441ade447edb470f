package backups

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A copy of the catalog is a SQLite file, whichever database it was made from. It has the tables of the
// library without indexes and constraints, and the table copy_info with the number of their schema.
// So one way of restoring serves both databases and each later schema.

// ownTables belong to one database. Neither a copy nor another database gets their rows.
var ownTables = []string{
	"goose_db_version", "lease", "shelves", "kinds", "changed_folders", "work_changes", "large_units", "file_ties", "changed_files", "library_changes",
}

// notInCopy lists the other tables that a copy leaves out. Logins are among them: a restored login could
// be one that has been ended since.
var notInCopy = []string{
	"sessions", "replaced_token_ids", "opened_files", "login_codes", "one_time_keys", "used_words", "answers",
	"dialogs", "events", "bot_state", "bot_summaries", "uploads", "upload_parts", "abandoned_documents",
	"newest_upload", "work_details", "work_genres", "work_people", "work_episodes", "work_pictures", "episode_sounds", "invitations",
	"arrivals", "episode_news", "alerts", // they may have been announced since
}

// columnsInCopy has the columns that a copy does not take as they are. The value is the SQL for what the copy
// has instead; "" = the copy has no such column. Thumbnails and tags are fetched again, and keys, roles and the details of works are computed again.
var columnsInCopy = map[string]map[string]string{
	"files": {
		"name_key": "''", "name_sort": "''", "series": "", "episode": "", "is_episode": "", "film_key": "",
		"subtitle_key": "", "subtitle_base": "", "placeholder": "",
		"role": "", "companion_of": "", "label": "", "season": "", "episode_number": "", "last_episode": "",
		"part": "", "work_order": "",
		"tags": "CASE WHEN channel_message_id < 0 THEN tags END", // nothing would read those of unopened files again
	},
	"works":       {"has_details": "", "details_due": "", "audience_rating": ""},
	"sources":     {"login": "CASE WHEN login < 0 THEN login ELSE 0 END"}, // a restore ends all sessions, so their files count as from any login
	"moves":       {"saved": noFileLeft, "told": "told OR " + noFileLeft},
	"thumbs":      {"etag": "", "bytes": ""},
	"stored_keys": {"version": "0"},

	"noted_machines": {"reported": "false"}, // each may keep more after the copy
}

// noFileLeft is true in the copy that ends a move.
const noFileLeft = `NOT EXISTS (SELECT 1 FROM moving_files WHERE former AND NOT lost)`

// inboxInCopy reads what a copy needs of the handled messages: the newest one of each chat.
const inboxInCopy = `SELECT source_chat, max(source_message) AS source_message, 0 AS random_id,
	max(channel_message_id) AS channel_message_id, max(received_at) AS received_at
	FROM bot_inbox WHERE source_message > 0 GROUP BY source_chat`

// copyTimeout is how long writing a copy may take.
const copyTimeout = time.Hour

// WriteCopy writes a copy of the catalog into a new file. It reads one snapshot of the database, and does
// not make writers wait.
func (bs Backups) WriteCopy(ctx context.Context, path string, info teleplay.CopyInfo) error {
	return (&Reader{dialect: bs.DB.Dialect}).WriteCopy(ctx, path, info)
}

// Reader reads a catalog without leading, also while a node runs.
type Reader struct {
	dialect sqldb.Dialect
	check   *sql.DB // see Dialect.OpenForCheck
}

// OpenReader opens an existing catalog for reading.
func OpenReader(ctx context.Context, url string) (*Reader, error) {
	c, err := store.Check(ctx, url)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if c.Empty {
		return nil, teleplay.Fail(teleplay.ErrNotFound, "",
			"There is no library in "+c.Name+". Run the command with the settings of the node that has the library.")
	}
	r := &Reader{}
	if r.dialect, err = sqldb.DialectOf(url); err == nil {
		r.check, _, err = r.dialect.OpenForCheck(ctx)
	}
	if err == nil {
		err = r.check.PingContext(ctx)
	}
	return r, err
}

func (r *Reader) Close() error { return r.check.Close() }

// snapshot runs f in a read transaction that has its own connection and no time limit but copyTimeout.
func (r *Reader) snapshot(ctx context.Context, f func(ctx context.Context, t *sql.Tx, schema int64) error) error {
	ctx, cancel := context.WithTimeout(ctx, copyTimeout)
	defer cancel()
	db, err := r.dialect.Open(false)
	if err != nil {
		return err
	}
	defer db.Close()
	schema, _, err := sqldb.SchemaOf(ctx, r.dialect, db)
	if err != nil {
		return err
	}
	if schema < store.BackupsMigration {
		return errNoRecoveryKey
	}
	t, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer t.Rollback()
	for _, statement := range r.dialect.RemoveTimeouts() {
		if _, err := t.ExecContext(ctx, statement); err != nil {
			return err
		}
	}
	return f(ctx, t, schema)
}

// BackupState does what Backups.BackupState does.
func (r *Reader) BackupState(ctx context.Context) (s teleplay.BackupState, err error) {
	err = r.snapshot(ctx, func(ctx context.Context, t *sql.Tx, schema int64) error {
		s, err = backupState(ctx, t, schema)
		return err
	})
	return s, err
}

// WriteCopy does what Backups.WriteCopy does.
func (r *Reader) WriteCopy(ctx context.Context, path string, info teleplay.CopyInfo) error {
	db, err := OpenCopyFile(path, "_pragma=journal_mode(OFF)&_pragma=synchronous(OFF)") // a file that is not complete is never used
	if err != nil {
		return err
	}
	err = r.snapshot(ctx, func(ctx context.Context, from *sql.Tx, schema int64) error {
		tables, err := tablesOf(ctx, from, r.dialect)
		if err != nil {
			return err
		}
		return InTransaction(ctx, db, func(to *sql.Tx) error {
			for _, table := range tables {
				if slices.Contains(ownTables, table) || slices.Contains(notInCopy, table) {
					continue
				}
				if err := addTableToCopy(ctx, rowCopier{from: from, to: to, rowsPerInsert: sqldb.SQLite("").RowsPerInsert()}, table); err != nil {
					return err
				}
			}
			_, err := to.ExecContext(ctx, `CREATE TABLE copy_info AS SELECT $1 AS schema_version, $2 AS made_at, $3 AS settings`,
				schema, sqldb.Time(info.Made), sqldb.AsJSON(&info.Settings))
			return err
		})
	})
	if err = errors.Join(err, db.Close()); err != nil {
		return fmt.Errorf("copy the catalog: %w", err)
	}
	return nil
}

func OpenCopyFile(path, parameters string) (*sql.DB, error) {
	return sql.Open("sqlite", sqldb.FileURL(path, parameters+"&_pragma=temp_store(memory)"))
}

func InTransaction(ctx context.Context, db *sql.DB, f func(*sql.Tx) error) error {
	t, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer t.Rollback()
	if err := f(t); err != nil {
		return err
	}
	return t.Commit()
}

func addTableToCopy(ctx context.Context, c rowCopier, table string) error {
	columns, err := columnsOf(ctx, c.from, table)
	if err != nil {
		return err
	}
	var names, values []string
	for _, column := range columns {
		name := Quoted(column.Name())
		switch value, other := columnsInCopy[table][column.Name()]; {
		case !other:
			names, values = append(names, name), append(values, name)
		case value != "":
			names, values = append(names, name), append(values, value+" AS "+name)
		}
	}
	if _, err := c.to.ExecContext(ctx, `CREATE TABLE `+Quoted(table)+` (`+strings.Join(names, ", ")+`)`); err != nil {
		return err
	}
	if table == "bot_inbox" {
		return c.copy(ctx, table, inboxInCopy)
	}
	return c.copy(ctx, table, `SELECT `+strings.Join(values, ", ")+` FROM `+Quoted(table))
}

// CountFiles returns the number of files of all users, also in the trash.
func (r *Reader) CountFiles(ctx context.Context) (n int, err error) {
	err = r.check.QueryRowContext(ctx, `SELECT count(*) FROM files`).Scan(&n)
	return n, err
}

// These migrations create the tables segments and post_addresses.
const segmentsMigration, addressesMigration = 18, 42

// Owners returns the Telegram id of each file's owner, by the ids of the file's posts in the current storage channel. Files in
// the trash count, too. An attached post has its id with a minus, and the owner 0 if its file has left the library.
func (r *Reader) Owners(ctx context.Context) (map[int32]int64, error) {
	schema, _, err := sqldb.SchemaOf(ctx, r.dialect, r.check)
	if err != nil {
		return nil, err
	}
	query := `SELECT channel_message_id, telegram_id FROM files JOIN users u ON u.id = user_id`
	if schema >= segmentsMigration {
		query += ` UNION ALL SELECT s.channel_message_id, telegram_id FROM segments s JOIN files f ON f.id = s.file_id JOIN users u ON u.id = f.user_id`
	}
	if schema >= addressesMigration {
		channel := store.FirstChannel
		if schema >= store.StorageMigration {
			channel = store.CurrentChannel
		}
		query = `WITH owners AS (` + query + `) SELECT coalesce(a.message, channel_message_id), telegram_id
			FROM owners LEFT JOIN post_addresses a ON a.number = channel_message_id
			WHERE NOT coalesce(a.attached, false) AND coalesce(a.channel, ` + store.FirstChannel + `) = ` + channel + `
			UNION ALL SELECT -message, coalesce(max(telegram_id), 0)
			FROM (SELECT number, message FROM post_addresses WHERE attached AND channel = ` + channel + `) posts
			LEFT JOIN owners ON channel_message_id = number GROUP BY message`
	}
	rows, err := r.check.QueryContext(ctx, query)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	owners := map[int32]int64{}
	for rows.Next() {
		var post int32
		var owner int64
		if err := rows.Scan(&post, &owner); err != nil {
			return nil, err
		}
		owners[post] = owner
	}
	return owners, rows.Err()
}
