package logins

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	maxCodesPerAddress = 10 // how many login codes can be active for one IP address; a further code makes the oldest one expire
	// maxCodes is how many login codes can be active at once for all IP addresses together; a guess then finds one
	// with a probability of at most 1 in 10,000.
	maxCodes = 100
	// When a user has refused maxRefusals logins within refusalTime, by a wrong number or with "Not
	// me", the catalog accepts no new codes from this user for a while. Otherwise somebody who taps
	// any number would soon let a stranger's device in.
	maxRefusals = 2
	refusalTime = 10 * time.Minute
	// EndedCodeKept: the catalog stores a login code for at least this time after the code has
	// expired. So a device that still asks for the code gets "expired" instead of "unknown", and
	// checkRefusals can count the refused codes.
	EndedCodeKept = refusalTime

	codeIsActive = `state IN ('waiting', 'asked', 'approved')`
)

const selectCode = `SELECT id, code, kind, device_hash, address, user_agent, device_name,
	client, match, user_id, known_place, state, expires_at, scope, profile_id, network FROM login_codes `

// scanCode reads a login code from a row. A code whose time has passed is returned as expired, even
// if the row does not say so yet.
func scanCode(t *store.Tx, s store.Scanner) (c teleplay.LoginCode, err error) {
	err = s.Scan(&c.ID, &c.Code, &c.Kind, &c.DeviceHash, &c.Address, &c.UserAgent, &c.DeviceName, &c.Client, &c.Match,
		(*sqldb.NullID)(&c.User), &c.KnownPlace, &c.State, (*sqldb.Time)(&c.Expires), &c.Scope, (*sqldb.NullID)(&c.Profile), &c.Network)
	if isActive(c.State) && !c.Expires.After(t.Now) {
		c.State = teleplay.CodeExpired
	}
	return c, err
}

func isActive(s teleplay.CodeState) bool {
	return s == teleplay.CodeWaiting || s == teleplay.CodeAsked || s == teleplay.CodeApproved
}

func codeExpired(kind error) error {
	return teleplay.Fail(kind, "code_expired", "This code has expired. Request a new one on the device.")
}

// AddCode stores a new login code for a device. It returns c with an ID, six digits and the state
// waiting. If the device's IP address already has 10 active codes, the oldest one expires. AddCode
// fails with ErrUnavailable rate_limited if 100 codes are active and makeRoom cannot end any of
// them.
func (ls Logins) AddCode(ctx context.Context, c teleplay.LoginCode) (teleplay.LoginCode, error) {
	err := ls.DB.Write(ctx, "add login code", func(t *store.Tx) error {
		if err := ExpireCodes(t); err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE login_codes SET state = 'expired' WHERE id IN (
			SELECT id FROM login_codes WHERE address = $1 AND `+codeIsActive+` ORDER BY created_at DESC, id DESC LIMIT $2 OFFSET $3)`,
			c.Address, maxCodes, maxCodesPerAddress-1); err != nil {
			return err
		}
		var err error
		c.User = 0
		c, err = insertCode(t, c)
		return err
	})
	if err != nil {
		return teleplay.LoginCode{}, err
	}
	return c, nil
}

// If 100 login codes are active, makeRoom ends one of them: the oldest waiting code of the IP
// address that has the most waiting codes. So one address cannot block the logins of others.
// makeRoom never ends a code that a user has sent to the bot.
func makeRoom(t *store.Tx) error {
	_, err := t.Exec(`UPDATE login_codes SET state = 'expired' WHERE (SELECT count(*) FROM login_codes WHERE `+codeIsActive+`) >= $1 AND id = (
		SELECT id FROM login_codes WHERE state = 'waiting' AND address = (
			SELECT address FROM login_codes WHERE state = 'waiting' AND address <> '' GROUP BY address ORDER BY count(*) DESC, min(created_at) LIMIT 1)
		ORDER BY created_at, id LIMIT 1)`, maxCodes)
	return err
}

// insertCode stores a login code with an unused id and with six digits that no active code has. It
// fails if 100 codes are active and makeRoom cannot end any of them.
func insertCode(t *store.Tx, c teleplay.LoginCode) (_ teleplay.LoginCode, err error) {
	if err := makeRoom(t); err != nil {
		return c, err
	}
	var n int
	var next sqldb.Time
	if err := t.Row(`SELECT count(*), min(expires_at) FROM login_codes WHERE `+codeIsActive).Scan(&n, &next); err != nil {
		return c, err
	}
	if n >= maxCodes {
		return c, teleplay.Fail(teleplay.ErrUnavailable, "rate_limited",
			"Too many devices are logging in right now. Try again in a few minutes, or log in with /web.").
			After(time.Time(next).Sub(t.Now))
	}
	for taken := true; taken; { // no login session may have the new code's id, because the session that starts with a code gets the code's id
		if c.ID, err = t.NewID("login_codes"); err != nil {
			return c, err
		}
		if taken, err = t.Exists(`SELECT 1 FROM sessions WHERE id = $1`, c.ID); err != nil {
			return c, err
		}
	}
	for taken := true; taken; {
		n, err := t.RandomBelow(1_000_000)
		if err != nil {
			return c, err
		}
		c.Code = fmt.Sprintf("%06d", n)
		if taken, err = t.Exists(`SELECT 1 FROM login_codes WHERE code = $1 AND `+codeIsActive, c.Code); err != nil {
			return c, err
		}
	}
	c.State, c.KnownPlace, c.Scope = teleplay.CodeWaiting, false, cmp.Or(c.Scope, teleplay.ScopeAll)
	c.Expires = c.Expires.UTC().Truncate(time.Millisecond)
	_, err = t.Exec(`INSERT INTO login_codes (id, code, kind, device_hash, address, user_agent,
		device_name, client, match, user_id, known_place, state, created_at, expires_at, scope, network)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16)`,
		c.ID, c.Code, c.Kind, c.DeviceHash, c.Address, c.UserAgent, c.DeviceName, c.Client,
		c.Match, sqldb.NullID(c.User), false, c.State, sqldb.Time(t.Now), sqldb.Time(c.Expires), c.Scope, c.Network)
	return c, err
}

// ClaimCode assigns a login code to the user who has sent it to the bot, or who was asked about it.
// The state of the code changes from waiting to asked; a repeated call changes nothing. ClaimCode
// fails with ErrNotFound if the code does not exist or belongs to another user, and with
// ErrNotFound code_expired if the code has expired or the user has already answered. It fails with
// ErrUnavailable rate_limited if a user sends a code soon after refusing too many logins.
func (ls Logins) ClaimCode(ctx context.Context, code string, user int32) (c teleplay.LoginCode, err error) {
	err = ls.DB.Write(ctx, "assign login code to a user", func(t *store.Tx) error {
		c, err = scanCode(t, t.Row(selectCode+`WHERE code = $1 ORDER BY created_at DESC, id DESC LIMIT 1`, code))
		switch {
		case err != nil:
			return sqldb.MapNoRows(err, "There is no such code. Check the code on the device.")
		case c.User != 0 && c.User != user, c.Address == "": // another user's login code, or a code from the bot that was not typed on a device yet
			return teleplay.Fail(teleplay.ErrNotFound, "", "There is no such code. Check the code on the device.")
		case c.State == teleplay.CodeAsked:
			return nil
		case c.State != teleplay.CodeWaiting:
			return codeExpired(teleplay.ErrNotFound)
		}
		if c.User == 0 {
			if err := checkRefusals(t, user); err != nil {
				return err
			}
		}
		if c.KnownPlace, err = t.Exists(`SELECT 1 FROM sessions WHERE user_id = $1 AND address = $2`, user, c.Address); err != nil {
			return err
		}
		c.State, c.User = teleplay.CodeAsked, user
		return updateCode(t, c)
	})
	if err != nil {
		return teleplay.LoginCode{}, err
	}
	return c, nil
}

// AnswerCode stores the user's answer to the bot's question whether a login is theirs. The
// parameter match is the number that the user has chosen; it must be the one that the device shows.
// For a code without a number, match = 0 means yes. A wrong number refuses the login, and
// so does match = -1. The value -1 also cancels a login that the user has confirmed, if the device
// has not used the code yet. If the code was already used or refused, AnswerCode returns it
// unchanged. It fails with ErrNotFound if the code does not belong to the user, and with
// ErrNotFound code_expired if the code has expired.
func (ls Logins) AnswerCode(ctx context.Context, id, user int32, match int) (teleplay.LoginCode, error) {
	return ls.answerCode(ctx, id, user, match, teleplay.ScopeAll)
}

// AnswerCodeToWatch does what AnswerCode does. If the login is then confirmed and has the scope all, it gets the scope watch.
// No answer widens a scope, and the scope of a code that its device has used stays.
func (ls Logins) AnswerCodeToWatch(ctx context.Context, id, user int32, match int) (teleplay.LoginCode, error) {
	return ls.answerCode(ctx, id, user, match, teleplay.ScopeWatch)
}

// answerCode gives a confirmed login the scope granted instead of the scope all.
func (ls Logins) answerCode(ctx context.Context, id, user int32, match int, granted teleplay.Scope) (c teleplay.LoginCode, err error) {
	err = ls.DB.Write(ctx, "store the user's answer about a login", func(t *store.Tx) error {
		c, err = scanCode(t, t.Row(selectCode+`WHERE id = $1 AND user_id = $2 AND address <> ''`, id, user))
		switch {
		case err != nil:
			return sqldb.MapNoRows(err, "There is no such login.")
		case c.State == teleplay.CodeExpired:
			return codeExpired(teleplay.ErrNotFound)
		case !isActive(c.State):
			return nil
		case match == c.Match: // the user has chosen the number that the device shows, or yes for a code whose number is 0
			c.State = teleplay.CodeApproved
			if c.Scope == teleplay.ScopeAll {
				c.Scope = granted
			}
		case c.State == teleplay.CodeAsked || match == -1:
			c.State, c.Expires = teleplay.CodeRefused, t.Now // for a refused code, Expires is the time of the refusal, which checkRefusals needs
		}
		return updateCode(t, c)
	})
	if err != nil {
		return teleplay.LoginCode{}, err
	}
	return c, nil
}

// Code returns the login code that a device asks about. It finds a BareCode only for the IP address
// and the User-Agent that requested the code or typed it first. Otherwise it fails with
// ErrNotFound.
func (ls Logins) Code(ctx context.Context, claim teleplay.CodeClaim) (c teleplay.LoginCode, err error) {
	err = ls.DB.Read(ctx, "read login code", func(t *store.Tx) error {
		row := t.Row(selectCode+`WHERE kind = 'bare' AND address = $1 AND code = $2 AND user_agent = $3 ORDER BY created_at DESC, id DESC LIMIT 1`,
			claim.Address, claim.Code, claim.UserAgent)
		if claim.DeviceHash != nil {
			row = t.Row(selectCode+`WHERE kind = 'device' AND device_hash = $1`, claim.DeviceHash)
		}
		c, err = scanCode(t, row)
		return sqldb.MapNoRows(err, "There is no such code.")
	})
	if err != nil {
		return teleplay.LoginCode{}, err
	}
	return c, nil
}

// SpendCode uses up a login code that a user has confirmed, and starts a login session for this
// user. Both happen in one transaction, so each code works only once. The session gets the scope and the id of
// the code. So a user who confirmed the login by mistake can end it with this id, whether the
// device has used the code or not.
//
// SpendCode uses Salt, Generation, Hash, DeviceHash and Expires of s. DeviceName, Client and Address come from
// the login code if they are empty in s. If the login is not confirmed, SpendCode fails with
// ErrConflict and the error code authorization_pending, access_denied or code_expired.
func (ls Logins) SpendCode(ctx context.Context, id int32, s teleplay.Session) (_ teleplay.Session, err error) {
	err = ls.DB.Write(ctx, "use login code", func(t *store.Tx) error {
		c, err := scanCode(t, t.Row(selectCode+`WHERE id = $1`, id))
		switch {
		case errors.Is(err, sql.ErrNoRows):
			return codeExpired(teleplay.ErrConflict)
		case err != nil:
			return err
		case c.State == teleplay.CodeWaiting || c.State == teleplay.CodeAsked:
			return teleplay.Fail(teleplay.ErrConflict, "authorization_pending", "This login is not confirmed yet. Confirm it in the chat with the bot.")
		case c.State == teleplay.CodeRefused:
			return teleplay.Fail(teleplay.ErrConflict, "access_denied", "This login was refused.")
		case c.State != teleplay.CodeApproved:
			return codeExpired(teleplay.ErrConflict)
		}
		c.State = teleplay.CodeSpent
		if err := updateCode(t, c); err != nil {
			return err
		}
		s.ID, s.User, s.Kind, s.Scope = c.ID, c.User, c.Kind, c.Scope
		s.DeviceName, s.Client, s.Address = cmp.Or(s.DeviceName, c.DeviceName), cmp.Or(s.Client, c.Client), cmp.Or(s.Address, c.Address)
		s.Profile = c.Profile
		if c.Kind == teleplay.AppCode {
			s, err = addAppSession(t, s)
		} else {
			s, err = addSession(t, s)
		}
		return err
	})
	return s, err
}

// checkRefusals fails if the user has refused at least maxRefusals logins within the last
// refusalTime.
func checkRefusals(t *store.Tx, user int32) error {
	var n int
	var first sqldb.Time
	err := t.Row(`SELECT count(*), min(expires_at) FROM login_codes WHERE user_id = $1
		AND state = 'refused' AND expires_at > $2`, user, sqldb.Time(t.Now.Add(-refusalTime))).Scan(&n, &first)
	if err != nil || n < maxRefusals {
		return err
	}
	return teleplay.Fail(teleplay.ErrUnavailable, "rate_limited",
		"You have refused several logins, so I accept no codes from you for a few minutes. To log in now, use /web.").
		After(time.Time(first).Add(refusalTime).Sub(t.Now))
}

func updateCode(t *store.Tx, c teleplay.LoginCode) error {
	_, err := t.Exec(`UPDATE login_codes SET state = $2, user_id = $3, known_place = $4, expires_at = $5, scope = $6, profile_id = $7 WHERE id = $1`,
		c.ID, c.State, sqldb.NullID(c.User), c.KnownPlace, sqldb.Time(c.Expires), c.Scope, sqldb.NullID(c.Profile))
	return err
}

// ExpireCodes marks login codes whose time has passed as expired, so that their digits can be used
// again.
func ExpireCodes(t *store.Tx) error {
	_, err := t.Exec(`UPDATE login_codes SET state = 'expired' WHERE `+codeIsActive+` AND expires_at <= $1`, sqldb.Time(t.Now))
	return err
}
