package store

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// MaxEvents is how many events the catalog keeps for each user. An app that has missed more events
// must read the whole library again.
const MaxEvents = 10_000

// These statements count $2 new events of user $1, alone or with the user's profiles.
const (
	raiseOwnRev          = `UPDATE users SET rev = rev + $2 WHERE id = $1 RETURNING id, rev`
	raiseRevWithProfiles = `UPDATE users SET rev = rev + $2
		WHERE id IN (SELECT CAST($1 AS INTEGER) UNION ALL SELECT id FROM profiles WHERE user_id = $1) RETURNING id, rev`
)

// AddEvents stores one event for each of the ids, in the transaction of the change that the events
// report. If there are more than MaxEvents ids, it stores only the events of the last ones. The
// events of each user are counted separately, so their numbers tell nothing about other users.
//
// When a folder is moved to the trash or restored, a single event stands for the folder and
// everything in it.
//
// The profiles of the user get the same events. Events leaves out what a child does not see.
func (t *Tx) AddEvents(user int32, kind, action string, ids ...int32) error {
	return t.storeEvents(raiseRevWithProfiles, user, kind, action, ids)
}

// AddOwnEvents is AddEvents for a change that only one person or profile sees, such as progress.
func (t *Tx) AddOwnEvents(user int32, kind, action string, ids ...int32) error {
	return t.storeEvents(raiseOwnRev, user, kind, action, ids)
}

func (t *Tx) storeEvents(raiseRevs string, user int32, kind, action string, ids []int32) error {
	if len(ids) == 0 {
		return nil
	}
	newest, err := List(t, func(s Scanner) (e teleplay.Event, err error) {
		err = s.Scan(&e.User, &e.Rev)
		return e, err
	}, raiseRevs, user, len(ids))
	for i := 0; i < len(newest) && err == nil; i++ {
		err = t.insertEvents(newest[i].User, newest[i].Rev, kind, action, ids)
		t.ResetTimeout()
	}
	return err
}

// insertEvents stores events of one user, the last of which has the number rev.
func (t *Tx) insertEvents(user int32, rev int64, kind, action string, ids []int32) error {
	ids = ids[max(0, len(ids)-MaxEvents):]
	next := rev - int64(len(ids))
	for batch := range slices.Chunk(ids, 500) { // one statement adds at most 500 events; so even thousands of events need few round trips to the database
		rows, args := make([]string, len(batch)), []any{user, kind, action}
		for i, id := range batch {
			next++
			args = append(args, next, id)
			rows[i] = fmt.Sprintf("($1, $2, $3, $%d, $%d)", 2*i+4, 2*i+5)
		}
		if _, err := t.Exec(`INSERT INTO events (user_id, kind, action, rev, object_id) VALUES `+strings.Join(rows, ", "), args...); err != nil {
			return err
		}
	}
	_, err := t.Exec(`DELETE FROM events WHERE user_id = $1 AND rev <= $2`, user, rev-MaxEvents)
	return err
}

// Events returns the user's events whose numbers are higher than the parameter after. It returns
// the oldest ones first, and at most limit events. The result complete is false if some of these
// events are no longer stored, or if the newest event has a lower number than after. The app must
// then read the whole library again. For a child, see also View.hideEvents.
func (d *DB) Events(ctx context.Context, user int32, after int64, limit int) (events []teleplay.Event, complete bool, err error) {
	err = d.Read(ctx, "read events", func(t *Tx) error {
		var rev int64
		var isProfile bool
		if err := t.Row(`SELECT rev, is_profile FROM users WHERE id = $1`, user).Scan(&rev, &isProfile); err != nil {
			return sqldb.MapNoRows(err, "There is no such user.")
		}
		complete = after >= rev-MaxEvents && after >= 0 && after <= rev
		events, err = List(t, func(s Scanner) (e teleplay.Event, err error) {
			err = s.Scan(&e.Rev, &e.User, &e.Kind, &e.Action, &e.ID)
			return e, err
		}, `SELECT rev, user_id, kind, action, object_id FROM events WHERE user_id = $1 AND rev > $2 ORDER BY rev LIMIT $3`, user, after, limit)
		if err != nil || !isProfile || len(events) == 0 {
			return err
		}
		v, err := t.View(user)
		if err != nil {
			return err
		}
		nothingLost, err := v.hideEvents(t, events)
		complete = complete && nothingLost
		return err
	})
	if err != nil {
		return nil, false, err
	}
	return events, complete, nil
}

// Rev returns the number of the user's newest event; 0 = the user has no events.
func (d *DB) Rev(ctx context.Context, user int32) (rev int64, err error) {
	return Read(ctx, d, "read number of the newest event", func(t *Tx) (int64, error) {
		return t.Rev(user)
	})
}

func (t *Tx) Rev(user int32) (rev int64, err error) {
	err = t.Row(`SELECT rev FROM users WHERE id = $1`, user).Scan(&rev)
	return rev, sqldb.MapNoRows(err, "There is no such user.")
}
