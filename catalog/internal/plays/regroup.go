package plays

import (
	"fmt"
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
	copies, err := t.passToCopies(s.Works)
	if err != nil {
		return err
	}
	s.Works = append(s.Works, copies...)
	in, files, played := t.Dialect.InList, sqldb.JSONList(s.Files...), false
	err = t.each([]any{&played}, func() {}, `SELECT EXISTS (SELECT 1 FROM watch_progress WHERE `+in("file_id", "$1")+`)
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

// passToCopies passes the plays of books in the trash to books with the same title and author, and returns those. One of
// each pair is among the works.
func (t Tables) passToCopies(ids []int32) (copies []int32, _ error) {
	const hasSound = `EXISTS (SELECT 1 FROM files f WHERE f.work_id = %s.id AND f.file_type = 'audio' AND f.deleted_at IS NULL)`
	var from, to int32
	var deleted []int32
	for _, pair := range [][2]string{{"a", "b"}, {"b", "a"}} {
		old, other := pair[0], pair[1]
		if err := t.each([]any{&from, &to}, func() { deleted, copies = append(deleted, from), append(copies, to) },
			`SELECT `+old+`.id, `+other+`.id FROM works a CROSS JOIN works b WHERE `+t.Dialect.InList("a.id", "$1")+`
			AND a.kind || '' = 'album' AND a.name <> '' AND EXISTS (SELECT 1 FROM files f WHERE f.work_id = a.id AND f.label = $2)
			AND substr(b.name, 1, 100) = substr(a.name, 1, 100) AND b.kind = 'album' AND b.user_id + 0 = a.user_id + 0
			AND b.name = a.name AND b.artist = a.artist
			AND NOT `+fmt.Sprintf(hasSound, old)+` AND `+fmt.Sprintf(hasSound, other)+` ORDER BY `+other+`.added_at DESC`,
			sqldb.JSONList(ids...), works.LabelBook); err != nil {
			return nil, err
		}
	}
	for i := range deleted {
		if err := t.Merge(deleted[i], copies[i]); err != nil {
			return nil, err
		}
	}
	return copies, nil
}

// formerKey is the name by which a work w gets the plays of a deleted one. The key of a book would not do, because it
// depends on the folder and on the number of files.
const formerKey = `w.kind || ' ' || CASE WHEN w.kind = 'album' AND w.name <> '' THEN w.name || ' / ' || w.artist ELSE w.name_key END`

// KeepNames is called before works are deleted. Their plays then wait for works with the same names.
func (t Tables) KeepNames(ids []int32) error {
	if len(ids) == 0 {
		return nil
	}
	_, err := t.Exec(`UPDATE plays SET former_owner = w.user_id, former_key = `+formerKey+`, former_year = w.name_year, former_ids = w.name_ids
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
		AND substr(p.former_key, 1, 100) = substr(`+formerKey+`, 1, 100) AND p.former_key = `+formerKey+``, sqldb.JSONList(ids...))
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
