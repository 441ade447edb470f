package chat

import (
	"context"
	"crypto/rand"
	"fmt"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Bind stores which bot and which storage channel the library belongs to, and makes its id and recovery key.
// It fails with ErrConflict if the library belongs to another channel, because the message ids in the library
// are valid only there. The channel can still be changed until the first file is stored, because its id in
// the settings may have been wrong. A library that has moved accepts each of its storage channels, and stays bound to the first.
//
// If the library belongs to another bot, Bind replaces that bot, unless accept fails. accept must check that
// the new bot is an administrator of the current channel. A bot that was replaced is never accepted again: a node that
// still has its token would take the library back.
func (ch Chat) Bind(ctx context.Context, bot, channel int64, accept func() error) error {
	var ownBot int64
	check := func(t *store.Tx) (err error) {
		var ownChannel int64
		if ownBot, ownChannel, err = store.BoundTo(t.Ctx, t); err != nil {
			return err
		}
		storage, err := t.Storage()
		if err != nil {
			return err
		}
		if len(storage.Later) > 0 {
			ownChannel = storage.Current()
		}
		if storage.Has(channel) {
			channel = storage.First
		} else if ownChannel != 0 {
			return teleplay.Fail(teleplay.ErrConflict, "foreign_storage_channel", fmt.Sprintf(
				"This library belongs to the storage channel with the id %d, not to the one with the id %d. Use the old one again in the settings, or start a new library in another data directory. "+
					"To move the library, keep the old id there, and set TELEGRAM_NEW_CHANNEL_ID to the new one.",
				ownChannel, channel))
		}
		replaced, err := t.Exists(`SELECT 1 FROM replaced_bots WHERE bot = $1`, bot)
		if replaced {
			return teleplay.Fail(teleplay.ErrConflict, "foreign_bot", fmt.Sprintf(
				"This library belongs to the bot with the id %d, which has replaced the one with the id %d. Set TELEGRAM_BOT_TOKEN to the token that begins with %[1]d, or to that of a new bot.",
				ownBot, bot))
		}
		return err
	}
	const what = "bind the library to a bot and a channel"
	if err := ch.DB.Read(ctx, what, check); err != nil {
		return err
	}
	other := ownBot != 0 && ownBot != bot
	if other {
		if err := accept(); err != nil {
			return err
		}
	}
	err := ch.DB.Write(ctx, what, func(t *store.Tx) error {
		if other {
			if err := forgetBot(t, ownBot); err != nil {
				return err
			}
		}
		const insert = `INSERT INTO bound_to (id, bot, channel) VALUES (1, $1, $2)
			ON CONFLICT (id) DO UPDATE SET bot = excluded.bot, channel = excluded.channel`
		if _, err := t.Exec(insert, bot, channel); err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE bound_to SET library = $1 WHERE library = ''`, rand.Text()[:libraryIDLength]); err != nil {
			return err
		}
		return t.AddBackupState()
	})
	if err == nil && other {
		ch.DB.Log.Warn("the library has a new main bot; each person must press Start in the chat with it", "old_bot", ownBot, "new_bot", bot)
	}
	return err
}

const libraryIDLength = 8

// LibraryID returns the random id that Bind has given the library. It tells the posts of two libraries with the same bot
// and channel apart, and stays the same after a restore or a change of the recovery key.
func (ch Chat) LibraryID(ctx context.Context) (id string, err error) {
	err = ch.DB.Read(ctx, "read the id of the library", func(t *store.Tx) error { return t.Row(`SELECT library FROM bound_to`).Scan(&id) })
	return id, err
}

// forgetBot deletes everything that is valid only for the present bot, because the message ids of a new bot
// begin at 1 again. The new bot reads its chats from the first message. A library without files may return to
// the old bot, because its operator is probably still trying out settings.
func forgetBot(t *store.Tx, bot int64) error {
	if _, err := t.Exec(`INSERT INTO replaced_bots SELECT CAST($1 AS BIGINT) WHERE EXISTS (SELECT 1 FROM files)`, bot); err != nil {
		return err
	}
	statements := append(t.DB.Dialect.RemoveTimeouts(),
		`DELETE FROM bot_inbox`,
		`DELETE FROM bot_summaries`,
		`DELETE FROM postponed_files`,
		`DELETE FROM dialogs`,
		`DELETE FROM bot_state`,
		store.ReadChatsByID,
		`UPDATE backups SET made_at = NULL`,
		`UPDATE uploads SET active_at = NULL`,
	)
	for _, statement := range statements {
		if _, err := t.Exec(statement); err != nil {
			return err
		}
	}
	for from, last := int32(0), int32(1); last != 0; from = last {
		t.ResetTimeout()
		if err := t.Row(`SELECT coalesce(max(id), 0) FROM (SELECT id FROM files WHERE id > $1 ORDER BY id LIMIT 5000) batch`, from).Scan(&last); err != nil {
			return err
		}
		const update = `UPDATE files SET source_chat = NULL, source_message = NULL
			WHERE id > $1 AND id <= $2 AND source_chat IS NOT NULL`
		if _, err := t.Exec(update, from, last); err != nil {
			return err
		}
	}
	return nil
}

// NeedsStart reports whether the library has a new bot to which this person has not written yet. Until then
// the bot cannot write to the person.
func (ch Chat) NeedsStart(ctx context.Context, person int64) (needs bool, err error) {
	return store.Exists(ctx, ch.DB, "check whether a person has started the bot", `SELECT 1 FROM replaced_bots
		WHERE NOT EXISTS (SELECT 1 FROM bot_inbox WHERE source_chat = $1 AND source_message > 0) LIMIT 1`, person)
}
