package entries

import (
	"fmt"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/works"
)

// The entry of a deleted file moves to another version of its film or episode. Its anchor is then the file that the person
// has chosen, which takes the entry back if it leaves the trash. Without another version, the entry waits for one by name.

// EpisodeOf returns an SQL expression for a text that the versions of an episode have in common. It is NULL if the row of
// files with this alias is no episode with a number. The catalog stores these texts.
func EpisodeOf(file string) string {
	step := works.EpisodeOrder(0, 1, false)
	return fmt.Sprintf(`CASE WHEN %[1]s.role IN ('episode', 'special') AND %[1]s.episode_number > 0 THEN
		%[1]s.role || ' ' || %[1]s.season || ' ' || %[1]s.episode_number || CASE WHEN %[1]s.work_order %% %[2]d >= %[3]d THEN '.5' ELSE '' END END`,
		file, step, step/2)
}

// ItemOf is like EpisodeOf, but also knows films, and tells parts apart. A first part stands for the whole.
func ItemOf(file string) string {
	return fmt.Sprintf(`(CASE WHEN %[1]s.role IN ('version', 'part') THEN 'film' ELSE %[2]s END
		|| CASE WHEN %[1]s.part > 1 THEN ' part ' || %[1]s.part ELSE '' END)`, file, EpisodeOf(file))
}

// bestVersion returns an SQL expression for the id of a file v that meets a condition and is outside the trash, or NULL.
func bestVersion(condition string) string {
	return `(SELECT v.id FROM files v WHERE v.deleted_at IS NULL AND ` + condition + `
		ORDER BY v.missing_at IS NOT NULL, v.file_size DESC, v.created_at DESC, v.id LIMIT 1)`
}

// passOn moves the entries of those files f among $1 that are deleted, to versions v that stay. Both are SQL conditions. It
// prefers the same folder, because members and children may see no other.
func (t Table) passOn(files []int32, deleted, stays string) error {
	same := `v.work_id = f.work_id AND v.episode_number = f.episode_number AND ` + ItemOf("v") + ` = ` + ItemOf("f") + ` AND ` + stays
	beside := bestVersion(same + ` AND coalesce(v.folder_id, 0) = coalesce(f.folder_id, 0)`)
	next := `coalesce(` + beside + `, ` + bestVersion(same) + `)`
	ofDeleted := t.Dialect.InList("e.file_id", "$1") + ` AND f.id = e.file_id AND ` + deleted
	if _, err := t.Exec(`UPDATE list_entries AS e SET file_id = coalesce(`+next+`, f.id), anchor_id = coalesce(e.anchor_id, f.id)
		FROM files f WHERE `+ofDeleted, sqldb.JSONList(files...)); err != nil {
		return err
	}
	// A favourite file has no anchor, so it must not move out of its person's sight.
	_, err := t.Exec(`UPDATE favorites AS o SET file_id = moved.next_id FROM (SELECT user_id, next_id, min(file_id) AS file_id FROM (
			SELECT e.user_id, e.file_id, CASE WHEN e.user_id = f.user_id THEN `+next+` ELSE `+beside+` END AS next_id
			FROM favorites e CROSS JOIN files f WHERE `+ofDeleted+` AND `+ItemOf("f")+` IS NOT NULL) found GROUP BY 1, 2) moved
		WHERE o.user_id = moved.user_id AND o.file_id = moved.file_id AND moved.next_id IS NOT NULL
		AND NOT EXISTS (SELECT 1 FROM favorites has WHERE has.user_id = moved.user_id AND has.file_id = moved.next_id)`, sqldb.JSONList(files...))
	return err
}

// areListed reports whether one of the files is the file or the anchor of an entry, or a favourite.
func (t Table) areListed(files []int32) (bool, error) {
	in := t.Dialect.InList
	return t.Exists(`SELECT 1 FROM list_entries WHERE `+in("file_id", "$1")+` UNION ALL SELECT 1 FROM list_entries WHERE `+in("anchor_id", "$1")+`
		UNION ALL SELECT 1 FROM favorites WHERE `+in("file_id", "$1")+` LIMIT 1`, sqldb.JSONList(files...))
}

// Outlive is called before files are deleted for good.
func (t Table) Outlive(files []int32) error {
	if listed, err := t.areListed(files); err != nil || !listed {
		return err
	}
	in := t.Dialect.InList
	if err := t.passOn(files, `true`, `NOT (`+in("v.id", "$1")+`)`); err != nil {
		return err
	}
	_, err := t.Exec(`UPDATE list_entries AS e SET file_id = NULL, anchor_id = NULL, former_item = `+ItemOf("f")+`, `+noteName+`
		FROM files f CROSS JOIN works w WHERE `+in("e.file_id", "$1")+` AND f.id = e.file_id AND w.id = f.work_id AND `+ItemOf("f")+` IS NOT NULL`,
		sqldb.JSONList(files...))
	return err
}

// followTrash updates the entries of files that have gone to the trash or have left it.
func (t Table) followTrash(files []int32) error {
	if listed, err := t.areListed(files); err != nil || !listed {
		return err
	}
	if _, err := t.Exec(`UPDATE list_entries SET file_id = anchor_id, anchor_id = NULL WHERE `+t.Dialect.InList("anchor_id", "$1")+`
		AND file_id + 0 IS NOT NULL AND (SELECT deleted_at IS NULL FROM files WHERE id = anchor_id)`, sqldb.JSONList(files...)); err != nil {
		return err
	}
	return t.passOn(files, `f.deleted_at IS NOT NULL`, `true`)
}

// findVersions gives waiting entries files of these works.
func (t Table) findVersions(ids []int32) error {
	version := bestVersion(`v.work_id = w.id AND ` + ItemOf("v") + ` = e.former_item`)
	_, err := t.Exec(`UPDATE list_entries AS e SET file_id = `+version+`, former_item = NULL, `+forgetName+` FROM works w
		WHERE `+t.Dialect.InList("w.id", "$1")+` AND `+hasFormerName+` AND e.former_item IS NOT NULL AND `+version+` IS NOT NULL`, sqldb.JSONList(ids...))
	return err
}
