package store

import (
	"github.com/teleplay/teleplay/catalog/internal/entries"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// A row of film_choices follows its file from work to work. Once the file is deleted, it stays with the work. If that is
// deleted too, it waits for a work with the same name.

const nameOfWork = `w.user_id || ' ' || w.kind || ' ' || w.name_year || ' ' || substr(w.name_key, 1, 100)`

// keepNamesForFilmChoices is called before works are deleted.
func (t *Tx) keepNamesForFilmChoices(works []int32) (err error) {
	if len(works) > 0 {
		_, err = t.Exec(`UPDATE film_choices SET former = (SELECT `+nameOfWork+` FROM works w WHERE w.id = film_choices.work_id)
			WHERE `+t.DB.Dialect.InList("work_id", "$1"), sqldb.JSONList(works...))
	}
	return err
}

// followFilmChoices is called after these files and works were grouped.
func (t *Tx) followFilmChoices(files, works []int32) error {
	if has, err := t.Exists(`SELECT 1 FROM film_choices LIMIT 1`); err != nil || !has {
		return err
	}
	in := t.DB.Dialect.InList
	if _, err := t.Exec(`UPDATE film_choices AS c SET work_id = f.work_id, item = coalesce(`+entries.ItemOf("f")+`, ''), former = NULL
		FROM files f WHERE `+in("c.file_id", "$1")+` AND f.id = c.file_id AND `+WithoutIndex(`f.deleted_at IS NULL`), sqldb.JSONList(files...)); err != nil {
		return err
	}
	_, err := t.Exec(`UPDATE film_choices AS c SET work_id = w.id, former = NULL FROM works w
		WHERE `+in("w.id", "$1")+` AND c.former = `+nameOfWork, sqldb.JSONList(works...))
	return err
}
