package tasks

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// SetTags stores what the node has read from a file. The cover counts only if the file has no thumbnail,
// or if it must replace that. A photo without a date keeps the one that it has got from a sidecar.
func (ts Tasks) SetTags(ctx context.Context, file int32, found teleplay.FileTags) error {
	return ts.DB.Write(ctx, "store tags", func(t *store.Tx) error {
		var owner int32
		var kind teleplay.FileKind
		const update = `UPDATE files SET tags = $2, taken_at = coalesce($3, taken_at),
			duration = coalesce(nullif(CAST($4 AS DOUBLE PRECISION), 0), duration) WHERE id = $1 RETURNING user_id, file_type`
		if err := t.Row(update,
			file, sqldb.AsJSON(&found.Song), sqldb.Time(found.Taken), found.Duration).Scan(&owner, &kind); err != nil {
			return sqldb.MapNoRows(err, store.NoFile)
		}
		if kind == teleplay.Image {
			if err := passDates(t, file, ""); err != nil {
				return err
			}
		}
		if kind == teleplay.Audio { // the triggers must note the album, because lists keep the genres of its songs in memory
			if _, err := t.Exec(`UPDATE works SET is_release = is_release WHERE id = (SELECT work_id FROM files WHERE id = $1)`, file); err != nil {
				return err
			}
		}
		hasThumb, err := t.Exists(`SELECT 1 FROM thumbs WHERE file_id = $1 AND bytes IS NOT NULL`, file)
		switch {
		case err != nil:
			return err
		case len(found.Cover.Bytes) > 0 && (!hasThumb || found.ReplacesThumb):
			return SetThumb(t, owner, file, found.Cover)
		case found.Song == teleplay.Tags{} && found.Taken.IsZero() && found.Duration == 0:
			return nil
		}
		return t.Announce(owner, "file", "changed", file)
	})
}
