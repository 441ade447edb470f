package workstore

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// Details is the part of the catalog that has the texts, ages and pictures of works.
type Details struct{ DB *store.DB }

// Changed is DB.Changed.
func (d Details) Changed() <-chan struct{} { return d.DB.Changed() }

// Next returns the newest work that has changed. If there is none, it returns a work whose details.Result.Again has
// passed, unless onlyChanged is true. If no work is due, wait is the time until one will be; 0 = never.
func (d Details) Next(ctx context.Context, onlyChanged bool) (task details.Task, wait time.Duration, err error) {
	err = d.DB.Read(ctx, "look for works that need details", func(t *store.Tx) error {
		task, wait = details.Task{}, 0
		var id int32
		err := t.Row(`SELECT id FROM works WHERE details_due > 0 ORDER BY added_at DESC LIMIT 1`).Scan(&id)
		if errors.Is(err, sql.ErrNoRows) && !onlyChanged {
			var due time.Time
			err = t.Row(`SELECT work_id, due_at FROM work_details WHERE due_at IS NOT NULL ORDER BY due_at LIMIT 1`).Scan(&id, (*sqldb.Time)(&due))
			if wait = max(0, due.Sub(t.Now)); wait > 0 {
				return err
			}
		}
		if err == nil {
			task, err = detailsTask(t, id)
		} else if errors.Is(err, sql.ErrNoRows) {
			err = nil
		}
		return err
	})
	return task, wait, err
}

func detailsTask(t *store.Tx, id int32) (details.Task, error) {
	settings, err := lookupSettings(t)
	task := details.Task{Work: id, Country: settings.Country, Origins: map[string]string{}}
	if err != nil {
		return task, err
	}
	n := &task.Name
	if err := t.Row(`SELECT w.user_id, w.details_due, w.kind, w.name_key, w.name, w.name_year, w.name_ids, w.is_release, w.artist, d.memo,
		w.chosen_poster IS NOT NULL, EXISTS (SELECT 1 FROM files f WHERE f.work_id = w.id AND f.correction LIKE '%"match":"' || w.chosen_match || '"%')
		FROM works w LEFT JOIN work_details d ON d.work_id = w.id WHERE w.id = $1`, id).Scan(&task.Owner, &task.Changes,
		&n.Kind, &n.Key, &n.Title, &n.Year, sqldb.AsJSON(&n.IDs), &n.Release, &n.Artist, sqldb.AsJSON(&task.Memo),
		&task.HasPoster, &task.NamedLast); err != nil {
		return task, err
	}
	if task.Files, err = taskFiles(t, task.Owner, id); err != nil {
		return task, err
	}
	task.Named = !slices.ContainsFunc(task.Files, func(f details.File) bool { return f.Place.Work.Kind != "" })
	_, err = store.List(t, func(s store.Scanner) (name string, err error) {
		var origin string
		err = s.Scan(&name, &origin)
		task.Origins[name] = origin
		return name, err
	}, `SELECT name, origin FROM work_pictures WHERE work_id = $1`, id)
	return task, err
}

// taskFiles returns the files of a work that are outside the trash, in its order.
func taskFiles(t *store.Tx, owner, work int32) ([]details.File, error) {
	const ofWork = `WHERE f.work_id = $1 AND f.deleted_at IS NULL ORDER BY f.work_order, f.name_sort, f.id`
	stored, err := store.List(t, store.FileScan(), store.SelectFileAsOwner+ofWork, work)
	if err != nil {
		return nil, err
	}
	var readsAs []string
	files, err := store.List(t, func(s store.Scanner) (f details.File, err error) {
		var name string
		p := &f.Place
		err = s.Scan(&p.File, sqldb.AsJSON(&p.Work), &p.Role, (*sqldb.NullID)(&p.Of), &p.Label,
			&p.Season, &p.Episode, &p.LastEpisode, &p.Part, &p.Order, &f.Member, &f.AgeChosen, &f.WasAttached, &name, sqldb.AsJSON(&f.Posted))
		readsAs = append(readsAs, name)
		return f, err
	}, `SELECT f.id, f.work_name, f.role, CASE WHEN f.`+store.IsCompanionRole+` THEN f.companion_of END,
		CASE WHEN `+store.IsStrayArtwork+` THEN 'other' ELSE f.label END, f.season, f.episode_number, f.last_episode, f.part, f.work_order,
		coalesce(nullif(f.source_chat, u.telegram_id), 0), f.age_basis = 'person', f.was_attached, f.reads_as,
		(SELECT details FROM post_details WHERE file_id = f.id)
		FROM files f JOIN users u ON u.id = f.user_id `+ofWork, work)
	if err != nil {
		return nil, err
	}
	consent, err := lookupConsent(t, owner)
	if err != nil {
		return nil, err
	}
	finder := store.NewUnitFinder(t)
	for i := range files {
		f := &files[i]
		f.File = stored[i]
		chain, err := finder.Chain(store.FolderRef{Owner: owner, ID: f.Folder})
		if errors.Is(err, sql.ErrNoRows) { // a damaged folder must not stop the details of all works
			f.Unit = f.Folder
			continue
		} else if err != nil {
			return nil, err
		}
		path := store.PathOfChain(chain)
		depth := works.OwnDepth(path)
		f.Unit = chain[depth].ID
		f.Guessed = works.GuessesYear(path[max(0, depth-1):], cmp.Or(readsAs[i], f.Name), f.Place.Work)
		f.MayLookUp = consent.Releases && f.Place.Work.Release
		for level, d := range chain {
			f.MayLookUp = f.MayLookUp || slices.Contains(consent.Folders, d.ID)
			if level > 0 && level < depth {
				f.Above = append(f.Above, d.ID)
			}
		}
	}
	return files, nil
}

// Picture returns a picture of a work that the user sees. For the picture of an episode, the user must see its file.
// A picture from a file has the age of that file.
func (d Details) Picture(ctx context.Context, user, work int32, name string) (picture teleplay.Thumb, err error) {
	err = d.DB.Read(ctx, "read a picture of a work", store.WithView(user, func(t *store.Tx, v *store.View) error {
		sees, err := v.SeesWork(t, work)
		if file, notOfFile := strconv.ParseInt(strings.TrimPrefix(name, "file"), 10, 32); sees && err == nil && notOfFile == nil {
			var files []teleplay.File
			files, err = t.VisibleFiles(user, []int32{int32(file)})
			sees = len(files) > 0
		}
		if err != nil {
			return err
		}
		private, err := v.PrivateDetails(t, work)
		if err != nil {
			return err
		}
		err = sql.ErrNoRows
		if sees && !private[work] {
			err = t.Row(`SELECT etag, bytes FROM work_pictures p WHERE work_id = $1 AND name = $2 AND NOT EXISTS (
				SELECT 1 FROM files f WHERE f.id = CAST(CASE WHEN p.origin LIKE 'file:%' THEN substr(p.origin, 6) END AS INTEGER)
				AND `+v.Forbids()+`)`, work, name).Scan(&picture.ETag, &picture.Bytes)
		}
		return sqldb.MapNoRows(err, "There is no such picture.")
	}))
	return picture, err
}

// announceDetails tells apps, the search index and caches that the details of a work have changed.
func announceDetails(t *store.Tx, owner, work int32) error {
	files, err := store.List(t, store.ScanID, `SELECT f.id FROM files f
		WHERE f.work_id = $1 AND f.deleted_at IS NULL AND `+store.IsPlayable+` ORDER BY 1`, work)
	if err != nil {
		return err
	}
	if err := t.Announce(owner, "file", "changed", files...); err != nil {
		return err
	}
	return t.RaiseWorksRevision(owner)
}
