package keeps

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/keep/athome"
)

// When a kept series splits, its keep covers all parts at once. RecordEpisodes then gives each part a keep of its own, which
// its person can see and stop. These keeps have the same position, and become one again if their series do.

type seriesPart struct {
	work  int32
	title string
}

// otherParts returns the series besides the main one that have recorded episodes of a keep, and that have begun with such
// episodes or have the keep's title. So an episode that moves to an unrelated series does not add that series.
func otherParts(t *store.Tx, row keepRow, main int32, recorded []store.BareFile) ([]int32, error) {
	var others []int32
	for _, f := range recorded {
		if f.Series != 0 && f.Series != main {
			others = append(others, f.Series)
		}
	}
	if len(others) == 0 {
		return nil, nil
	}
	return store.List(t, store.ScanID, `SELECT w.id FROM works w WHERE `+t.DB.Dialect.InList("w.id", "$1")+`
		AND (w.title = $3 OR EXISTS (SELECT 1 FROM keep_parts p WHERE p.keep_id = $2 AND p.work_id = w.id)) ORDER BY w.id`,
		sqldb.JSONList(store.Union(others)...), row.id, row.series)
}

// reunitedParts returns for each keep that is needless after a merge of series or films the id of the keep that stays.
func reunitedParts(keeps []*activeKeep) map[int32]int32 {
	type origin struct {
		user     int32
		position int64
		target   athome.Target
	}
	first, reunited := map[origin]int32{}, map[int32]int32{}
	for _, k := range keeps {
		o := origin{k.User.ID, k.position, k.Target}
		if k.film.work != 0 { // the keeps of two posters have different positions
			o.position = 0
		}
		if first[o] == 0 {
			first[o] = k.ID
		} else if k.work != 0 || k.film.work != 0 {
			reunited[k.ID] = first[o]
		}
	}
	return reunited
}

// followSeries stores what has happened to the series of a keep. into is the keep that replaces this one; 0 = none.
func (k *activeKeep) followSeries(t *store.Tx, into int32, all []*activeKeep) error {
	defer t.ResetTimeout()
	if err := k.recordEpisodes(t); err != nil {
		return err
	}
	for _, part := range k.parts {
		if err := k.splitOff(t, part, all); err != nil {
			return err
		}
	}
	switch {
	case into != 0:
		if _, err := t.Exec(`INSERT INTO keep_episodes (keep_id, file_id, left_out) SELECT $2, file_id, left_out FROM keep_episodes
			WHERE keep_id = $1 ON CONFLICT DO NOTHING`, k.ID, into); err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE work_choices SET keep_id = $2 WHERE keep_id = $1`, k.ID, into); err != nil {
			return err
		}
		return k.end(t)
	case len(k.versions.unrecorded) > 0:
		return t.AddEvents(k.User.ID, "file", "changed", k.versions.unrecorded...)
	}
	return nil
}

// splitOff gives a part its own keep. If the person has too many keeps or keeps the part already, it adds none.
func (k *activeKeep) splitOff(t *store.Tx, part seriesPart, all []*activeKeep) error {
	const ofPart = ` WHERE keep_id = $1 AND file_id IN (SELECT id FROM files WHERE work_id = $2)`
	target := k.Target
	target.Series = store.WorkSeriesKey(part.work)
	if slices.ContainsFunc(all, func(other *activeKeep) bool { return other.User.ID == k.User.ID && other.Target == target }) {
		_, err := t.Exec(`DELETE FROM keep_episodes`+ofPart, k.ID, part.work)
		return err
	}
	const isFull = `SELECT 1 FROM keeps WHERE user_id = $1 AND season >= 0 GROUP BY user_id HAVING count(*) >= $2`
	if full, err := t.Exists(isFull, k.User.ID, maxKeeps); err != nil || full {
		return err
	}
	id, err := t.NewID("keeps")
	if err != nil {
		return err
	}
	if _, err := t.Exec(`INSERT INTO keeps (id, user_id, series, season, site, one_version, list_user, position)
		SELECT $2, user_id, $3, season, site, one_version, list_user, position FROM keeps WHERE id = $1`,
		k.ID, id, cmp.Or(part.title, k.series)); err != nil {
		return err
	}
	_, err = t.Exec(`UPDATE keep_episodes SET keep_id = $3`+ofPart, k.ID, part.work, id)
	return err
}
