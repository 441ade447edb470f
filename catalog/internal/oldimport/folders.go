package oldimport

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// oldFolder is a folder of the old library that is to be imported.
type oldFolder struct {
	row        *oldRow
	id, parent int64  // ids of the folder and of its parent folder in the old library; parent 0 = the root folder
	user       int32  // id of the folder's user in this library
	moveReason string // why the import moves the folder to the root folder; "" = the import does not move it
}

func (i *importRun) importFolders(ctx context.Context) error {
	rows, err := i.old.rows(ctx, "folders", "ORDER BY id")
	if err != nil {
		return err
	}
	var folders []*oldFolder
	for _, r := range rows {
		f := &oldFolder{row: r, id: r.rowID(), parent: r.id("parent_id"), user: i.users[r.id("user_id")]}
		switch {
		case len(r.problems) > 0:
			i.skip(&i.result.Folders, r, strings.Join(r.problems, ", "))
		case f.user == 0:
			i.skip(&i.result.Folders, r, "its owner does not exist")
		default:
			folders = append(folders, f)
		}
	}
	for page := range slices.Chunk(parentsFirst(folders), importBatchSize) {
		if err := i.db.Write(ctx, "import folders", func(t *store.Tx) error {
			for _, f := range page {
				if err := i.importFolder(t, f); err != nil {
					return err
				}
			}
			return nil
		}); err != nil {
			return err
		}
	}
	return nil
}

// parentsFirst sorts folders of the old library so that each folder comes after its parent. A
// folder moves to the root folder if its parent does not exist or belongs to another user. If
// folders are inside each other in a ring, one of them moves to the root folder.
func parentsFirst(folders []*oldFolder) []*oldFolder {
	byID := slicesx.ByKey(folders, func(f *oldFolder) int64 { return f.id })
	seen := map[*oldFolder]bool{}
	var sorted []*oldFolder
	for _, f := range folders {
		var path []*oldFolder
		for ; f != nil && !seen[f]; f = byID[f.parent] {
			seen[f] = true
			path = append(path, f)
			switch parent := byID[f.parent]; {
			case f.parent == 0:
			case parent == nil || parent.user != f.user:
				f.parent, f.moveReason = 0, parentMissing
			case slices.Contains(path, parent):
				f.parent, f.moveReason = 0, "the folder was inside itself"
			}
		}
		slices.Reverse(path)
		sorted = append(sorted, path...)
	}
	return sorted
}

func (i *importRun) importFolder(t *store.Tx, f *oldFolder) error {
	created := f.row.time("created_at", time.Time{})
	id, err := importedID(t, "folder", f.id, created)
	if err != nil {
		return err
	}
	if id != 0 {
		exists, err := t.Exists(`SELECT 1 FROM folders WHERE user_id = $1 AND id = $2 AND deleted_at IS NULL`, f.user, id)
		if !exists {
			id = 0
		}
		i.result.Folders.Known++
		i.folders[f.id] = importedFolder{f.user, id}
		return err
	}
	parent := i.folders[f.parent].id
	if f.parent != 0 && parent == 0 {
		f.moveReason = parentMissing // the parent folder was deleted or moved to the trash since an earlier import
	}
	switch err := t.CheckParent(f.user, f.user, parent); {
	case errors.Is(err, teleplay.ErrConflict):
		parent, f.moveReason = 0, fmt.Sprintf("a folder can be inside at most %d other folders", store.MaxDepth-1)
	case err != nil:
		return err
	}
	if f.moveReason != "" {
		i.reportMoved(f.row, f.moveReason)
	}
	oldName := f.row.text("name")
	name := store.SanitizeName(oldName)
	if strings.TrimSpace(oldName) == "" {
		name = "folder"
	}
	if name, err = t.FreeName(f.user, parent, 0, name); err != nil {
		return err
	}
	i.reportRenamed(f.row, oldName, name)
	here := teleplay.Folder{User: f.user, Parent: parent, Name: name, Created: f.row.time("created_at", t.Now), Updated: f.row.time("updated_at", t.Now)}
	if here.ID, err = t.NewID("folders"); err != nil {
		return err
	}
	if err := t.InsertFolder(here); err != nil {
		return err
	}
	i.result.Folders.Added++
	i.folders[f.id] = importedFolder{f.user, here.ID}
	if err := noteImported(t, "folder", f.id, created, here.ID); err != nil {
		return err
	}
	return t.Announce(f.user, "folder", "added", here.ID)
}
