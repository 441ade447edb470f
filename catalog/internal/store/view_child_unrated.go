package store

import "github.com/teleplay/teleplay/catalog/internal/sqldb"

// readLookups reads whether works may be looked up at a provider, and in which folders.
func (c *child) readLookups(t *Tx) error {
	chosen, err := List(t, func(s Scanner) (f FolderRef, err error) {
		err = s.Scan((*sqldb.NullID)(&f.Owner), (*sqldb.NullID)(&f.ID))
		return f, err
	}, `SELECT l.user_id, l.folder_id FROM lookup_settings s LEFT JOIN lookup_folders l ON true WHERE s.enabled ORDER BY 2`)
	c.lookups = len(chosen) > 0
	for _, f := range chosen {
		if tr := c.trees[f.Owner]; tr != nil && tr.Folder(f.ID) != nil {
			c.lookedUp = append(c.lookedUp, f.ID)
		}
	}
	return err
}

// These are parts of SQL conditions for the file f.
const (
	// workOfAge is the work that rates the file.
	workOfAge = `coalesce(f.work_id, (SELECT video.work_id FROM files video WHERE video.id = f.companion_of))`
	// The NFO file of its film is there, but is read only when the film has come too.
	awaitsVideo = `EXISTS (SELECT 1 FROM files early WHERE early.id = f.companion_of AND early.role = 'other')`
	// A disc image is often a film, but is no video. So it can get an age only from a video beside it.
	isDiscImage = `(f.role = 'other' AND (lower(f.file_name) LIKE '%.iso' OR lower(f.file_name) LIKE '%.img'))`
)

// awaitsNFO returns an SQL condition: an NFO file that may rate the file f is not read yet, is damaged, or has an unknown
// rating, and no person has set an age in its place. Only the NFO file of an episode has a place in the order of its work.
func awaitsNFO(d sqldb.Dialect) string {
	return `EXISTS (SELECT 1 FROM files g` + d.IndexedBy("files_unread_nfos") + `WHERE g.role = 'nfo'
		AND g.label <> 'other' AND NOT g.nfo_read AND g.deleted_at IS NULL
		AND g.age_basis <> 'person' AND g.work_id = ` + workOfAge + ` AND (g.work_order IN (0, f.work_order) OR g.companion_of = f.companion_of))`
}

// awaitsLookup returns an SQL condition: package details must still ask a provider about the work of the file f. The JSON
// of details.Memo shows what it has got. mayLookUp is the condition that the folder of a file g allows that.
func awaitsLookup(mayLookUp string) string {
	return `EXISTS (SELECT 1 FROM works rated LEFT JOIN work_details got ON got.work_id = rated.id
		WHERE rated.id = ` + workOfAge + ` AND rated.kind <> 'album'
		AND (rated.details_due > 0 OR got.due_at IS NOT NULL) AND coalesce(got.memo, '') NOT LIKE '%"Answer":{%'
		AND (EXISTS (SELECT 1 FROM files g WHERE g.work_id = rated.id AND g.deleted_at IS NULL AND ` + mayLookUp + `)
			OR rated.is_release AND EXISTS (SELECT 1 FROM lookup_releases WHERE user_id = rated.user_id)))`
}
