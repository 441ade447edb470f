package catalog

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"
)

// purgeBatchSize is how many files or folders in the trash one commit deletes for good at most, so
// that other writers do not wait long.
const purgeBatchSize = 1000

// purgeAtOnce is the value of the column deleted_at for folders that the user has deleted for good,
// and for everything in them. The trash does not show them, and the next call of SweepTrash deletes
// their rows, whatever the clock says.
var purgeAtOnce = time.UnixMilli(0)

// beforeAll is earlier than each value of the column deleted_at.
var beforeAll = time.UnixMilli(-1)

// EmptyTrash deletes everything for good that is in the user's trash, even files whose time of
// deletion is in the future because the clock was wrong.
func (d *DB) EmptyTrash(ctx context.Context, user int32) error {
	var newest dbTime
	if err := d.write(ctx, "empty trash", func(t *tx) error {
		if _, err := t.exec(`UPDATE left_shares SET deleted_at = $2 WHERE user_id = $1`, user, dbTime(purgeAtOnce)); err != nil {
			return err
		}
		return t.row(`SELECT max(deleted_at) FROM (SELECT max(deleted_at) AS deleted_at FROM files WHERE user_id = $1 AND deleted_at IS NOT NULL
			UNION ALL SELECT max(deleted_at) FROM folders WHERE user_id = $1) newest`, user).Scan(&newest)
	}); err != nil || time.Time(newest).IsZero() {
		return err
	}
	if err := d.purge(ctx, user, beforeAll, time.Time(newest)); err != nil {
		return err
	}
	return d.write(ctx, "empty trash", func(t *tx) error {
		_, err := t.exec(`DELETE FROM restored_trash WHERE user_id = $1`, user)
		return err
	})
}

// purge deletes for good, batch by batch, the files and folders that a user has moved to the trash
// after one time and up to another.
func (d *DB) purge(ctx context.Context, user int32, after, until time.Time) error {
	for more := true; more; {
		if err := d.write(ctx, "delete files in the trash for good", func(t *tx) (err error) {
			more, err = t.purgeBatch(user, dbTime(after), dbTime(until))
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
func (t *tx) purgeBatch(user int32, after, until dbTime) (more bool, err error) {
	const isDue = `deleted_at > $2 AND deleted_at <= $3`
	const due = `SELECT id FROM folders WHERE user_id = $1 AND ` + isDue
	limit := fmt.Sprintf(` LIMIT %d`, purgeBatchSize)
	files, err := list(t, scanID, `SELECT id FROM files WHERE user_id = $1 AND `+isDue+` ORDER BY deleted_at, id`+limit, user, after, until)
	if err != nil {
		return false, err
	}
	if len(files) > 0 {
		return true, t.deleteFiles(user, files)
	}
	if err := t.pruneDuplicates(user); err != nil {
		return false, err
	}
	if files, err = list(t, scanID, `SELECT id FROM files WHERE user_id = $1 AND folder_id IN (`+due+`)`+limit, user, after, until); err != nil {
		return false, err
	}
	if len(files) > 0 {
		return true, t.updateRows(user, files, `UPDATE files SET folder_id = NULL`)
	}
	update := `UPDATE folders SET parent_id = NULL WHERE user_id = $1 AND NOT (` + isDue + `) AND parent_id IN (` + due + `)`
	if _, err := t.exec(update, user, after, until); err != nil {
		return false, err
	}
	folders, err := list(t, scanID, due+` AND NOT EXISTS (SELECT 1 FROM folders c
		WHERE c.user_id = folders.user_id AND c.parent_id = folders.id)`+limit, user, after, until)
	if err != nil || len(folders) == 0 {
		return false, err
	}
	if _, err := t.exec(`DELETE FROM links WHERE user_id = $1 AND `+t.db.dialect.inList("folder_id", "$2"), user, jsonList(folders...)); err != nil {
		return false, err
	}
	return true, t.updateRows(user, folders, `DELETE FROM folders`)
}

// deleteFiles deletes files of a user for good, and schedules the deletion of all their posts.
func (t *tx) deleteFiles(user int32, ids []int32) error {
	posts, err := list(t, scanID, `SELECT coalesce(s.channel_message_id, f.channel_message_id) FROM files f LEFT JOIN segments s ON s.file_id = f.id
		WHERE f.user_id = $1 AND `+t.db.dialect.inList("f.id", "$2"), user, jsonList(ids...))
	if err != nil {
		return err
	}
	if err := t.deleteFileRows(user, ids); err != nil {
		return err
	}
	return t.deleteUnusedPosts(posts)
}

// PurgeFile deletes a file for good, whether it is in the trash or not. It also schedules the
// deletion of the file's messages in the storage channel.
func (d *DB) PurgeFile(ctx context.Context, user, id int32) error {
	return d.write(ctx, "delete file for good", func(t *tx) error {
		var trashed bool
		err := t.row(`SELECT deleted_at IS NOT NULL FROM files WHERE user_id = $1 AND id = $2`, user, id).Scan(&trashed)
		if errors.Is(err, sql.ErrNoRows) {
			_, err = t.ownFile(user, id) // this returns why the user cannot delete the file
			return err
		}
		if err == nil && !trashed { // a restore would give the file its old place again if the owner sends it once more
			err = t.noteTrashed(user, []int32{id}, nil)
		}
		if err != nil {
			return err
		}
		if err := t.announce(user, "file", "removed", id); err != nil {
			return err
		}
		if err := t.deleteFiles(user, []int32{id}); err != nil {
			return err
		}
		return t.pruneDuplicates(user)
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
	err := d.write(ctx, "delete folder for good", func(t *tx) error {
		if err := t.requireUser(user); err != nil {
			return err
		}
		exists, err := t.exists(`SELECT 1 FROM folders WHERE user_id = $1 AND id = $2`, user, id)
		if err != nil {
			return err
		}
		if !exists {
			return t.leaveShare(user, id, moveFilesTo, purgeAtOnce)
		}
		return t.removeFolder(user, id, moveFilesTo, purgeAtOnce)
	})
	if err != nil {
		return err
	}
	if d.outerTx(ctx) != nil {
		return nil
	}
	if err := d.purge(ctx, user, beforeAll, purgeAtOnce); err != nil {
		d.log.Warn("a folder was deleted, but deleting its files for good failed; this is tried again within a minute", "user", user, "err", err)
	}
	return nil
}

// ChannelDeletes returns the ids of messages that the bot must still delete from the storage
// channel, the longest waiting first.
func (d *DB) ChannelDeletes(ctx context.Context, limit int) (messages []int32, err error) {
	err = d.read(ctx, "list messages to delete from the storage channel", func(t *tx) error {
		messages, err = list(t, scanID, `SELECT message FROM channel_deletes ORDER BY due_at, message LIMIT $1`, limit)
		return err
	})
	return messages, err
}

// ChannelDeleted records that the bot has deleted these messages from the storage channel, so that
// ChannelDeletes no longer returns them.
func (d *DB) ChannelDeleted(ctx context.Context, messages []int32) error {
	return d.write(ctx, "record messages deleted from the storage channel", func(t *tx) error {
		for _, m := range messages {
			if _, err := t.exec(`DELETE FROM channel_deletes WHERE message = $1`, m); err != nil {
				return err
			}
		}
		return nil
	})
}
