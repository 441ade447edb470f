package backups

import (
	"context"
	"errors"

	"github.com/teleplay/teleplay/catalog/internal/chat"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A restored backup brings the trash back as it was. Its owner may have taken files out of it since, so
// this part of the trash never expires. It stays until the owner restores or deletes it.

// keepRestoredTrash marks everything that is in the trash now as restored.
func keepRestoredTrash(t *store.Tx) error {
	if _, err := t.Exec(`DELETE FROM restored_trash`); err != nil {
		return err
	}
	if _, err := t.Exec(`DELETE FROM unconfirmed_times`); err != nil { // a later time would take a file out of this part
		return err
	}
	_, err := t.Exec(`INSERT INTO restored_trash (user_id, deleted_until, notified) SELECT user_id, max(deleted_at), false FROM (
		SELECT user_id, deleted_at FROM files WHERE deleted_at > $1
		UNION ALL SELECT user_id, deleted_at FROM folders WHERE deleted_at > $1) trashed GROUP BY user_id`, sqldb.Time(store.PurgeAtOnce))
	return err
}

// selectUnnotified selects the users who have not been told about their restored trash.
const selectUnnotified = `SELECT u.id, u.telegram_id FROM restored_trash r JOIN users u ON u.id = r.user_id WHERE NOT notified AND ` + store.BotCanWrite

// NotifyOfRestoredTrash stores one notice for each user whose trash has a restored part.
func (bs Backups) NotifyOfRestoredTrash(ctx context.Context) error {
	users, err := store.ReadList(ctx, bs.DB, "list owners of a restored trash", func(s store.Scanner) (u teleplay.User, err error) {
		err = s.Scan(&u.ID, &u.TelegramID)
		return u, err
	}, selectUnnotified)
	if err != nil || len(users) == 0 {
		return err
	}
	return bs.DB.Write(ctx, "store notices about the restored trash", func(t *store.Tx) error {
		for _, u := range users {
			if n, err := t.Exec(`UPDATE restored_trash SET notified = true WHERE user_id = $1 AND NOT notified AND (
				EXISTS (SELECT 1 FROM files WHERE user_id = $1 AND deleted_at > $2 AND deleted_at <= deleted_until) OR
				EXISTS (SELECT 1 FROM folders WHERE user_id = $1 AND deleted_at > $2 AND deleted_at <= deleted_until))`,
				u.ID, sqldb.Time(store.PurgeAtOnce)); err != nil {
				return err
			} else if n == 0 { // the user has decided already
				if _, err := t.Exec(`DELETE FROM restored_trash WHERE user_id = $1 AND NOT notified`, u.ID); err != nil {
					return err
				}
			} else if err := t.AddNotice(u.TelegramID, store.StoredReply{RestoredTrash: true}); err != nil {
				return err
			}
		}
		return nil
	})
}

// RestoredTrashFiles returns how many files of all users are in a restored part of the trash.
func (bs Backups) RestoredTrashFiles(ctx context.Context) (n int, err error) {
	return store.ReadValue[int](ctx, bs.DB, "count the files in the restored trash",
		`SELECT count(*) FROM restored_trash r JOIN files f ON f.user_id = r.user_id
			AND f.deleted_at > $1 AND f.deleted_at <= r.deleted_until`, sqldb.Time(store.PurgeAtOnce))
}

// RestoreSentAgain is for the messages with files that people have sent to the bot since a restored backup. The bot
// has answered a file from the sender's trash by taking it out, which left no post. RestoreSentAgain does that again.
func (bs Backups) RestoreSentAgain(ctx context.Context, messages []teleplay.Update) error {
	for _, u := range messages {
		var f teleplay.File
		user, err := bs.DB.UserByTelegram(ctx, u.From.ID)
		if err == nil {
			f, err = chat.Chat{DB: bs.DB}.Duplicate(ctx, user.ID, u.Media.Document)
		}
		if err == nil && !f.Deleted.IsZero() && f.Missing.IsZero() {
			err = bs.DB.RestoreResent(ctx, user.ID, f.ID)
		}
		if err != nil && !errors.Is(err, teleplay.ErrNotFound) {
			return err
		}
	}
	return nil
}
