package backups

import (
	"context"
	"database/sql"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/chat"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/catalog/internal/uploads"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// ComparePosts compares the library with the posts of the current storage channel from the id first to the id
// last. files are all posts with a file among them. ComparePosts marks files as MarkMissing does, and gives
// the others their placeholders if they have none. It returns the posts that belong to no file, were never attached, and that
// the bot need not delete. A post that has taken the place of another one gets its file again: see adoptMoved.
func (bs Backups) ComparePosts(ctx context.Context, first, last int32, files []teleplay.Post) (unknown []teleplay.Post, err error) {
	err = bs.DB.Write(ctx, "compare the library with the storage channel", func(t *store.Tx) error {
		known, err := store.List(t, store.ScanID, `SELECT message FROM channel_deletes WHERE message BETWEEN $1 AND $2
			UNION ALL SELECT message FROM left_posts WHERE channel = `+store.CurrentChannel+` AND message BETWEEN $1 AND $2`, first, last)
		if err != nil {
			return err
		}
		stored, err := compareListed(t, `SELECT number, message FROM (`+store.CurrentPosts(`NOT attached AND message BETWEEN $1 AND $2`)+`) posts`,
			first, last, files)
		if err != nil {
			return err
		}
		// These are all that the library has ever had, so that a purged or detached one stays away, and none becomes a stored file.
		attached, err := compareListed(t, `SELECT number, message`+chat.AttachedInStorage+` AND message BETWEEN $1 AND $2`, first, last, files)
		if err != nil {
			return err
		}
		unknown = nil
		for _, p := range files {
			if stored[p.Message] == 0 && attached[p.Message] == 0 && !slices.Contains(known, p.Message) {
				if adopted, err := adoptMoved(t, p); err != nil {
					return err
				} else if !adopted {
					unknown = append(unknown, p)
				}
			} else if picture := p.Media.Placeholder; len(picture) > 0 && len(picture) <= store.MaxPlaceholder {
				const update = `UPDATE files SET placeholder = $2
					WHERE channel_message_id = $1 AND placeholder IS NULL AND missing_at IS NULL`
				if _, err := t.Exec(update, stored[p.Message], picture); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return unknown, err
}

// compareListed marks the files of the posts whose numbers and message ids a query selects. It returns the numbers by these ids.
func compareListed(t *store.Tx, query string, first, last int32, files []teleplay.Post) (map[int32]int32, error) {
	var numbered []teleplay.Post
	byID := map[int32]int32{}
	numbers, err := store.List(t, func(s store.Scanner) (number int32, err error) {
		var id int32
		err = s.Scan(&number, &id)
		byID[id] = number
		if i := slices.IndexFunc(files, func(p teleplay.Post) bool { return p.Message == id }); i >= 0 {
			numbered = append(numbered, teleplay.Post{Update: teleplay.Update{Message: number, Media: files[i].Media}})
		}
		return number, err
	}, query, first, last)
	if err != nil || len(numbers) == 0 {
		return nil, err
	}
	return byID, tasks.MarkMissing(t, numbered, t.DB.Dialect.InList("channel_message_id", "$1"), sqldb.JSONList(numbers...))
}

// AddRecovered adds files for posts that ComparePosts has returned. A file goes to the owner and the folder that
// its post names, or else into the root folder of its sender. If the sender is not known, it goes into the folder
// teleplay.RecoveredFolder of the administrator with this Telegram id. A missing file with the same content gets
// the post instead; isNew says for each post whether it has become a new file. The bot sends no replies.
// For a file whose Address is Attached and has the id of its post, see addAttached.
func (bs Backups) AddRecovered(ctx context.Context, files []teleplay.Recovered, admin int64) (isNew []bool, err error) {
	isNew = make([]bool, len(files))
	err = bs.DB.Write(ctx, "add recovered files", func(t *store.Tx) error {
		for i, r := range files {
			if r.File.Address.Attached {
				if isNew[i], err = addAttached(t, r, admin); err != nil {
					return err
				}
				continue
			}
			post := r.File.Message
			if r.Upload, err = t.NumberUpload(r.Upload); err != nil {
				return err
			}
			f, action, err := addRecovered(t, r, admin)
			if err != nil {
				return err
			}
			if isNew[i] = action == "added"; isNew[i] {
				if f, err = chat.AddPiece(t, f, r.Upload); err != nil {
					return err
				}
			}
			if err := t.Announce(f.User, "file", action, f.ID); err != nil {
				return err
			}
			if r.Source != 0 {
				if _, err := t.Exec(`INSERT INTO bot_inbox (source_chat, source_message, random_id, channel_message_id, received_at) VALUES ($1, $2, 0, $3, $4)
					ON CONFLICT DO NOTHING`, r.Chat, r.Source, post, sqldb.Time(t.Now)); err != nil {
					return err
				}
			}
		}
		return nil
	})
	return isNew, err
}

// addRecovered returns the file that has got the post, and the action for its event.
func addRecovered(t *store.Tx, r teleplay.Recovered, admin int64) (f teleplay.File, action string, err error) {
	f = store.SanitizeFile(r.File)
	f.Created, f.Updated = f.Date, t.Now
	owner := r.Sender
	if r.Owner != 0 && r.Owner != owner.ID {
		owner = teleplay.Person{ID: r.Owner}
	}
	if owner.ID != 0 {
		if f.User, err = userOf(t, owner); err != nil {
			return f, "", err
		}
	}
	if len(f.Segments) > 0 {
		r.Document = store.ContentID(f.Segments)
	}
	if repaired, err := uploads.RepairRecovered(t, f.User, r); err != nil || repaired.ID != 0 {
		return repaired, "changed", err
	}
	var trashed bool
	err = t.Row(`SELECT id, user_id, deleted_at IS NOT NULL FROM files WHERE id IN (
			SELECT file_id FROM (`+store.DocumentsWhere(`f.user_id IN (SELECT id FROM users WHERE $1 IN (0, id))`)+`) documents WHERE missing)
		AND (deleted_at IS NULL OR user_id = $1 AND deleted_at > $3) ORDER BY 3 LIMIT 1`,
		f.User, r.Document, sqldb.Time(store.PurgeAtOnce)).Scan(&f.ID, &f.User, &trashed)
	if err == nil && trashed { // the owner has deleted the file for good, and sent it again
		err = t.RestoreFiles(f.User, []int32{f.ID})
	}
	if err == nil && len(f.Segments) > 0 {
		err = t.SetPosts(f.User, f.ID, f.Segments)
	} else if err == nil {
		_, err = chat.ReplaceCopy(t, f, r.Document, f.ID)
	}
	if !errors.Is(err, sql.ErrNoRows) {
		return f, "changed", err
	}
	if f.User == 0 {
		f.User, f.Folder, err = recoveredFolder(t, admin)
	} else {
		f.Folder, err = recoverPath(t, f.User, r.Folders, r.Shared)
	}
	if err != nil {
		return f, "", err
	}
	if f.ID, err = t.NewID("files"); err != nil {
		return f, "", err
	}
	added, err := t.InsertFile(f, r.Upload)
	if err == nil && !added { // another file came from the same message
		_, err = t.InsertFile(f, teleplay.Upload{Document: r.Document, DC: r.DC, Thumb: r.Thumb})
	}
	if err == nil {
		err = t.AgesOf(f.User).InheritByName(f)
	}
	if err == nil {
		err = uploads.StoreHash(t, f.ID, r.Hash)
	}
	return f, "added", err
}

// userOf returns the id of the user with this Telegram account, and adds the user if there is none.
func userOf(t *store.Tx, p teleplay.Person) (id int32, err error) {
	if err = t.Row(`SELECT id FROM users WHERE telegram_id = $1`, p.ID).Scan(&id); !errors.Is(err, sql.ErrNoRows) {
		return id, err
	}
	if id, err = t.NewID("users"); err != nil {
		return 0, err
	}
	return id, t.UpsertUser(teleplay.User{
		ID:         id,
		TelegramID: p.ID,
		Username:   p.Username,
		FirstName:  p.FirstName,
		LastName:   p.LastName,
		Version:    1,
		Created:    t.Now,
		LastActive: t.Now,
	})
}

// recoveredFolder returns the administrator and the folder for recovered files, and adds them if needed. If
// admin is 0, the user who came first counts as the administrator.
func recoveredFolder(t *store.Tx, admin int64) (user, folder int32, err error) {
	if admin != 0 {
		user, err = userOf(t, teleplay.Person{ID: admin})
	} else if err = t.Row(`SELECT id FROM ` + store.People + `ORDER BY created_at, id LIMIT 1`).Scan(&user); errors.Is(err, sql.ErrNoRows) {
		err = teleplay.Fail(teleplay.ErrInvalid, "", "The recovered files need an owner. Set ADMIN_USERS to your Telegram id, and try again.")
	}
	if err != nil {
		return 0, 0, err
	}
	folder, err = t.RecoveredFolder(user)
	return user, folder, err
}

// HasDocument reports whether a person has a file or a segment with this content that is not missing. It also reports
// whether the person is a user at all.
func (bs Backups) HasDocument(ctx context.Context, person, document int64) (isUser, has bool, err error) {
	err = bs.DB.Read(ctx, "look for a file with the same content", func(t *store.Tx) error {
		err := t.Row(`SELECT EXISTS (SELECT 1 FROM (`+store.DocumentsWhere(`f.user_id = u.id`)+`) documents WHERE NOT missing)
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
func (bs Backups) MissingFiles(ctx context.Context) (files []teleplay.File, err error) {
	err = bs.DB.Read(ctx, "list missing files", func(t *store.Tx) error {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		files, err = store.List(t, store.ScanFile,
			store.SelectFileAsOwner+`WHERE f.missing_at IS NOT NULL AND f.deleted_at IS NULL ORDER BY f.channel_message_id`)
		return err
	})
	return files, err
}

// RebuiltTo returns the id that SetRebuiltTo has stored last.
func (bs Backups) RebuiltTo(ctx context.Context) (post int32, err error) {
	err = bs.DB.Read(ctx, "read the position of the rebuild", func(t *store.Tx) error { return t.Row(`SELECT rebuilt_to FROM backups`).Scan(&post) })
	return post, err
}

// SetRebuiltTo stores up to which post a rebuild has read the storage channel; 0 = it has ended. If the bot
// then has no position in Telegram's updates, it will continue after the last message that a recovered file came from.
func (bs Backups) SetRebuiltTo(ctx context.Context, post int32) error {
	return bs.DB.Write(ctx, "store the position of the rebuild", func(t *store.Tx) error {
		if _, err := t.Exec(`UPDATE backups SET rebuilt_to = $1, made_at = NULL`, post); err != nil || post != 0 {
			return err
		}
		if _, err := t.Exec(store.ReadChatsByID + ` ON CONFLICT DO NOTHING`); err != nil {
			return err
		}
		return noteRestore(t)
	})
}

func noteRestore(t *store.Tx) error {
	_, err := t.Exec(`UPDATE backups SET restored_at = $1`, sqldb.Time(t.Now))
	return err
}

// RestoredAt returns when the library was last restored or rebuilt; zero = never.
func (bs Backups) RestoredAt(ctx context.Context) (at time.Time, err error) {
	err = bs.DB.Read(ctx, "read the time of the last restore", func(t *store.Tx) error {
		return t.Row(`SELECT (SELECT restored_at FROM backups)`).Scan((*sqldb.Time)(&at))
	})
	return at, err
}
