package store

import (
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// Edited is for a file whose post has got other bytes. A child sees them only if it would see a new file in the other folder too.
func (a FileAges) Edited(file, otherFolder int32) error {
	children := func(kind string, id int32) ([]int32, error) {
		return List(a.t, ScanID, a.t.foldersAbove(kind, "CAST($1 AS INTEGER)")+`SELECT DISTINCT c.profile_id FROM above
			JOIN profile_folders c ON c.folder_id = above.folder ORDER BY 1`, id, sqldb.JSONList(id))
	}
	withFile, err := children("file", file)
	if err != nil {
		return err
	}
	withOther, err := children("folder", otherFolder)
	if err != nil {
		return err
	}
	if err := a.Close([]int32{file}); err != nil {
		return err
	}
	_, err = a.t.Exec(`UPDATE files SET age_inherited = true, unapproved = (unapproved OR $2) WHERE id = $1`, file, len(Without(withFile, withOther)) > 0)
	return err
}

// EditedBeside is for the second file of an edited post. A child whose folders do not show the first one does not see it.
func (a FileAges) EditedBeside(first, second int32) error {
	var shownIn int32
	err := a.t.Row(`SELECT coalesce(max(folder_id), 0) FROM files WHERE id = $1 AND deleted_at IS NULL AND NOT unapproved`, first).Scan(&shownIn)
	if err != nil {
		return err
	}
	return a.Edited(second, shownIn)
}

// approving adds to an update of files that the folders of children show those again which it puts into another folder,
// because their owner has chosen a place for them.
func (a FileAges) approving(files []int32, update func() error) func() error {
	return func() error {
		hidden, err := List(a.t, func(s Scanner) (f FileRef, err error) {
			err = s.Scan(&f.ID, &f.Folder)
			return f, err
		}, `SELECT id, coalesce(folder_id, 0) FROM files WHERE unapproved AND `+a.t.DB.Dialect.InList("id", "$1"), sqldb.JSONList(files...))
		if err != nil {
			return err
		}
		if err := update(); err != nil {
			return err
		}
		for _, f := range hidden {
			if _, err := a.t.Exec(`UPDATE files SET unapproved = false WHERE id = $1 AND coalesce(folder_id, 0) <> $2`, f.ID, f.Folder); err != nil {
				return err
			}
		}
		return nil
	}
}
