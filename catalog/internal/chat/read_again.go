package chat

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// ReadAgain makes the bot read its chats again from the message with the id first, although it may have handled later
// ones. It skips the messages in done that are older than the newest handled one, because the catalog may not know
// that an earlier library has answered them.
//
// The position is stored as a negative pts, for which Mark returns the zero Mark. It stays until the bot has read all
// messages and stores a real position.
func (ch Chat) ReadAgain(ctx context.Context, first int32, done []teleplay.Update) error {
	return ch.DB.Write(ctx, "store from which message the bot reads again", func(t *store.Tx) error {
		var newest int32
		if err := t.Row(`SELECT coalesce(max(source_message), 0) FROM bot_inbox WHERE source_message > 0`).Scan(&newest); err != nil {
			return err
		}
		for _, u := range done {
			if u.Message > newest {
				continue
			}
			t.ResetTimeout()
			if _, err := t.Exec(`INSERT INTO bot_inbox (source_chat, source_message, random_id, received_at) VALUES ($1, $2, 0, $3) ON CONFLICT DO NOTHING`,
				u.From.ID, u.Message, sqldb.Time(t.Now)); err != nil {
				return err
			}
		}
		mark, _, err := t.ReadMark()
		if err != nil {
			return err
		}
		from := first
		if newest > 0 || mark.PTS == 0 { // otherwise the earlier messages are from before this library
			from = min(first, newest+1)
		}
		if _, err := t.Exec(`DELETE FROM bot_state`); err != nil {
			return err
		}
		_, err = t.Exec(`INSERT INTO bot_state (id, pts, qts, date, seq, channels) VALUES (1, $1, 0, 0, 0, 'null')`, -from)
		return err
	})
}
