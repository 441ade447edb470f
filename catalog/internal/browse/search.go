package browse

import (
	"context"
	"slices"
	"weak"

	"github.com/bits-and-blooms/bitset"
	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tree"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// searcher is the locked search index of an owner, with what the user sees of it.
type searcher struct {
	*searchIndex
	user    int32
	part    store.Part
	shared  folderSet         // nil = the user's person is the owner
	child   *store.FolderTree // nil = the user is no child
	isNewer bool              // the index has changes that the transaction does not see
}

// withSearcher runs f, which must not use the database. The transaction must be one of ReadWithIndex.
func withSearcher(t *store.Tx, v *store.View, p store.Part, f func(searcher)) (err error) {
	s := searcher{user: v.User, part: p}
	if v.Child != nil {
		if s.child, err = v.FileTree(t, p.Owner); err != nil {
			return err
		}
	}
	if s.searchIndex, s.isNewer, err = lockSearchIndex(t, p.Owner); err != nil {
		return err
	}
	defer s.mu.Unlock()
	if p.Owner != v.Person {
		s.shared = s.folders.withAllBelow(s.folders.setOf(v.TopsOf(p.Owner)))
	}
	f(s)
	return nil
}

// searchPart returns the ids of the files of a part that are on the page of a request with a search, and the number of all.
func searchPart(t *store.Tx, r fileRequest, p store.Part) (ids []int32, total int, err error) {
	var isPage bool
	err = withSearcher(t, r.View, p, func(s searcher) {
		found := s.find(r)
		// The search index knows only when the owner has watched a file.
		total, isPage = int(found.Count()), !s.isNewer && (r.Sort != "watched_at" || p.Owner == r.View.User)
		if isPage {
			ids = s.page(found, r)
		} else {
			ids = s.idsOf(found)
		}
	})
	if err == nil && !isPage {
		ids, err = listIDs(t, r, matching(t, r, p, true).And(t.DB.Dialect.InList("f.id", "$%d"), sqldb.JSONList(ids...)))
	}
	return ids, total, err
}

// find returns the entries of the files that meet the conditions of a request, and for which each search word is in the name,
// the tags or the titles of the file, or in the name of a folder above it that the user sees. A search without words finds
// nothing, but the order byTitle needs no search. The next search overwrites the result.
func (s searcher) find(r fileRequest) *bitset.BitSet {
	words := fulltext.Words(r.Search)
	if len(words) == 0 && (r.Search != "" || r.Sort != byTitle) {
		return s.matches.ClearAll()
	}
	s.current.CopyFull(&s.matches)
	for _, word := range words {
		s.words.Find(word, r.Forgiving, s.withWord.ClearAll())
		s.dropPrivateMatches(word, r.Forgiving)
		if named := s.foldersNamed(word, r.Forgiving); named != nil {
			s.withWord.InPlaceUnion(s.folders.withAllBelow(named).filesOf(s.inFolder))
		}
		s.matches.InPlaceIntersection(&s.withWord)
		if s.matches.None() {
			return &s.matches
		}
	}
	within := s.shared
	if !s.part.Whole {
		if folders := s.part.Folders(); folders != nil {
			within = s.folders.setOf(folders)
		}
	}
	if len(words) == 0 && within != nil { // this is faster than the loop below, if all files match
		s.matches.InPlaceIntersection(within.filesOf(s.inFolder))
	}
	classes, hasFilters := r.treeFilter(), r.hasFilters() || len(r.HideWorks) > 0
	if s.child != nil {
		s.dropHiddenMatches()
	}
	if classes == tree.All && within == nil && !hasFilters {
		return &s.matches
	}
	for at := range s.matches.EachSet() {
		if !(tree.File{Class: s.classes[at]}).In(classes) || (within != nil && !within.has(s.inFolder[at])) ||
			(hasFilters && !r.accepts(s.IDs[at], s.works[at], int64(s.sizes.numbers[at]))) {
			s.matches.Clear(at)
		}
	}
	return &s.matches
}

// childEntries remembers which entries of a search index a child sees. One letter finds most files, and asking the
// child's tree for each of them is slow.
type childEntries struct {
	user          int32
	tree          weak.Pointer[store.FolderTree]
	checked, seen bitset.BitSet // seen is valid only for checked entries
}

// dropHiddenMatches removes the files that the child does not see from s.matches.
func (s searcher) dropHiddenMatches() {
	c := &s.lastChild
	if old := c.tree.Value(); old == nil || c.user != s.user {
		c.checked.ClearAll()
	} else if old != s.child {
		for f := range s.child.ChangedFiles(old) {
			if at, known := s.entry(f.ID); known {
				c.checked.Clear(at)
			}
		}
	}
	c.user, c.tree = s.user, weak.Make(s.child)
	for at := range s.matches.Difference(&c.checked).EachSet() {
		c.checked.Set(at)
		c.seen.SetTo(at, s.child.HasFile(s.IDs[at]))
	}
	s.matches.InPlaceIntersection(&c.seen)
}

func (r *fileRequest) accepts(id, work int32, size int64) bool {
	return size >= r.MinSize && (r.MaxSize == nil || size <= *r.MaxSize) && !r.HideWorks[work] && r.IDs.matches(id)
}

// foldersNamed returns the folders that the user sees and whose own names have a search word, or nil if there is none.
// For a child it may add hidden folders without subfolders. Checking them is slow, and find drops their files anyway.
func (s searcher) foldersNamed(word string, forgiving bool) (named folderSet) {
	var checked folderSet             // nil = all
	if s.child != nil && !s.isNewer { // in a newer index, a file that the child sees may be in a hidden folder
		checked = s.folders.setOf(nil)
		for _, parent := range s.folders.parents {
			checked[parent] = 1
		}
	}
	for _, at := range s.folders.find(word, forgiving) {
		if !s.shared.has(at) || (s.child != nil && checked.has(at) && s.child.Folder(s.folders.ids[at]) == nil) {
			continue
		}
		if named == nil {
			named = s.folders.setOf(nil)
		}
		named[at] = 1
	}
	return named
}

func (n *searchIndex) idsOf(entries *bitset.BitSet) []int32 {
	ids := make([]int32, 0, entries.Count())
	for at := range entries.EachSet() {
		ids = append(ids, n.IDs[at])
	}
	return ids
}

// searchAllParts calls f for each owner whose files the user may see.
func searchAllParts(t *store.Tx, v *store.View, f func(searcher)) error {
	for _, p := range v.AllParts() {
		if err := withSearcher(t, v, p, f); err != nil {
			return err
		}
	}
	return nil
}

// needsForgiving reports whether a search that has found nothing must be repeated with one wrong letter in each word. It must not if
// only a filter has left out the matching files.
func needsForgiving(t *store.Tx, r fileRequest) (needs bool, err error) {
	if needs = fulltext.MayHaveTypo(r.Search); needs {
		unfiltered := fileRequest{FileQuery: teleplay.FileQuery{Search: r.Search, HideCompanions: r.HideCompanions}}
		err = searchAllParts(t, r.View, func(s searcher) { needs = needs && s.find(unfiltered).None() })
	}
	return needs && err == nil, err
}

// FindFolders returns the folders that the user sees and whose names contain all words of a search text,
// sorted by name. The parameter most is the maximum number of folders.
func (b Browser) FindFolders(ctx context.Context, user int32, search string, most int) (folders []teleplay.Folder, err error) {
	err = ReadWithIndex(ctx, b.DB, "find folders", user, store.WithView(user, func(t *store.Tx, v *store.View) error {
		var ids []int32
		for _, p := range v.AllParts() {
			tr, err := v.Tree(t, p.Owner)
			if err != nil {
				return err
			}
			// The index also has folders that are gone, and may be newer than the transaction.
			isSeen := func(id int32) bool { return tr.Folder(id) != nil && (p.Tops == nil || p.Tree.IsWithin(id, p.Tops)) }
			if err := withSearcher(t, v, p, func(s searcher) { ids = append(ids, s.folders.firstByName(search, isSeen, most)...) }); err != nil {
				return err
			}
		}
		folders, err = store.List(t, store.ScanFolder, store.SelectFolder+`WHERE `+b.DB.Dialect.InList("id", "$1")+`
			ORDER BY name_sort, id LIMIT $2`, sqldb.JSONList(ids...), most)
		if err != nil {
			return err
		}
		return t.FillFolders(v, folders)
	}))
	return folders, err
}

// Hit is a file that a search has found, with its place in the search index of its owner.
type Hit struct{ ID, Place int32 }

// SearchAll returns all files of some kinds that the user finds, by kind and in any order. It can also return the contents:
// the ids of the newest songs and episodes that the user finds.
func SearchAll(t *store.Tx, v *store.View, search string, forgiving, withContents bool,
	kinds ...teleplay.FileKind) (map[teleplay.FileKind][]Hit, []int32, error) {
	ids, contents := map[teleplay.FileKind][]Hit{}, []int32(nil)
	err := searchAllParts(t, v, func(s searcher) {
		found := s.find(fileRequest{FileQuery: teleplay.FileQuery{Search: search}, Forgiving: forgiving})
		if withContents {
			contents = append(contents, s.newestContents(found)...)
		}
		for _, kind := range kinds {
			filter, ofKind := tree.OfKind(kind), slices.Grow(ids[kind], int(found.Count())/len(kinds))
			for at := range found.EachSet() {
				if (tree.File{Class: s.classes[at]}).In(filter) {
					ofKind = append(ofKind, Hit{s.IDs[at], int32(at)})
				}
			}
			ids[kind] = ofKind
		}
	})
	return ids, contents, err
}

// maxSearchedContents is how many songs, and how many episodes, of one owner a search for works reads.
const maxSearchedContents = 1000

func (s searcher) newestContents(found *bitset.BitSet) []int32 {
	r := fileRequest{FileQuery: teleplay.FileQuery{Sort: "created_at"}, take: maxSearchedContents}
	return append(s.page(found.Intersection(&s.songs), r), s.page(found.Intersection(&s.episodes), r)...)
}
