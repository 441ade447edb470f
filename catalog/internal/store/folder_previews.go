package store

import (
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/tree"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxPreviews is how many previews a folder shows at most. The previews are the newest files in
	// the folder and its subfolders.
	maxPreviews = 4
	// maxPreviewsTotal is how many previews all folders in one response have together at most. If a
	// response has more than 1,000 folders, each folder shows fewer than maxPreviews.
	maxPreviewsTotal = 4000
)

// FillFolders completes rows of folders that the user sees: it sets their numbers of files, their
// previews and what the user may do there. It hides the parents that the user does not see, and fails
// with ErrNotFound for a folder that a child does not see.
func (t *Tx) FillFolders(v *View, folders []teleplay.Folder) error {
	byOwner := map[int32][]*teleplay.Folder{}
	for i := range folders {
		f := &folders[i]
		byOwner[f.User] = append(byOwner[f.User], f)
	}
	for _, owner := range slices.Sorted(maps.Keys(byOwner)) {
		tr, err := v.Tree(t, owner)
		if err != nil {
			return err
		}
		name, err := t.ownerName(v.Person, owner)
		if err != nil {
			return err
		}
		for _, f := range byOwner[owner] {
			if tr.Folder(f.ID) == nil {
				return teleplay.Fail(teleplay.ErrNotFound, "", noFolder)
			}
			f.OwnerName, f.Parent, f.Files, f.Total = name, v.ParentOf(tr, f.ID), tr.Folder(f.ID).Count, tr.Folder(f.ID).Total
			switch p, shared := v.Shared(f.ID); {
			case v.Child != nil:
				f.Access = teleplay.AccessView
			case shared:
				f.Access, f.Shared = p.Access, p.Top == f.ID
			default:
				f.Access, f.Shared = teleplay.AccessOwner, v.ownShared[f.ID]
			}
			if f.ID == 0 {
				_, files, err := v.SharedInRoot(t)
				f.Total += files
				if err != nil {
					return err
				}
			}
		}
		if err := t.addPreviews(v, tr, byOwner[owner], min(maxPreviews, maxPreviewsTotal/len(folders))); err != nil {
			return err
		}
	}
	return nil
}

// addPreviews sets the previews of folders in the tree tr. Each folder gets at most each previews.
func (t *Tx) addPreviews(v *View, tr *FolderTree, folders []*teleplay.Folder, each int) error {
	var want []int32
	wantedSince := map[int32]int64{}
	top, shown := make([][]int32, len(folders)), make([][]int32, len(folders))
	for i, f := range folders {
		var since int64
		top[i], since = tr.Folder(f.ID).NewestFolders(each)
		for _, id := range top[i] {
			if other, known := wantedSince[id]; !known || since < other {
				wantedSince[id] = since
			}
		}
	}
	newest, err := t.newestIn(v, tr, wantedSince, each)
	if err != nil {
		return err
	}
	for i := range folders {
		var found []tree.Position
		for _, folder := range top[i] {
			found = append(found, newest[folder]...)
		}
		slices.SortFunc(found, func(a, b tree.Position) int { return b.Compare(a) })
		shown[i] = tree.IDs(found[:min(len(found), each)])
		want = append(want, shown[i]...)
	}
	files, err := v.FilesByID(t, want)
	if err != nil {
		return err
	}
	for i, f := range folders {
		for _, id := range shown[i] {
			f.Preview = append(f.Preview, files[id])
		}
	}
	return nil
}

// newestIn returns the n newest files directly in each of some folders. It may leave out those that were added before the
// time which the map has for their folder.
func (t *Tx) newestIn(v *View, tr *FolderTree, folders map[int32]int64, n int) (map[int32][]tree.Position, error) {
	newest := map[int32][]tree.Position{}
	if v.Child != nil || len(folders) == 0 {
		for id := range folders {
			newest[id] = tr.Newest(v.Part(tr.Owner, id).Area(), tree.Page{Filter: tree.All, Size: n})
		}
		return newest, nil
	}
	_, err := List(t, func(s Scanner) (folder int32, err error) {
		var p tree.Position
		err = s.Scan(&folder, &p.ID, (*sqldb.Millis)(&p.Time))
		newest[folder] = append(newest[folder], p)
		return folder, err
	}, t.DB.Dialect.SelectNewest(n), tr.Owner, sqldb.AsJSON(&folders))
	return newest, err
}
