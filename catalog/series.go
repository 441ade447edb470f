package catalog

import (
	"cmp"
	"context"
	"encoding/base64"
	"maps"
	"slices"
	"strconv"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// maxEpisodes is how many episodes of one owner one query reads.
const maxEpisodes = 50_000

// Series returns the series with at least two episodes directly in a folder, sorted by name. If folder is
// nil, it reads the episodes in all folders that the user sees. WorkLists.List has pages, and is faster.
func (d *DB) Series(ctx context.Context, user int32, folder *int32) (all []teleplay.Series, err error) {
	err = d.WorkLists().read(ctx, "list series", user, func(r workReader) error {
		episodes, err := r.episodesIn(folder)
		if err == nil {
			all, err = r.series(episodes)
		}
		return err
	})
	return all, err
}

// SeriesFiles returns the series with this key, and its first maxWorkFiles episodes from all folders that
// the user sees.
func (d *DB) SeriesFiles(ctx context.Context, user int32, key string) (s teleplay.Series, files []teleplay.File, err error) {
	err = d.WorkLists().read(ctx, "read series", user, func(r workReader) error {
		id, err := r.t.seriesWorkOf(r.view, key)
		if err != nil || id == 0 {
			return cmp.Or[error](err, teleplay.Fail(teleplay.ErrNotFound, "", "There is no such series."))
		}
		episodes, err := r.filesOf(id)
		if err != nil {
			return err
		}
		found, err := r.series(episodes)
		if err != nil {
			return err
		}
		s = found[0]
		files, err = r.filesInOrder(s.Files)
		return err
	})
	return s, files, err
}

// episodesIn returns the episodes of the series that DB.Series lists, by their works.
func (r workReader) episodesIn(folder *int32) (map[int32][]playable, error) {
	episodes, err := r.playableIn(folder, `f.file_type = 'video' AND `+isEpisode)
	maps.DeleteFunc(episodes, func(_ int32, files []playable) bool { return files[0].order == files[len(files)-1].order })
	return episodes, err
}

// playableIn returns the playable files that meet a condition, by their works. It reads those directly in a
// folder or, if folder is nil, all that the user sees.
func (r workReader) playableIn(folder *int32, condition string) (map[int32][]playable, error) {
	parts, err := r.t.parts(r.view, folder, false)
	if err != nil {
		return nil, err
	}
	all := map[int32][]playable{}
	for _, p := range parts {
		found, err := r.playableFiles(r.t.filesIn(r.view.user, p, false).and(condition))
		if err != nil {
			return nil, err
		}
		maps.Copy(all, found)
	}
	return all, nil
}

// rowsOf returns the works of some files in an order, summarized from only these files.
func (r workReader) rowsOf(files map[int32][]playable, order string) ([]works.Work, error) {
	rows, err := list(r.t, scanListedWork, `SELECT `+workColumns+` FROM works w
		WHERE `+r.t.db.dialect.inList("w.id", "$1")+` ORDER BY `+order+`, w.id`,
		jsonList(slices.Collect(maps.Keys(files))...))
	for i := range rows {
		summarizeFiles(&rows[i], files[rows[i].ID])
	}
	return rows, err
}

// series describes the series that some episodes belong to, sorted by name.
func (r workReader) series(episodes map[int32][]playable) (all []teleplay.Series, err error) {
	rows, err := r.rowsOf(episodes, `w.title_sort, w.year`)
	if err != nil {
		return nil, err
	}
	var shown []int32
	for _, w := range rows {
		shown = append(shown, cmp.Or(w.Cover, episodes[w.ID][0].id), w.Play.ID)
	}
	files, err := r.view.filesByID(r.t, shown)
	for i, w := range rows {
		s := teleplay.Series{Key: workSeriesKey(w.ID), Work: w.ID, Name: w.Title, Episodes: w.Episodes, Seasons: w.Seasons, Watched: w.WatchedEpisodes,
			Cover: files[shown[2*i]], Files: playableIDs(episodes[w.ID])}
		if !w.Watched {
			s.Next = new(files[w.Play.ID])
		}
		all = append(all, s)
	}
	return all, err
}

// seriesKey returns Series.Key for a value of the column series.
func seriesKey(series string) string { return base64.RawURLEncoding.EncodeToString([]byte(series)) }

// workSeriesKey returns Series.Key for a work. Earlier keys have only the letters and digits of a name.
func workSeriesKey(id int32) string { return seriesKey("#" + strconv.Itoa(int(id))) }

// seriesWorkOf returns the series that a key stands for, or 0 if the user sees none. For a key from before
// there were works, it is the series with most of the episodes whose file names have that key.
func (t *tx) seriesWorkOf(v *view, key string) (int32, error) {
	name, err := base64.RawURLEncoding.DecodeString(key)
	if err != nil || len(name) == 0 || seriesKey(string(name)) != key {
		return 0, nil
	}
	var ids []int32
	if id, err := strconv.ParseInt(string(name[1:]), 10, 32); err == nil && key == workSeriesKey(int32(id)) {
		if ids, err = list(t, scanID, `SELECT id FROM works WHERE id = $1 AND kind = 'series'`, id); err != nil {
			return 0, err
		}
	} else {
		for _, p := range v.allParts() {
			s := t.filesIn(v.user, p, false).and(`f.is_episode AND f.series = $%d AND `+isEpisode, string(name))
			found, err := list(t, scanID, `SELECT f.work_id FROM files f`+t.db.dialect.indexedBy("files_episodes")+s.where+`
				GROUP BY 1 ORDER BY count(*) DESC, 1`, s.args...)
			if err != nil {
				return 0, err
			}
			ids = append(ids, found...)
		}
	}
	if len(ids) == 0 {
		return 0, nil
	}
	if seen, err := v.seesWork(t, ids[0]); !seen {
		return 0, err
	}
	return ids[0], nil
}

// isEpisode is an SQL condition: the file f is a playable file of a series.
const isEpisode = `f.role IN ('episode', 'special')`
