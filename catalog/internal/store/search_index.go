package store

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/bits-and-blooms/bitset"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

const (
	// namesPerQuery is how many file names one query reads into the search index at most, so that
	// the query ends within the time limit of the database.
	namesPerQuery = 10_000
	// spareEntries is how many outdated entries the search index may have, in addition to half of all
	// entries. With more, it reads all file names again.
	spareEntries = 200
	// maxIndexLoads is how often one search loads the search index, if large changes keep outdating it.
	maxIndexLoads = 3
)

// searchIndex is the search index of one user. It has the words of the names and tags of the user's files
// outside the trash, in the form that fulltext.Text returns, and the values by which files are filtered
// and sorted. It stays in memory while the user is active, and takes a few hundred bytes a file. Indexes of
// the database cannot find a part of a word, and counting or sorting many search results would take
// too long there.
//
// Before each search the index is updated from the user's events, so it includes all changes that
// the transaction can see.
type searchIndex struct {
	Mu      sync.Mutex
	rev     int64          // number of the newest event that the search index includes
	changed int64          // the files and folders in the search index are the same since the event with this number
	words   fulltext.Index // the words in the names of the files

	// Each of these slices has one entry for each file. Everywhere else in the search index, a file is
	// given as the index of its entry. When a file changes, it gets a new entry.
	IDs       []int32   // the entries that load has read come first, oldest first
	created   []float64 // when the file was added, in ms since 1970
	watched   []float64 // when the user last watched the file, in ms since 1970; 0 = never
	inFolder  []int32   // the index of the file's folder in folders
	sizes     []float64
	durations []float64
	nameRanks []float64 // see searchIndex.nameRank
	names     []string  // the file's sort key
	hashes    []uint64  // see nameRow.hash

	current  bitset.BitSet                        // the newest entry of each file outside the trash
	ofKind   map[teleplay.FileKind]*bitset.BitSet // the entries of each kind of files
	byName   []int32                              // the entries that load has read, sorted by name
	folders  []searchFolder                       // the user's folders, also some that were deleted since; the first one is the root folder
	folderAt map[int32]int32                      // for the id of each folder, its index in folders

	// subtitles has the entries of the subtitle files that belong to a video. It is nil until a search needs
	// it, and again after an entry was added or became outdated.
	subtitles    *bitset.BitSet
	subtitlesRev int64 // the revision of the owner's works for which subtitles was read

	// These are kept from one search to the next only to reuse their memory.
	filter  bitset.BitSet // the files that meet one condition of the search
	matches bitset.BitSet // the files that meet all conditions
	found   []uint        // matches as a list
	bits    []uint64      // see addFilesIn
}

// searchFolder is a folder in the search index. A file is also found by the names of its folders.
type searchFolder struct {
	parent int32  // index of the parent folder in searchIndex.folders
	text   string // the indexed text of the folder's name
}

// outdatedIndex is the error which means that the search index of a user must read all file names again.
type outdatedIndex struct{ user int32 }

func (outdatedIndex) Error() string { return "the search index is outdated" }

// ReadWithIndex runs f as read does. f may call LockSearchIndex, for this user and for others. A search
// index is loaded before the transaction, because a million names take longer than one transaction may.
// Loading continues if ctx ends, so that the next search finds the index.
func (d *DB) ReadWithIndex(ctx context.Context, what string, user int32, f func(*Tx) error) error {
	if d.outerTx(ctx) != nil {
		return d.Read(ctx, what, f)
	}
	for loads := map[int32]int{}; loads[user] < maxIndexLoads; {
		loads[user]++
		if err := d.CacheOf(user).Index.loadIfMissing(user, func(f func(*Tx) error) error { return d.Read(context.WithoutCancel(ctx), what, f) }); err != nil {
			return err
		}
		var outdated outdatedIndex
		err := d.Read(ctx, what, func(t *Tx) error {
			if err := f(t); !errors.As(err, &outdated) {
				return err
			}
			return nil
		})
		if user = outdated.user; user == 0 {
			return err
		}
	}
	return sqldb.Unavailable("large changes of the library keep outdating the search index")
}

func (n *searchIndex) loadIfMissing(user int32, read func(func(*Tx) error) error) error {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	if n.IDs != nil {
		return nil
	}
	return n.Load(user, namesPerQuery, read)
}

// LockSearchIndex returns the user's search index, and the number of the newest event that the
// transaction sees. The index includes this event. The caller must unlock its mu.
func (t *Tx) LockSearchIndex(user int32) (n *searchIndex, rev int64, err error) {
	if rev, err = t.Rev(user); err != nil {
		return nil, 0, err
	}
	n = &t.DB.CacheOf(user).Index
	if t.Writes { // a write transaction may be undone, so its names must not get into the shared index
		n = &searchIndex{}
		if err := n.loadIfMissing(user, func(f func(*Tx) error) error { return f(t) }); err != nil {
			return nil, 0, err
		}
	}
	n.Mu.Lock()
	if n.IDs == nil || n.rev < rev {
		if err := n.update(t, user, rev); err != nil {
			n.IDs = nil // load the search index again next time, because this update may be incomplete
			n.Mu.Unlock()
			return nil, 0, err
		}
	}
	return n, rev, nil
}

// update brings the search index up to date with the user's events up to number rev, the newest
// event that the transaction sees. It fails with outdatedIndex if that is not possible.
func (n *searchIndex) update(t *Tx, user int32, rev int64) error {
	if outdated := len(n.IDs) - int(n.current.Count()); n.IDs == nil || rev-n.rev > MaxEvents || outdated > len(n.IDs)/2+spareEntries {
		return outdatedIndex{user}
	}
	changed, err := List(t, ScanID, `SELECT DISTINCT object_id FROM events WHERE user_id = $1 AND rev > $2 AND kind IN ('file', 'progress')`, user, n.rev)
	if err != nil {
		return err
	}
	actions, err := List(t, ScanText, `SELECT DISTINCT action FROM events WHERE user_id = $1 AND rev > $2 AND kind = 'folder'`, user, n.rev)
	if err != nil {
		return err
	}
	if len(changed)+len(actions) > 0 {
		n.changed = max(n.changed, rev)
	}
	if len(actions) > 0 {
		if err := n.loadFolders(t, user); err != nil {
			return err
		}
	}
	if err := n.updateFiles(t, user, changed); err != nil {
		return err
	}
	n.rev = rev
	// When a folder is moved to the trash or restored, a single event stands for all files in it.
	// Then the number of files no longer matches, or, by chance, as many files were removed as
	// added. So the search index is loaded again if the numbers differ, or if folders were both
	// removed and added.
	total, err := t.countAllFiles(user)
	if err != nil {
		return err
	}
	if total != int(n.current.Count()) || slices.Contains(actions, "removed") && slices.Contains(actions, "added") {
		return outdatedIndex{user}
	}
	return nil
}

// updateFiles reads these files again. A file keeps its entry if it has only got a mark, a playback
// position or a thumbnail.
func (n *searchIndex) updateFiles(t *Tx, user int32, ids []int32) error {
	outdated := n.entriesOf(ids)
	err := t.inBatches(ids, func(in string, args []any) error {
		rows, err := List(t, scanNameRow, selectNameRow+`AND id IN `+in, args...)
		for _, k := range rows {
			if at, known := outdated[k.id]; known && n.hashes[at] == k.hash() {
				n.watched[at] = float64(max(0, k.watched.UnixMilli()))
				delete(outdated, k.id)
			} else {
				n.add(k)
			}
		}
		return err
	}, user)
	for _, at := range outdated {
		n.current.Clear(at)
		n.subtitles = nil
	}
	return err
}

// entriesOf returns, by id, the current entries of those of the files that have one. It looks through all
// entries once, and skips most of them because of the last bits of their ids.
func (n *searchIndex) entriesOf(ids []int32) map[int32]uint {
	if len(ids) == 0 {
		return nil
	}
	const lastBits = 1<<20 - 1
	possible, wanted, entries := bitset.New(lastBits+1), make(map[int32]bool, len(ids)), map[int32]uint{}
	for _, id := range ids {
		possible.Set(uint(id & lastBits))
		wanted[id] = true
	}
	for at, id := range n.IDs {
		if possible.Test(uint(id&lastBits)) && wanted[id] && n.current.Test(uint(at)) {
			entries[id] = uint(at)
		}
	}
	return entries
}

// subtitleEntries returns the entries of the user's subtitle files that belong to a video. The parameter
// rev is the number of the newest event that the transaction sees.
func (n *searchIndex) subtitleEntries(t *Tx, user int32, rev int64) (*bitset.BitSet, error) {
	grouped, err := t.worksRevision(user)
	if err != nil || n.subtitles != nil && n.subtitlesRev == grouped {
		return n.subtitles, err
	}
	ids, err := t.subtitlesIn(user, Part{Owner: user})
	if err != nil {
		return nil, err
	}
	entries := &bitset.BitSet{}
	for _, at := range n.entriesOf(ids) {
		entries.Set(at)
	}
	if n.changed <= rev { // the result of a transaction that is older than the index is not kept
		n.subtitles, n.subtitlesRev = entries, grouped
	}
	return entries, nil
}

func (n *searchIndex) add(k nameRow) {
	at := int32(len(n.IDs))
	n.IDs, n.created = append(n.IDs, k.id), append(n.created, float64(k.created.UnixMilli()))
	n.watched, n.inFolder = append(n.watched, float64(max(0, k.watched.UnixMilli()))), append(n.inFolder, n.folderIndex(k.folder))
	n.sizes, n.durations = append(n.sizes, float64(k.size)), append(n.durations, k.duration)
	n.nameRanks, n.names = append(n.nameRanks, n.nameRank(k.name, k.id)), append(n.names, k.name)
	n.hashes, n.subtitles = append(n.hashes, k.hash()), nil
	n.words.Add(k.searchText(), at)
	n.current.Set(uint(at))
	if n.ofKind[k.kind] == nil {
		n.ofKind[k.kind] = &bitset.BitSet{}
	}
	n.ofKind[k.kind].Set(uint(at))
}
