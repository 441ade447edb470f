package workstore

import (
	"context"
	"database/sql"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/plays"
	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/details"
)

// videosPerBatch limits a transaction, so that players can report their positions in between. A work is never split.
const videosPerBatch = 250

// NFOMarks is the part of the catalog that takes over watched marks from the NFO files that have been read. A mark
// counts if the user sees its NFO file and its video, and neither is in an attached channel.
type NFOMarks struct{ DB *store.DB }

// Count returns how many films and episodes TakeOver would mark.
func (m NFOMarks) Count(ctx context.Context, user int32) (int, error) {
	return m.run(ctx, user, false)
}

// TakeOver marks films and episodes as watched, and returns how many; see progress.History.TakeOver. The marks are dated before
// all of the user's own plays, so these stay first in Next up. After a failure, the next call does the rest.
func (m NFOMarks) TakeOver(ctx context.Context, user int32) (int, error) {
	return m.run(ctx, user, true)
}

func (m NFOMarks) run(ctx context.Context, user int32, save bool) (total int, err error) {
	var batches [][]int32
	var firstPlay time.Time
	err = Lists(m).read(ctx, "find watched marks in NFO files", user, func(r workReader) (err error) {
		if batches, err = r.worksWithMarks(); err == nil {
			firstPlay, err = r.firstOwnPlay()
		}
		return err
	})
	if err != nil {
		return 0, err
	}
	transaction, change := m.DB.Read, plays.Tables.Try
	if save {
		transaction, change = m.DB.Write, plays.Tables.Change
	}
	for _, batch := range batches {
		var marked int
		err := transaction(ctx, "take over watched marks from NFO files", func(t *store.Tx) error {
			dates, err := markedVideos(t, user, batch)
			if err != nil {
				return err
			}
			scope := plays.Scope{Files: slices.Collect(maps.Keys(dates)), Works: batch}
			return change(t.Plays(), user, scope, func(h *progress.History, ids []int32) { marked = h.TakeOver(ids, dates, firstPlay.Add(-time.Second)) })
		})
		if err != nil {
			return total, err
		}
		total += marked
	}
	return total, nil
}

// firstOwnPlay returns the time of the user's oldest play that was not taken over, or else the present.
func (r workReader) firstOwnPlay() (at time.Time, err error) {
	err = r.t.Row(`SELECT updated_at FROM plays WHERE user_id = $1 AND (client_at IS NULL OR client_at <> $2) ORDER BY updated_at LIMIT 1`,
		r.view.User, sqldb.Time(progress.LongAgo())).Scan((*sqldb.Time)(&at))
	if errors.Is(err, sql.ErrNoRows) {
		return r.t.Now, nil
	}
	return at, err
}

// worksWithMarks returns batches of the works that have a mark, and a video without the user's progress. The user may not see them.
func (r workReader) worksWithMarks() (batches [][]int32, err error) {
	type work struct{ id, videos int32 }
	ofWork := ` FROM files f` + r.t.DB.Dialect.IndexedBy("files_work") + ` WHERE f.work_id = w.id AND f.deleted_at IS NULL AND ` + store.IsPlayable
	all, err := store.List(r.t, func(s store.Scanner) (w work, err error) {
		err = s.Scan(&w.id, &w.videos)
		return w, err
	}, `SELECT w.id, (SELECT count(*)`+ofWork+`) FROM works w JOIN work_details d ON d.work_id = w.id
		WHERE `+r.t.DB.Dialect.InList("w.user_id", "$2")+` AND d.memo LIKE $3
		AND EXISTS (SELECT 1`+ofWork+` AND NOT EXISTS (SELECT 1 FROM watch_progress p WHERE p.user_id = $1 AND p.file_id = f.id)) ORDER BY w.id`,
		r.view.User, sqldb.JSONList(r.view.Owners()...), "%"+details.WatchedInMemo+"%")
	var room int32
	for _, w := range all {
		if w.videos > room {
			batches, room = append(batches, nil), videosPerBatch
		}
		batches[len(batches)-1] = append(batches[len(batches)-1], w.id)
		room -= w.videos
	}
	return batches, err
}

// nfoFile is an NFO file of a work, or only of its video of.
type nfoFile struct {
	store.FileRef
	work, of int32
}

// markedVideos returns the videos of some works that have a mark, with its date.
func markedVideos(t *store.Tx, user int32, ids []int32) (map[int32]time.Time, error) {
	v, err := t.View(user)
	if err != nil {
		return nil, err
	}
	d, listed := t.DB.Dialect, sqldb.JSONList(ids...)
	const stored = ` WHERE f.deleted_at IS NULL AND NOT f.attached AND `
	videos, err := t.PlayableFiles(v, store.Selection{Where: stored + d.InList("f.work_id", "$2"), Args: []any{user, listed}, Index: d.IndexedBy("files_work")})
	if err != nil {
		return nil, err
	}
	memos := map[int32]details.Memo{}
	_, err = store.List(t, func(s store.Scanner) (work int32, err error) {
		var memo details.Memo
		err = s.Scan(&work, sqldb.AsJSON(&memo))
		memos[work] = memo
		return work, err
	}, `SELECT work_id, memo FROM work_details WHERE `+d.InList("work_id", "$1"), listed)
	if err != nil {
		return nil, err
	}
	files, err := store.List(t, func(s store.Scanner) (f nfoFile, err error) {
		f.ForChild = true // for a child, only the video decides
		err = s.Scan(&f.ID, &f.Owner, (*sqldb.NullID)(&f.Folder), &f.work, (*sqldb.NullID)(&f.of))
		return f, err
	}, `SELECT f.id, f.user_id, f.folder_id, f.work_id, f.companion_of FROM files f`+d.IndexedBy("files_work")+stored+d.InList("f.work_id", "$1")+`
		AND f.role = 'nfo'`, listed)
	dates := map[int32]time.Time{}
	for _, f := range files {
		if at, watched := memos[f.work].Watched(f.ID); watched && v.SeesFile(f.FileRef) {
			for _, id := range f.describes(videos[f.work]) {
				dates[id] = slices.MaxFunc([]time.Time{at, dates[id]}, time.Time.Compare)
			}
		}
	}
	return dates, err
}

// describes returns the file's own video with its other parts. A file such as movie.nfo describes all videos of a film.
func (f nfoFile) describes(videos []store.Playable) (ids []int32) {
	var own store.Playable
	if i := slices.IndexFunc(videos, func(v store.Playable) bool { return v.ID == f.of }); i >= 0 {
		own = videos[i]
	}
	for _, v := range videos {
		isFilm := v.Role == teleplay.RoleVersion || v.Role == teleplay.RolePart
		isOtherPart := own.Part > 0 && v.Part > 0 && v.Role == own.Role && v.Season == own.Season && v.Episode == own.Episode
		if v.Role != teleplay.RoleSong && (v.ID == f.of || isOtherPart || (f.of == 0 && isFilm)) {
			ids = append(ids, v.ID)
		}
	}
	return ids
}
