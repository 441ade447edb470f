package store

import (
	"context"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// EndedReads is for files that a person or a profile was allowed to open earlier. It returns those that may no longer be read,
// each with the reason. Unless folder is 0, a file must also be in or below this folder of the user.
//
// A replaced file is in the trash, but counts as being in its old place, so that it plays to its end.
// The reasons tell whether a file exists, so the ids must not come from a client.
func (d *DB) EndedReads(ctx context.Context, user, folder int32, ids []int32) (ended map[int32]teleplay.AccessEnd, err error) {
	err = d.Read(ctx, "check open files", WithView(user, func(t *Tx, v *View) error {
		files, err := List(t, func(s Scanner) (f readFile, err error) {
			err = s.Scan(&f.ID, &f.Owner, (*sqldb.NullID)(&f.Folder), &f.ForChild, (*sqldb.Time)(&f.deleted), &f.replaced)
			return f, err
		}, v.SelectRefs(`f.deleted_at`, `coalesce(f.replaced_at = f.deleted_at, false)`)+`WHERE `+d.Dialect.InList("f.id", "$1"), sqldb.JSONList(ids...))
		if err != nil {
			return err
		}
		ended = make(map[int32]teleplay.AccessEnd, len(ids))
		for _, id := range ids {
			ended[id] = teleplay.EndDeleted
		}
		for _, f := range files {
			if ended[f.ID], err = f.end(t, v, folder); err != nil {
				return err
			} else if ended[f.ID] == "" {
				delete(ended, f.ID)
			}
		}
		return nil
	}))
	return ended, err
}

// ReplacedFile returns a file that is in the trash because another one has taken its place. The caller must ask EndedReads
// whether the user may read it.
func (d *DB) ReplacedFile(ctx context.Context, user, id int32) (f teleplay.File, err error) {
	err = d.Read(ctx, "read replaced file", WithView(user, func(t *Tx, v *View) error {
		f, err = ScanFile(t.Row(v.SelectFile()+`WHERE f.id = $2 AND f.replaced_at = f.deleted_at`, user, id))
		p, _ := v.Shared(f.Folder)
		f.Share = p.Share
		return sqldb.MapNoRows(err, NoFile)
	}))
	return f, err
}

// readFile has what decides whether the reading of a file may continue.
type readFile struct {
	FileRef
	deleted  time.Time // zero = the file is not in the trash
	replaced bool
}

// end returns why the view's user may no longer read the file, or "".
func (f readFile) end(t *Tx, v *View, folder int32) (teleplay.AccessEnd, error) {
	forPerson := f.FileRef
	forPerson.ForChild = true
	switch {
	case f.deleted.Equal(PurgeAtOnce):
		return teleplay.EndDeleted, nil
	case !v.SeesFile(forPerson):
		return teleplay.EndNotShared, nil
	case !f.deleted.IsZero() && !f.replaced:
		return teleplay.EndTrashed, nil
	case !v.SeesFile(f.FileRef):
		return teleplay.EndNotForChild, nil
	case folder == 0:
		return "", nil
	}
	ancestors, err := t.Ancestors(v.Person, f.Folder)
	if err != nil || slices.Contains(ancestors, folder) {
		return "", err
	}
	return teleplay.EndNotShared, nil
}
