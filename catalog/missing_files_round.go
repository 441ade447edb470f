package catalog

import (
	"context"
	"database/sql"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
)

// PostChecks is the part of the catalog for the leader's search for posts that have lost their files.
type PostChecks struct{ db *DB }

// PostChecksOf returns that part of a catalog.
func PostChecksOf(d *DB) PostChecks { return PostChecks{d} }

// Round returns what SetRound has stored last, or zero values.
func (c PostChecks) Round(ctx context.Context) (began time.Time, next int32, err error) {
	err = c.db.read(ctx, "read the position of the comparison with the storage channel", func(t *tx) error {
		err := t.row(`SELECT began_at, next_post FROM post_round`).Scan((*dbTime)(&began), &next)
		if errors.Is(err, sql.ErrNoRows) {
			return nil
		}
		return err
	})
	return began, next, err
}

// SetRound stores when the last comparison of all posts began, and with which post it continues; 0 = it has ended.
func (c PostChecks) SetRound(ctx context.Context, began time.Time, next int32) error {
	return c.db.write(ctx, "store the position of the comparison with the storage channel", func(t *tx) error {
		_, err := t.exec(`INSERT INTO post_round VALUES (1, $1, $2)
			ON CONFLICT (id) DO UPDATE SET began_at = excluded.began_at, next_post = excluded.next_post`,
			dbTime(began), next)
		return err
	})
}

// PostsFrom returns the ids of the first n posts of files and segments from the id first on, also of those in the trash.
func (c PostChecks) PostsFrom(ctx context.Context, first int32, n int) (ids []int32, err error) {
	err = c.db.read(ctx, "list the posts of files", func(t *tx) error {
		ids, err = list(t, scanID, `SELECT channel_message_id
			FROM (`+postsWhere(`channel_message_id >= $1`)+` ORDER BY 1`+limit(0, n)+`) posts ORDER BY 1`, first)
		return err
	})
	return ids, err
}

// Suspects returns those of the ids whose files DB.MarkMissing would newly mark. It changes nothing.
func (c PostChecks) Suspects(ctx context.Context, ids []int32, posts []teleplay.Post) (suspects []int32, err error) {
	err = c.db.read(ctx, "compare posts with their files", func(t *tx) error {
		stored, err := storedPosts(t, c.db.dialect.inList("channel_message_id", "$1"), jsonList(ids...))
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

// untoldFiles is the condition for missing files whose owners do not know that yet.
const untoldFiles = `missing_at IS NOT NULL AND deleted_at IS NULL AND (told_missing_at IS NULL OR told_missing_at <> missing_at)`

// TellOwners stores one notice for each owner of missing files that no notice has counted yet. It waits until none of
// an owner's files has been marked for the time quiet, but at most for the time longest. text gets the names of
// the first maxNames files, and the number of all.
func (c PostChecks) TellOwners(ctx context.Context, quiet, longest time.Duration, maxNames int, text func(names []string, count int) string) error {
	var owners []teleplay.User
	tell := func(t *tx) (err error) {
		if err := t.raiseTimeout(); err != nil {
			return err
		}
		owners, err = list(t, func(s scanner) (u teleplay.User, err error) {
			err = s.Scan(&u.ID, &u.TelegramID)
			return u, err
		}, `SELECT u.id, u.telegram_id FROM users u WHERE `+botCanWrite+` AND u.id IN (SELECT user_id FROM files`+c.db.dialect.indexedBy("files_missing")+`
			WHERE `+untoldFiles+` GROUP BY user_id HAVING max(missing_at) <= $1 OR min(missing_at) <= $2)`,
			dbTime(t.now.Add(-quiet)), dbTime(t.now.Add(-longest)))
		if err != nil || !t.writes {
			return err
		}
		for _, u := range owners {
			names, err := list(t, func(s scanner) (name string, err error) {
				err = s.Scan(&name)
				return name, err
			}, `SELECT file_name FROM files WHERE user_id = $1 AND `+untoldFiles+` ORDER BY file_size DESC, channel_message_id`+limit(0, maxNames), u.ID)
			if err != nil {
				return err
			}
			count, err := t.exec(`UPDATE files SET told_missing_at = missing_at WHERE user_id = $1 AND `+untoldFiles, u.ID)
			if err != nil {
				return err
			}
			if err := t.notify([]int64{u.TelegramID}, text(names, int(count))); err != nil {
				return err
			}
		}
		return nil
	}
	const what = "tell owners about their missing files"
	if err := c.db.read(ctx, what, tell); err != nil || len(owners) == 0 {
		return err
	}
	return c.db.write(ctx, what, tell)
}
