package workstore

import (
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// hidePrivateDetails puts a bare copy in the place of each private one among some works of an owner.
// So no filter, order or search depends on details that the user must not get.
func (r workReader) hidePrivateDetails(owner int32, all map[int32]*indexedWork) error {
	if owner == r.view.Person {
		return nil
	}
	names, err := r.view.PrivateNames(r.t, slices.Collect(maps.Keys(all))...)
	if err != nil {
		return err
	}
	files, err := r.filesOf(slices.Sorted(maps.Keys(names))...)
	for id, name := range names {
		all[id] = all[id].bare(name, files[id])
	}
	return err
}

// bare returns a copy with only what the seen files say: their name and their date.
func (w *indexedWork) bare(name works.Name, seen []store.Playable) *indexedWork {
	b := &indexedWork{id: w.id, owner: w.owner, kind: w.kind, files: w.files, lengths: w.lengths, isBare: true}
	b.setName(name)
	b.text = fulltext.Texts(b.title, b.artist)
	b.sketch = fulltext.SketchOf(b.text)
	for _, f := range seen {
		b.added = teleplay.Later(b.added, f.Added)
	}
	return b
}

// setName sets the title, the artist and the year, with all that sorts by them.
func (w *indexedWork) setName(n works.Name) {
	w.title, w.artist, w.year, w.titleWords = n.Title, n.Artist, n.Year, works.WordsOf(n.Title)
	w.titleSort, w.artistSort = store.TextSortKey(w.sortedTitle()), store.TextSortKey(w.artist)
	w.titleLetter, w.artistLetter = indexLetter(w.sortedTitle(), w.titleSort), indexLetter(w.artist, w.artistSort)
}

// hidePrivateNames gives the private ones among some works the names that the user gets, and no age.
func (r workReader) hidePrivateNames(rows []works.Work) error {
	names, err := r.view.PrivateNames(r.t, r.idsOfOthers(rows)...)
	for i := range rows {
		if n, private := names[rows[i].ID]; private {
			rows[i].Title, rows[i].Year, rows[i].Artist, rows[i].MinAge = n.Title, n.Year, n.Artist, nil
		}
	}
	return err
}

// idsOfOthers returns the ids of the works that are shared with the user.
func (r workReader) idsOfOthers(rows []works.Work) (ids []int32) {
	for i := range rows {
		if rows[i].User != r.view.Person && len(r.view.Trees) > 0 {
			ids = append(ids, rows[i].ID)
		}
	}
	return ids
}

// movedWorks returns the works with a file below a folder that has another parent in an old tree of another person. The user need not see the file.
func (r workReader) movedWorks(owner int32, old *store.FolderTree) ([]int32, error) {
	now := r.view.Trees[owner]
	files, err := r.idsInFolders(owner, now.Subtree(now.MovedFolders(old)...))
	if err != nil {
		return nil, err
	}
	ids, err := r.idsOfFiles("work_id", "id", files)
	return store.Union(ids), err
}
