package store

import (
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// maxAgeNotes is about how many videos of a work the owner gets notes.
const maxAgeNotes = 3

// AgeNotes tells the owner of a work why children see less of it than its age or its rating says. There are no notes
// while the work waits for its details, and none about ages while no profile has an age limit.
func (t *Tx) AgeNotes(work int32) ([]texts.Message, error) {
	return List(t, func(s Scanner) (note texts.Message, err error) {
		var name string
		var age, ofWork, rated int
		var unread, chosen, unapproved bool
		err = s.Scan(&name, &age, &ofWork, &rated, &chosen, &unread, &unapproved)
		switch {
		case unapproved:
			note = texts.New("Children do not see “{name}”, because the file in its post was replaced.", texts.Values{"name": name})
		case unread:
			note = texts.New("Children with an age limit do not see what “{name}” describes, because its rating is unknown.", texts.Values{"name": name})
		case age > ofWork:
			note = texts.New("“{name}” has a minimum age of its own: {age}.", texts.Values{"name": name, "age": age})
		case age > rated && !chosen:
			note = texts.New("“{name}” keeps the minimum age that it had before: {age}.", texts.Values{"name": name, "age": age})
		default:
			note = texts.New("The age rating may not be meant for “{name}”, so children see it only in their own folders.", texts.Values{"name": name})
		}
		return wording.Sentences(note, texts.New("Set the minimum age to decide for all files.")), err
	}, `SELECT f.file_name, coalesce(f.min_age, -1), coalesce(w.min_age, -1),
		(SELECT coalesce(max(p.min_age), w.rating_age, -1) FROM files o JOIN post_details p ON p.file_id = o.id
			WHERE o.work_id = $1 AND p.min_age > coalesce(w.rating_age, -1)),
		w.age_chosen, f.role = 'nfo', f.unapproved FROM works w JOIN files f ON f.work_id = w.id
		WHERE w.id = $1 AND w.details_due = 0 AND f.deleted_at IS NULL AND (f.unapproved OR EXISTS (SELECT 1 FROM profiles WHERE max_age IS NOT NULL)
		AND f.age_basis <> 'person' AND (f.role = 'nfo' AND f.label <> 'other' AND NOT f.nfo_read OR `+IsPlayable+` AND f.min_age IS NOT NULL
			AND (f.age_basis = '' OR f.min_age > coalesce(CASE WHEN w.age_chosen THEN w.min_age ELSE w.rating_age END, -1))))
		ORDER BY f.role <> 'nfo', f.min_age DESC, f.work_order, f.id`+Limit(0, maxAgeNotes), work)
}
