package logins

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A login code that the bot creates for a user is stored as a BareCode with that user and without
// an IP address. When the first device sends the code to the server, the IP address of this device
// is stored with the code. From then on the code works like one that an old app has requested, and
// the bot asks the user to confirm the login.

// botCodeLifetime is how long a login code from the bot can be typed on a device. The same time
// begins again when somebody has typed the code: before it ends, the user must confirm the login,
// and the device must log in.
const botCodeLifetime = 2 * time.Minute

// AddBotCode creates a login code that the user types on a device to log in there. The user must
// also confirm the login in the chat with the bot. If the user has an earlier code of this kind
// that nobody has typed yet, AddBotCode ends it.
func (ls Logins) AddBotCode(ctx context.Context, user int32) (c teleplay.LoginCode, err error) {
	err = ls.DB.Write(ctx, "create login code of the bot", func(t *store.Tx) error {
		if err := t.RequireUser(user); err != nil {
			return err
		}
		if err := ExpireCodes(t); err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE login_codes SET state = 'expired' WHERE user_id = $1 AND address = '' AND state = 'waiting'`, user); err != nil {
			return err
		}
		c, err = insertCode(t, teleplay.LoginCode{Kind: teleplay.BareCode, User: user, Expires: t.Now.Add(botCodeLifetime)})
		return err
	})
	return c, err
}

const selectUntypedCode = selectCode + `WHERE code = $1 AND address = '' AND state = 'waiting' AND expires_at > $2`

// EnterCode handles a login code that was typed on a device. If the bot created the code, the first
// device that sends it claims it: Code then finds it only for the address and User-Agent of that
// device. EnterCode returns false if the bot has created no such code, if the code has expired, or
// if a device has already claimed it.
func (ls Logins) EnterCode(ctx context.Context, claim teleplay.CodeClaim, device string) (typed bool, err error) {
	// A device can send a wrong code, or the same code again and again. The read transaction finds
	// this out, so that such a request needs no write transaction.
	err = ls.DB.Read(ctx, "read login code of the bot", func(t *store.Tx) error {
		_, err := scanCode(t, t.Row(selectUntypedCode, claim.Code, sqldb.Time(t.Now)))
		return sqldb.MapNoRows(err, "There is no such code.")
	})
	if err == nil && claim.Address != "" {
		err = ls.DB.Write(ctx, "assign login code of the bot to a device", func(t *store.Tx) error {
			c, err := scanCode(t, t.Row(selectUntypedCode, claim.Code, sqldb.Time(t.Now)))
			if err != nil {
				return sqldb.MapNoRows(err, "There is no such code.")
			}
			known, err := t.Exists(`SELECT 1 FROM sessions WHERE user_id = $1 AND address = $2`, c.User, claim.Address)
			if err != nil {
				return err
			}
			typed = true
			_, err = t.Exec(`UPDATE login_codes SET address = $2, user_agent = $3, device_name = $4, known_place = $5, expires_at = $6 WHERE id = $1`,
				c.ID, claim.Address, claim.UserAgent, device, known, sqldb.Time(t.Now.Add(botCodeLifetime)))
			return err
		})
	}
	if errors.Is(err, teleplay.ErrNotFound) {
		return false, nil
	}
	return typed && err == nil, err
}

// TypedCodes returns the bot's login codes that were typed on a device and about which the bot has
// not asked the user yet. ClaimCode marks a code as asked.
func (ls Logins) TypedCodes(ctx context.Context, limit int) (typed []teleplay.Typed, err error) {
	err = ls.DB.Read(ctx, "list login codes that were typed on a device", func(t *store.Tx) error {
		codes, err := store.List(t, func(s store.Scanner) (teleplay.LoginCode, error) { return scanCode(t, s) },
			selectCode+`WHERE state = 'waiting' AND user_id IS NOT NULL AND address <> '' AND expires_at > $1
			ORDER BY expires_at, id LIMIT $2`, sqldb.Time(t.Now), limit)
		typed = nil
		for _, c := range codes {
			var chat int64
			if err := t.Row(`SELECT telegram_id FROM users WHERE id = $1`, c.User).Scan(&chat); err != nil {
				return err
			}
			typed = append(typed, teleplay.Typed{LoginCode: c, Chat: chat})
		}
		return err
	})
	return typed, err
}
