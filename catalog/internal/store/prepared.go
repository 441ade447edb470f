package store

import (
	"context"
	"database/sql"
)

// SQLite prepares frequent queries when the catalog is opened, so that it does not parse them each time.
var (
	// streamQueries may run for each request for a part of a film, or for each list.
	streamQueries = []string{selectView, SelectUserFile, selectLastChange, selectLastWorkChange}
	// UploadQueries are the longest queries that run for each new file.
	UploadQueries = []string{selectPostOfOther, insertFileRow, SelectUserFile, raiseRevWithProfiles}
)

// preparedQueries maps queries to their prepared form, which is nil if the driver prepares queries by itself.
type preparedQueries map[string]*sql.Stmt

func (d *DB) prepare(ctx context.Context, pool *sql.DB, queries []string) (_ preparedQueries, err error) {
	prepared := preparedQueries{}
	for _, query := range queries {
		if prepared[query], err = d.Dialect.Prepare(ctx, pool, query); err != nil {
			return nil, err
		}
	}
	return prepared, nil
}

// prepared returns the prepared form of a query for this transaction, or nil if there is none.
func (t *Tx) prepared(query string) *sql.Stmt {
	if t.DB == nil { // the transaction is one of a copy
		return nil
	}
	queries := t.DB.PreparedReads
	if t.Writes {
		queries = t.DB.PreparedWrites
	}
	if queries[query] == nil {
		return nil
	}
	return t.StmtContext(t.Ctx, queries[query])
}
