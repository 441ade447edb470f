// Package liststore reads and edits Watch later, the favourites and the playlists of each person and profile, and reads
// collections in the same form. An entry that its user does not see stays stored, so it returns from the trash or with a new share.
package liststore

import (
	"bytes"
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/workstore"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/lists"
)

const (
	noList = "There is no such list."
	// previewEntries is how many entries of each list All returns.
	previewEntries = 4
)

var fixedNames = map[int32]string{lists.WatchLater: "Watch later", lists.Favorites: "Favourites"}

// Lists is the part of the catalog that has the lists. Each user is a person or a profile.
type Lists struct {
	DB      *store.DB
	EndKeep func(t *store.Tx, user, id int32) error // keeps.End; that package imports this one
}

// userTx is a transaction for one user.
type userTx struct {
	*store.Tx
	view *store.View
}

func withView(user int32, f func(userTx) error) func(*store.Tx) error {
	return store.WithView(user, func(t *store.Tx, v *store.View) error {
		return f(userTx{t, v})
	})
}

func (ls Lists) read(ctx context.Context, what string, user int32, f func(userTx) error) error {
	ls.DB.CatchUp(ctx)
	return ls.DB.Read(ctx, what, withView(user, f))
}

func (ls Lists) write(ctx context.Context, what string, user int32, f func(userTx) error) error {
	ls.DB.CatchUp(ctx)
	return ls.DB.Write(ctx, what, withView(user, f))
}

// All returns Watch later, the favourites, and then the playlists by name. Each says whether it contains ref, which may be zero.
func (ls Lists) All(ctx context.Context, user int32, ref lists.Ref) (all []lists.List, err error) {
	err = ls.read(ctx, "list lists", user, func(t userTx) error {
		ids, err := store.List(t.Tx, store.ScanID, `SELECT id FROM playlists WHERE user_id = $1 ORDER BY id`, user)
		if err != nil {
			return err
		}
		all = nil
		for _, id := range append([]int32{lists.WatchLater, lists.Favorites}, ids...) {
			l, c, err := t.page(id, lists.Query{Limit: previewEntries})
			if err != nil {
				return err
			}
			l.Contains = ref != lists.Ref{} && c.index(ref) >= 0
			all = append(all, l)
			t.ResetTimeout()
		}
		slices.SortStableFunc(all[len(fixedNames):], func(a, b lists.List) int { return bytes.Compare(store.SortKey(a.Name), store.SortKey(b.Name)) })
		return nil
	})
	return all, err
}

// Page returns a list with one page of its entries.
func (ls Lists) Page(ctx context.Context, user, id int32, q lists.Query) (l lists.List, err error) {
	err = ls.read(ctx, "read list", user, func(t userTx) error {
		l, _, err = t.page(id, q)
		return err
	})
	return l, err
}

// Refs returns all entries of a list that the user sees.
func (ls Lists) Refs(ctx context.Context, user, id int32) (refs []lists.Ref, err error) {
	err = ls.read(ctx, "read the entries of a list", user, func(t userTx) error {
		c, err := t.contents(id)
		if err == nil {
			refs = slices.Clone(c.refs)
		}
		return err
	})
	return refs, err
}

// IsKept reports whether a list of the user is kept at home.
func (ls Lists) IsKept(ctx context.Context, user, id int32) (kept bool, err error) {
	err = ls.DB.Read(ctx, "read the keep of a list", withView(user, func(t userTx) error {
		keep, err := t.keepOf(id)
		kept = keep != 0
		return err
	}))
	return kept, err
}

// keepOf returns the id of a list's keep, or 0.
func (t userTx) keepOf(id int32) (keep int32, err error) {
	err = t.Row(`SELECT coalesce(max(id), 0) FROM keeps WHERE user_id = $1 AND list_user = $2 AND list_id = $3`, t.view.Person, t.view.User, id).Scan(&keep)
	return keep, err
}

func (t userTx) page(id int32, q lists.Query) (l lists.List, c *contents, err error) {
	if c, err = t.contents(id); err != nil {
		return l, nil, err
	}
	refs := c.refs
	if q.SeriesAndAlbums {
		refs = c.groups
	}
	l = lists.List{ID: id, Name: c.name, Count: len(refs)}
	if l.Keep, err = t.keepOf(id); err != nil {
		return l, nil, err
	}
	rest := refs[min(q.From, l.Count):]
	l.Entries, err = t.describe(rest[:min(q.Limit, len(rest))], q.From)
	return l, c, err
}

// describe returns the entries for those of the refs that the user sees. The first ref has the position from.
func (t userTx) describe(refs []lists.Ref, from int) (entries []lists.Entry, err error) {
	workIDs, fileIDs := idsOf(refs)
	found := map[lists.Ref]lists.Entry{}
	seen, err := workstore.Seen(t.Tx, t.view, workIDs)
	if err != nil {
		return nil, err
	}
	for _, w := range seen {
		found[lists.Ref{Work: w.ID}] = lists.Entry{Work: &w}
	}
	files, err := t.files(fileIDs)
	for id, f := range files {
		found[lists.Ref{File: id}] = lists.Entry{File: f}
	}
	for i, ref := range refs {
		if e, ok := found[ref]; ok {
			e.Position = from + i
			entries = append(entries, e)
		}
	}
	return entries, err
}

// files returns those of the files that the user sees.
func (t userTx) files(ids []int32) (map[int32]*teleplay.File, error) {
	byID := map[int32]*teleplay.File{}
	for batch := range slices.Chunk(ids, store.BatchSize) {
		files, err := t.VisibleFiles(t.view.User, batch)
		if err != nil {
			return nil, err
		}
		for i, f := range files {
			byID[f.ID] = &files[i]
		}
		t.ResetTimeout()
	}
	return byID, nil
}

func idsOf(refs []lists.Ref) (workIDs, fileIDs []int32) {
	for _, ref := range refs {
		if ref.Work != 0 {
			workIDs = append(workIDs, ref.Work)
		} else {
			fileIDs = append(fileIDs, ref.File)
		}
	}
	return workIDs, fileIDs
}

// nameOf returns the name of one of the user's own lists, or ErrNotFound.
func (t userTx) nameOf(id int32) (name string, err error) {
	if name = fixedNames[id]; name == "" {
		err = t.Row(`SELECT name FROM playlists WHERE id = $1 AND user_id = $2`, id, t.view.User).Scan(&name)
	}
	return name, sqldb.MapNoRows(err, noList)
}

func plays(kind teleplay.FileKind) bool { return kind == teleplay.Video || kind == teleplay.Audio }
