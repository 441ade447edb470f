package tasks

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// frameJob makes a thumbnail from a frame of each film for which Telegram has none.
const frameJob = "frame"

// photoJob does the same for photos that the node's own decoders cannot read.
const photoJob = "photo"

// Frames is the part of the catalog that these jobs use.
type Frames struct{ DB *store.DB }

// Wanted reports whether a film has no thumbnail, and the node expects none from Telegram. If Telegram then has none
// after all, Tasks.SetThumb gives the job its task again.
func (fr Frames) Wanted(ctx context.Context, file int32) (wanted bool, err error) {
	return store.Read(ctx, fr.DB, "look for a thumbnail", func(t *store.Tx) (bool, error) {
		return wantsFrame(t, file)
	})
}

// Store stores a frame if it is still wanted. Like one from an app, it can be replaced by the owner and by Telegram's thumbnail.
func (fr Frames) Store(ctx context.Context, file int32, th teleplay.Thumb) error {
	return fr.DB.Write(ctx, "store frame", func(t *store.Tx) error {
		if wanted, err := wantsFrame(t, file); err != nil || !wanted {
			return err
		}
		var owner int32 // a member may have given the film away meanwhile
		if err := t.Row(`SELECT user_id FROM files WHERE id = $1`, file).Scan(&owner); err != nil {
			return sqldb.MapNoRows(err, store.NoFile)
		}
		th.ETag = teleplay.FrameETagPrefix + ETagOf(th.Bytes)
		return SetThumb(t, owner, file, th)
	})
}

func wantsFrame(t *store.Tx, file int32) (bool, error) {
	has, err := t.Exists(`SELECT 1 FROM thumbs WHERE file_id = $1`, file)
	return !has, err
}

// RepeatFailed gives a job a slow task for each file that it has finished without a thumbnail. It does so only once
// for each id of a program, so a damaged file is not read again and again.
func (fr Frames) RepeatFailed(ctx context.Context, job string, program uint32) error {
	return fr.DB.Write(ctx, "repeat failed thumbnails", func(t *store.Tx) error {
		added, err := t.Exec(`INSERT INTO ingest_programs (job, program) VALUES ($1, $2) ON CONFLICT DO NOTHING`, job, int64(program))
		if err != nil || added == 0 {
			return err
		}
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		_, err = t.Exec(`UPDATE ingest_tasks SET due_at = $2, slow = true, tries = 0
			WHERE job = $1 AND due_at IS NULL AND NOT EXISTS (SELECT 1 FROM thumbs WHERE thumbs.file_id = ingest_tasks.file_id)`, job, sqldb.Time(t.Now))
		return err
	})
}
