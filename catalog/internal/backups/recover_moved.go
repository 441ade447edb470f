package backups

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// adoptMoved is for a post that no file has. If the post was made after the backup to take the place of a file's
// post, it does so again. known = the post must not become a file of its own.
func adoptMoved(t *store.Tx, p teleplay.Post) (known bool, err error) {
	note, _ := p.Note()
	if !note.Key.Valid() {
		return false, nil
	}
	storage, err := t.Storage()
	if err != nil {
		return false, err
	}
	f, s, err := postWithKey(t, note, p.Media.Size)
	if err != nil {
		return false, err
	}
	// A file that was recovered from a later channel than its first one has another key than the notes name.
	if s.Document != note.Document {
		same, post, err := findPost(t, func(s teleplay.Segment) bool {
			return s.Document == note.Document && storage.Locate(s.Message, s.Address).Channel != storage.Current()
		}, ` FROM (`+store.DocumentsWhere(`f.user_id = (SELECT id FROM users WHERE telegram_id = $1)`)+`) documents`, note.Owner, note.Document)
		if err != nil {
			return false, err
		} else if same.ID != 0 {
			f, s = same, post
		}
	}
	if f.ID == 0 {
		return false, nil
	}
	if storage.Locate(s.Message, s.Address).Channel == storage.Current() && f.Missing.IsZero() {
		return !s.Address.IsZero(), nil // a post that has moved already was posted twice
	}
	if err = t.MovePost(s.Message, p.Message, p.Media.Document); errors.Is(err, teleplay.ErrConflict) {
		return false, nil
	}
	return true, err
}

// findPost returns the first post that fits, or zero values. from is the end of a query with the column file_id.
func findPost(t *store.Tx, fits func(teleplay.Segment) bool, from string, args ...any) (teleplay.File, teleplay.Segment, error) {
	files, err := store.List(t, store.ScanBareFile, store.SelectBareFile+`WHERE f.id IN (SELECT file_id`+from+`)`, args...)
	for _, f := range files {
		if i := slices.IndexFunc(f.Posts(), fits); i >= 0 {
			return f.File, f.Posts()[i], err
		}
	}
	return teleplay.File{}, teleplay.Segment{}, err
}

// postWithKey returns the post that a note names, or zero values. A key without a tag is only a message id, which a library
// that was rebuilt from a later channel has given to another post. So with another document, more must fit.
func postWithKey(t *store.Tx, note teleplay.PostNote, size int64) (teleplay.File, teleplay.Segment, error) {
	f, s, err := findPost(t, func(s teleplay.Segment) bool { return s.Key() == note.Key && s.Size == size }, store.FromPost, note.Key.Number)
	if err != nil || f.ID == 0 || s.Document == note.Document {
		return f, s, err
	}
	var hash string
	var owner int64
	err = t.Row(`SELECT coalesce(content_hash, ''), telegram_id FROM files f JOIN users u ON u.id = f.user_id WHERE f.id = $1`, f.ID).Scan(&hash, &owner)
	otherName := note.Name != "" && !strings.HasPrefix(note.Name, f.Name)
	fits := note.Key.Tag != 0 || s.Document == 0 || !otherName || (!f.Missing.IsZero() && owner == note.Owner)
	if hash != "" && note.Hash != "" {
		fits = hash == note.Hash
	}
	if at := note.Segment; !fits || (at.Count == len(f.Posts()) && f.Posts()[at.Number-1] != s) {
		return teleplay.File{}, teleplay.Segment{}, err
	}
	return f, s, err
}

// MarkChannelMissing marks the files in a former storage channel that refuses the bot. A later post with their content then
// repairs them, and so does the move if the channel answers again.
func (bs Backups) MarkChannelMissing(ctx context.Context, channel int64) error {
	return bs.DB.Write(ctx, "mark the files of a lost channel", func(t *store.Tx) error {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		numbers, err := store.List(t, store.ScanID, `SELECT number FROM (`+store.PlacedPosts(`channel = $1`)+`) posts`, channel)
		if err != nil {
			return err
		}
		return markMissing(t, numbers)
	})
}

// markMissing marks the files of some posts. The command lists them, so their owners get no notice about deleted posts.
func markMissing(t *store.Tx, numbers []int32) error {
	condition := t.DB.Dialect.InList("channel_message_id", "$1")
	for batch := range slices.Chunk(numbers, 500) {
		t.ResetTimeout()
		if err := tasks.MarkMissing(t, nil, condition, sqldb.JSONList(batch...)); err != nil {
			return err
		}
		told := `UPDATE files SET told_missing_at = missing_at WHERE id IN (SELECT file_id FROM (` + store.PostsWhere(condition) + `) posts)`
		if _, err := t.Exec(told, sqldb.JSONList(batch...)); err != nil {
			return err
		}
	}
	return nil
}
