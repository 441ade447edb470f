package catalog

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// newestShared returns the ids of the first r.take files of a part from sharedParts, for a request that begins
// with the newest. It reads only the folders with the newest files, and more of them if these have too few.
func (t *tx) newestShared(r fileRequest, p part) ([]int32, error) {
	type recentFolder struct {
		id     int32
		newest int64 // in ms since 1970
	}
	tr, d := r.view.trees[p.owner], t.db.dialect
	folders := fromTree(tr, "newest", p.tops, func() (all []recentFolder) {
		for _, id := range p.folders {
			if f := tr.folders[id]; f.files > 0 {
				all = append(all, recentFolder{id, f.newest.UnixMilli()})
			}
		}
		slices.SortFunc(all, func(a, b recentFolder) int { return cmp.Compare(b.newest, a.newest) })
		return all
	})
	for n := 2 * r.take; ; n *= 8 {
		var first []int32
		for _, f := range folders[:min(n, len(folders))] {
			first = append(first, f.id)
		}
		s := t.matching(r, r.view.part(p.owner), false)
		if n < len(folders) {
			s = s.and(`f.created_at > $%d`, dbTime(time.UnixMilli(folders[n].newest))) // no other folder has such a file
		}
		ids, err := list(t, scanID, `SELECT f.id FROM (SELECT CAST(CAST(j.value AS TEXT) AS INTEGER) AS id
			FROM `+d.jsonRows(fmt.Sprint("$", len(s.args)+1))+`) d `+
			d.joinNewest(r.take, s.where)+t.orderBy(r.FileQuery)+limit(0, r.take), append(s.args, jsonList(first...))...)
		if err != nil || len(ids) == r.take || n >= len(folders) {
			return ids, err
		}
	}
}
