// Package logins stores how people get access: sessions, login codes, app passwords, profiles with their PINs, public links
// and requests to join. It only stores them: internal/access has the rules.
package logins

import (
	"cmp"
	"context"
	"database/sql"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Logins stores sessions, login codes, app passwords, public links and requests to join.
type Logins struct{ DB *store.DB }

// rotationKept is how long a login session remembers at which times its refresh token was replaced.
// It is twice the 30 s in which the previous refresh token still works. Of the times that are
// longer ago, the session remembers only the latest.
const rotationKept = 60 * time.Second

const noSession = "There is no such session."

const selectSession = `SELECT id, user_id, salt, generation, hash, rotated_at, device_name,
	client, address, kind, created_at, last_seen, expires_at, revoked_at, scope,
	profile_id, child, token_id, device_id, device_hash, password_id, auto_lock FROM sessions `

const selectSessionByID = selectSession + `WHERE id = $1`

func scanSession(s store.Scanner) (v teleplay.Session, err error) {
	var rotated []int64
	err = s.Scan(&v.ID, &v.User, &v.Salt, &v.Generation, &v.Hash, sqldb.AsJSON(&rotated), &v.DeviceName, &v.Client, &v.Address, &v.Kind,
		(*sqldb.Time)(&v.Created), (*sqldb.Time)(&v.LastSeen), (*sqldb.Time)(&v.Expires), (*sqldb.Time)(&v.Revoked), &v.Scope,
		(*sqldb.NullID)(&v.Profile), &v.Child, (*sqldb.NullID)(&v.TokenID), (*sqldb.NullID)(&v.Device), &v.DeviceHash, (*sqldb.NullID)(&v.Password),
		&v.AutoLock)
	for _, ms := range rotated {
		v.Rotated = append(v.Rotated, time.UnixMilli(ms).UTC())
	}
	return v, err
}

// addSession starts a login session. If s.ID is 0, the session gets a new id. Otherwise it gets the
// id s.ID, because the hash of its refresh token may include this id.
func addSession(t *store.Tx, s teleplay.Session) (_ teleplay.Session, err error) {
	if s.ID == 0 {
		if s.ID, err = t.NewID("sessions"); err != nil {
			return s, err
		}
	}
	s.Created, s.LastSeen, s.Expires = t.Now, t.Now, s.Expires.UTC().Truncate(time.Millisecond)
	s.Rotated, s.Revoked, s.Scope = nil, time.Time{}, cmp.Or(s.Scope, teleplay.ScopeAll)
	n, err := t.Exec(`INSERT INTO sessions (id, user_id, salt, generation, hash, rotated_at,
		device_name, client, address, kind, created_at, last_seen, expires_at, scope,
			profile_id, child, device_id, device_hash, password_id)
		VALUES ($1, $2, $3, $4, $5, '[]', $6, $7, $8, $9, $10, $10, $11, $12, $13, $14, $15, $16, $17) ON CONFLICT (id) DO NOTHING`,
		s.ID, s.User, s.Salt, s.Generation, s.Hash, s.DeviceName, s.Client, s.Address, s.Kind, sqldb.Time(t.Now), sqldb.Time(s.Expires), s.Scope,
		sqldb.NullID(s.Profile), s.Child, sqldb.NullID(s.Device), s.DeviceHash, sqldb.NullID(s.Password))
	if err == nil && n == 0 {
		err = teleplay.Fail(teleplay.ErrConflict, "", "A session with this id already exists.")
	}
	return s, err
}

// Session returns the login session with this id, even if the session has ended.
func (ls Logins) Session(ctx context.Context, id int32) (teleplay.Session, error) {
	return store.Read(ctx, ls.DB, "read login session", func(t *store.Tx) (teleplay.Session, error) {
		return ReadSession(t, id)
	})
}

func ReadSession(t *store.Tx, id int32) (teleplay.Session, error) {
	s, err := scanSession(t.Row(selectSessionByID, id))
	return s, sqldb.MapNoRows(err, noSession)
}

// RotateSession replaces the refresh token of a login session by the next one. The parameter from
// is the generation (number) of the old token. The parameters hash and expires belong to the new
// token. RotateSession fails with ErrConflict if another call has already replaced the old token,
// and with ErrDenied session_revoked if the session has ended.
func (ls Logins) RotateSession(ctx context.Context, id int32, from int, hash []byte, expires time.Time) (s teleplay.Session, err error) {
	err = ls.DB.Write(ctx, "replace refresh token", func(t *store.Tx) error {
		if s, err = ReadSession(t, id); err != nil {
			return err
		}
		if !s.Revoked.IsZero() || !s.Expires.After(t.Now) {
			return teleplay.Fail(teleplay.ErrDenied, "session_revoked", "This login has ended. Log in again.")
		}
		rotated := []int64{t.Now.UnixMilli()}
		s.Rotated = slices.Insert(s.Rotated, 0, t.Now)
		for i, at := range s.Rotated[1:] {
			rotated = append(rotated, at.UnixMilli())
			if t.Now.Sub(at) > rotationKept {
				s.Rotated = s.Rotated[:i+2]
				break
			}
		}
		s.Generation, s.Hash, s.LastSeen, s.Expires = from+1, hash, t.Now, expires.UTC().Truncate(time.Millisecond)
		n, err := t.Exec(`UPDATE sessions SET generation = $3, hash = $4, rotated_at = $5, last_seen = $6, expires_at = $7
			WHERE id = $1 AND generation = $2 AND revoked_at IS NULL`,
			id, from, s.Generation, hash, sqldb.AsJSON(&rotated), sqldb.Time(s.LastSeen), sqldb.Time(s.Expires))
		if err == nil && n == 0 {
			return teleplay.Fail(teleplay.ErrConflict, "", "Another request has refreshed this login at the same time.")
		}
		return err
	})
	if err != nil {
		return teleplay.Session{}, err
	}
	return s, nil
}

// Sessions returns the user's login sessions that have not ended, last used first.
func (ls Logins) Sessions(ctx context.Context, user int32) ([]teleplay.Session, error) {
	return store.Read(ctx, ls.DB, "list login sessions", func(t *store.Tx) ([]teleplay.Session, error) {
		return store.List(t, scanSession, selectSession+`WHERE user_id = $1 AND revoked_at IS NULL
			AND expires_at > $2 ORDER BY last_seen DESC, id`, user, sqldb.Time(t.Now))
	})
}

// EndSession ends a login session of the user. It fails with ErrNotFound if the user has no such
// session, or if the session was already ended.
func (ls Logins) EndSession(ctx context.Context, user, id int32) error {
	return ls.DB.Write(ctx, "end login session", func(t *store.Tx) error {
		s, err := ReadSession(t, id)
		if err == nil && (s.User != user || !s.Revoked.IsZero()) {
			err = sql.ErrNoRows
		}
		if err != nil {
			return sqldb.MapNoRows(err, noSession)
		}
		return revokeSession(t, s)
	})
}

// EndStolen ends a login session whose refresh token was used by two clients, and stores a notice
// that the bot sends to the user. It does nothing if the session was already ended.
func (ls Logins) EndStolen(ctx context.Context, id int32) error {
	return ls.DB.Write(ctx, "end stolen login session", func(t *store.Tx) error {
		s, err := ReadSession(t, id)
		if err != nil || !s.Revoked.IsZero() {
			return err
		}
		if err := revokeSession(t, s); err != nil {
			return err
		}
		var chat int64
		if err := t.Row(`SELECT telegram_id FROM users WHERE id = $1`, s.User).Scan(&chat); err != nil {
			return err
		}
		// The notice about a stolen login is no reply to a message, so it gets a negative message id, which no
		// message has.
		_, err = t.AddInboxRow(chat, -id, 0, nil, store.StoredReply{Stolen: id})
		return err
	})
}

func revokeSession(t *store.Tx, s teleplay.Session) error {
	if _, err := t.Exec(`UPDATE sessions SET revoked_at = $2 WHERE id = $1`, s.ID, sqldb.Time(t.Now)); err != nil {
		return err
	}
	return t.AddEvents(s.User, "session", "ended", s.ID)
}

// revokeSessions ends the login sessions that meet a condition.
func revokeSessions(t *store.Tx, condition string, args ...any) error {
	sessions, err := store.List(t, scanSession, selectSession+`WHERE revoked_at IS NULL AND `+condition+` ORDER BY id`, args...)
	for i := 0; i < len(sessions) && err == nil; i++ {
		err = revokeSession(t, sessions[i])
	}
	return err
}

// Revoked returns the login sessions that were ended at the time since or later, oldest first. Then
// follow the app passwords that were deleted and the shares that ended at that time or later, as
// sessions with negative ids, and the token IDs that have ended, as sessions with these ids. So callers
// can refuse the tickets of all of them in the same way.
func (ls Logins) Revoked(ctx context.Context, since time.Time) (sessions []teleplay.Session, err error) {
	if since.IsZero() {
		since = time.Unix(0, 0) // the zero time would be stored as NULL, and no time compares as later than NULL
	}
	err = ls.DB.Read(ctx, "list ended login sessions and deleted app passwords", func(t *store.Tx) error {
		if sessions, err = store.List(t, scanSession, selectSession+`WHERE revoked_at >= $1 ORDER BY revoked_at, id`, sqldb.Time(since)); err != nil {
			return err
		}
		others, err := store.List(t, func(s store.Scanner) (v teleplay.Session, err error) {
			err = s.Scan(&v.ID, &v.User, (*sqldb.Time)(&v.Revoked))
			return v, err
		}, `SELECT -id, user_id, revoked_at FROM app_passwords WHERE revoked_at >= $1
			UNION ALL SELECT -id, 0, revoked_at FROM ended_shares WHERE revoked_at >= $1
			UNION ALL SELECT token_id, user_id, revoked_at FROM sessions WHERE revoked_at >= $1 AND token_id IS NOT NULL
			UNION ALL SELECT id, 0, replaced_at FROM replaced_token_ids WHERE replaced_at >= $1 ORDER BY 3, 1 DESC`, sqldb.Time(since))
		sessions = append(sessions, others...)
		return err
	})
	return sessions, err
}

// EndSessions ends all login sessions of a user. It also increases the user's authentication
// version, so that no access token works any more, and ends the login codes and login links that
// could still start a session. App passwords still work.
func (ls Logins) EndSessions(ctx context.Context, user int32) error {
	return ls.DB.Write(ctx, "end all login sessions of a user", func(t *store.Tx) error {
		if _, err := t.Exec(`UPDATE users SET auth_version = auth_version + 1 WHERE id = $1`, user); err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE login_codes SET state = 'expired' WHERE user_id = $1 AND `+codeIsActive, user); err != nil {
			return err
		}
		if _, err := t.Exec(`DELETE FROM one_time_keys WHERE user_id = $1`, user); err != nil {
			return err
		}
		return revokeSessions(t, `user_id = $1`, user)
	})
}
