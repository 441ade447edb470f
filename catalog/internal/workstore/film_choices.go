package workstore

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/entries"
	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// maxFilmChoices is how many delays and choices of tracks a profile has. A further one replaces the oldest.
const maxFilmChoices = 5000

// OfFilm returns what a user has chosen for a video with this length, or for its other versions. The caller of this method
// and of the following ones has checked that the user sees the files.
func (l Languages) OfFilm(ctx context.Context, user, film int32, length float64) (playback.FilmChoices, error) {
	l.DB.CatchUp(ctx) // a version that has just arrived may not be in its work yet
	return store.Read(ctx, l.DB, "read the tracks of a film", func(t *store.Tx) (playback.FilmChoices, error) {
		return filmChoices(t, user, film, length)
	})
}

func filmChoices(t *store.Tx, user, film int32, length float64) (found playback.FilmChoices, err error) {
	hasTracks, own := false, 0
	_, err = store.List(t, func(s store.Scanner) (file int32, err error) {
		var item, wanted, slot, choice string
		var chosenLength float64
		if err := s.Scan((*sqldb.NullID)(&file), &item, &wanted, &slot, &chosenLength, &choice); err != nil {
			return 0, err
		}
		isVersion := file == film || (item != "" && item == wanted)
		var d playback.NamedDelay
		if slot != "" {
			err = json.Unmarshal([]byte(choice), &d)
		} else if isPart := strings.HasPrefix(item, "film") && strings.HasPrefix(wanted, "film"); !hasTracks && (isVersion || isPart) {
			hasTracks, err = true, json.Unmarshal([]byte(choice), &found.Tracks)
		}
		if slot != "" && !isVersion {
			found.OtherDelays = append(found.OtherDelays, d)
		} else if slot != "" && file == film && progress.SameCut(chosenLength, length) { // versions of one cut can differ by seconds
			found.Delays, own = slices.Insert(found.Delays, own, d), own+1
		} else if slot != "" && progress.SameCut(chosenLength, length) {
			found.Delays = append(found.Delays, d)
		}
		return file, err
	}, `SELECT c.file_id, c.item, coalesce(`+entries.ItemOf("f")+`, ''), c.slot, c.length, c.choice FROM files f CROSS JOIN film_choices c
		WHERE f.id = $2 AND c.user_id + 0 = $1 AND (c.file_id = f.id OR c.work_id = f.work_id) ORDER BY c.id + 0 DESC`, user, film)
	return found, err
}

// ChangeFilm does what ChangeSeries does, for a video that belongs to no series.
func (l Languages) ChangeFilm(ctx context.Context, user, film int32, change func(*playback.SeriesChoice)) error {
	return l.DB.Write(ctx, "choose the tracks of a film", func(t *store.Tx) error {
		c, err := filmChoices(t, user, film, 0)
		if err != nil {
			return err
		}
		change(&c.Tracks)
		return saveFilmChoice(t, user, film, "", 0, sqldb.AsJSON(&c.Tracks))
	})
}

// SetDelay stores the delay of a subtitle for a video with this length.
func (l Languages) SetDelay(ctx context.Context, user, film int32, length float64, d playback.NamedDelay) error {
	return l.DB.Write(ctx, "store the delay of a subtitle", func(t *store.Tx) error {
		return saveFilmChoice(t, user, film, cmp.Or(d.Of.Content, fmt.Sprintf("%#v", d.Of)), length, sqldb.AsJSON(&d))
	})
}

func saveFilmChoice(t *store.Tx, user, film int32, slot string, length float64, choice any) error {
	if _, err := t.Exec(`DELETE FROM film_choices WHERE user_id + 0 = $1 AND file_id = $2 AND slot = $3`, user, film, slot); err != nil {
		return err
	}
	if _, err := t.Exec(`INSERT INTO film_choices (id, user_id, file_id, work_id, item, slot, length, choice)
		SELECT (SELECT coalesce(max(id), 0) + 1 FROM film_choices), CAST($1 AS INTEGER), f.id, f.work_id, coalesce(`+entries.ItemOf("f")+`, ''),
		CAST($3 AS TEXT), CAST($4 AS DOUBLE PRECISION), CAST($5 AS TEXT) FROM files f WHERE f.id = $2`, user, film, slot, length, choice); err != nil {
		return err
	}
	_, err := t.Exec(`DELETE FROM film_choices WHERE user_id = $1
		AND id <= (SELECT id FROM film_choices WHERE user_id = $1 ORDER BY id DESC LIMIT 1 OFFSET $2)`, user, maxFilmChoices)
	return err
}

// Contents returns for each file some texts that name its bytes, the most lasting one first. A file that was sent again has another
// document, and an attached or imported one may get its hash or its document later.
func (l Languages) Contents(ctx context.Context, files []int32) (map[int32][]string, error) {
	found := map[int32][]string{}
	return found, l.DB.Read(ctx, "identify subtitles", func(t *store.Tx) error {
		_, err := store.List(t, func(s store.Scanner) (id int32, err error) {
			var names string
			err = s.Scan(&id, &names)
			found[id] = strings.Fields(names)
			return id, err
		}, `SELECT id, coalesce(content_hash, '') || coalesce(' document:' || document_id, '') || ' file:' || id FROM files
			WHERE `+t.DB.Dialect.InList("id", "$1"), sqldb.JSONList(files...))
		return err
	})
}
