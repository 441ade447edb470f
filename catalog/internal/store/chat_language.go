package store

import (
	"context"
	"regexp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// languageTag matches what is stored of the texts that Telegram's apps report as their language.
var languageTag = regexp.MustCompile(`^[\w-]{2,35}$`)

// ChatLanguage returns the language that the person with this Telegram id has chosen, and the one that Telegram
// has last reported. Each is "" if there is none. The choices of the person's profiles do not count.
func (d *DB) ChatLanguage(ctx context.Context, chat int64) (chosen, telegram string, err error) {
	err = d.Read(ctx, "read the language of a chat", func(t *Tx) error {
		chosen, telegram, err = t.ChatLanguage(chat)
		return err
	})
	return chosen, telegram, err
}

// ChatLanguage is DB.ChatLanguage within a transaction.
func (t *Tx) ChatLanguage(chat int64) (chosen, telegram string, err error) {
	err = t.Row(`SELECT coalesce((SELECT text_language FROM `+People+`WHERE telegram_id = $1), ''),
		coalesce((SELECT tag FROM telegram_languages WHERE telegram_id = $1), '')`, chat).Scan(&chosen, &telegram)
	return chosen, telegram, err
}

// SaveTelegramLanguage stores p.Language. Telegram often leaves it out, and the stored one then stays.
func (t *Tx) SaveTelegramLanguage(p teleplay.Person) error {
	if !languageTag.MatchString(p.Language) {
		return nil
	}
	_, err := t.Exec(`INSERT INTO telegram_languages (telegram_id, tag) VALUES ($1, $2)
		ON CONFLICT (telegram_id) DO UPDATE SET tag = excluded.tag`, p.ID, p.Language)
	return err
}

// hasNewLanguage reports whether SaveTelegramLanguage would change something.
func (d *DB) hasNewLanguage(ctx context.Context, p teleplay.Person) (bool, error) {
	if !languageTag.MatchString(p.Language) {
		return false, nil
	}
	_, stored, err := d.ChatLanguage(ctx, p.ID)
	return stored != p.Language, err
}
