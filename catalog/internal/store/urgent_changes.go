package store

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A restore undoes the changes since its backup. For most of them that costs only some work. A change is urgent
// if undoing it would give somebody access again, also a child, or put a file back into the trash. The leader makes a backup
// within minutes after such a change.

// NoteUrgent records an urgent change.
func (t *Tx) NoteUrgent() error {
	_, err := t.Exec(`UPDATE backups SET urgent_changes = urgent_changes + 1`)
	return err
}

// NoteUrgentIf records an urgent change if a statement has changed rows. It takes the results of exec.
func (t *Tx) NoteUrgentIf(rows int64, err error) error {
	if err != nil || rows == 0 {
		return err
	}
	return t.NoteUrgent()
}

// OpenFolders selects the folders of user $1 that have shares or public links.
const OpenFolders = `SELECT folder_id FROM shares WHERE user_id = $1 UNION ALL SELECT folder_id FROM links WHERE user_id = $1 AND folder_id IS NOT NULL`

// childFolders selects the folders of user $1 that are chosen for a child, also for a member's.
const childFolders = `SELECT c.folder_id FROM profile_folders c JOIN folders d ON d.id = c.folder_id WHERE d.user_id = $1`

// SeenFolders selects the folders that let others see files of user $1.
const SeenFolders = OpenFolders + ` UNION ALL ` + childFolders

// openAbove returns those folders of a query such as OpenFolders that are above these files or folders, or
// among them, in ascending order. The parameter kind is "file" or "folder".
func (t *Tx) openAbove(query string, owner int32, kind string, ids []int32) (open []int32, err error) {
	if has, err := t.Exists(query+` LIMIT 1`, owner); err != nil || !has {
		return nil, err
	}
	for batch := range slices.Chunk(ids, BatchSize) {
		found, err := List(t, ScanID, t.foldersAbove(kind, "0")+`SELECT folder FROM above WHERE folder IN (`+query+`)`, owner, sqldb.JSONList(batch...))
		if err != nil {
			return nil, err
		}
		open = append(open, found...)
		t.ResetTimeout()
	}
	return slices.Compact(slices.Sorted(slices.Values(open))), nil
}

// noteMove calls move. The files or folders belong to the user from before it, and to the user to after it. The
// change is urgent if they leave a folder with a share or a public link, or that of a child.
func (t *Tx) noteMove(from, to int32, kind string, ids []int32, move func() error) error {
	before, err := t.openAbove(SeenFolders, from, kind, ids)
	if err != nil {
		return err
	}
	if err := move(); err != nil || len(before) == 0 {
		return err
	}
	after, err := t.openAbove(SeenFolders, to, kind, ids)
	return t.NoteUrgentIf(int64(len(Without(before, after))), err)
}

// NoteTrashed is for files that are deleted, and the folders that are deleted with them. The change is
// urgent if a share, a public link, a child's folder or an age had opened one of them.
func (t *Tx) NoteTrashed(user int32, files, folders []int32) error {
	kind, ids := "file", files
	if len(folders) > 0 {
		kind, ids = "folder", folders
	}
	open, err := t.openAbove(SeenFolders, user, kind, ids)
	if err != nil || len(open) > 0 {
		return t.NoteUrgentIf(1, err)
	}
	return t.noteUrgentFor(files, OpensToChild+` OR id IN (SELECT file_id FROM links)`)
}

// OpensToChild is an SQL condition: the age of a file shows it to a child in any folder.
const OpensToChild = `age_basis <> '' AND min_age <= (SELECT max(max_age) FROM profiles)`

// noteUrgentFor records an urgent change if one of the files meets an SQL condition.
func (t *Tx) noteUrgentFor(files []int32, condition string) error {
	if len(files) == 0 {
		return nil
	}
	_, err := t.Exec(`UPDATE backups SET urgent_changes = urgent_changes + 1
		WHERE EXISTS (SELECT 1 FROM files WHERE `+t.DB.Dialect.InList("id", "$1")+` AND (`+condition+`))`, sqldb.JSONList(files...))
	return err
}

// noteRaised is called before the ages of an owner's files rise above the limit of a child. The change is urgent if a child may see one of them.
func (t *Tx) noteRaised(owner int32, files []int32) error {
	if len(files) == 0 {
		return nil
	}
	if chosen, err := t.openAbove(childFolders, owner, "file", files); err != nil || len(chosen) > 0 {
		return t.NoteUrgentIf(1, err)
	}
	return t.noteUrgentFor(files, OpensToChild)
}

// UnsavedChanges returns 0 if the newest backup has all urgent changes. Otherwise it returns a number for ChangesSaved.
func (d *DB) UnsavedChanges(ctx context.Context) (last int64, err error) {
	return ReadValue[int64](ctx, d, "look for urgent changes", `SELECT coalesce(max(urgent_changes), 0) FROM backups WHERE urgent_changes > saved_changes`)
}

// ChangesSaved records that a backup was made after UnsavedChanges had returned last.
func (d *DB) ChangesSaved(ctx context.Context, last int64) error {
	return Exec(ctx, d, "record that urgent changes are in a backup", `UPDATE backups SET saved_changes = $1 WHERE saved_changes < $1`, last)
}

// NoteSettings records an urgent change if the settings in the backups are no longer those with which the last leader has
// started: they say who is allowed, and have secrets that may have been replaced.
func (d *DB) NoteSettings(ctx context.Context, settings map[string]string) error {
	text, err := json.Marshal(settings) // it sorts the names
	if err != nil {
		return err
	}
	return Exec(ctx, d, "compare the settings with those in the backups", `UPDATE backups SET settings_hash = $1, urgent_changes = urgent_changes + 1
		WHERE settings_hash <> $1`, fmt.Sprintf("%x", sha256.Sum256(text)))
}

// AddBackupState makes the secret of the recovery key, unless the library has one.
func (t *Tx) AddBackupState() error {
	secret := make([]byte, len(teleplay.BackupState{}.Secret))
	rand.Read(secret)
	_, err := t.Exec(`INSERT INTO backups (id, secret, list_post, copy_posts, rebuilt_to) VALUES (1, $1, 0, '[]', 0) ON CONFLICT DO NOTHING`, secret)
	return err
}

// IsOpen reports whether a share or a public link opens a folder to others.
func (t *Tx) IsOpen(owner, folder int32) (bool, error) {
	open, err := t.openAbove(OpenFolders, owner, "folder", []int32{folder})
	return len(open) > 0, err
}
