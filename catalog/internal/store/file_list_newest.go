package store

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// newestShared returns the ids of the first r.take files of a part from sharedParts, for a request that begins
// with the newest. It reads only the folders with the newest files, and more of them if these have too few.
func (t *Tx) newestShared(r FileRequest, p Part) ([]int32, error) {
	type recentFolder struct {
		id     int32
		newest int64 // in ms since 1970
	}
	tr, d := r.View.Trees[p.Owner], t.DB.Dialect
	folders := fromTree(tr, "newest", p.tops, func() (all []recentFolder) {
		for _, id := range p.Folders {
			if f := tr.Folders[id]; f.files > 0 {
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
		s := t.matching(r, r.View.Part(p.Owner), false)
		if n < len(folders) {
			s = s.And(`f.created_at > $%d`, sqldb.Time(time.UnixMilli(folders[n].newest))) // no other folder has such a file
		}
		ids, err := List(t, ScanID, `SELECT f.id FROM (SELECT CAST(CAST(j.value AS TEXT) AS INTEGER) AS id
			FROM `+d.JSONRows(fmt.Sprint("$", len(s.Args)+1))+`) d `+
			d.JoinNewest(r.take, s.Where)+t.orderBy(r.FileQuery)+Limit(0, r.take), append(s.Args, sqldb.JSONList(first...))...)
		if err != nil || len(ids) == r.take || n >= len(folders) {
			return ids, err
		}
	}
}
