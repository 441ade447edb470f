package catalog

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/bits-and-blooms/bitset"
	"github.com/teleplay/teleplay"
)

// maxSearchWords is how many words of a search text are compared. Later ones are ignored.
const maxSearchWords = 16

// search finds the files of a part that meet the conditions of a request, and for which each search word
// is in the name, the tags or the titles of the file, or in the name of a folder above it that the user
// sees. It returns the ids of those on the page of the request, and the number of all. It uses the search
// index of the owner.
func (t *tx) search(r fileRequest, p part) (ids []int32, total int, err error) {
	if r.named, err = r.view.folders(t, p.owner); err != nil {
		return nil, 0, err
	}
	n, rev, err := t.lockSearchIndex(p.owner)
	if err != nil {
		return nil, 0, err
	}
	hidden := &bitset.BitSet{}
	if r.HideSubtitles {
		if hidden, err = n.subtitleEntries(t, p.owner, rev); err != nil {
			n.mu.Unlock()
			return nil, 0, err
		}
	}
	n.find(r, p, hidden)
	// The search index can choose the files of a page only if it has no changes that are newer than
	// the transaction. It knows only when the owner has watched a file.
	if n.changed <= rev && (r.Sort != "watched_at" || p.owner == r.view.user) {
		defer n.mu.Unlock()
		return n.page(r), len(n.found), nil
	}
	for _, at := range n.found {
		ids = append(ids, n.ids[at])
	}
	n.mu.Unlock()
	total = len(ids)
	ids, err = t.listIDs(r, t.matching(r, p, true).and(t.db.dialect.inList("f.id", "$%d"), jsonList(ids...)))
	return ids, total, err
}

// find sets n.found to the files that search counts, without the entries in hidden. It ignores all words
// after the first maxSearchWords. Without words it finds nothing.
func (n *searchIndex) find(q fileRequest, p part, hidden *bitset.BitSet) {
	n.found = n.found[:0]
	words := searchWords(q.Search)
	if len(words) == 0 {
		return
	}
	var visible []uint64
	if !q.view.owns(p.owner) {
		visible = n.chosen(q.named)
	}
	n.matches.ClearAll().InPlaceUnion(&n.current)
	n.matches.InPlaceDifference(hidden)
	for _, word := range words[:min(len(words), maxSearchWords)] {
		n.words.find(word, n.filter.ClearAll())
		n.findInFolders(func(text string) bool { return strings.Contains(text, word) }, visible, &n.filter)
		if typed := typedWord(word); q.forgiving && typed.mayBeWrong() {
			n.words.findSimilar(typed, &n.filter)
			n.findInFolders(typed.matcher(), visible, &n.filter)
		}
		n.matches.InPlaceIntersection(&n.filter)
		if n.matches.None() {
			return
		}
	}
	if q.Kind != "" {
		n.matches.InPlaceIntersection(cmp.Or(n.ofKind[q.Kind], &bitset.BitSet{}))
	}
	if p.folders != nil {
		n.addFilesIn(n.chosen(p.folders), n.filter.ClearAll())
		n.matches.InPlaceIntersection(&n.filter)
	}
	n.found = n.matches.AppendTo(n.found)
	if q.hasFilters() {
		n.found = slices.DeleteFunc(n.found, func(at uint) bool {
			size := int64(n.sizes[at])
			return size < q.MinSize || q.MaxSize != nil && size > *q.MaxSize || !q.ids.matches(n.ids[at])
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
		for at, depth := n.folders[i].parent, 0; has[i] == 0 && at != 0 && depth < maxDepth; at, depth = n.folders[at].parent, depth+1 {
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
	err = d.readWithIndex(ctx, "find folders", user, func(t *tx) error {
		v, err := t.view(user)
		if err != nil {
			return err
		}
		var own, shared []int32
		for _, p := range v.allParts() {
			seen, err := v.folders(t, p.owner)
			if err != nil {
				return err
			}
			n, _, err := t.lockSearchIndex(p.owner)
			if err != nil {
				return err
			}
			ids := n.findFolders(searchWords(search))
			n.mu.Unlock()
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
		folders, err = list(t, scanFolder, selectFolder+`WHERE deleted_at IS NULL
			AND `+d.dialect.inList("id", "$2")+` AND (user_id = $1 OR `+d.dialect.inList("id", "$3")+`)
			ORDER BY name_sort, id LIMIT $4`, v.person, jsonList(append(own, shared...)...), jsonList(shared...), most)
		if err != nil {
			return err
		}
		return t.fillFolders(v, folders)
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
