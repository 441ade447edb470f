package browse

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Folders returns the subfolders directly in the folder with the id parent, sorted by name. If
// parent is nil, it returns all folders that the user sees. Folders in the trash are left out.
func (b Browser) Folders(ctx context.Context, user int32, parent *int32) (folders []teleplay.Folder, err error) {
	err = b.DB.Read(ctx, "list folders", store.WithView(user, func(t *store.Tx, v *store.View) error {
		if parent == nil {
			folders, err = allFolders(t, v)
		} else {
			folders, err = foldersIn(t, v, *parent)
		}
		if err != nil {
			return err
		}
		return t.FillFolders(v, folders)
	}))
	return folders, err
}

// allFolders returns the rows of all folders that the user sees, sorted by name.
func allFolders(t *store.Tx, v *store.View) ([]teleplay.Folder, error) {
	var listed []int32
	for _, owner := range v.Owners() {
		ids, err := v.Folders(t, owner) // it has none if View.Owns reports true
		if err != nil {
			return nil, err
		}
		listed = append(listed, ids...)
	}
	owner := v.Person
	if !v.Owns(owner) {
		owner = 0
	}
	return store.List(t, store.ScanFolder, store.SelectFolder+`WHERE user_id = $1 AND deleted_at IS NULL
		OR `+t.DB.Dialect.InList("id", "$2")+` ORDER BY name_sort, id`, owner, sqldb.JSONList(listed...))
}

// foldersIn returns the rows of the folders that the user finds directly in a folder, sorted by name.
func foldersIn(t *store.Tx, v *store.View, parent int32) ([]teleplay.Folder, error) {
	p, err := t.Place(v, parent)
	if err != nil {
		return nil, err
	}
	inside, err := subfoldersOf(t, v, p.Owner, parent)
	if err != nil {
		return nil, err
	}
	return inside.read(t, folderFilter{})
}

// subfolders has the folders that the user finds directly in a folder.
type subfolders struct {
	store.FolderRef
	seen   *store.FolderTree // the tree of a child; nil = the user sees all that the owner has there
	lifted []int32           // a child's chosen folders that the owner has elsewhere
	shared []int32           // those of other owners
}

func subfoldersOf(t *store.Tx, v *store.View, owner, parent int32) (s subfolders, err error) {
	s.FolderRef = store.FolderRef{Owner: owner, ID: parent}
	if v.Child != nil {
		if s.seen, err = v.Tree(t, owner); err != nil {
			return s, err
		}
		for _, id := range v.Child.Chosen {
			if f := s.seen.Folder(id); f != nil && parent == 0 && f.StoredParent != 0 {
				s.lifted = append(s.lifted, id)
			}
		}
	}
	if parent == 0 {
		s.shared, _, err = v.SharedInRoot(t)
	}
	return s, err
}

// folderFilter selects among subfolders. The zero value selects all.
type folderFilter struct {
	condition string // for Selection.And
	values    []any
	most      int // 0 = no limit
}

func (q folderFilter) read(t *store.Tx, where string, args ...any) ([]teleplay.Folder, error) {
	s := store.Selection{Where: `WHERE ` + where, Args: args}.And(cmp.Or(q.condition, `true`), q.values...)
	if q.most > 0 {
		return store.List(t, store.ScanFolder, store.SelectFolder+s.Where+` ORDER BY name_sort, id`+store.Limit(0, q.most), s.Args...)
	}
	if q.condition != "" { // with an order, SQLite would prefer its index to that of the condition
		return store.List(t, store.ScanFolder, store.SelectFolder+s.Where, s.Args...)
	}
	return store.List(t, store.ScanFolder, store.SelectFolder+s.Where+` ORDER BY name_sort, id`, s.Args...)
}

// addTo adds folders to a list that is sorted by name.
func (q folderFilter) addTo(t *store.Tx, list []teleplay.Folder, ids []int32) ([]teleplay.Folder, error) {
	if len(ids) == 0 {
		return list, nil
	}
	more, err := q.read(t, t.DB.Dialect.InList("id", "$1"), sqldb.JSONList(ids...))
	for _, f := range more {
		at, _ := slices.BinarySearchFunc(list, store.SortKey(f.Name), func(other teleplay.Folder, key []byte) int {
			return cmp.Or(bytes.Compare(store.SortKey(other.Name), key), cmp.Compare(other.ID, f.ID))
		})
		list = slices.Insert(list, at, f)
	}
	return list, err
}

// read returns the first q.most folders of the owner and the first q.most shared ones, sorted by name.
func (s subfolders) read(t *store.Tx, q folderFilter) ([]teleplay.Folder, error) {
	list, err := s.stored(t, q)
	if err == nil {
		list, err = q.addTo(t, list, s.lifted)
	}
	if err != nil {
		return nil, err
	}
	if q.most > 0 {
		list = list[:min(len(list), q.most)]
	}
	return q.addTo(t, list, s.shared)
}

// stored returns those that the owner has in this folder. For a child, it may return more than q.most.
func (s subfolders) stored(t *store.Tx, q folderFilter) ([]teleplay.Folder, error) {
	for wanted := q.most; ; q.most *= 4 {
		list, err := q.read(t, `user_id = $1 AND coalesce(parent_id, 0) = $2 AND deleted_at IS NULL`, s.Owner, s.ID)
		if err != nil || s.seen == nil {
			return list, err
		}
		atEnd := len(list) < q.most
		list = slices.DeleteFunc(list, func(f teleplay.Folder) bool { return s.seen.Folder(f.ID) == nil || s.seen.Folder(f.ID).Parent != s.ID })
		if atEnd || len(list) >= wanted {
			return list, nil
		}
	}
}
