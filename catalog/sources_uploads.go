package catalog

import (
	"errors"
	"slices"
	"strings"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/fingerprint"
	"github.com/teleplay/teleplay/internal/sources"
)

// sourceOf returns the source of a new upload. For an upload that has a fingerprint and no source, that is its name.
func sourceOf(u teleplay.ResumableUpload) string {
	if names, _ := sources.Split(u.Name); u.Source == "" && len(names) == 1 && fingerprint.Valid(u.Fingerprint) {
		return names[0]
	}
	if names, err := sources.Split(u.Source); err == nil {
		return strings.Join(names, "/")
	}
	return u.Source
}

// sourcedUpload is an upload with a source, and what the library has for it.
type sourcedUpload struct {
	*sourceLookup
	file *sourceFile
	old  teleplay.File // the file that it replaces; ID 0 = none
}

// lookUpUpload fails if the user cannot add the file of an upload where its source leads.
func lookUpUpload(t *tx, u teleplay.ResumableUpload) (*sourcedUpload, error) {
	file := sources.File{Source: u.Source, Size: u.Size}
	if fingerprint.Valid(u.Fingerprint) {
		file.Fingerprint = u.Fingerprint
	}
	l, err := lookUpSources(t, u.User, u.Folder, []sources.File{file})
	if err != nil {
		return nil, err
	}
	s := &sourcedUpload{sourceLookup: l, file: l.files[0]}
	if s.file.dir == nil {
		return nil, errSourceTooDeep
	}
	if u.Replace && s.file.Replaceable() {
		s.old, err = t.ownFile(u.User, s.file.File)
		return s, err
	}
	_, _, err = l.lacking(s.file.dir)
	return s, err
}

// admitUpload fails if the user cannot add the file of a new upload. It returns the id of the file in the library that
// the user has sent from this source with this fingerprint; 0 = none.
func admitUpload(t *tx, u teleplay.ResumableUpload) (sent int32, err error) {
	if u.Source == "" {
		_, err := t.targetOwner(u.User, u.Folder)
		return 0, err
	}
	s, err := lookUpUpload(t, u)
	if err != nil {
		return 0, err
	}
	if f := s.file; f.State == sources.Present && f.Relation == sources.SameSource && f.Fingerprint == u.Fingerprint && f.Fingerprint != "" {
		return f.File, nil
	}
	return 0, nil
}

// uploadPlace is where the file of an upload goes.
type uploadPlace struct {
	owner, folder int32
	source        *sourcedUpload // nil = no source is recorded
}

// placeUpload returns the place for the file of an upload. The file belongs to the owner of its folder. If the user
// can no longer add to that folder, it goes into the user's root folder. placeUpload makes the folders of the
// source; in a read transaction it returns the nearest one that exists.
func placeUpload(t *tx, u teleplay.ResumableUpload) (p uploadPlace, err error) {
	if u.Source == "" {
		p.folder = u.Folder
		p.owner, err = t.targetOwner(u.User, u.Folder)
	} else if p.source, err = lookUpUpload(t, u); err == nil {
		p.owner, p.folder, err = p.source.place()
	}
	if errors.Is(err, teleplay.ErrNotFound) || errors.Is(err, teleplay.ErrDenied) || errors.Is(err, errSourceTooDeep) {
		return uploadPlace{owner: u.User}, nil
	}
	return p, err
}

func (s *sourcedUpload) place() (owner, folder int32, err error) {
	if s.old.ID != 0 {
		return s.old.User, s.old.Folder, nil
	}
	d := s.file.dir
	if s.writes {
		if err := s.makeFolders(d); err != nil {
			return 0, 0, err
		}
	}
	for d.target == nil {
		d = d.parent
	}
	return d.target.owner, d.target.id, nil
}

// put returns a new file with the owner and the folder of this place, and with the name of the file that it replaces.
func (p uploadPlace) put(f teleplay.File) teleplay.File {
	if f.User, f.Folder = p.owner, p.folder; p.source != nil && p.source.old.ID != 0 {
		f.Name = p.source.old.Name
	}
	return f
}

// record stores the source of a file that was added at this place, and moves the file that it replaces to the trash.
func (p uploadPlace) record(file int32) error {
	s, folder := p.source, p.folder
	if s == nil {
		return nil
	}
	if s.old.ID != 0 {
		folder = s.file.Folder
		if err := s.replace(file); err != nil {
			return err
		}
	}
	// Without this, the rows of a file that changes often would grow without a bound.
	if _, err := s.exec(`DELETE FROM sources WHERE user_id = $1 AND folder_id = $2 AND name_key = $3 AND replaced AND file_id IS NULL`,
		s.view.user, folder, nameKey(s.file.storedName())); err != nil {
		return err
	}
	return sourceRecords{s.unrecorded(s.file.dir, folder), [][]any{s.row(s.file, folder, file, true)}}.store(s.tx)
}

// replace moves the old file to the trash. The new file gets its links, its correction, its age, and everybody's playback positions, favourites and keeps.
func (s *sourcedUpload) replace(file int32) error {
	if err := s.trashFile(s.old.User, s.old.ID); err != nil {
		return err
	}
	for _, table := range []string{"watch_progress", "favorites", "keeps"} {
		if _, err := s.exec(`UPDATE `+table+` SET file_id = $2 WHERE file_id = $1`, s.old.ID, file); err != nil {
			return err
		}
	}
	if _, err := s.exec(`UPDATE links SET file_id = $3 WHERE user_id = $1 AND file_id = $2`, s.old.User, s.old.ID, file); err != nil {
		return err
	}
	if _, err := s.exec(`UPDATE files AS f SET work_id = o.work_id, correction = o.correction FROM files o
		WHERE o.id = $1 AND f.id = $2 AND f.user_id = o.user_id AND o.correction IS NOT NULL`, s.old.ID, file); err != nil {
		return err
	}
	if err := (fileAges{s.tx, s.old.User}).inherit(s.old.ID, file); err != nil {
		return err
	}
	_, err := s.exec(`UPDATE sources SET replaced = true WHERE user_id = $1 AND file_id = $2`, s.old.User, s.old.ID)
	return err
}

// lacking returns the nearest directory that has a target, and the directories from there down to d. It fails
// if the user cannot add their folders, or a file.
func (s *sourceTree) lacking(d *sourceDir) (nearest *sourceDir, below []*sourceDir, err error) {
	for ; d.target == nil; d = d.parent {
		below = append(below, d)
	}
	slices.Reverse(below)
	if d.target.access == teleplay.AccessView {
		return d, below, teleplay.ErrViewOnly
	}
	if len(below) == 0 {
		return d, nil, nil
	}
	above, err := s.ancestors(d.target.owner, d.target.id)
	if err == nil && len(above)+len(below) > maxDepth {
		err = errSourceTooDeep
	}
	return d, below, err
}

// makeFolders gives a directory a target.
func (s *sourceTree) makeFolders(d *sourceDir) error {
	_, below, err := s.lacking(d)
	if err != nil {
		return err
	}
	for _, d := range below {
		parent := d.parent.target
		f := teleplay.Folder{User: parent.owner, Parent: parent.id, Name: sanitizeName(d.name), Created: s.now, Updated: s.now}
		if f.ID, err = s.newID("folders"); err != nil {
			return err
		}
		if err := s.insertFolder(f); err != nil {
			return err
		}
		if err := s.announce(f.User, "folder", "added", f.ID); err != nil {
			return err
		}
		d.setTarget(sourceFolder{id: f.ID, parent: f.Parent, owner: f.User, access: parent.access, open: parent.open})
	}
	return nil
}
