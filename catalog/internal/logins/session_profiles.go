package logins

import (
	"cmp"
	"context"
	"math"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A login session that gets another profile also gets a new token ID. Revoked lists the old one, so nodes
// refuse the earlier tokens and tickets. Package access explains the rest.

const (
	// ReplacedTokenIDKept is how long an old token ID is stored: longer than any token or ticket is valid.
	ReplacedTokenIDKept = 48 * time.Hour
	// maxSwitches is how often a login session may get another profile in a day, because each node has all old token IDs in memory.
	maxSwitches = 1000
	// minTokenID is the lowest token ID. Token IDs are even, so no session gets one as its id: sessions have odd
	// ids, or the lower ids of login codes.
	minTokenID = 1 << 30
)

// Switch gives a login session a profile of its user, or none for 0. It fails with ErrDenied if the session has
// ended, or has got another token ID since s was read.
func (ps Profiles) Switch(ctx context.Context, s teleplay.Session, profile int32) (switched teleplay.Session, err error) {
	err = ps.DB.Write(ctx, "switch the profile of a login session", func(t *store.Tx) error {
		stored, err := ReadSession(t, s.ID)
		switch {
		case err != nil:
			return err
		case !stored.Revoked.IsZero():
			return teleplay.Fail(teleplay.ErrDenied, "session_revoked", "This login has ended. Log in again.")
		case stored.TokenID != s.TokenID:
			return teleplay.Fail(teleplay.ErrDenied, "token_expired", "The profile of this login has changed. Refresh the access token.")
		}
		var to teleplay.Profile
		if profile != 0 {
			if to, err = t.ReadProfile(stored.User, profile); err != nil {
				return err
			}
		}
		var switches int
		const query = `SELECT count(*) FROM replaced_token_ids WHERE session_id = $1 AND replaced_at > $2`
		if err := t.Row(query, s.ID, sqldb.Time(t.Now.Add(-24*time.Hour))).Scan(&switches); err != nil {
			return err
		}
		if narrows := to.IsChild() && !stored.Child; switches >= maxSwitches && !narrows {
			return teleplay.Fail(teleplay.ErrUnavailable, "rate_limited",
				"This login has switched its profile too often today. Try again later, or log in again.").After(time.Hour)
		}
		switched, err = setProfile(t, stored, to)
		return err
	})
	return switched, err
}

// setProfile stores the profile of a login session, replaces its token ID, and ends its request to leave.
func setProfile(t *store.Tx, s teleplay.Session, p teleplay.Profile) (_ teleplay.Session, err error) {
	const insert = `INSERT INTO replaced_token_ids (id, session_id, replaced_at) VALUES ($1, $2, $3)
		ON CONFLICT (id) DO UPDATE SET replaced_at = excluded.replaced_at`
	if _, err := t.Exec(insert, cmp.Or(s.TokenID, s.ID), s.ID, sqldb.Time(t.Now)); err != nil {
		return s, err
	}
	if s.TokenID, err = newTokenID(t); err != nil {
		return s, err
	}
	s.Profile, s.Child = p.ID, p.IsChild()
	_, err = t.Exec(`UPDATE sessions SET profile_id = $2, child = $3, token_id = $4, leave_state = '' WHERE id = $1`,
		s.ID, sqldb.NullID(s.Profile), s.Child, s.TokenID)
	return s, err
}

// newTokenID returns a random token ID that no login session has or recently had.
func newTokenID(t *store.Tx) (int32, error) {
	for {
		n, err := t.RandomBelow(math.MaxInt32 - minTokenID)
		if err != nil {
			return 0, err
		}
		id := int32(minTokenID+n) &^ 1
		taken, err := t.Exists(`SELECT 1 FROM sessions WHERE id = $1 OR token_id = $1 UNION ALL SELECT 1 FROM replaced_token_ids WHERE id = $1`, id)
		if err != nil || !taken {
			return id, err
		}
	}
}

func sessionsOfProfile(t *store.Tx, p teleplay.Profile) ([]teleplay.Session, error) {
	return store.List(t, scanSession, selectSession+`WHERE user_id = $1 AND profile_id = $2 AND revoked_at IS NULL ORDER BY id`, p.User, p.ID)
}

// updateSessions is for a profile that has changed. If it has become a child's, so do its login sessions. If it
// has become an adult's, they end, because the child would get all rights without the PIN.
func updateSessions(t *store.Tx, p teleplay.Profile) error {
	sessions, err := sessionsOfProfile(t, p)
	for i := 0; i < len(sessions) && err == nil; i++ {
		switch s := sessions[i]; {
		case s.Child && !p.IsChild():
			err = revokeSession(t, s)
		case !s.Child && p.IsChild():
			_, err = setProfile(t, s, p)
		}
	}
	return err
}

// releaseSessions is for a profile that is deleted. The login sessions of a child end, because they would see more
// without the profile. Those of an adult continue as the user.
func releaseSessions(t *store.Tx, p teleplay.Profile) error {
	sessions, err := sessionsOfProfile(t, p)
	for i := 0; i < len(sessions) && err == nil; i++ {
		if sessions[i].Child {
			err = revokeSession(t, sessions[i])
		} else {
			_, err = setProfile(t, sessions[i], teleplay.Profile{})
		}
	}
	return err
}

// updateApps does for app passwords and confirmed login codes what updateSessions does for login sessions. The
// id of an app password is also its token ID.
func updateApps(t *store.Tx, old, p teleplay.Profile) error {
	switch {
	case old.IsChild() && !p.IsChild():
		return endApps(t, p)
	case !old.IsChild() && p.IsChild():
		return RenewPasswordIDs(t, `profile_id = $1`, p.ID)
	}
	return nil
}

// endApps ends the app passwords of a profile, and the logins of other apps with it, also those that are only
// confirmed. They never continue as the user, because such an app would not show the change.
func endApps(t *store.Tx, p teleplay.Profile) error {
	if _, err := t.Exec(`UPDATE login_codes SET state = 'expired' WHERE profile_id = $1 AND `+codeIsActive, p.ID); err != nil {
		return err
	}
	if _, err := t.Exec(`UPDATE app_passwords SET revoked_at = $2 WHERE profile_id = $1 AND revoked_at IS NULL`, p.ID, sqldb.Time(t.Now)); err != nil {
		return err
	}
	return revokeSessions(t, `user_id = $1 AND profile_id = $2 AND kind = 'app'`, p.User, p.ID)
}

// isChild reports whether a profile of a user is a child's; 0 = the user themself. It fails if there is no such profile.
func isChild(t *store.Tx, user, profile int32) (bool, error) {
	if profile == 0 {
		return false, nil
	}
	p, err := t.ReadProfile(user, profile)
	return p.IsChild(), err
}
