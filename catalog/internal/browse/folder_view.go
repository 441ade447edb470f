package browse

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

const (
	// maxViewSize is how many subfolders and files together one page of a folder shows at most. It
	// is also the default, because older apps read only the first page.
	maxViewSize = 5000
	// sortFolders is the sort order in a cursor that points to one of the subfolders of a folder. A
	// cursor that points to one of the files, which follow the subfolders, has the sort order
	// "name".
	sortFolders = "folders"
)

// FolderView returns one page of the subfolders and files in a folder. Folder 0 is the root folder.
func (b Browser) FolderView(ctx context.Context, user, id int32, q teleplay.FolderQuery) (v teleplay.FolderView, err error) {
	from := cursor{Sort: sortFolders}
	if q.Cursor != "" {
		if from, err = parseCursor(q.Cursor); err != nil {
			return v, err
		}
	}
	switch {
	case from.Sort != sortFolders && (from.Sort != "name" || !from.Asc):
		return v, teleplay.Fail(teleplay.ErrInvalid, "", "This cursor belongs to another list. Use the cursor from the previous page.")
	case q.PerPage < 0 || q.PerPage > maxViewSize:
		return v, teleplay.Fail(teleplay.ErrInvalid, "", wording.Untranslated("A page can have from 1 to %d folders and files.", maxViewSize))
	case q.PerPage == 0:
		q.PerPage = maxViewSize
	}
	b.DB.CatchUp(ctx)
	err = b.DB.Read(ctx, "read folder", store.WithView(user, func(t *store.Tx, seen *store.View) error {
		v, err = folderView(t, seen, id, from, q)
		return err
	}))
	return v, err
}

func folderView(t *store.Tx, seen *store.View, id int32, from cursor, q teleplay.FolderQuery) (v teleplay.FolderView, err error) {
	p, err := t.Place(seen, id)
	if err != nil {
		return v, err
	}
	tr, err := seen.Tree(t, p.Owner)
	if err != nil {
		return v, err
	}
	inside, err := subfoldersOf(t, seen, p.Owner, id)
	if err != nil {
		return v, err
	}
	v.Folders = len(tr.Folder(id).Children) + len(inside.shared)
	all, err := foldersTo(t, tr, p.Top, id)
	if err != nil {
		return v, err
	}
	self, most := len(all)-1, q.PerPage
	if q.OnlyFolders {
		subfolders, err := inside.read(t, folderFilter{most: most})
		if err != nil {
			return v, err
		}
		all = append(all, subfolders...)
	} else if from.Sort == sortFolders {
		subfolders, err := inside.read(t, folderFilter{`(name_sort, id) > ($%d, $%d)`, []any{from.key(), from.ID}, most + 1})
		if err != nil {
			return v, err
		}
		if len(subfolders) > most {
			subfolders = subfolders[:most]
			last := subfolders[most-1]
			v.NextCursor = cursor{Sort: sortFolders, Key: store.SortKey(last.Name), ID: last.ID}.String()
		}
		all, most, from = append(all, subfolders...), most-len(subfolders), cursor{Sort: "name", Asc: true}
	}
	if err := t.FillFolders(seen, all); err != nil {
		return v, err
	}
	v.Path, v.Folder, v.Subfolders = all[:self:self], all[self], all[self+1:]
	if v.NextCursor != "" || q.OnlyFolders {
		return v, nil
	}
	s := t.FilesIn(seen.User, seen.Part(tr.Owner, id), false).And(`(f.name_sort, f.id) > ($%d, $%d)`, from.key(), from.ID)
	v.Files, err = store.ListSized(t, min(most, tr.Folder(id).Count)+1, store.FileScan(), seen.SelectFile()+s.Where+`
		ORDER BY f.name_sort, f.id`+store.Limit(0, most+1), s.Args...)
	if err == nil {
		err = seen.HidePrivateDetails(t, slices.Values(v.Files))
	}
	if err == nil && len(v.Files) > most {
		v.Files = v.Files[:most]
		if most > 0 {
			from = cursorOf(v.Files[most-1], teleplay.FileQuery{Sort: "name", Asc: true})
		}
		v.NextCursor = from.String()
	}
	return v, err
}

// foldersTo returns all folders on the path from the folder top down to the folder id, which comes
// last; top 0 = from the top level. For the root folder it returns a single folder without a name.
func foldersTo(t *store.Tx, tr *store.FolderTree, top, id int32) ([]teleplay.Folder, error) {
	if id == 0 {
		return []teleplay.Folder{{User: tr.Owner}}, nil
	}
	path := append(tr.ParentsOf(id), id)
	path = path[max(0, slices.Index(path, top)):]
	all := make([]teleplay.Folder, len(path))
	found, err := foldersWithIDs(t, path)
	for _, f := range found {
		all[slices.Index(path, f.ID)] = f
	}
	return all, err
}
