// Package channels stores attached channels, and turns their posts into files. Package internal/attach/follow reads them.
//
// A channel's folder is an ordinary one. New files go into it wherever it is, also in the trash, and belong to its owner.
// Deleting it for good detaches the channel, unless some of its files are outside the trash: then it gets a new folder.
package channels

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Channels is the part of the catalog for attached channels.
type Channels struct {
	DB         *store.DB
	scanCounts recent.Map[scanID, scanCount]
}

var (
	errNoChannel = teleplay.Fail(teleplay.ErrNotFound, "", "There is no such attached channel.")
	errAttached  = teleplay.Fail(teleplay.ErrConflict, "already_attached",
		"This channel is attached already. If somebody else has attached it, ask them to share its folder.")
)

// channel is an attached channel with the place for its new files.
type channel struct {
	attach.Followed
	owner   int32     // of its folder
	trashed time.Time // when its folder was moved to the trash
	// folderless means that it counts as Detached only because its folder is gone. RemoveSome decides whether it stays.
	folderless bool
}

// channelsWhere returns the channels c that meet a condition, without Files, Allowed and Abandoned.
func channelsWhere(t *store.Tx, condition string, args ...any) ([]channel, error) {
	return store.List(t, func(s store.Scanner) (c channel, err error) {
		err = s.Scan(&c.ID, &c.User, &c.Person, &c.TelegramID, &c.Title, &c.Detached, &c.Refusal, &c.LossTold, &c.PTS, &c.Outdated,
			&c.Scan, &c.CheckedScan, &c.EndedScan, &c.Scanned, &c.ScanEnd, (*sqldb.Time)(&c.ScannedAt), &c.FoundContent, &c.ChosenContent,
			(*sqldb.NullID)(&c.Folder), &c.FolderName, (*sqldb.NullID)(&c.owner), (*sqldb.Time)(&c.trashed))
		c.folderless = !c.Detached && (c.Folder == 0 || c.trashed.Equal(store.PurgeAtOnce))
		c.Detached = c.Detached || c.folderless
		c.State = cmp.Or(c.Refusal, attach.Ready)
		if c.IsScanning() && (c.Refusal == "" || c.CheckedScan < c.Scan) {
			c.State = attach.Scanning
		}
		return c, err
	}, `SELECT c.id, c.user_id, u.telegram_id, c.channel, c.title, c.detached, c.refusal, c.loss_told, c.pts, c.outdated_posts,
		c.scan, c.checked_scan, c.ended_scan, c.scanned, c.scan_end, c.scanned_at, c.found_content, coalesce(c.chosen_content, ''),
		d.id, c.folder_name, d.user_id, d.deleted_at
		FROM attached_channels c JOIN users u ON u.id = c.user_id LEFT JOIN folders d ON d.id = c.folder_id
		WHERE `+condition+` ORDER BY d.name_sort, c.id`, args...)
}

// channelOf returns a channel that the user has attached, and has not detached.
func channelOf(t *store.Tx, user, id int32) (channel, error) {
	found, err := channelsWhere(t, `c.user_id = $1 AND c.id = $2`, user, id)
	if err != nil || len(found) == 0 || found[0].Detached {
		return channel{}, cmp.Or[error](err, errNoChannel)
	}
	return found[0], nil
}

// Channel returns a channel that the user has attached.
func (cs *Channels) Channel(ctx context.Context, user, id int32) (attach.Channel, error) {
	return store.Read(ctx, cs.DB, "read an attached channel", func(t *store.Tx) (attach.Channel, error) {
		return cs.withProgress(t, user, id)
	})
}

// List returns the channels that the user has attached, in the order of their folders' names.
func (cs *Channels) List(ctx context.Context, user int32) (list []attach.Channel, err error) {
	err = cs.DB.Read(ctx, "list attached channels", func(t *store.Tx) error {
		found, err := channelsWhere(t, `c.user_id = $1`, user)
		found = slices.DeleteFunc(found, func(c channel) bool { return c.Detached })
		list = make([]attach.Channel, len(found))
		for i := 0; i < len(found) && err == nil; i++ {
			list[i], err = cs.withProgress(t, user, found[i].ID)
		}
		return err
	})
	return list, err
}

// Followed returns the channels of all people, also detached ones that still have files.
func (cs *Channels) Followed(ctx context.Context) (all []attach.Followed, err error) {
	err = cs.DB.Read(ctx, "list the channels to follow", func(t *store.Tx) error {
		found, err := channelsWhere(t, `true`)
		all = make([]attach.Followed, len(found))
		for i := 0; i < len(found) && err == nil; i++ {
			all[i], err = withRights(t, found[i])
		}
		return err
	})
	return all, err
}

// withRights sets Abandoned and Allowed: whether the person who has attached a channel could also add its files by hand.
func withRights(t *store.Tx, c channel) (_ attach.Followed, err error) {
	c.Allowed, err = isAllowed(t, c.Person)
	if c.Abandoned = !c.Allowed; err != nil || c.Abandoned || c.owner == c.User {
		return c.Followed, err
	}
	_, err = t.TargetOwner(c.User, c.Folder)
	if errors.Is(err, teleplay.ErrNotFound) || errors.Is(err, teleplay.ErrViewOnly) {
		c.Allowed, err = false, nil
	}
	return c.Followed, err
}

func isAllowed(t *store.Tx, person int64) (bool, error) {
	if t.DB.Allowed(person) {
		return true, nil
	}
	return t.Exists(`SELECT 1 FROM join_requests WHERE telegram_id = $1 AND state = 'allowed'`, person)
}

// Attach adds a channel and its folder, and asks for the first scan. The caller has checked that the user administers it.
func (cs *Channels) Attach(ctx context.Context, user int32, r attach.Request, title string) (c attach.Channel, err error) {
	if err := cs.detachAbandoned(ctx, user, r.TelegramID); err != nil {
		return c, err
	}
	if err := cs.RemoveDetached(ctx, r.TelegramID); err != nil {
		return c, err
	}
	err = cs.DB.Write(ctx, "attach a channel", func(t *store.Tx) error {
		if err := t.RequireUser(user); err != nil {
			return err
		}
		if attached, err := t.Exists(`SELECT 1 FROM attached_channels WHERE channel = $1`, r.TelegramID); err != nil || attached {
			return cmp.Or[error](err, errAttached)
		}
		name := cmp.Or(r.Name, store.SanitizeName(title))
		folder, err := addFolder(t, user, r.Parent, name)
		if err != nil {
			return err
		}
		id, err := t.NewID("attached_channels")
		if err != nil {
			return err
		}
		const insert = `INSERT INTO attached_channels (id, user_id, channel, title, folder_id, folder_name) VALUES ($1, $2, $3, $4, $5, $6)`
		if err := t.NoteUrgentIf(t.Exec(insert, id, user, r.TelegramID, title, folder, name)); err != nil {
			return err
		}
		c, err = counted(t, user, id)
		return err
	})
	return c, err
}

// addFolder adds a folder with a free name to one of the user's own.
func addFolder(t *store.Tx, user, parent int32, name string) (id int32, err error) {
	if name, err = store.ValidName(name); err != nil {
		return 0, err
	}
	if parent != 0 {
		if err := t.RequireOwnFolder(user, parent); err != nil {
			return 0, err
		}
	}
	if err := t.CheckParent(user, user, parent); err != nil {
		return 0, err
	}
	if name, err = t.FreeName(user, parent, 0, name); err != nil {
		return 0, err
	}
	if id, err = t.NewID("folders"); err != nil {
		return 0, err
	}
	if err := t.InsertFolder(teleplay.Folder{ID: id, User: user, Parent: parent, Name: name, Created: t.Now, Updated: t.Now}); err != nil {
		return 0, err
	}
	return id, t.Announce(user, "folder", "added", id)
}
