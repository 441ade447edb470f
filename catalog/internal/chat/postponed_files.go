package chat

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxPostponed is how many files may be postponed at the same time.
const maxPostponed = 1000

// IsHandled is true for a row of postponed_files whose message the bot has handled since.
const IsHandled = `EXISTS (SELECT 1 FROM bot_inbox i WHERE i.source_chat = postponed_files.source_chat AND i.source_message = postponed_files.source_message)`

// Postpone stores a message whose file the bot tries again at the time due, in one commit with the position in
// Telegram's updates. For a message that is postponed already, it changes only that time. It fails with
// ErrUnavailable if too many files are postponed.
func (ch Chat) Postpone(ctx context.Context, u teleplay.Update, now, due time.Time) error {
	_, newest, err := ch.Newest(ctx)
	if err != nil {
		return err
	}
	mark := u.Mark
	u.Mark = teleplay.Mark{}
	return ch.DB.Write(ctx, "postpone a file", func(t *store.Tx) error {
		if err := t.AdvanceMark(mark); err != nil {
			return err
		}
		n, err := t.Exec(`UPDATE postponed_files SET due_at = $3 WHERE source_chat = $1 AND source_message = $2`, u.From.ID, u.Message, sqldb.Time(due))
		if err != nil || n > 0 {
			return err
		}
		if full, err := t.Exists(`SELECT 1 FROM postponed_files WHERE NOT ` + IsHandled + store.Limit(maxPostponed-1, 1)); err != nil {
			return err
		} else if full {
			return sqldb.Unavailable("too many files are postponed")
		}
		_, err = t.Exec(`INSERT INTO postponed_files (source_chat, source_message, message, after_post, created_at, due_at) VALUES ($1, $2, $3, $4, $5, $6)`,
			u.From.ID, u.Message, sqldb.AsJSON(&u), newest, sqldb.Time(now), sqldb.Time(due))
		return err
	})
}

// NextPostponed returns the postponed message that is due first, without those that the bot has handled since. It
// fails with ErrNotFound if there is none.
func (ch Chat) NextPostponed(ctx context.Context) (p teleplay.PostponedFile, err error) {
	err = ch.DB.Read(ctx, "read the next postponed file", func(t *store.Tx) error {
		return sqldb.MapNoRows(t.Row(`SELECT message, after_post, created_at, due_at FROM postponed_files
			WHERE NOT `+IsHandled+` ORDER BY due_at, source_message LIMIT 1`).
			Scan(sqldb.AsJSON(&p.Update), &p.After, (*sqldb.Time)(&p.Since), (*sqldb.Time)(&p.Due)), "No file is postponed.")
	})
	return p, err
}
