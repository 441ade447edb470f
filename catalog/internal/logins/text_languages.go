package logins

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// TextLanguage returns the tag of the language in which a person or a profile reads TelePlay, or "" if none is chosen.
func (p Preferences) TextLanguage(ctx context.Context, user int32) (tag string, err error) {
	return store.Read(ctx, p.DB, "read the language of the texts", func(t *store.Tx) (string, error) {
		return readTextLanguage(t, user)
	})
}

// SetTextLanguage stores the choice.
func (p Preferences) SetTextLanguage(ctx context.Context, user int32, tag string) error {
	return p.DB.Write(ctx, "store the language of the texts", func(t *store.Tx) error {
		if old, err := readTextLanguage(t, user); err != nil || old == tag {
			return err
		}
		_, err := t.Exec(`UPDATE users SET text_language = $2 WHERE id = $1`, user, tag)
		return err
	})
}

func readTextLanguage(t *store.Tx, user int32) (tag string, err error) {
	err = t.Row(`SELECT text_language FROM users WHERE id = $1`, user).Scan(&tag)
	return tag, sqldb.MapNoRows(err, "There is no such profile.")
}
