package store

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxDuplicates is how many files Duplicates returns for one document at most. If the user has
// more, they appear when the user has deleted some of the first ones.
const maxDuplicates = 20

// Duplicates returns one page of groups of the user's duplicates outside the trash. The files in a
// group belong to the same Telegram documents, so they have the same content. A group begins with
// the oldest file and has at most maxDuplicates files. Attached files are no duplicates.
func (d *DB) Duplicates(ctx context.Context, user int32, page, perPage int) (groups [][]teleplay.File, err error) {
	type copy struct {
		document int64
		id       int32
	}
	err = d.Read(ctx, "list files with the same content", func(t *Tx) error {
		copies, err := List(t, func(s Scanner) (c copy, err error) {
			err = s.Scan(&c.document, &c.id)
			return c, err
		}, `SELECT document_id, id FROM (
				SELECT document_id, id, row_number() OVER (PARTITION BY document_id ORDER BY created_at, id) AS n FROM files
				WHERE user_id = $1 AND deleted_at IS NULL AND NOT attached AND document_id IN (
					SELECT document_id FROM doubles d WHERE user_id = $1
						AND EXISTS (SELECT 1 FROM files f WHERE f.user_id = $1 AND f.document_id = d.document_id
							AND f.deleted_at IS NULL AND NOT f.attached LIMIT 1 OFFSET 1)
					ORDER BY document_id LIMIT $2 OFFSET $3)) copies
			WHERE n <= $4 ORDER BY document_id, n`, user, perPage, int64(page-1)*int64(perPage), maxDuplicates)
		if err != nil {
			return err
		}
		ids := make([]int32, len(copies))
		for i, c := range copies {
			ids[i] = c.id
		}
		files, err := t.filesByID(user, ids)
		for i, c := range copies {
			if i == 0 || c.document != copies[i-1].document {
				groups = append(groups, nil)
			}
			last := &groups[len(groups)-1]
			*last = append(*last, files[c.id])
		}
		return err
	})
	return groups, err
}

// NoteDuplicate records a Telegram document in the table doubles if the user has more than one file
// of it. Files in the trash count, too. If document is 0, the id of the document is unknown, and
// NoteDuplicate does nothing.
func (t *Tx) NoteDuplicate(user int32, document int64) error {
	if document == 0 {
		return nil
	}
	twice, err := t.Exists(`SELECT 1 FROM files WHERE user_id = $1 AND document_id = $2 AND NOT attached LIMIT 1 OFFSET 1`, user, document)
	if err == nil && twice {
		_, err = t.Exec(`INSERT INTO doubles (user_id, document_id) VALUES ($1, $2) ON CONFLICT DO NOTHING`, user, document)
	}
	return err
}

// PruneDuplicates removes Telegram documents from the table doubles if the user has only one file
// of them left, or none.
func (t *Tx) PruneDuplicates(user int32) error {
	_, err := t.Exec(`DELETE FROM doubles WHERE user_id = $1
		AND NOT EXISTS (SELECT 1 FROM files f WHERE f.user_id = $1 AND f.document_id = doubles.document_id AND NOT f.attached LIMIT 1 OFFSET 1)`, user)
	return err
}
