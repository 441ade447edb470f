package store

import "fmt"

// maxAgeNotes is about how many videos of a work the owner gets notes.
const maxAgeNotes = 3

// AgeNotes tells the owner of a work why children see less of it than its age or its rating says. There are no notes
// while no profile has an age limit, or while the work waits for its details.
func (t *Tx) AgeNotes(work int32) ([]string, error) {
	return List(t, func(s Scanner) (note string, err error) {
		var name string
		var age, ofWork, rated int
		var unread, chosen bool
		err = s.Scan(&name, &age, &ofWork, &rated, &chosen, &unread)
		switch {
		case unread:
			note = fmt.Sprintf("Children with an age limit do not see what “%s” describes, because its rating is unknown.", name)
		case age > ofWork:
			note = fmt.Sprintf("“%s” has a minimum age of its own: %d.", name, age)
		case age > rated && !chosen:
			note = fmt.Sprintf("“%s” keeps the minimum age that it had before: %d.", name, age)
		default:
			note = fmt.Sprintf("The age rating may not be meant for “%s”, so children see it only in their own folders.", name)
		}
		return note + " Set the minimum age to decide for all files.", err
	}, `SELECT f.file_name, coalesce(f.min_age, -1), coalesce(w.min_age, -1), coalesce(w.rating_age, -1),
		w.age_chosen, f.role = 'nfo' FROM works w JOIN files f ON f.work_id = w.id
		WHERE w.id = $1 AND w.details_due = 0 AND f.deleted_at IS NULL AND EXISTS (SELECT 1 FROM profiles WHERE max_age IS NOT NULL)
		AND f.age_basis <> 'person' AND (f.role = 'nfo' AND f.label <> 'other' AND NOT f.nfo_read OR `+IsPlayable+` AND f.min_age IS NOT NULL
			AND (f.age_basis = '' OR f.min_age > coalesce(CASE WHEN w.age_chosen THEN w.min_age ELSE w.rating_age END, -1)))
		ORDER BY f.role <> 'nfo', f.min_age DESC, f.work_order, f.id`+Limit(0, maxAgeNotes), work)
}
