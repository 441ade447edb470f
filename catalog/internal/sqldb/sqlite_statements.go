package sqldb

import (
	"context"
	"database/sql/driver"
	"errors"
	"slices"
	"strings"
)

// SQLite needs longer to parse most statements than to run them. So each connection reuses its recent ones, as
// PostgreSQL's driver does.

const (
	maxReusedStatements = 128
	maxReusedLength     = 8 << 10 // a longer statement has many rows, and hardly ever comes again
)

// These are the methods of the driver's types that database/sql uses.
type (
	sqliteConn interface {
		driver.Conn
		driver.ConnBeginTx
		driver.ConnPrepareContext
		driver.ExecerContext
		driver.QueryerContext
		driver.Pinger
		driver.SessionResetter
		driver.Validator
	}
	sqliteStatement interface {
		driver.Stmt
		driver.StmtExecContext
		driver.StmtQueryContext
	}
	sqliteRows interface {
		driver.RowsColumnTypeDatabaseTypeName
		driver.RowsColumnTypeNullable
		driver.RowsColumnTypeScanType
	}
)

type reusingConnector struct{ driver.Connector }

func (c reusingConnector) Connect(ctx context.Context) (driver.Conn, error) {
	conn, err := c.Connector.Connect(ctx)
	if err != nil {
		return nil, err
	}
	return &reusingConn{sqliteConn: conn.(sqliteConn)}, nil
}

// reusingConn needs no lock, because database/sql holds one for a connection and its rows.
type reusingConn struct {
	sqliteConn
	idle []parsedStatement // the one that was used last comes last
}

type parsedStatement struct {
	sqliteStatement
	query string
}

// isReusable is false for pragmas, because some take effect while they are parsed.
func isReusable(query string) bool {
	return len(query) <= maxReusedLength && !strings.HasPrefix(query, "PRAGMA")
}

// take returns a statement that nobody else uses until putBack.
func (c *reusingConn) take(ctx context.Context, query string) (parsedStatement, error) {
	for i, s := range slices.Backward(c.idle) {
		if s.query == query {
			c.idle = slices.Delete(c.idle, i, i+1)
			return s, nil
		}
	}
	s, err := c.PrepareContext(ctx, query)
	if err != nil {
		return parsedStatement{}, err
	}
	return parsedStatement{s.(sqliteStatement), query}, nil
}

// putBack gets the error of a statement's use, and returns it.
func (c *reusingConn) putBack(s parsedStatement, failure error) error {
	if failure != nil {
		_ = s.Close() // it can only repeat the failure
		return failure
	}
	c.idle = append(c.idle, s)
	if len(c.idle) <= maxReusedStatements {
		return nil
	}
	oldest := c.idle[0]
	c.idle = slices.Delete(c.idle, 0, 1)
	return oldest.Close()
}

func (c *reusingConn) ExecContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Result, error) {
	if !isReusable(query) {
		return c.sqliteConn.ExecContext(ctx, query, args)
	}
	s, err := c.take(ctx, query)
	if err != nil {
		return nil, err
	}
	result, err := s.ExecContext(ctx, args)
	return result, c.putBack(s, err)
}

func (c *reusingConn) QueryContext(ctx context.Context, query string, args []driver.NamedValue) (driver.Rows, error) {
	if !isReusable(query) {
		return c.sqliteConn.QueryContext(ctx, query, args)
	}
	s, err := c.take(ctx, query)
	if err != nil {
		return nil, err
	}
	rows, err := s.QueryContext(ctx, args)
	if err != nil {
		return nil, c.putBack(s, err)
	}
	return &reusingRows{rows.(sqliteRows), c, s}, nil
}

func (c *reusingConn) Close() (err error) {
	for _, s := range c.idle {
		err = errors.Join(err, s.Close())
	}
	c.idle = nil
	return errors.Join(err, c.sqliteConn.Close())
}

type reusingRows struct {
	sqliteRows
	conn      *reusingConn
	statement parsedStatement
}

func (r *reusingRows) Close() error { return r.conn.putBack(r.statement, r.sqliteRows.Close()) }
