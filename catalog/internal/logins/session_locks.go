package logins

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Locks returns the login sessions that are locked (true), and those that lock by themselves (false). A session does
// that if its app has asked for it, and its user has a PIN and a profile.
func (ps Profiles) Locks(ctx context.Context) (locks map[int32]bool, err error) {
	err = ps.DB.Read(ctx, "list the locks of login sessions", func(t *store.Tx) error {
		locks = map[int32]bool{}
		_, err := store.List(t, func(s store.Scanner) (id int32, err error) {
			var locked bool
			err = s.Scan(&id, &locked)
			locks[id] = locked
			return id, err
		}, `SELECT id, locked FROM sessions WHERE revoked_at IS NULL AND (locked OR auto_lock = 'on') AND expires_at > $1 AND (locked OR EXISTS (
			SELECT 1 FROM users u JOIN profiles p ON p.user_id = u.id WHERE u.id = sessions.user_id AND u.pin_hash <> ''))`, sqldb.Time(t.Now))
		return err
	})
	return locks, err
}

// SetLocked locks or unlocks a login session.
func (ps Profiles) SetLocked(ctx context.Context, session int32, locked bool) error {
	return store.Exec(ctx, ps.DB, "store the lock of a login session", `UPDATE sessions SET locked = $2 WHERE id = $1`, session, locked)
}

// SetAutoLock stores whether a login session locks by itself.
func (ps Profiles) SetAutoLock(ctx context.Context, session int32, to teleplay.AutoLock) error {
	return store.Exec(ctx, ps.DB, "store whether a login session locks by itself", `UPDATE sessions SET auto_lock = $2 WHERE id = $1`, session, to)
}
