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
