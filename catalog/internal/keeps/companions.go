package keeps

import (
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
)

// withCompanions returns some files after their subtitles and sound, and the NFOs and artwork that the user sees of them and
// their works. Without these, a work would lose its plot, its rating and its poster with its channel.
func withCompanions(t *store.Tx, v *store.View, ids []int32) ([]int32, error) {
	companions, err := t.TrackFilesOf(ids)
	if err != nil {
		return nil, err
	}
	d := t.DB.Dialect
	describing, err := store.List(t, store.ScanBareFile, store.SelectBareFile+d.IndexedBy("files_work")+`
		WHERE f.work_id IN (SELECT work_id FROM files WHERE `+d.InList("id", "$1")+` AND NOT `+store.IsCompanionRole+`)
		AND f.deleted_at IS NULL AND f.role IN ('nfo', 'artwork') AND (f.companion_of IS NULL OR `+d.InList("f.companion_of", "$1")+`
			OR EXISTS (SELECT 1 FROM files o WHERE o.id = f.companion_of AND o.role IN ('version', 'part'))) ORDER BY f.id`, sqldb.JSONList(ids...))
	for _, f := range describing {
		if v.Sees(f.File) {
			companions = append(companions, f.ID)
		}
	}
	return slices.Concat(companions, ids), err
}
