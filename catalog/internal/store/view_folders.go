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

// SharedInRoot returns the folders of other people that the user finds in the root folder, and the number of
// files in and below them.
func (v *View) SharedInRoot(t *Tx) (ids []int32, files int, err error) {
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
		ids, _, err = v.SharedInRoot(t)
	}
	for _, f := range tr.Folder(parent).Children {
		ids = append(ids, f.ID)
	}
	return ids, err
}
