package catalog

import (
	"context"
	"strings"

	"github.com/teleplay/teleplay/internal/playback"
)

// Languages is the part of the catalog that knows which languages each person prefers.
type Languages struct{ db *DB }

// Languages returns that part of the catalog.
func (d *DB) Languages() Languages { return Languages{d} }

// Of returns the languages of a user. They are the zero value until the user has set them.
func (l Languages) Of(ctx context.Context, user int32) (found playback.Languages, err error) {
	var audio, subtitles string
	err = l.db.read(ctx, "read languages", func(t *tx) error {
		return t.row(`SELECT coalesce(l.audio, ''), coalesce(l.subtitles, ''), coalesce(l.subtitle_mode, '')
			FROM users u LEFT JOIN languages l ON l.user_id = u.id WHERE u.id = $1`, user).Scan(&audio, &subtitles, &found.Mode)
	})
	found.Audio, found.Subtitles = strings.Fields(audio), strings.Fields(subtitles)
	return found, err
}

// Set replaces the languages of a user. The codes must come from playback.CleanLanguages.
func (l Languages) Set(ctx context.Context, user int32, to playback.Languages) error {
	return l.db.write(ctx, "set languages", func(t *tx) error {
		_, err := t.exec(`INSERT INTO languages (user_id, audio, subtitles, subtitle_mode) VALUES ($1, $2, $3, $4)
			ON CONFLICT (user_id) DO UPDATE SET audio = excluded.audio, subtitles = excluded.subtitles, subtitle_mode = excluded.subtitle_mode`,
			user, strings.Join(to.Audio, " "), strings.Join(to.Subtitles, " "), string(to.Mode))
		return err
	})
}
