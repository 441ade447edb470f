package store

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// Tree returns the folders of an owner, with the numbers of their files. For a child it has only what the
// child sees. For everybody else it also has the owner's folders that are not shared.
func (v *View) Tree(t *Tx, owner int32) (tr *FolderTree, err error) {
	switch {
	case v.seenTrees[owner] != nil:
		return v.seenTrees[owner], nil
	case v.Child != nil:
		tr, err = v.FileTree(t, owner)
	default:
		tr, err = t.Tree(owner)
	}
	v.seenTrees[owner] = tr
	return tr, err
}

// ParentOf returns the folder in which the user finds a folder of a tree from View.Tree.
func (v *View) ParentOf(tr *FolderTree, id int32) int32 {
	if p, _ := v.Shared(id); p.Top == id {
		return 0
	}
	return tr.Folder(id).Parent
}

// Folders returns the folders of an owner that the user sees, without the root folder; nil = all of them.
func (v *View) Folders(t *Tx, owner int32) ([]int32, error) {
	if v.Owns(owner) {
		return nil, nil
	}
	if v.Child != nil {
		tr, err := v.Tree(t, owner)
		if err != nil {
			return nil, err
		}
		return tr.Subtree(0)[1:], nil
	}
	for _, p := range v.sharedParts() {
		if p.Owner == owner {
			return p.Folders(), nil
		}
	}
	return []int32{}, nil
}

// listedFolders returns the folders that the user sees. It skips an owner if View.Owns reports true.
func (v *View) listedFolders(t *Tx) (all []int32, err error) {
	for _, owner := range v.Owners() {
		ids, err := v.Folders(t, owner)
		if err != nil {
			return nil, err
		}
		all = append(all, ids...)
	}
	return all, nil
}

// sharedInRoot returns the folders of other people that the user finds in the root folder, and the number of
// files in and below them.
func (v *View) sharedInRoot(t *Tx) (ids []int32, files int, err error) {
	if v.Child == nil {
		ids = v.Tops()
		for _, top := range ids {
			files += v.Trees[v.shares[top].Owner].Folder(top).Total
		}
		return ids, files, nil
	}
	for _, owner := range slices.Sorted(maps.Keys(v.Trees)) {
		tr, err := v.Tree(t, owner)
		if err != nil {
			return nil, 0, err
		}
		for _, f := range tr.Folder(0).Children {
			ids, files = append(ids, f.ID), files+f.Total
		}
	}
	return ids, files, nil
}

// SubfolderIDs returns the folders that the user finds directly in a folder of an owner. The user must see that folder.
func (v *View) SubfolderIDs(t *Tx, owner, parent int32) (ids []int32, err error) {
	tr, err := v.Tree(t, owner)
	if err != nil {
		return nil, err
	} else if parent == 0 {
		ids, _, err = v.sharedInRoot(t)
	}
	for _, f := range tr.Folder(parent).Children {
		ids = append(ids, f.ID)
	}
	return ids, err
}

// subfolders has the folders that the user finds directly in a folder.
type subfolders struct {
	FolderRef
	seen   *FolderTree // the tree of a child; nil = the user sees all that the owner has there
	lifted []int32     // a child's chosen folders that the owner has elsewhere
	shared []int32     // those of other owners
}

func (v *View) subfolders(t *Tx, owner, parent int32) (s subfolders, err error) {
	s.FolderRef = FolderRef{owner, parent}
	if v.Child != nil {
		if s.seen, err = v.Tree(t, owner); err != nil {
			return s, err
		}
		for _, id := range v.Child.chosen {
			if f := s.seen.Folder(id); f != nil && parent == 0 && f.StoredParent != 0 {
				s.lifted = append(s.lifted, id)
			}
		}
	}
	if parent == 0 {
		s.shared, _, err = v.sharedInRoot(t)
	}
	return s, err
}

// folderFilter selects among subfolders. The zero value selects all.
type folderFilter struct {
	condition string // for Selection.And
	values    []any
	most      int // 0 = no limit
}

func (q folderFilter) read(t *Tx, where string, args ...any) ([]teleplay.Folder, error) {
	s := Selection{Where: `WHERE ` + where, Args: args}.And(cmp.Or(q.condition, `true`), q.values...)
	if q.most > 0 {
		return List(t, ScanFolder, SelectFolder+s.Where+` ORDER BY name_sort, id`+Limit(0, q.most), s.Args...)
	}
	if q.condition != "" { // with an order, SQLite would prefer its index to that of the condition
		return List(t, ScanFolder, SelectFolder+s.Where, s.Args...)
	}
	return List(t, ScanFolder, SelectFolder+s.Where+` ORDER BY name_sort, id`, s.Args...)
}

// addTo adds folders to a list that is sorted by name.
func (q folderFilter) addTo(t *Tx, list []teleplay.Folder, ids []int32) ([]teleplay.Folder, error) {
	if len(ids) == 0 {
		return list, nil
	}
	more, err := q.read(t, t.DB.Dialect.InList("id", "$1"), sqldb.JSONList(ids...))
	for _, f := range more {
		at, _ := slices.BinarySearchFunc(list, SortKey(f.Name), func(other teleplay.Folder, key []byte) int {
			return cmp.Or(bytes.Compare(SortKey(other.Name), key), cmp.Compare(other.ID, f.ID))
		})
		list = slices.Insert(list, at, f)
	}
	return list, err
}

// read returns the first q.most folders of the owner and the first q.most shared ones, sorted by name.
func (s subfolders) read(t *Tx, q folderFilter) ([]teleplay.Folder, error) {
	list, err := s.stored(t, q)
	if err == nil {
		list, err = q.addTo(t, list, s.lifted)
	}
	if err != nil {
		return nil, err
	}
	if q.most > 0 {
		list = list[:min(len(list), q.most)]
	}
	return q.addTo(t, list, s.shared)
}

// stored returns those that the owner has in this folder. For a child, it may return more than q.most.
func (s subfolders) stored(t *Tx, q folderFilter) ([]teleplay.Folder, error) {
	for wanted := q.most; ; q.most *= 4 {
		list, err := q.read(t, `user_id = $1 AND coalesce(parent_id, 0) = $2 AND deleted_at IS NULL`, s.Owner, s.ID)
		if err != nil || s.seen == nil {
			return list, err
		}
		atEnd := len(list) < q.most
		list = slices.DeleteFunc(list, func(f teleplay.Folder) bool { return s.seen.Folder(f.ID) == nil || s.seen.Folder(f.ID).Parent != s.ID })
		if atEnd || len(list) >= wanted {
			return list, nil
		}
	}
}
