package catalog

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
)

const (
	defaultPageSize = 20
	maxPageSize     = 100
	maxPage         = 1 << 20 // highest page number that a client may request, so that the position in the list cannot overflow
	maxIDs          = 10_000
)

// sortColumns maps each sort order of a list of files to its SQL expression. Files with equal values
// are sorted by id, so that the order is always the same.
var sortColumns = map[string]string{
	"created_at": "f.created_at",
	"name":       "f.name_sort",
	"size":       "f.file_size",
	"duration":   "f.duration",
	"watched_at": "p.updated_at", // a file that was never watched is sorted as if it had been watched in 1970
}

// maxMillis is the latest time that a cursor may contain, in milliseconds since 1970. PostgreSQL
// does not support times that are much later.
const maxMillis = 1 << 50

// cursor identifies the last file or folder on a page by its sort key and its id, and contains the
// sort order. The next page begins after this position, even if files or folders were added or
// removed in the meantime.
type cursor struct {
	Sort string `json:"s"`
	Asc  bool   `json:"a,omitempty"`
	Key  []byte `json:"k,omitzero"`  // sort key of the page's last file or folder, if the list is sorted by name
	Num  any    `json:"n,omitempty"` // sort key of the page's last file, if the list is sorted by something other than the name
	ID   int32  `json:"i"`
}

// key returns the sort key, which is never nil. In SQL, nil would be NULL, after which no row comes.
func (c cursor) key() []byte { return append([]byte{}, c.Key...) }

func (c cursor) String() string {
	b, _ := json.Marshal(c)
	return base64.RawURLEncoding.EncodeToString(b)
}

func parseCursor(s string) (c cursor, err error) {
	bad := teleplay.Fail(teleplay.ErrInvalid, "", "This cursor is not valid. Use the cursor from the previous page.")
	b, err := base64.RawURLEncoding.DecodeString(s)
	if err != nil {
		return c, bad
	}
	dec := json.NewDecoder(strings.NewReader(string(b)))
	dec.UseNumber() // without UseNumber a JSON number becomes a float64, which cannot hold every int64
	if dec.Decode(&c) != nil || sortColumns[c.Sort] == "" && c.Sort != sortFolders {
		return c, bad
	}
	n, isNumber := c.Num.(json.Number)
	switch {
	case (c.Sort == "name" || c.Sort == sortFolders) && c.Num == nil && (c.Key != nil || c.ID == 0): // the first page of a list has no key
	case c.Sort != "name" && c.Sort != sortFolders && isNumber:
		var whole int64
		switch c.Sort {
		case "duration":
			c.Num, err = n.Float64()
		case "size":
			c.Num, err = n.Int64()
		default:
			whole, err = n.Int64()
			c.Num = dbTime(time.UnixMilli(whole))
		}
		if err != nil || whole < 0 || whole > maxMillis {
			return c, bad
		}
	default:
		return c, bad
	}
	return c, nil
}

// Files returns the page of the user's files that q selects.
func (d *DB) Files(ctx context.Context, user int32, q teleplay.FileQuery) (l teleplay.FileList, err error) {
	q.Sort = cmp.Or(q.Sort, "created_at")
	q.Page, q.PerPage = cmp.Or(q.Page, 1), cmp.Or(q.PerPage, defaultPageSize)
	var from *cursor
	if q.Cursor != "" {
		c, err := parseCursor(q.Cursor)
		if err != nil {
			return l, err
		}
		from, q.Sort, q.Asc = &c, c.Sort, c.Asc
	}
	switch {
	case sortColumns[q.Sort] == "":
		return l, teleplay.Fail(teleplay.ErrInvalid, "", "Files can be sorted by created_at, name, size, duration or watched_at.")
	case q.Page < 1 || q.Page > maxPage:
		return l, teleplay.Fail(teleplay.ErrInvalid, "", "This page does not exist. The first page has the number 1.")
	case q.PerPage < 1 || q.PerPage > maxPageSize:
		return l, teleplay.Fail(teleplay.ErrInvalid, "", fmt.Sprintf("A page can have from 1 to %d files.", maxPageSize))
	case len(q.Search) > maxName:
		return l, teleplay.Fail(teleplay.ErrInvalid, "", "This search text is too long. Search for a part of the name.")
	}
	read := func(t *tx) error {
		l, err = t.files(user, q, from)
		return err
	}
	if q.Search != "" {
		err = d.readWithIndex(ctx, "list files", user, read)
	} else {
		err = d.read(ctx, "list files", read)
	}
	return l, err
}

func (t *tx) files(user int32, q teleplay.FileQuery, from *cursor) (l teleplay.FileList, err error) {
	l.Page, l.PerPage = q.Page, q.PerPage
	where, args := `WHERE f.user_id = $1 AND f.deleted_at IS NULL`, []any{user}
	if q.Search != "" {
		where = whereUserUnindexed + ` AND f.deleted_at IS NULL`
	}
	add := func(condition string, values ...any) {
		n := make([]any, len(values))
		for i, v := range values {
			args = append(args, v)
			n[i] = len(args)
		}
		where += " AND " + fmt.Sprintf(condition, n...)
	}
	if q.Folder != nil {
		if err := t.requireFolder(user, *q.Folder); err != nil {
			return l, err
		}
		add(`coalesce(f.folder_id, 0) = $%d`, *q.Folder)
	}
	if q.Kind != "" {
		add(`f.file_type = $%d`, string(q.Kind))
	}
	offset := (int64(q.Page) - 1) * int64(q.PerPage)
	if q.Search != "" {
		ids, total, paged, err := t.search(user, q, from)
		if err != nil {
			return l, err
		}
		if l.Total = total; paged {
			offset = 0
		}
		add(t.db.dialect.inList("f.id", "$%d"), jsonList(ids...))
	} else if l.Total, err = t.countFiles(q, where, args); err != nil {
		return l, err
	}
	key, before, direction := sortColumns[q.Sort], "<", "DESC"
	if q.Asc {
		before, direction = ">", "ASC"
	}
	if q.Sort == "watched_at" {
		key = "coalesce(" + key + ", " + t.db.dialect.zeroTime() + ")"
	}
	order := fmt.Sprintf(" ORDER BY %s %s, f.id %s", key, direction, direction)
	if q.IDsOnly {
		if q.Sort == "watched_at" && q.Search == "" {
			where = t.whereWatched(where, direction, maxIDs)
		}
		l.IDs, err = list(t, scanID, `SELECT f.id FROM files f LEFT JOIN watch_progress p ON p.user_id = f.user_id AND p.file_id = f.id `+
			where+order+fmt.Sprintf(" LIMIT %d", maxIDs), args...)
		return l, err
	}
	if from != nil {
		var value any = from.key()
		if from.Num != nil {
			value = from.Num
		}
		add("("+key+", f.id) "+before+" ($%d, $%d)", value, from.ID)
		offset = 0
	}
	// The query reads one file more than fits on the page. If it finds this file, another page
	// follows.
	page := fmt.Sprintf(" LIMIT %d OFFSET %d", q.PerPage+1, offset)
	switch {
	case q.Search != "": // the search has already selected the files by their ids
	case q.Sort == "watched_at":
		where = t.whereWatched(where, direction, offset+int64(q.PerPage)+1)
	default:
		// The inner query finds the ids of the files on this page. The outer query reads the other
		// columns only for these files.
		where, page = whereUserUnindexed+` AND f.id IN (SELECT f.id FROM files f `+where+order+page+`)`, ""
	}
	l.Files, err = list(t, scanFile, selectFile+where+order+page, args...)
	if err == nil && len(l.Files) > q.PerPage {
		l.Files = l.Files[:q.PerPage]
		l.NextCursor = cursorOf(l.Files[q.PerPage-1], q).String()
	}
	return l, err
}

// whereUserUnindexed begins the conditions of a query that selects files by id. No index matches
// the sum f.user_id + 0, so the database cannot decide to read all files of the user instead.
const whereUserUnindexed = `WHERE f.user_id + 0 = $1`

// whereWatched returns conditions that leave only the files that can be among the first n in the
// order of watched_at: the first n files that the user has begun, and the first n files that the
// user has not begun. It selects both groups separately, because no index has both. The second
// query joins p ON false, because the conditions in where may name columns of p.
func (t *tx) whereWatched(where, direction string, n int64) string {
	return whereUserUnindexed + fmt.Sprintf(` AND f.id IN (
		SELECT id FROM (SELECT f.id FROM watch_progress p CROSS JOIN files f %[1]s AND p.user_id = $1 AND p.file_id = f.id
			ORDER BY p.updated_at %[2]s, p.file_id %[2]s LIMIT %[3]d) begun
		UNION ALL
		SELECT id FROM (SELECT f.id FROM files f LEFT JOIN watch_progress p ON false %[1]s
			AND NOT EXISTS (SELECT 1 FROM watch_progress b WHERE b.user_id = $1 AND b.file_id = f.id)
			ORDER BY f.id %[2]s LIMIT %[3]d) others)`, where, direction, n)
}

// countFiles returns the number of files that match a query without a search. It counts rows only for
// one kind of files within a folder. Otherwise it reads stored counts.
func (t *tx) countFiles(q teleplay.FileQuery, where string, args []any) (n int, err error) {
	count := `SELECT count(*) FROM files f ` + where
	if q.Kind == "" {
		count = `SELECT coalesce(sum(files), 0) FROM shelves WHERE user_id = $1`
		if q.Folder != nil {
			count += ` AND folder_id = $2`
		}
	} else if q.Folder == nil {
		count = `SELECT coalesce(sum(files), 0) FROM kinds WHERE user_id = $1 AND file_type = $2 AND NOT trashed`
	}
	err = t.row(count, args...).Scan(&n)
	return n, err
}

func cursorOf(f teleplay.File, q teleplay.FileQuery) cursor {
	c := cursor{Sort: q.Sort, Asc: q.Asc, ID: f.ID}
	switch q.Sort {
	case "name":
		c.Key = fileSortKey(f.Name)
	case "size":
		c.Num = f.Size
	case "duration":
		c.Num = f.Duration
	case "watched_at":
		c.Num = 0
		if f.Progress != nil {
			c.Num = f.Progress.Updated.UnixMilli()
		}
	default:
		c.Num = f.Created.UnixMilli()
	}
	return c
}
