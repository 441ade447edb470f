package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

type Checkup struct {
	Name    string // how messages to people name the database, without its password
	Server  string // name and version of the database software, for example "PostgreSQL 15.4"; "" = the SQLite file does not exist yet
	InUse   bool   // true if a TelePlay process leads, or if a leader has crashed and its lease has not expired yet
	Empty   bool   // true if the database has no tables of TelePlay yet; the first start of TelePlay creates them
	Bot     int64  // id of the bot that the database belongs to; 0 = none yet
	Channel int64  // id of the storage channel that the database belongs to; 0 = none, because no file was stored yet

	HasFiles     bool
	ReplacedBots []int64 // ids of the bots that the library once belonged to
	// LaterChannels are the channels to which the library has moved from Channel. The last one is in use.
	LaterChannels []int64
	// Generation and Provisional are those of teleplay.Lineage.
	Generation  uint64
	Provisional bool
}

// Check inspects a database without changing its data. It fails if it finds a reason why Open could
// not use the database. Unlike Open, it succeeds while another process leads.
func Check(ctx context.Context, url string) (Checkup, error) {
	sqlDialect, err := sqldb.DialectOf(url)
	if err != nil {
		return Checkup{}, err
	}
	c := Checkup{Name: sqlDialect.Name()}
	if err := c.inspect(ctx, sqlDialect); err != nil {
		return c, fmt.Errorf("open database %s: %w", c.Name, sqldb.OneLine(err))
	}
	return c, nil
}

func (c *Checkup) inspect(ctx context.Context, sqlDialect sqldb.Dialect) (err error) {
	db, taken, err := sqlDialect.OpenForCheck(ctx)
	c.InUse, c.Empty = taken, true
	if db == nil || err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	if err := sqlDialect.Check(ctx, db); err != nil {
		return err
	}
	if err := db.QueryRowContext(ctx, sqlDialect.ServerVersion()).Scan(&c.Server); err != nil {
		return err
	}
	have, _, err := sqldb.SchemaOf(ctx, sqlDialect, db)
	if err != nil {
		return err
	}
	if c.Empty = have == 0; c.Empty {
		return nil
	}
	if c.Bot, c.Channel, err = BoundTo(ctx, db); err != nil {
		return err
	}
	if have >= StorageMigration {
		if s, err := ScanStorage(db.QueryRowContext(ctx, SelectStorage)); err != nil {
			return err
		} else if len(s.Later) > 0 {
			c.Channel, c.LaterChannels = s.First, s.Later
		}
	}
	if have >= GenerationsMigration && c.Bot != 0 {
		err := db.QueryRowContext(ctx, `SELECT generation, provisional FROM backups`).Scan(&c.Generation, &c.Provisional)
		if err != nil && !errors.Is(err, sql.ErrNoRows) {
			return err
		}
	}
	if err := db.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM files)`).Scan(&c.HasFiles); err != nil || have < BackupsMigration {
		return err
	}
	return db.QueryRowContext(ctx, `SELECT coalesce('[' || string_agg(CAST(bot AS TEXT), ',') || ']', 'null')
		FROM replaced_bots`).Scan(sqldb.AsJSON(&c.ReplacedBots))
}

// BoundTo returns the ids of the bot and the storage channel that the library belongs to. The id of
// the bot is 0 before the first call of Bind. The id of the channel is 0 until the first file is
// stored.
func BoundTo(ctx context.Context, db interface {
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}) (bot, channel int64, err error) {
	err = db.QueryRowContext(ctx, `SELECT bot, CASE WHEN EXISTS (SELECT 1 FROM files) OR EXISTS (SELECT 1 FROM channel_deletes)
			OR EXISTS (SELECT 1 FROM bot_inbox WHERE channel_message_id IS NOT NULL) OR EXISTS (SELECT 1 FROM imported WHERE kind = 'file')
			OR EXISTS (SELECT 1 FROM newest_upload WHERE message > 0)
		THEN channel ELSE 0 END FROM bound_to WHERE id = 1`).Scan(&bot, &channel)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, 0, nil
	}
	return bot, channel, err
}

// BackupsMigration is the number of the migration that creates the table backups.
const BackupsMigration = 13

// GenerationsMigration is the number of the migration that adds the generation to that table.
const GenerationsMigration = 83
