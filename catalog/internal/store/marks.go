package store

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/entries"
	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Entries returns the table that holds the entries of everybody's lists.
func (t *Tx) Entries() entries.Table {
	return entries.Table{Tx: t, Dialect: t.DB.Dialect, Playable: IsPlayable + ` AND f.deleted_at IS NULL`}
}

// MarkFiles sets the user's own marks on files. It ignores ids of files that the user does not see.
func (d *DB) MarkFiles(ctx context.Context, user int32, ids []int32, m teleplay.Marks) error {
	return d.Write(ctx, "mark files", func(t *Tx) error {
		files, err := t.groupedFiles(user, ids...)
		if err == nil && m.Favorite != nil {
			err = t.setFavorite(user, files, *m.Favorite)
		}
		switch {
		case err != nil || m.Watched == nil:
			return err
		case *m.Watched:
			var played []int32
			if err := t.Plays().Change(user, withVersions(files...), func(h *progress.History, ids []int32) {
				h.MarkWatched(ids, t.Now)
				played = slices.DeleteFunc(ids, h.IsClip)
			}); err != nil {
				return err
			}
			return t.Entries().Played(user, played...)
		}
		return t.Plays().Change(user, withVersions(files...), (*progress.History).Forget)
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
		statement = `INSERT INTO favorites (user_id, file_id, position) SELECT $1, id, ` + entries.LastFavorite + ` + row_number() OVER (ORDER BY name_sort, id)
			FROM files WHERE ` + t.DB.Dialect.InList("id", "$2")
	} else if err := t.Entries().Unmarked(user, withVersions(files...).Files); err != nil {
		return err
	}
	if _, err := t.Exec(statement, user, sqldb.JSONList(ids...)); err != nil {
		return err
	}
	return t.AddOwnEvents(user, "file", "changed", ids...)
}
