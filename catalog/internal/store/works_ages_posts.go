package store

import "github.com/teleplay/teleplay/catalog/internal/sqldb"

// Anybody who may post can write any age, so a post only hides. It describes no file, and a file that gets its first age from it
// has age_inherited, so that it still waits for its look-up.

// Posted applies the ages in the posts of files, and returns the files whose ages have risen, in ascending order.
func (a FileAges) Posted(files []int32) (raised []int32, err error) {
	if raised, err = a.settle(files); err != nil || len(raised) == 0 {
		return nil, err
	}
	return raised, a.t.RaiseWorksRevision(a.owner)
}

// raiseByPosts gives files the ages of their posts, and passes those of videos on to their works. others has all files of
// the works whose ages have risen.
func (a FileAges) raiseByPosts(files []int32) (raised, others []int32, err error) {
	in := a.t.DB.Dialect.InList
	rated, err := List(a.t, ScanID, `SELECT file_id FROM post_details WHERE min_age IS NOT NULL AND `+in("file_id", "$1"), sqldb.JSONList(files...))
	if err != nil || len(rated) == 0 {
		return nil, nil, err
	}
	from := `post_details p CROSS JOIN files f WHERE f.id = p.file_id AND f.age_basis <> 'person' AND ` + in("p.file_id", "$1")
	if raised, err = a.raise(ageSource{`p.min_age`, `true`, from}, sqldb.JSONList(rated...)); err != nil {
		return nil, nil, err
	}
	works, err := List(a.t, ScanID, `UPDATE works SET min_age = posted.age FROM (SELECT f.work_id, max(p.min_age) AS age FROM `+from+`
		AND `+WithoutIndex(`f.deleted_at IS NULL AND f.file_type = 'video'`)+` GROUP BY 1) posted
		WHERE id = posted.work_id AND NOT age_chosen AND posted.age > coalesce(min_age, -1) RETURNING id`, sqldb.JSONList(rated...))
	if err == nil {
		others, err = List(a.t, ScanID, `SELECT id FROM files WHERE `+in("work_id", "$1"), sqldb.JSONList(works...))
	}
	return raised, others, err
}
