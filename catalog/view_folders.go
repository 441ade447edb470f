package catalog

import (
	"maps"
	"slices"
)

// tree returns the folders of an owner, with the numbers of their files. For a child it has only what the
// child sees. For everybody else it also has the owner's folders that are not shared.
func (v *view) tree(t *tx, owner int32) (tr *folderTree, err error) {
	switch {
	case v.seenTrees[owner] != nil:
		return v.seenTrees[owner], nil
	case v.child != nil:
		tr, err = v.childTree(t, owner)
	default:
		tr, err = t.tree(owner)
	}
	v.seenTrees[owner] = tr
	return tr, err
}

// parentOf returns the folder in which the user finds a folder of a tree from view.tree.
func (v *view) parentOf(tr *folderTree, id int32) int32 {
	if p, _ := v.shared(id); p.top == id {
		return 0
	}
	return tr.folders[id].parent
}

// folders returns the folders of an owner that the user sees, without the root folder; nil = all of them.
func (v *view) folders(t *tx, owner int32) ([]int32, error) {
	if v.owns(owner) {
		return nil, nil
	}
	if v.child != nil {
		tr, err := v.tree(t, owner)
		if err != nil {
			return nil, err
		}
		return tr.subtree(0)[1:], nil
	}
	for _, p := range v.sharedParts() {
		if p.owner == owner {
			return p.folders, nil
		}
	}
	return []int32{}, nil
}

// listedFolders returns the folders that the user sees. It skips an owner if view.owns reports true.
func (v *view) listedFolders(t *tx) (all []int32, err error) {
	for _, owner := range v.owners() {
		ids, err := v.folders(t, owner)
		if err != nil {
			return nil, err
		}
		all = append(all, ids...)
	}
	return all, nil
}

// sharedInRoot returns the folders of other people that the user finds in the root folder, and the number of
// files in and below them.
func (v *view) sharedInRoot(t *tx) (ids []int32, files int, err error) {
	if v.child == nil {
		ids = v.tops()
		for _, top := range ids {
			files += v.trees[v.shares[top].owner].folders[top].total
		}
		return ids, files, nil
	}
	for _, owner := range slices.Sorted(maps.Keys(v.trees)) {
		tr, err := v.tree(t, owner)
		if err != nil {
			return nil, 0, err
		}
		ids, files = append(ids, tr.folders[0].children...), files+tr.folders[0].total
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

func (v *view) subfolders(t *tx, owner, parent int32) (s subfolders, err error) {
	s.ofOwner = isSubfolder
	if v.child != nil {
		tr, err := v.tree(t, owner)
		if err != nil {
			return s, err
		}
		s.ofOwner = `(` + isSubfolder + ` OR $2 = 0) AND ` + isAmong("id", tr.folders[parent].children)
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
