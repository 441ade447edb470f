package catalog

import (
	"context"

	"github.com/teleplay/teleplay"
)

// TagsDue returns songs and photos of all users whose tags have not been read yet. They have ids above
// after, and are sorted by id.
func (d *DB) TagsDue(ctx context.Context, after int32, limit int) (files []teleplay.File, err error) {
	err = d.read(ctx, "list files with unread tags", func(t *tx) error {
		files, err = list(t, scanFile, selectFileAsOwner+`WHERE f.id IN (SELECT id FROM files`+d.dialect.indexedBy("files_tags_due")+`
			WHERE tags IS NULL AND file_type IN ('audio', 'image') AND deleted_at IS NULL AND id > $1 ORDER BY id LIMIT $2) ORDER BY f.id`, after, limit)
		return err
	})
	return files, err
}

// SetTags stores what the node has read from a file. The cover counts only if the file has no thumbnail,
// or if it must replace that.
func (d *DB) SetTags(ctx context.Context, file int32, found teleplay.FileTags) error {
	return d.write(ctx, "store tags", func(t *tx) error {
		var owner int32
		const update = `UPDATE files SET tags = $2, taken_at = $3,
			duration = coalesce(nullif(CAST($4 AS DOUBLE PRECISION), 0), duration) WHERE id = $1 RETURNING user_id`
		if err := t.row(update,
			file, asJSON[teleplay.Tags]{&found.Song}, dbTime(found.Taken), found.Duration).Scan(&owner); err != nil {
			return mapNoRows(err, noFile)
		}
		hasThumb, err := t.exists(`SELECT 1 FROM thumbs WHERE file_id = $1 AND bytes IS NOT NULL`, file)
		switch {
		case err != nil:
			return err
		case len(found.Cover.Bytes) > 0 && (!hasThumb || found.ReplacesThumb):
			return t.setThumb(owner, file, found.Cover)
		case found.Song == teleplay.Tags{} && found.Taken.IsZero() && found.Duration == 0:
			return nil
		}
		return t.announce(owner, "file", "changed", file)
	})
}
