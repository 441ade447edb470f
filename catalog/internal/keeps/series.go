package keeps

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// The keep of a series records the ids of its episodes. It covers these files under any name and in any
// folder, and all other episodes of the work that most of them belong to now. If the user sees none of
// them, the last known title stands for the series. parts.go says what happens when the series splits.

// keptSeries has what is needed to find the episodes of some keeps of one user.
type keptSeries struct {
	recorded map[int32][]store.BareFile // the recorded episodes that the user sees, by the id of their keep
	series   map[int32]int32            // the work that each keep stands for; 0 = none
	parts    map[int32][]int32          // the further works into which it has split
	episodes map[int32][]store.BareFile // all episodes of these works that the user sees
	titles   map[int32]string           // of these works
}

func readKeptSeries(t *store.Tx, v *store.View, rows []keepRow) (k keptSeries, err error) {
	k = keptSeries{map[int32][]store.BareFile{}, map[int32]int32{}, map[int32][]int32{}, map[int32][]store.BareFile{}, map[int32]string{}}
	seen := func(query string, args ...any) ([]store.BareFile, error) {
		files, err := store.List(t, store.ScanBareFile, store.SelectBareFile+query, args...)
		return slices.DeleteFunc(files, func(f store.BareFile) bool { return !v.Sees(f.File) }), err
	}
	for _, row := range rows {
		var work int32
		switch {
		case row.target.File != 0 || row.target.Folder != 0 || row.target.List != 0:
			continue
		case row.id == 0:
			work, err = t.SeriesWorkOf(v, row.target.Series)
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
		if k.parts[row.id], err = otherParts(t, row, work, k.recorded[row.id]); err != nil {
			return k, err
		}
		for _, work := range append([]int32{work}, k.parts[row.id]...) {
			if work == 0 || k.episodes[work] != nil {
				continue
			}
			var title string
			if err := t.Row(`SELECT title FROM works WHERE id = $1`, work).Scan(&title); err != nil {
				return k, err
			}
			names, err := v.PrivateNames(t, work)
			if err != nil {
				return k, err
			}
			k.titles[work] = cmp.Or(names[work].Title, title)
			ofSeries := `WHERE f.work_id = $1 AND f.deleted_at IS NULL AND ` + store.IsEpisode + `
			ORDER BY f.work_order, f.id` + store.Limit(0, store.MaxEpisodes)
			if k.episodes[work], err = seen(ofSeries, work); err != nil {
				return k, err
			}
		}
	}
	return k, nil
}

// commonSeries returns the work to which most of the files belong, or 0. A series with the last known title
// wins a tie, also if there are no files.
func commonSeries(t *store.Tx, v *store.View, files []store.BareFile, lastKnown string) (common int32, err error) {
	count := map[int32]int{}
	for _, f := range files {
		if f.Series != 0 {
			count[f.Series]++
		}
	}
	if len(count) != 1 {
		named, err := store.List(t, store.ScanID, `SELECT id FROM works WHERE `+t.DB.Dialect.InList("user_id", "$1")+`
			AND kind = 'series' AND (title = $2 OR name_key = $3) ORDER BY year DESC, id`,
			sqldb.JSONList(v.Owners()...), lastKnown, works.Key(lastKnown))
		for i := 0; i < len(named) && err == nil && common == 0; i++ {
			var seen bool
			if seen, err = v.SeesWork(t, named[i]); seen {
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
	add := func(f store.BareFile) {
		k.ids = append(k.ids, f.ID)
		if n := len(k.places); n == 0 || k.places[n-1].User != f.User || k.places[n-1].Folder != f.Folder {
			k.places = append(k.places, teleplay.File{User: f.User, Folder: f.Folder})
		}
	}
	for _, f := range s.recorded[row.id] {
		recorded[f.ID] = true
		add(f)
	}
	episodes := slices.Clip(s.episodes[series])
	for _, work := range s.parts[row.id] {
		episodes, k.parts = append(episodes, s.episodes[work]...), append(k.parts, seriesPart{work, s.titles[work]})
	}
	for _, f := range episodes {
		if !recorded[f.ID] && (row.target.Season == 0 || row.target.Season == max(1, f.Season)) {
			k.unrecorded = append(k.unrecorded, f.ID)
			add(f)
		}
	}
	k.work, k.series = series, cmp.Or(s.titles[series], row.series)
	k.Name, k.Target.Series, k.renamed = k.series, store.WorkSeriesKey(series), k.series != row.series
}

// seasonOf returns the season for a value of the column episode. Apps show episodes without a season in season 1.
func seasonOf(order int64) int { return max(1, int(order/store.SeasonStep)) }

// Targets returns the ways to keep a file: alone and, for an episode, with its season and with its series.
func (Keeps) Targets(f teleplay.File) []athome.Target {
	targets := []athome.Target{{File: f.ID}}
	if w := f.Work; w != nil && w.IsEpisode() {
		key := store.WorkSeriesKey(w.ID)
		return append(targets, athome.Target{Series: key, Season: max(1, w.Season)}, athome.Target{Series: key})
	}
	if k := store.KeysOf(f.Name, f.Kind); k.IsEpisode && f.Work == nil { // the file has not been grouped yet
		key := store.SeriesKey(*k.Series)
		targets = append(targets, athome.Target{Series: key, Season: seasonOf(k.Order)}, athome.Target{Series: key})
	}
	return targets
}

// recordEpisodes stores the new episodes and the present name of a series, or the present files of a film.
func (k *activeKeep) recordEpisodes(t *store.Tx) error {
	if !k.hasNews() {
		return nil
	}
	if _, err := t.Exec(`UPDATE keeps SET series = $2 WHERE id = $1`, k.ID, k.series); err != nil {
		return err
	}
	if k.hasLeftItsFile() {
		if _, err := t.Exec(`UPDATE keeps SET file_id = $2 WHERE id = $1`, k.ID, k.Target.File); err != nil {
			return err
		}
	}
	_, err := t.Exec(`INSERT INTO keep_episodes (keep_id, file_id) SELECT $1, id FROM files
		WHERE `+t.DB.Dialect.InList("id", "$2")+` ON CONFLICT DO NOTHING`, k.ID, sqldb.JSONList(k.unrecorded...))
	if err != nil {
		return err
	}
	return k.recordVersions(t)
}

func (k *activeKeep) hasNews() bool {
	return k.renamed || k.hasLeftItsFile() || len(k.unrecorded)+len(k.parts)+len(k.versions.unrecorded) > 0
}

// RecordEpisodes stores the later episodes and the new names of kept series, so that a keep still finds its
// series after further renaming and deleting. It also chooses the kept versions again, and lets keeps split and merge with
// their series. Run calls it once a minute.
func (k Keeps) RecordEpisodes(ctx context.Context) error {
	var users []int32
	record := func(t *store.Tx) error {
		keeps, err := everybodysKeeps(t)
		users = nil
		reunited := reunitedParts(keeps)
		for _, keep := range keeps {
			if err == nil && (keep.hasNews() || reunited[keep.ID] != 0) {
				users = append(users, keep.User.ID)
				if t.Writes {
					err = keep.followSeries(t, reunited[keep.ID], keeps)
				}
			}
		}
		return err
	}
	k.DB.CatchUp(ctx)
	if err := k.DB.Read(ctx, "choose the kept versions", k.dropOutdatedChoices); err != nil {
		return err
	}
	const what = "record the episodes of kept series"
	if err := k.DB.Read(ctx, what, record); err != nil || len(users) == 0 {
		return err
	}
	err := k.DB.Write(ctx, what, record)
	for _, user := range users {
		k.dropCached(user) // no event says that the cached keeps have no more news
	}
	return err
}

// CountEpisodes returns, for each series from Sequences.Series, how many of its episodes have a file that matches a filter.
func (k Keeps) CountEpisodes(ctx context.Context, series []teleplay.Series, filter *teleplay.PostFilter) ([]int, error) {
	var ids []int32
	for _, s := range series {
		ids = append(ids, s.Files...)
	}
	column := "f.id"
	if len(filter.Posts) < len(ids) { // both lists lead to all files that count, and the shorter one is faster
		column, ids = "f.channel_message_id", filter.Posts
	}
	orders := map[int32]int64{}
	err := k.DB.Read(ctx, "count episodes", func(t *store.Tx) error {
		return t.EachBareFile(column, ids, func(f store.BareFile) {
			if filter.Matches(f.File) {
				orders[f.ID] = f.Order
			}
		})
	})
	numbers := make([]int, len(series))
	for i, s := range series {
		episodes := map[int64]bool{}
		for _, id := range s.Files {
			if order, counted := orders[id]; counted {
				episodes[order] = true
			}
		}
		numbers[i] = len(episodes)
	}
	return numbers, err
}
