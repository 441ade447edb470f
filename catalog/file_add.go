package catalog

import (
	"context"
	"errors"
	"math"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/teleplay/teleplay"
)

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
func (d *DB) AddFile(ctx context.Context, u teleplay.Upload) (f teleplay.File, err error) {
	err = d.write(ctx, "add file", func(t *tx) error {
		f = sanitize(u.File)
		if f.Date.IsZero() {
			f.Date = t.now
		}
		if err := t.requireUser(f.User); err != nil {
			return err
		}
		if err := t.requireFolder(f.User, f.Folder); errors.Is(err, teleplay.ErrNotFound) {
			f.Folder = 0
		} else if err != nil {
			return err
		}
		f.Created, f.Updated = t.now, t.now
		replaced, err := t.replaceCopy(f, u.Document, u.Replaces)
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
			if f.ID, err = t.newID("files"); err != nil {
				return err
			}
			if stored, err = t.insertFile(f, u); err != nil {
				return err
			}
			action = "added"
		}
		post := nullID(f.Message)
		if stored && !replaced {
			if f, err = t.addPiece(f, u); err != nil {
				return err
			}
		}
		if stored {
			if u.Again {
				stored, err = t.addSecondReply(u, storedReply{File: f.ID})
			} else {
				stored, err = t.addInboxRow(u.Chat, u.Source, post, &u.Random, storedReply{File: f.ID})
			}
			if err != nil {
				return err
			}
		}
		if !stored {
			return teleplay.Fail(teleplay.ErrConflict, "already_stored", "This file is already in the library.")
		}
		if err := t.advanceMark(u.Mark); err != nil {
			return err
		}
		if err := t.announce(f.User, "file", action, f.ID); err != nil {
			return err
		}
		f, err = t.file(f.User, f.ID)
		return err
	})
	if err != nil {
		return teleplay.File{}, err
	}
	return f, nil
}

// replaceCopy gives the file with this id another message in the storage channel, which has a new
// copy of its content, or of the segment with this document. The parameter f has the user and the new message.
// replaceCopy changes nothing and returns false if the user has no file with this id outside the trash, or
// if the new message already belongs to a file.
func (t *tx) replaceCopy(f teleplay.File, document int64, id int32) (bool, error) {
	if id == 0 {
		return false, nil
	}
	if used, err := t.postsUsedByOther(0, f.Posts()); err != nil || used {
		return false, err
	}
	n, err := t.exec(`UPDATE files SET channel_message_id = $3, message_date = $4, updated_at = $5, missing_at = NULL
		WHERE user_id = $1 AND id = $2 AND deleted_at IS NULL AND NOT segmented`, f.User, id, f.Message, dbTime(f.Date), dbTime(f.Updated))
	replaced := n > 0
	if err == nil && !replaced {
		replaced, err = t.replaceSegment(f.User, id, f.Message, document)
	}
	if err == nil && replaced {
		err = t.repeatTasks(id)
	}
	return replaced, err
}

const insertFileRow = `INSERT INTO files (id, user_id, folder_id, channel_message_id, source_chat, source_message, document_id, dc, message_date,
		file_name, name_key, name_sort, series, episode, file_size, mime_type, file_type, duration, width, height, placeholder, created_at, updated_at,
		is_episode, film_key, subtitle_key, subtitle_base, segmented)
	VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16,
	$17, $18, $19, $20, $21, $22, $23, $24, $25, $26, $27, $28) ON CONFLICT DO NOTHING`

// insertFile inserts the file f and its ingest tasks. The upload u tells in which message to the bot the file
// came, if that is known. insertFile returns false if the library already has a file from the same
// message to the bot, or with one of the same messages in the storage channel. If f has Segments, they
// determine its Message and Size.
func (t *tx) insertFile(f teleplay.File, u teleplay.Upload) (bool, error) {
	if len(f.Segments) > 0 {
		if err := teleplay.CheckSegments(f.Segments); err != nil {
			return false, err
		}
		f, u.Document = f.WithSegments(f.Segments), contentID(f.Segments)
	}
	if used, err := t.postsUsedByOther(f.ID, f.Posts()); err != nil || used {
		return false, err
	}
	k := keysOf(f.Name, f.Kind)
	n, err := t.exec(insertFileRow,
		f.ID, f.User, nullID(f.Folder), f.Message, nullIfZero(u.Chat), nullIfZero(u.Source), nullIfZero(u.Document), nullIfZero(u.DC), dbTime(f.Date),
		f.Name, k.text, k.sort, k.series, k.order, f.Size, f.MIME, f.Kind, f.Duration, f.Width, f.Height, f.Placeholder, dbTime(f.Created), dbTime(f.Updated),
		k.isEpisode, k.film, k.subtitle, k.base, len(f.Segments) > 0)
	if err != nil || n == 0 {
		return false, err
	}
	if err := t.insertSegments(f); err != nil {
		return false, err
	}
	if err = t.noteDuplicate(f.User, u.Document); err == nil && u.Thumb {
		err = t.requestThumb(f.ID)
	}
	if err == nil {
		err = t.addTasks(f)
	}
	return true, err
}

// maxPlaceholder is the size in bytes of the largest placeholder picture that a file may have. The
// limit is low, because every list of files contains these pictures.
const maxPlaceholder = 4 << 10

// sanitize replaces invalid details of a file, such as a negative duration, because a file is never
// refused for its details.
func sanitize(f teleplay.File) teleplay.File {
	f.Name = sanitizeName(f.Name)
	if len(f.MIME) > maxName || !utf8.ValidString(f.MIME) || strings.ContainsFunc(f.MIME, unicode.IsControl) {
		f.MIME = ""
	}
	if !(f.Duration >= 0 && f.Duration <= maxSeconds) { // a duration that is NaN also becomes 0, because every comparison with NaN is false
		f.Duration = 0
	}
	if f.Width < 0 || f.Height < 0 || f.Width > math.MaxInt32 || f.Height > math.MaxInt32 {
		f.Width, f.Height = 0, 0
	}
	if len(f.Placeholder) > maxPlaceholder {
		f.Placeholder = nil
	}
	return f
}
