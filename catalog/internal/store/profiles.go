package store

import (
	"cmp"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
)

var ErrNoProfile = teleplay.Fail(teleplay.ErrNotFound, "", "There is no such profile.")

// ReadProfiles returns the profiles p that meet a condition, the oldest first.
func (t *Tx) ReadProfiles(condition string, args ...any) (all []teleplay.Profile, err error) {
	_, err = List(t, func(s Scanner) (folder int32, err error) {
		var p teleplay.Profile
		err = s.Scan(&p.ID, &p.User, &p.Name, &p.MaxAge, (*sqldb.NullID)(&folder))
		if len(all) == 0 || all[len(all)-1].ID != p.ID {
			all = append(all, p)
		}
		last := &all[len(all)-1]
		if folder != 0 {
			last.Folders = append(last.Folders, folder)
		}
		return folder, err
	}, `SELECT p.id, p.user_id, p.name, p.max_age, d.folder_id FROM profiles p LEFT JOIN profile_folders d ON d.profile_id = p.id
		WHERE `+condition+` ORDER BY p.position, d.folder_id`, args...)
	return all, err
}

func (t *Tx) ReadProfile(user, id int32) (teleplay.Profile, error) {
	found, err := t.ReadProfiles(`p.user_id = $1 AND p.id = $2`, user, id)
	if err != nil || len(found) == 0 {
		return teleplay.Profile{}, cmp.Or[error](err, ErrNoProfile)
	}
	return found[0], nil
}
