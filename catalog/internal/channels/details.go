package channels

import (
	"maps"
	"reflect"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// describedFile is a file with what its post has said so far.
type describedFile struct {
	teleplay.File
	details works.PostDetails
}

// storeDetails stores what posts say about their works, and hides their files from children at once.
func (w *writer) storeDetails(posts []attach.Post) error {
	said := map[int32]works.PostDetails{}
	for _, p := range posts {
		if number := w.rows[p.Message].number.Int32; number != 0 && p.File != nil {
			said[number] = p.Details
		}
	}
	files, err := store.List(w.t, func(s store.Scanner) (f describedFile, err error) {
		err = s.Scan(&f.ID, &f.User, (*sqldb.NullID)(&f.Folder), &f.Message, sqldb.AsJSON(&f.details))
		return f, err
	}, `SELECT f.id, f.user_id, f.folder_id, f.channel_message_id, (SELECT details FROM post_details WHERE file_id = f.id) FROM files f
		WHERE `+w.t.DB.Dialect.InList("f.channel_message_id", "$1"), sqldb.JSONList(slices.Sorted(maps.Keys(said))...))
	if err != nil {
		return err
	}
	rated := map[int32][]int32{} // by their owners
	for _, f := range files {
		d := said[f.Message]
		if err := w.describe(f, d); err != nil {
			return err
		}
		if len(d.AgeRatings) > 0 {
			rated[f.User] = append(rated[f.User], f.ID)
		}
	}
	for _, owner := range slices.Sorted(maps.Keys(rated)) {
		raised, err := w.t.AgesOf(owner).Posted(rated[owner])
		if err != nil {
			return err
		}
		w.changed = store.Union(w.changed, store.Without(raised, store.Union(w.added)))
	}
	return nil
}

func (w *writer) describe(f describedFile, d works.PostDetails) error {
	if reflect.DeepEqual(d, f.details) {
		return nil
	}
	if reaches, err := w.reaches(f.File); err != nil || !reaches {
		return err
	}
	if _, err := w.t.Exec(`INSERT INTO post_details (file_id, details, min_age) VALUES ($1, $2, $3)
		ON CONFLICT (file_id) DO UPDATE SET details = $2, min_age = $3`, f.ID, sqldb.AsJSON(&d), details.PostedAge(d)); err != nil {
		return err
	}
	w.t.ResetTimeout()
	_, err := w.t.Exec(`UPDATE works SET details_due = details_due + 1 WHERE id = (SELECT work_id FROM files WHERE id = $1)`, f.ID)
	return err
}
