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
	return store.Exec(ctx, p.DB, "store the site of a login", `UPDATE users SET login_site = $2 WHERE id = $1`, user, site)
}

// LoginSite returns what SetLoginSite has stored last for the person with this Telegram id, or "".
func (p Preferences) LoginSite(ctx context.Context, chat int64) (string, error) {
	return p.loginSiteWhere(ctx, `telegram_id = $1`, chat)
}

func (p Preferences) loginSiteWhere(ctx context.Context, condition string, id any) (site string, err error) {
	return store.ReadValue[string](ctx, p.DB, "read the site of a login", `SELECT coalesce(max(login_site), '') FROM users WHERE `+condition, id)
}
