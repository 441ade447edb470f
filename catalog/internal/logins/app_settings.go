package logins

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

const (
	// maxAppSettingSize is in bytes. An app may put the sort orders of some hundred folders into one setting.
	maxAppSettingSize = 64 << 10
	// maxAppSettings is how many settings of one kind a profile keeps. An app may store one for each folder.
	maxAppSettings = 100
)

// AppSetting returns a setting of another project's app, or "" if it is not stored.
func (p Preferences) AppSetting(ctx context.Context, user int32, kind, name string) (content string, err error) {
	return store.Read(ctx, p.DB, "read an app's setting", func(t *store.Tx) (string, error) {
		return readAppSetting(t, user, kind, name)
	})
}

// SetAppSetting stores a setting. If the profile then has too many of this kind, it deletes the one with the oldest change.
func (p Preferences) SetAppSetting(ctx context.Context, user int32, kind, name, content string) error {
	if len(content) > maxAppSettingSize {
		return teleplay.Fail(teleplay.ErrInvalid, "", wording.Untranslated("An app's settings may have at most %d KiB.", maxAppSettingSize>>10))
	}
	return p.DB.Write(ctx, "store an app's setting", func(t *store.Tx) error {
		if old, err := readAppSetting(t, user, kind, name); err != nil || old == content {
			return err
		}
		const ofKind = `FROM app_settings WHERE user_id = $1 AND kind = $2`
		_, err := t.Exec(`INSERT INTO app_settings (user_id, kind, name, content, revision)
			VALUES ($1, $2, $3, $4, (SELECT coalesce(max(revision), 0) + 1 `+ofKind+`))
			ON CONFLICT (user_id, kind, name) DO UPDATE SET content = excluded.content, revision = excluded.revision`, user, kind, name, content)
		if err == nil {
			_, err = t.Exec(`DELETE `+ofKind+` AND revision <= (SELECT revision `+ofKind+` ORDER BY revision DESC LIMIT 1 OFFSET $3)`,
				user, kind, maxAppSettings)
		}
		return err
	})
}

func readAppSetting(t *store.Tx, user int32, kind, name string) (content string, err error) {
	err = t.Row(`SELECT coalesce(s.content, '') FROM users u LEFT JOIN app_settings s ON s.user_id = u.id AND s.kind = $2 AND s.name = $3
		WHERE u.id = $1`, user, kind, name).Scan(&content)
	return content, sqldb.MapNoRows(err, "There is no such profile.")
}
