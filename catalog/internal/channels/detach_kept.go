package channels

import (
	"context"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/keeps"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A kept file leaves the library with its channel only if its owner can get it back by attaching the channel again.

// keptFiles returns the kept files that have one of these posts, and the numbers of all their posts.
func keptFiles(t *store.Tx, numbers []int32) (files, posts []int32, err error) {
	all, err := store.List(t, store.ScanID, `SELECT id FROM files WHERE `+hasListedPost(t), sqldb.JSONList(numbers...))
	if err != nil {
		return nil, nil, err
	}
	kept, err := keeps.KeptOrLast(t, all)
	if err != nil {
		return nil, nil, err
	}
	files = slices.Sorted(maps.Keys(kept))
	err = t.EachBareFile("f.id", files, func(f store.BareFile) {
		posts = append(posts, teleplay.PostNumbers(f.Posts())...)
	})
	return files, posts, err
}

// confirmKept asks Telegram for the posts of the kept files that the next removal concerns, because nobody may have noticed
// their loss yet. It returns the last message of that removal too; 0 = the channel is not detached, or has no posts left.
func (cs *Channels) confirmKept(ctx context.Context, telegramID int64) (last int32, confirmed []teleplay.Post, err error) {
	var kept []int32
	err = cs.DB.Read(ctx, "list the kept files of a detached channel", func(t *store.Tx) error {
		var refusal attach.State
		numbers, err := store.List(t, func(s store.Scanner) (number int32, err error) {
			err = s.Scan(&last, &number, &refusal)
			return number, err
		}, `SELECT p.message, coalesce(p.number, 0), c.refusal FROM attached_channels c JOIN attached_posts p ON p.channel = c.channel
			WHERE c.channel = $1 AND c.detached ORDER BY p.message LIMIT $2`, telegramID, postsPerRemoval)
		if err == nil && len(numbers) > 0 && refusal != attach.NoAccess {
			_, kept, err = keptFiles(t, numbers)
		}
		return err
	})
	if err != nil || len(kept) == 0 {
		return last, nil, err
	}
	return last, cs.DB.Telegram.ReadPosts(ctx, kept), nil
}

// leaveLastCopies returns the files with these posts that stay in the library.
func leaveLastCopies(t *store.Tx, c channel, numbers []int32, confirmed []teleplay.Post) (staying []int32, err error) {
	kept, posts, err := keptFiles(t, numbers)
	if err != nil || len(kept) == 0 {
		return nil, err
	}
	d := t.DB.Dialect
	if err := tasks.MarkMissing(t, confirmed, d.InList("channel_message_id", "$1"), sqldb.JSONList(posts...)); err != nil {
		return nil, err
	}
	staying, err = store.List(t, store.ScanID, `SELECT id FROM files WHERE `+d.InList("id", "$1")+`
		AND (missing_at IS NOT NULL OR user_id <> $2) ORDER BY id`, sqldb.JSONList(kept...), c.User)
	if err != nil || len(staying) == 0 {
		return nil, err
	}
	if _, err := t.Exec(`INSERT INTO detached_channels (channel, detached_at, forbids_saving)
		SELECT channel, $2, forbids_saving FROM attached_channels WHERE channel = $1
		ON CONFLICT (channel) DO UPDATE SET detached_at = excluded.detached_at, forbids_saving = excluded.forbids_saving`,
		c.TelegramID, sqldb.Time(t.Now)); err != nil {
		return nil, err
	}
	return staying, makePrivate(t, c.User, staying)
}

// makePrivate takes those of the files that a user owns away from public links, members and children, as their removal would.
func makePrivate(t *store.Tx, user int32, files []int32) error {
	if _, err := t.Exec(`DELETE FROM links WHERE user_id = $1 AND `+t.DB.Dialect.InList("file_id", "$2"), user, sqldb.JSONList(files...)); err != nil {
		return err
	}
	own, err := t.ExistingIDs(user, "files", files)
	if err != nil || len(own) == 0 {
		return err
	}
	folder, err := t.RecoveredFolder(user)
	if err != nil {
		return err
	}
	return t.MoveFiles(user, user, own, folder)
}
