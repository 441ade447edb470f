package logins

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// TextLanguages stores in which language each person and profile reads TelePlay.
type TextLanguages struct{ DB *store.DB }

// Of returns the tag of the chosen language, or "" if none is chosen.
func (tl TextLanguages) Of(ctx context.Context, user int32) (tag string, err error) {
	err = tl.DB.Read(ctx, "read the language of the texts", func(t *store.Tx) error {
		tag, err = readTextLanguage(t, user)
		return err
	})
	return tag, err
}

// Set stores the choice.
func (tl TextLanguages) Set(ctx context.Context, user int32, tag string) error {
	return tl.DB.Write(ctx, "store the language of the texts", func(t *store.Tx) error {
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
