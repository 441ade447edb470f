package sqldb

import (
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

type testConn struct {
	*sql.Conn
	t *testing.T
}

func (c testConn) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func newTestConn(t *testing.T) testConn {
	c, path := testConn{t: t}, filepath.Join(t.TempDir(), "test.db")
	db, err := SQLite(path).Open(true)
	c.must(err)
	c.Conn, err = db.Conn(t.Context())
	c.must(err)
	t.Cleanup(func() {
		c.must(errors.Join(c.Close(), db.Close()))
		if _, err := os.Stat(path + "-wal"); !errors.Is(err, fs.ErrNotExist) {
			t.Error("a statement keeps the closed database open")
		}
	})
	c.exec(`CREATE TABLE numbers (n INTEGER PRIMARY KEY); INSERT INTO numbers VALUES (1), (2)`)
	return c
}

func (c testConn) exec(query string, args ...any) {
	c.t.Helper()
	_, err := c.ExecContext(c.t.Context(), query, args...)
	c.must(err)
}

func (c testConn) each(f func(int)) {
	rows, err := c.QueryContext(c.t.Context(), `SELECT n FROM numbers ORDER BY n`)
	c.must(err)
	defer rows.Close()
	for rows.Next() {
		var n int
		c.must(rows.Scan(&n))
		f(n)
	}
	c.must(rows.Err())
}

func (c testConn) idle() (all []parsedStatement) {
	c.must(c.Raw(func(conn any) error {
		all = slices.Clone(conn.(*reusingConn).idle)
		return nil
	}))
	return all
}

func TestAFrequentStatementIsParsedOnce(t *testing.T) {
	c := newTestConn(t)
	c.each(func(int) {})
	frequent := c.idle()[1]
	for i := range 2 * maxReusedStatements {
		c.exec(fmt.Sprint("SELECT ", i))
		c.each(func(int) {})
	}
	if idle := c.idle(); len(idle) != maxReusedStatements || idle[len(idle)-1] != frequent {
		t.Errorf("the connection has %d statements, or has parsed the frequent one again", len(idle))
	}
}

func TestAQueryRunsInsideItself(t *testing.T) {
	c := newTestConn(t)
	var got []int
	c.each(func(int) {})
	c.each(func(tens int) { c.each(func(ones int) { got = append(got, 10*tens+ones) }) })
	if want := []int{11, 12, 21, 22}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestAStatementWorksAfterAFailureAndAMigration(t *testing.T) {
	const insert = `INSERT INTO numbers (n) VALUES ($1)`
	c := newTestConn(t)
	if _, err := c.ExecContext(t.Context(), insert, 1); err == nil {
		t.Error("a key was stored twice")
	}
	c.exec(insert, 3)
	c.exec(`DROP TABLE numbers; CREATE TABLE numbers (name TEXT, n INTEGER)`)
	c.exec(insert, 4)
	sum := 0
	if c.each(func(n int) { sum += n }); sum != 4 {
		t.Errorf("the new table's sum is %d, want 4", sum)
	}
}
