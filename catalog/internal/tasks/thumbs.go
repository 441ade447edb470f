package tasks

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/hex"
	"errors"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const maxThumbBytes = 64 << 10

// Thumb returns the thumbnail of a file. It fails with ErrNotFound if the file has none.
func (ts Tasks) Thumb(ctx context.Context, user, file int32) (th teleplay.Thumb, err error) {
	err = ts.DB.Read(ctx, "read thumbnail", func(t *store.Tx) error {
		read := func(owner int32) error {
			return t.Row(`SELECT t.etag, t.bytes FROM thumbs t JOIN files f ON f.id = t.file_id
				WHERE f.user_id = $1 AND f.id = $2 AND f.deleted_at IS NULL AND t.kind = 'thumbnail' AND t.bytes IS NOT NULL`,
				owner, file).Scan(&th.ETag, &th.Bytes)
		}
		err := read(user)
		if errors.Is(err, sql.ErrNoRows) {
			shared, failed := t.VisibleFiles(user, []int32{file})
			if failed != nil {
				return failed
			}
			if len(shared) > 0 {
				err = read(shared[0].User)
			}
		}
		return sqldb.MapNoRows(err, "This file has no thumbnail.")
	})
	return th, err
}

// SetThumb stores the thumbnail that the node has downloaded or made for a file. A thumbnail without bytes
// records that the node has none for the file; it does not replace a stored one. If the ETag is
// empty, it is computed from the bytes.
func (ts Tasks) SetThumb(ctx context.Context, file int32, th teleplay.Thumb) error {
	return ts.DB.Write(ctx, "store thumbnail", func(t *store.Tx) error {
		var owner int32
		if err := t.Row(`SELECT user_id FROM files WHERE id = $1`, file).Scan(&owner); err != nil {
			return sqldb.MapNoRows(err, store.NoFile)
		}
		return SetThumb(t, owner, file, th)
	})
}

// AddThumb stores a thumbnail from an app for a file that the user sees, and returns the file. It stores
// nothing if File.AcceptsFrameFrom is false, or while the node must still download or make a thumbnail.
func (ts Tasks) AddThumb(ctx context.Context, user, file int32, th teleplay.Thumb) (f teleplay.File, err error) {
	err = ts.DB.Write(ctx, "add thumbnail", func(t *store.Tx) error {
		if f, err = t.File(user, file); err != nil || !f.AcceptsFrameFrom(user) {
			return err
		}
		if isPerson, err := t.Exists(`SELECT 1 FROM `+store.People+`WHERE id = $1`, user); err != nil || !isPerson {
			return err
		}
		if due, err := t.Exists(`SELECT 1 FROM thumbs WHERE file_id = $1 AND bytes IS NULL`, file); err != nil || due {
			return err
		}
		th.ETag = teleplay.FrameETagPrefix + ETagOf(th.Bytes)
		if err := SetThumb(t, f.User, file, th); err != nil {
			return err
		}
		f, err = t.File(user, file)
		return err
	})
	return f, err
}

func ETagOf(picture []byte) string {
	sum := sha256.Sum256(picture)
	return hex.EncodeToString(sum[:8])
}

func SetThumb(t *store.Tx, owner, file int32, th teleplay.Thumb) error {
	if len(th.Bytes) > maxThumbBytes {
		return teleplay.Fail(teleplay.ErrInvalid, "too_large", "The thumbnail is too large. It can have at most 64 KiB.")
	}
	if th.ETag == "" {
		th.ETag = ETagOf(th.Bytes)
	}
	if len(th.Bytes) == 0 {
		n, err := t.Exec(`DELETE FROM thumbs WHERE file_id = $1 AND kind = 'thumbnail' AND bytes IS NULL`, file)
		if err != nil || n == 0 {
			return err
		}
		for _, job := range []string{frameJob, photoJob} {
			if err := t.MakeDue(job, t.Now, true, `id = $4 AND id IN (SELECT file_id FROM ingest_tasks WHERE file_id = $4 AND job = $1)`, file); err != nil {
				return err
			}
		}
	} else if _, err := t.Exec(`INSERT INTO thumbs (file_id, kind, etag, bytes, posted_at) VALUES ($1, 'thumbnail', $2, $3, `+store.ThumbPostedAt+`)
		ON CONFLICT (file_id, kind) DO UPDATE SET etag = excluded.etag, bytes = excluded.bytes`, file, th.ETag, th.Bytes); err != nil {
		return err
	}
	if len(th.Placeholder) > 0 && len(th.Placeholder) <= store.MaxPlaceholder {
		if _, err := t.Exec(`UPDATE files SET placeholder = $2 WHERE id = $1`, file, th.Placeholder); err != nil {
			return err
		}
	}
	return t.Announce(owner, "file", "changed", file)
}
