package store

import (
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A member who deletes the top folder of a share leaves the share: the folder only disappears from
// this member's view. The member's trash lists it for Options.TrashLife, like an own folder. Restore
// brings it back even later, as long as the folder is shared with the member.

// leftFolder selects the folders that user $1 has left after the time $3.
const leftFolder = `FROM left_shares l CROSS JOIN folders f WHERE f.id = l.folder_id AND f.deleted_at IS NULL AND l.user_id = $1 AND l.deleted_at > $3`

// leaveShares takes those of the folders off the user's list that are shared with the user, and returns
// how many these are. It fails with ErrOwnerOnly if one of them is not the top folder of a share. The
// parameter when is the time of the deletion, or PurgeAtOnce.
func (t *Tx) leaveShares(user int32, folders []int32, when time.Time) (n int, err error) {
	if len(folders) == 0 {
		return 0, nil
	}
	v, err := t.PersonView(user)
	if err != nil {
		return 0, err
	}
	var left []int32
	for _, id := range folders {
		p, shared := v.Shared(id)
		if !shared {
			continue
		}
		if p.Top != id {
			return 0, teleplay.ErrOwnerOnly
		}
		const insert = `INSERT INTO left_shares (folder_id, user_id, deleted_at) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`
		if _, err := t.Exec(insert, id, user, sqldb.Time(when)); err != nil {
			return 0, err
		}
		// The tickets of a share for everybody stay valid, because other members use them.
		if err := t.EndTickets(`folder_id = $1 AND member_id = $2`, id, user); err != nil {
			return 0, err
		}
		left = append(left, id)
	}
	return len(left), t.AddEvents(user, "folder", "removed", left...)
}

// leaveShare is for a request to delete a folder that is not the user's own. It leaves the share, or
// returns why that is not possible.
func (t *Tx) leaveShare(user, folder int32, moveFilesTo *int32, when time.Time) error {
	n, err := t.leaveShares(user, []int32{folder}, when)
	switch {
	case err != nil:
		return err
	case n == 0:
		return teleplay.Fail(teleplay.ErrNotFound, "", noFolder)
	case moveFilesTo != nil:
		return teleplay.ErrOwnerOnly
	}
	return nil
}

// rejoinShares puts those of the folders back on the user's list that the user has left, and returns them.
func (t *Tx) rejoinShares(user int32, folders []int32) ([]int32, error) {
	if len(folders) == 0 {
		return nil, nil
	}
	back, err := List(t, ScanID, `DELETE FROM left_shares WHERE user_id = $1 AND `+t.DB.Dialect.InList("folder_id", "$2")+`
		AND EXISTS (SELECT 1 FROM folders d WHERE d.id = left_shares.folder_id AND d.deleted_at IS NULL) RETURNING folder_id`, user, sqldb.JSONList(folders...))
	if err != nil {
		return nil, err
	}
	return back, t.AddEvents(user, "folder", "added", back...)
}
