package moves

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// Finish gives a file all its new posts, which must be in order. The caller has seen that its other posts exist. Finish fails
// with ErrNotFound if the file is gone, or has got other posts.
func (m Moves) Finish(ctx context.Context, f repost.File, made []repost.Posted) error {
	return m.DB.Write(ctx, "give a file its new posts", func(t *store.Tx) error {
		before, err := unchanged(t, f.File)
		if err != nil {
			return err
		}
		if err := markFound(t, before); err != nil {
			return err
		}
		if err := adopt(t, before, made); err != nil {
			return err
		}
		if _, err := t.Exec(`DELETE FROM moving_files WHERE file_id = $1`, f.ID); err != nil || len(made) == 0 {
			return err
		}
		if !f.Former {
			return t.NoteUrgent()
		}
		_, err = t.Exec(`UPDATE moves SET moved = moved + 1, saved = false`)
		return err
	})
}

// Rescue is like Finish for a file of which only some posts can move. The file still waits, or stays lost.
func (m Moves) Rescue(ctx context.Context, f teleplay.File, made []repost.Posted) error {
	return m.DB.Write(ctx, "give a lost file some new posts", func(t *store.Tx) error {
		before, err := unchanged(t, f)
		if err != nil {
			return err
		}
		if err := adopt(t, before, made); err != nil {
			return err
		}
		_, err = t.Exec(`UPDATE moves SET saved = false`)
		return err
	})
}

func markFound(t *store.Tx, f teleplay.File) error {
	if f.Missing.IsZero() {
		return nil
	}
	var found []teleplay.Post
	for _, number := range teleplay.PostNumbers(f.Posts()) {
		found = append(found, teleplay.Post{Update: teleplay.Update{Message: number, Media: &teleplay.Media{}}})
	}
	return tasks.MarkMissing(t, found, t.DB.Dialect.InList("channel_message_id", "$1"), sqldb.JSONList(teleplay.PostNumbers(f.Posts())...))
}

func adopt(t *store.Tx, f teleplay.File, made []repost.Posted) error {
	cut, uploaded := map[int32][]teleplay.Segment{}, false
	for _, p := range made {
		if err := deleteDraft(t, p.Piece); err != nil {
			return err
		}
		uploaded = uploaded || !slices.ContainsFunc(f.Posts(), func(s teleplay.Segment) bool { return s.Document == p.Document.ID })
		if p.Key.Valid() {
			if err := t.MovePost(p.Post, p.Message, p.Document.ID); err != nil {
				return err
			}
			continue
		}
		s, err := t.OwnPost(p.Message, p.Document.ID)
		if err != nil {
			return err
		}
		s.Size = p.Length
		cut[p.Post] = append(cut[p.Post], s)
	}
	switch {
	case len(cut) > 0:
		return replacePosts(t, f.ID, cut)
	case (uploaded && f.Posts()[0].Document != 0) || !f.Missing.IsZero():
		return t.RepeatTasks(f.ID) // they may have failed while the file had no post
	}
	return repeatFailedTasks(t, f.ID)
}

// repeatFailedTasks is for a file whose channel may have refused the bots for a while. Repeating all tasks would read the whole library.
func repeatFailedTasks(t *store.Tx, file int32) error {
	_, err := t.Exec(`UPDATE ingest_tasks SET due_at = $2, slow = true, tries = 0 WHERE file_id = $1
		AND (tries > 0 OR due_at IS NULL AND (version = 0 OR job = $3 AND NOT EXISTS (SELECT 1 FROM thumbs WHERE file_id = $1)))`,
		file, sqldb.Time(t.Now), store.ThumbnailJob)
	return err
}

// replacePosts puts several segments in the place of some posts of a file.
func replacePosts(t *store.Tx, file int32, cut map[int32][]teleplay.Segment) error {
	f, err := store.ScanFile(t.Row(store.SelectFileAsOwner+`WHERE f.id = $1`, file))
	if err != nil {
		return err
	}
	var segments []teleplay.Segment
	for _, s := range f.Posts() {
		if pieces, ok := cut[s.Message]; ok {
			segments = append(segments, pieces...)
		} else {
			segments = append(segments, s)
		}
	}
	if err := t.SetPosts(f.User, file, segments); err != nil {
		return err
	}
	if _, err := t.Exec(`DELETE FROM segment_sets WHERE file_id = $1`, file); err != nil {
		return err
	}
	// No caption names the old keys, so only a backup connects the file with these posts.
	if err := t.NoteUrgent(); err != nil || !f.Deleted.IsZero() {
		return err
	}
	return t.Announce(f.User, "file", "changed", file)
}

// Lose marks the files of these posts as missing and as lost. Their owners get no notice.
func (m Moves) Lose(ctx context.Context, numbers []int32) error {
	return m.DB.Write(ctx, "mark lost files", func(t *store.Tx) error {
		condition, list := t.DB.Dialect.InList("channel_message_id", "$1"), sqldb.JSONList(numbers...)
		if err := tasks.MarkMissing(t, nil, condition, list); err != nil {
			return err
		}
		files := `(SELECT file_id FROM (` + store.PostsWhere(condition) + `) posts)`
		if _, err := t.Exec(`UPDATE files SET told_missing_at = missing_at WHERE id IN `+files, list); err != nil {
			return err
		}
		_, err := t.Exec(`UPDATE moving_files SET lost = true WHERE file_id IN `+files, list)
		return err
	})
}

// GiveUp forgets that a file is to be sent again, and stores a notice for its owner.
func (m Moves) GiveUp(ctx context.Context, f teleplay.File, text texts.Message) error {
	return m.DB.Write(ctx, "give up sending a file again", func(t *store.Tx) error {
		if _, err := t.Exec(`DELETE FROM moving_files WHERE file_id = $1`, f.ID); err != nil {
			return err
		}
		var chat int64
		if err := t.Row(`SELECT telegram_id FROM users WHERE id = $1`, f.User).Scan(&chat); err != nil {
			return err
		}
		return t.NotifyViewer(chat, func(l *texts.Language) teleplay.Outgoing { return teleplay.Outgoing{Text: l.Text(text)} })
	})
}
