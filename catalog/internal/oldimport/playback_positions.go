package oldimport

import (
	"context"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func (i *importRun) readProgress(ctx context.Context) error {
	rows, err := i.old.rows(ctx, "watch_progress", "ORDER BY id")
	for _, r := range rows {
		file, _ := r.value("file_id").(int64) // a file_id that is not an integer gives 0, which is the id of no file; importFiles reports the row later
		i.progress[file] = append(i.progress[file], r)
	}
	return err
}

// importProgress imports a playback position of the old library. It returns false if it has stored
// nothing.
func (i *importRun) importProgress(t *store.Tx, r *oldRow, f teleplay.File) (bool, error) {
	p := teleplay.Progress{User: i.users[r.id("user_id")], Position: r.seconds("position"), Duration: r.seconds("duration"),
		Completed: r.boolean("completed"), Updated: r.time("updated_at", t.Now)}
	switch {
	case len(r.problems) > 0:
		i.skip(&i.result.Progress, r, strings.Join(r.problems, ", "))
		return false, nil
	case p.User != f.User:
		i.skip(&i.result.Progress, r, "its file belongs to another user")
		return false, nil
	}
	imported, err := importedID(t, "progress", int64(f.Message), time.Time{})
	if err != nil {
		return false, err
	}
	// A playback position is not imported if the file was deleted for good, or if this library
	// already has a position for the file, older or newer.
	canImport, err := t.Exists(`SELECT 1 FROM files f WHERE f.id = $1 AND f.user_id = $2
		AND NOT EXISTS (SELECT 1 FROM watch_progress p WHERE p.user_id = f.user_id AND p.file_id = f.id)`, f.ID, f.User)
	if err != nil {
		return false, err
	}
	if imported != 0 || !canImport {
		i.result.Progress.Known++
		return false, nil
	}
	if p.ID, err = t.NewID("watch_progress"); err != nil {
		return false, err
	}
	const insert = `INSERT INTO watch_progress (id, user_id, file_id, position, duration, completed, client_at, updated_at)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $7)`
	if _, err := t.Exec(insert, p.ID, f.User, f.ID, p.Position, p.Duration, p.Completed, sqldb.Time(p.Updated)); err != nil {
		return false, err
	}
	if err := t.Plays().Import(p.ID); err != nil {
		return false, err
	}
	i.result.Progress.Added++
	return true, noteImported(t, "progress", int64(f.Message), time.Time{}, f.ID)
}
