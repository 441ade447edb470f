package workstore

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Sequences reads series and albums as sequences of files, and finds the file that plays next.
type Sequences struct{ DB *store.DB }

// Series returns the series with at least two episodes directly in a folder, sorted by name. If folder is
// nil, it reads the episodes in all folders that the user sees. SeriesPages has pages.
func (sq Sequences) Series(ctx context.Context, user int32, folder *int32) (all []teleplay.Series, err error) {
	err = Lists(sq).read(ctx, "list series", user, func(r workReader) error {
		episodes, err := r.t.EpisodesIn(r.view, folder)
		if err == nil {
			err = r.sortVersions(episodes)
		}
		if err == nil {
			all, err = r.series(episodes)
		}
		return err
	})
	return all, err
}

// SeriesFiles returns the series with this key, and its first maxWorkFiles episodes from all folders that
// the user sees.
func (sq Sequences) SeriesFiles(ctx context.Context, user int32, key string) (s teleplay.Series, files []teleplay.File, err error) {
	err = Lists(sq).read(ctx, "read series", user, func(r workReader) error {
		id, err := r.t.SeriesWorkOf(r.view, key)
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

// sortedWorks returns the ids of the works of some files. The order may depend on titles, artists and years.
func (r workReader) sortedWorks(files map[int32][]store.Playable, order func(a, b *indexedWork) int) (ids []int32, err error) {
	all, err := store.List(r.t, func(s store.Scanner) (*indexedWork, error) {
		w := &indexedWork{}
		err := s.Scan(&w.id, &w.title, &w.titleSort, &w.artist, &w.artistSort, &w.year)
		w.dropArticleFromKey()
		return w, err
	}, `SELECT w.id, w.title, w.title_sort, w.artist, w.artist_sort, w.year FROM works w WHERE `+r.t.DB.Dialect.InList("w.id", "$1"),
		sqldb.JSONList(slices.Collect(maps.Keys(files))...))
	if err != nil {
		return nil, err
	}
	names, err := r.view.PrivateNames(r.t, slices.Collect(maps.Keys(files))...)
	if err != nil {
		return nil, err
	}
	for _, w := range all {
		if name, private := names[w.id]; private {
			w.setName(name)
		}
	}
	slices.SortFunc(all, order)
	for _, w := range all {
		ids = append(ids, w.id)
	}
	return ids, nil
}

// rowsOf returns the works of some files in an order, summarized from only these files.
func (r workReader) rowsOf(files map[int32][]store.Playable, order func(a, b *indexedWork) int) ([]works.Work, error) {
	ids, err := r.sortedWorks(files, order)
	if err != nil {
		return nil, err
	}
	rows, err := store.List(r.t, scanListedWork, `SELECT `+workColumns+` FROM works w WHERE `+r.t.DB.Dialect.InList("w.id", "$1"), sqldb.JSONList(ids...))
	if err != nil {
		return nil, err
	}
	position := make(map[int32]int, len(ids))
	for i, id := range ids {
		position[id] = i
	}
	all, err := r.summarizeFrom(files, rows...)
	slices.SortFunc(all, func(a, b works.Work) int { return position[a.ID] - position[b.ID] })
	return all, err
}

func seriesOrder(a, b *indexedWork) int {
	return cmp.Or(bytes.Compare(a.titleSort, b.titleSort), cmp.Compare(a.year, b.year), cmp.Compare(a.id, b.id))
}

// series describes the series that some episodes belong to, sorted by name.
func (r workReader) series(episodes map[int32][]store.Playable) (all []teleplay.Series, err error) {
	rows, err := r.rowsOf(episodes, seriesOrder)
	if err != nil {
		return nil, err
	}
	var shown []int32
	for _, w := range rows {
		shown = append(shown, cmp.Or(w.Cover, episodes[w.ID][0].ID), w.Play.ID)
	}
	files, err := r.view.FilesByID(r.t, shown)
	for i, w := range rows {
		s := teleplay.Series{Key: store.WorkSeriesKey(w.ID), Work: w.ID, Name: w.Title, Episodes: w.Episodes, Seasons: w.Seasons, Watched: w.WatchedEpisodes,
			Cover: files[shown[2*i]], Files: store.PlayableIDs(episodes[w.ID])}
		if !w.Watched || w.OnHome {
			s.Next = new(files[w.Play.ID])
		}
		all = append(all, s)
	}
	return all, err
}
