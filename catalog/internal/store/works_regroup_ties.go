package store

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/works"
)

// unitReader is a works.Unit. It remembers what it has read, so that only the differences must be written.
type unitReader struct {
	unit
	// read runs a function in a transaction. The calls need no common snapshot, because a file that changes meanwhile is marked again.
	read   func(func(*Tx) error) error
	stored []storedFile
	ties   map[int32][]works.Tie
}

func newUnitReader(u unit, read func(func(*Tx) error) error) *unitReader {
	return &unitReader{unit: u, read: read, ties: map[int32][]works.Tie{}}
}

// readBatches returns the rows of a query for all numbers, which it gets as a JSON list.
func readBatches[T any](r *unitReader, numbers []int32, query func(t *Tx, list string) ([]T, error)) (all []T, err error) {
	for batch := range slices.Chunk(numbers, keysPerTransaction) {
		var rows []T
		if err := r.read(func(t *Tx) (err error) {
			t.ResetTimeout()
			if err = t.raiseTimeoutFor(batch); err == nil {
				rows, err = query(t, sqldb.JSONList(batch...))
			}
			return err
		}); err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}
	return all, nil
}

func (r *unitReader) Files(ids []int32) ([]works.File, error) {
	files, err := readBatches(r, ids, func(t *Tx, list string) ([]storedFile, error) {
		in := t.DB.Dialect.InList
		return List(t, r.scanFile, selectStoredFile+` WHERE `+in("f.id", "$3")+`
			AND `+WithoutIndex(`f.user_id = $1 AND f.deleted_at IS NULL AND `+in("coalesce(f.folder_id, 0)", "$2")),
			r.top.Owner, sqldb.JSONList(r.folders()...), list)
	})
	r.stored = append(r.stored, files...)
	return inputOf(files), err
}

func (r *unitReader) Ties(ids []int32) ([]works.Tie, error) {
	return readBatches(r, ids, func(t *Tx, list string) ([]works.Tie, error) {
		return List(t, r.scanTie, selectTies+` AND `+t.DB.Dialect.InList("file_id", "$2"), r.top.unitID(), list)
	})
}

func (r *unitReader) Tied(ties []works.Tie) ([]int32, error) {
	return readBatches(r, ties, func(t *Tx, list string) ([]int32, error) {
		return List(t, ScanID, `SELECT file_id FROM file_ties WHERE unit_id + 0 = $1 AND `+t.DB.Dialect.InList("tie", "$2"), r.top.unitID(), list)
	})
}

const selectTies = `SELECT file_id, tie FROM file_ties WHERE unit_id + 0 = $1`

func (r *unitReader) scanTie(s Scanner) (tie works.Tie, err error) {
	var file int32
	err = s.Scan(&file, &tie)
	r.ties[file] = append(r.ties[file], tie)
	return tie, err
}

// groupWhole reads and groups all files of the unit.
func (r *unitReader) groupWhole() (works.Grouping, error) {
	if err := r.read(func(t *Tx) (err error) {
		clear(r.ties)
		if r.stored, err = t.filesOfUnit(r.unit); err == nil {
			t.ResetTimeout()
			_, err = List(t, r.scanTie, selectTies, r.top.unitID())
		}
		return err
	}); err != nil {
		return works.Grouping{}, err
	}
	return works.GroupWhole(r.paths[r.top.ID], inputOf(r.stored)), nil
}

// withOtherTies returns the ids of the files whose stored ties are not those of a grouping.
func (r *unitReader) withOtherTies(g works.Grouping) []int32 {
	all := maps.Clone(r.ties)
	maps.Copy(all, g.Ties)
	maps.DeleteFunc(all, func(id int32, _ []works.Tie) bool {
		return slices.Equal(slices.Sorted(slices.Values(r.ties[id])), g.Ties[id])
	})
	return slices.Sorted(maps.Keys(all))
}

// storeTies replaces the ties of some files, unless their unit is no longer a large one.
func (t *Tx) storeTies(top FolderRef, files []int32, g works.Grouping) error {
	rows := [][2]int32{}
	for _, id := range files {
		for _, tie := range g.Ties[id] {
			rows = append(rows, [2]int32{id, tie})
		}
	}
	text, err := json.Marshal(rows)
	if err != nil || len(files) == 0 {
		return err
	}
	if err := t.raiseTimeoutFor(files); err != nil {
		return err
	}
	d := t.DB.Dialect
	if _, err := t.Exec(`DELETE FROM file_ties WHERE unit_id + 0 = $1 AND `+d.InList("file_id", "$2"), top.unitID(), sqldb.JSONList(files...)); err != nil {
		return err
	}
	_, err = t.Exec(`INSERT INTO file_ties (unit_id, file_id, tie) SELECT u.id, CAST(j.value ->> 0 AS INTEGER), CAST(j.value ->> 1 AS INTEGER)
		FROM large_units u CROSS JOIN `+d.JSONRows("$2")+` WHERE u.id = $1`, top.unitID(), string(text))
	return err
}
