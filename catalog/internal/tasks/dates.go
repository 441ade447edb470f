package tasks

import (
	"context"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/ingest/photodate"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxSameStem is how many files whose names differ only in the extension can get a date from one source.
const maxSameStem = 20

// Dates stores when videos were recorded, and the dates in sidecars. Files in one folder pass their dates on to each other,
// in whichever order they arrive. A file keeps such a date when its source is moved or deleted.
type Dates struct{ DB *store.DB }

// State returns what decides whether a file is read for its date.
func (d Dates) State(ctx context.Context, file int32) (photodate.State, error) {
	if s, err := d.storedState(ctx, file); err != nil || s.Done || !s.HomeVideo {
		return s, err
	}
	d.DB.CatchUp(ctx) // the video may just have got the length of a film
	return d.storedState(ctx, file)
}

func (d Dates) storedState(ctx context.Context, file int32) (s photodate.State, err error) {
	err = d.DB.Read(ctx, "check whether a file needs a date", func(t *store.Tx) error {
		const task = `SELECT 1 FROM ingest_tasks WHERE file_id = $1 AND job = `
		return sqldb.MapNoRows(t.Row(`SELECT EXISTS (`+task+`$2 AND version > 0 AND coalesce(result, '') <> $3 AND (taken_at IS NOT NULL OR result = $5)),
			role = 'clip' AND NOT EXISTS (`+task+`$4 AND due_at IS NOT NULL) FROM files WHERE id = $1`,
			file, store.ClipDateJob, photodate.Skipped, factsJob, photodate.Examined).Scan(&s.Done, &s.HomeVideo), store.NoFile)
	})
	return s, err
}

// Set stores what was found in a video or a sidecar. A video without a date gets it from a file beside it.
func (d Dates) Set(ctx context.Context, file int32, found photodate.Found) error {
	return d.DB.Write(ctx, "store the date of a file", func(t *store.Tx) error {
		if err := setDate(t, file, found.Taken); err != nil {
			return err
		}
		return passDates(t, file, found.Photo)
	})
}

func setDate(t *store.Tx, file int32, taken time.Time) error {
	if taken.IsZero() {
		return nil
	}
	var owner int32
	if err := t.Row(`UPDATE files SET taken_at = $2 WHERE id = $1 RETURNING user_id`, file, sqldb.Time(taken)).Scan(&owner); err != nil {
		return sqldb.MapNoRows(err, store.NoFile)
	}
	return t.Announce(owner, "file", "changed", file)
}

const selectDated = `SELECT id, user_id, folder_id, file_name, taken_at FROM files`

func scanDated(s store.Scanner) (f teleplay.File, err error) {
	err = s.Scan(&f.ID, &f.User, (*sqldb.NullID)(&f.Folder), &f.Name, (*sqldb.Time)(&f.Taken))
	return f, err
}

// filesBeside returns the files in the folder of f that meet a condition, whose parameters begin with $3.
func filesBeside(t *store.Tx, f teleplay.File, condition string, args ...any) ([]teleplay.File, error) {
	return store.List(t, scanDated, selectDated+t.DB.Dialect.IndexedBy("files_name")+`
		WHERE user_id = $1 AND coalesce(folder_id, 0) = $2 AND deleted_at IS NULL AND `+condition, append([]any{f.User, f.Folder}, args...)...)
}

// passDates renews the date of a file, and of the files that may get theirs from it. photo is photodate.Found.Photo.
func passDates(t *store.Tx, file int32, photo string) error {
	f, err := scanDated(t.Row(selectDated+` WHERE id = $1`, file))
	if err != nil {
		return sqldb.MapNoRows(err, store.NoFile)
	}
	if err := passTimeZone(t, f); err != nil {
		return err
	}
	for _, stem := range photodate.Targets(f.Name, photo) {
		key := slices.Clip(store.SortKey(stem)) // in the key of a name, a zero follows
		// Photos come first, because they are sources for videos.
		targets, err := filesBeside(t, f, `name_sort > $3 AND name_sort < $4 AND file_type IN ('image', 'video') ORDER BY file_type LIMIT $5`,
			append(key, 0), append(key, 1), maxSameStem)
		for _, target := range targets {
			if err == nil {
				err = takeDate(t, target)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// takeDate gives a file the date of its best source. A name that several files have is no source.
func takeDate(t *store.Tx, f teleplay.File) error {
	names := slices.DeleteFunc(photodate.Sources(f.Name), func(name string) bool { return !f.Taken.IsZero() && !photodate.Corrects(name) })
	keys := slicesx.Map(names, func(name string) any { return store.FileSortKey(name) })
	found, err := filesBeside(t, f, `taken_at IS NOT NULL AND name_sort IN (`+sqldb.Placeholders(3, len(keys))+`)`, keys...)
	for _, name := range names {
		sources := slices.DeleteFunc(slices.Clone(found), func(s teleplay.File) bool { return store.NameKey(s.Name) != store.NameKey(name) })
		if len(sources) == 1 {
			return setDate(t, f.ID, sources[0].Taken)
		}
	}
	return err
}

// passTimeZone gives the videos around f that are named in UTC the time zone of the nearest photo, if that is at most a day away.
func passTimeZone(t *store.Tx, f teleplay.File) error {
	const maxFiles = 2000
	day := photodate.UTCInName(f.Name)
	if day.IsZero() {
		return nil
	}
	within := func(days int, kind teleplay.FileKind) ([]teleplay.File, error) {
		from, to := photodate.UTCNamePrefix(day.AddDate(0, 0, -days)), photodate.UTCNamePrefix(day.AddDate(0, 0, days+1))
		return filesBeside(t, f, `name_sort > $3 AND name_sort < $4 AND file_type = $5 AND taken_at IS NOT NULL ORDER BY name_sort LIMIT $6`,
			store.SortKey(from), store.SortKey(to), kind, maxFiles)
	}
	videos, err := within(1, teleplay.Video)
	if err != nil || len(videos) == 0 {
		return err
	}
	photos, err := within(2, teleplay.Image)
	var zones photodate.Zones
	for _, p := range photos {
		zones.Add(p.Name, p.Taken)
	}
	for _, v := range videos {
		if local := zones.LocalTime(v.Name, v.Taken); err == nil && !local.Equal(v.Taken) {
			err = setDate(t, v.ID, local)
		}
	}
	return err
}
