package store

import (
	"database/sql"
	"errors"
	"maps"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// ReadChatsByID stores the zero Mark (see teleplay.Mark).
const ReadChatsByID = `INSERT INTO bot_state (id, pts, qts, date, seq, channels) VALUES (1, 0, 0, 0, 0, 'null')`

func (t *Tx) ReadMark() (m teleplay.Mark, ok bool, err error) {
	err = t.Row(`SELECT pts, qts, date, seq, channels FROM bot_state WHERE id = 1`).
		Scan(&m.PTS, &m.QTS, &m.Date, &m.Seq, sqldb.AsJSON(&m.Channels))
	if errors.Is(err, sql.ErrNoRows) {
		return m, false, nil
	}
	m.PTS = max(m.PTS, 0) // see ReadAgain
	return m, err == nil, err
}

// AdvanceMark moves the stored position in Telegram's stream of updates, in the transaction that
// handles an update. If m is empty, it does nothing: the second copy of a duplicate is stored when
// no update is handled.
func (t *Tx) AdvanceMark(m teleplay.Mark) error {
	if m.PTS == 0 && m.QTS == 0 && m.Date == 0 && m.Seq == 0 && len(m.Channels) == 0 {
		return nil
	}
	old, _, err := t.ReadMark()
	if err != nil || (m.PTS < old.PTS && !m.Anew) {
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
	_, err = t.Exec(`INSERT INTO bot_state (id, pts, qts, date, seq, channels) VALUES (1, $1, $2, $3, $4, $5)
		ON CONFLICT (id) DO UPDATE SET pts = excluded.pts, qts = excluded.qts, date = excluded.date, seq = excluded.seq, channels = excluded.channels`,
		m.PTS, m.QTS, m.Date, m.Seq, sqldb.AsJSON(&channels))
	return err
}
