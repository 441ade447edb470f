package catalog

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
)

// A restore undoes the changes since its backup. For most of them that costs only some work. A change is urgent
// if undoing it would give somebody access again, also a child, or put a file back into the trash. The leader makes a backup
// within minutes after such a change.

// noteUrgent records an urgent change.
func (t *tx) noteUrgent() error {
	_, err := t.exec(`UPDATE backups SET urgent_changes = urgent_changes + 1`)
	return err
}

// noteUrgentIf records an urgent change if a statement has changed rows. It takes the results of exec.
func (t *tx) noteUrgentIf(rows int64, err error) error {
	if err != nil || rows == 0 {
		return err
	}
	return t.noteUrgent()
}

// openFolders selects the folders of user $1 that have shares or public links.
const openFolders = `SELECT folder_id FROM shares WHERE user_id = $1 UNION ALL SELECT folder_id FROM links WHERE user_id = $1 AND folder_id IS NOT NULL`

// childFolders selects the folders of user $1 that are chosen for a child, also for a member's.
const childFolders = `SELECT c.folder_id FROM profile_folders c JOIN folders d ON d.id = c.folder_id WHERE d.user_id = $1`

// seenFolders selects the folders that let others see files of user $1.
const seenFolders = openFolders + ` UNION ALL ` + childFolders

// openAbove returns those folders of a query such as openFolders that are above these files or folders, or
// among them, in ascending order. The parameter kind is "file" or "folder".
func (t *tx) openAbove(query string, owner int32, kind string, ids []int32) (open []int32, err error) {
	if has, err := t.exists(query+` LIMIT 1`, owner); err != nil || !has {
		return nil, err
	}
	for batch := range slices.Chunk(ids, batchSize) {
		found, err := list(t, scanID, t.foldersAbove(kind, "0")+`SELECT folder FROM above WHERE folder IN (`+query+`)`, owner, jsonList(batch...))
		if err != nil {
			return nil, err
		}
		open = append(open, found...)
		t.resetTimeout()
	}
	return slices.Compact(slices.Sorted(slices.Values(open))), nil
}

// noteMove calls move. The files or folders belong to the user from before it, and to the user to after it. The
// change is urgent if they leave a folder with a share or a public link, or that of a child.
func (t *tx) noteMove(from, to int32, kind string, ids []int32, move func() error) error {
	before, err := t.openAbove(seenFolders, from, kind, ids)
	if err != nil {
		return err
	}
	if err := move(); err != nil || len(before) == 0 {
		return err
	}
	after, err := t.openAbove(seenFolders, to, kind, ids)
	return t.noteUrgentIf(int64(len(without(before, after))), err)
}

// noteTrashed is for files that are deleted, and the folders that are deleted with them. The change is
// urgent if a share, a public link, a child's folder or an age had opened one of them.
func (t *tx) noteTrashed(user int32, files, folders []int32) error {
	kind, ids := "file", files
	if len(folders) > 0 {
		kind, ids = "folder", folders
	}
	open, err := t.openAbove(seenFolders, user, kind, ids)
	if err != nil || len(open) > 0 {
		return t.noteUrgentIf(1, err)
	}
	return t.noteUrgentFor(files, opensToChild+` OR id IN (SELECT file_id FROM links)`)
}

// opensToChild is an SQL condition: the age of a file shows it to a child in any folder.
const opensToChild = `age_basis <> '' AND min_age <= (SELECT max(max_age) FROM profiles)`

// noteUrgentFor records an urgent change if one of the files meets an SQL condition.
func (t *tx) noteUrgentFor(files []int32, condition string) error {
	if len(files) == 0 {
		return nil
	}
	_, err := t.exec(`UPDATE backups SET urgent_changes = urgent_changes + 1
		WHERE EXISTS (SELECT 1 FROM files WHERE `+t.db.dialect.inList("id", "$1")+` AND (`+condition+`))`, jsonList(files...))
	return err
}

// noteRaised is called before the ages of an owner's files rise above the limit of a child. The change is urgent if a child may see one of them.
func (t *tx) noteRaised(owner int32, files []int32) error {
	if len(files) == 0 {
		return nil
	}
	if chosen, err := t.openAbove(childFolders, owner, "file", files); err != nil || len(chosen) > 0 {
		return t.noteUrgentIf(1, err)
	}
	return t.noteUrgentFor(files, opensToChild)
}

// UnsavedChanges returns 0 if the newest backup has all urgent changes. Otherwise it returns a number for ChangesSaved.
func (d *DB) UnsavedChanges(ctx context.Context) (last int64, err error) {
	err = d.read(ctx, "look for urgent changes", func(t *tx) error {
		return t.row(`SELECT coalesce(max(urgent_changes), 0) FROM backups WHERE urgent_changes > saved_changes`).Scan(&last)
	})
	return last, err
}

// ChangesSaved records that a backup was made after UnsavedChanges had returned last.
func (d *DB) ChangesSaved(ctx context.Context, last int64) error {
	return d.write(ctx, "record that urgent changes are in a backup", func(t *tx) error {
		_, err := t.exec(`UPDATE backups SET saved_changes = $1 WHERE saved_changes < $1`, last)
		return err
	})
}

// NoteSettings records an urgent change if the settings in the backups are no longer those with which the last leader has
// started: they say who is allowed, and have secrets that may have been replaced.
func (d *DB) NoteSettings(ctx context.Context, settings map[string]string) error {
	text, err := json.Marshal(settings) // it sorts the names
	if err != nil {
		return err
	}
	return d.write(ctx, "compare the settings with those in the backups", func(t *tx) error {
		_, err := t.exec(`UPDATE backups SET settings_hash = $1, urgent_changes = urgent_changes + 1
			WHERE settings_hash <> $1`, fmt.Sprintf("%x", sha256.Sum256(text)))
		return err
	})
}
