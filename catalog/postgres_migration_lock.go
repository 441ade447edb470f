package catalog

import (
	"context"
	"database/sql"
	"errors"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
)

// openMigrator opens a pool of one connection that holds pgWriterLock, so that only one process
// migrates the database at a time. If the process is suspended between two migrations, PostgreSQL
// 14 or newer closes the connection after 3 s and releases the lock. A process that was the leader
// gets a new connection only if it still leads.
func (p postgres) openMigrator(epoch uint64) (*sql.DB, error) {
	db := stdlib.OpenDB(*p.config, stdlib.OptionAfterConnect(func(ctx context.Context, c *pgx.Conn) error {
		return lockMigration(ctx, c, epoch)
	}))
	db.SetMaxOpenConns(1)
	return db, nil
}

func lockMigration(ctx context.Context, c *pgx.Conn, epoch uint64) error {
	_, err := c.Exec(ctx, `SELECT pg_advisory_lock($1), (SELECT set_config(name, '3000', false) FROM pg_settings WHERE name = 'idle_session_timeout')`, pgWriterLock)
	if timedOut(err) {
		err = errInUse
	}
	if err == nil && epoch > 0 {
		var one int
		err = c.QueryRow(ctx, `SELECT 1 FROM lease WHERE epoch = $1`, epoch).Scan(&one)
	}
	if errors.Is(err, pgx.ErrNoRows) {
		err = noLeader()
	}
	if err != nil {
		c.Close(ctx)
	}
	return err
}
