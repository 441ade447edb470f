package store

import (
	"bytes"
	"cmp"
	"context"
	"database/sql"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// SaveUser stores a new LastActive of a user at most once in activeInterval, unless a name of the
// user has changed. So many messages from one user need only one commit a minute.
const activeInterval = time.Minute

// People stands for the table users without the rows of profiles.
const People = `(SELECT * FROM users WHERE NOT is_profile) users `

const SelectUser = `SELECT id, telegram_id, username, first_name, last_name, auth_version, created_at, last_active, pin_hash <> '' FROM ` + People

func ScanUser(s Scanner) (u teleplay.User, err error) {
	err = s.Scan(&u.ID, &u.TelegramID, &u.Username, &u.FirstName, &u.LastName, &u.Version, (*sqldb.Time)(&u.Created), (*sqldb.Time)(&u.LastActive), &u.HasPIN)
	return u, err
}

// SaveUser returns the user with this Telegram account, and creates the user if there is none. It
// stores the user's new names and language. It updates LastActive if that is at least a minute old or
// one of them has changed.
func (d *DB) SaveUser(ctx context.Context, p teleplay.Person) (u teleplay.User, err error) {
	u, err = d.UserByTelegram(ctx, p.ID)
	now := d.Now()
	if err == nil && hasNames(u, p) && now.Sub(u.LastActive) < activeInterval {
		if isNew, err := d.hasNewLanguage(ctx, p); !isNew || err != nil {
			return u, err
		}
	}
	if err != nil && !errors.Is(err, teleplay.ErrNotFound) {
		return u, err
	}
	err = d.Write(ctx, "update user", func(t *Tx) error {
		u, err = ScanUser(t.Row(SelectUser+`WHERE telegram_id = $1`, p.ID))
		switch {
		case errors.Is(err, sql.ErrNoRows):
			u = teleplay.User{TelegramID: p.ID, Version: 1, Created: t.Now}
			if u.ID, err = t.NewID("users"); err != nil {
				return err
			}
		case err != nil:
			return err
		}
		u.Username, u.FirstName, u.LastName, u.LastActive = p.Username, p.FirstName, p.LastName, t.Now
		if err := t.SaveTelegramLanguage(p); err != nil {
			return err
		}
		return t.UpsertUser(u)
	})
	return u, err
}

// UpsertUser inserts a user, or updates the names and LastActive of the user with the same Telegram
// account.
func (t *Tx) UpsertUser(u teleplay.User) error {
	_, err := t.Exec(`INSERT INTO users (id, telegram_id, username, first_name, last_name, auth_version, created_at, last_active)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8)
		ON CONFLICT (telegram_id) DO UPDATE SET username = excluded.username, first_name = excluded.first_name,
			last_name = excluded.last_name, last_active = excluded.last_active`,
		u.ID, u.TelegramID, u.Username, u.FirstName, u.LastName, u.Version, sqldb.Time(u.Created), sqldb.Time(u.LastActive))
	return err
}

func hasNames(u teleplay.User, p teleplay.Person) bool {
	return u.Username == p.Username && u.FirstName == p.FirstName && u.LastName == p.LastName
}

func (d *DB) User(ctx context.Context, id int32) (teleplay.User, error) {
	return d.user(ctx, `WHERE id = $1`, id)
}

func (d *DB) UserByTelegram(ctx context.Context, telegramID int64) (teleplay.User, error) {
	return d.user(ctx, `WHERE telegram_id = $1`, telegramID)
}

// Users returns one page of all users, last active first, and the number of all users. The first
// page has the number 1.
func (d *DB) Users(ctx context.Context, page, perPage int) (users []teleplay.User, total int, err error) {
	err = d.Read(ctx, "list users", func(t *Tx) error {
		if err := t.Row(`SELECT count(*) FROM ` + People).Scan(&total); err != nil {
			return err
		}
		users, err = List(t, ScanUser, SelectUser+`ORDER BY last_active DESC, id LIMIT $1 OFFSET $2`, perPage, int64(page-1)*int64(perPage))
		return err
	})
	return users, total, err
}

// maxOtherUsers is how many users OtherUsers returns. A library that is open to everybody can have more.
const maxOtherUsers = 1000

// OtherUsers returns the users that a user can share a folder with, sorted by name. If there are more than
// maxOtherUsers, it returns those who were active last. It also returns users who are no longer allowed.
func (d *DB) OtherUsers(ctx context.Context, user int32) (users []teleplay.User, err error) {
	users, err = ReadList(ctx, d, "list other users", ScanUser, SelectUser+`WHERE id <> $1 ORDER BY last_active DESC, id LIMIT $2`, user, maxOtherUsers)
	keys := map[int32][]byte{}
	for _, u := range users {
		keys[u.ID] = SortKey(u.Name())
	}
	slices.SortFunc(users, func(a, b teleplay.User) int {
		return cmp.Or(bytes.Compare(keys[a.ID], keys[b.ID]), cmp.Compare(a.ID, b.ID))
	})
	return users, err
}

func (d *DB) user(ctx context.Context, where string, arg any) (u teleplay.User, err error) {
	err = d.Read(ctx, "read user", func(t *Tx) error {
		u, err = ScanUser(t.Row(SelectUser+where, arg))
		return sqldb.MapNoRows(err, "There is no such user.")
	})
	return u, err
}

// RequireUser fails with ErrNotFound if no person has this id.
func (t *Tx) RequireUser(user int32) error {
	var id int32
	return sqldb.MapNoRows(t.Row(`SELECT id FROM `+People+`WHERE id = $1`, user).Scan(&id), "There is no such user.")
}

// ownerName returns the name of the owner of something that the user sees, or "" if both are the same.
func (t *Tx) ownerName(user, owner int32) (string, error) {
	if owner == user {
		return "", nil
	}
	u, err := ScanUser(t.Row(SelectUser+`WHERE id = $1`, owner))
	return u.Name(), err
}

// Usage returns the number and the total size of the user's files of each kind. Files in the trash
// are counted separately.
func (d *DB) Usage(ctx context.Context, user int32) ([]teleplay.Usage, error) {
	return ReadList(ctx, d, "read number and size of the user's files", func(s Scanner) (u teleplay.Usage, err error) {
		err = s.Scan(&u.Kind, &u.Trashed, &u.Files, &u.Size)
		return u, err
	}, `SELECT file_type, trashed, files, size FROM kinds WHERE user_id = $1 AND files > 0 ORDER BY 1, 2`, user)
}

// AllowedUsers returns the users u who meet a condition, and may use the library.
func (t *Tx) AllowedUsers(condition string) (ids []int32, err error) {
	_, err = List(t, func(s Scanner) (id int32, err error) {
		var account int64
		var joined bool
		err = s.Scan(&id, &account, &joined)
		if joined || t.DB.Allowed(account) {
			ids = append(ids, id)
		}
		return id, err
	}, `SELECT id, telegram_id, EXISTS (SELECT 1 FROM join_requests j WHERE j.telegram_id = u.telegram_id AND j.state = 'allowed')
		FROM users u WHERE `+condition)
	return ids, err
}
