package catalog

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"
)

// maxTreeEvents is after how many events about files and folders a tree is read again instead of updated.
const maxTreeEvents = 1000

// folderTree is the tree of one user's folders outside the trash, with the number of files in each
// folder. Folder 0 is the root folder. One query of short rows reads the tree. The names of folders
// and the preview files are read only for the folders that a response shows.
type folderTree struct {
	user    int32
	rev     int64 // number of the user's newest event when the tree was read; a later event can mean that the tree is out of date
	folders map[int32]*treeFolder
	derived sync.Map // what was computed from the library while the tree was up to date
}

type treeFolder struct {
	parent       int32
	children     []int32
	files, total int       // files counts the files directly in the folder; total also counts those in all its subfolders
	newest       time.Time // when the newest file directly in the folder was added; zero = the folder has no files
	// top has the ids of up to maxPreviews folders in which the previews of this folder can be:
	// this folder itself and folders below it. The folder with the newest file comes first.
	top []int32
}

// treeRow is a folder as the database has it, without what follows from its subfolders.
type treeRow struct {
	id int32
	treeFolder
}

// readTreeRows reads the root folder of a user, and the folders d that meet a condition.
func (t *tx) readTreeRows(user int32, condition string, args ...any) ([]treeRow, error) {
	return list(t, func(s scanner) (r treeRow, err error) {
		err = s.Scan(&r.id, &r.parent, &r.files, (*dbTime)(&r.newest))
		return r, err
	}, `SELECT d.id, coalesce(d.parent_id, 0), coalesce(s.files, 0), s.newest FROM folders d
			LEFT JOIN shelves s ON s.user_id = d.user_id AND s.folder_id = d.id WHERE d.deleted_at IS NULL AND `+condition+`
		UNION ALL SELECT 0, 0, coalesce(max(files), 0), max(newest) FROM shelves WHERE user_id = $1 AND folder_id = 0`, append([]any{user}, args...)...)
}

func (t *tx) readTree(user int32, rev int64) (*folderTree, error) {
	rows, err := t.readTreeRows(user, `d.user_id = $1`)
	if err != nil {
		return nil, err
	}
	empty := &folderTree{user: user, folders: map[int32]*treeFolder{0: {}}}
	return empty.with(rev, rows), nil
}

// with returns a copy of the tree with some new or changed folders. No folder may have a new parent.
func (tr *folderTree) with(rev int64, rows []treeRow) *folderTree {
	next, changed := &folderTree{user: tr.user, rev: rev, folders: maps.Clone(tr.folders)}, map[int32]bool{}
	for _, r := range rows {
		if old := tr.folders[r.id]; old != nil {
			r.children = slices.Clip(old.children)
		}
		next.folders[r.id], changed[r.id] = &r.treeFolder, true
	}
	for _, r := range rows {
		for id := r.parent; !changed[id] && next.folders[id] != nil; id = next.folders[id].parent {
			above := *next.folders[id]
			above.children = slices.Clip(above.children)
			next.folders[id], changed[id] = &above, true
		}
		if parent := next.folders[r.parent]; parent != nil && tr.folders[r.id] == nil {
			parent.children = append(parent.children, r.id)
		}
	}
	next.sumSubtree(0, changed)
	return next
}

// sumSubtree computes total and top of a folder, and of the changed folders below it.
func (tr *folderTree) sumSubtree(id int32, changed map[int32]bool) {
	n := tr.folders[id]
	n.total, n.top = n.files, nil
	if n.files > 0 {
		n.top = []int32{id}
	}
	for _, id := range n.children {
		child := tr.folders[id]
		if changed[id] {
			tr.sumSubtree(id, changed)
		}
		n.total += child.total
		for _, folder := range child.top {
			n.top = tr.insertNewest(n.top, folder)
		}
	}
}

// updated returns the tree as a later transaction sees it. It reads only the folders that the events since then
// name, or whose files they name. It returns nil if that is not enough, for example after a move.
func (tr *folderTree) updated(t *tx, rev int64) (*folderTree, error) {
	var files, folders []int32
	var removed bool
	events, err := list(t, func(s scanner) (id int32, err error) {
		var kind, action string
		err = s.Scan(&kind, &action, &id)
		if kind == "file" {
			files = append(files, id)
		} else {
			folders, removed = append(folders, id), removed || action == "removed" && tr.folders[id] != nil
		}
		return id, err
	}, `SELECT kind, action, object_id FROM events WHERE user_id = $1 AND rev > $2 AND kind IN ('file', 'folder') LIMIT $3`, tr.user, tr.rev, maxTreeEvents)
	if err != nil || len(events) == 0 {
		return tr, err
	}
	if removed || len(events) == maxTreeEvents {
		return nil, nil
	}
	in := t.db.dialect.inList
	ofFiles, err := list(t, scanID, `SELECT DISTINCT coalesce(folder_id, 0) FROM files WHERE user_id + 0 = $1 AND `+in("id", "$2"), tr.user, jsonList(files...))
	if err != nil {
		return nil, err
	}
	folders = append(folders, ofFiles...)
	rows, err := t.readTreeRows(tr.user, `d.user_id + 0 = $1 AND `+in("d.id", "$2"), jsonList(folders...))
	if err != nil {
		return nil, err
	}
	parents, added := map[int32]int32{}, []int32(nil)
	for _, r := range rows {
		parents[r.id] = r.parent
		if tr.folders[r.id] == nil {
			added = append(added, r.id)
		}
	}
	for _, id := range folders {
		parent, exists := parents[id]
		_, parentRead := parents[parent]
		if old := tr.folders[id]; old != nil && (!exists || parent != old.parent) || !parentRead && tr.folders[parent] == nil {
			return nil, nil
		}
	}
	next := tr.with(rev, rows)
	// No event names the subfolders of a restored folder, or the folder that a file has left.
	complete, err := t.exists(`SELECT 1 WHERE (SELECT coalesce(sum(files), 0) FROM kinds WHERE user_id = $1 AND NOT trashed) = $2
		AND NOT EXISTS (SELECT 1 FROM folders WHERE user_id = $1 AND deleted_at IS NULL
		AND `+in("parent_id", "$3")+` AND `+t.db.dialect.notInList("id", "$3")+`)`,
		tr.user, next.folders[0].total, jsonList(added...))
	if !complete {
		return nil, err
	}
	return next, nil
}

// parentsOf returns the ids of all folders above a folder, from the top level down. The root folder
// is not among them.
func (tr *folderTree) parentsOf(id int32) []int32 {
	var parents []int32
	for id != 0 {
		if id = tr.folders[id].parent; id != 0 {
			parents = append(parents, id)
		}
	}
	slices.Reverse(parents)
	return parents
}

// subtree returns the id of a folder and those of all folders below it.
func (tr *folderTree) subtree(id int32) []int32 {
	all := []int32{id}
	for i := 0; i < len(all); i++ {
		all = append(all, tr.folders[all[i]].children...)
	}
	return all
}

// selectLibraryEvent selects an event of user $1 about a file or a folder that is newer than $2.
const selectLibraryEvent = `SELECT 1 FROM events WHERE user_id = $1 AND rev > $2 AND kind IN ('file', 'folder') LIMIT 1`

// tree returns the tree of the user's folders as this transaction sees it.
func (t *tx) tree(user int32) (*folderTree, error) {
	rev, err := t.rev(user)
	if err != nil {
		return nil, err
	}
	c := t.db.cacheOf(user)
	t.db.mu.Lock()
	cached := c.tree
	t.db.mu.Unlock()
	var tr *folderTree
	if cached != nil && cached.rev <= rev && rev-cached.rev < maxEvents {
		tr, err = cached.updated(t, rev)
	}
	if err == nil && tr == nil {
		tr, err = t.readTree(user, rev)
	}
	if err != nil || tr == cached {
		return tr, err
	}
	t.db.mu.Lock()
	defer t.db.mu.Unlock()
	if !t.writes && (c.tree == nil || c.tree.rev < rev) {
		c.tree = tr
	}
	return tr, nil
}

// fromTree returns what compute finds out from the tree alone about the folders below tops, under a name.
func fromTree[T any](tr *folderTree, name string, tops []int32, compute func() T) T {
	once, _ := tr.derived.LoadOrStore(fmt.Sprint(name, tops), sync.OnceValue(compute))
	return once.(func() T)()
}

// derived returns what compute finds out about a part, under a name. For all files of an owner, and for
// a part from sharedParts, it keeps the result until the owner's files, folders or works change.
func derived[T any](t *tx, p part, name string, compute func() (T, error)) (result T, err error) {
	if t.writes || p.folders != nil && p.tops == nil {
		return compute()
	}
	tr, err := t.tree(p.owner)
	if err != nil {
		return result, err
	}
	revision, err := t.worksRevision(p.owner)
	if err != nil {
		return result, err
	}
	key := fmt.Sprint(name, p.tops)
	if p.child != nil {
		var ratings int64 // triggers raise this number, so no change of a rating can forget it
		if err := t.row(`SELECT coalesce(max(number), 0) FROM work_changes WHERE user_id = $1`, p.owner).Scan(&ratings); err != nil {
			return result, err
		}
		key, revision = key+p.child.key, revision+ratings
	}
	type entry struct {
		revision int64
		result   T
	}
	if known, ok := tr.derived.Load(key); ok && known.(entry).revision == revision {
		return known.(entry).result, nil
	}
	if result, err = compute(); err == nil {
		tr.derived.Store(key, entry{revision, result})
	}
	return result, err
}
