package sounds

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// SeriesOf returns the series whose episodes have any of these posts. It may repeat one.
func (s Sounds) SeriesOf(ctx context.Context, posts []int32) (series []int32, err error) {
	for batch := range slices.Chunk(posts, store.FilesPerQuery) {
		if err := s.DB.Read(ctx, "find the series of posts", func(t *store.Tx) error {
			listed := t.DB.Dialect.InList("channel_message_id", "$1")
			found, err := store.List(t, store.ScanID, `SELECT DISTINCT CASE WHEN `+store.IsEpisode+` THEN coalesce(f.work_id, 0) ELSE 0 END FROM files f
				WHERE f.id IN (SELECT id FROM files WHERE `+listed+` UNION ALL SELECT file_id FROM segments WHERE `+listed+`)`, sqldb.JSONList(batch...))
			series = append(series, slices.DeleteFunc(found, func(id int32) bool { return id == 0 })...)
			return err
		}); err != nil {
			return nil, err
		}
	}
	return series, nil
}

// Regrouped returns the series that have changed since the call that has returned seen. For nil it returns none.
func (s Sounds) Regrouped(ctx context.Context, seen map[int32]int64) (series []int32, now map[int32]int64, err error) {
	err = s.DB.Read(ctx, "list the changed series", func(t *store.Tx) error {
		series, now = nil, map[int32]int64{}
		owners, err := store.List(t, func(s store.Scanner) (owner int32, err error) {
			var change int64
			err = s.Scan(&owner, &change)
			now[owner] = change
			return owner, err
		}, `SELECT u.id, (SELECT coalesce(max(number), 0) FROM work_changes WHERE user_id = u.id) FROM users u`)
		for _, owner := range owners {
			if err == nil && seen != nil && seen[owner] != now[owner] {
				var changed []int32
				changed, err = store.List(t, store.ScanID, `SELECT w.id FROM work_changes c CROSS JOIN works w
					WHERE c.user_id = $1 AND c.number > $2 AND w.id = c.work_id AND w.kind = 'series'`, owner, seen[owner])
				series = append(series, changed...)
			}
		}
		return err
	})
	return series, now, err
}

// Episodes returns the files of a series' episodes in order.
func (s Sounds) Episodes(ctx context.Context, series int32) (files []skips.File, err error) {
	const ofSeries = `WHERE f.work_id = $1 AND f.deleted_at IS NULL AND ` + store.IsEpisode + ` ORDER BY f.work_order, f.id`
	err = s.DB.Read(ctx, "list the episodes with their skips", func(t *store.Tx) error {
		list, err := store.List(t, store.ScanBareFile, store.SelectBareFile+ofSeries, series)
		if err != nil {
			return err
		}
		bare := slicesx.ByKey(list, func(f store.BareFile) int32 { return f.ID })
		files, err = store.List(t, func(s store.Scanner) (f skips.File, err error) {
			var resultKey, soundKey string
			err = s.Scan(&f.ID, &f.Season, &f.Number, &f.Last, &f.Order, &resultKey, sqldb.AsJSON(&f.Result), &soundKey, &f.Known, &f.Complete)
			f.File = bare[f.ID].File
			if resultKey != bytesKey(f.File) {
				f.Result = skips.Result{}
			}
			if soundKey != bytesKey(f.File) {
				f.Known, f.Complete = 0, false
			}
			return f, err
		}, `SELECT f.id, f.season, f.episode_number, f.last_episode, f.work_order, coalesce(r.bytes_key, ''), r.result,
			coalesce(s.bytes_key, ''), coalesce(s.known, 0), coalesce(s.complete, false)
			FROM files f LEFT JOIN episode_skips r ON r.file_id = f.id LEFT JOIN episode_sounds s ON s.file_id = f.id `+ofSeries, series)
		return err
	})
	return files, err
}
