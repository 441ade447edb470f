package store

import (
	"encoding/binary"
	"fmt"
	"io"
	"math"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// formerIDs continues the query for a used id, for tables to whose deleted rows other rows still refer.
var formerIDs = map[string]string{
	"folders": " UNION ALL SELECT 1 FROM source_folders WHERE folder_id = $1 UNION ALL SELECT 1 FROM profile_folders WHERE folder_id = $1",
}

// NewID returns a random id that no row of the table has. Random ids do not show how many rows
// other users have. The more ids were given out, the larger is the range of new ids (see IDRange),
// so a guessed id hardly ever exists.
func (t *Tx) NewID(table string) (int32, error) {
	var used int64
	const insert = `INSERT INTO given_ids AS g VALUES ($1, 1)
		ON CONFLICT (kind) DO UPDATE SET given = g.given + 1 RETURNING given`
	if err := t.Row(insert, table).Scan(&used); err != nil {
		return 0, err
	}
	low, high := IDRange(used)
	for {
		n, err := t.RandomBelow(uint64(high - low))
		if err != nil {
			return 0, err
		}
		id := int32(low + int64(n))
		taken, err := t.Exists("SELECT 1 FROM "+table+" WHERE id = $1"+formerIDs[table], id)
		if err != nil || !taken {
			return id, err
		}
	}
}

// NewIDs returns n different ids in ascending order, as NewID would, but with a few queries for all of them.
func (t *Tx) NewIDs(table string, n int) (ids []int32, err error) {
	var used int64
	const insert = `INSERT INTO given_ids AS g VALUES ($1, $2)
		ON CONFLICT (kind) DO UPDATE SET given = g.given + excluded.given RETURNING given`
	if err := t.Row(insert, table, n).Scan(&used); err != nil {
		return nil, err
	}
	low, high := IDRange(used)
	for len(ids) < n {
		for len(ids) < n {
			offset, err := t.RandomBelow(uint64(high - low))
			if err != nil {
				return nil, err
			}
			ids = append(ids, int32(low+int64(offset)))
		}
		taken, err := List(t, ScanID, `SELECT id FROM `+table+` WHERE `+t.DB.Dialect.InList("id", "$1")+` ORDER BY id`, sqldb.JSONList(ids...))
		if err != nil {
			return nil, err
		}
		slices.Sort(ids)
		ids = Without(slices.Compact(ids), taken)
	}
	return ids, nil
}

// IDRange returns the range for the next random id of a table: from low up to high - 1. The
// parameter used is how many ids were given out for the table. When 1 % of the range is used, new
// ids get one more digit.
func IDRange(used int64) (low, high int64) {
	low = 1_000_000
	for low < 1_000_000_000 && used*100 >= low*9 {
		low *= 10
	}
	return low, min(low*10, math.MaxInt32)
}

// RandomBelow returns a random number from 0 to n-1. All these numbers are practically equally
// likely, because n is tiny compared with 2^64.
func (t *Tx) RandomBelow(n uint64) (uint64, error) {
	var b [8]byte
	if _, err := io.ReadFull(t.DB.rand, b[:]); err != nil {
		return 0, fmt.Errorf("read random bytes: %w", err)
	}
	return binary.BigEndian.Uint64(b[:]) % n, nil
}
