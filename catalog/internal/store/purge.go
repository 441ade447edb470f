package store

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// purgeBatchSize is how many files or folders in the trash one commit deletes for good at most, so
// that other writers do not wait long.
const purgeBatchSize = 1000

// PurgeAtOnce is the value of the column deleted_at for folders that the user has deleted for good,
// and for everything in them. The trash does not show them, and the next call of SweepTrash deletes
// their rows, whatever the clock says.
var PurgeAtOnce = time.UnixMilli(0)

// BeforeAll is earlier than each value of the column deleted_at.
var BeforeAll = time.UnixMilli(-1)

// newestDeletion selects the time of the last deletion of user $1.
const newestDeletion = `SELECT max(deleted_at) FROM (SELECT max(deleted_at) AS deleted_at FROM files WHERE user_id = $1 AND deleted_at IS NOT NULL
	UNION ALL SELECT max(deleted_at) FROM folders WHERE user_id = $1 UNION ALL SELECT max(deleted_at) FROM left_shares WHERE user_id = $1) newest`

// EmptyTrash deletes everything for good that is in the user's trash, even files whose time of
// deletion is in the future because the clock was wrong.
func (d *DB) EmptyTrash(ctx context.Context, user int32) error {
	var newest sqldb.Time
	if err := d.Write(ctx, "empty trash", func(t *Tx) error {
		if _, err := t.Exec(`UPDATE left_shares SET deleted_at = $2 WHERE user_id = $1`, user, sqldb.Time(PurgeAtOnce)); err != nil {
			return err
		}
		return t.Row(newestDeletion, user).Scan(&newest)
	}); err != nil || time.Time(newest).IsZero() {
		return err
	}
	if err := d.purge(ctx, user, BeforeAll, time.Time(newest), ""); err != nil {
		return err
	}
	return Exec(ctx, d, "empty trash", `DELETE FROM restored_trash WHERE user_id = $1`, user)
}

// Purge deletes for good, batch by batch, the files and folders that a user has moved to the trash
// after one time and up to another. It leaves out the files that do not expire.
func (d *DB) Purge(ctx context.Context, user int32, after, until time.Time) error {
	return d.purge(ctx, user, after, until, ` AND `+Expires)
}

// Expires is the SQL condition for a file in the trash that is not held there until its owner decides.
const Expires = `held_at IS DISTINCT FROM deleted_at`

// purge does that for the files that also meet a condition.
func (d *DB) purge(ctx context.Context, user int32, after, until time.Time, condition string) error {
	for more := true; more; {
		if err := d.Write(ctx, "delete files in the trash for good", func(t *Tx) (err error) {
			more, err = t.purgeBatch(user, sqldb.Time(after), sqldb.Time(until), condition)
			return err
		}); err != nil {
			return err
		}
	}
	return nil
}

// purgeBatch deletes a batch of a user's files in the trash for good. When no files are left, it
// deletes folders, the deepest first. If something in such a folder must stay in the trash, it is
// first assigned to the root folder.
func (t *Tx) purgeBatch(user int32, after, until sqldb.Time, condition string) (more bool, err error) {
	const isDue = `deleted_at > $2 AND deleted_at <= $3`
	const due = `SELECT id FROM folders WHERE user_id = $1 AND ` + isDue
	limit := fmt.Sprintf(` LIMIT %d`, purgeBatchSize)
	files, err := List(t, ScanID, `SELECT id FROM files WHERE user_id = $1 AND `+isDue+condition+` ORDER BY deleted_at, id`+limit, user, after, until)
	if err != nil {
		return false, err
	}
	if len(files) > 0 {
		return true, t.deleteFiles(user, files)
	}
	if err := t.PruneDuplicates(user); err != nil {
		return false, err
	}
	if files, err = List(t, ScanID, `SELECT id FROM files WHERE user_id = $1 AND folder_id IN (`+due+`)`+limit, user, after, until); err != nil {
		return false, err
	}
	if len(files) > 0 {
		return true, t.UpdateRows(user, files, `UPDATE files SET folder_id = NULL`)
	}
	update := `UPDATE folders SET parent_id = NULL WHERE user_id = $1 AND NOT (` + isDue + `) AND parent_id IN (` + due + `)`
	if _, err := t.Exec(update, user, after, until); err != nil {
		return false, err
	}
	folders, err := List(t, ScanID, due+` AND NOT EXISTS (SELECT 1 FROM folders c
		WHERE c.user_id = folders.user_id AND c.parent_id = folders.id)`+limit, user, after, until)
	if err != nil || len(folders) == 0 {
		return false, err
	}
	if _, err := t.Exec(`DELETE FROM links WHERE user_id = $1 AND `+t.DB.Dialect.InList("folder_id", "$2"), user, sqldb.JSONList(folders...)); err != nil {
		return false, err
	}
	return true, t.UpdateRows(user, folders, `DELETE FROM folders`)
}

// deleteFiles deletes files of a user for good, and schedules the deletion of all their posts.
func (t *Tx) deleteFiles(user int32, ids []int32) error {
	posts, err := List(t, ScanID, `SELECT coalesce(s.channel_message_id, f.channel_message_id) FROM files f LEFT JOIN segments s ON s.file_id = f.id
		WHERE f.user_id = $1 AND `+t.DB.Dialect.InList("f.id", "$2"), user, sqldb.JSONList(ids...))
	if err != nil {
		return err
	}
	if err := t.DeleteFileRows(user, ids); err != nil {
		return err
	}
	return t.DeleteUnusedPosts(posts)
}

var errNotInTrash = teleplay.Fail(teleplay.ErrConflict, "not_in_trash", "This is no longer in the trash, so it was not deleted.")

// PurgeFile deletes a file for good, whether it is in the trash or not. It also schedules the
// deletion of the file's messages in the storage channel.
func (d *DB) PurgeFile(ctx context.Context, user, id int32) error {
	return d.purgeFiles(ctx, user, []int32{id}, false)
}

// PurgeTrashedFiles does that for different files in the trash. It fails with ErrConflict, and deletes none, if one is no longer there.
func (d *DB) PurgeTrashedFiles(ctx context.Context, user int32, ids ...int32) error {
	return d.purgeFiles(ctx, user, ids, true)
}

func (d *DB) purgeFiles(ctx context.Context, user int32, ids []int32, onlyTrashed bool) error {
	return d.Write(ctx, "delete file for good", func(t *Tx) error {
		own, ownErr := List(t, ScanID, `SELECT id FROM files WHERE user_id + 0 = $1 AND `+d.Dialect.InList("id", "$2"), user, sqldb.JSONList(ids...))
		live, err := t.ExistingIDs(user, "files", own)
		switch err = cmp.Or(ownErr, err); {
		case err != nil || len(ids) == 0:
			return err
		case len(own) == 0:
			_, err = t.OwnFile(user, ids[0]) // this returns why the user cannot delete the file
			return err
		case onlyTrashed && len(own)-len(live) < len(ids):
			return errNotInTrash
		}
		// Without the note, a restore would give a file its old place again if the owner sends it once more.
		if err := t.NoteTrashed(user, live, nil); err != nil {
			return err
		}
		if err := t.Announce(user, "file", "removed", own...); err != nil {
			return err
		}
		if err := t.deleteFiles(user, own); err != nil {
			return err
		}
		return t.PruneDuplicates(user)
	})
}

// PurgeFolder deletes a folder and everything in it for good, whether the folder is in the trash or
// not. It also schedules the deletion of the files' messages in the storage channel. But files and
// folders that were moved from it to the trash earlier stay in the trash. If moveFilesTo is not
// nil, all files in the folder and its subfolders first move to the folder moveFilesTo and stay in
// the library, as with TrashFolder. But no files move if the folder is already in the trash. For the
// top folder of a share, the user only leaves the share.
//
// After the first commit, the user no longer sees the folder. Further commits delete its rows step
// by step, so that other writers do not wait long. If one of these fails, the next call of
// SweepTrash continues. Inside a call of Once, PurgeFolder makes only the first step, and
// SweepTrash does the rest.
func (d *DB) PurgeFolder(ctx context.Context, user, id int32, moveFilesTo *int32) error {
	return d.purgeFolder(ctx, user, func(t *Tx) error {
		if err := t.RequireUser(user); err != nil {
			return err
		}
		exists, err := t.Exists(`SELECT 1 FROM folders WHERE user_id = $1 AND id = $2`, user, id)
		if err != nil {
			return err
		}
		if !exists {
			return t.leaveShare(user, id, moveFilesTo, PurgeAtOnce)
		}
		return t.RemoveFolder(user, id, moveFilesTo, PurgeAtOnce)
	})
}

// PurgeTrashedFolder does that for a folder of the user in the trash. It fails with ErrConflict if the folder is in the library.
func (d *DB) PurgeTrashedFolder(ctx context.Context, user, id int32) error {
	return d.purgeFolder(ctx, user, func(t *Tx) error {
		var trashed bool
		if err := t.Row(`SELECT deleted_at IS NOT NULL FROM folders WHERE user_id = $1 AND id = $2`, user, id).Scan(&trashed); err != nil {
			return sqldb.MapNoRows(err, noFolder)
		} else if !trashed {
			return errNotInTrash
		}
		return t.RemoveFolder(user, id, nil, PurgeAtOnce)
	})
}

// purgeFolder commits remove, and then deletes the rows of what that has marked with PurgeAtOnce.
func (d *DB) purgeFolder(ctx context.Context, user int32, remove func(*Tx) error) error {
	if err := d.Write(ctx, "delete folder for good", remove); err != nil {
		return err
	}
	if d.outerTx(ctx) != nil {
		return nil
	}
	if err := d.Purge(ctx, user, BeforeAll, PurgeAtOnce); err != nil {
		d.Log.Warn("a folder was deleted, but deleting its files for good failed; this is tried again within a minute", "user", user, "err", err)
	}
	return nil
}

// ChannelDeletes returns the ids of messages that the bot must still delete from the storage
// channel, the longest waiting first.
func (d *DB) ChannelDeletes(ctx context.Context, limit int) (messages []int32, err error) {
	return ReadList(ctx, d, "list messages to delete from the storage channel",
		ScanID, `SELECT message FROM channel_deletes WHERE channel = `+deletesChannel+` ORDER BY due_at, message LIMIT $1`, limit)
}

// ChannelDeleted records that the bot has deleted these messages from the storage channel, so that
// ChannelDeletes no longer returns them.
func (d *DB) ChannelDeleted(ctx context.Context, messages []int32) error {
	return Exec(ctx, d, "record messages deleted from the storage channel",
		`DELETE FROM channel_deletes WHERE `+d.Dialect.InList("message", "$1"), sqldb.JSONList(messages...))
}
