package browse

import (
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// FolderPages reads parts of the folders that a user sees.
type FolderPages struct{ DB *store.DB }

func (p FolderPages) read(ctx context.Context, user int32, rows func(*store.Tx, *store.View) ([]teleplay.Folder, error)) ([]teleplay.Folder, error) {
	var folders []teleplay.Folder
	err := p.DB.Read(ctx, "list folders", store.WithView(user, func(t *store.Tx, v *store.View) (err error) {
		if folders, err = rows(t, v); err != nil {
			return err
		}
		return t.FillFolders(v, folders)
	}))
	return folders, err
}

// In returns a page of the folders directly in a folder, with their sizes, sorted by name. If name is not "", their names must sort like it.
func (p FolderPages) In(ctx context.Context, user, parent int32, name string, offset, limit int) ([]teleplay.Folder, error) {
	return p.read(ctx, user, func(t *store.Tx, v *store.View) ([]teleplay.Folder, error) {
		list, err := folderPage(t, v, parent, name, offset, limit)
		for i, f := range list {
			files, err := v.FileTree(t, f.User)
			if err != nil {
				return nil, err
			}
			if found := files.Folder(f.ID); found != nil {
				list[i].Size = found.Size
			}
		}
		return list, err
	})
}

func folderPage(t *store.Tx, v *store.View, parent int32, name string, offset, limit int) ([]teleplay.Folder, error) {
	place, err := t.Place(v, parent)
	if err != nil {
		return nil, err
	}
	inside, err := subfoldersOf(t, v, place.Owner, parent)
	if err != nil {
		return nil, err
	}
	const sorted = `WHERE user_id = $1 AND coalesce(parent_id, 0) = $2 AND deleted_at IS NULL ORDER BY name_sort, id`
	filter := folderFilter{most: offset + limit}
	switch onlyStored := len(inside.shared)+len(inside.lifted) == 0; {
	case name != "":
		filter.condition, filter.values = `name_sort = $%d`, []any{store.SortKey(name)}
	case onlyStored && inside.seen == nil:
		return store.List(t, store.ScanFolder, store.SelectFolder+sorted+` LIMIT $3 OFFSET $4`, place.Owner, parent, limit, offset)
	case onlyStored && offset > 0: // the database cannot count what a child sees, and ids are cheaper to skip than rows
		ids, err := store.List(t, store.ScanID, `SELECT id FROM folders `+sorted, place.Owner, parent)
		if err != nil {
			return nil, err
		}
		ids = slices.DeleteFunc(ids, func(id int32) bool { return inside.seen.Folder(id) == nil || inside.seen.Folder(id).Parent != parent })
		return foldersWithIDs(t, ids[min(offset, len(ids)):min(offset+limit, len(ids))])
	}
	list, err := inside.read(t, filter)
	return list[min(offset, len(list)):min(offset+limit, len(list))], err
}

// Highest returns the first folders level by level: those in the root folder, then those in them, and so on.
func (p FolderPages) Highest(ctx context.Context, user int32, limit int) ([]teleplay.Folder, error) {
	return p.read(ctx, user, func(t *store.Tx, v *store.View) ([]teleplay.Folder, error) {
		list, err := folderPage(t, v, 0, "", 0, limit)
		for i := 0; err == nil && i < len(list) && len(list) < limit; i++ {
			var below []teleplay.Folder
			below, err = folderPage(t, v, list[i].ID, "", 0, limit-len(list))
			list = append(list, below...)
		}
		return list, err
	})
}

// WithParents returns some folders and all above them, sorted by name. It leaves out those that the user does not see.
func (p FolderPages) WithParents(ctx context.Context, user int32, ids []int32) ([]teleplay.Folder, error) {
	return p.read(ctx, user, func(t *store.Tx, v *store.View) ([]teleplay.Folder, error) {
		var seen []int32
		for _, id := range ids {
			place, _ := v.Shared(id)
			tr, err := v.Tree(t, cmp.Or(place.Owner, v.Person))
			if err != nil {
				return nil, err
			}
			for ; id != 0 && tr.Folder(id) != nil && !slices.Contains(seen, id); id = v.ParentOf(tr, id) {
				seen = append(seen, id)
			}
		}
		return foldersWithIDs(t, seen)
	})
}

func foldersWithIDs(t *store.Tx, ids []int32) ([]teleplay.Folder, error) {
	return folderFilter{}.read(t, t.DB.Dialect.InList("id", "$1"), sqldb.JSONList(ids...))
}
