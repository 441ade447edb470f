package store

import (
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// SelectLibraryEvent selects an event of user $1 about a file or a folder that is newer than $2.
const SelectLibraryEvent = `SELECT 1 FROM events WHERE user_id = $1 AND rev > $2 AND kind IN ('file', 'folder') LIMIT 1`

// Changes says which rows of an owner's files and folders were added, changed or deleted. Unlike events, they come
// from triggers, so no write can forget them. All lists are in ascending order.
type Changes struct {
	Number         int64 // see LastChange
	Complete       bool  // false = the lists are empty, because the changes are too many, or the transaction is too old
	Files, Folders []int32
	places, works  []int32 // the folders and works in which these files are or were
}

// Works returns the works in which the changed files are or were.
func (c Changes) Works() []int32 { return c.works }

const (
	SelectLastChange     = `SELECT coalesce(max(number), 0) FROM library_changes WHERE user_id = $1`
	selectLastWorkChange = `SELECT coalesce(max(number), 0) FROM work_changes WHERE user_id = $1`
)

// LastChange returns the number of the newest change of an owner's files and folders.
func (t *Tx) LastChange(owner int32) (n int64, err error) {
	err = t.Row(SelectLastChange, owner).Scan(&n)
	return n, err
}

// ChangesSince returns the changes after the one with this number.
func (t *Tx) ChangesSince(owner int32, number int64) (Changes, error) {
	last, err := t.LastChange(owner)
	if err != nil {
		return Changes{}, err
	}
	return t.ChangesBetween(owner, number, last)
}

func (t *Tx) ChangesBetween(owner int32, known, last int64) (Changes, error) {
	c := Changes{Number: last, Complete: known <= last}
	if known >= last {
		return c, nil
	}
	rows, err := List(t, func(s Scanner) (file int32, err error) {
		var folder, work int32
		err = s.Scan((*sqldb.NullID)(&folder), (*sqldb.NullID)(&file), (*sqldb.NullID)(&work))
		if file == 0 {
			c.Folders = append(c.Folders, folder)
		} else {
			c.Files, c.places, c.works = append(c.Files, file), append(c.places, folder), append(c.works, work)
		}
		return file, err
	}, `SELECT folder_id, file_id, work_id FROM library_changes WHERE user_id = $1 AND number > $2 AND number <= $3`, owner, known, last)
	if err != nil || int64(len(rows)) != last-known {
		return Changes{Number: last}, err
	}
	c.Files, c.Folders, c.places, c.works = Union(c.Files), Union(c.Folders), Union(c.places), Union(c.works)
	return c, nil
}

// Union returns each id of some lists once, in ascending order.
func Union(lists ...[]int32) []int32 {
	all := slices.Concat(lists...)
	slices.Sort(all)
	return slices.Compact(all)
}
