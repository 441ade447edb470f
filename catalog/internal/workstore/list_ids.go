package workstore

import (
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// WorksByIMDb returns the works of a kind that the user sees and whose outlines have an IMDb id. Several owners can
// have one, and the user's own comes first.
func (sq Sequences) WorksByIMDb(ctx context.Context, user int32, kind teleplay.WorkKind, id string) (found []int32, err error) {
	err = Lists(sq).read(ctx, "find works by their IMDb id", user, func(r workReader) error {
		found = nil
		for _, owner := range r.view.Owners() {
			// The keys also have the ids in names that a person has corrected since.
			candidates, err := store.List(r.t, store.ScanID, `SELECT work_id FROM work_keys WHERE key = $1 ORDER BY work_id`,
				store.ProviderKey(owner, kind, "imdb", id))
			if err != nil {
				return err
			}
			seen, err := r.seenWithIMDb(candidates, id)
			if err != nil {
				return err
			}
			if owner == r.view.Person {
				found = append(seen, found...)
			} else {
				found = append(found, seen...)
			}
		}
		return nil
	})
	return found, err
}

// seenWithIMDb returns those of the works that have the id, and whose details the user sees.
func (r workReader) seenWithIMDb(ids []int32, imdb string) ([]int32, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	files, err := r.filesOf(ids...)
	if err != nil {
		return nil, err
	}
	private, err := r.view.PrivateDetails(r.t, ids...)
	if err != nil {
		return nil, err
	}
	outlines := map[int32]works.Outline{}
	err = r.addTaglinesAndIDs(outlines, ids)
	return slices.DeleteFunc(ids, func(id int32) bool { return len(files[id]) == 0 || private[id] || outlines[id].IDs.IMDb != imdb }), err
}

// KindOfWork returns the kind of a work that the user sees.
func (sq Sequences) KindOfWork(ctx context.Context, user, work int32) (kind teleplay.WorkKind, err error) {
	err = Lists(sq).read(ctx, "read the kind of a work", user, func(r workReader) error {
		if sees, err := r.view.SeesWork(r.t, work); err != nil || !sees {
			return cmp.Or[error](err, errUnknownWork)
		}
		return r.t.Row(`SELECT kind FROM works WHERE id = $1`, work).Scan(&kind)
	})
	return kind, err
}
