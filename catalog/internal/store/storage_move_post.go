package store

import (
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// MovePost records that the bytes of a post are now in a message that the bot has made in the current channel. The post
// keeps its key, so nothing that was cached or learned about its file changes. The old message is not deleted.
//
// MovePost fails with ErrNotFound if no file has the post, and with ErrConflict if another post has or had the message. It
// has then changed nothing.
func (t *Tx) MovePost(number, message int32, document int64) error {
	f, err := ScanFile(t.Row(SelectFileAsOwner+`WHERE f.id IN (SELECT file_id`+FromPost+`)`, number))
	if err != nil {
		return sqldb.MapNoRows(err, NoFile)
	}
	storage, err := t.Storage()
	if err != nil {
		return err
	}
	segments := f.Posts()
	for i, s := range segments {
		if s.Message != number {
			continue
		}
		segments[i].Document, segments[i].Address = document, posts.Address{Channel: storage.Current(), Message: message, Tag: s.Address.Tag}
		if err := t.readdress(storage.Locate(number, s.Address), segments[i]); err != nil {
			return err
		}
	}
	return t.noteMoved(f, segments)
}

// readdress stores the new address and document of a post.
func (t *Tx) readdress(old posts.Address, s teleplay.Segment) error {
	to := s.Address
	if taken, err := t.Exists(`SELECT 1 FROM (`+PlacedPosts(`channel = $1 AND message = $2 AND number <> $3`)+`) posts
		UNION ALL SELECT 1 FROM post_addresses WHERE channel = $1 AND message = $2 AND number <> $3`, to.Channel, to.Message, s.Message); err != nil {
		return err
	} else if taken {
		return teleplay.Fail(teleplay.ErrConflict, "already_stored", "This post belongs to another file of the library.")
	}
	if _, err := t.Exec(`INSERT INTO left_posts (channel, message) VALUES ($1, $2) ON CONFLICT DO NOTHING`, old.Channel, old.Message); err != nil {
		return err
	}
	// Changes of the old message no longer reach the file. If it was edited, it has a second file, which still follows it.
	const release = `UPDATE attached_posts SET number = 0 WHERE channel = $1 AND message = $2 AND number = $3`
	if _, err := t.Exec(release, old.Channel, old.Message, s.Message); err != nil {
		return err
	}
	if _, err := t.Exec(`INSERT INTO post_addresses (number, tag, channel, message, document, attached) VALUES ($1, $2, $3, $4, $5, false)
		ON CONFLICT (number) DO UPDATE SET channel = excluded.channel, message = excluded.message, document = excluded.document, attached = false`,
		s.Message, int32(to.Tag), to.Channel, to.Message, s.Document); err != nil {
		return err
	}
	_, err := t.Exec(`UPDATE segments SET document_id = $2, missing = false WHERE channel_message_id = $1`, s.Message, s.Document)
	return err
}

// noteMoved updates the row of a file after one of its posts has moved. The file is attached until its last post has moved.
func (t *Tx) noteMoved(f teleplay.File, segments []teleplay.Segment) error {
	content, attached := ContentID(segments), false
	for _, s := range segments {
		attached = attached || s.Address.Attached
	}
	if _, err := t.Exec(`UPDATE files SET document_id = $2, addressed = $3, attached = $4,
		missing_at = CASE WHEN EXISTS (SELECT 1 FROM segments WHERE file_id = $1 AND missing) THEN missing_at END WHERE id = $1`,
		f.ID, sqldb.NullIfZero(content), !segments[0].Address.IsZero(), attached); err != nil {
		return err
	}
	if err := t.NoteDuplicate(f.User, content); err != nil || !f.Deleted.IsZero() {
		return err
	}
	return t.Announce(f.User, "file", "changed", f.ID)
}
