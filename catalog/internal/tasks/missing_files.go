package tasks

import (
	"context"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// DocumentIn returns Telegram's id of the document that the library has stored in a post; 0 = it is
// not known. It fails with ErrNotFound if no file has this post, also in the trash.
func (ts Tasks) DocumentIn(ctx context.Context, post int32) (document int64, err error) {
	err = ts.DB.Read(ctx, "read the document of a post", func(t *store.Tx) error {
		return sqldb.MapNoRows(t.Row(`SELECT document_id`+store.FromPost, post).Scan(&document), store.NoFile)
	})
	return document, err
}

// MarkMissing records which files the storage channel has lost. The caller has asked Telegram for the posts in ids,
// and posts is the answer.
//
// A file is marked as missing if one of its posts is gone or no longer has the file's document. The mark is removed
// when all its posts have their documents again. Nothing else about the file changes.
func (ts Tasks) MarkMissing(ctx context.Context, ids []int32, posts []teleplay.Post) error {
	return ts.DB.Write(ctx, "mark missing files", func(t *store.Tx) error {
		return MarkMissing(t, posts, ts.DB.Dialect.InList("channel_message_id", "$1"), sqldb.JSONList(ids...))
	})
}

// storedPost is a post of a file. Message and Document are those of the post.
type storedPost struct {
	teleplay.File
	segmented, missing bool // missing is set only for a segment
}

func (p storedPost) isMarked() bool { return p.missing || (!p.segmented && !p.Missing.IsZero()) }

// storedPosts returns the posts that a condition for PostsWhere selects. Those of one file follow each other.
func storedPosts(t *store.Tx, condition string, args ...any) ([]storedPost, error) {
	return store.List(t, func(s store.Scanner) (p storedPost, err error) {
		err = s.Scan(&p.ID, &p.User, &p.Message, &p.Document, (*sqldb.Time)(&p.Missing), (*sqldb.Time)(&p.Deleted), &p.segmented, &p.missing)
		return p, err
	}, `SELECT f.id, f.user_id, p.channel_message_id, p.document_id, f.missing_at,
		f.deleted_at, f.segmented, coalesce(s.missing, false) FROM (`+store.PostsWhere(condition)+`) p
		JOIN files f ON f.id = p.file_id LEFT JOIN segments s ON s.channel_message_id = p.channel_message_id ORDER BY f.channel_message_id`, args...)
}

// postedDocuments has the document of each post in which Telegram has one.
type postedDocuments map[int32]int64

func documentsOf(posts []teleplay.Post) postedDocuments {
	documents := postedDocuments{}
	for _, p := range posts {
		if p.Media != nil {
			documents[p.Message] = p.Media.Document
		}
	}
	return documents
}

func (d postedDocuments) have(p storedPost) bool {
	document, posted := d[p.Message]
	return posted && (document == p.Document || document == 0 || p.Document == 0)
}

// MarkMissing does what Tasks.MarkMissing does, for the posts that a condition for PostsWhere selects.
func MarkMissing(t *store.Tx, posts []teleplay.Post, condition string, args ...any) error {
	documents := documentsOf(posts)
	stored, err := storedPosts(t, condition, args...)
	if err != nil {
		return err
	}
	changed := map[int32][]int32{} // files outside the trash, by their owners
	for i, f := range stored {
		there := documents.have(f)
		if f.segmented {
			if there == f.missing {
				if _, err := t.Exec(`UPDATE segments SET missing = $2 WHERE channel_message_id = $1`, f.Message, !there); err != nil {
					return err
				}
			}
			if i+1 < len(stored) && stored[i+1].ID == f.ID {
				continue // the file is marked after the last of its posts
			}
			if err := t.Row(`SELECT NOT EXISTS (SELECT 1 FROM segments WHERE file_id = $1 AND missing)`, f.ID).Scan(&there); err != nil {
				return err
			}
		}
		if there == f.Missing.IsZero() {
			continue
		}
		var since sqldb.Time
		if !there {
			since = sqldb.Time(t.Now)
			// Only a backup can bring such a file back, and the nodes may keep its last copy.
			if err := t.NoteUrgent(); err != nil {
				return err
			}
		}
		if _, err := t.Exec(`UPDATE files SET missing_at = $2 WHERE id = $1`, f.ID, since); err != nil {
			return err
		}
		if f.Deleted.IsZero() {
			changed[f.User] = append(changed[f.User], f.ID)
		}
	}
	for _, user := range slices.Sorted(maps.Keys(changed)) {
		if err := t.Announce(user, "file", "changed", changed[user]...); err != nil {
			return err
		}
	}
	return nil
}
