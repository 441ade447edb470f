package logins

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/store"
)

// SetLoginSite stores at which site a person has logged in; "" = at the leader.
func (p Preferences) SetLoginSite(ctx context.Context, user int32, site string) error {
	if old, err := p.loginSiteWhere(ctx, `id = $1`, user); err != nil || old == site {
		return err
	}
	return p.DB.Write(ctx, "store the site of a login", func(t *store.Tx) error {
		_, err := t.Exec(`UPDATE users SET login_site = $2 WHERE id = $1`, user, site)
		return err
	})
}

// LoginSite returns what SetLoginSite has stored last for the person with this Telegram id, or "".
func (p Preferences) LoginSite(ctx context.Context, chat int64) (string, error) {
	return p.loginSiteWhere(ctx, `telegram_id = $1`, chat)
}

func (p Preferences) loginSiteWhere(ctx context.Context, condition string, id any) (site string, err error) {
	err = p.DB.Read(ctx, "read the site of a login", func(t *store.Tx) error {
		return t.Row(`SELECT coalesce(max(login_site), '') FROM users WHERE `+condition, id).Scan(&site)
	})
	return site, err
}
