package store

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// MarkFiles sets the user's own marks on files. It ignores ids of files that the user does not see.
func (d *DB) MarkFiles(ctx context.Context, user int32, ids []int32, m teleplay.Marks) error {
	return d.Write(ctx, "mark files", func(t *Tx) error {
		files, err := t.VisibleFiles(user, ids)
		if err == nil && m.Favorite != nil {
			err = t.setFavorite(user, files, *m.Favorite)
		}
		switch {
		case err != nil || m.Watched == nil:
			return err
		case *m.Watched:
			return t.setWatched(user, files)
		}
		return t.forgetProgress(user, files)
	})
}

// idsWhere returns the ids of the files for which keep returns true.
func idsWhere(files []teleplay.File, keep func(teleplay.File) bool) (ids []int32) {
	for _, f := range files {
		if keep(f) {
			ids = append(ids, f.ID)
		}
	}
	return ids
}

func (t *Tx) setFavorite(user int32, files []teleplay.File, favorite bool) error {
	ids := idsWhere(files, func(f teleplay.File) bool { return f.Favorite != favorite })
	statement := `DELETE FROM favorites WHERE user_id = $1 AND ` + t.DB.Dialect.InList("file_id", "$2")
	if favorite {
		statement = `INSERT INTO favorites (user_id, file_id) SELECT $1, id FROM files WHERE ` + t.DB.Dialect.InList("id", "$2")
	}
	if _, err := t.Exec(statement, user, sqldb.JSONList(ids...)); err != nil {
		return err
	}
	return t.AddOwnEvents(user, "file", "changed", ids...)
}

// setWatched marks files as watched to the end. They count as watched in their order, a millisecond
// apart, so that the episode after the last one comes next.
func (t *Tx) setWatched(user int32, files []teleplay.File) error {
	files = slices.DeleteFunc(slices.Clone(files), func(f teleplay.File) bool { return progressOf(user, f).Completed })
	at := t.Now.Add(-time.Duration(len(files)) * time.Millisecond)
	var ids []int32
	for batch := range slices.Chunk(files, 500) {
		fresh, err := t.newIDs("watch_progress", len(batch))
		if err != nil {
			return err
		}
		var rows []string
		var args []any
		for i, f := range batch {
			length := cmp.Or(progressOf(user, f).Duration, f.Duration)
			at, ids = at.Add(time.Millisecond), append(ids, f.ID)
			rows = append(rows, "("+sqldb.Placeholders(len(args)+1, 8)+")")
			args = append(args, fresh[i], user, f.ID, length, length, true, sqldb.Time(t.Now), sqldb.Time(at))
		}
		if _, err := t.Exec(insertProgress+strings.Join(rows, ", ")+orUpdateProgress, args...); err != nil {
			return err
		}
	}
	return t.AddOwnEvents(user, "progress", "changed", ids...)
}
