package store

import (
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// InsertRows runs a statement that has a list of rows between two texts, for 50 rows at a time. SQLite's
// driver is slow with more arguments.
func (t *Tx) InsertRows(before string, rows [][]any, after string) error {
	for batch := range slices.Chunk(rows, 50) {
		var values []string
		var args []any
		for _, row := range batch {
			values, args = append(values, "("+sqldb.Placeholders(len(args)+1, len(row))+")"), append(args, row...)
		}
		if _, err := t.Exec(before+strings.Join(values, ", ")+after, args...); err != nil {
			return err
		}
	}
	return nil
}

// inBatches calls f with the ids in batches that fit into one SQL query. It leaves out repeated
// ids. f gets the list of placeholders "($2,$3,…)" and the arguments of the query, which are the
// user and the ids.
func (t *Tx) inBatches(ids []int32, f func(in string, args []any) error, user int32) error {
	ids = slices.Clone(ids)
	slices.Sort(ids)
	for batch := range slices.Chunk(slices.Compact(ids), 500) {
		args := []any{user}
		for _, id := range batch {
			args = append(args, id)
		}
		if err := f("("+sqldb.Placeholders(2, len(batch))+")", args); err != nil {
			return err
		}
	}
	return nil
}
