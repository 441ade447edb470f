// Package moves stores which files wait for new posts, and gives them these posts. Package mover makes them.
package moves

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Moves implements mover.Catalog.
type Moves struct{ DB *store.DB }

var (
	formerFiles = `SELECT file_id FROM (` + store.FormerPosts(`true`) + `) former_posts`
	// These queries compare the queue with the posts that the files have now.
	unqueuedFiles = formerFiles + ` EXCEPT SELECT file_id FROM moving_files WHERE former`
	settledFiles  = `SELECT file_id FROM moving_files WHERE former EXCEPT ` + formerFiles
)

// isNewMove has a row if the library has switched to a channel of which the table moves does not know yet.
const isNewMove = `SELECT 1 FROM later_channels WHERE NOT EXISTS (SELECT 1 FROM moves WHERE channel = ` + store.CurrentChannel + `) LIMIT 1`

// Storage returns the storage channels.
func (m Moves) Storage(ctx context.Context) (posts.Storage, error) { return m.DB.Storage(ctx) }

// Refresh makes the files with a post in a former storage channel those of the move. After a switch it begins to count again.
func (m Moves) Refresh(ctx context.Context) error {
	const what = "list the files that must move"
	var due bool
	err := m.DB.Read(ctx, what, func(t *store.Tx) error {
		if moved, err := t.Exists(`SELECT 1 FROM later_channels`); err != nil || !moved {
			return err
		}
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		return t.Row(`SELECT EXISTS (` + isNewMove + `) OR EXISTS (` + unqueuedFiles + `) OR EXISTS (` + settledFiles + `)`).Scan(&due)
	})
	if err != nil || !due {
		return err
	}
	return m.DB.Write(ctx, what, func(t *store.Tx) error {
		begins, err := t.Exists(isNewMove)
		if err != nil {
			return err
		}
		statements := t.DB.Dialect.RemoveTimeouts()
		if begins {
			// The posts of the drafts stay, because nothing is deleted in a former channel.
			statements = append(statements, `DELETE FROM post_drafts`, `DELETE FROM moves`,
				`INSERT INTO moves (id, channel) VALUES (1, `+store.CurrentChannel+`)`)
		}
		statements = append(statements, `DELETE FROM moving_files WHERE file_id IN (`+settledFiles+`)`,
			`INSERT INTO moving_files (file_id, former) SELECT file_id, true FROM (`+unqueuedFiles+`) unqueued WHERE true
				ON CONFLICT (file_id) DO UPDATE SET former = true`)
		for _, statement := range statements {
			if _, err := t.Exec(statement); err != nil {
				return err
			}
			t.ResetTimeout()
		}
		return nil
	})
}

// Enqueue queues files for posting again, also if they count as lost.
func (m Moves) Enqueue(ctx context.Context, files ...int32) error {
	return store.Exec(ctx, m.DB, "ask to send files again",
		`INSERT INTO moving_files (file_id, former) SELECT id, false FROM files WHERE `+m.DB.Dialect.InList("id", "$1")+`
			ON CONFLICT (file_id) DO UPDATE SET lost = false`, sqldb.JSONList(files...))
}

// Waiting returns the ids of the files that wait, either in the trash or outside it, the oldest first.
func (m Moves) Waiting(ctx context.Context, inTrash, alsoLost bool) ([]int32, error) {
	return m.ids(ctx, `SELECT f.id FROM moving_files q CROSS JOIN files f WHERE f.id = q.file_id AND (f.deleted_at IS NOT NULL) = $1
		AND ($2 OR NOT q.lost OR f.missing_at IS NULL) ORDER BY q.former, f.created_at, f.id`, inTrash, alsoLost)
}

// Stored returns the ids of the files that a move to a further channel would take along.
func (m Moves) Stored(ctx context.Context) ([]int32, error) {
	return m.ids(ctx, formerFiles+` UNION SELECT file_id FROM (`+store.CurrentPosts(`true`)+`) current_posts`)
}

func (m Moves) ids(ctx context.Context, query string, args ...any) (ids []int32, err error) {
	err = m.DB.Read(ctx, "list the files of a move", func(t *store.Tx) error {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		ids, err = store.List(t, store.ScanID, query, args...)
		return err
	})
	return ids, err
}

// Files loads a batch of up to a few hundred files, the oldest first, and skips unknown ids. They have the fields of a store.BareFile, and Deleted.
func (m Moves) Files(ctx context.Context, ids []int32) (files []repost.File, err error) {
	err = m.DB.Read(ctx, "read the files of a move", func(t *store.Tx) error {
		where, err := t.Whereabouts()
		if err != nil {
			return err
		}
		bare := map[int32]teleplay.File{}
		if err := t.EachBareFile("f.id", ids, func(f store.BareFile) { bare[f.ID] = f.File }); err != nil {
			return err
		}
		files, err = store.List(t, func(s store.Scanner) (f repost.File, err error) {
			var row teleplay.File
			err = s.Scan(&row.ID, (*sqldb.Time)(&row.Deleted), &f.Hash, &f.ReadsAs, &f.WasAttached, &f.Former, &f.Lost)
			f.File = bare[row.ID]
			f.Deleted = row.Deleted
			if where.IsOutsideStorage(f.File) {
				f.Channel = where.Of(f.File).Channel
			}
			return f, err
		}, `SELECT f.id, f.deleted_at, coalesce(f.content_hash, ''), f.reads_as, f.was_attached, coalesce(q.former, false), coalesce(q.lost, false)
			FROM files f LEFT JOIN moving_files q ON q.file_id = f.id
			WHERE `+t.DB.Dialect.InList("f.id", "$1")+` ORDER BY f.created_at, f.id`, sqldb.JSONList(ids...))
		return err
	})
	return files, err
}

// MissingPosts returns the numbers of a file's segments that are marked as missing.
func (m Moves) MissingPosts(ctx context.Context, file int32) ([]int32, error) {
	return m.ids(ctx, `SELECT channel_message_id FROM segments WHERE file_id = $1 AND missing`, file)
}
