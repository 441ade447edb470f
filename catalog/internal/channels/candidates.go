package channels

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
)

// Anybody can add a bot to a channel, so only the newest candidates stay.
const (
	maxCandidates = 50  // of each person
	maxOfNonUsers = 200 // of all people who may use the library, but never have
)

// AddCandidate records that a person has added the bot to a channel. It returns false if that was known, or if the
// person may not use the library.
func (cs *Channels) AddCandidate(ctx context.Context, person int64, c attach.Candidate) (added bool, err error) {
	err = cs.DB.Write(ctx, "store a channel that can be attached", func(t *store.Tx) error {
		if allowed, err := isAllowed(t, person); err != nil || !allowed {
			return err
		}
		n, err := t.Exec(`INSERT INTO channel_candidates VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING`, person, c.TelegramID, c.Title, sqldb.Time(t.Now))
		if added = n > 0; !added {
			return err
		}
		if err := keepNewest(t, maxCandidates, `person = $1`, person); err != nil {
			return err
		}
		return keepNewest(t, maxOfNonUsers, `person NOT IN (SELECT telegram_id FROM `+store.People+`)`)
	})
	return added && err == nil, err
}

func keepNewest(t *store.Tx, n int, condition string, args ...any) error {
	_, err := t.Exec(`DELETE FROM channel_candidates WHERE `+condition+` AND (person, channel) NOT IN (
		SELECT person, channel FROM channel_candidates WHERE `+condition+` ORDER BY added_at DESC`+store.Limit(0, n)+`)`, args...)
	return err
}

// DropCandidate forgets a channel from which the bot was removed.
func (cs *Channels) DropCandidate(ctx context.Context, channel int64) error {
	return store.Exec(ctx, cs.DB, "forget a channel that cannot be attached", `DELETE FROM channel_candidates WHERE channel = $1`, channel)
}

// Candidates returns the channels to which a person has added the bot, newest first, with the titles that they had then.
func (cs *Channels) Candidates(ctx context.Context, person int64) ([]attach.Candidate, error) {
	return store.ReadList(ctx, cs.DB, "list the channels that can be attached", func(s store.Scanner) (c attach.Candidate, err error) {
		err = s.Scan(&c.TelegramID, &c.Title)
		return c, err
	}, `SELECT channel, title FROM channel_candidates WHERE person = $1 ORDER BY added_at DESC, channel`, person)
}
