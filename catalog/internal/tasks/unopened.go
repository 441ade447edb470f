package tasks

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Unopened is the part of the catalog for attached files that nobody has opened yet. They come in thousands, and
// most are never played. So they have no tasks, and get only the thumbnail that Telegram has. This stays so
// when they move into the storage channel.
type Unopened struct{ DB *store.DB }

// selectUnopened has a row if the file $1 is unopened, and still has the post $2.
const selectUnopened = `SELECT 1 FROM files WHERE id = $1 AND channel_message_id = $2 AND unopened`

// Has reports whether a file is unopened. It reads nothing for a file that cannot have been attached.
func (u Unopened) Has(ctx context.Context, f teleplay.File) (unopened bool, err error) {
	if f.Message > 0 {
		return false, nil
	}
	return u.DB.Recent.Unopened.Read(ctx, u.DB, "check whether a file was opened", [2]int32{f.ID, f.Message}, func(t *store.Tx) (bool, error) {
		return t.Exists(selectUnopened, f.ID, f.Message)
	})
}

// Open gives an unopened file the tasks of a new file.
func (u Unopened) Open(ctx context.Context, f teleplay.File) error {
	if unopened, err := u.Has(ctx, f); err != nil || !unopened {
		return err
	}
	return u.DB.Write(ctx, "record that a file was opened", func(t *store.Tx) error {
		const update = `UPDATE files SET unopened = false WHERE id = $1 AND channel_message_id = $2 AND unopened`
		if n, err := t.Exec(update, f.ID, f.Message); err != nil || n == 0 {
			return err
		}
		const waitsForThumb = `id = $4 AND EXISTS (SELECT 1 FROM thumbs WHERE file_id = $4 AND bytes IS NULL)`
		if err := t.MakeDue(store.ThumbnailJob, t.Now, false, waitsForThumb, f.ID); err != nil {
			return err
		}
		return t.AddTasks(f)
	})
}

// ThumbsDue returns the unopened files that wait for their thumbnails, the newest first, except for those of the
// channels in without, and of lost or protected ones. They have only an ID, a Message and the channel of their Address.
func (u Unopened) ThumbsDue(ctx context.Context, without []int64, limit int) (files []teleplay.File, err error) {
	err = u.DB.Read(ctx, "list the missing thumbnails of attached files", func(t *store.Tx) error {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		rows := [][]any{{0}}
		for _, channel := range without {
			rows = append(rows, []any{channel})
		}
		files, err = store.List(t, func(s store.Scanner) (f teleplay.File, err error) {
			err = s.Scan(&f.ID, &f.Message, &f.Address.Channel)
			return f, err
		}, `SELECT f.id, a.number, a.channel FROM thumbs t CROSS JOIN files f CROSS JOIN post_addresses a
			WHERE t.bytes IS NULL AND t.posted_at IS NOT NULL AND f.id = t.file_id AND f.unopened AND f.missing_at IS NULL AND f.deleted_at IS NULL
			AND a.number = f.channel_message_id AND a.channel NOT IN (SELECT CAST(j.value ->> 0 AS BIGINT) FROM `+t.DB.Dialect.JSONRows("$1")+`)
			AND NOT (a.attached AND a.channel IN (SELECT channel FROM attached_channels WHERE refusal <> ''))
			ORDER BY t.posted_at DESC, a.message DESC`+store.Limit(0, limit), sqldb.JSONTable(rows))
		return err
	})
	return files, err
}

// SetThumbs stores a picture for each of these files from ThumbsDue; no bytes = Telegram has none. It skips the files
// that were opened, replaced or removed meanwhile.
func (u Unopened) SetThumbs(ctx context.Context, files []teleplay.File, pictures [][]byte) error {
	return u.DB.Write(ctx, "store the thumbnails of attached files", func(t *store.Tx) error {
		for i, f := range files {
			t.ResetTimeout()
			owners, err := store.List(t, store.ScanID, `SELECT user_id FROM files WHERE id = $1 AND EXISTS (`+selectUnopened+`)`, f.ID, f.Message)
			var thumb teleplay.Thumb
			if len(pictures[i]) <= maxThumbBytes {
				thumb.Bytes = pictures[i]
			}
			if err == nil && len(owners) > 0 {
				err = SetThumb(t, owners[0], f.ID, thumb)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}
