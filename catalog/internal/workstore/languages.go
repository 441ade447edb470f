package workstore

import (
	"context"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// Languages stores which languages each person prefers for sound and subtitles.
type Languages struct{ DB *store.DB }

// Of returns the languages that a user prefers, or the zero value if the user has chosen none.
func (l Languages) Of(ctx context.Context, user int32) (playback.Languages, error) {
	return store.Read(ctx, l.DB, "read languages", func(t *store.Tx) (playback.Languages, error) {
		return preferredLanguages(t, user)
	})
}

func preferredLanguages(t *store.Tx, user int32) (found playback.Languages, err error) {
	var audio, subtitles string
	err = t.Row(`SELECT coalesce(l.audio, ''), coalesce(l.subtitles, ''), coalesce(l.subtitle_mode, ''),
		coalesce(l.narration, false), coalesce(l.deaf_subtitles, false)
		FROM users u LEFT JOIN languages l ON l.user_id = u.id WHERE u.id = $1`, user).Scan(&audio, &subtitles, &found.Mode, &found.Narration, &found.Deaf)
	found.Audio, found.Subtitles = strings.Fields(audio), strings.Fields(subtitles)
	return found, err
}

// Set replaces the languages of a user. The codes must come from playback.CleanLanguages.
func (l Languages) Set(ctx context.Context, user int32, to playback.Languages) error {
	return store.Exec(ctx, l.DB, "set languages", `INSERT INTO languages (user_id, audio, subtitles, subtitle_mode, narration, deaf_subtitles)
		VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT (user_id) DO UPDATE SET audio = excluded.audio, subtitles = excluded.subtitles,
		subtitle_mode = excluded.subtitle_mode, narration = excluded.narration, deaf_subtitles = excluded.deaf_subtitles`,
		user, strings.Join(to.Audio, " "), strings.Join(to.Subtitles, " "), string(to.Mode), to.Narration, to.Deaf)
}

// OfSeries returns what a user has chosen for a series, or the zero value.
func (l Languages) OfSeries(ctx context.Context, user, series int32) (found playback.SeriesChoice, err error) {
	err = l.DB.Read(ctx, "read the tracks of a series", func(t *store.Tx) error {
		choices, err := seriesChoices(t, user, series)
		found = choices[series]
		return err
	})
	return found, err
}

func seriesChoices(t *store.Tx, user int32, series ...int32) (map[int32]playback.SeriesChoice, error) {
	choices := map[int32]playback.SeriesChoice{}
	_, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		var c playback.SeriesChoice
		err = s.Scan(&id, sqldb.AsJSON(&c))
		choices[id] = c
		return id, err
	}, `SELECT work_id, choice FROM series_choices WHERE user_id = $1 AND `+t.DB.Dialect.InList("work_id", "$2"), user, sqldb.JSONList(series...))
	return choices, err
}

// ChangeSeries changes what a user has chosen for a series. The caller has checked that the user sees the series.
func (l Languages) ChangeSeries(ctx context.Context, user, series int32, change func(*playback.SeriesChoice)) error {
	return l.DB.Write(ctx, "choose the tracks of a series", func(t *store.Tx) error {
		choices, err := seriesChoices(t, user, series)
		if err == nil {
			c := choices[series]
			change(&c)
			_, err = t.Exec(`INSERT INTO series_choices (user_id, work_id, choice) SELECT CAST($1 AS INTEGER), id, CAST($3 AS TEXT) FROM works WHERE id = $2
				ON CONFLICT (work_id, user_id) DO UPDATE SET choice = excluded.choice`, user, series, sqldb.AsJSON(&c))
		}
		return err
	})
}
