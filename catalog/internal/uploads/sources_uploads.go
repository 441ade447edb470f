package uploads

import (
	"errors"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/teleplay"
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
	upload teleplay.ResumableUpload
	file   *sourceFile
	// old is the file whose name and folder it gets: the one that it replaces, or that stays because the upload
	// looks damaged; ID 0 = none.
	old teleplay.File
}

// lookUpUpload fails if the user cannot add the file of an upload where its source leads.
func lookUpUpload(t *store.Tx, u teleplay.ResumableUpload, c content) (*sourcedUpload, error) {
	file := sources.File{Source: u.Source, Size: u.Size, Original: u.Original, Received: c.received, MostlyZeros: c.mostlyZeros, Length: u.Length}
	if fingerprint.Valid(u.Fingerprint) {
		file.Fingerprint = u.Fingerprint
	}
	l, err := lookUpSources(t, u.User, u.Folder, []sources.File{file}, noMove)
	if err != nil {
		return nil, err
	}
	s := &sourcedUpload{sourceLookup: l, upload: u, file: l.files[0]}
	switch f := s.file; {
	case f.dir == nil:
		return nil, errSourceTooDeep
	case s.repairs() && !f.OfOther, u.Replace && f.Replaceable() && (u.Confirmed || (!file.IsOtherLogin(f.Candidate) && !f.Doubt.MeansOtherFile())):
		s.old, err = t.OwnFile(u.User, f.Candidate.File)
		return s, err
	}
	_, _, err = l.lacking(s.file.dir)
	return s, err
}

// repairs reports whether the upload has the content of a missing file. For another person's file, only the hash proves that.
func (s *sourcedUpload) repairs() bool {
	f := s.file
	return f.State == sources.Present && f.Missing && f.Found() && (!f.OfOther || (f.Hash != "" && f.client.Hash != ""))
}

// isSent reports whether the library has the file that the user has sent from this source with this fingerprint.
func (s *sourcedUpload) isSent() bool {
	f := s.file
	return f.State == sources.Present && f.Found() && !f.Missing && f.Relation == sources.SameSource &&
		f.Fingerprint == s.upload.Fingerprint && f.Fingerprint != ""
}

// admitUpload fails if the user cannot add the file of a new upload. It returns the id of the file in the library if that
// is sent already; 0 = none. A confirmed upload then decides the doubt about this file.
func admitUpload(t *store.Tx, u teleplay.ResumableUpload) (sent int32, err error) {
	if u.Source == "" {
		_, err := t.TargetOwner(u.User, u.Folder)
		return 0, err
	}
	s, err := lookUpUpload(t, u, content{})
	if err != nil || !s.isSent() {
		return 0, err
	}
	sent = s.file.Candidate.File
	if u.Confirmed {
		err = replacer{t, u.User, sent}.decide(u.Replace)
	}
	return sent, err
}

// uploadPlace is where the file of an upload goes.
type uploadPlace struct {
	owner, folder int32
	source        *sourcedUpload // nil = no source is recorded
}

// placeUpload returns the place for the file of an upload. The file belongs to the owner of its folder. If the user
// can no longer add to that folder, it goes into the user's root folder. placeUpload makes the folders of the
// source; in a read transaction it returns the nearest one that exists.
func placeUpload(t *store.Tx, u teleplay.ResumableUpload, c content) (p uploadPlace, err error) {
	if u.Source == "" {
		p.folder = u.Folder
		p.owner, err = t.TargetOwner(u.User, u.Folder)
	} else if p.source, err = lookUpUpload(t, u, c); err == nil {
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
	if s.Writes && !s.repairs() && !s.isDouble() {
		if err := s.makeFolders(d); err != nil {
			return 0, 0, err
		}
	}
	for d.target == nil {
		d = d.parent
	}
	return d.target.owner, d.target.id, nil
}

// isDouble reports whether the library has got exactly this content from this source while the upload was running.
func (s *sourcedUpload) isDouble() bool {
	return s.isSent() && s.file.Hash != "" && s.file.client.Hash != ""
}

// store puts the posts of an upload into the library, and returns their file. That is a new one, unless the library has or
// had the same.
func (p uploadPlace) store(t *store.Tx, posted teleplay.Upload) (f teleplay.File, err error) {
	s := p.source
	if s != nil && (s.repairs() || s.isDouble()) {
		return s.storeInFoundFile(posted)
	}
	f = store.SanitizeFile(posted.File)
	f.User, f.Folder, f.Created, f.Updated = p.owner, p.folder, t.Now, t.Now
	if s != nil && s.old.ID != 0 {
		f.Name = s.old.Name
	} else if s != nil {
		if f.Name, err = s.nameBeside(f); err != nil {
			return f, err
		}
	}
	if f.ID, err = t.NewID("files"); err != nil {
		return f, err
	}
	if added, err := t.InsertFile(f, posted); err != nil {
		return f, err
	} else if !added {
		return f, teleplay.Fail(teleplay.ErrConflict, "already_stored", "This file is already in the library.")
	}
	if s != nil {
		if err := s.record(f); err != nil {
			return f, err
		}
		if err := s.fitSidecars(f); err != nil {
			return f, err
		}
	}
	return f, t.Announce(f.User, "file", "added", f.ID)
}

func (s *sourcedUpload) storeInFoundFile(posted teleplay.Upload) (teleplay.File, error) {
	if err := s.records().store(s.Tx); err != nil {
		return teleplay.File{}, err
	}
	if s.upload.Confirmed {
		if err := (replacer{s.Tx, s.upload.User, s.file.Candidate.File}).decide(s.upload.Replace); err != nil {
			return teleplay.File{}, err
		}
	}
	if s.repairs() {
		f, err := repair(s.Tx, s.file.Candidate.File, posted)
		if err == nil {
			err = s.NoteUrgent() // without a hash in the backup, a restore would add the new posts as a second file
		}
		if err != nil {
			return f, err
		}
		return f, s.Announce(f.User, "file", "changed", f.ID)
	}
	posts := teleplay.PostNumbers(postsOf(posted))
	if err := s.Tx.DeleteUnusedPosts(posts); err != nil {
		return teleplay.File{}, err
	}
	return s.Tx.File(s.upload.User, s.file.Candidate.File)
}

// record stores the source of a new file, and settles what becomes of its earlier version.
func (s *sourcedUpload) record(added teleplay.File) error {
	f, u, folder := s.file, s.upload, added.Folder
	if s.old.ID != 0 {
		folder = f.Folder
	}
	if undecided := f.Doubt != "" && !u.Confirmed; f.Replaceable() && added.User == u.User && (u.Replace || undecided) {
		if err := (replacer{s.Tx, u.User, added.ID}).settle(s.query(f), f.Candidate.File, f.Doubt, u.Confirmed); err != nil {
			return err
		}
	}
	// Without this, the rows of a file that changes often would grow without a bound.
	if _, err := s.Exec(`DELETE FROM sources WHERE user_id = $1 AND folder_id = $2 AND name_key = $3 AND replaced AND file_id IS NULL`,
		s.view.User, folder, store.NameKey(f.storedName())); err != nil {
		return err
	}
	return sourceRecords{folders: s.unrecorded(f.dir, folder), files: [][]any{s.row(f, folder, added.ID, f.client.Hash, true)}}.store(s.Tx)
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
	above, err := s.Ancestors(d.target.owner, d.target.id)
	if err == nil && len(above)+len(below) > store.MaxDepth {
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
		f := teleplay.Folder{User: parent.owner, Parent: parent.id, Name: store.SanitizeName(d.name), Created: s.Now, Updated: s.Now}
		if f.ID, err = s.NewID("folders"); err != nil {
			return err
		}
		if err := s.InsertFolder(f); err != nil {
			return err
		}
		if err := s.Announce(f.User, "folder", "added", f.ID); err != nil {
			return err
		}
		d.setTarget(sourceFolder{id: f.ID, parent: f.Parent, owner: f.User, access: parent.access, open: parent.open})
	}
	return nil
}
