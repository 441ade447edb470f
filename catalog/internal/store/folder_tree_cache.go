package store

import (
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/tree"
)

// FolderTree has the folders of one owner. Their names are read only for those that a response shows.
type FolderTree = tree.Tree

// keptTrees is how many versions of a tree are kept. The older ones serve transactions that began before a change.
const keptTrees = 3

// treeVersion is a tree with what it was computed from.
type treeVersion struct {
	change, workChange int64  // only the tree of a child with an age limit depends on works
	limits             string // of a child
	tree               *FolderTree
	folders            *FolderTree // for a tree with files, the result of Tx.Tree
}

// treeCache has the last versions of a tree. The zero value is ready to use.
type treeCache struct {
	mu       sync.Mutex
	versions []treeVersion // the one that was computed last comes first
	busy     chan struct{} // closed when the version that is being computed is there; nil = none is
}

// get returns the tree of a version. If that is new, update makes it from an earlier one, whose tree may be nil.
func (c *treeCache) get(t *Tx, want treeVersion, update func(old treeVersion) (treeVersion, error)) (*FolderTree, error) {
	for {
		old, busy, found := c.find(want, !t.Writes)
		switch {
		case found:
			return old.tree, nil
		case t.Writes: // the transaction may be undone, so its tree is not kept
			next, err := update(old)
			return next.tree, err
		case busy == nil:
			return c.add(func() (treeVersion, error) { return update(old) })
		}
		select {
		case <-busy:
		case <-time.After(time.Second): // PostgreSQL ends an idle transaction. The query also fails when the time limit is over.
			if _, err := t.Exists(`SELECT 1`); err != nil {
				return nil, err
			}
		}
	}
}

// find returns the wanted version, or else an earlier one. If claim is true and busy is nil, the caller must then call add.
func (c *treeCache) find(want treeVersion, claim bool) (best treeVersion, busy chan struct{}, found bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, v := range c.versions {
		usable := v.limits == want.limits && v.change <= want.change && v.workChange <= want.workChange
		if usable && v.change >= best.change && v.workChange >= best.workChange {
			best = v
		}
	}
	busy, found = c.busy, best.tree != nil && best.change == want.change && best.workChange == want.workChange
	if claim && !found && busy == nil {
		c.busy = make(chan struct{})
	}
	return best, busy, found
}

func (c *treeCache) add(compute func() (treeVersion, error)) (_ *FolderTree, err error) {
	var next treeVersion
	defer func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if next.tree != nil && err == nil {
			kept := slices.DeleteFunc(c.versions, func(v treeVersion) bool { return v.limits != next.limits })
			c.versions = append([]treeVersion{next}, kept[:min(len(kept), keptTrees-1)]...)
		}
		close(c.busy)
		c.busy = nil
	}()
	next, err = compute()
	return next.tree, err
}

// ownerTrees has the results of Tx.Tree and of View.FileTree for adults.
type ownerTrees struct{ folders, files treeCache }

// changesFor returns the changes since an earlier version. They are incomplete if there is no such version.
func (t *Tx) changesFor(owner int32, old, want treeVersion) (Changes, error) {
	if old.tree == nil {
		return Changes{}, nil
	}
	return t.ChangesBetween(owner, old.change, want.change)
}

// Tree returns the tree of an owner's folders as this transaction sees it, with only the numbers of their files.
func (t *Tx) Tree(owner int32) (_ *FolderTree, err error) {
	var want treeVersion
	if want.change, err = t.LastChange(owner); err != nil {
		return nil, err
	}
	return Cached[ownerTrees](t.DB, owner).folders.get(t, want, func(old treeVersion) (treeVersion, error) {
		c, err := t.changesFor(owner, old, want)
		if err != nil {
			return want, err
		}
		rows := map[int32]*tree.Row{}
		if c.Complete {
			ids := Union(c.Folders, c.places)
			for _, id := range ids {
				rows[id] = nil
			}
			err = t.readTreeRows(rows, WithoutIndex(isFolderOfOwner)+` AND `+t.DB.Dialect.InList("d.id", "$2"), owner, sqldb.JSONList(ids...))
		} else {
			old.tree, err = tree.New(owner, nil), t.readTreeRows(rows, isFolderOfOwner, owner)
		}
		if err == nil {
			want.tree = old.tree.With(rows)
		}
		return want, err
	})
}

const isFolderOfOwner = `d.user_id = $1 AND d.deleted_at IS NULL`

// readTreeRows adds the root folder of user $1 to rows, and the folders d that meet a condition.
func (t *Tx) readTreeRows(rows map[int32]*tree.Row, condition string, args ...any) error {
	_, err := List(t, func(s Scanner) (id int32, err error) {
		r := &tree.Row{}
		err = s.Scan(&id, (*sqldb.NullID)(&r.StoredParent), (*sqldb.Millis)(&r.Updated), &r.Count, (*sqldb.Millis)(&r.Newest))
		rows[id] = r
		return id, err
	}, `SELECT d.id, d.parent_id, d.updated_at, coalesce(s.files, 0), s.newest FROM folders d
			LEFT JOIN shelves s ON s.user_id = d.user_id AND s.folder_id = d.id WHERE `+condition+`
		UNION ALL SELECT 0, NULL, NULL, coalesce(max(files), 0), max(newest) FROM shelves WHERE user_id = $1 AND folder_id = 0`, args...)
	return err
}
