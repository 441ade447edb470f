package plays

import (
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/works"
)

// Regrouped updates everybody's progress after grouping. The scope must list all files of its works.
func (t Tables) Regrouped(s Scope) error {
	if err := t.adopt(s.Works); err != nil {
		return err
	}
	in, files, played := t.Dialect.InList, sqldb.JSONList(s.Files...), false
	err := t.each([]any{&played}, func() {}, `SELECT EXISTS (SELECT 1 FROM watch_progress WHERE `+in("file_id", "$1")+`)
		OR EXISTS (SELECT 1 FROM plays WHERE `+in("origin_id", "$1")+`) OR EXISTS (SELECT 1 FROM plays WHERE `+in("work_id", "$2")+`)`,
		files, sqldb.JSONList(s.Works...))
	if err != nil || !played {
		return err
	}
	// A file that is back from the trash takes its plays back.
	isBack := in("origin_id", "$1") + ` AND file_id IS DISTINCT FROM origin_id AND (SELECT deleted_at IS NULL FROM files f WHERE f.id = origin_id)`
	var file, work int32
	if err := t.each([]any{&file, &work}, func() { s.Files, s.Works = append(s.Files, file), append(s.Works, work) },
		`SELECT coalesce(file_id, 0), coalesce(work_id, 0) FROM plays WHERE `+isBack, files); err != nil {
		return err
	}
	if _, err := t.Exec(`UPDATE plays SET file_id = origin_id WHERE `+isBack, files); err != nil {
		return err
	}
	return t.share(s)
}

// KeepNames is called before works are deleted. Their plays then wait for works with the same names.
func (t Tables) KeepNames(ids []int32) error {
	if len(ids) == 0 {
		return nil
	}
	_, err := t.Exec(`UPDATE plays SET former_owner = w.user_id, former_key = w.kind || ' ' || w.name_key, former_year = w.name_year, former_ids = w.name_ids
		FROM works w WHERE w.id = plays.work_id AND `+t.Dialect.InList("w.id", "$1"), sqldb.JSONList(ids...))
	return err
}

// adopt gives works the plays of deleted works that they would have joined.
func (t Tables) adopt(ids []int32) error {
	var play int64
	var work int32
	names, found := make([]works.Name, 2), map[int64][]int32{}
	err := t.each([]any{&play, &work, &names[0].Year, sqldb.AsJSON(&names[0].IDs), &names[1].Year, sqldb.AsJSON(&names[1].IDs)}, func() {
		if same := works.Join(names); same[0] == same[1] {
			found[play] = append(found[play], work)
		}
		clear(names)
	}, `SELECT p.id, w.id, p.former_year, p.former_ids, w.name_year, w.name_ids FROM works w CROSS JOIN plays p
		WHERE `+t.Dialect.InList("w.id", "$1")+` AND p.former_owner = w.user_id
		AND substr(p.former_key, 1, 100) = substr(w.kind || ' ' || w.name_key, 1, 100) AND p.former_key = w.kind || ' ' || w.name_key`, sqldb.JSONList(ids...))
	if err != nil {
		return err
	}
	for _, play := range slices.Sorted(maps.Keys(found)) {
		if len(found[play]) > 1 { // a name without a year fits a film and its remake
			continue
		}
		const update = `UPDATE plays SET work_id = $2, former_owner = NULL, former_key = NULL, former_year = NULL, former_ids = NULL WHERE id = $1`
		if _, err := t.Exec(update, play, found[play][0]); err != nil {
			return err
		}
		t.ResetTimeout()
	}
	return nil
}

// Merge gives a work the plays of the deleted files of a work that is merged into it. The other plays follow their files.
func (t Tables) Merge(from, to int32) error {
	_, err := t.Exec(`UPDATE plays SET work_id = $2 WHERE work_id = $1 AND (SELECT kind FROM works WHERE id = $1) = (SELECT kind FROM works WHERE id = $2)
		AND NOT EXISTS (SELECT 1 FROM files f WHERE f.id = plays.file_id AND f.deleted_at IS NULL)`, from, to)
	return err
}

// Replace gives a file everybody's progress in the file that it replaces, except for people who have played the new file.
func (t Tables) Replace(old, file int32) error {
	const others = ` AND user_id NOT IN (SELECT user_id FROM plays WHERE origin_id = $2)`
	for _, statement := range []string{
		`DELETE FROM watch_progress WHERE file_id = $2 AND user_id IN (SELECT user_id FROM watch_progress WHERE file_id = $1)` + others,
		`UPDATE watch_progress SET file_id = $2 WHERE file_id = $1` + others,
		`UPDATE plays SET file_id = $2, origin_id = CASE WHEN origin_id = $1 THEN $2 ELSE origin_id END WHERE file_id = $1` + others,
		`UPDATE works SET regroup_due = true WHERE id IN (SELECT work_id FROM files WHERE id IN ($1, $2))`,
	} {
		if _, err := t.Exec(statement, old, file); err != nil {
			return err
		}
	}
	return nil
}

// Import adds the play for a new row of watch_progress. The next grouping shares it with other versions.
func (t Tables) Import(row int32) error {
	if _, err := t.Exec(`INSERT INTO plays (id, user_id, origin_id, file_id, position, duration, completed, ended, client_at, updated_at)
		SELECT (SELECT coalesce(max(id), 0) + 1 FROM plays), user_id, file_id, file_id, position, duration, completed, completed, client_at, updated_at
		FROM watch_progress WHERE id = $1`, row); err != nil {
		return err
	}
	_, err := t.Exec(`UPDATE works SET regroup_due = true
		WHERE id = (SELECT f.work_id FROM watch_progress p JOIN files f ON f.id = p.file_id WHERE p.id = $1)`, row)
	return err
}
