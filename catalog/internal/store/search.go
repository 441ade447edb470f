package store

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/bits-and-blooms/bitset"
	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// search finds the files of a part that meet the conditions of a request, and for which each search word
// is in the name, the tags or the titles of the file, or in the name of a folder above it that the user
// sees. It returns the ids of those on the page of the request, and the number of all. It uses the search
// index of the owner.
func (t *Tx) search(r FileRequest, p Part) (ids []int32, total int, err error) {
	if r.Named, err = r.View.Folders(t, p.Owner); err != nil {
		return nil, 0, err
	}
	n, rev, err := t.LockSearchIndex(p.Owner)
	if err != nil {
		return nil, 0, err
	}
	hidden := &bitset.BitSet{}
	if r.HideSubtitles {
		if hidden, err = n.subtitleEntries(t, p.Owner, rev); err != nil {
			n.Mu.Unlock()
			return nil, 0, err
		}
	}
	n.find(r, p, hidden)
	// The search index can choose the files of a page only if it has no changes that are newer than
	// the transaction. It knows only when the owner has watched a file.
	if n.changed <= rev && (r.Sort != "watched_at" || p.Owner == r.View.User) {
		defer n.Mu.Unlock()
		return n.page(r), len(n.found), nil
	}
	for _, at := range n.found {
		ids = append(ids, n.IDs[at])
	}
	n.Mu.Unlock()
	total = len(ids)
	ids, err = t.listIDs(r, t.matching(r, p, true).And(t.DB.Dialect.InList("f.id", "$%d"), sqldb.JSONList(ids...)))
	return ids, total, err
}

// find sets n.found to the files that search counts, without the entries in hidden. Without words it finds nothing.
func (n *searchIndex) find(q FileRequest, p Part, hidden *bitset.BitSet) {
	n.found = n.found[:0]
	words := fulltext.Words(q.Search)
	if len(words) == 0 {
		return
	}
	var visible []uint64
	if !q.View.Owns(p.Owner) {
		visible = n.chosen(q.Named)
	}
	n.matches.ClearAll().InPlaceUnion(&n.current)
	n.matches.InPlaceDifference(hidden)
	for _, word := range words {
		n.words.Find(word, q.Forgiving, n.filter.ClearAll())
		n.findInFolders(fulltext.Matcher(word, q.Forgiving), visible, &n.filter)
		n.matches.InPlaceIntersection(&n.filter)
		if n.matches.None() {
			return
		}
	}
	if q.Kind != "" {
		n.matches.InPlaceIntersection(cmp.Or(n.ofKind[q.Kind], &bitset.BitSet{}))
	}
	if folders := p.Folders(); folders != nil {
		n.addFilesIn(n.chosen(folders), n.filter.ClearAll())
		n.matches.InPlaceIntersection(&n.filter)
	}
	n.found = n.matches.AppendTo(n.found)
	if q.hasFilters() {
		n.found = slices.DeleteFunc(n.found, func(at uint) bool {
			size := int64(n.sizes[at])
			return size < q.MinSize || q.MaxSize != nil && size > *q.MaxSize || !q.IDs.matches(n.IDs[at])
		})
	}
}

// chosen returns, for each entry of n.folders, 1 if it is one of these folders and otherwise 0.
func (n *searchIndex) chosen(folders []int32) []uint64 {
	chosen := make([]uint64, len(n.folders))
	for _, id := range folders {
		if at, known := n.folderAt[id]; known {
			chosen[at] = 1
		}
	}
	return chosen
}

// findInFolders adds to files those for which the name of their folder, or of a folder above it,
// matches. If visible is not nil, only the names of the folders that have 1 there count.
func (n *searchIndex) findInFolders(matches func(text string) bool, visible []uint64, files *bitset.BitSet) {
	has := make([]uint64, len(n.folders))
	for i, folder := range n.folders {
		if (visible == nil || visible[i] == 1) && matches(folder.text) {
			has[i] = 1
		}
	}
	if !slices.Contains(has, 1) {
		return
	}
	for i := range n.folders {
		for at, depth := n.folders[i].parent, 0; has[i] == 0 && at != 0 && depth < MaxDepth; at, depth = n.folders[at].parent, depth+1 {
			has[i] = has[at]
		}
	}
	n.addFilesIn(has, files)
}

// addFilesIn adds the files that are directly in some folders to a set. chosen has 1 for each of these
// folders, and 0 for the others. Computing 64 bits at a time is several times faster than setting each.
func (n *searchIndex) addFilesIn(chosen []uint64, files *bitset.BitSet) {
	n.bits = n.bits[:0]
	for folders := range slices.Chunk(n.inFolder, 64) {
		var bits uint64
		for i, folder := range folders {
			bits |= chosen[folder] << (i & 63)
		}
		n.bits = append(n.bits, bits)
	}
	files.InPlaceUnion(bitset.From(n.bits))
}

// FindFolders returns the folders that the user sees and whose names contain all words of a search text,
// sorted by name. The parameter most is the maximum number of folders.
func (d *DB) FindFolders(ctx context.Context, user int32, search string, most int) (folders []teleplay.Folder, err error) {
	err = d.ReadWithIndex(ctx, "find folders", user, func(t *Tx) error {
		v, err := t.View(user)
		if err != nil {
			return err
		}
		var own, shared []int32
		for _, p := range v.AllParts() {
			seen, err := v.Folders(t, p.Owner)
			if err != nil {
				return err
			}
			n, _, err := t.LockSearchIndex(p.Owner)
			if err != nil {
				return err
			}
			ids := n.findFolders(fulltext.Words(search))
			n.Mu.Unlock()
			if seen == nil {
				own = ids
			} else {
				slices.Sort(ids)
				notFound := func(id int32) bool {
					_, found := slices.BinarySearch(ids, id)
					return !found
				}
				shared = append(shared, slices.DeleteFunc(slices.Clone(seen), notFound)...)
			}
		}
		folders, err = List(t, ScanFolder, SelectFolder+`WHERE deleted_at IS NULL
			AND `+d.Dialect.InList("id", "$2")+` AND (user_id = $1 OR `+d.Dialect.InList("id", "$3")+`)
			ORDER BY name_sort, id LIMIT $4`, v.Person, sqldb.JSONList(append(own, shared...)...), sqldb.JSONList(shared...), most)
		if err != nil {
			return err
		}
		return t.FillFolders(v, folders)
	})
	return folders, err
}

// findFolders returns the ids of the folders whose own names contain all words. Without words it finds
// nothing.
func (n *searchIndex) findFolders(words []string) (ids []int32) {
	for id, at := range n.folderAt {
		if len(words) > 0 && !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(n.folders[at].text, word) }) {
			ids = append(ids, id)
		}
	}
	return ids
}

// maxSearchedContents is how many songs and episodes of one owner a search for works reads. If more files match,
// it reads the newest ones.
const maxSearchedContents = 1000

// NewestMedia returns the ids of the newest audio and video files that a search finds.
func (n *searchIndex) NewestMedia(r FileRequest, p Part) (ids []int32) {
	for _, r.Kind = range []teleplay.FileKind{teleplay.Audio, teleplay.Video} {
		n.find(r, p, &bitset.BitSet{})
		for _, at := range n.found[max(0, len(n.found)-maxSearchedContents):] {
			ids = append(ids, n.IDs[at])
		}
	}
	return ids
}
