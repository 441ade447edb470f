// Package plays reads and writes the tables plays and watch_progress, by the rules of package progress. The second table
// follows from the first. It is stored so that lists can filter, sort and count by it. Package store calls this package.
package plays

import (
	"database/sql"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// Tx is a transaction of the catalog.
type Tx interface {
	Exec(query string, args ...any) (int64, error)
	Rows(query string, args ...any) (*sql.Rows, error)
	NewIDs(table string, n int) ([]int32, error)
	// AnnounceProgress tells a user's apps of those of the files that the user sees.
	AnnounceProgress(user int32, action string, files []int32) error
}

// Tables are both tables in one transaction.
type Tables struct {
	Tx
	Dialect      sqldb.Dialect
	ResetTimeout func()
}

// each reads each row of a query into the same variables, and then calls f.
func (t Tables) each(into []any, f func(), query string, args ...any) error {
	rows, err := t.Rows(query, args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		if err := rows.Scan(into...); err != nil {
			return err
		}
		f()
	}
	return rows.Err()
}

// argumentsPerStatement is small, because SQLite's driver needs quadratic time to bind arguments.
const argumentsPerStatement = 500

// execRows runs a statement that has a list of rows between its two halves.
func (t Tables) execRows(before string, rows [][]any, after string) error {
	if len(rows) == 0 {
		return nil
	}
	for batch := range slices.Chunk(rows, argumentsPerStatement/len(rows[0])) {
		var list []string
		for i, row := range batch {
			list = append(list, "("+sqldb.Placeholders(i*len(row)+1, len(row))+")")
		}
		if _, err := t.Exec(before+strings.Join(list, ", ")+after, slices.Concat(batch...)...); err != nil {
			return err
		}
		t.ResetTimeout()
	}
	return nil
}

const playColumns = `p.id, p.origin_id, p.file_id, p.position, p.duration, p.completed, p.ended, p.again, p.dismissed, p.client_at, p.updated_at,
	p.work_id, p.kind, p.season, p.episode, p.last_episode, p.half, p.name, p.part, p.parts, p.length, p.part_start, p.whole_length, p.file_name, p.size`

// fieldsOf returns the fields for playColumns, to read or to write them.
func fieldsOf(p *progress.Play) []any {
	return []any{&p.ID, (*sqldb.NullID)(&p.Origin), (*sqldb.NullID)(&p.File), &p.Position, &p.Duration, &p.Completed, &p.Ended, &p.Again, &p.Dismissed,
		(*sqldb.Time)(&p.Reported), (*sqldb.Time)(&p.Updated), (*sqldb.NullID)(&p.Work), (*string)(&p.Kind),
		&p.Season, &p.First, &p.Last, &p.Half, &p.Name, &p.Part, &p.Parts, &p.Length, &p.Start, &p.Whole, &p.FileName, &p.Size}
}

// read returns the plays p that meet a condition, by their users. f is the file of a play, unless it is gone.
func (t Tables) read(condition string, args ...any) (map[int32][]progress.Play, error) {
	var p progress.Play
	var user int32
	byUser := map[int32][]progress.Play{}
	return byUser, t.each(append(fieldsOf(&p), &user, &p.Gone), func() { byUser[user] = append(byUser[user], p) },
		`SELECT `+playColumns+`, p.user_id, f.id IS NULL FROM plays p LEFT JOIN files f ON f.id = p.file_id AND f.deleted_at IS NULL WHERE `+condition, args...)
}

// Latest returns the user's newest play in each of the works that has one.
func (t Tables) Latest(user int32, works ...int32) (map[int32]progress.Play, error) {
	found, err := t.read(`p.id IN (SELECT (SELECT n.id FROM plays n WHERE n.work_id = w.id AND n.user_id = $1 ORDER BY n.updated_at DESC, n.id DESC LIMIT 1)
		FROM works w WHERE `+t.Dialect.InList("w.id", "$2")+`)`, user, sqldb.JSONList(works...))
	latest := slicesx.ByKey(found[user], func(p progress.Play) int32 { return p.Work })
	return latest, err
}

// OfFiles returns the user's plays that follow these files.
func (t Tables) OfFiles(user int32, files []int32) ([]progress.Play, error) {
	found, err := t.read(`p.user_id + 0 = $1 AND `+t.Dialect.InList("p.file_id", "$2"), user, sqldb.JSONList(files...))
	return found[user], err
}
