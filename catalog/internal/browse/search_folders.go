package browse

import (
	"cmp"
	"slices"
	"strings"

	"github.com/bits-and-blooms/bitset"
	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// searchFolders has the folders of a search index, also some that were deleted since. Each keeps its entry, because
// the files refer to it. Entry 0 is the root folder.
type searchFolders struct {
	ids      []int32
	parents  []int32 // as entries
	names    []int32 // the number of the current name
	sortKeys []string
	entries  map[int32]int32

	// Each name that a folder has had has a number. Name 0 is empty.
	texts []string // in the form that fulltext.Text returns
	named []int32  // the entry of the name's folder
	words fulltext.Index
}

func newSearchFolders() searchFolders {
	x := searchFolders{entries: map[int32]int32{}, texts: []string{""}, named: []int32{0}}
	x.entry(0)
	return x
}

// entry returns the entry of a folder. It adds an unknown folder without a name.
func (x *searchFolders) entry(id int32) int32 {
	at, known := x.entries[id]
	if !known {
		at = int32(len(x.ids))
		x.entries[id], x.ids, x.parents = at, append(x.ids, id), append(x.parents, 0)
		x.names, x.sortKeys = append(x.names, 0), append(x.sortKeys, "")
	}
	return at
}

// read adds or updates the folders that a condition selects, and returns their ids.
func (x *searchFolders) read(t *store.Tx, where string, args ...any) ([]int32, error) {
	return store.List(t, func(s store.Scanner) (id int32, err error) {
		var parent int32
		var name, sortKey string
		if err := s.Scan(&id, &parent, &name, &sortKey); err != nil {
			return 0, err
		}
		at, above, text := x.entry(id), x.entry(parent), fulltext.Text(name)
		x.parents[at], x.sortKeys[at] = above, sortKey
		if text != x.texts[x.names[at]] {
			x.names[at], x.texts, x.named = int32(len(x.texts)), append(x.texts, text), append(x.named, at)
			x.words.Add(text, x.names[at])
		}
		return id, nil
	}, `SELECT id, coalesce(parent_id, 0), name, name_sort FROM folders WHERE `+where, args...)
}

// find returns the entries of the folders whose names have a search word.
func (x *searchFolders) find(word string, forgiving bool) (entries []int32) {
	found := bitset.New(uint(len(x.texts)))
	x.words.Find(word, forgiving, found)
	for name := range found.EachSet() {
		if at := x.named[name]; x.names[at] == int32(name) {
			entries = append(entries, at)
		}
	}
	return entries
}

// firstByName returns the ids of the first seen folders whose names have all words of a search, at most count.
func (x *searchFolders) firstByName(search string, isSeen func(id int32) bool, count int) (ids []int32) {
	words, matches := fulltext.Words(search), fulltext.Matcher(search, false)
	if len(words) == 0 || count < 1 {
		return nil
	}
	byName := func(a, b int32) int {
		return cmp.Or(strings.Compare(x.sortKeys[a], x.sortKeys[b]), cmp.Compare(x.ids[a], x.ids[b]))
	}
	var first []int32
	for _, at := range x.find(words[0], false) {
		if (len(first) == count && byName(at, first[count-1]) > 0) || !matches(x.texts[x.names[at]]) || !isSeen(x.ids[at]) {
			continue
		}
		place, _ := slices.BinarySearchFunc(first, at, byName)
		first = slices.Insert(first[:min(len(first), count-1)], place, at)
	}
	for _, at := range first {
		ids = append(ids, x.ids[at])
	}
	return ids
}

// folderSet has 1 or 0 for each entry of searchFolders.
type folderSet []uint8

// has is always true for the nil set.
func (set folderSet) has(at int32) bool { return set == nil || set[at] == 1 }

func (x *searchFolders) setOf(ids []int32) folderSet {
	set := make(folderSet, len(x.ids))
	for _, id := range ids {
		if at, known := x.entries[id]; known {
			set[at] = 1
		}
	}
	return set
}

// withAllBelow adds the subfolders of all depths to a set, and returns it.
func (x *searchFolders) withAllBelow(set folderSet) folderSet {
	for grown := uint8(1); grown == 1; { // a few passes without branches are faster than following each folder's parents
		grown = 0
		for at, parent := range x.parents {
			grown |= set[parent] &^ set[at]
			set[at] |= set[parent]
		}
	}
	return set
}

// filesOf returns the files that are directly in the folders of the set, given the folder of each file. Computing
// 64 bits at a time is several times faster than setting each.
func (set folderSet) filesOf(inFolder []int32) *bitset.BitSet {
	all := make([]uint64, 0, len(inFolder)/64+1)
	for folders := range slices.Chunk(inFolder, 64) {
		var bits uint64
		for i, folder := range folders {
			bits |= uint64(set[folder]) << (i & 63)
		}
		all = append(all, bits)
	}
	return bitset.From(all)
}
