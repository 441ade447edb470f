package catalog

import (
	"context"
	"strings"

	"github.com/teleplay/teleplay/internal/media/playback"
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

// OfSeries returns what a user has chosen for a series, or the zero value.
func (l Languages) OfSeries(ctx context.Context, user, series int32) (found playback.SeriesChoice, err error) {
	err = l.db.read(ctx, "read the tracks of a series", func(t *tx) error {
		found, err = seriesChoice(t, user, series)
		return err
	})
	return found, err
}

func seriesChoice(t *tx, user, series int32) (c playback.SeriesChoice, err error) {
	err = t.row(`SELECT (SELECT choice FROM series_choices WHERE user_id = $1 AND work_id = $2)`, user, series).Scan(asJSON[playback.SeriesChoice]{&c})
	return c, err
}

// ChangeSeries changes what a user has chosen for a series. The caller has checked that the user sees the series.
func (l Languages) ChangeSeries(ctx context.Context, user, series int32, change func(*playback.SeriesChoice)) error {
	return l.db.write(ctx, "choose the tracks of a series", func(t *tx) error {
		c, err := seriesChoice(t, user, series)
		if err == nil {
			change(&c)
			_, err = t.exec(`INSERT INTO series_choices (user_id, work_id, choice) SELECT CAST($1 AS INTEGER), id, CAST($3 AS TEXT) FROM works WHERE id = $2
				ON CONFLICT (work_id, user_id) DO UPDATE SET choice = excluded.choice`, user, series, asJSON[playback.SeriesChoice]{&c})
		}
		return err
	})
}
