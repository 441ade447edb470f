package tasks

import (
	"context"
	"database/sql"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// PostChecks is the part of the catalog for the leader's search for posts that have lost their files.
type PostChecks struct{ DB *store.DB }

// Round returns what SetRound has stored last, or zero values.
func (c PostChecks) Round(ctx context.Context) (began time.Time, next int32, err error) {
	err = c.DB.Read(ctx, "read the position of the comparison with the storage channel", func(t *store.Tx) error {
		err := t.Row(`SELECT began_at, next_post FROM post_round`).Scan((*sqldb.Time)(&began), &next)
		if errors.Is(err, sql.ErrNoRows) {
			return nil
		}
		return err
	})
	return began, next, err
}

// SetRound stores when the last comparison of all posts began, and with which post it continues; 0 = it has ended.
func (c PostChecks) SetRound(ctx context.Context, began time.Time, next int32) error {
	return store.Exec(ctx, c.DB, "store the position of the comparison with the storage channel", `INSERT INTO post_round VALUES (1, $1, $2)
		ON CONFLICT (id) DO UPDATE SET began_at = excluded.began_at, next_post = excluded.next_post`,
		sqldb.Time(began), next)
}

// PostsFrom returns the numbers of the first n posts of files and segments from the number first on, also of those in the
// trash. It leaves out attached posts.
func (c PostChecks) PostsFrom(ctx context.Context, first int32, n int) (ids []int32, err error) {
	err = c.DB.Read(ctx, "list the posts of files", func(t *store.Tx) error {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		const own = `channel_message_id >= $1 AND NOT EXISTS (SELECT 1 FROM post_addresses a WHERE a.number = channel_message_id AND a.attached)`
		ids, err = store.List(t, store.ScanID, `SELECT channel_message_id
			FROM (`+store.PostsWhere(own)+` ORDER BY 1`+store.Limit(0, n)+`) posts ORDER BY 1`, first)
		return err
	})
	return ids, err
}

// Addresses returns the addresses of those posts that belong to a file, and whose number is not their id in the current channel.
func (c PostChecks) Addresses(ctx context.Context, numbers []int32) (map[int32]posts.Address, error) {
	addresses := map[int32]posts.Address{}
	err := c.DB.Read(ctx, "read the addresses of posts", func(t *store.Tx) error {
		_, err := store.List(t, func(s store.Scanner) (number int32, err error) {
			var a posts.Address
			err = s.Scan(&number, &a.Channel, &a.Message, &a.Tag, &a.Attached)
			addresses[number] = a
			return number, err
		}, `SELECT channel_message_id, coalesce(channel, `+store.FirstChannel+`), coalesce(message, channel_message_id),
			coalesce(tag, 0), coalesce(attached, false) FROM (`+store.PostsWhere(c.DB.Dialect.InList("channel_message_id", "$1"))+`) p
			LEFT JOIN post_addresses ON number = channel_message_id
			WHERE number IS NOT NULL OR EXISTS (SELECT 1 FROM later_channels)`, sqldb.JSONList(numbers...))
		return err
	})
	return addresses, err
}

// IsOriginal returns false if the library has stored another document in this message of the current channel.
func (c PostChecks) IsOriginal(ctx context.Context, message int32, document int64) (original bool, err error) {
	err = c.DB.Read(ctx, "compare the document of a post", func(t *store.Tx) error {
		other := store.CurrentPosts(`message = $1 AND NOT attached AND document_id <> 0 AND document_id <> $2`)
		replaced, err := t.Exists(`SELECT 1 FROM (`+other+`) posts`, message, document)
		original = !replaced
		return err
	})
	return original, err
}

// Suspects returns those of the ids whose files Tasks.MarkMissing would newly mark. It changes nothing.
func (c PostChecks) Suspects(ctx context.Context, ids []int32, posts []teleplay.Post) (suspects []int32, err error) {
	err = c.DB.Read(ctx, "compare posts with their files", func(t *store.Tx) error {
		stored, err := storedPosts(t, c.DB.Dialect.InList("channel_message_id", "$1"), sqldb.JSONList(ids...))
		documents := documentsOf(posts)
		suspects = nil
		for _, p := range stored {
			if !p.isMarked() && !documents.have(p) {
				suspects = append(suspects, p.Message)
			}
		}
		return err
	})
	slices.Sort(suspects)
	return suspects, err
}

// CountMissing counts the missing files that their owners can repair or delete. Attached files and those of removed people do not count.
func (c PostChecks) CountMissing(ctx context.Context) (n int, err error) {
	err = c.DB.Read(ctx, "count the missing files", func(t *store.Tx) error {
		users, err := t.AllowedUsers(`NOT is_profile`)
		if err != nil {
			return err
		}
		return t.Row(`SELECT count(*) FROM files f`+c.DB.Dialect.IndexedBy("files_missing")+`WHERE `+store.IsMissing+`
			AND NOT f.attached AND `+c.DB.Dialect.InList("f.user_id + 0", "$1"), sqldb.JSONList(users...)).Scan(&n)
	})
	return n, err
}

// untoldFiles is the condition for missing files whose owners do not know that yet. People tidy up their own
// channels, so attached files need no notice.
const untoldFiles = `missing_at IS NOT NULL AND deleted_at IS NULL AND NOT attached AND (told_missing_at IS NULL OR told_missing_at <> missing_at)`

// TellOwners stores one notice for each owner of missing files that no notice has counted yet. It waits until none of
// an owner's files has been marked for the time quiet, but at most for the time longest. text gets the names of
// the first maxNames files, and the number of all.
func (c PostChecks) TellOwners(
	ctx context.Context, quiet, longest time.Duration, maxNames int, text func(l *texts.Language, names []string, count int) string,
) error {
	var owners []teleplay.User
	tell := func(t *store.Tx) (err error) {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		owners, err = store.List(t, func(s store.Scanner) (u teleplay.User, err error) {
			err = s.Scan(&u.ID, &u.TelegramID)
			return u, err
		}, `SELECT u.id, u.telegram_id FROM users u WHERE `+store.BotCanWrite+`
			AND u.id IN (SELECT user_id FROM files`+c.DB.Dialect.IndexedBy("files_missing")+`
			WHERE `+untoldFiles+` GROUP BY user_id HAVING max(missing_at) <= $1 OR min(missing_at) <= $2)`,
			sqldb.Time(t.Now.Add(-quiet)), sqldb.Time(t.Now.Add(-longest)))
		if err != nil || !t.Writes {
			return err
		}
		for _, u := range owners {
			names, err := store.List(t, func(s store.Scanner) (name string, err error) {
				err = s.Scan(&name)
				return name, err
			}, `SELECT file_name FROM files WHERE user_id = $1 AND `+untoldFiles+` ORDER BY file_size DESC, channel_message_id`+store.Limit(0, maxNames), u.ID)
			if err != nil {
				return err
			}
			count, err := t.Exec(`UPDATE files SET told_missing_at = missing_at WHERE user_id = $1 AND `+untoldFiles, u.ID)
			if err != nil {
				return err
			}
			notice := func(l *texts.Language) teleplay.Outgoing { return teleplay.Outgoing{Text: text(l, names, int(count))} }
			if err := t.NotifyViewer(u.TelegramID, notice); err != nil {
				return err
			}
		}
		return nil
	}
	const what = "tell owners about their missing files"
	if err := c.DB.Read(ctx, what, tell); err != nil || len(owners) == 0 {
		return err
	}
	return c.DB.Write(ctx, what, tell)
}
