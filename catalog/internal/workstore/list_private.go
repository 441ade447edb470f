package workstore

import (
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/fulltext"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// privateWorks does what View.PrivateDetails does, for all works that the user sees. Only a work of somebody else to which
// the user has added a file can be private.
func (r workReader) privateWorks() (map[int32]bool, error) {
	if len(r.view.Trees) == 0 {
		return nil, nil
	}
	// With "=", PostgreSQL reads all files if most of them come from one chat. It expects a range to be small.
	const chat = `(SELECT telegram_id FROM users WHERE id = $1)`
	ids, err := store.List(r.t, store.ScanID, `SELECT DISTINCT work_id + 0 FROM files
		WHERE source_chat BETWEEN `+chat+` AND `+chat+` AND user_id + 0 <> $1 AND work_id + 0 > 0`, r.view.Person)
	if err != nil {
		return nil, err
	}
	return r.view.PrivateDetails(r.t, ids...)
}

// hidePrivateDetails puts a bare copy in the place of each private one among some works of an owner.
// So no filter, order or search depends on details that the user must not get.
func (r workReader) hidePrivateDetails(owner int32, all map[int32]*indexedWork) error {
	if owner == r.view.Person || len(all) == 0 {
		return nil
	}
	private, err := r.privateWorks()
	maps.DeleteFunc(private, func(id int32, isPrivate bool) bool { return !isPrivate || all[id] == nil })
	if err != nil || len(private) == 0 {
		return err
	}
	ids, names := slices.Sorted(maps.Keys(private)), map[int32]string{}
	if _, err := store.List(r.t, func(s store.Scanner) (id int32, err error) {
		var name string
		err = s.Scan(&id, &name)
		names[id] = name
		return id, err
	}, `SELECT id, name FROM works WHERE `+r.t.DB.Dialect.InList("id", "$1"), sqldb.JSONList(ids...)); err != nil {
		return err
	}
	files, err := r.filesOf(ids...)
	for _, id := range ids {
		all[id] = all[id].bare(names[id], files[id])
	}
	return err
}

// bare returns a copy without details, and with the date of the seen files. name is the title in the names of the files.
func (w *indexedWork) bare(name string, seen []store.Playable) *indexedWork {
	b := *w
	b.rating, b.genres, b.names, b.text = 0, nil, "", fulltext.Texts(w.title, name, w.artist)
	b.collection, b.ageRating = "", ""
	for i, f := range seen {
		if i == 0 || f.Added.After(b.added) {
			b.added = f.Added
		}
	}
	return &b
}
