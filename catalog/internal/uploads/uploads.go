// Package uploads stores unfinished uploads, the hashes of files, and from which original each file came. It finds the
// candidates among which internal/ingest/sources chooses, and replaces or moves a file when its original has changed.
package uploads

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Uploads stores uploads until their files are in the library.
type Uploads struct{ DB *store.DB }

const (
	// uploadLife is how long an upload is kept after its last piece.
	uploadLife = 24 * time.Hour
	// maxUnfinished is how many unfinished uploads a user can have. A further one replaces the oldest that is
	// not active.
	maxUnfinished = 100
	// uploadActive is how long an upload counts as active after a piece.
	uploadActive = 10 * time.Minute
)

const noUpload = "There is no such upload. It may have expired."

var errTooManyUploads = teleplay.Fail(teleplay.ErrUnavailable, "rate_limited",
	"Too many of your uploads are running. Wait until one has finished, or cancel one.").After(10 * time.Second)

// selectUpload selects the uploads of user $1 that have not expired at the time $2.
var selectUpload = `SELECT id, user_id, (SELECT telegram_id FROM users WHERE users.id = u.user_id), folder_id,
	file_name, mime_type, file_size, fingerprint, received, random_id, document, file_id, expires_at,
	metadata, segment_size, segments, active_at, source, replaces, confirmed, login, local_path, modified,
	CASE WHEN file_id IS NULL THEN content_hash
	ELSE coalesce((SELECT f.content_hash FROM files f WHERE f.id = u.file_id), '') END, ` + selectDoubt("u.file_id") + `
	FROM uploads u WHERE user_id = $1 AND expires_at > $2 `

// scanUpload returns the function that reads a row of selectUpload at the time now.
func scanUpload(now time.Time) func(store.Scanner) (teleplay.ResumableUpload, error) {
	return func(s store.Scanner) (u teleplay.ResumableUpload, err error) {
		var active time.Time
		err = s.Scan(&u.ID, &u.User, &u.Sender, &u.Folder, &u.Name, &u.MIME, &u.Size, &u.Fingerprint, &u.Received, &u.Random,
			sqldb.AsJSON(&u.Document), (*sqldb.NullID)(&u.File), (*sqldb.Time)(&u.Expires),
			&u.Metadata, &u.SegmentSize, sqldb.AsJSON(&u.Segments), (*sqldb.Time)(&active), &u.Source, &u.Replace,
			&u.Confirmed, &u.Original.Login, &u.Original.Path, &u.Original.Modified, &u.Original.Hash, &u.Doubt)
		u.Idle = now.Sub(active)
		return u, err
	}
}

// AddUpload begins an upload into a folder to which the user may add files. If the user has an upload with the
// same folder, source, name, size and fingerprint, it returns that one instead, also if it is finished and its
// file is still in that folder. An unfinished one must not be for an original with another date. If the library
// has the file from this source, the upload is finished at once.
func (us Uploads) AddUpload(ctx context.Context, wanted teleplay.ResumableUpload) (u teleplay.ResumableUpload, err error) {
	f := store.SanitizeFile(teleplay.File{Name: wanted.Name, MIME: wanted.MIME})
	wanted.Source = sourceOf(wanted)
	err = us.DB.Write(ctx, "begin upload", func(t *store.Tx) error {
		sent, err := admitUpload(t, wanted)
		if err != nil {
			return err
		}
		u, err = scanUpload(t.Now)(t.Row(selectUpload+`AND folder_id = $3 AND file_name = $4
			AND file_size = $5 AND fingerprint = $6 AND fingerprint <> '' AND source = $7
			AND (coalesce(file_id, 0) = $8 OR source = '' AND EXISTS (SELECT 1 FROM files f WHERE f.id = u.file_id
			AND f.deleted_at IS NULL AND f.missing_at IS NULL AND coalesce(f.folder_id, 0) = u.folder_id))
			AND (file_id IS NOT NULL OR modified = $9 OR modified = 0 OR $9 = 0) ORDER BY modified <> $9 LIMIT 1`,
			wanted.User, sqldb.Time(t.Now), wanted.Folder, f.Name, wanted.Size, wanted.Fingerprint, wanted.Source, sent, wanted.Original.Modified))
		if err == nil && u.File == 0 {
			u, err = continueUpload(t, u, wanted)
		}
		if !errors.Is(err, sql.ErrNoRows) {
			return err
		}
		id, err := t.NewID("uploads")
		if err != nil {
			return err
		}
		random, err := t.RandomBelow(math.MaxInt64)
		if err != nil {
			return err
		}
		var received int64
		if sent != 0 {
			received = wanted.Size
		} else if err := makeRoomForUpload(t, wanted.User); err != nil {
			return err
		}
		if _, err := t.Exec(`INSERT INTO uploads (id, user_id, folder_id, file_name, mime_type, file_size,
			fingerprint, received, random_id, document, expires_at, metadata, segment_size, source, replaces, file_id,
				confirmed, login, local_path, modified, content_hash)
			VALUES ($1, $2, $3, $4, $5, $6, $7, $15, $8, '{}', $9, $10, $11, $12, $13, $14, $16, $17, $18, $19, $20)`,
			id, wanted.User, wanted.Folder, f.Name, f.MIME, wanted.Size, wanted.Fingerprint,
			int64(random|1), sqldb.Time(t.Now.Add(uploadLife)), wanted.Metadata, wanted.SegmentSize,
			wanted.Source, wanted.Replace, sqldb.NullID(sent), received, wanted.Confirmed, wanted.Original.Login,
			wanted.Original.Path, wanted.Original.Modified, wanted.Original.Hash); err != nil {
			return err
		}
		u, err = readUpload(t, wanted.User, id)
		return err
	})
	return u, err
}

// continueUpload gives an unfinished upload the wishes of the client that begins it again, and returns it with its parts.
func continueUpload(t *store.Tx, u, wanted teleplay.ResumableUpload) (_ teleplay.ResumableUpload, err error) {
	o := wanted.Original
	o.Modified = cmp.Or(o.Modified, u.Original.Modified)
	u.Replace, u.Confirmed, u.Original = wanted.Replace, wanted.Confirmed, o
	if _, err := t.Exec(`UPDATE uploads SET replaces = $2, confirmed = $3, login = $4, local_path = $5, modified = $6, content_hash = $7 WHERE id = $1`,
		u.ID, u.Replace, u.Confirmed, o.Login, o.Path, o.Modified, o.Hash); err != nil {
		return u, err
	}
	u.Parts, err = partsOf(t, u.ID)
	return u, err
}

// makeRoomForUpload drops the oldest upload that is not active if the user has as many as are allowed.
func makeRoomForUpload(t *store.Tx, user int32) error {
	var unfinished int
	if err := t.Row(`SELECT count(*) FROM uploads WHERE user_id = $1 AND file_id IS NULL`, user).Scan(&unfinished); err != nil || unfinished < maxUnfinished {
		return err
	}
	dropped, err := DropUploads(t, `id IN (SELECT id FROM uploads WHERE user_id = $1
		AND file_id IS NULL AND (active_at IS NULL OR active_at < $2) ORDER BY expires_at, id LIMIT 1)`,
		user, sqldb.Time(t.Now.Add(-uploadActive)))
	if err == nil && dropped == 0 {
		return errTooManyUploads
	}
	return err
}

func readUpload(t *store.Tx, user, id int32) (teleplay.ResumableUpload, error) {
	u, err := scanUpload(t.Now)(t.Row(selectUpload+`AND id = $3`, user, sqldb.Time(t.Now), id))
	if err != nil || u.File != 0 || (u.Document.ID == 0 && !slices.ContainsFunc(u.Segments, waitsForPost)) {
		return u, sqldb.MapNoRows(err, noUpload)
	}
	var c content
	if !slices.ContainsFunc(u.Segments, func(s teleplay.UploadSegment) bool { return s.Document.ID == 0 }) {
		if c, err = contentOf(t, u); err != nil {
			return u, err
		}
	}
	u.Original.Hash = cmp.Or(c.hash, u.Original.Hash)
	p, err := placeUpload(t, u, c)
	if err != nil {
		return u, err
	}
	u.Original.Hash = c.hash // the caption must not have the client's claim
	if u.Folders, err = t.FolderPath(p.owner, p.folder); err != nil {
		return u, err
	}
	if u.Shared, err = t.IsOpen(p.owner, p.folder); err != nil {
		return u, err
	}
	err = t.Row(`SELECT telegram_id FROM users WHERE id = $1`, p.owner).Scan(&u.Owner)
	return u, err
}

// Upload returns an upload of the user.
func (us Uploads) Upload(ctx context.Context, user, id int32) (teleplay.ResumableUpload, error) {
	return store.Read(ctx, us.DB, "read upload", func(t *store.Tx) (teleplay.ResumableUpload, error) {
		return readUpload(t, user, id)
	})
}

// UnfinishedUploads returns the uploads that the user can continue, the most recent one first.
func (us Uploads) UnfinishedUploads(ctx context.Context, user int32) ([]teleplay.ResumableUpload, error) {
	return store.Read(ctx, us.DB, "list uploads", func(t *store.Tx) ([]teleplay.ResumableUpload, error) {
		return store.List(t, scanUpload(t.Now), selectUpload+`AND file_id IS NULL ORDER BY expires_at DESC, id`, user, sqldb.Time(t.Now))
	})
}

// SaveUpload stores Received, Random, Document, Segments and Parts of an unfinished upload, and extends its life. If the
// upload was dropped meanwhile, the posts in Segments are deleted, and the error is ErrNotFound.
func (us Uploads) SaveUpload(ctx context.Context, u teleplay.ResumableUpload) (saved teleplay.ResumableUpload, err error) {
	dropped := false
	err = us.DB.Write(ctx, "store the state of an upload", func(t *store.Tx) (err error) {
		if dropped, err = noteUploadPosts(t, u); err != nil || dropped {
			return err
		}
		const update = `UPDATE uploads SET received = $3, document = $4, expires_at = $5, random_id = $6,
			segments = $7, active_at = $8 WHERE user_id = $1 AND id = $2 AND file_id IS NULL`
		if _, err := t.Exec(update,
			u.User, u.ID, u.Received, sqldb.AsJSON(&u.Document), sqldb.Time(t.Now.Add(uploadLife)), u.Random,
			sqldb.AsJSON(&u.Segments), sqldb.Time(t.Now)); err != nil {
			return err
		}
		if err := storeParts(t, u); err != nil {
			return err
		}
		saved, err = readUpload(t, u.User, u.ID)
		return err
	})
	if err == nil && dropped {
		err = sqldb.MapNoRows(sql.ErrNoRows, noUpload)
	}
	return saved, err
}

// DropUpload forgets an upload, and has the posts of its segments deleted. The file of a finished upload stays in the library.
func (us Uploads) DropUpload(ctx context.Context, user, id int32) error {
	return us.DB.Write(ctx, "delete upload", func(t *store.Tx) error {
		if _, err := readUpload(t, user, id); err != nil {
			return err
		}
		_, err := DropUploads(t, `id = $1`, id)
		return err
	})
}

// FinishUpload adds the file of an upload that is in the storage channel now, with the hash of its parts. It goes where
// placeUpload says. If the upload was dropped meanwhile, the posts in u.Segments are deleted, and the error is ErrNotFound;
// without Segments the file is still added, because its post exists.
func (us Uploads) FinishUpload(ctx context.Context, u teleplay.ResumableUpload, posted teleplay.Upload) (f teleplay.File, err error) {
	dropped := false
	err = us.DB.Write(ctx, "finish upload", func(t *store.Tx) (err error) {
		if len(u.Segments) > 0 {
			if dropped, err = noteUploadPosts(t, u); err != nil || dropped {
				return err
			}
		}
		c, err := takeContent(t, u)
		if err != nil {
			return err
		}
		u.Original.Hash, posted.Chat, posted.File.Modified = c.hash, u.Sender, u.Original.Date()
		place, err := placeUpload(t, u, c)
		if err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE newest_upload SET message = $1 WHERE message < $1`, posted.File.Message); err != nil {
			return err
		}
		numbered, err := t.NumberUpload(posted)
		if err != nil {
			return err
		}
		if f, err = place.store(t, numbered); err != nil {
			return err
		}
		if err := StoreHash(t, f.ID, c.hash); err != nil {
			return err
		}
		const update = `UPDATE uploads SET received = file_size, segments = NULL, file_id = $2 WHERE id = $1`
		if _, err := t.Exec(update, u.ID, f.ID); err != nil || len(posted.OwnThumb.Bytes) == 0 {
			return err
		}
		return tasks.SetThumb(t, f.User, f.ID, posted.OwnThumb)
	})
	if err == nil && dropped {
		err = sqldb.MapNoRows(sql.ErrNoRows, noUpload)
	}
	return f, err
}
