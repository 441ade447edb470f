package store

import (
	"maps"
	"slices"
)

// Tree returns the folders of an owner, with the numbers of their files. For a child it has only what the
// child sees. For everybody else it also has the owner's folders that are not shared.
func (v *View) Tree(t *Tx, owner int32) (tr *FolderTree, err error) {
	switch {
	case v.seenTrees[owner] != nil:
		return v.seenTrees[owner], nil
	case v.Child != nil:
		tr, err = v.childTree(t, owner)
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
	return tr.Folders[id].parent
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
			return p.Folders, nil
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
			files += v.Trees[v.shares[top].Owner].Folders[top].Total
		}
		return ids, files, nil
	}
	for _, owner := range slices.Sorted(maps.Keys(v.Trees)) {
		tr, err := v.Tree(t, owner)
		if err != nil {
			return nil, 0, err
		}
		ids, files = append(ids, tr.Folders[0].children...), files+tr.Folders[0].Total
	}
	return ids, files, nil
}

// isSubfolder is an SQL condition: the folder is directly in the folder $2 of the owner $1.
const isSubfolder = `user_id = $1 AND coalesce(parent_id, 0) = $2 AND deleted_at IS NULL`

// subfolders has the folders that the user finds directly in a folder.
type subfolders struct {
	ofOwner string  // an SQL condition with the parameters of isSubfolder, for those that have the owner of the folder
	shared  []int32 // the others
}

func (v *View) subfolders(t *Tx, owner, parent int32) (s subfolders, err error) {
	s.ofOwner = isSubfolder
	if v.Child != nil {
		tr, err := v.Tree(t, owner)
		if err != nil {
			return s, err
		}
		s.ofOwner = `(` + isSubfolder + ` OR $2 = 0) AND ` + isAmong("id", tr.Folders[parent].children)
	}
	if parent == 0 {
		s.shared, _, err = v.sharedInRoot(t)
	}
	return s, err
}

// where selects all of them.
func (s subfolders) where() string {
	if len(s.shared) > 0 {
		return `WHERE (` + s.ofOwner + ` OR ` + isAmong("id", s.shared) + `)`
	}
	return `WHERE ` + s.ofOwner
}
