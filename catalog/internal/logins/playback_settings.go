package logins

import (
	"cmp"
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// Preferences stores what each person and profile has chosen: playback settings, the language of the texts, and the settings of apps.
type Preferences struct{ DB *store.DB }

// PlaybackSettings returns the settings of a person or a profile.
func (p Preferences) PlaybackSettings(ctx context.Context, user int32) (playback.Settings, error) {
	return store.Read(ctx, p.DB, "read playback settings", func(t *store.Tx) (playback.Settings, error) {
		return readPlaybackSettings(t, user)
	})
}

// ChangePlaybackSettings changes the settings of a person or a profile, and returns all of them.
func (p Preferences) ChangePlaybackSettings(ctx context.Context, user int32, c playback.SettingsChange) (playback.Settings, error) {
	return store.Write(ctx, p.DB, "change playback settings", func(t *store.Tx) (playback.Settings, error) {
		return changePlaybackSettings(t, user, c)
	})
}

func readPlaybackSettings(t *store.Tx, user int32) (playback.Settings, error) {
	s := playback.DefaultSettings()
	err := t.Row(`SELECT coalesce(s.autoplay, $2), coalesce(s.skip_intros, $3)
		FROM users u LEFT JOIN playback_settings s ON s.user_id = u.id WHERE u.id = $1`, user, s.Autoplay, s.SkipIntros).Scan(&s.Autoplay, &s.SkipIntros)
	return s, sqldb.MapNoRows(err, "There is no such profile.")
}

func changePlaybackSettings(t *store.Tx, user int32, c playback.SettingsChange) (playback.Settings, error) {
	old, err := readPlaybackSettings(t, user)
	s := playback.Settings{Autoplay: *cmp.Or(c.Autoplay, &old.Autoplay), SkipIntros: *cmp.Or(c.SkipIntros, &old.SkipIntros)}
	if err != nil || s == old {
		return old, err
	}
	_, err = t.Exec(`INSERT INTO playback_settings (user_id, autoplay, skip_intros) VALUES ($1, $2, $3)
		ON CONFLICT (user_id) DO UPDATE SET autoplay = excluded.autoplay, skip_intros = excluded.skip_intros`, user, s.Autoplay, s.SkipIntros)
	return s, err
}
