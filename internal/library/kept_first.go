package library

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// FilesKeptFirst lists the files of a query that has Posts: first the kept ones, then the others, each in the
// order of the query. It reaches the first 10,000 of each, by pages and without cursors.
func (v *View) FilesKeptFirst(ctx context.Context, q teleplay.FileQuery, isKept func(teleplay.File) bool) (teleplay.FileList, error) {
	only := func(idsOnly bool, matches func(teleplay.File) bool) (teleplay.FileList, error) {
		part := q
		part.Page, part.Cursor, part.IDsOnly = 1, "", idsOnly
		part.Posts = &teleplay.PostFilter{Posts: q.Posts.Posts, Matches: func(f teleplay.File) bool { return matches(f) && q.Posts.Matches(f) }}
		return v.Files(ctx, part)
	}
	out := teleplay.FileList{Page: q.Page, PerPage: q.PerPage}
	for _, kept := range []bool{true, false} {
		part, err := only(true, func(f teleplay.File) bool { return isKept(f) == kept })
		if err != nil {
			return out, err
		}
		out.IDs, out.Total = append(out.IDs, part.IDs...), out.Total+part.Total
	}
	if q.IDsOnly || q.Page > len(out.IDs) {
		return out, nil
	}
	ids := out.IDs[min((q.Page-1)*q.PerPage, len(out.IDs)):min(q.Page*q.PerPage, len(out.IDs))]
	page, err := only(false, func(f teleplay.File) bool { return slices.Contains(ids, f.ID) })
	slices.SortFunc(page.Files, func(a, b teleplay.File) int { return slices.Index(ids, a.ID) - slices.Index(ids, b.ID) })
	out.Files = page.Files
	return out, err
}
