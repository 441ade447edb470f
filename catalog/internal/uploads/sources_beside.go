package uploads

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxNumberTries limits the search for a free name. A very long name loses its number when it is cut.
const maxNumberTries = 100

// hasUploadedName reports whether a file has the name that an upload from a source has given it.
func hasUploadedName(name, source string) bool {
	return sources.NumberOf(store.NameKey(name), store.NameKey(storedName(source))) > 0
}

// nameBeside returns the name for a file that does not take the place of the older one from its source.
func (s *sourcedUpload) nameBeside(f teleplay.File) (string, error) {
	if !s.file.Replaceable() || !sources.TakesNumber(s.file.fullSource(), s.file.Role) {
		return f.Name, nil
	}
	old, err := s.OwnFile(s.upload.User, s.file.Candidate.File)
	if err != nil {
		return "", err
	}
	first := sources.NumberOf(old.Name, f.Name) + 1
	if old.Folder != f.Folder {
		first = 1
	}
	for n := first; n < first+maxNumberTries; n++ {
		name := store.SanitizeName(sources.Numbered(f.Name, n))
		if taken, err := s.FilesNamed(store.FolderRef{Owner: f.User, ID: f.Folder}, name); err != nil || len(taken) == 0 {
			return name, err
		}
	}
	return f.Name, nil
}

// relative is a file in the folder of its source, whose name has the base of an uploaded file.
type relative struct {
	id       int32
	plain    string // its name without a number
	number   int
	dir      string // on the client
	modified int64
	isNew    bool // it has arrived within uploadLife
}

// fitSidecars gives the new sidecars with the base of a name the numbers of their photos or videos. They arrive in any order.
// A sidecar belongs to the original from its own directory whose date is the nearest.
func (s *sourcedUpload) fitSidecars(added teleplay.File) error {
	all, err := s.relatives(added.Folder, sources.Base(s.file.storedName()))
	for _, sidecar := range all {
		if !sidecar.isNew || !sources.IsSidecar(sidecar.plain) {
			continue
		}
		mains := slices.DeleteFunc(slices.Clone(all), func(r relative) bool {
			kind, _ := teleplay.KindByName(r.plain)
			return r.dir != sidecar.dir || (kind != teleplay.Image && kind != teleplay.Video)
		})
		if len(mains) == 0 {
			continue
		}
		distance := func(r relative) int64 { return max(r.modified-sidecar.modified, sidecar.modified-r.modified) }
		main := slices.MinFunc(mains, func(a, b relative) int { return cmp.Or(cmp.Compare(distance(a), distance(b)), b.number-a.number) })
		if err := s.renumber(sidecar, main.number); err != nil {
			return err
		}
	}
	return err
}

// renumber gives a sidecar a number, unless that name is taken.
func (s *sourcedUpload) renumber(sidecar relative, number int) error {
	if sidecar.number == number {
		return nil
	}
	f, err := s.OwnFile(s.upload.User, sidecar.id)
	if err != nil {
		return err
	}
	name := sources.Numbered(sidecar.plain, number)
	if taken, err := s.FilesNamed(store.FolderRef{Owner: f.User, ID: f.Folder}, name); err != nil || len(taken) > 0 {
		return err
	}
	return unlessRefused(s.ChangeFile(f.User, f, teleplay.FileChange{Name: &name}))
}

func (s *sourcedUpload) relatives(folder int32, base string) ([]relative, error) {
	key := store.NameKey(base)
	all, err := store.List(s.Tx, func(row store.Scanner) (r relative, err error) {
		var name, source, local string
		err = row.Scan(&r.id, &name, &source, &local, &r.modified, &r.isNew)
		r.plain, r.dir = storedName(source), path.Dir(strings.ReplaceAll(local, `\`, "/"))
		r.number = sources.NumberOf(name, r.plain)
		return r, err
	}, `SELECT f.id, f.file_name, s.path, s.local_path, s.modified, f.created_at > $5
		FROM sources s`+s.DB.Dialect.IndexedBy("sources_name")+`CROSS JOIN files f
		WHERE s.user_id = $1 AND s.folder_id = $2 AND s.name_key >= $3 AND s.name_key < $4 AND f.id = s.file_id
		AND `+store.WithoutIndex(`f.user_id = $1 AND coalesce(f.folder_id, 0) = $2 AND f.deleted_at IS NULL`)+` ORDER BY f.created_at, f.id`,
		s.upload.User, folder, key+".", key+"/", sqldb.Time(s.Now.Add(-uploadLife))) // "/" follows "."
	return slices.DeleteFunc(all, func(r relative) bool { return r.number == 0 || store.NameKey(sources.Base(r.plain)) != key }), err
}
