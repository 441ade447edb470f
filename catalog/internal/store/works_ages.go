package store

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/details"
)

// Works come and go with the names of their files, so each file has a minimum age of its own. It is at least that of
// the file's work, and of the video that the file is for. Only Details.SetAge lowers it.
//
// The column age_basis says what has described this very file: 'rating' as long as package details finds one, and
// 'person' as long as the file is in a work whose age a person has set. No rating raises the age of such a file.

// FileAges changes the ages of one owner's files.
type FileAges struct {
	t     *Tx
	owner int32
}

// AgesOf returns the ages of an owner's files.
func (t *Tx) AgesOf(owner int32) FileAges { return FileAges{t, owner} }

// ageSource has the SQL that gives files f an age.
type ageSource struct {
	age      string
	doubtful string // true = neither a rating nor a person is known to have given the age
	from     string // the tables and a WHERE clause, with the parameter $1
}

// raise gives files the age of a source, if that is higher, and returns their ids.
func (a FileAges) raise(source ageSource, arg any) (raised []int32, err error) {
	var hidden []int32
	rows, err := List(a.t, func(s Scanner) ([]any, error) {
		var id, next int32
		var inherited, overLimit bool
		err := s.Scan(&id, &next, &inherited, &overLimit)
		raised = append(raised, id)
		if overLimit {
			hidden = append(hidden, id)
		}
		return []any{id, next, inherited}, err
	}, fmt.Sprintf(`SELECT f.id, %[1]s, f.age_inherited OR f.min_age IS NULL AND (%[3]s),
		EXISTS (SELECT 1 FROM profiles WHERE max_age >= coalesce(f.min_age, 0) AND max_age < %[1]s)
		FROM %[2]s AND %[1]s > coalesce(f.min_age, -1)`, source.age, source.from, source.doubtful), arg)
	if err != nil {
		return nil, err
	}
	if err := a.t.noteRaised(a.owner, hidden); err != nil {
		return nil, err
	}
	return raised, a.t.UpdateGroupedFiles(a.owner, rows, `min_age = CAST(j.value ->> 1 AS INTEGER), age_inherited = CAST(j.value ->> 2 AS BOOLEAN)`, "")
}

// Bring is for files that have just joined works. A work without a sure age takes the strictest one of its new videos.
func (a FileAges) Bring(files []int32) error {
	if len(files) == 0 {
		return nil
	}
	_, err := a.t.Exec(`UPDATE works AS w SET min_age = brought.age FROM (SELECT f.work_id, max(f.min_age) AS age FROM files f
		WHERE `+a.t.DB.Dialect.InList("f.id", "$1")+` AND f.min_age IS NOT NULL
		AND `+WithoutIndex(`f.deleted_at IS NULL`)+` AND f.role NOT IN ('subtitle', 'artwork', 'nfo', 'sound') GROUP BY 1) brought
		WHERE w.id = brought.work_id AND `+WithoutIndex(`(w.min_age IS NULL OR brought.age > w.min_age AND NOT w.age_chosen AND w.rating_age IS NULL
		AND EXISTS (SELECT 1 FROM files o WHERE o.work_id = w.id AND o.age_inherited))`), sqldb.JSONList(files...))
	return err
}

// settle gives files the ages of their posts, works and videos, and passes them on to the files that are for them. It returns the
// ids of those whose ages have risen, in ascending order.
func (a FileAges) settle(files []int32) (raised []int32, err error) {
	in := a.t.DB.Dialect.InList
	raised, others, err := a.raiseByPosts(files)
	if err != nil {
		return nil, err
	}
	files = slices.Concat(files, others)
	const ofVideo = `files f CROSS JOIN files v WHERE v.id = f.companion_of AND f.age_basis <> 'person' AND `
	for _, source := range []ageSource{
		{`w.min_age`, `NOT w.age_chosen AND w.rating_age IS NULL`, `files f CROSS JOIN works w WHERE w.id = f.work_id AND ` + in("f.id", "$1")},
		{`v.min_age`, `v.age_inherited`, ofVideo + in("f.id", "$1")},
		{`v.min_age`, `v.age_inherited`, ofVideo + in("f.companion_of", "$1")},
	} {
		for batch := range slices.Chunk(files, BatchSize) {
			ids, err := a.raise(source, sqldb.JSONList(batch...))
			if err != nil {
				return nil, err
			}
			raised = append(raised, ids...)
			a.t.ResetTimeout()
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(raised))), nil
}

// regrouped does what settle does, for files that may have left their works.
func (a FileAges) regrouped(files []int32) (raised []int32, err error) {
	if raised, err = a.settle(files); err != nil {
		return nil, err
	}
	left, err := List(a.t, ScanID, `SELECT f.id FROM files f WHERE `+a.t.DB.Dialect.InList("f.id", "$1")+` AND f.age_basis <> ''
		AND NOT EXISTS (SELECT 1 FROM works w WHERE w.id = f.work_id AND (w.age_chosen OR f.age_basis = 'rating'))`, sqldb.JSONList(files...))
	if err != nil {
		return nil, err
	}
	return raised, a.Close(left)
}

// Close hides files from children outside their folders.
func (a FileAges) Close(files []int32) error {
	if err := a.t.noteUrgentFor(files, OpensToChild); err != nil {
		return err
	}
	return a.t.UpdateRows(a.owner, files, `UPDATE files SET age_basis = '', was_described = was_described OR age_basis <> ''`)
}

// Store applies the result of a task, and reports whether a file has changed. If the work has changed since the
// task began, current is false. The result can then only hide files.
func (a FileAges) Store(task details.Task, r details.Result, current bool) (changed bool, err error) {
	raised, err := a.raiseVideos(r.Ages.Videos)
	if err != nil {
		return false, err
	}
	var all, opened, closed []int32
	var reads [][]any
	described := slices.Sorted(slices.Values(r.Ages.Described))
	if _, err := List(a.t, func(s Scanner) (id int32, err error) {
		var basis string
		var wasRead, trashed, withheld bool
		err = s.Scan(&id, &basis, &wasRead, &trashed, &withheld)
		all = append(all, id)
		if _, is := slices.BinarySearch(described, id); is && basis == "" && current && !withheld {
			opened = append(opened, id)
		} else if !is && basis == "rating" && !r.Partial && !trashed {
			closed = append(closed, id)
		}
		if read, tried := r.Ages.NFOs[id]; tried && read != wasRead && (current || !read) {
			reads = append(reads, []any{id, read})
		}
		return id, err
	}, `SELECT id, age_basis, nfo_read, deleted_at IS NOT NULL, rating_withheld FROM files WHERE work_id = $1`, task.Work); err != nil {
		return false, err
	}
	if r.MinAge != nil || len(raised) > 0 {
		more, err := a.settle(append(all, raised...))
		raised = append(raised, more...)
		if err != nil {
			return false, err
		}
	}
	if err := a.Close(closed); err != nil {
		return false, err
	}
	if err := a.t.UpdateRows(a.owner, opened, `UPDATE files SET age_basis = 'rating'`); err != nil {
		return false, err
	}
	err = a.t.UpdateGroupedFiles(a.owner, reads, `nfo_read = CAST(j.value ->> 1 AS BOOLEAN)`, "")
	return len(raised)+len(opened)+len(closed)+len(reads) > 0, err
}

// raiseVideos gives videos these ages, by their ids.
func (a FileAges) raiseVideos(ages map[int32]int) (raised []int32, err error) {
	var rows [][2]int
	for _, id := range slices.Sorted(maps.Keys(ages)) {
		rows = append(rows, [2]int{int(id), ages[id]})
	}
	text, err := json.Marshal(rows)
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	return a.raise(ageSource{`CAST(j.value ->> 1 AS INTEGER)`, `false`, a.t.DB.Dialect.JSONRows("$1") + ` CROSS JOIN files f
		WHERE f.id = CAST(j.value ->> 0 AS INTEGER) AND f.age_basis <> 'person'`}, string(text))
}

// IsStrayArtwork is an SQL condition: the file f is a picture from a channel, and has a higher age than all videos of its work. So it
// was the poster of another film, whose post is gone. It is no picture of this work, and keeps its age.
const IsStrayArtwork = `(f.role = 'artwork' AND f.was_attached AND f.min_age IS NOT NULL AND NOT EXISTS (SELECT 1 FROM files v
	WHERE v.work_id = f.work_id AND v.role NOT IN ('subtitle', 'artwork', 'nfo', 'sound') AND v.min_age >= f.min_age))`

// Choose gives the files of a work the age that it has just got, also if that is lower. If byPerson is false, that is the
// age of its rating, and the files wait until the NFO files have rated them again. Files in the trash keep a higher age.
func (a FileAges) Choose(work int32, byPerson bool) error {
	if err := a.forget(work); err != nil {
		return err
	}
	stray, err := List(a.t, ScanID, `SELECT f.id FROM files f WHERE f.work_id = $1 AND `+IsStrayArtwork+`
		AND f.min_age > (SELECT coalesce(min_age, -1) FROM works WHERE id = $1)`, work)
	if err != nil {
		return err
	}
	const age = `min_age = (SELECT min_age FROM works WHERE id = $1), age_inherited = false, unapproved = false, rating_withheld = false`
	if _, err := a.t.Exec(`UPDATE files SET `+age+`, age_basis = CASE WHEN $2 THEN 'person' ELSE '' END, nfo_read = nfo_read AND $2
		WHERE work_id = $1 AND deleted_at IS NULL AND NOT (`+a.t.DB.Dialect.InList("id", "$3")+`)`, work, byPerson, sqldb.JSONList(stray...)); err != nil {
		return err
	}
	if _, err := a.t.Exec(`UPDATE files SET `+age+` WHERE id IN (SELECT c.id FROM files v CROSS JOIN files c
		WHERE v.work_id = $1 AND v.deleted_at IS NULL AND c.companion_of = v.id AND c.work_id IS NULL
		AND c.deleted_at IS NULL AND c.user_id = v.user_id)`, work); err != nil {
		return err
	}
	others, err := List(a.t, ScanID, `SELECT id FROM files f WHERE work_id = $1 AND (deleted_at IS NOT NULL
		OR EXISTS (SELECT 1 FROM post_details p WHERE p.file_id = f.id AND p.min_age IS NOT NULL))`, work)
	if err == nil {
		_, err = a.regrouped(others)
	}
	return err
}

// Inherit gives a file the age of the one that it replaces, unless it has a higher one.
func (a FileAges) Inherit(old, file int32) error {
	_, err := a.t.Exec(`UPDATE files AS f SET min_age = o.min_age, age_basis = o.age_basis, age_inherited = o.age_inherited FROM files o
		WHERE o.id = $1 AND f.id = $2 AND (f.min_age IS NULL OR f.min_age <= o.min_age)`, old, file)
	return err
}

// InheritByName gives a file that a restore has found in the channel the age of those with its name in its folder. It may
// have replaced one of them after the backup.
func (a FileAges) InheritByName(f teleplay.File) error {
	_, err := a.t.Exec(`UPDATE files SET (min_age, age_inherited) = (SELECT max(o.min_age), count(*) FILTER (WHERE o.age_inherited) > 0 FROM files o
		WHERE o.user_id = $1 AND coalesce(o.folder_id, 0) = $2 AND o.name_sort = $3 AND o.deleted_at IS NULL)
		WHERE id = $4`, a.owner, f.Folder, KeysOf(f.Name, f.Kind).Sort, f.ID)
	return err
}
