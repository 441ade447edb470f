package backups

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"golang.org/x/sync/errgroup"
)

// rowCopier copies rows from one database into another one, which may be of the other kind.
type rowCopier struct {
	from, to *sql.Tx
	// RowsPerInsert is how many rows one statement inserts. SQLite is fastest with few, PostgreSQL with many.
	rowsPerInsert int
	progress      func() // called after each statement; may be nil
}

// tablesOf returns the names of all tables of a database.
func tablesOf(ctx context.Context, t *sql.Tx, d sqldb.Dialect) ([]string, error) {
	return store.List(&store.Tx{Tx: t, Ctx: ctx}, store.ScanText, d.TableNames())
}

func columnsOf(ctx context.Context, t *sql.Tx, table string) ([]*sql.ColumnType, error) {
	rows, err := t.QueryContext(ctx, `SELECT * FROM `+Quoted(table)+` LIMIT 0`)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	return rows.ColumnTypes()
}

func Quoted(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }

// copy inserts the result of a query into the columns of a table that have the same names. It reads and
// writes at the same time.
func (c rowCopier) copy(ctx context.Context, table, query string) error {
	columns, err := columnsOf(ctx, c.to, table)
	if err != nil {
		return err
	}
	rows, err := c.from.QueryContext(ctx, query)
	if err != nil {
		return err
	}
	defer rows.Close()
	names, err := rows.Columns()
	if err != nil {
		return err
	}
	types := make([]string, len(names))
	for _, column := range columns {
		if i := slices.Index(names, column.Name()); i >= 0 {
			types[i] = column.DatabaseTypeName()
		}
	}
	batches := make(chan []any, 64)
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error {
		defer close(batches)
		return c.readBatches(ctx, rows, types, batches)
	})
	g.Go(func() error { return c.insertBatches(ctx, table, names, batches) })
	if err := g.Wait(); err != nil {
		return fmt.Errorf("copy the table %s: %w", table, err)
	}
	return nil
}

// readBatches sends the values of all rows, RowsPerInsert rows at a time. types has the types of the
// columns that the values are for.
func (c rowCopier) readBatches(ctx context.Context, rows *sql.Rows, types []string, batches chan<- []any) error {
	row, pointers := make([]any, len(types)), make([]any, len(types))
	for i := range row {
		pointers[i] = &row[i]
	}
	for {
		batch := make([]any, 0, c.rowsPerInsert*len(row))
		for len(batch) < cap(batch) && rows.Next() {
			if err := rows.Scan(pointers...); err != nil {
				return err
			}
			for i, v := range row {
				batch = append(batch, convertValue(v, types[i]))
			}
		}
		if len(batch) == 0 {
			return rows.Err()
		}
		select {
		case batches <- batch:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// convertValue returns a value of one database as a column of this type needs it.
func convertValue(v any, columnType string) any {
	switch v := v.(type) {
	case time.Time:
		return v.UnixMilli() // only PostgreSQL returns times, and rows from there always go to SQLite
	case int64:
		switch columnType {
		case "TIMESTAMPTZ":
			return time.UnixMilli(v)
		case "BOOL":
			return v != 0
		}
	case string:
		if columnType == "BYTEA" {
			return []byte(v)
		}
	}
	return v
}

func (c rowCopier) insertBatches(ctx context.Context, table string, columns []string, batches <-chan []any) error {
	var insert *sql.Stmt // it is closed with the transaction
	prepared := 0
	for batch := range batches {
		if len(batch) != prepared {
			var err error
			if insert, err = c.to.PrepareContext(ctx, insertStatement(table, columns, len(batch))); err != nil {
				return err
			}
			prepared = len(batch)
		}
		// With a context that can end, the SQLite driver would start a goroutine for each statement.
		if _, err := insert.ExecContext(context.WithoutCancel(ctx), batch...); err != nil {
			return err
		}
		if c.progress != nil {
			c.progress()
		}
	}
	return nil
}

// insertStatement returns an INSERT statement with this number of parameters, for one or more rows.
func insertStatement(table string, columns []string, parameters int) string {
	var names, rows []string
	for _, column := range columns {
		names = append(names, Quoted(column))
	}
	for n := 0; n < parameters; n += len(columns) {
		row := make([]string, len(columns))
		for i := range row {
			row[i] = fmt.Sprintf("$%d", n+i+1)
		}
		rows = append(rows, "("+strings.Join(row, ", ")+")")
	}
	return `INSERT INTO ` + Quoted(table) + ` (` + strings.Join(names, ", ") + `) VALUES ` + strings.Join(rows, ", ")
}
