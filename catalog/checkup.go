package catalog

import (
	"context"
	"errors"
	"fmt"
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
}

// Check inspects a database without changing its data. It fails if it finds a reason why Open could
// not use the database. Unlike Open, it succeeds while another process leads.
func Check(ctx context.Context, url string) (Checkup, error) {
	sqlDialect, err := dialectOf(url)
	if err != nil {
		return Checkup{}, err
	}
	c := Checkup{Name: sqlDialect.name()}
	if err := c.inspect(ctx, sqlDialect); err != nil {
		return c, fmt.Errorf("open database %s: %w", c.Name, oneLine{err})
	}
	return c, nil
}

func (c *Checkup) inspect(ctx context.Context, sqlDialect dialect) (err error) {
	db, taken, err := sqlDialect.openForCheck(ctx)
	c.InUse, c.Empty = taken, true
	if db == nil || err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	if err := sqlDialect.check(ctx, db); err != nil {
		return err
	}
	if err := db.QueryRowContext(ctx, sqlDialect.serverVersion()).Scan(&c.Server); err != nil {
		return err
	}
	have, _, err := schemaOf(ctx, sqlDialect, db)
	if err != nil {
		return err
	}
	if c.Empty = have == 0; c.Empty {
		return nil
	}
	if c.Bot, c.Channel, err = boundTo(ctx, db); err != nil {
		return err
	}
	if err := db.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM files)`).Scan(&c.HasFiles); err != nil || have < backupsMigration {
		return err
	}
	return db.QueryRowContext(ctx, `SELECT coalesce('[' || string_agg(CAST(bot AS TEXT), ',') || ']', 'null')
		FROM replaced_bots`).Scan(asJSON[[]int64]{&c.ReplacedBots})
}
