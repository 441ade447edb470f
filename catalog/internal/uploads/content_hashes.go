package uploads

import (
	"context"
	"fmt"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// storeParts adds the parts of an unfinished upload. A part that was sent again replaces the earlier one.
func storeParts(t *store.Tx, u teleplay.ResumableUpload) error {
	var rows [][]any
	seen := map[int]bool{}
	for i := len(u.Parts) - 1; i >= 0; i-- {
		if p := u.Parts[i]; !seen[p.Index] {
			seen[p.Index], rows = true, append(rows, []any{u.ID, p.Index, p.Sum[:], p.Zeros})
		}
	}
	return t.InsertRows(`INSERT INTO upload_parts (upload_id, part, sha256, zeros) VALUES `, rows,
		` ON CONFLICT (upload_id, part) DO UPDATE SET sha256 = excluded.sha256, zeros = excluded.zeros`)
}

// partsOf returns the stored parts of an upload in their order.
func partsOf(t *store.Tx, upload int32) ([]fingerprint.Part, error) {
	if err := t.RaiseTimeout(); err != nil {
		return nil, err
	}
	return store.List(t, func(s store.Scanner) (p fingerprint.Part, err error) {
		var sum []byte
		if err = s.Scan(&p.Index, &sum, &p.Zeros); err == nil && copy(p.Sum[:], sum) != len(p.Sum) {
			err = fmt.Errorf("part %d of upload %d has an invalid sum", p.Index, upload)
		}
		return p, err
	}, `SELECT part, sha256, zeros FROM upload_parts WHERE upload_id = $1 ORDER BY part`, upload)
}

// content is what the node has learned from the bytes of an upload.
type content struct {
	received    bool   // true = the upload is being finished
	hash        string // "" = an older version has received some parts
	mostlyZeros bool
}

// contentOf returns the content of an upload whose parts have all arrived.
func contentOf(t *store.Tx, u teleplay.ResumableUpload) (c content, err error) {
	parts, err := partsOf(t, u.ID)
	var sums []fingerprint.Sum
	var zeros int64
	for _, p := range parts {
		sums, zeros = append(sums, p.Sum), zeros+int64(p.Zeros)
	}
	c.mostlyZeros = 2*zeros > u.Size
	if int64(len(parts))*fingerprint.PartSize >= u.Size {
		c.hash = fingerprint.Hash(sums)
	}
	return c, err
}

// takeContent does that at the end of the upload, and deletes its parts.
func takeContent(t *store.Tx, u teleplay.ResumableUpload) (c content, err error) {
	if err := storeParts(t, u); err != nil {
		return c, err
	}
	if c, err = contentOf(t, u); err == nil {
		c.received = true
		_, err = t.Exec(`DELETE FROM upload_parts WHERE upload_id = $1`, u.ID)
	}
	return c, err
}

// StoreHash gives a file a hash, unless that is "".
func StoreHash(t *store.Tx, file int32, hash string) (err error) {
	if hash != "" {
		_, err = t.Exec(`UPDATE files SET content_hash = $2 WHERE id = $1`, file, hash)
	}
	return err
}

// SetHash stores the hash of what was read from the posts of a file, unless the file has got other posts meanwhile. It
// returns the hash that the file had before; "" = none.
func (s Sources) SetHash(ctx context.Context, f teleplay.File, hash string) (before string, err error) {
	err = s.DB.Write(ctx, "store the hash of a file", func(t *store.Tx) error {
		const query = `SELECT coalesce(content_hash, '') FROM files WHERE id = $1 AND channel_message_id = $2`
		if err := t.Row(query, f.ID, f.Message).Scan(&before); err != nil || before == hash {
			return sqldb.MapNoRows(err, store.NoFile)
		}
		return StoreHash(t, f.ID, hash)
	})
	return before, err
}
