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

// search finds the user's files for which each word of q.Search is in the name of the file or of a
// folder above it, and that have the folder and the kind of q. It returns the number of these files and
// their ids. If paged is true, ids has only the files that the page needs, and one more if another
// page follows.
func (t *tx) search(user int32, q teleplay.FileQuery, from *cursor) (ids []int32, total int, paged bool, err error) {
	n, rev, err := t.lockSearchIndex(user)
	if err != nil {
		return nil, 0, false, err
	}
	defer n.mu.Unlock()
	n.find(q)
	// The search index can choose the files of a page only if it has no changes that are newer than
	// the transaction.
	if n.changed > rev {
		for _, at := range n.found {
			ids = append(ids, n.ids[at])
		}
		return ids, len(ids), false, nil
	}
	return n.page(q, from), len(n.found), true, nil
}

// find sets n.found to the files that have the folder and the kind of q and match its search words. It
// ignores all words after the first maxSearchWords. Without words it finds nothing.
func (n *searchIndex) find(q teleplay.FileQuery) {
	n.found = n.found[:0]
	words := searchWords(q.Search)
	if len(words) == 0 {
		return
	}
	n.matches.ClearAll().InPlaceUnion(&n.current)
	for _, word := range words[:min(len(words), maxSearchWords)] {
		n.words.find(word, n.filter.ClearAll())
		n.findInFolders(word, &n.filter)
		n.matches.InPlaceIntersection(&n.filter)
	}
	if q.Kind != "" {
		n.matches.InPlaceIntersection(cmp.Or(n.ofKind[q.Kind], &bitset.BitSet{}))
	}
	if q.Folder != nil {
		n.filter.ClearAll()
		if at, known := n.folderAt[*q.Folder]; known {
			chosen := make([]uint64, len(n.folders))
			chosen[at] = 1
			n.addFilesIn(chosen, &n.filter)
		}
		n.matches.InPlaceIntersection(&n.filter)
	}
	n.found = n.matches.AppendTo(n.found)
}

// findInFolders adds to files those for which the name of their folder, or of a folder above it,
// contains the word.
func (n *searchIndex) findInFolders(word string, files *bitset.BitSet) {
	has := make([]uint64, len(n.folders))
	for i, folder := range n.folders {
		if strings.Contains(folder.text, word) {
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

// FindFolders returns the user's folders whose names contain all words of a search text, sorted by
// name. The parameter most is the maximum number of folders.
func (d *DB) FindFolders(ctx context.Context, user int32, search string, most int) (folders []teleplay.Folder, err error) {
	err = d.readWithIndex(ctx, "find folders", user, func(t *tx) error {
		n, _, err := t.lockSearchIndex(user)
		if err != nil {
			return err
		}
		ids := n.findFolders(searchWords(search))
		n.mu.Unlock()
		folders, err = list(t, scanFolder, selectFolder+`WHERE user_id = $1 AND deleted_at IS NULL AND `+d.dialect.inList("id", "$2")+` ORDER BY name_sort, id LIMIT $3`, user, jsonList(ids...), most)
		if err != nil || len(folders) == 0 {
			return err
		}
		tr, err := t.tree(user)
		if err != nil {
			return err
		}
		return t.fillFolders(tr, folders)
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
