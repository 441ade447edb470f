package logins

import (
	"context"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxPasswords is how many app passwords a user may have. Deleted ones do not count.
	maxPasswords = 50
	// RevokedPasswordKept is how long Revoked lists an app password after the user has deleted it.
	// By then all tickets that were created with the password have expired, because a ticket is
	// valid for at most a day.
	RevokedPasswordKept = 48 * time.Hour
)

const selectPassword = `SELECT id, user_id, name, created_at, scope, profile_id FROM app_passwords `

func scanPassword(s store.Scanner) (p teleplay.AppPassword, err error) {
	err = s.Scan(&p.ID, &p.User, &p.Name, (*sqldb.Time)(&p.Created), &p.Scope, (*sqldb.NullID)(&p.Profile))
	return p, err
}

// AppPasswords returns the user's app passwords that were not deleted, newest first.
func (ls Logins) AppPasswords(ctx context.Context, user int32) ([]teleplay.AppPassword, error) {
	return store.ReadList(ctx, ls.DB, "list app passwords",
		scanPassword, selectPassword+`WHERE user_id = $1 AND revoked_at IS NULL ORDER BY created_at DESC, id`, user)
}

// AddPassword stores the hash of a new app password with the User, Name, Scope and Profile of p.
func (a Apps) AddPassword(ctx context.Context, p teleplay.AppPassword, hash []byte) (_ teleplay.AppPassword, err error) {
	err = a.DB.Write(ctx, "add app password", func(t *store.Tx) error {
		if err := t.RequireUser(p.User); err != nil {
			return err
		}
		if p.Child, err = isChild(t, p.User, p.Profile); err != nil {
			return err
		}
		var n int
		if err := t.Row(`SELECT count(*) FROM app_passwords WHERE user_id = $1 AND revoked_at IS NULL`, p.User).Scan(&n); err != nil {
			return err
		}
		if n >= maxPasswords {
			return teleplay.Fail(teleplay.ErrConflict, "", "You already have 50 app passwords. Delete one that you no longer use.")
		}
		p.Created = t.Now
		if p.ID, err = t.NewID("app_passwords"); err != nil {
			return err
		}
		_, err = t.Exec(`INSERT INTO app_passwords (id, user_id, name, hash, created_at, scope, profile_id) VALUES ($1, $2, $3, $4, $5, $6, $7)`,
			p.ID, p.User, p.Name, hash, sqldb.Time(t.Now), p.Scope, sqldb.NullID(p.Profile))
		return err
	})
	return p, err
}

// DropAppPassword deletes an app password of the user. The password and the logins that it has begun stop working at once. For the
// time RevokedPasswordKept, Revoked lists it, so that nodes can refuse its tickets.
func (ls Logins) DropAppPassword(ctx context.Context, user, id int32) error {
	return ls.DB.Write(ctx, "delete app password", func(t *store.Tx) error {
		n, err := t.Exec(`UPDATE app_passwords SET revoked_at = $3 WHERE user_id = $1 AND id = $2 AND revoked_at IS NULL`, user, id, sqldb.Time(t.Now))
		if err == nil && n == 0 {
			err = teleplay.Fail(teleplay.ErrNotFound, "", "There is no such app password.")
		}
		if err == nil {
			err = revokeSessions(t, `user_id = $1 AND password_id = $2`, user, id)
		}
		return t.NoteUrgentIf(n, err)
	})
}

// AppPassword returns the app password with this hash, unless the user has deleted it.
func (ls Logins) AppPassword(ctx context.Context, hash []byte) (teleplay.AppPassword, error) {
	return ls.DB.Recent.Passwords.Read(ctx, ls.DB, "read app password", string(hash), func(t *store.Tx) (teleplay.AppPassword, error) {
		return readPassword(t, hash)
	})
}

func readPassword(t *store.Tx, hash []byte) (teleplay.AppPassword, error) {
	p, err := scanPassword(t.Row(selectPassword+`WHERE hash = $1 AND revoked_at IS NULL`, hash))
	if err == nil {
		p.Child, err = isChild(t, p.User, p.Profile)
	}
	return p, sqldb.MapNoRows(err, "There is no such app password.")
}

// RenewPasswordIDs gives each app password that meets a condition a new id, and ends the tickets with the old ones.
func RenewPasswordIDs(t *store.Tx, condition string, args ...any) error {
	ids, err := store.List(t, store.ScanID, `SELECT id FROM app_passwords WHERE revoked_at IS NULL AND `+condition+` ORDER BY id`, args...)
	if err != nil {
		return err
	}
	for _, old := range ids {
		id, err := t.NewID("app_passwords")
		if err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE app_passwords SET id = $2 WHERE id = $1`, old, id); err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE sessions SET password_id = $2 WHERE password_id = $1`, old, id); err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE sources SET login = $2 WHERE login = $1`, -old, -id); err != nil {
			return err
		}
		const insert = `INSERT INTO app_passwords (id, user_id, name, hash, created_at, revoked_at)
			SELECT $1, user_id, name, $3, created_at, $4 FROM app_passwords WHERE id = $2`
		if _, err := t.Exec(insert, old, id, fmt.Appendf(nil, "replaced %d", old), sqldb.Time(t.Now)); err != nil {
			return err
		}
	}
	return nil
}
