package fake

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// exportedLogin is a login that a bot has exported from one DC and not yet imported at the other
// DC.
type exportedLogin struct {
	account int64
	dc      int
	until   time.Time
}

// exportedLoginLife is how long a bot can import an exported login at another DC.
const exportedLoginLife = time.Minute

// checkApp returns Telegram's error for a wrong API id or API hash.
func (w *world) checkApp(id int, hash string) error {
	if only := w.currentSettings().APIHash; id <= 0 || hash == "" || (only != "" && hash != only) {
		return refuse(400, "API_ID_INVALID")
	}
	return nil
}

// exportLoginToken returns the token for a login by QR code. No user can confirm it here.
func (w *world) exportLoginToken(c *call, r *tg.AuthExportLoginTokenRequest) (bin.Encoder, error) {
	if err := w.checkApp(r.APIID, r.APIHash); err != nil {
		return nil, err
	}
	if c.account != 0 {
		return nil, refuse(400, "BOT_METHOD_INVALID")
	}
	return &tg.AuthLoginToken{Expires: int(w.now().Add(30 * time.Second).Unix()), Token: w.secret("login token", c.msgID)}, nil
}

func (w *world) importBot(c *call, r *tg.AuthImportBotAuthorizationRequest) (bin.Encoder, error) {
	if err := w.checkApp(r.APIID, r.APIHash); err != nil {
		return nil, err
	}
	// Hold the lock until the key is logged in. Otherwise the login could stay valid although a
	// test revokes the bot's token at the same time.
	w.mu.Lock()
	defer w.mu.Unlock()
	b, ok := w.botByToken(r.BotAuthToken)
	switch {
	case !ok:
		return nil, refuse(400, "ACCESS_TOKEN_INVALID")
	case b.Revoked:
		return nil, refuse(400, "ACCESS_TOKEN_EXPIRED")
	case c.awayFrom(b.DC):
		return nil, refuse(303, fmt.Sprintf("USER_MIGRATE_%d", b.DC))
	}
	c.server.stats.add(b.ID, func(c *counter) { c.logins.Add(1) })
	return w.logIn(c, b.ID), nil
}

// botByToken returns the bot with the given token. The caller must hold w.mu.
func (w *world) botByToken(token string) (bot, bool) {
	return slicesx.Find(w.sortedBots(), func(b bot) bool { return b.Token == token })
}

// logIn logs a bot in with the auth key of the RPC call c, and returns the response. The caller
// must hold w.mu.
func (w *world) logIn(c *call, account int64) bin.Encoder {
	c.key.login(account)
	return &tg.AuthAuthorization{User: w.tlUser(account, account), TmpSessions: w.settings().TmpSessions}
}

func (w *world) exportAuthorization(c *call, r *tg.AuthExportAuthorizationRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !slices.Contains(w.dcs, r.DCID) || r.DCID == c.dc {
		return nil, refuse(400, "DC_ID_INVALID")
	}
	maps.DeleteFunc(w.exports, func(_ string, e exportedLogin) bool { return !w.now().Before(e.until) })
	token := w.secret("export", c.account, r.DCID, c.msgID, w.now().UnixNano())
	w.exports[string(token)] = exportedLogin{c.account, r.DCID, w.now().Add(exportedLoginLife)}
	return &tg.AuthExportedAuthorization{ID: c.account, Bytes: token}, nil
}

// importAuthorization logs a bot in at this DC by a login that the bot has exported from another
// DC. An exported login can be used only once.
func (w *world) importAuthorization(c *call, r *tg.AuthImportAuthorizationRequest) (bin.Encoder, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	e, ok := w.exports[string(r.Bytes)]
	if !ok || e.account != r.ID || e.dc != c.dc || !w.now().Before(e.until) || w.db.bots.rows[e.account].Revoked {
		return nil, refuse(400, "AUTH_BYTES_INVALID")
	}
	delete(w.exports, string(r.Bytes))
	return w.logIn(c, e.account), nil
}

func (w *world) logOut(c *call, _ *tg.AuthLogOutRequest) (bin.Encoder, error) {
	c.key.logout()
	return &tg.AuthLoggedOut{}, nil
}
