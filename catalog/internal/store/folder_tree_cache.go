package store

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// maxTreeEvents is after how many events about files and folders a tree is read again instead of updated.
const maxTreeEvents = 1000

// FolderTree is the tree of one user's folders outside the trash, with the number of files in each
// folder. Folder 0 is the root folder. One query of short rows reads the tree. The names of folders
// and the preview files are read only for the folders that a response shows.
type FolderTree struct {
	user    int32
	rev     int64 // number of the user's newest event when the tree was read; a later event can mean that the tree is out of date
	Folders map[int32]*treeFolder
	derived sync.Map // what was computed from the library while the tree was up to date
}

type treeFolder struct {
	parent       int32
	children     []int32
	files, Total int       // files counts the files directly in the folder; total also counts those in all its subfolders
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
func (t *Tx) readTreeRows(user int32, condition string, args ...any) ([]treeRow, error) {
	return List(t, func(s Scanner) (r treeRow, err error) {
		err = s.Scan(&r.id, &r.parent, &r.files, (*sqldb.Time)(&r.newest))
		return r, err
	}, `SELECT d.id, coalesce(d.parent_id, 0), coalesce(s.files, 0), s.newest FROM folders d
			LEFT JOIN shelves s ON s.user_id = d.user_id AND s.folder_id = d.id WHERE d.deleted_at IS NULL AND `+condition+`
		UNION ALL SELECT 0, 0, coalesce(max(files), 0), max(newest) FROM shelves WHERE user_id = $1 AND folder_id = 0`, append([]any{user}, args...)...)
}

func (t *Tx) readTree(user int32, rev int64) (*FolderTree, error) {
	rows, err := t.readTreeRows(user, `d.user_id = $1`)
	if err != nil {
		return nil, err
	}
	empty := &FolderTree{user: user, Folders: map[int32]*treeFolder{0: {}}}
	return empty.with(rev, rows), nil
}

// with returns a copy of the tree with some new or changed folders. No folder may have a new parent.
func (tr *FolderTree) with(rev int64, rows []treeRow) *FolderTree {
	next, changed := &FolderTree{user: tr.user, rev: rev, Folders: maps.Clone(tr.Folders)}, map[int32]bool{}
	for _, r := range rows {
		if old := tr.Folders[r.id]; old != nil {
			r.children = slices.Clip(old.children)
		}
		next.Folders[r.id], changed[r.id] = &r.treeFolder, true
	}
	for _, r := range rows {
		for id := r.parent; !changed[id] && next.Folders[id] != nil; id = next.Folders[id].parent {
			above := *next.Folders[id]
			above.children = slices.Clip(above.children)
			next.Folders[id], changed[id] = &above, true
		}
		if parent := next.Folders[r.parent]; parent != nil && tr.Folders[r.id] == nil {
			parent.children = append(parent.children, r.id)
		}
	}
	next.sumSubtree(0, changed)
	return next
}

// sumSubtree computes total and top of a folder, and of the changed folders below it.
func (tr *FolderTree) sumSubtree(id int32, changed map[int32]bool) {
	n := tr.Folders[id]
	n.Total, n.top = n.files, nil
	if n.files > 0 {
		n.top = []int32{id}
	}
	for _, id := range n.children {
		child := tr.Folders[id]
		if changed[id] {
			tr.sumSubtree(id, changed)
		}
		n.Total += child.Total
		for _, folder := range child.top {
			n.top = tr.insertNewest(n.top, folder)
		}
	}
}

// updated returns the tree as a later transaction sees it. It reads only the folders that the events since then
// name, or whose files they name. It returns nil if that is not enough, for example after a move.
func (tr *FolderTree) updated(t *Tx, rev int64) (*FolderTree, error) {
	var files, folders []int32
	var removed bool
	events, err := List(t, func(s Scanner) (id int32, err error) {
		var kind, action string
		err = s.Scan(&kind, &action, &id)
		if kind == "file" {
			files = append(files, id)
		} else {
			folders, removed = append(folders, id), removed || action == "removed" && tr.Folders[id] != nil
		}
		return id, err
	}, `SELECT kind, action, object_id FROM events WHERE user_id = $1 AND rev > $2 AND kind IN ('file', 'folder') LIMIT $3`, tr.user, tr.rev, maxTreeEvents)
	if err != nil || len(events) == 0 {
		return tr, err
	}
	if removed || len(events) == maxTreeEvents {
		return nil, nil
	}
	in := t.DB.Dialect.InList
	ofFiles, err := List(t, ScanID, `SELECT DISTINCT coalesce(folder_id, 0) FROM files WHERE user_id + 0 = $1 AND `+in("id", "$2"),
		tr.user, sqldb.JSONList(files...))
	if err != nil {
		return nil, err
	}
	folders = append(folders, ofFiles...)
	rows, err := t.readTreeRows(tr.user, `d.user_id + 0 = $1 AND `+in("d.id", "$2"), sqldb.JSONList(folders...))
	if err != nil {
		return nil, err
	}
	parents, added := map[int32]int32{}, []int32(nil)
	for _, r := range rows {
		parents[r.id] = r.parent
		if tr.Folders[r.id] == nil {
			added = append(added, r.id)
		}
	}
	for _, id := range folders {
		parent, exists := parents[id]
		_, parentRead := parents[parent]
		if old := tr.Folders[id]; old != nil && (!exists || parent != old.parent) || !parentRead && tr.Folders[parent] == nil {
			return nil, nil
		}
	}
	next := tr.with(rev, rows)
	// No event names the subfolders of a restored folder, or the folder that a file has left.
	complete, err := t.Exists(`SELECT 1 WHERE (SELECT coalesce(sum(files), 0) FROM kinds WHERE user_id = $1 AND NOT trashed) = $2
		AND NOT EXISTS (SELECT 1 FROM folders WHERE user_id = $1 AND deleted_at IS NULL
		AND `+in("parent_id", "$3")+` AND `+t.DB.Dialect.NotInList("id", "$3")+`)`,
		tr.user, next.Folders[0].Total, sqldb.JSONList(added...))
	if !complete {
		return nil, err
	}
	return next, nil
}

// parentsOf returns the ids of all folders above a folder, from the top level down. The root folder
// is not among them.
func (tr *FolderTree) parentsOf(id int32) []int32 {
	var parents []int32
	for id != 0 {
		if id = tr.Folders[id].parent; id != 0 {
			parents = append(parents, id)
		}
	}
	slices.Reverse(parents)
	return parents
}

// Subtree returns the id of a folder and those of all folders below it.
func (tr *FolderTree) Subtree(id int32) []int32 {
	all := []int32{id}
	for i := 0; i < len(all); i++ {
		all = append(all, tr.Folders[all[i]].children...)
	}
	return all
}

// SelectLibraryEvent selects an event of user $1 about a file or a folder that is newer than $2.
const SelectLibraryEvent = `SELECT 1 FROM events WHERE user_id = $1 AND rev > $2 AND kind IN ('file', 'folder') LIMIT 1`

// Tree returns the tree of the user's folders as this transaction sees it.
func (t *Tx) Tree(user int32) (*FolderTree, error) {
	rev, err := t.Rev(user)
	if err != nil {
		return nil, err
	}
	c := t.DB.CacheOf(user)
	t.DB.mu.Lock()
	cached := c.tree
	t.DB.mu.Unlock()
	var tr *FolderTree
	if cached != nil && cached.rev <= rev && rev-cached.rev < MaxEvents {
		tr, err = cached.updated(t, rev)
	}
	if err == nil && tr == nil {
		tr, err = t.readTree(user, rev)
	}
	if err != nil || tr == cached {
		return tr, err
	}
	t.DB.mu.Lock()
	defer t.DB.mu.Unlock()
	if !t.Writes && (c.tree == nil || c.tree.rev < rev) {
		c.tree = tr
	}
	return tr, nil
}

// fromTree returns what compute finds out from the tree alone about the folders below tops, under a name.
func fromTree[T any](tr *FolderTree, name string, tops []int32, compute func() T) T {
	once, _ := tr.derived.LoadOrStore(fmt.Sprint(name, tops), sync.OnceValue(compute))
	return once.(func() T)()
}

// derived returns what compute finds out about a part, under a name. For all files of an owner, and for
// a part from sharedParts, it keeps the result until the owner's files, folders or works change.
func derived[T any](t *Tx, p Part, name string, compute func() (T, error)) (result T, err error) {
	if t.Writes || p.Folders != nil && p.tops == nil {
		return compute()
	}
	tr, err := t.Tree(p.Owner)
	if err != nil {
		return result, err
	}
	revision, err := t.worksRevision(p.Owner)
	if err != nil {
		return result, err
	}
	key := fmt.Sprint(name, p.tops)
	if p.child != nil {
		var ratings int64 // triggers raise this number, so no change of a rating can forget it
		if err := t.Row(`SELECT coalesce(max(number), 0) FROM work_changes WHERE user_id = $1`, p.Owner).Scan(&ratings); err != nil {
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
