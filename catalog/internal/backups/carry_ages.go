package backups

import (
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A restored library reads the ratings again, and may find a milder one than a later state of it has had. KeepAccessEnded
// prevents that for the files of the backup. This file does it for those that have come back from their posts.

// hasLostItsRating is an SQL condition. It is false for a file whose rating has not been read yet.
const hasLostItsRating = `(age_basis = '' AND (was_described OR rating_withheld))`

// laterAge is how the other catalog hides a file from a child.
type laterAge struct {
	age     int
	unrated bool // see hasLostItsRating
}

func readLaterAges(t *store.Tx) (map[int32]laterAge, error) {
	ages := map[int32]laterAge{}
	_, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		var a laterAge
		err = s.Scan(&id, &a.age, &a.unrated)
		ages[id] = a
		return id, err
	}, `SELECT id, min_age, `+hasLostItsRating+` FROM files
		WHERE min_age > (SELECT min(max_age) FROM profiles) OR min_age IS NOT NULL AND `+hasLostItsRating)
	return ages, err
}

func (h *hider) keepAge(own teleplay.File, later laterAge) error {
	h.to.ResetTimeout()
	_, err := h.to.Exec(`UPDATE files SET min_age = max(coalesce(min_age, 0), $2), rating_withheld = rating_withheld OR $3
		WHERE id = $1 AND age_basis = ''`, own.ID, later.age, later.unrated)
	return err
}
