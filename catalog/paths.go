package catalog

import (
	"context"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/apps/paths"
)

// Paths is the part of the catalog that shows what a user sees as a file system. A path is a list of the names
// that package paths gives. Its files have only what a file system needs: no marks, works, pictures or tags.
type Paths struct{ db *DB }

// Paths returns that part of the catalog.
func (d *DB) Paths() Paths { return Paths{d} }

type pathKey struct {
	user int32
	path string
}

// Find returns the file or folder at a path. It must be fast, because each request for a part of a film calls it.
// Callers must not change the result.
func (p Paths) Find(ctx context.Context, user int32, path []string) (paths.Entry, error) {
	key := pathKey{user, strings.Join(path, "/")}
	if len(path) > 0 && (path[0] == "" || strings.Count(key.path, "/") >= len(path)) { // the key would be that of another path
		return paths.Entry{}, paths.ErrNotFound
	}
	return p.db.recent.paths.read(ctx, p.db, "find a path", key, func(t *tx) (paths.Entry, error) {
		e, _, err := t.followPath(user, path)
		return e, err
	})
}

// List returns the entry at a path and, if it is a folder, all entries in it.
func (p Paths) List(ctx context.Context, user int32, path []string) (entries []paths.Entry, err error) {
	err = p.db.read(ctx, "list a path", func(t *tx) error {
		e, in, err := t.followPath(user, path)
		entries = []paths.Entry{e}
		if err != nil || e.Folder == nil {
			return err
		}
		if err := t.raiseTimeout(); err != nil {
			return err
		}
		inside, err := paths.List(in)
		entries = append(entries, inside...)
		return err
	})
	if err != nil {
		return nil, err
	}
	return entries, nil
}

// followPath returns the entry at a path, and a reader for the last folder of the path.
func (t *tx) followPath(user int32, path []string) (e paths.Entry, in folderReader, err error) {
	v, err := t.view(user)
	if err != nil {
		return e, in, err
	}
	e, in = paths.Entry{Folder: &teleplay.Folder{User: v.person}}, folderReader{t, v, folderRef{v.person, 0}}
	for i, name := range path {
		if e, err = paths.Find(in, name, i < len(path)-1); err != nil {
			return paths.Entry{}, in, err
		}
		if e.Folder != nil {
			in.folder = folderRef{e.Folder.User, e.Folder.ID}
		}
	}
	return e, in, nil
}

// folderReader is the paths.Reader for a folder that the user sees.
type folderReader struct {
	t      *tx
	view   *view
	folder folderRef
}

func (r folderReader) Folders(q paths.Query) ([]teleplay.Folder, error) {
	inside, err := r.view.subfolders(r.t, r.folder.owner, r.folder.id)
	if err != nil {
		return nil, err
	}
	s, order := selection{where: inside.where(), args: []any{r.folder.owner, r.folder.id}}, ""
	switch {
	case q.ID != 0:
		s = s.and(`id = $%d`, q.ID)
	case q.Name != "":
		s = s.and(`name_key = $%d`, nameKey(q.Name))
	default:
		order = ` ORDER BY name_sort, id`
	}
	return list(r.t, func(s scanner) (teleplay.Folder, error) {
		f, err := scanFolder(s)
		f.Shared = f.User != r.view.person
		return f, err
	}, selectFolder+s.where+order, s.args...)
}

func (r folderReader) Files(q paths.Query) ([]teleplay.File, error) {
	s := r.t.filesIn(r.view.user, r.view.part(r.folder.owner, r.folder.id), q.ID != 0)
	if q.ID != 0 {
		s = s.and(`f.id = $%d`, q.ID)
		return list(r.t, scanPathFile, selectPathFile+s.where, s.args...)
	}
	if q.Name != "" {
		var keys []any // the forms of an accent can have different keys
		for _, name := range slices.Compact([]string{norm.NFC.String(q.Name), q.Name, norm.NFD.String(q.Name)}) {
			keys = append(keys, fileSortKey(name))
		}
		s = s.and(`f.name_sort IN ($%d`+strings.Repeat(`, $%d`, len(keys)-1)+`)`, keys...)
	}
	d := r.t.db.dialect
	files, err := list(r.t, scanPathFile, selectPathFile+d.indexedBy("files_name")+s.where+` ORDER BY f.name_sort, f.id`, s.args...)
	if err != nil || len(files) == 0 || r.view.child != nil { // the trash has no ratings, so it must not show through for a child
		return files, err
	}
	inTrash := strings.Replace(s.where, `f.deleted_at IS NULL`, `f.deleted_at IS NOT NULL`, 1)
	trashed, err := list(r.t, scanPathFile, selectPathFile+d.indexedBy("files_trash_name")+inTrash, s.args...)
	return append(files, trashed...), err
}

const selectPathFile = `SELECT f.id, f.user_id, f.folder_id, f.channel_message_id, f.file_size, f.message_date, ` + selectSegments + `,
	f.file_name, f.mime_type, f.file_type, f.created_at, f.updated_at, f.deleted_at FROM files f `

func scanPathFile(s scanner) (f teleplay.File, err error) {
	err = s.Scan(&f.ID, &f.User, (*nullID)(&f.Folder), &f.Message, &f.Size, (*dbTime)(&f.Date), (*segmentList)(&f.Segments),
		&f.Name, &f.MIME, &f.Kind, (*dbTime)(&f.Created), (*dbTime)(&f.Updated), (*dbTime)(&f.Deleted))
	return f, err
}
