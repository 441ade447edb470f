package catalog

import (
	"context"
	"database/sql"
	"errors"
	"maps"

	"github.com/teleplay/teleplay"
)

// Mark returns the stored position in Telegram's stream of updates, from which the bot continues
// after a restart. The result ok is false if no position is stored yet. The position is stored
// unencrypted, because it does not give access to the bot.
func (d *DB) Mark(ctx context.Context) (m teleplay.Mark, ok bool, err error) {
	err = d.read(ctx, "read position in Telegram's updates", func(t *tx) error {
		m, ok, err = t.mark()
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
// forwarded, and that may come before them.
func (d *DB) Newest(ctx context.Context) (chat, storage int32, err error) {
	err = d.read(ctx, "find newest messages", func(t *tx) error {
		var imported, files, uploaded, forwarded int32
		if err := t.row(`SELECT (SELECT coalesce(max(number), 0) FROM imported WHERE kind = 'file'), `+newestPost+`,
			(SELECT coalesce(max(message), 0) FROM newest_upload)`).Scan(&imported, &files, &uploaded); err != nil {
			return err
		}
		const query = `SELECT coalesce(max(channel_message_id), $1) FROM files
			WHERE channel_message_id > $1 AND (source_chat IS NULL OR source_message IS NOT NULL)`
		if err := t.row(query, max(0, files-maxOvertaking, uploaded-maxOvertaking)).Scan(&forwarded); err != nil {
			return err
		}
		err := t.row(`SELECT coalesce((SELECT -1 - pts FROM bot_state WHERE pts < 0), max(source_message), 0),
			coalesce(max(channel_message_id), 0) FROM bot_inbox WHERE source_message > 0`).Scan(&chat, &storage)
		storage = max(storage, imported, forwarded)
		return err
	})
	return chat, storage, err
}

// Advance moves the stored position in Telegram's stream of updates forward. It moves the position
// back only if m.Anew is set. Messages that were handled stay handled.
func (d *DB) Advance(ctx context.Context, m teleplay.Mark) error {
	return d.write(ctx, "store position in Telegram's updates", func(t *tx) error { return t.advanceMark(m) })
}

func (t *tx) mark() (m teleplay.Mark, ok bool, err error) {
	err = t.row(`SELECT pts, qts, date, seq, channels FROM bot_state WHERE id = 1`).
		Scan(&m.PTS, &m.QTS, &m.Date, &m.Seq, asJSON[map[int64]int]{&m.Channels})
	if errors.Is(err, sql.ErrNoRows) {
		return m, false, nil
	}
	m.PTS = max(m.PTS, 0) // see ReadAgain
	return m, err == nil, err
}

// advanceMark moves the stored position in Telegram's stream of updates, in the transaction that
// handles an update. If m is empty, it does nothing: the second copy of a duplicate is stored when
// no update is handled.
func (t *tx) advanceMark(m teleplay.Mark) error {
	if m.PTS == 0 && m.QTS == 0 && m.Date == 0 && m.Seq == 0 && len(m.Channels) == 0 {
		return nil
	}
	old, _, err := t.mark()
	if err != nil || m.PTS < old.PTS && !m.Anew {
		return err
	}
	if m.Anew {
		old = teleplay.Mark{}
	}
	// PTS decides which of two positions in Telegram's stream of updates is later. The other fields
	// are counters of their own, so each keeps its highest value.
	m.QTS, m.Date, m.Seq = max(m.QTS, old.QTS), max(m.Date, old.Date), max(m.Seq, old.Seq)
	channels := maps.Clone(old.Channels)
	for id, pts := range m.Channels {
		if channels == nil {
			channels = map[int64]int{}
		}
		channels[id] = max(channels[id], pts)
	}
	_, err = t.exec(`INSERT INTO bot_state (id, pts, qts, date, seq, channels) VALUES (1, $1, $2, $3, $4, $5)
		ON CONFLICT (id) DO UPDATE SET pts = excluded.pts, qts = excluded.qts, date = excluded.date, seq = excluded.seq, channels = excluded.channels`,
		m.PTS, m.QTS, m.Date, m.Seq, asJSON[map[int64]int]{&channels})
	return err
}
