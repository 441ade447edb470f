package catalog

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/works"
)

// The keep of a series records the ids of its episodes. It covers these files under any name and in any
// folder, and all other episodes of the work that most of them belong to now. If the user sees none of
// them, the last known title stands for the series.

// keptSeries has what is needed to find the episodes of some keeps of one user.
type keptSeries struct {
	recorded map[int32][]bareFile // the recorded episodes that the user sees, by the id of their keep
	series   map[int32]int32      // the work that each keep stands for; 0 = none
	episodes map[int32][]bareFile // all episodes of these works that the user sees
	titles   map[int32]string     // of these works
}

func readKeptSeries(t *tx, v *view, rows []keepRow) (k keptSeries, err error) {
	k = keptSeries{map[int32][]bareFile{}, map[int32]int32{}, map[int32][]bareFile{}, map[int32]string{}}
	seen := func(query string, args ...any) ([]bareFile, error) {
		files, err := list(t, scanBareFile, selectBareFile+query, args...)
		return slices.DeleteFunc(files, func(f bareFile) bool { return !v.sees(f.File) }), err
	}
	for _, row := range rows {
		var work int32
		switch {
		case row.target.File != 0 || row.target.Folder != 0:
			continue
		case row.id == 0:
			work, err = t.seriesWorkOf(v, row.target.Series)
		default:
			const recorded = `WHERE f.deleted_at IS NULL AND f.id IN (SELECT file_id FROM keep_episodes WHERE keep_id = $1)`
			if k.recorded[row.id], err = seen(recorded, row.id); err == nil {
				work, err = commonSeries(t, v, k.recorded[row.id], row.series)
			}
		}
		if err != nil {
			return k, err
		}
		k.series[row.id] = work
		if work == 0 || k.episodes[work] != nil {
			continue
		}
		var title string
		if err := t.row(`SELECT title FROM works WHERE id = $1`, work).Scan(&title); err != nil {
			return k, err
		}
		k.titles[work] = title
		ofSeries := `WHERE f.work_id = $1 AND f.deleted_at IS NULL AND ` + isEpisode + `
			ORDER BY f.work_order, f.id` + limit(0, maxEpisodes)
		if k.episodes[work], err = seen(ofSeries, work); err != nil {
			return k, err
		}
	}
	return k, nil
}

// commonSeries returns the work to which most of the files belong, or 0. A series with the last known title
// wins a tie, also if there are no files.
func commonSeries(t *tx, v *view, files []bareFile, lastKnown string) (common int32, err error) {
	count := map[int32]int{}
	for _, f := range files {
		if f.series != 0 {
			count[f.series]++
		}
	}
	if len(count) != 1 {
		named, err := list(t, scanID, `SELECT id FROM works WHERE `+t.db.dialect.inList("user_id", "$1")+`
			AND kind = 'series' AND (title = $2 OR name_key = $3) ORDER BY year DESC, id`,
			jsonList(v.owners()...), lastKnown, works.Key(lastKnown))
		for i := 0; i < len(named) && err == nil && common == 0; i++ {
			var seen bool
			if seen, err = v.seesWork(t, named[i]); seen {
				common = named[i]
			}
		}
		if err != nil {
			return 0, err
		}
	}
	for _, work := range slices.Sorted(maps.Keys(count)) {
		if count[work] > count[common] {
			common = work
		}
	}
	return common, nil
}

// addEpisodes completes the keep of a season or a series if the user sees one of its episodes.
func (s keptSeries) addEpisodes(row keepRow, k *activeKeep) {
	series, recorded := s.series[row.id], map[int32]bool{}
	add := func(f bareFile) {
		k.ids = append(k.ids, f.ID)
		if n := len(k.places); n == 0 || k.places[n-1].User != f.User || k.places[n-1].Folder != f.Folder {
			k.places = append(k.places, teleplay.File{User: f.User, Folder: f.Folder})
		}
	}
	for _, f := range s.recorded[row.id] {
		recorded[f.ID] = true
		add(f)
	}
	for _, f := range s.episodes[series] {
		if !recorded[f.ID] && (row.target.Season == 0 || row.target.Season == max(1, f.season)) {
			k.unrecorded = append(k.unrecorded, f.ID)
			add(f)
		}
	}
	k.series = cmp.Or(s.titles[series], row.series)
	k.Name, k.Target.Series, k.renamed = k.series, workSeriesKey(series), k.series != row.series
}

// seasonOf returns the season for a value of the column episode. Apps show episodes without a season in season 1.
func seasonOf(order int64) int { return max(1, int(order/seasonStep)) }

// Targets returns the ways to keep a file: alone and, for an episode, with its season and with its series.
func (Keeps) Targets(f teleplay.File) []athome.Target {
	targets := []athome.Target{{File: f.ID}}
	if w := f.Work; w != nil && w.IsEpisode() {
		key := workSeriesKey(w.ID)
		return append(targets, athome.Target{Series: key, Season: max(1, w.Season)}, athome.Target{Series: key})
	}
	if k := keysOf(f.Name, f.Kind); k.isEpisode && f.Work == nil { // the file has not been grouped yet
		key := seriesKey(*k.series)
		targets = append(targets, athome.Target{Series: key, Season: seasonOf(k.order)}, athome.Target{Series: key})
	}
	return targets
}

// recordEpisodes stores the new episodes and the present name of a series.
func (k *activeKeep) recordEpisodes(t *tx) error {
	if !k.hasNews() {
		return nil
	}
	if _, err := t.exec(`UPDATE keeps SET series = $2 WHERE id = $1`, k.ID, k.series); err != nil {
		return err
	}
	_, err := t.exec(`INSERT INTO keep_episodes (keep_id, file_id) SELECT $1, id FROM files
		WHERE `+t.db.dialect.inList("id", "$2")+` ON CONFLICT DO NOTHING`, k.ID, jsonList(k.unrecorded...))
	return err
}

func (k *activeKeep) hasNews() bool { return k.renamed || len(k.unrecorded) > 0 }

// RecordEpisodes stores the later episodes and the new names of kept series, so that a keep still finds its
// series after further renaming and deleting. Run calls it once a minute.
func (k Keeps) RecordEpisodes(ctx context.Context) error {
	var users []int32
	record := func(t *tx) error {
		keeps, err := t.everybodysKeeps()
		users = nil
		for _, keep := range keeps {
			if err == nil && keep.hasNews() {
				users = append(users, keep.User.ID)
				if t.writes {
					err = keep.recordEpisodes(t)
				}
			}
		}
		return err
	}
	k.db.Works().CatchUp(ctx)
	const what = "record the episodes of kept series"
	if err := k.db.read(ctx, what, record); err != nil || len(users) == 0 {
		return err
	}
	err := k.db.write(ctx, what, record)
	for _, user := range users {
		k.db.cacheOf(user).keeps.Store(nil) // no event says that the cached keeps have no more news
	}
	return err
}
