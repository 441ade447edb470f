package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

const SelectFolder = `SELECT id, user_id, parent_id, name, created_at, updated_at FROM folders `

func ScanFolder(s Scanner) (f teleplay.Folder, err error) {
	err = s.Scan(&f.ID, &f.User, (*sqldb.NullID)(&f.Parent), &f.Name, (*sqldb.Time)(&f.Created), (*sqldb.Time)(&f.Updated))
	return f, err
}

func (d *DB) Folder(ctx context.Context, user, id int32) (teleplay.Folder, error) {
	return Read(ctx, d, "read folder", func(t *Tx) (teleplay.Folder, error) {
		return t.Folder(user, id)
	})
}

func (t *Tx) Folder(user, id int32) (f teleplay.Folder, err error) {
	v, err := t.View(user)
	if err != nil {
		return f, err
	}
	p, _ := v.Shared(id)
	one := make([]teleplay.Folder, 1)
	if one[0], err = t.folderRow(cmp.Or(p.Owner, v.Person), id); err == nil {
		err = t.FillFolders(v, one)
	}
	if err != nil {
		return f, err
	}
	return one[0], nil
}

// folderRow returns a folder of its owner outside the trash, without what FillFolders adds.
func (t *Tx) folderRow(owner, id int32) (teleplay.Folder, error) {
	f, err := ScanFolder(t.Row(SelectFolder+`WHERE user_id = $1 AND id = $2 AND deleted_at IS NULL`, owner, id))
	return f, sqldb.MapNoRows(err, noFolder)
}

// AddFolder creates a folder in the folder with the id parent; 0 is the root folder. It fails with
// ErrConflict name_taken if that folder already has a subfolder with this name. A new folder in a
// shared folder belongs to the owner of that folder.
func (d *DB) AddFolder(ctx context.Context, user int32, name string, parent int32) (f teleplay.Folder, err error) {
	if name, err = ValidName(name); err != nil {
		return f, err
	}
	err = d.Write(ctx, "add folder", func(t *Tx) error {
		if err := t.RequireUser(user); err != nil {
			return err
		}
		owner, err := t.TargetOwner(user, parent)
		if err != nil {
			return err
		}
		if err := t.CheckParent(owner, owner, parent); err != nil {
			return err
		}
		if err := t.requireFreeName(owner, parent, 0, name); err != nil {
			return err
		}
		f = teleplay.Folder{User: owner, Parent: parent, Name: name, Created: t.Now, Updated: t.Now, Access: teleplay.AccessOwner}
		if f.ID, err = t.NewID("folders"); err != nil {
			return err
		}
		if err := t.InsertFolder(f); err != nil {
			return err
		}
		if err := t.Announce(owner, "folder", "added", f.ID); err != nil || owner == user {
			return err
		}
		f, err = t.Folder(user, f.ID)
		return err
	})
	return f, err
}

func (t *Tx) InsertFolder(f teleplay.Folder) error {
	_, err := t.Exec(`INSERT INTO folders (id, user_id, parent_id, name, name_key, name_sort, created_at, updated_at) VALUES ($1, $2, $3, $4, $5, $6, $7, $8)`,
		f.ID, f.User, sqldb.NullID(f.Parent), f.Name, NameKey(f.Name), SortKey(f.Name), sqldb.Time(f.Created), sqldb.Time(f.Updated))
	return err
}

// ChangeFolder renames a folder, moves it into another folder, or both. It fails with ErrConflict
// folder_cycle if the folder would then be inside itself, and with ErrConflict name_taken if
// another subfolder of its parent folder already has this name.
func (d *DB) ChangeFolder(ctx context.Context, user, id int32, c teleplay.FolderChange) (f teleplay.Folder, err error) {
	err = d.Write(ctx, "change folder", func(t *Tx) error {
		if err := t.RequireUser(user); err != nil {
			return err
		}
		if err := t.ChangeFolder(user, id, c); err != nil {
			return err
		}
		f, err = t.Folder(user, id)
		return err
	})
	return f, err
}

func (t *Tx) ChangeFolder(user, id int32, c teleplay.FolderChange) error {
	if err := t.RequireOwnFolder(user, id); err != nil {
		return err
	}
	f, err := t.folderRow(user, id)
	if err != nil {
		return err
	}
	before, owner := f, user
	if c.Name != nil {
		if f.Name, err = ValidName(*c.Name); err != nil {
			return err
		}
	}
	if c.Parent != nil {
		f.Parent = *c.Parent
		if owner, err = t.TargetOwner(user, f.Parent); err != nil {
			return err
		}
		if f.Parent != before.Parent {
			if err := t.CheckParent(user, owner, f.Parent, id); err != nil {
				return err
			}
		}
	}
	if f.Name == before.Name && f.Parent == before.Parent {
		return nil
	}
	if err := t.requireFreeName(owner, f.Parent, id, f.Name); err != nil {
		return err
	}
	return t.move(user, owner, "folder", []int32{id}, func() error {
		_, err := t.Exec(`UPDATE folders SET parent_id = $3, name = $4, name_key = $5, name_sort = $6, updated_at = $7 WHERE user_id = $1 AND id = $2`,
			user, id, sqldb.NullID(f.Parent), f.Name, NameKey(f.Name), SortKey(f.Name), sqldb.Time(t.Now))
		return err
	})
}

// RequireFolder fails unless the user has this folder outside the trash. The root folder, which has
// the id 0, always exists.
func (t *Tx) RequireFolder(user, id int32) error {
	if id == 0 {
		return nil
	}
	exists, err := t.Exists(`SELECT 1 FROM folders WHERE user_id = $1 AND id = $2 AND deleted_at IS NULL`, user, id)
	if err == nil && !exists {
		return teleplay.Fail(teleplay.ErrNotFound, "", noFolder)
	}
	return err
}

// MaxDepth is how many levels deep folders can be nested. A folder directly in the root folder is
// at level 1.
const MaxDepth = 100

var errCycle = teleplay.Fail(teleplay.ErrConflict, "folder_cycle", "A folder cannot be moved into itself or into one of its subfolders. Choose another folder.")

// CheckParent checks whether folders of the user can move into the target folder, which has the id parent
// and belongs to owner; 0 is the root folder. It fails if the target folder is one of these folders or below one of them, or
// if folders would be nested deeper than MaxDepth. If there are no folders to move, it checks
// whether the target folder can get a new subfolder.
func (t *Tx) CheckParent(user, owner, parent int32, folders ...int32) error {
	ancestors, err := t.Ancestors(owner, parent)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(ancestors, func(id int32) bool { return slices.Contains(folders, id) }) {
		return errCycle
	}
	depth := 1
	if len(folders) > 0 {
		if depth, err = t.subtreeDepth(user, folders); err != nil {
			return err
		}
	}
	if len(ancestors)+depth > MaxDepth {
		return wording.Fail(teleplay.ErrConflict, "", texts.Plural(MaxDepth,
			"Folders can be nested at most {count} level deep. Choose a folder further up.",
			"Folders can be nested at most {count} levels deep. Choose a folder further up."))
	}
	return nil
}

var errNameTaken = teleplay.Fail(teleplay.ErrConflict, "name_taken", "A folder with this name already exists. Choose another name.")

// requireFreeName fails if the folder with the id parent already has a subfolder with this name
// outside the trash. The subfolder with the id self does not count.
func (t *Tx) requireFreeName(user, parent, self int32, name string) error {
	taken, err := t.Exists(`SELECT 1 FROM folders WHERE user_id = $1 AND coalesce(parent_id, 0) = $2 AND name_key = $3 AND id <> $4 AND deleted_at IS NULL`,
		user, parent, NameKey(name), self)
	if err == nil && taken {
		return errNameTaken
	}
	return err
}

// FreeName returns name if no other subfolder of the folder with the id parent has this name.
// Otherwise it returns the first free name of "name (2)", "name (3)" and so on. The subfolder with
// the id self does not count.
func (t *Tx) FreeName(user, parent, self int32, name string) (string, error) {
	free := name
	for n := 2; ; n++ {
		err := t.requireFreeName(user, parent, self, free)
		if !errors.Is(err, teleplay.ErrConflict) {
			return free, err
		}
		end := fmt.Sprintf(" (%d)", n)
		free = truncate(name, MaxName-len(end)) + end
	}
}
