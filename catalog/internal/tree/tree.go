// Package tree holds the folders of one owner in memory, with or without their files. It answers what no index of a
// database can: how many files are below a folder, and which are the newest there.
//
// A tree is never modified. A change gives a new tree that shares all but the changed folders and those above them, so
// each transaction can have the tree of its snapshot. All times are in ms since 1970.
package tree

import (
	"cmp"
	"math"
	"slices"
)

// Never is the time of the newest of no files.
const Never = math.MinInt64

// Tree has folders outside the trash. Folder 0 is the root folder.
type Tree struct {
	Owner   int32
	folders table[*Folder]

	// Only the tree of a child has these.
	limits *Limits
	files  table[uint64] // a bit for each file, by its id / 64
	works  table[int32]  // the number of playable files of each work
}

// Limits shape the tree of a child. It hides each folder that has no file in it or below it.
type Limits struct {
	Chosen []int32 // these folders are in the root folder, and are never hidden
	Shared []int32 // these folders are in the root folder
}

// Row is a folder as the database has it, without what follows from its subfolders.
type Row struct {
	StoredParent int32
	Updated      int64
	Count        int    // of the files directly in the folder
	Newest       int64  // when the newest of them was added
	files        []File // the oldest first; only SetFiles sets them
}

// Folder is a folder of a tree. Callers must not change it.
type Folder struct {
	Row
	ID, Parent int32     // only in the tree of a child, Parent can differ from StoredParent
	Children   []*Folder // the one with the newest file in or below it comes first
	hidden     bool
	Sums
}

// New returns a tree with an empty root folder. limits is nil unless the tree is for a child.
func New(owner int32, limits *Limits) *Tree {
	return (&Tree{Owner: owner, limits: limits}).With(map[int32]*Row{0: {}})
}

// Folder returns nil if the tree lacks or hides the folder.
func (tr *Tree) Folder(id int32) *Folder {
	if f := tr.folders.get(id); f != nil && !f.hidden {
		return f
	}
	return nil
}

// ParentsOf returns the ids of all folders above a folder, from the top level down, without the root folder.
func (tr *Tree) ParentsOf(id int32) (parents []int32) {
	for id = tr.Folder(id).Parent; id != 0; id = tr.Folder(id).Parent {
		parents = append(parents, id)
	}
	slices.Reverse(parents)
	return parents
}

// IsWithin reports whether a folder is one of tops, or below one. The root folder does not count.
func (tr *Tree) IsWithin(id int32, tops []int32) bool {
	for f := tr.Folder(id); f != nil && f.ID != 0; f = tr.Folder(f.Parent) {
		if slices.Contains(tops, f.ID) {
			return true
		}
	}
	return false
}

// Subtree returns the ids of some folders, each followed by all folders below it.
func (tr *Tree) Subtree(tops ...int32) (all []int32) {
	tr.walk(Area{Tops: tops}, func(f *Folder) bool {
		all = append(all, f.ID)
		return true
	})
	return all
}

// With returns the tree with some new or changed folders, by their ids. A nil row removes its folder. If nothing
// changes, the result is tr itself.
func (tr *Tree) With(rows map[int32]*Row) *Tree {
	next, changed := new(*tr), map[int32]*Folder{}
	var parents []int32
	for id, r := range rows {
		old := tr.folders.get(id)
		if (old == nil && r == nil) || (old != nil && r != nil && r.equal(old.Row)) {
			continue
		}
		changed[id] = nil
		if r != nil {
			changed[id] = &Folder{Row: *r, ID: id, Parent: tr.limits.parentOf(id, r)}
			parents = append(parents, changed[id].Parent)
		}
		if old != nil {
			parents = append(parents, old.Parent)
		}
		if tr.limits != nil {
			next.countFiles(tr, old, changed[id])
		}
	}
	if len(changed) == 0 {
		return tr
	}
	for i := 0; i < len(parents); i++ {
		if _, done := changed[parents[i]]; done {
			continue
		}
		if old := tr.folders.get(parents[i]); old != nil {
			changed[old.ID], parents = new(*old), append(parents, old.Parent)
		}
	}
	next.replace(tr, changed)
	return next
}

func (r *Row) equal(o Row) bool {
	return r.StoredParent == o.StoredParent && r.Updated == o.Updated && r.Count == o.Count && r.Newest == o.Newest && slices.Equal(r.files, o.files)
}

func (l *Limits) parentOf(id int32, r *Row) int32 {
	if l != nil && (slices.Contains(l.Chosen, id) || slices.Contains(l.Shared, id)) {
		return 0
	}
	return r.StoredParent
}

// replace puts folders into tr, which is a copy of old. They include all folders above them.
func (tr *Tree) replace(old *Tree, changed map[int32]*Folder) {
	left, entered := map[int32][]*Folder{}, map[int32][]*Folder{}
	for id, f := range changed {
		tr.folders.set(&old.folders, id, f)
		if before := old.Folder(id); before != nil && id != 0 {
			left[before.Parent] = append(left[before.Parent], before)
		}
		if f != nil && id != 0 {
			entered[f.Parent] = append(entered[f.Parent], f)
		}
	}
	var complete func(*Folder)
	complete = func(f *Folder) {
		for _, child := range entered[f.ID] {
			complete(child)
		}
		before := cmp.Or(old.Folder(f.ID), &Folder{Sums: Sums{Times: noTimes}})
		shown := slices.DeleteFunc(entered[f.ID], func(child *Folder) bool { return child.hidden })
		f.Children = exchanged(before.Children, left[f.ID], shown, newestFirst)
		f.updateSums(before.Sums, before.sumWith(left[f.ID]), f.sumWith(shown))
		f.hidden = tr.limits != nil && f.Total == 0 && f.ID != 0 && !slices.Contains(tr.limits.Chosen, f.ID)
	}
	if root := changed[0]; root != nil {
		complete(root)
	}
}

func newestFirst(a, b *Folder) int {
	return cmp.Or(cmp.Compare(b.LastAdded, a.LastAdded), cmp.Compare(b.ID, a.ID))
}

// exchanged returns a copy of a sorted list without some of its elements, and with others. It sorts removed and added.
func exchanged[T any](list, removed, added []T, compare func(a, b T) int) []T {
	if len(removed)+len(added) == 0 {
		return list
	}
	slices.SortFunc(removed, compare)
	slices.SortFunc(added, compare)
	all := make([]T, 0, len(list)-len(removed)+len(added))
	for len(removed)+len(added) > 0 {
		if len(added) == 0 || (len(removed) > 0 && compare(removed[0], added[0]) <= 0) {
			at, _ := slices.BinarySearchFunc(list, removed[0], compare)
			all, list, removed = append(all, list[:at]...), list[at+1:], removed[1:]
		} else {
			at, _ := slices.BinarySearchFunc(list, added[0], compare)
			all, list, added = append(append(all, list[:at]...), added[0]), list[at:], added[1:]
		}
	}
	return append(all, list...)
}
