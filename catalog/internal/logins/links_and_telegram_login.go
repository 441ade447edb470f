package logins

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const keyExpired = "This link has expired. Send /web to the bot to get a new one."

// AddKey stores the hash of the key that is in a login link. With this link, the user can log in
// once, before the time given by expires.
func (ls Logins) AddKey(ctx context.Context, hash []byte, user int32, expires time.Time) error {
	return ls.DB.Write(ctx, "store login link", func(t *store.Tx) error {
		if err := t.RequireUser(user); err != nil {
			return err
		}
		_, err := t.Exec(`INSERT INTO one_time_keys (hash, user_id, expires_at) VALUES ($1, $2, $3)`, hash, user, sqldb.Time(expires))
		return err
	})
}

// KeyUser returns the user whom a login link would log in, without using up the link. The parameter
// hash is the hash of the key in the link. KeyUser fails with ErrNotFound code_expired if the key
// is unknown, used or expired.
func (ls Logins) KeyUser(ctx context.Context, hash []byte) (u teleplay.User, err error) {
	err = ls.DB.Read(ctx, "read login link", func(t *store.Tx) error {
		u, err = store.ScanUser(t.Row(store.SelectUser+`WHERE id = (SELECT user_id FROM one_time_keys WHERE hash = $1 AND expires_at > $2)`,
			hash, sqldb.Time(t.Now)))
		return mapNoKey(err)
	})
	return u, err
}

// SpendKey uses up a login link and starts the login session s for its user. Both happen in one
// transaction, so each link works only once. If s.ID is 0, the session gets a new id. If the link
// is unknown, used or expired, SpendKey fails like KeyUser.
func (ls Logins) SpendKey(ctx context.Context, hash []byte, s teleplay.Session) (_ teleplay.Session, err error) {
	err = ls.DB.Write(ctx, "use login link", func(t *store.Tx) error {
		if err := t.Row(`DELETE FROM one_time_keys WHERE hash = $1 AND expires_at > $2 RETURNING user_id`, hash, sqldb.Time(t.Now)).Scan(&s.User); err != nil {
			return mapNoKey(err)
		}
		s.Kind = ""
		s, err = addSession(t, s)
		return err
	})
	return s, err
}

// LoginWithTelegram starts a login session for the user s.User. The parameter hash identifies login
// data that Telegram has signed. The parameter expires says until when this data is valid. The same
// login data works only once; after that LoginWithTelegram fails with ErrNotFound code_expired.
func (ls Logins) LoginWithTelegram(ctx context.Context, hash []byte, expires time.Time, s teleplay.Session) (_ teleplay.Session, err error) {
	err = ls.DB.Write(ctx, "log in with Telegram", func(t *store.Tx) error {
		if err := t.RequireUser(s.User); err != nil {
			return err
		}
		n, err := t.Exec(`INSERT INTO used_words (hash, expires_at) VALUES ($1, $2) ON CONFLICT DO NOTHING`, hash, sqldb.Time(expires))
		if err != nil {
			return err
		}
		if n == 0 {
			return mapNoKey(sql.ErrNoRows)
		}
		s.Kind = ""
		s, err = addSession(t, s)
		return err
	})
	return s, err
}

func mapNoKey(err error) error {
	if errors.Is(err, sql.ErrNoRows) {
		return teleplay.Fail(teleplay.ErrNotFound, "code_expired", keyExpired)
	}
	return err
}
