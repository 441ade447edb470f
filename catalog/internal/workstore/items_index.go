package workstore

import (
	"math"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/works/items"
)

// itemIndex has the entries that one user's lists of items have needed so far. It stays in memory, because no index of
// the database has their names, or knows which version of an episode the user sees. The entries have no marks, so a
// saved position changes nothing here.
type itemIndex struct {
	mu      store.TxLock
	used    time.Time
	tops    []int32 // see View.Tops
	stamps  map[int32]libraryStamp
	works   map[int32]*workItems
	folders map[int32]*items.Entry
	files   map[int32]*fileItem     // nil = the user does not see the file
	byPlace []*fileItem             // the file that a search has found last at each browse.Hit.Place
	sets    map[fileSet][]*fileItem // each is complete, and in no order

	workFeatures map[int32]workFeatures
	clipFeatures map[int32]items.Features // of the videos without a work
}

// DropIdle implements store.Shrinker. If there is room, it keeps the entries of works, which the first screens of an app need.
func (n *itemIndex) DropIdle(before time.Time, hasRoom bool) {
	if !n.mu.TryLock() {
		return
	}
	defer n.mu.Unlock()
	if n.used.Before(before) {
		n.dropFiles()
		if !hasRoom {
			n.dropWorks()
		}
	}
}

func (n *itemIndex) dropWorks() {
	n.works, n.workFeatures = map[int32]*workItems{}, map[int32]workFeatures{}
}

// dropEntries drops the entries of one work, also for the work that links to them.
func (n *itemIndex) dropEntries(work int32) {
	if w := n.works[work]; w != nil {
		w.of, w.next = nil, nil
		delete(n.works, work)
	}
}

func (n *itemIndex) dropFiles() {
	n.folders, n.files, n.sets = map[int32]*items.Entry{}, map[int32]*fileItem{}, map[fileSet][]*fileItem{}
	n.byPlace, n.clipFeatures = nil, map[int32]items.Features{}
}

// libraryStamp is a state of one owner's library.
type libraryStamp struct {
	rows, works int64             // see Tx.ChangesSince and changedWorks
	tree        *store.FolderTree // the result of View.Tree
	folders     *store.FolderTree // all folders of an owner who is not the user's person
}

// libraryChanges has ids, in any order and maybe repeated.
type libraryChanges struct {
	works, files, folders []int32
	tooMany               bool
}

// updateIndex brings the index to the state of the transaction. If that is older than the previous one, the stamps go
// back too. So the next transaction drops what this one has read too early.
func (r *itemReader) updateIndex() (err error) {
	n, stamps, tops := r.index, map[int32]libraryStamp{}, r.view.Tops()
	changes := libraryChanges{tooMany: !slices.Equal(tops, n.tops)}
	for _, owner := range r.view.Owners() {
		if stamps[owner], err = r.addChanges(&changes, owner, n.stamps[owner]); err != nil {
			return err
		}
	}
	if changes.tooMany {
		n.dropWorks()
		n.dropFiles()
	} else if err = r.applyChanges(changes); err != nil {
		stamps = nil // the sets may be incomplete
	}
	n.stamps, n.tops, n.used = stamps, tops, r.t.DB.Now()
	return err
}

// addChanges adds what has changed in an owner's library since a stamp, and returns the new stamp.
func (r *itemReader) addChanges(c *libraryChanges, owner int32, old libraryStamp) (now libraryStamp, err error) {
	if now.tree, err = r.view.Tree(r.t, owner); err != nil {
		return now, err
	}
	now.folders = r.view.Trees[owner]
	if c.tooMany || old.tree == nil {
		c.tooMany = true
		if now.rows, err = r.t.LastChange(owner); err == nil {
			_, now.works, err = changedWorks(r.t, owner, math.MaxInt64)
		}
		return now, err
	}
	rows, err := r.t.ChangesSince(owner, old.rows)
	if err != nil {
		return now, err
	}
	changed, newest, err := changedWorks(r.t, owner, old.works)
	if err != nil {
		return now, err
	}
	now.rows, now.works = rows.Number, newest
	c.works, c.files, c.folders = slices.Concat(c.works, changed, rows.Works()), append(c.files, rows.Files...), append(c.folders, rows.Folders...)
	if r.view.Child != nil {
		for f := range now.tree.ChangedFiles(old.tree) {
			c.files, c.works = append(c.files, f.ID), append(c.works, f.Work)
		}
	}
	if owner != r.view.Person { // a folder may have entered or left a share
		var below []int32
		below, err = r.idsInFolders(owner, now.folders.Subtree(now.folders.MovedFolders(old.folders)...))
		c.files = append(c.files, below...)
	}
	c.tooMany = (now.rows > old.rows && !rows.Complete) || len(c.works)+len(c.files) > maxPatched
	return now, err
}

// applyChanges drops the changed entries, and reads those again that belong to a set.
func (r *itemReader) applyChanges(c libraryChanges) error {
	n := r.index
	for _, id := range c.folders {
		delete(n.folders, id)
	}
	ofFiles, err := r.idsOfFiles("work_id", "id", c.files)
	c.works = append(c.works, ofFiles...)
	for _, id := range c.works {
		n.dropEntries(id)
		delete(n.workFeatures, id)
	}
	if err == nil {
		err = r.dropClipFeatures(c.files)
	}
	if err != nil || len(n.files)+len(n.sets) == 0 {
		return err
	}
	ofWorks, err := r.idsOfFiles("id", "work_id", c.works)
	if err != nil {
		return err
	}
	changed, touched := slices.Compact(slices.Sorted(slices.Values(append(c.files, ofWorks...)))), map[fileSet]bool{}
	for _, id := range changed {
		if f := n.files[id]; f != nil {
			f.outdated = true
			for _, set := range n.setsOf(f) {
				touched[set] = true
			}
		}
		delete(n.files, id)
	}
	for set := range touched {
		n.sets[set] = slices.DeleteFunc(n.sets[set], func(f *fileItem) bool { return f.outdated })
	}
	current, err := r.fileItems(changed)
	for _, f := range current {
		for _, set := range n.setsOf(f) {
			n.sets[set] = append(n.sets[set], f)
		}
	}
	return err
}

// setsOf returns those sets of the index to which a file belongs.
func (n *itemIndex) setsOf(f *fileItem) (sets []fileSet) {
	for _, set := range []fileSet{f.set, {f.set.owner, allPhotos}} {
		if _, known := n.sets[set]; known && (set == f.set || f.isPhoto) {
			sets = append(sets, set)
		}
	}
	return sets
}

// idsOfFiles returns the values in one column of the files that have one of some ids in another column.
func (r workReader) idsOfFiles(column, by string, ids []int32) ([]int32, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	return store.List(r.t, store.ScanID, `SELECT coalesce(`+column+`, 0) FROM files WHERE `+r.t.DB.Dialect.InList(by, "$1"), sqldb.JSONList(ids...))
}

// idsInFolders returns the files directly in some folders of an owner, also those that the user does not see.
func (r workReader) idsInFolders(owner int32, folders []int32) ([]int32, error) {
	if len(folders) == 0 {
		return nil, nil
	}
	d := r.t.DB.Dialect
	return store.List(r.t, store.ScanID, `SELECT id FROM files`+d.IndexedBy("files_shelf")+`
		WHERE user_id = $1 AND deleted_at IS NULL AND `+d.InList("coalesce(folder_id, 0)", "$2"), owner, sqldb.JSONList(folders...))
}
