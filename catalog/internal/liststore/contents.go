package liststore

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/workstore"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// contents has the visible part of a list. Only flat is set later. It stays in memory, so that a page and the count of a long
// list cost no more than those of a short one.
type contents struct {
	stamp  Stamp
	name   string
	refs   []lists.Ref
	groups []lists.Ref // the series and albums among them
	rows   []row       // in their order
	flat   atomic.Pointer[flatContents]
}

// row is a stored entry.
type row struct {
	position int32
	stored   lists.Ref
	anchor   int32
	shown    lists.Ref // zero = the user does not see it
	isGroup  bool      // true = it is a series or an album
}

// index returns the position of a work or a file among the refs, or -1.
func (c *contents) index(ref lists.Ref) int {
	if i := slices.IndexFunc(c.rows, func(r row) bool { return r.stored == ref }); i >= 0 {
		ref = c.rows[i].shown
	}
	return slices.Index(c.refs, ref)
}

// positions returns the positions of the rows that are shown as ref.
func (c *contents) positions(ref lists.Ref) (all []int32) {
	for _, r := range c.rows {
		if r.shown == ref {
			all = append(all, r.position)
		}
	}
	return all
}

// Stamp says when a list was read.
type Stamp struct {
	user, list int32
	rev        int64  // number of the user's newest event
	owners     string // those of the user's view, as JSON
	works      int64  // grows when their files are grouped or their works change, which has no event
}

// renewed returns the stamp that the list would get now. That of a deleted profile has a negative rev.
func (s Stamp) renewed(t *store.Tx) (Stamp, error) {
	err := t.Row(`SELECT coalesce((SELECT rev FROM users WHERE id = $1), -1), CAST(coalesce(sum(r.rev
		+ (SELECT coalesce(max(number), 0) FROM work_changes c WHERE c.user_id = r.user_id)), 0) AS BIGINT)
		FROM work_revisions r WHERE `+t.DB.Dialect.InList("r.user_id", "$2"), s.user, s.owners).Scan(&s.rev, &s.works)
	return s, err
}

// Holds reports whether the list still shows the same entries.
func (s Stamp) Holds(t *store.Tx) (bool, error) {
	now, err := s.renewed(t)
	if err != nil || now.works != s.works || now.rev < s.rev || now.rev-s.rev >= store.MaxEvents {
		return false, err
	}
	changed, err := t.Exists(`SELECT 1 FROM events WHERE user_id = $1 AND rev > $2
		AND (kind IN ('file', 'folder') OR kind = 'list' AND object_id = $3) LIMIT 1`, s.user, s.rev, s.list)
	return !changed, err
}

func (t userTx) stamp(id int32) (Stamp, error) {
	return Stamp{user: t.view.User, list: id, owners: sqldb.JSONList(t.view.Owners()...)}.renewed(t.Tx)
}

// cachedContents has the contents of one user's lists, by their ids.
type cachedContents struct{ sync.Map }

func (t userTx) cache() *cachedContents { return store.Cached[cachedContents](t.DB, t.view.User) }

// contents returns what the user sees of a list, or ErrNotFound.
func (t userTx) contents(id int32) (c *contents, err error) {
	if id < 0 {
		return t.collection(id)
	}
	if cached, ok := t.cache().Load(id); ok {
		c = cached.(*contents)
		if holds, err := c.stamp.Holds(t.Tx); holds || err != nil {
			return c, err
		}
	}
	if c, err = t.readContents(id); err == nil && !t.Writes { // a write transaction may be undone
		t.cache().Store(id, c)
	}
	return c, err
}

func (t userTx) collection(id int32) (*contents, error) {
	name, ids, err := workstore.Collection(t.Tx, t.view, id)
	if err != nil || len(ids) == 0 {
		return nil, cmp.Or[error](err, teleplay.Fail(teleplay.ErrNotFound, "", noList))
	}
	c := &contents{name: name}
	for _, work := range ids {
		c.refs = append(c.refs, lists.Ref{Work: work})
	}
	return c, nil
}

func (t userTx) readContents(id int32) (c *contents, err error) {
	c = &contents{}
	if c.name, err = t.nameOf(id); err != nil {
		return nil, err
	}
	if c.stamp, err = t.stamp(id); err != nil {
		return nil, err
	}
	c.rows, err = store.List(t.Tx, func(s store.Scanner) (r row, err error) {
		err = s.Scan(&r.position, (*sqldb.NullID)(&r.stored.File), (*sqldb.NullID)(&r.stored.Work), (*sqldb.NullID)(&r.anchor))
		return r, err
	}, `SELECT position, file_id, work_id, anchor_id FROM list_entries WHERE user_id = $1 AND list_id = $2
		UNION ALL SELECT position, file_id, NULL, NULL FROM favorites WHERE user_id = $1 AND $2 = 2 ORDER BY 1`, t.view.User, id)
	if err != nil {
		return nil, err
	}
	listed := map[lists.Ref]bool{{}: true}
	for rows := range slices.Chunk(c.rows, store.BatchSize) {
		if err := t.findShown(rows, id); err != nil {
			return nil, err
		}
		for _, r := range rows {
			if !listed[r.shown] {
				c.refs, listed[r.shown] = append(c.refs, r.shown), true
				if r.isGroup {
					c.groups = append(c.groups, r.shown)
				}
			}
		}
		t.ResetTimeout()
	}
	return c, nil
}

// findShown sets the field shown of some rows of a list.
func (t userTx) findShown(rows []row, list int32) error {
	var refs []lists.Ref
	for _, r := range rows {
		refs = append(refs, r.stored, lists.Ref{File: r.anchor})
	}
	seen, err := t.seen(refs)
	for i, r := range rows {
		switch f, ok := seen[r.stored]; {
		case ok && list == lists.Favorites && f.isFilm():
			rows[i].shown = lists.Ref{Work: f.work}
		case ok:
			rows[i].shown, rows[i].isGroup = r.stored, r.stored.Work != 0 && !f.isFilm()
		case seen[lists.Ref{File: r.anchor}].role == teleplay.RoleClip: // the film has got a name that is no film's
			rows[i].shown = lists.Ref{File: r.anchor}
		}
	}
	return err
}

// seenFile is a file that the user sees.
type seenFile struct {
	store.FileRef
	work     int32
	role     teleplay.Role
	kind     teleplay.FileKind
	duration float64
}

func (f seenFile) isFilm() bool {
	return f.work != 0 && (f.role == teleplay.RoleVersion || f.role == teleplay.RolePart)
}

// seen returns those of the refs that the user sees: a file with itself, and a work with its first playable file.
func (t userTx) seen(refs []lists.Ref) (map[lists.Ref]seenFile, error) {
	workIDs, fileIDs := idsOf(refs)
	d, seen := t.DB.Dialect, map[lists.Ref]seenFile{}
	read := func(condition string, ids []int32, refOf func(seenFile) lists.Ref) error {
		if len(ids) == 0 {
			return nil
		}
		files, err := store.List(t.Tx, func(s store.Scanner) (f seenFile, err error) {
			err = s.Scan(&f.ID, &f.Owner, (*sqldb.NullID)(&f.Folder), &f.ForChild, (*sqldb.NullID)(&f.work), &f.role, &f.kind, &f.duration)
			return f, err
		}, t.view.SelectRefs("f.work_id", "f.role", "f.file_type", "f.duration")+condition+` AND f.deleted_at IS NULL ORDER BY f.part, f.work_order, f.id`,
			sqldb.JSONList(ids...))
		for _, f := range slices.Backward(files) {
			if t.view.SeesFile(f.FileRef) {
				seen[refOf(f)] = f
			}
		}
		return err
	}
	if err := read(`WHERE `+d.InList("f.id", "$1"), fileIDs, func(f seenFile) lists.Ref { return lists.Ref{File: f.ID} }); err != nil {
		return nil, err
	}
	ofWorks := d.IndexedBy("files_work") + `WHERE ` + d.InList("f.work_id", "$1") + ` AND ` + store.IsPlayable
	return seen, read(ofWorks, workIDs, func(f seenFile) lists.Ref { return lists.Ref{Work: f.work} })
}
