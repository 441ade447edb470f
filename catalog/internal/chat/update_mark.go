package chat

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Mark returns the stored position in Telegram's stream of updates, from which the bot continues
// after a restart. The result ok is false if no position is stored yet. The position is stored
// unencrypted, because it does not give access to the bot.
func (ch Chat) Mark(ctx context.Context) (m teleplay.Mark, ok bool, err error) {
	err = ch.DB.Read(ctx, "read position in Telegram's updates", func(t *store.Tx) error {
		m, ok, err = t.ReadMark()
		return err
	})
	return m, ok, err
}

// maxOvertaking is how many files from clients may be posted and added while the bot is between
// forwarding a file and adding it.
const maxOvertaking = 500

// Newest returns two message ids. The result chat is the highest id of a message that the bot has
// handled in its private chats, or the one after which ReadAgain lets it continue. The result storage
// is the highest id of a message in the storage channel that belongs to a file of the library, or
// belonged to one that was deleted. 0 = there is no such message. The last maxOvertaking posts count
// only if they did not come from clients: the bot searches after storage for a file that it has
// forwarded, and that may come before them. In a later storage channel they never count.
func (ch Chat) Newest(ctx context.Context) (chat, storage int32, err error) {
	err = ch.DB.Read(ctx, "find newest messages", func(t *store.Tx) error {
		var imported, files, uploaded, forwarded int32
		if err := t.Row(`SELECT (SELECT coalesce(max(number), 0) FROM imported WHERE kind = 'file'), `+store.NewestPost+`,
			(SELECT coalesce(max(message), 0) FROM newest_upload)`).Scan(&imported, &files, &uploaded); err != nil {
			return err
		}
		const query = `SELECT coalesce(max(channel_message_id), $1) FROM files
			WHERE channel_message_id > $1 AND (source_chat IS NULL OR source_message IS NOT NULL)`
		if err := t.Row(query, max(0, files-maxOvertaking, uploaded-maxOvertaking)).Scan(&forwarded); err != nil {
			return err
		}
		err := t.Row(`SELECT coalesce((SELECT -1 - pts FROM bot_state WHERE pts < 0), max(source_message), 0),
			coalesce(max(channel_message_id), 0) FROM bot_inbox WHERE source_message > 0`).Scan(&chat, &storage)
		if err != nil {
			return err
		}
		storage = max(storage, imported, forwarded)
		channels, err := t.Storage()
		if len(channels.Later) > 0 { // only these two are sure to be ids of the current channel
			storage = max(0, files-maxOvertaking, uploaded-maxOvertaking)
		}
		return err
	})
	return chat, storage, err
}

// Advance moves the stored position in Telegram's stream of updates forward. It moves the position
// back only if m.Anew is set. Messages that were handled stay handled.
func (ch Chat) Advance(ctx context.Context, m teleplay.Mark) error {
	return ch.DB.Write(ctx, "store position in Telegram's updates", func(t *store.Tx) error { return t.AdvanceMark(m) })
}
