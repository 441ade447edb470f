package keeps

import (
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/keep/athome"
)

// coveredBySite is coveredBy, and also says what the keeps cover at each site.
func coveredBySite(keeps []*activeKeep) athome.Covered {
	at := func(site string) athome.Covered {
		return coveredBy(slices.DeleteFunc(slices.Clone(keeps), func(k *activeKeep) bool { return !k.Target.IsFor(site) }))
	}
	c := coveredBy(keeps)
	for _, k := range keeps {
		if _, known := c.BySite[k.Target.Site]; known || k.Target.Site == "" {
			continue
		}
		if c.BySite == nil {
			c.BySite = map[string]athome.Covered{"": at("")}
		}
		c.BySite[k.Target.Site] = at(k.Target.Site)
	}
	return c
}

// insertOrReplace stores a new keep. If it only narrows or widens keeps of the user, it takes the id and the place of the
// oldest. That releases no last copy.
func (k *activeKeep) insertOrReplace(t *store.Tx) error {
	own, err := keepsOfUser(t, k.User.ID)
	if err != nil {
		return err
	}
	for _, old := range own.keeps {
		if old.Target.Subject() != k.Target.Subject() || (!old.Target.IsFor(k.Target.Site) && !k.Target.IsFor(old.Target.Site)) {
			continue
		}
		if k.ID == 0 {
			k.ID = old.ID
			err = t.NoteUrgentIf(t.Exec(`UPDATE keeps SET site = $2, one_version = $3, list_user = $4, file_id = $5 WHERE id = $1`,
				k.ID, k.Target.Site, k.Target.OneVersion, sqldb.NullID(k.Target.Watcher), sqldb.NullID(k.Target.File)))
		} else {
			err = old.end(t)
		}
		if err != nil {
			return err
		}
	}
	if k.ID == 0 {
		return k.insert(t)
	}
	if err := k.followFilm(t); err != nil {
		return err
	}
	return k.announce(t)
}
