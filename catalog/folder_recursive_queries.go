package catalog

// subtree returns the beginning of a query that selects folders and all folders below them. $1 is
// the user, and $2 is a JSON list of the folders' ids. The query includes a subfolder only if it
// has the same deleted_at as its parent. So it selects either folders outside the trash, or folders
// that were moved to the trash together. UNION instead of UNION ALL ends the recursion even if the
// folders form a cycle.
func (t *tx) subtree() string {
	return `WITH RECURSIVE subtree (id, deleted_at) AS (
	SELECT id, deleted_at FROM folders WHERE user_id = $1 AND ` + t.db.dialect.inList("id", "$2") + `
	UNION
	SELECT c.id, c.deleted_at FROM subtree b JOIN folders c ON c.parent_id = b.id AND c.deleted_at IS NOT DISTINCT FROM b.deleted_at WHERE c.user_id = $1) `
}

// ancestors returns the ids of a folder and of all folders above it, in any order.
func (t *tx) ancestors(user, id int32) ([]int32, error) {
	return list(t, scanID, `WITH RECURSIVE ancestors (id, parent_id) AS (
		SELECT id, parent_id FROM folders WHERE user_id = $1 AND id = $2
		UNION SELECT d.id, d.parent_id FROM ancestors a JOIN folders d ON d.id = a.parent_id WHERE d.user_id = $1) SELECT id FROM ancestors`, user, id)
}

// subtreeDepth returns how many levels of folders there are from these folders down to their
// deepest subfolder: 1 = none of them has a subfolder. If there are more than maxDepth levels, the
// result may be too small.
func (t *tx) subtreeDepth(user int32, folders []int32) (n int, err error) {
	err = t.row(`WITH RECURSIVE levels (id, deleted_at, n) AS (
		SELECT id, deleted_at, 1 FROM folders WHERE user_id = $1 AND `+t.db.dialect.inList("id", "$2")+`
		UNION ALL SELECT c.id, c.deleted_at, b.n + 1 FROM levels b JOIN folders c ON c.parent_id = b.id AND c.deleted_at IS NOT DISTINCT FROM b.deleted_at
			WHERE c.user_id = $1 AND b.n <= $3) SELECT coalesce(max(n), 0) FROM levels`, user, jsonList(folders...), maxDepth).Scan(&n)
	return n, err
}

// subtreeFiles returns the ids of the files in these folders and their subfolders, without files
// that were moved to the trash separately. The files of each folder are next to each other, so that
// a batch of updates changes few pages of the database.
func (t *tx) subtreeFiles(user int32, folders []int32, condition string) ([]int32, error) {
	if err := t.raiseTimeout(); err != nil {
		return nil, err
	}
	return list(t, scanID, t.subtree()+`SELECT f.id FROM subtree b CROSS JOIN files f
		WHERE f.user_id = $1 AND f.folder_id = b.id AND f.deleted_at IS NOT DISTINCT FROM b.deleted_at`+condition+`
		ORDER BY f.folder_id, f.id`, user, jsonList(folders...))
}
