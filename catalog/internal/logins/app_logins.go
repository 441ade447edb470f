package logins

import (
	"bytes"
	"cmp"
	"context"
	"database/sql"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The login of another project's app is a login session of the kind AppCode. It has a random device id, which is
// part of the ids of the items that the app gets. If the same device logs in again with the same user and
// profile, the new session ends the earlier one and takes its device id over, also if that has expired: apps
// delete what they have stored under other ids. When a session ends in any other way, no session has its device id any
// more, and so the ids of its items open nothing.

// The first two limits count for each app password, and for all login codes of a user together. So somebody
// who knows one app password can neither end nor prevent the logins by others through these limits.
const (
	// maxAppDevices is how many devices may be logged in, or have expired logins. A further login ends an expired one,
	// or else the one that was used longest ago.
	maxAppDevices = 50
	// maxAppLogins is how many logins may begin in a day, because each node has all ended ones in memory.
	maxAppLogins = 500
	// EndedAppLoginKept is how long an ended login is stored: longer than any of its tickets is valid. An expired one stays
	// if its device can return.
	EndedAppLoginKept = 48 * time.Hour
	// maxOpened is how many opened files a login may have. A further one replaces the oldest.
	maxOpened = 1000
)

const (
	selectSessionByToken  = selectSession + `WHERE kind = 'app' AND hash = $1`
	selectSessionByDevice = selectSession + `WHERE device_id = $1 AND revoked_at IS NULL`
	selectOpened          = `SELECT expires_at FROM opened_files WHERE session_id = $1 AND file_id = $2`
)

// Apps is the part of the catalog that has the logins of other projects' apps.
type Apps struct{ DB *store.DB }

// Code returns the AppCode whose secret has this hash. Logins.AddCode, Logins.ClaimCode and Logins.SpendCode work for such codes too.
func (a Apps) Code(ctx context.Context, hash []byte) (c teleplay.LoginCode, err error) {
	err = a.DB.Read(ctx, "read login code of an app", func(t *store.Tx) error {
		c, err = scanCode(t, t.Row(selectCode+`WHERE kind = 'app' AND device_hash = $1`, hash))
		return sqldb.MapNoRows(err, "There is no such code.")
	})
	return c, err
}

// Approve confirms an AppCode that the user has claimed, for a profile of the user or for 0. If the user has already
// answered, it returns the code unchanged. It fails like Logins.AnswerCode, and with ErrInvalid if there is no such profile.
func (a Apps) Approve(ctx context.Context, id, user, profile int32) (c teleplay.LoginCode, err error) {
	err = a.DB.Write(ctx, "confirm the login of an app", func(t *store.Tx) error {
		c, err = scanCode(t, t.Row(selectCode+`WHERE kind = 'app' AND id = $1 AND user_id = $2`, id, user))
		switch {
		case err != nil:
			return sqldb.MapNoRows(err, "There is no such login.")
		case c.State == teleplay.CodeExpired:
			return codeExpired(teleplay.ErrNotFound)
		case c.State != teleplay.CodeAsked:
			return nil
		}
		if _, err := isChild(t, user, profile); errors.Is(err, store.ErrNoProfile) {
			return teleplay.Fail(teleplay.ErrInvalid, "", "This profile was deleted. Choose another one.")
		} else if err != nil {
			return err
		}
		c.State, c.Profile = teleplay.CodeApproved, profile
		return updateCode(t, c)
	})
	return c, err
}

// Profiles returns the profiles that a user can choose for an app.
func (a Apps) Profiles(ctx context.Context, user int32) ([]teleplay.Profile, error) {
	return Profiles(a).List(ctx, user)
}

// LogIn starts the login session s for the user and the profile of the app password with this hash. It fails with
// ErrNotFound if there is no such password.
func (a Apps) LogIn(ctx context.Context, password []byte, s teleplay.Session) (_ teleplay.Session, err error) {
	err = a.DB.Write(ctx, "log an app in with an app password", func(t *store.Tx) error {
		p, err := readPassword(t, password)
		if err == nil {
			s.User, s.Profile, s.Password = p.User, p.Profile, p.ID
			s, err = addAppSession(t, s)
		}
		return err
	})
	return s, err
}

// addAppSession starts the login session of an app, and ends the one that it replaces.
func addAppSession(t *store.Tx, s teleplay.Session) (_ teleplay.Session, err error) {
	s.Kind, s.Scope = teleplay.AppCode, teleplay.ScopeWatch
	if s.Child, err = isChild(t, s.User, s.Profile); err != nil {
		return s, err
	}
	var today int
	if err := t.Row(`SELECT count(*) FROM sessions WHERE user_id = $1 AND kind = 'app' AND coalesce(password_id, 0) = $2 AND created_at > $3`,
		s.User, s.Password, sqldb.Time(t.Now.Add(-24*time.Hour))).Scan(&today); err != nil {
		return s, err
	}
	if today >= maxAppLogins {
		return s, teleplay.Fail(teleplay.ErrUnavailable, "rate_limited",
			"Apps have logged in too often today. Try again later, or use a new app password.").After(time.Hour)
	}
	earlier, err := store.List(t, scanSession, selectSession+`WHERE user_id = $1 AND kind = 'app'
		AND revoked_at IS NULL AND (expires_at > $2 OR device_hash IS NOT NULL) ORDER BY expires_at <= $2, last_seen DESC, id`, s.User, sqldb.Time(t.Now))
	if err != nil {
		return s, err
	}
	s.Device = 0
	devices := 1
	for _, old := range earlier {
		switch {
		case s.DeviceHash != nil && bytes.Equal(old.DeviceHash, s.DeviceHash) && old.Profile == s.Profile:
			if old.Password == 0 || old.Password == s.Password { // the ids that somebody has got with an app password must end with it
				s.Device = cmp.Or(s.Device, old.Device) // the app has the ids of its latest login
			}
			err = revokeSession(t, old)
		case old.Password == s.Password:
			if devices++; devices > maxAppDevices {
				err = revokeSession(t, old)
			}
		}
		if err != nil {
			return s, err
		}
	}
	if s.Device == 0 {
		if s.Device, err = newDeviceID(t); err != nil {
			return s, err
		}
	}
	return addSession(t, s)
}

// newDeviceID returns a random id that no stored session has. It uses all 31 bits, unlike NewID, because the ids of
// items would work again if a later device got the id of one that was deleted, or lost in a restore.
func newDeviceID(t *store.Tx) (int32, error) {
	for {
		n, err := t.RandomBelow(math.MaxInt32)
		if err != nil {
			return 0, err
		}
		id := int32(n + 1)
		if taken, err := t.Exists(`SELECT 1 FROM sessions WHERE device_id = $1`, id); err != nil || !taken {
			return id, err
		}
	}
}

// ByToken returns the login session of the app whose token has this hash, even if it has ended.
func (a Apps) ByToken(ctx context.Context, hash []byte) (teleplay.Session, error) {
	return a.DB.Recent.Tokens.Read(ctx, a.DB, "read login of an app", string(hash), func(t *store.Tx) (teleplay.Session, error) {
		s, err := scanSession(t.Row(selectSessionByToken, hash))
		return s, sqldb.MapNoRows(err, noSession)
	})
}

// ByDevice returns the login session that has a device id and was not ended. It may have expired.
func (a Apps) ByDevice(ctx context.Context, device int32) (teleplay.Session, error) {
	return a.DB.Recent.Devices.Read(ctx, a.DB, "read login of a device", device, func(t *store.Tx) (teleplay.Session, error) {
		s, err := scanSession(t.Row(selectSessionByDevice, device))
		return s, sqldb.MapNoRows(err, noSession)
	})
}

// Extend records that login sessions of apps are in use. expires has the new end of each, by its id. A session that
// has ended or expired stays so.
func (a Apps) Extend(ctx context.Context, expires map[int32]time.Time) error {
	return a.DB.Write(ctx, "extend logins of apps", func(t *store.Tx) error {
		for id, at := range expires {
			if _, err := t.Exec(`UPDATE sessions SET last_seen = $2, expires_at = $3 WHERE id = $1 AND kind = 'app' AND revoked_at IS NULL AND expires_at > $2`,
				id, sqldb.Time(t.Now), sqldb.Time(at)); err != nil {
				return err
			}
		}
		return nil
	})
}

// OpenUntil returns the time that Open has stored for a file and a login session, or the zero time.
func (a Apps) OpenUntil(ctx context.Context, session, file int32) (time.Time, error) {
	key := store.OpenedKey{Session: session, File: file}
	return a.DB.Recent.Opened.Read(ctx, a.DB, "read opened file", key, func(t *store.Tx) (until time.Time, err error) {
		if err = t.Row(selectOpened, session, file).Scan((*sqldb.Time)(&until)); errors.Is(err, sql.ErrNoRows) {
			err = nil
		}
		return until, err
	})
}

// Open stores until when the app of a login session may fetch files without its token.
func (a Apps) Open(ctx context.Context, session int32, files []int32, until time.Time) error {
	var rows [][]any
	for _, file := range slices.Compact(slices.Sorted(slices.Values(files[:min(len(files), maxOpened)]))) {
		rows = append(rows, []any{session, file, sqldb.Time(until)})
	}
	return a.DB.Write(ctx, "store opened files", func(t *store.Tx) error {
		if err := t.InsertRows(`INSERT INTO opened_files (session_id, file_id, expires_at) VALUES `, rows,
			` ON CONFLICT (session_id, file_id) DO UPDATE SET expires_at = excluded.expires_at`); err != nil {
			return err
		}
		_, err := t.Exec(`DELETE FROM opened_files WHERE session_id = $1 AND file_id NOT IN (
			SELECT file_id FROM opened_files WHERE session_id = $1 ORDER BY expires_at DESC, file_id LIMIT $2)`, session, maxOpened)
		return err
	})
}
