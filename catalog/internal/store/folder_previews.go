package store

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

const (
	// maxPreviews is how many previews a folder shows at most. The previews are the newest files in
	// the folder and its subfolders.
	maxPreviews = 4
	// maxPreviewsTotal is how many previews all folders in one response have together at most. If a
	// response has more than 1,000 folders, each folder shows fewer than maxPreviews.
	maxPreviewsTotal = 4000
)

// previewFile has the data of a file that is needed to choose the previews of a folder.
type previewFile struct {
	folder, id int32
	created    time.Time
}

// fillFolders completes rows of folders that the user sees: it sets their numbers of files, their
// previews and what the user may do there. It hides the parents that the user does not see, and fails
// with ErrNotFound for a folder that a child does not see.
func (t *Tx) fillFolders(v *View, folders []teleplay.Folder) error {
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
			if tr.Folders[f.ID] == nil {
				return teleplay.Fail(teleplay.ErrNotFound, "", noFolder)
			}
			f.OwnerName, f.Parent, f.Files, f.Total = name, v.ParentOf(tr, f.ID), tr.Folders[f.ID].files, tr.Folders[f.ID].Total
			switch p, shared := v.Shared(f.ID); {
			case v.Child != nil:
				f.Access = teleplay.AccessView
			case shared:
				f.Access, f.Shared = p.Access, p.Top == f.ID
			default:
				f.Access, f.Shared = teleplay.AccessOwner, v.ownShared[f.ID]
			}
			if f.ID == 0 {
				_, files, err := v.sharedInRoot(t)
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
	topOf := func(f *teleplay.Folder) []int32 {
		top := tr.Folders[f.ID].top
		return top[:min(len(top), each)]
	}
	var top, want []int32
	for _, f := range folders {
		top = append(top, topOf(f)...)
	}
	newest, seen := map[int32][]previewFile{}, t.FilesIn(tr.user, v.Part(tr.user), false)
	err := t.inBatches(top, func(in string, args []any) error {
		found, err := List(t, func(s Scanner) (p previewFile, err error) {
			err = s.Scan(&p.folder, &p.id, (*sqldb.Time)(&p.created))
			return p, err
		}, `SELECT d.id, f.id, f.created_at FROM (SELECT id FROM folders WHERE user_id = $1 AND id IN `+in+`
			UNION ALL SELECT 0) d `+t.DB.Dialect.JoinNewest(each, seen.Where), args...)
		batch := map[int32][]previewFile{}
		for _, p := range found {
			batch[p.folder] = append(batch[p.folder], p)
		}
		maps.Copy(newest, batch) // for each batch of folders, the query also returns the newest files of the root folder; Copy keeps them only once
		return err
	}, tr.user)
	if err != nil {
		return err
	}
	shown := make([][]previewFile, len(folders))
	for i, f := range folders {
		for _, folder := range topOf(f) {
			shown[i] = append(shown[i], newest[folder]...)
		}
		slices.SortFunc(shown[i], func(a, b previewFile) int {
			return cmp.Or(b.created.Compare(a.created), cmp.Compare(b.id, a.id))
		})
		shown[i] = shown[i][:min(len(shown[i]), each)]
		for _, p := range shown[i] {
			want = append(want, p.id)
		}
	}
	files, err := v.FilesByID(t, want)
	if err != nil {
		return err
	}
	for i, f := range folders {
		for _, p := range shown[i] {
			f.Preview = append(f.Preview, files[p.id])
		}
	}
	return nil
}

// insertNewest inserts a folder into top, a list of folders sorted by their newest files, newest
// first. It keeps only the first maxPreviews folders of the list.
func (tr *FolderTree) insertNewest(top []int32, folder int32) []int32 {
	if len(top) == maxPreviews && tr.Folders[folder].newest.Before(tr.Folders[top[maxPreviews-1]].newest) {
		return top // this is the usual case among thousands of folders
	}
	at, _ := slices.BinarySearchFunc(top, folder, func(a, b int32) int {
		return cmp.Or(tr.Folders[b].newest.Compare(tr.Folders[a].newest), cmp.Compare(b, a))
	})
	if at == maxPreviews {
		return top
	}
	top = slices.Insert(top, at, folder)
	return top[:min(len(top), maxPreviews)]
}
