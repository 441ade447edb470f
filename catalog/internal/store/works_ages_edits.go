package store

import (
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// Edited is for a file whose post has got other bytes. A child sees them only if it would see a new file in the channel's folder.
func (a FileAges) Edited(file, channelFolder int32) error {
	children := func(kind string, id int32) ([]int32, error) {
		return List(a.t, ScanID, a.t.foldersAbove(kind, "CAST($1 AS INTEGER)")+`SELECT DISTINCT c.profile_id FROM above
			JOIN profile_folders c ON c.folder_id = above.folder ORDER BY 1`, id, sqldb.JSONList(id))
	}
	withFile, err := children("file", file)
	if err != nil {
		return err
	}
	withChannel, err := children("folder", channelFolder)
	if err != nil {
		return err
	}
	if err := a.Close([]int32{file}); err != nil {
		return err
	}
	_, err = a.t.Exec(`UPDATE files SET age_inherited = true, unapproved = $2 WHERE id = $1`, file, len(Without(withFile, withChannel)) > 0)
	return err
}

// approve lets the folders of children show files again, because their owner has chosen a place for them.
func (a FileAges) approve(files []int32) error {
	update := `UPDATE files SET unapproved = false WHERE unapproved AND ` + a.t.DB.Dialect.InList("id", "$1")
	for batch := range slices.Chunk(files, BatchSize) {
		if _, err := a.t.Exec(update, sqldb.JSONList(batch...)); err != nil {
			return err
		}
	}
	return nil
}
