package workstore

import (
	"context"
	"errors"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// isFilmOrEpisode is an SQL condition for the file f.
const isFilmOrEpisode = `f.file_type = 'video' AND f.deleted_at IS NULL AND ` + store.IsPlayable

// SetAge sets the minimum age of a work of the user, and of the files that it has now; nil = their present ratings
// count again. Nothing else lowers an age.
func (d Details) SetAge(ctx context.Context, user, work int32, age *int) error {
	return d.DB.Write(ctx, "set the minimum age of a work", func(t *store.Tx) error { return setAge(t, user, work, age) })
}

// SetAges does what SetAge does for some works, and for those of the films and episodes among some files. It leaves out
// those with a higher age, and returns the ids of the others. If one of them fails, none is changed.
func (d Details) SetAges(ctx context.Context, user int32, ids, files []int32, age int) (all []int32, err error) {
	err = d.DB.Write(ctx, "set the minimum age of several works", func(t *store.Tx) error {
		if err := t.CatchUp(); err != nil {
			return err
		}
		v, err := t.View(user)
		if err != nil {
			return err
		}
		seen, err := v.SeenOf(t, files)
		if err != nil {
			return err
		}
		ofFiles, err := store.List(t, store.ScanID, `SELECT f.work_id FROM files f WHERE `+t.DB.Dialect.InList("f.id", "$1")+`
			AND `+store.WithoutIndex(isFilmOrEpisode), sqldb.JSONList(seen...))
		if err != nil {
			return err
		}
		all = store.Union(ids, ofFiles)
		higher, err := store.List(t, store.ScanID, `SELECT id FROM works WHERE user_id + 0 = $1 AND min_age > $2 AND `+t.DB.Dialect.InList("id", "$3"),
			user, age, sqldb.JSONList(all...))
		all = store.Without(all, store.Union(higher))
		for i := 0; i < len(all) && err == nil; i++ {
			t.ResetTimeout()
			err = setAge(t, user, all[i], &age)
		}
		return err
	})
	return all, err
}

func setAge(t *store.Tx, user, work int32, age *int) error {
	if err := requireOwnWork(t, user, work); err != nil {
		return err
	}
	const update = `UPDATE works SET age_chosen = $2, min_age = coalesce($3, rating_age), details_due = details_due + 1 WHERE id = $1`
	if _, err := t.Exec(update, work, age != nil, age); err != nil {
		return err
	}
	if err := t.AgesOf(user).Choose(work, age != nil); err != nil {
		return err
	}
	if err := t.NoteUrgent(); err != nil { // a restore must not lower the age again
		return err
	}
	return announceDetails(t, user, work)
}

// Unrated counts the films and series without an age that a child would see in and below some folders of the user. It
// ignores folders that the user does not see.
func (d Details) Unrated(ctx context.Context, user int32, folders []int32) (n works.Unrated, err error) {
	d.DB.CatchUp(ctx)
	err = d.DB.Read(ctx, "count the works without an age", func(t *store.Tx) error {
		v, err := t.PersonView(user)
		if err != nil {
			return err
		}
		var below []int32
		for _, id := range store.Union(folders) {
			place, err := t.Place(v, id)
			if errors.Is(err, teleplay.ErrNotFound) {
				continue
			} else if err != nil {
				return err
			}
			tr, err := v.Tree(t, place.Owner)
			if err != nil {
				return err
			}
			below = append(below, tr.Subtree(id)...)
		}
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		in := t.DB.Dialect.InList
		return t.Row(`SELECT count(*) FILTER (WHERE kind = 'film'), count(*) FILTER (WHERE kind = 'series') FROM works WHERE id IN (
			SELECT f.work_id FROM files f WHERE `+in("f.user_id", "$1")+` AND `+in("f.folder_id", "$2")+`
			AND `+store.WithoutIndex(isFilmOrEpisode+` AND f.min_age IS NULL AND NOT f.unapproved`)+`)`,
			sqldb.JSONList(v.Owners()...), sqldb.JSONList(store.Union(below)...)).Scan(&n.Films, &n.Series)
	})
	return n, err
}
