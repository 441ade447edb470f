package workstore

import (
	"context"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/browse"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

const (
	// maxFilmFolderFiles is how many files a folder and its subfolders may have to count as one film.
	maxFilmFolderFiles = 100
	// maxFilmFoldersFiles is how many files FilmsIn reads. It ignores the folders after them.
	maxFilmFoldersFiles = 50_000
)

// FilmsIn returns the film of each folder that contains one film and no other work, photo or clip. The
// folders must come from a list for this user.
func (l Lists) FilmsIn(ctx context.Context, user int32, folders []teleplay.Folder) (films map[int32]works.Work, err error) {
	if !slices.ContainsFunc(folders, mayBeFilm) {
		return nil, nil
	}
	err = l.read(ctx, "find the films in folders", user, func(r workReader) error {
		workOf, err := r.onlyWorks(folders)
		if err != nil {
			return err
		}
		ids := slices.Collect(maps.Values(workOf))
		rows, err := store.List(r.t, scanListedWork, `SELECT `+workColumns+` FROM works w
			WHERE `+r.t.DB.Dialect.InList("w.id", "$1")+` AND w.kind = 'film'`, sqldb.JSONList(ids...))
		if err == nil {
			rows, err = r.summarize(rows)
		}
		if err != nil {
			return err
		}
		found, err := r.complete(rows)
		byID := slicesx.ByKey(found, func(w works.Work) int32 { return w.ID })
		films = map[int32]works.Work{}
		for folder, id := range workOf {
			if w, seen := byID[id]; seen {
				films[folder] = w
			}
		}
		return err
	})
	return films, err
}

func mayBeFilm(f teleplay.Folder) bool { return f.Total > 0 && f.Total <= maxFilmFolderFiles }

// onlyWorks returns the work of each folder whose playable files, photos and clips all belong to one work.
// For other folders the result is 0.
func (r workReader) onlyWorks(folders []teleplay.Folder) (map[int32]int32, error) {
	trees, below := map[int32]*store.FolderTree{}, map[int32][]int32{}
	listedAs, files := map[int32]int32{}, 0
	for _, f := range folders {
		if !mayBeFilm(f) || files > maxFilmFoldersFiles {
			continue
		}
		if trees[f.User] == nil {
			tr, err := r.view.Tree(r.t, f.User)
			if err != nil {
				return nil, err
			}
			trees[f.User] = tr
		}
		if trees[f.User].Folder(f.ID) == nil { // it was removed after it was listed
			continue
		}
		files += f.Total
		for _, id := range trees[f.User].Subtree(f.ID) {
			below[f.User], listedAs[id] = append(below[f.User], id), f.ID
		}
	}
	workOf := map[int32]int32{}
	for owner, ids := range below {
		s := r.t.FilesIn(r.view.User, r.view.Part(owner), false).And(r.t.DB.Dialect.InList("f.folder_id", "$%d"), sqldb.JSONList(ids...))
		_, err := store.List(r.t, func(s store.Scanner) (folder int32, err error) {
			var work int32
			err = s.Scan(&folder, (*sqldb.NullID)(&work))
			if earlier, known := workOf[listedAs[folder]]; known && earlier != work {
				work = 0
			}
			workOf[listedAs[folder]] = work
			return folder, err
		}, `SELECT DISTINCT f.folder_id, f.work_id FROM files f`+r.t.DB.Dialect.IndexedBy("files_folder")+s.Where+`
			AND (`+store.IsPlayable+` OR `+browse.IsPhoto+`)`, s.Args...)
		if err != nil {
			return nil, err
		}
	}
	return workOf, nil
}
