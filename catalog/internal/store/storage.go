package store

import (
	"context"
	"database/sql"
	"errors"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The bot, the uploads and the backups know only message ids of the current storage channel. Files have the numbers of
// their posts. This file translates between the two.

// These are SQL expressions for the ids of storage channels. They are 0 before Bind.
const (
	FirstChannel   = `coalesce((SELECT channel FROM bound_to), 0)`
	CurrentChannel = `coalesce(` + laterChannel + `, ` + FirstChannel + `)`

	laterChannel = `(SELECT channel FROM later_channels ORDER BY id DESC LIMIT 1)`
	// deletesChannel is the current channel as the table channel_deletes names it.
	deletesChannel = `coalesce(` + laterChannel + `, 0)`
)

// StorageMigration is the number of the migration that creates the table later_channels.
const StorageMigration = 46

// Storage returns the library's storage channels. It is empty before Bind.
func (d *DB) Storage(ctx context.Context) (posts.Storage, error) {
	return Read(ctx, d, "read the storage channels", func(t *Tx) (posts.Storage, error) {
		return t.Storage()
	})
}

// Storage does what DB.Storage does.
func (t *Tx) Storage() (posts.Storage, error) { return ScanStorage(t.Row(SelectStorage)) }

// SelectStorage is the query for ScanStorage.
const SelectStorage = `SELECT ` + FirstChannel + `,
	coalesce('[' || string_agg(CAST(channel AS TEXT), ',' ORDER BY id) || ']', 'null') FROM later_channels`

func ScanStorage(row Scanner) (s posts.Storage, err error) {
	err = row.Scan(&s.First, sqldb.AsJSON(&s.Later))
	return s, err
}

// PlacedPosts returns a query for the posts of all files, also of those in the trash, with their places in Telegram. It has
// the columns number, file_id, document_id (0 = unknown), channel, message and attached. The condition may use all of them.
func PlacedPosts(condition string) string {
	const (
		unaddressed = FirstChannel + ` AS channel, p.channel_message_id AS message, false AS attached`
		addressed   = `a.channel, a.message, a.attached`
		ofFile      = `SELECT p.channel_message_id AS number, p.id AS file_id, coalesce(p.document_id, 0) AS document_id, `
		ofSegment   = `SELECT p.channel_message_id AS number, p.file_id, p.document_id, `
		itsAddress  = `a.number = p.channel_message_id`
	)
	queries := []string{
		ofFile + unaddressed + ` FROM files p WHERE NOT p.segmented AND NOT p.addressed`,
		ofFile + addressed + ` FROM files p JOIN post_addresses a ON ` + itsAddress + ` WHERE NOT p.segmented`,
		ofSegment + unaddressed + ` FROM segments p WHERE NOT EXISTS (SELECT 1 FROM post_addresses a WHERE ` + itsAddress + `)`,
		ofSegment + addressed + ` FROM segments p JOIN post_addresses a ON ` + itsAddress,
	}
	for i, query := range queries { // each gets the condition, so that it can use its own indexes
		queries[i] = `SELECT * FROM (` + query + `) placed WHERE ` + condition
	}
	return strings.Join(queries, ` UNION ALL `)
}

// CurrentPosts is PlacedPosts for the current storage channel.
func CurrentPosts(condition string) string {
	return PlacedPosts(`channel = ` + CurrentChannel + ` AND (` + condition + `)`)
}

// FormerPosts is PlacedPosts for the earlier storage channels.
func FormerPosts(condition string) string {
	return PlacedPosts(`channel <> ` + CurrentChannel + `
		AND channel IN (SELECT channel FROM bound_to UNION ALL SELECT channel FROM later_channels) AND (` + condition + `)`)
}

// NewestPost is the SQL for the highest id of a post that the bot has made for a file in the current channel; 0 = there is none.
const NewestPost = `(SELECT coalesce(max(id), 0) FROM (
	SELECT id FROM (SELECT max(channel_message_id) AS id FROM files UNION ALL SELECT max(channel_message_id) FROM segments) numbers
		WHERE NOT EXISTS (SELECT 1 FROM later_channels)
	UNION ALL SELECT max(message) FROM post_addresses WHERE channel = ` + CurrentChannel + ` AND NOT attached) newest WHERE id > 0)`

// OwnPost returns the segment, without its size, for a post that the bot has made in the current channel.
func (t *Tx) OwnPost(message int32, document int64) (teleplay.Segment, error) {
	s, err := scanAddress(t.Row(selectAddress+`WHERE channel = `+CurrentChannel+` AND message = $1 AND NOT attached`, message))
	if !errors.Is(err, sql.ErrNoRows) && (err != nil || s.Document == document) {
		return s, err
	}
	storage, err := t.Storage()
	if err != nil || len(storage.Later) == 0 {
		return teleplay.Segment{Message: message, Document: document}, err
	}
	return t.NumberPost(posts.Address{Channel: storage.Current(), Message: message}, document)
}

// NumberUpload takes an upload whose file has message ids of the current channel, and returns it with the numbers and
// addresses of these posts. Each new post of the bot goes through it exactly once.
func (t *Tx) NumberUpload(u teleplay.Upload) (teleplay.Upload, error) {
	u.File.Document = u.Document
	segments := slices.Clone(u.File.Posts())
	for i, s := range segments {
		own, err := t.OwnPost(s.Message, s.Document)
		if err != nil {
			return u, err
		}
		segments[i].Message, segments[i].Address = own.Message, own.Address
	}
	u.File = u.File.WithSegments(segments)
	return u, nil
}

// DeleteUnusedPosts schedules the deletion of those of these posts that no file has, and that the bot has made in the
// current channel.
func (t *Tx) DeleteUnusedPosts(numbers []int32) error {
	own := `(SELECT coalesce(a.channel, ` + FirstChannel + `) AS channel, coalesce(a.message, n.number) AS message
		FROM (SELECT CAST(j.value ->> 0 AS INTEGER) AS number FROM ` + t.DB.Dialect.JSONRows("$1") + `) n
		LEFT JOIN post_addresses a ON a.number = n.number WHERE NOT coalesce(a.attached, n.number <= 0)) own`
	rows := [][]any{{0}}
	for _, number := range numbers {
		rows = append(rows, []any{number})
	}
	if _, err := t.Exec(`INSERT INTO left_posts SELECT channel, message FROM `+own+` WHERE channel <> `+CurrentChannel+`
		ON CONFLICT DO NOTHING`, sqldb.JSONTable(rows)); err != nil {
		return err
	}
	messages, err := List(t, ScanID, `SELECT message FROM `+own+` WHERE channel = `+CurrentChannel, sqldb.JSONTable(rows))
	if err != nil {
		return err
	}
	return t.DeleteUnusedMessages(messages)
}

// DeleteUnusedMessages schedules the deletion of those of the bot's messages in the current channel that no file has.
func (t *Tx) DeleteUnusedMessages(messages []int32) error {
	used, err := List(t, ScanID, `SELECT message FROM (`+CurrentPosts(`NOT attached AND `+t.DB.Dialect.InList("message", "$1"))+`) posts
		ORDER BY 1`, sqldb.JSONList(messages...))
	if err != nil {
		return err
	}
	for _, message := range Without(messages, used) {
		const insert = `INSERT INTO channel_deletes (channel, message, due_at) VALUES (` + deletesChannel + `, $1, $2) ON CONFLICT DO NOTHING`
		if _, err := t.Exec(insert, message, sqldb.Time(t.Now)); err != nil {
			return err
		}
	}
	return nil
}
