package chat

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Duplicate returns the user's oldest file that has this Telegram document, perhaps as a segment. It returns a file in the
// trash only if there is none outside the trash, and never a file that was deleted for good. For a file with segments,
// Missing is set only if the post with this document is missing. If the user has no such file, and sends files to
// another person's folder (see BotFolders), the files which that person shares with the user count too.
func (ch Chat) Duplicate(ctx context.Context, user int32, document int64) (f teleplay.File, err error) {
	err = ch.DB.Read(ctx, "find file with the same content", func(t *store.Tx) error {
		f, err = store.ScanFile(t.Row(store.SelectFile+`WHERE f.id IN (SELECT file_id FROM (`+store.DocumentsWhere(`f.user_id = $1`)+`) documents)
			AND (f.deleted_at IS NULL OR f.deleted_at > $3)
			ORDER BY f.deleted_at IS NOT NULL, f.created_at, f.id LIMIT 1`, user, document, sqldb.Time(store.PurgeAtOnce)))
		if errors.Is(err, sql.ErrNoRows) {
			f, err = sharedDuplicate(t, user, document)
		}
		if err != nil || f.Segments == nil || f.Missing.IsZero() {
			return sqldb.MapNoRows(err, store.NoFile)
		}
		missing, err := t.Exists(`SELECT 1 FROM segments WHERE file_id = $1 AND document_id = $2 AND missing`, f.ID, document)
		if !missing {
			f.Missing = time.Time{}
		}
		return err
	})
	return f, err
}

// DuplicateUpload is for a message whose file the bot did not store, because the user already had a
// file with the same content (Answer.Twin). It returns what AddFile needs to store the message's
// file as a second one. The caller must still forward the message and set what belongs to the new
// copy in the storage channel. DuplicateUpload fails with ErrNotFound if there is no such message,
// if the second file was stored already, or if the older file was deleted for good. If Answer.Twin is the post of a
// segment, the second file has only that segment.
func (ch Chat) DuplicateUpload(ctx context.Context, user int32, chat int64, message int32) (u teleplay.Upload, err error) {
	err = ch.DB.Read(ctx, "read older file with the same content", func(t *store.Tx) error {
		var post sqldb.NullID
		const query = `SELECT channel_message_id FROM bot_inbox
			WHERE source_chat = $1 AND source_message = $2 AND random_id IS NULL`
		if err := t.Row(query, chat, message).Scan(&post); err != nil {
			return sqldb.MapNoRows(err, store.NoFile)
		}
		f, err := store.ScanFile(t.Row(store.SelectFileAsOwner+`WHERE f.id IN (SELECT file_id`+store.FromPost+`)`, post))
		if err == nil && f.User != user {
			err = sql.ErrNoRows
		}
		if err != nil {
			return sqldb.MapNoRows(err, store.NoFile)
		}
		u = teleplay.Upload{File: f, Thumb: f.ThumbETag != "", Chat: chat, Source: message, Again: true}
		if i := slices.IndexFunc(f.Segments, func(s teleplay.Segment) bool { return s.Message == int32(post) }); i >= 0 {
			piece := teleplay.File{User: user, Folder: f.Folder, Name: fmt.Sprintf("%s.%03d", f.Name, i+1), Kind: teleplay.Document}
			u.File, u.Document, u.Thumb = piece.WithSegments(f.Segments[i:i+1]), f.Segments[i].Document, false
			return nil
		}
		return t.Row(`SELECT document_id, dc, reads_as FROM files WHERE id = $1`, f.ID).Scan(&u.Document, &u.DC, &u.ReadsAs)
	})
	return u, err
}

// addSecondReply is for a file that the user already had and now stores a second time (see
// DuplicateUpload). It stores the bot's reply about the new file. It returns false if the user has
// already stored the file of the same message a second time.
func addSecondReply(t *store.Tx, u teleplay.Upload, o store.StoredReply) (bool, error) {
	n, err := t.Exec(`UPDATE bot_inbox SET random_id = $3, channel_message_id = $4, owed = $5, received_at = $6
		WHERE source_chat = $1 AND source_message = $2 AND random_id IS NULL`,
		u.Chat, u.Source, u.Random, u.File.Message, sqldb.AsJSON(&o), sqldb.Time(t.Now))
	if err != nil {
		return false, fmt.Errorf("store the bot's reply about a file that is now stored twice: %w", err)
	}
	return n > 0, nil
}

// AddFile adds a file that the bot has forwarded to the storage channel. If u.Replaces is the id of
// a file outside the trash, AddFile adds no file: that file then uses the new message in the
// storage channel. The file, the bot's reply, the event for the user's apps and the position in
// Telegram's updates are stored in one commit. AddFile changes nothing and fails with ErrConflict
// already_stored if a file already has the same message in the storage channel, or if the bot has
// already handled the sender's message. If u.Again is set, the message may have been handled, as
// long as no file from it was stored. AddFile never refuses a file because of its details: it
// repairs an invalid name or duration, and uses the root folder if the file's folder no longer
// exists. A new file without a folder goes into the sender's folder in BotFolders, and belongs to the owner of that
// folder. If the file completes a set of pieces, the reply and the result are about the joined file (see SegmentSets).
func (ch Chat) AddFile(ctx context.Context, u teleplay.Upload) (f teleplay.File, err error) {
	err = ch.DB.Write(ctx, "add file", func(t *store.Tx) error {
		numbered, err := t.NumberUpload(u)
		if err != nil {
			return err
		}
		f = store.SanitizeFile(numbered.File)
		if f.Date.IsZero() {
			f.Date = t.Now
		}
		if err := t.RequireUser(f.User); err != nil {
			return err
		}
		if err := t.RequireFolder(f.User, f.Folder); errors.Is(err, teleplay.ErrNotFound) {
			f.Folder = 0
		} else if err != nil {
			return err
		}
		f.Created, f.Updated = t.Now, t.Now
		replaced, err := ReplaceCopy(t, f, u.Document, u.Replaces)
		if err != nil {
			return err
		}
		stored, action := true, "changed"
		f.ID = u.Replaces
		if !replaced {
			if u.File.Folder == 0 && !u.Again {
				to, err := botTargetOf(t, f.User)
				if err != nil {
					return err
				}
				f.User, f.Folder = to.owner, to.folder
			}
			if f.ID, err = t.NewID("files"); err != nil {
				return err
			}
			if stored, err = t.InsertFile(f, u); err != nil {
				return err
			}
			action = "added"
		}
		if stored && !replaced {
			if err := ClaimPost(t, f); err != nil {
				return err
			}
			if f, err = AddPiece(t, f, u); err != nil {
				return err
			}
		}
		if stored {
			if u.Again {
				stored, err = addSecondReply(t, u, store.StoredReply{File: f.ID})
			} else {
				stored, err = t.AddInboxRow(u.Chat, u.Source, sqldb.NullID(u.File.Message), &u.Random, store.StoredReply{File: f.ID})
			}
			if err != nil {
				return err
			}
		}
		if !stored {
			return teleplay.Fail(teleplay.ErrConflict, "already_stored", "This file is already in the library.")
		}
		if err := t.AdvanceMark(u.Mark); err != nil {
			return err
		}
		if err := t.Announce(f.User, "file", action, f.ID); err != nil {
			return err
		}
		f, err = t.File(f.User, f.ID)
		return err
	})
	if err != nil {
		return teleplay.File{}, err
	}
	return f, nil
}

// SetReadsAs changes the Upload.ReadsAs of a file, unless a person has renamed it.
func (ch Chat) SetReadsAs(ctx context.Context, file int32, readsAs string) error {
	return ch.DB.Write(ctx, "store what a post says about its file", func(t *store.Tx) error { return t.SetReadsAs(file, readsAs) })
}

// ReplaceCopy gives the file with this id another message in the storage channel, which has a new
// copy of its content, or of the segment with this document. The parameter f has the user and the new post, from NumberUpload.
// ReplaceCopy changes nothing and returns false if the user has no file with this id outside the trash, or
// if the new message already belongs to a file.
func ReplaceCopy(t *store.Tx, f teleplay.File, document int64, id int32) (bool, error) {
	if id == 0 {
		return false, nil
	}
	if used, err := t.PostsUsedByOther(0, f.Posts()); err != nil || used {
		return false, err
	}
	if err := t.NoteKnownPosts(id); err != nil {
		return false, err
	}
	n, err := t.Exec(`UPDATE files SET channel_message_id = $3, message_date = $4, updated_at = $5, missing_at = NULL, addressed = $6
		WHERE user_id = $1 AND id = $2 AND deleted_at IS NULL AND NOT segmented AND NOT attached`,
		f.User, id, f.Message, sqldb.Time(f.Date), sqldb.Time(f.Updated), !f.Address.IsZero())
	replaced := n > 0
	if err == nil && !replaced {
		replaced, err = t.ReplaceSegment(f.User, id, f.Message, document)
	}
	if err == nil && replaced {
		err = t.RepeatTasks(id)
	}
	return replaced, err
}
