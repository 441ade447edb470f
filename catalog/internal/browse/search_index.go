package browse

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/bits-and-blooms/bitset"
	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tree"
)

const (
	// namesPerQuery is how many names one query reads into the search index at most, so that
	// the query ends within the time limit of the database.
	namesPerQuery = 10_000
	// spareEntries is how many outdated entries the search index may have, in addition to half of all
	// entries. With more, it reads all file names again.
	spareEntries = 200
	// maxIndexLoads is how often one search loads the search index, if large changes keep outdating it.
	maxIndexLoads = 3
)

// searchIndex is the search index of one owner. It has the words of the names and tags of the owner's files outside the trash,
// and the values by which files are filtered and sorted. Indexes of the database cannot find a part of a word, and
// counting or sorting many search results would take too long there.
//
// Before each search it reads the files and folders that have changed, so it includes all that the transaction sees.
type searchIndex struct {
	mu     sync.Mutex
	loaded atomic.Bool // a transaction waits for mu only if this is true, because loading may outlast it
	searchData
}

type searchData struct {
	version searchVersion // the newest that the index includes
	changed searchVersion // the files and folders are the same since this one
	words   fulltext.Index
	folders searchFolders

	// Each of these has one entry for each file. Everywhere else in the search index, a file is
	// given as the index of its entry. When the words of a file change, it gets a new entry.
	IDs         []int32
	created     numberColumn // when the file was added, in ms since 1970
	watched     numberColumn // when the owner last watched the file, in ms since 1970; 0 = never
	inFolder    []int32      // the entry of the file's folder
	works       []int32      // 0 = the file has none
	classes     []tree.Class
	sizes       numberColumn
	durations   numberColumn
	nameRanks   numberColumn // see searchIndex.nameRank
	names       []string     // the file's sort key
	hashes      []uint64     // of its words
	titles      []string     // the file's sort key for the order byTitle
	titleStarts numberColumn // see titleStart

	ascending       int            // the ids of so many first entries ascend
	later           map[int32]uint // by id, the newest entry of each file that has one after these
	current         bitset.BitSet  // the newest entry of each file outside the trash
	songs, episodes bitset.BitSet
	byName          []int32         // the entries that Load has read, sorted by name
	withoutTitles   map[uint]string // the words of the entries whose titles may be private, without these
	lastChild       childEntries    // of the child who has searched last

	// These are kept from one search to the next only to reuse their memory.
	withWord, matches bitset.BitSet
}

// searchVersion has the numbers of an owner's newest event and newest change. Only events tell of titles and playback positions.
type searchVersion struct{ rev, change int64 }

func (v searchVersion) isAfter(o searchVersion) bool { return v.rev > o.rev || v.change > o.change }

func readSearchVersion(t *store.Tx, owner int32) (v searchVersion, err error) {
	err = t.Row(`SELECT rev, (`+store.SelectLastChange+`) FROM users WHERE id = $1`, owner).Scan(&v.rev, &v.change)
	return v, sqldb.MapNoRows(err, "There is no such user.")
}

// outdatedIndex is the error which means that the search index of an owner must read all names again.
type outdatedIndex struct{ owner int32 }

func (outdatedIndex) Error() string { return "the search index is outdated" }

// ReadWithIndex runs f as Read does. f may search the files of this user and of others. A search
// index is loaded before the transaction, because a million names take longer than one transaction may.
// Loading continues if ctx ends, so that the next search finds the index. With the user 0, it loads only what f asks for.
func ReadWithIndex(ctx context.Context, d *store.DB, what string, user int32, f func(*store.Tx) error) error {
	if d.InOnce(ctx) {
		return d.Read(ctx, what, f)
	}
	return readWithIndex(ctx, context.WithoutCancel(ctx), d, what, user, f)
}

// PreloadSearch loads or updates the search indexes that a user needs. Unlike a search, it stops when ctx ends.
func (b Browser) PreloadSearch(ctx context.Context, user int32) error {
	return readWithIndex(ctx, ctx, b.DB, "load the search index", user, store.WithView(user, func(t *store.Tx, v *store.View) error {
		return searchAllParts(t, v, func(searcher) {})
	}))
}

func readWithIndex(ctx, loading context.Context, d *store.DB, what string, owner int32, f func(*store.Tx) error) error {
	for loads := map[int32]int{}; loads[owner] < maxIndexLoads; {
		loads[owner]++
		if owner != 0 {
			read := func(f func(*store.Tx) error) error { return d.Read(loading, what, f) }
			if err := store.Cached[searchIndex](d, owner).loadIfMissing(owner, read); err != nil {
				return err
			}
		}
		var outdated outdatedIndex
		err := d.Read(ctx, what, func(t *store.Tx) error {
			if err := f(t); !errors.As(err, &outdated) {
				return err
			}
			return nil
		})
		if owner = outdated.owner; owner == 0 {
			return err
		}
	}
	return sqldb.Unavailable("large changes of the library keep outdating the search index")
}

func (n *searchIndex) loadIfMissing(owner int32, read func(func(*store.Tx) error) error) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.loaded.Load() {
		return nil
	}
	return n.Load(owner, namesPerQuery, read)
}

// lockSearchIndex returns the owner's search index with all changes that the transaction sees, and reports whether it
// has later ones. The caller must unlock it.
func lockSearchIndex(t *store.Tx, owner int32) (n *searchIndex, isNewer bool, err error) {
	version, err := readSearchVersion(t, owner)
	if err != nil {
		return nil, false, err
	}
	n = store.Cached[searchIndex](t.DB, owner)
	if t.Writes { // a write transaction may be undone, so its names must not get into the shared index
		n = &searchIndex{}
		if err := n.loadIfMissing(owner, func(f func(*store.Tx) error) error { return f(t) }); err != nil {
			return nil, false, err
		}
	}
	if !n.loaded.Load() {
		return nil, false, outdatedIndex{owner}
	}
	n.mu.Lock()
	if err := n.update(t, owner, version); err != nil {
		n.mu.Unlock()
		return nil, false, err
	}
	return n, n.changed.isAfter(version), nil
}

// update brings the search index to the version of a transaction. It fails with outdatedIndex if that is not possible.
// After any other error, the next update repeats this one. So a cancelled search does not cost the index.
func (n *searchIndex) update(t *store.Tx, owner int32, to searchVersion) error {
	if !n.loaded.Load() {
		return outdatedIndex{owner}
	}
	if !to.isAfter(n.version) {
		return nil
	}
	c, err := searchChanges(t, owner, n.version, to)
	if err != nil {
		return err
	}
	if outdated := len(n.IDs) - int(n.current.Count()); !c.Complete || outdated > len(n.IDs)/2+spareEntries {
		n.loaded.Store(false)
		return outdatedIndex{owner}
	}
	if len(c.Files)+len(c.Folders) > 0 && to.isAfter(n.changed) {
		n.changed = to
	}
	if err := n.readAgain(t, owner, c); err != nil {
		return err
	}
	n.version = to
	return nil
}

// searchChanges returns what has changed between a version and that of the transaction.
func searchChanges(t *store.Tx, owner int32, from, to searchVersion) (store.Changes, error) {
	c, err := t.ChangesBetween(owner, from.change, to.change)
	if err != nil || to.rev-from.rev > store.MaxEvents {
		return store.Changes{}, err
	}
	files, err := store.List(t, store.ScanID, `SELECT object_id FROM events WHERE user_id = $1 AND rev > $2 AND kind IN ('file', 'progress')`, owner, from.rev)
	c.Files = store.Union(c.Files, files)
	return c, err
}

func (n *searchIndex) readAgain(t *store.Tx, owner int32, c store.Changes) error {
	where := store.WithoutIndex(`user_id = $1 AND deleted_at IS NULL`) + ` AND ` + t.DB.Dialect.InList("id", "$2")
	for ids := range slices.Chunk(c.Folders, store.BatchSize) {
		if _, err := n.folders.read(t, where, owner, sqldb.JSONList(ids...)); err != nil {
			return err
		}
	}
	for ids := range slices.Chunk(c.Files, store.BatchSize) {
		present, err := n.readFiles(t, where, owner, sqldb.JSONList(ids...))
		if err != nil {
			return err
		}
		for _, id := range store.Without(ids, store.Union(present)) {
			if at, known := n.entry(id); known {
				n.current.Clear(at)
			}
		}
		t.ResetTimeout()
	}
	return nil
}

// entry returns the newest entry of a file.
func (n *searchIndex) entry(id int32) (at uint, known bool) {
	if at, known = n.later[id]; known {
		return at, true
	}
	i, known := slices.BinarySearch(n.IDs[:n.ascending], id)
	return uint(i), known
}
