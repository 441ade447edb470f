package catalog

import (
	"context"
	"errors"

	"github.com/teleplay/teleplay"
)

// botCanWrite is a condition for the user u. A new bot cannot write to a person before the person has written to it.
const botCanWrite = `(NOT EXISTS (SELECT 1 FROM replaced_bots) OR EXISTS (SELECT 1 FROM bot_inbox WHERE source_chat = u.telegram_id AND source_message > 0))`

// Notify stores a text that the bot must send to each of these chats.
func (d *DB) Notify(ctx context.Context, chats []int64, text string) error {
	return d.write(ctx, "store a notice", func(t *tx) error { return t.notify(chats, text) })
}

func (t *tx) notify(chats []int64, text string) error {
	for _, chat := range chats {
		if err := t.addNotice(chat, storedReply{Reply: &teleplay.Outgoing{Text: text}}); err != nil {
			return err
		}
	}
	return nil
}

// noticeIDTries is how many random ids addNotice tries. A chat has about a million of them, so
// the first one is nearly always free.
const noticeIDTries = 20

// addNotice stores a notice. A notice replies to no message, so it gets a
// negative message id. The id is random, because the bot computes the random id for Telegram from
// it, and that must not repeat after a backup was restored. It is closer to 0 than the ids of
// notices about stolen logins, which are negative session ids.
func (t *tx) addNotice(chat int64, notice storedReply) error {
	lowestSession, _ := idRange(0)
	for range noticeIDTries {
		n, err := t.randomBelow(uint64(lowestSession - 1))
		if err != nil {
			return err
		}
		if added, err := t.addInboxRow(chat, -1-int32(n), 0, nil, notice); added || err != nil {
			return err
		}
	}
	return errors.New("found no free id for a notice")
}
