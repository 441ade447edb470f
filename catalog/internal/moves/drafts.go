package moves

import (
	"cmp"
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// unchanged reads a file again. It fails with ErrNotFound if the file is gone, or has got other posts.
func unchanged(t *store.Tx, f teleplay.File) (teleplay.File, error) {
	now, err := store.ScanBareFile(t.Row(store.SelectBareFile+`WHERE f.id = $1`, f.ID))
	if err == nil && !slices.Equal(now.Posts(), f.Posts()) {
		err = teleplay.Fail(teleplay.ErrNotFound, "", "The file has got other posts.")
	}
	return now.File, sqldb.MapNoRows(err, store.NoFile)
}

// SaveDraft stores a draft, and returns it with Document.After, and what its caption must say about the file today.
// It fails with ErrNotFound if the file is gone, or has got other posts.
func (m Moves) SaveDraft(ctx context.Context, f teleplay.File, d repost.Draft) (_ repost.Draft, note teleplay.PostNote, err error) {
	err = m.DB.Write(ctx, "store the draft of a post", func(t *store.Tx) error {
		f, err := unchanged(t, f)
		if err != nil {
			return err
		}
		var newest int32
		if err := t.Row(`SELECT telegram_id, `+store.NewestPost+` FROM users WHERE id = $1`, f.User).Scan(&note.Owner, &newest); err != nil {
			return err
		}
		d.Document.After = cmp.Or(d.Document.After, newest)
		note.Sender, note.Name = note.Owner, f.Name
		if note.Folders, err = t.FolderPath(f.User, f.Folder); err != nil {
			return err
		}
		if note.Shared, err = t.IsOpen(f.User, f.Folder); err != nil {
			return err
		}
		_, err = t.Exec(`INSERT INTO post_drafts (number, start, size, post_key, random_id, document) VALUES ($1, $2, $3, $4, $5, $6)
			ON CONFLICT (number, start, size) DO UPDATE SET random_id = excluded.random_id, document = excluded.document`,
			d.Post, d.Start, d.Length, sqldb.AsJSON(&d.Key), d.Random, sqldb.AsJSON(&d.Document))
		return err
	})
	return d, note, err
}

// Drafts returns the drafts for the posts of a file.
func (m Moves) Drafts(ctx context.Context, f teleplay.File) ([]repost.Draft, error) {
	return m.drafts(ctx, m.DB.Dialect.InList("number", "$1"), sqldb.JSONList(teleplay.PostNumbers(f.Posts())...))
}

// StrayDrafts returns the drafts for which no file waits.
func (m Moves) StrayDrafts(ctx context.Context) ([]repost.Draft, error) {
	return m.drafts(ctx, `NOT EXISTS (SELECT 1 FROM files f JOIN moving_files q ON q.file_id = f.id WHERE f.channel_message_id = d.number)
		AND NOT EXISTS (SELECT 1 FROM segments s JOIN moving_files q ON q.file_id = s.file_id WHERE s.channel_message_id = d.number)`)
}

func (m Moves) drafts(ctx context.Context, condition string, args ...any) ([]repost.Draft, error) {
	return store.ReadList(ctx, m.DB, "read the drafts of posts", func(s store.Scanner) (d repost.Draft, err error) {
		err = s.Scan(&d.Post, &d.Start, &d.Length, sqldb.AsJSON(&d.Key), &d.Random, sqldb.AsJSON(&d.Document))
		return d, err
	}, `SELECT number, start, size, post_key, random_id, document FROM post_drafts d WHERE `+condition, args...)
}

// DropDraft forgets a draft, and has its post deleted unless a file has it. The message 0 means that there is no post.
func (m Moves) DropDraft(ctx context.Context, p repost.Posted) error {
	return m.DB.Write(ctx, "forget the draft of a post", func(t *store.Tx) error {
		if err := deleteDraft(t, p.Piece); err != nil || p.Message == 0 {
			return err
		}
		return t.DeleteUnusedMessages([]int32{p.Message})
	})
}

func deleteDraft(t *store.Tx, p repost.Piece) error {
	_, err := t.Exec(`DELETE FROM post_drafts WHERE number = $1 AND start = $2 AND size = $3`, p.Post, p.Start, p.Length)
	return err
}
