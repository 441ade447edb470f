package sqldb

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
)

const (
	poolerRounds = 3
	// poolerTimeout is the time limit for the queries of checkConnections. If a pooler has no free
	// connection, PgBouncer would by default let a query wait for two minutes.
	poolerTimeout = 5 * time.Second
)

// checkConnections fails if the database is read-only, or if the address leads to a connection
// pooler, such as PgBouncer, that shares the connections to PostgreSQL between its clients. The
// lease, the locks and the notifications each need a connection of their own. A pooler that gives
// each client its own connection works.
//
// checkConnections asks poolerRounds times on two open connections which server process responds.
// If a pooler shares its connections to PostgreSQL, either the same server process responds on both
// connections, or the process that responds on one of them changes. In a single round, other
// clients of the pooler may hide this, so checkConnections needs several rounds.
func (p Postgres) checkConnections(ctx context.Context) error {
	config := p.Config.Copy()
	// A prepared statement could be missing at the next query, if a pooler uses another connection for that query.
	config.DefaultQueryExecMode = pgx.QueryExecModeExec
	var conns [2]*pgx.Conn
	for i := range conns {
		conn, err := pgx.ConnectConfig(ctx, config)
		if err != nil {
			return ExplainRefusal(err)
		}
		defer conn.Close(ctx)
		conns[i] = conn
	}
	ctx, cancel := context.WithTimeout(ctx, poolerTimeout)
	defer cancel()
	var first [2]int // for each connection, the id of the PostgreSQL server process that responded first; checkConnections fails if it changes
	for round := range poolerRounds {
		for i, conn := range conns {
			var process int
			var readOnly bool
			err := conn.QueryRow(ctx, `SELECT pg_backend_pid(), current_setting('transaction_read_only')::boolean`).Scan(&process, &readOnly)
			if i == 1 && ctx.Err() != nil {
				return hinted("the connection pooler seems to have only one free connection for TelePlay",
					"raise the limit of the pooler, for example default_pool_size of PgBouncer, or use the address of the database server itself")
			}
			if err != nil {
				return err
			}
			if readOnly {
				return ErrReadOnly
			}
			if round == 0 {
				first[i] = process
			}
			if process != first[i] || first[0] == first[1] {
				return poolerError()
			}
		}
	}
	return nil
}

var ErrReadOnly error = hinted("the database is read-only",
	"use the address of the primary server, not of a replica. If it is the primary server, turn off default_transaction_read_only; a hosted database may also be read-only because its disk is full")

func poolerError() error {
	return hinted("the database's address is that of a connection pooler such as PgBouncer, but TelePlay needs connections of its own",
		"use the address of the database server itself: often port 5432 instead of 6432, or a host name without -pooler")
}
