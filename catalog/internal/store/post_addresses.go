package store

import (
	"context"
	"database/sql"
	"errors"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const selectAddress = `SELECT number, document, channel, message, tag, attached FROM post_addresses `

func scanAddress(row Scanner) (s teleplay.Segment, err error) {
	err = row.Scan(&s.Message, &s.Document, &s.Address.Channel, &s.Address.Message, &s.Address.Tag, &s.Address.Attached)
	return s, err
}

// NumberPost returns the segment for a document in the post at an address, without its size. The same post and
// document always get the same key, and keep the mark Attached that they got first. a.Tag is ignored.
func (t *Tx) NumberPost(a posts.Address, document int64) (teleplay.Segment, error) {
	s, err := scanAddress(t.Row(selectAddress+`WHERE channel = $1 AND message = $2 AND document = $3`, a.Channel, a.Message, document))
	for attempt := 0; errors.Is(err, sql.ErrNoRows); attempt++ {
		key := posts.NewKey(a.Channel, a.Message, document, attempt)
		a.Tag = key.Tag
		if n, err := t.Exec(`INSERT INTO post_addresses (number, tag, channel, message, document, attached) VALUES ($1, $2, $3, $4, $5, $6)
			ON CONFLICT (number) DO NOTHING`, key.Number, int32(key.Tag), a.Channel, a.Message, document, a.Attached); err != nil || n > 0 {
			return teleplay.Segment{Message: key.Number, Document: document, Address: a}, err
		}
	}
	return s, err
}

// Locate returns the address and the document of a post, but not its size. The tag 0 stands for any tag. Locate fails
// with ErrNotFound unless a file has the post, also in the trash. A ticket has its addresses, and works without Locate.
func (d *DB) Locate(ctx context.Context, key posts.Key) (s teleplay.Segment, err error) {
	err = d.Read(ctx, "find the address of a post", func(t *Tx) error {
		s, err = scanAddress(t.Row(`SELECT channel_message_id, coalesce(a.document, document_id), coalesce(a.channel, 0), coalesce(a.message, 0),
			coalesce(a.tag, 0), coalesce(a.attached, false)`+FromPost+` LEFT JOIN post_addresses a ON a.number = channel_message_id
			WHERE $2 IN (0, a.tag)`, key.Number, int32(key.Tag)))
		return sqldb.MapNoRows(err, NoFile)
	})
	return s, err
}
