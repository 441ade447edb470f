package catalog

import (
	"context"
	"database/sql"
)

// SQLite prepares frequent queries when the catalog is opened, so that it does not parse them each time.
var (
	// streamQueries may run for each request for a part of a film, or for each list.
	streamQueries = []string{
		selectView, selectUserFile, selectLinkByHash, selectLinkedFile,
		selectSessionByID, selectSessionByToken, selectSessionByDevice, selectOpened,
	}
	// queueQueries run for each ingest job after each commit.
	queueQueries = []string{selectDueTask, selectNextDueTime}
	// uploadQueries are the longest queries that run for each new file.
	uploadQueries = []string{selectPostOfOther, insertFileRow, selectUserFile, raiseRevWithProfiles}
)

// preparedQueries maps queries to their prepared form, which is nil if the driver prepares queries by itself.
type preparedQueries map[string]*sql.Stmt

func (d *DB) prepare(ctx context.Context, pool *sql.DB, queries []string) (_ preparedQueries, err error) {
	prepared := preparedQueries{}
	for _, query := range queries {
		if prepared[query], err = d.dialect.prepare(ctx, pool, query); err != nil {
			return nil, err
		}
	}
	return prepared, nil
}

// prepared returns the prepared form of a query for this transaction, or nil if there is none.
func (t *tx) prepared(query string) *sql.Stmt {
	if t.db == nil { // the transaction is one of a copy
		return nil
	}
	queries := t.db.preparedReads
	if t.writes {
		queries = t.db.preparedWrites
	}
	if queries[query] == nil {
		return nil
	}
	return t.StmtContext(t.ctx, queries[query])
}
