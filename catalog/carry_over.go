package catalog

import (
	"context"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/backups"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/posts"
)

// CarryOver gives a restored library what another catalog with the same first channel knows about last copies and people, and returns
// the number of added files. Both must come from Copy. made is the time of the restored backup. back is OtherCatalog.Back.
func (d *DB) CarryOver(ctx context.Context, other *DB, made time.Time, back map[posts.Key]bool) (added int, err error) {
	requests, err := other.JoinRequests(ctx)
	if err == nil {
		err = d.CarryPeople(ctx, requests)
	}
	if err == nil {
		err = d.Keeps.CarryNotes(ctx, other.Keeps)
	}
	if err != nil {
		return 0, err
	}
	from := backups.OtherCatalog{DB: other.DB, Back: back}
	if from.Kept, err = other.keptFiles(ctx); err != nil {
		return 0, err
	}
	if added, err = d.CarryFiles(ctx, from, made); err != nil || len(from.Kept) == 0 {
		return added, err
	}
	kept, err := d.keptFiles(ctx)
	if err != nil {
		return added, err
	}
	return added, d.CarryKeeps(ctx, from, kept)
}

// keptFiles returns the ids of the files of all active keeps.
func (d *DB) keptFiles(ctx context.Context) (map[int32]bool, error) {
	// A copy does not say which files are the episodes of a series, or the parts of a film.
	needsWorks, err := store.Exists(ctx, d.DB, "look for keeps that need works", `SELECT 1 FROM keeps WHERE series <> '' OR file_id IS NOT NULL LIMIT 1`)
	if err == nil && needsWorks {
		err = d.Regroup(ctx)
	}
	if err != nil {
		return nil, err
	}
	files, err := d.Keeps.Files(ctx)
	if err != nil {
		return nil, err
	}
	gone, _, err := d.Keeps.Gone(ctx)
	kept := map[int32]bool{}
	for _, f := range slices.Concat(files, gone) {
		kept[f.ID] = true
	}
	return kept, err
}
