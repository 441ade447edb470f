package store

import (
	"context"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

const (
	// maxShares is how many shares one folder can have.
	maxShares = 100
	// maxShareID is the highest id of a share. The ids of app passwords are higher, so the negatives
	// of both can be in the list that Revoked returns.
	maxShareID = 999_999
	// EndedShareKept is how long the id of an ended share is remembered. No ticket is valid as long.
	EndedShareKept = 48 * time.Hour
)

// Shares returns the shares of a folder of the user. A share for everybody comes first.
func (d *DB) Shares(ctx context.Context, user, folder int32) ([]teleplay.Share, error) {
	return Read(ctx, d, "list shares", func(t *Tx) ([]teleplay.Share, error) {
		return t.SharesOf(user, folder)
	})
}

func (t *Tx) SharesOf(user, folder int32) ([]teleplay.Share, error) {
	if err := t.RequireOwnFolder(user, folder); err != nil {
		return nil, err
	}
	return List(t, func(s Scanner) (v teleplay.Share, err error) {
		err = s.Scan(&v.Member, &v.CanAdd)
		return v, err
	}, `SELECT coalesce(member_id, 0), can_add FROM shares WHERE folder_id = $1 ORDER BY 1`, folder)
}

// SetShares replaces the shares of a folder of the user. A share whose member stays keeps its id, so
// its tickets stay valid. The ids of the other shares get into the list that Revoked returns.
func (d *DB) SetShares(ctx context.Context, user, folder int32, shares []teleplay.Share) error {
	return d.Write(ctx, "share folder", func(t *Tx) error {
		if err := t.RequireOwnFolder(user, folder); err != nil {
			return err
		}
		if err := t.CheckShares(user, shares); err != nil {
			return err
		}
		return t.SetShares(user, folder, shares)
	})
}

// CheckShares fails unless each share is for everybody or for another user, and no two are for the same.
func (t *Tx) CheckShares(user int32, shares []teleplay.Share) error {
	if len(shares) > maxShares {
		return wording.Fail(teleplay.ErrInvalid, "", texts.Plural(maxShares,
			"A folder can be shared with at most {count} person. Share it with everybody instead.",
			"A folder can be shared with at most {count} people. Share it with everybody instead."))
	}
	members := membersOf(shares)
	others, err := List(t, ScanID, `SELECT id FROM `+People+`WHERE id <> $1 AND `+t.DB.Dialect.InList("id", "$2"), user, sqldb.JSONList(members...))
	if err != nil {
		return err
	}
	for i, member := range members {
		switch {
		case member != 0 && !slices.Contains(others, member):
			return teleplay.Fail(teleplay.ErrInvalid, "", "A folder can be shared only with other people of this library.")
		case slices.Contains(members[:i], member):
			return teleplay.Fail(teleplay.ErrInvalid, "", "A folder can have only one share for each person, and one for everybody.")
		}
	}
	return nil
}

func membersOf(shares []teleplay.Share) []int32 {
	return slicesx.Map(shares, func(s teleplay.Share) int32 { return s.Member })
}

func (t *Tx) SetShares(user, folder int32, shares []teleplay.Share) error {
	return t.announceChange(user, user, "folder", []int32{folder}, func() error {
		ended := ` FROM shares WHERE folder_id = $1 AND ` + t.DB.Dialect.NotInList("coalesce(member_id, 0)", "$2")
		members := sqldb.JSONList(membersOf(shares)...)
		if _, err := t.Exec(`INSERT INTO ended_shares (id, revoked_at) SELECT id, $3`+ended, folder, members, sqldb.Time(t.Now)); err != nil {
			return err
		}
		if err := t.NoteUrgentIf(t.Exec(`DELETE`+ended, folder, members)); err != nil {
			return err
		}
		for _, s := range shares {
			if err := t.saveShare(user, folder, s); err != nil {
				return err
			}
		}
		// A person who has left the folder sees it again if it is shared again later.
		_, err := t.Exec(`DELETE FROM left_shares WHERE folder_id = $1
			AND NOT EXISTS (SELECT 1 FROM shares s WHERE s.folder_id = $1 AND coalesce(s.member_id, left_shares.user_id) = left_shares.user_id)`, folder)
		return err
	})
}

// saveShare changes the share of a folder for the same member, or adds one. A new share brings the folder
// back for its members who have left it.
func (t *Tx) saveShare(user, folder int32, s teleplay.Share) error {
	if !s.CanAdd {
		const update = `UPDATE shares SET can_add = false WHERE folder_id = $1 AND coalesce(member_id, 0) = $2 AND can_add`
		if err := t.NoteUrgentIf(t.Exec(update, folder, s.Member)); err != nil {
			return err
		}
	}
	n, err := t.Exec(`UPDATE shares SET can_add = $3 WHERE folder_id = $1 AND coalesce(member_id, 0) = $2`, folder, s.Member, s.CanAdd)
	if err != nil || n > 0 {
		return err
	}
	if _, err := t.Exec(`DELETE FROM left_shares WHERE folder_id = $1 AND user_id = coalesce($2, user_id)`, folder, sqldb.NullID(s.Member)); err != nil {
		return err
	}
	id, err := t.newShareID()
	if err == nil {
		_, err = t.Exec(`INSERT INTO shares (id, user_id, folder_id, member_id, can_add) VALUES ($1, $2, $3, $4, $5)`,
			id, user, folder, sqldb.NullID(s.Member), s.CanAdd)
	}
	return err
}

// newShareID returns a random id that no share has or recently had. A counter could repeat an id after
// a backup was restored, while nodes still refuse its tickets.
func (t *Tx) newShareID() (int32, error) {
	for range 100 {
		n, err := t.RandomBelow(maxShareID)
		if err != nil {
			return 0, err
		}
		id := int32(n) + 1
		taken, err := t.Exists(`SELECT 1 FROM shares WHERE id = $1 UNION ALL SELECT 1 FROM ended_shares WHERE id = $1`, id)
		if err != nil || !taken {
			return id, err
		}
	}
	return 0, sqldb.Unavailable("nearly all ids for shares were used in the last two days")
}

// EndTickets ends the tickets of the shares that the SQL condition selects. The shares stay, with new
// ids.
func (t *Tx) EndTickets(condition string, args ...any) error {
	ids, err := List(t, ScanID, `SELECT id FROM shares WHERE `+condition+` ORDER BY id`, args...)
	if err != nil {
		return err
	}
	for _, old := range ids {
		id, err := t.newShareID()
		if err != nil {
			return err
		}
		if _, err := t.Exec(`INSERT INTO ended_shares (id, revoked_at) VALUES ($1, $2)`, old, sqldb.Time(t.Now)); err != nil {
			return err
		}
		if _, err := t.Exec(`UPDATE shares SET id = $2 WHERE id = $1`, old, id); err != nil {
			return err
		}
	}
	return nil
}

// EndAdding lets members only view the shared folders of a person whom an administrator has removed.
// Nobody could move or delete what they add there.
func (t *Tx) EndAdding(telegramID int64) error {
	var owner int32
	folders, err := List(t, func(s Scanner) (folder int32, err error) {
		err = s.Scan(&owner, &folder)
		return folder, err
	}, `UPDATE shares SET can_add = false WHERE can_add AND user_id = (SELECT id FROM users WHERE telegram_id = $1) RETURNING user_id, folder_id`, telegramID)
	if err != nil {
		return err
	}
	return t.Announce(owner, "folder", "changed", slices.Compact(slices.Sorted(slices.Values(folders)))...)
}

// sharedAmong returns those of the user's folders that have shares, in ascending order.
func (t *Tx) sharedAmong(user int32, folders []int32) ([]int32, error) {
	return List(t, ScanID, `SELECT DISTINCT folder_id FROM shares
		WHERE user_id = $1 AND `+t.DB.Dialect.InList("folder_id", "$2")+` ORDER BY 1`, user, sqldb.JSONList(folders...))
}

// shareTrashed is for folders that were moved to the trash or, if trashed is false, restored. If some of
// them have shares, it tells their members, who may not see the folder that the owner has chosen. Moving
// to the trash also ends the tickets of these shares.
func (t *Tx) shareTrashed(user int32, folders []int32, trashed bool) error {
	shared, err := t.sharedAmong(user, folders)
	if err != nil || len(shared) == 0 {
		return err
	}
	action := "added"
	if trashed {
		action = "removed"
		if err := t.EndTickets(t.DB.Dialect.InList("folder_id", "$1"), sqldb.JSONList(shared...)); err != nil {
			return err
		}
	}
	members, err := t.audience(user, "folder", shared)
	if err != nil {
		return err
	}
	delete(members, user)
	return t.addEventsFor(members, "folder", action)
}
