package catalog

import (
	"context"
	"database/sql"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
)

// ComparePosts compares the library with the posts of the storage channel from the id first to the id
// last. files are all posts with a file among them. ComparePosts marks files as MarkMissing does, and gives
// the others their placeholders if they have none. It returns the posts that belong to no file and that
// the bot need not delete.
func (d *DB) ComparePosts(ctx context.Context, first, last int32, files []teleplay.Post) (unknown []teleplay.Post, err error) {
	err = d.write(ctx, "compare the library with the storage channel", func(t *tx) error {
		known, err := list(t, scanID, `SELECT channel_message_id FROM (`+postsWhere(`channel_message_id BETWEEN $1 AND $2`)+`) posts
			UNION ALL SELECT message FROM channel_deletes WHERE message BETWEEN $1 AND $2`, first, last)
		if err != nil {
			return err
		}
		if err := t.markMissing(files, `channel_message_id BETWEEN $1 AND $2`, first, last); err != nil {
			return err
		}
		unknown = nil
		for _, p := range files {
			if !slices.Contains(known, p.Message) {
				unknown = append(unknown, p)
			} else if picture := p.Media.Placeholder; len(picture) > 0 && len(picture) <= maxPlaceholder {
				const update = `UPDATE files SET placeholder = $2
					WHERE channel_message_id = $1 AND placeholder IS NULL AND missing_at IS NULL`
				if _, err := t.exec(update, p.Message, picture); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return unknown, err
}

// AddRecovered adds files for posts that ComparePosts has returned. A file goes to the owner and the folder that
// its post names, or else into the root folder of its sender. If the sender is not known, it goes into the folder
// teleplay.RecoveredFolder of the administrator with this Telegram id. A missing file with the same content gets
// the post instead; isNew says for each post whether it has become a new file. The bot sends no replies.
func (d *DB) AddRecovered(ctx context.Context, files []teleplay.Recovered, admin int64) (isNew []bool, err error) {
	isNew = make([]bool, len(files))
	err = d.write(ctx, "add recovered files", func(t *tx) error {
		for i, r := range files {
			f, action, err := t.addRecovered(r, admin)
			if err != nil {
				return err
			}
			post := f.Message
			if isNew[i] = action == "added"; isNew[i] {
				if f, err = t.addPiece(f, r.Upload); err != nil {
					return err
				}
			}
			if err := t.announce(f.User, "file", action, f.ID); err != nil {
				return err
			}
			if r.Source != 0 {
				if _, err := t.exec(`INSERT INTO bot_inbox (source_chat, source_message, random_id, channel_message_id, received_at) VALUES ($1, $2, 0, $3, $4)
					ON CONFLICT DO NOTHING`, r.Chat, r.Source, post, dbTime(t.now)); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return isNew, err
}

// addRecovered returns the file that has got the post, and the action for its event.
func (t *tx) addRecovered(r teleplay.Recovered, admin int64) (f teleplay.File, action string, err error) {
	f = sanitize(r.File)
	f.Created, f.Updated = f.Date, t.now
	owner := r.Sender
	if r.Owner != 0 && r.Owner != owner.ID {
		owner = teleplay.Person{ID: r.Owner}
	}
	if owner.ID != 0 {
		if f.User, err = t.userOf(owner); err != nil {
			return f, "", err
		}
	}
	if len(f.Segments) > 0 {
		r.Document = contentID(f.Segments)
	}
	if repaired, err := repairRecovered(t, f.User, r); err != nil || repaired.ID != 0 {
		return repaired, "changed", err
	}
	var trashed bool
	err = t.row(`SELECT id, user_id, deleted_at IS NOT NULL FROM files WHERE id IN (
			SELECT file_id FROM (`+documentsWhere(`f.user_id IN (SELECT id FROM users WHERE $1 IN (0, id))`)+`) documents WHERE missing)
		AND (deleted_at IS NULL OR user_id = $1 AND deleted_at > $3) ORDER BY 3 LIMIT 1`,
		f.User, r.Document, dbTime(purgeAtOnce)).Scan(&f.ID, &f.User, &trashed)
	if err == nil && trashed { // the owner has deleted the file for good, and sent it again
		err = t.restoreFiles(f.User, []int32{f.ID})
	}
	if err == nil && len(f.Segments) > 0 {
		err = t.setPosts(f.User, f.ID, f.Segments)
	} else if err == nil {
		_, err = t.replaceCopy(f, r.Document, f.ID)
	}
	if !errors.Is(err, sql.ErrNoRows) {
		return f, "changed", err
	}
	if f.User == 0 {
		f.User, f.Folder, err = t.recoveredFolder(admin)
	} else {
		f.Folder, err = t.recoverPath(f.User, r.Folders, r.Shared)
	}
	if err != nil {
		return f, "", err
	}
	if f.ID, err = t.newID("files"); err != nil {
		return f, "", err
	}
	added, err := t.insertFile(f, r.Upload)
	if err == nil && !added { // another file came from the same message
		_, err = t.insertFile(f, teleplay.Upload{Document: r.Document, DC: r.DC, Thumb: r.Thumb})
	}
	if err == nil {
		err = fileAges{t, f.User}.inheritByName(f)
	}
	if err == nil {
		err = storeHash(t, f.ID, r.Hash)
	}
	return f, "added", err
}

// userOf returns the id of the user with this Telegram account, and adds the user if there is none.
func (t *tx) userOf(p teleplay.Person) (id int32, err error) {
	if err = t.row(`SELECT id FROM users WHERE telegram_id = $1`, p.ID).Scan(&id); !errors.Is(err, sql.ErrNoRows) {
		return id, err
	}
	if id, err = t.newID("users"); err != nil {
		return 0, err
	}
	return id, t.upsertUser(teleplay.User{
		ID:         id,
		TelegramID: p.ID,
		Username:   p.Username,
		FirstName:  p.FirstName,
		LastName:   p.LastName,
		Version:    1,
		Created:    t.now,
		LastActive: t.now,
	})
}

// recoveredFolder returns the administrator and the folder for recovered files, and adds them if needed. If
// admin is 0, the user who came first counts as the administrator.
func (t *tx) recoveredFolder(admin int64) (user, folder int32, err error) {
	if admin != 0 {
		user, err = t.userOf(teleplay.Person{ID: admin})
	} else if err = t.row(`SELECT id FROM ` + people + `ORDER BY created_at, id LIMIT 1`).Scan(&user); errors.Is(err, sql.ErrNoRows) {
		err = teleplay.Fail(teleplay.ErrInvalid, "", "The recovered files need an owner. Set AUTH_USERS to your Telegram id, and try again.")
	}
	if err != nil {
		return 0, 0, err
	}
	err = t.row(`SELECT id FROM folders WHERE user_id = $1 AND coalesce(parent_id, 0) = 0
		AND name_key = $2 AND deleted_at IS NULL`, user, nameKey(teleplay.RecoveredFolder)).Scan(&folder)
	if !errors.Is(err, sql.ErrNoRows) {
		return user, folder, err
	}
	if folder, err = t.newID("folders"); err != nil {
		return 0, 0, err
	}
	if err := t.insertFolder(teleplay.Folder{ID: folder, User: user, Name: teleplay.RecoveredFolder, Created: t.now, Updated: t.now}); err != nil {
		return 0, 0, err
	}
	return user, folder, t.announce(user, "folder", "added", folder)
}

// HasDocument reports whether a person has a file or a segment with this content that is not missing. It also reports
// whether the person is a user at all.
func (d *DB) HasDocument(ctx context.Context, person, document int64) (isUser, has bool, err error) {
	err = d.read(ctx, "look for a file with the same content", func(t *tx) error {
		err := t.row(`SELECT EXISTS (SELECT 1 FROM (`+documentsWhere(`f.user_id = u.id`)+`) documents WHERE NOT missing)
			FROM users u WHERE telegram_id = $1`, person, document).Scan(&has)
		isUser = err == nil
		if errors.Is(err, sql.ErrNoRows) {
			return nil
		}
		return err
	})
	return isUser, has, err
}

// MissingFiles returns the files of all users that the storage channel no longer has, without those in the trash.
func (d *DB) MissingFiles(ctx context.Context) (files []teleplay.File, err error) {
	err = d.read(ctx, "list missing files", func(t *tx) error {
		if err := t.raiseTimeout(); err != nil {
			return err
		}
		files, err = list(t, scanFile, selectFileAsOwner+`WHERE f.missing_at IS NOT NULL AND f.deleted_at IS NULL ORDER BY f.channel_message_id`)
		return err
	})
	return files, err
}

// RebuiltTo returns the id that SetRebuiltTo has stored last.
func (d *DB) RebuiltTo(ctx context.Context) (post int32, err error) {
	err = d.read(ctx, "read the position of the rebuild", func(t *tx) error { return t.row(`SELECT rebuilt_to FROM backups`).Scan(&post) })
	return post, err
}

// SetRebuiltTo stores up to which post a rebuild has read the storage channel; 0 = it has ended. If the bot
// then has no position in Telegram's updates, it will continue after the last message that a recovered file came from.
func (d *DB) SetRebuiltTo(ctx context.Context, post int32) error {
	return d.write(ctx, "store the position of the rebuild", func(t *tx) error {
		if _, err := t.exec(`UPDATE backups SET rebuilt_to = $1, made_at = NULL`, post); err != nil || post != 0 {
			return err
		}
		if _, err := t.exec(readChatsByID + ` ON CONFLICT DO NOTHING`); err != nil {
			return err
		}
		return t.noteRestore()
	})
}

func (t *tx) noteRestore() error {
	_, err := t.exec(`UPDATE backups SET restored_at = $1`, dbTime(t.now))
	return err
}

// RestoredAt returns when the library was last restored or rebuilt; zero = never.
func (d *DB) RestoredAt(ctx context.Context) (at time.Time, err error) {
	err = d.read(ctx, "read the time of the last restore", func(t *tx) error {
		return t.row(`SELECT (SELECT restored_at FROM backups)`).Scan((*dbTime)(&at))
	})
	return at, err
}
