package catalog

import (
	"context"
	"time"

	"github.com/teleplay/teleplay"
)

// maxPostponed is how many files may be postponed at the same time.
const maxPostponed = 1000

// isHandled is true for a row of postponed_files whose message the bot has handled since.
const isHandled = `EXISTS (SELECT 1 FROM bot_inbox i WHERE i.source_chat = postponed_files.source_chat AND i.source_message = postponed_files.source_message)`

// Postpone stores a message whose file the bot tries again at the time due, in one commit with the position in
// Telegram's updates. For a message that is postponed already, it changes only that time. It fails with
// ErrUnavailable if too many files are postponed.
func (d *DB) Postpone(ctx context.Context, u teleplay.Update, now, due time.Time) error {
	_, newest, err := d.Newest(ctx)
	if err != nil {
		return err
	}
	mark := u.Mark
	u.Mark = teleplay.Mark{}
	return d.write(ctx, "postpone a file", func(t *tx) error {
		if err := t.advanceMark(mark); err != nil {
			return err
		}
		n, err := t.exec(`UPDATE postponed_files SET due_at = $3 WHERE source_chat = $1 AND source_message = $2`, u.From.ID, u.Message, dbTime(due))
		if err != nil || n > 0 {
			return err
		}
		if full, err := t.exists(`SELECT 1 FROM postponed_files WHERE NOT ` + isHandled + limit(maxPostponed-1, 1)); err != nil {
			return err
		} else if full {
			return unavailable("too many files are postponed")
		}
		_, err = t.exec(`INSERT INTO postponed_files (source_chat, source_message, message, after_post, created_at, due_at) VALUES ($1, $2, $3, $4, $5, $6)`,
			u.From.ID, u.Message, asJSON[teleplay.Update]{&u}, newest, dbTime(now), dbTime(due))
		return err
	})
}

// NextPostponed returns the postponed message that is due first, without those that the bot has handled since. It
// fails with ErrNotFound if there is none.
func (d *DB) NextPostponed(ctx context.Context) (p teleplay.PostponedFile, err error) {
	err = d.read(ctx, "read the next postponed file", func(t *tx) error {
		return mapNoRows(t.row(`SELECT message, after_post, created_at, due_at FROM postponed_files
			WHERE NOT `+isHandled+` ORDER BY due_at, source_message LIMIT 1`).
			Scan(asJSON[teleplay.Update]{&p.Update}, &p.After, (*dbTime)(&p.Since), (*dbTime)(&p.Due)), "No file is postponed.")
	})
	return p, err
}
