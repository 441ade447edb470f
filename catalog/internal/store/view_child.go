package store

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// child has what narrows the view of a child's profile.
type child struct {
	chosen    []int32 // the chosen folders that the person sees, without those inside another one
	condition string  // see childCondition
	key       string  // stands for condition in the caches of a FolderTree
}

// errUngrouped makes DB.Read group the changed files and try again. A child sees no file before it is grouped.
var errUngrouped = errors.New("files must be grouped first")

// newChild returns the limits of a child's profile, for the view of its person.
func newChild(t *Tx, v *View, p teleplay.Profile) (*child, error) {
	if p.MaxAge != nil && !t.Writes && !t.caughtUp {
		query := `SELECT 1 FROM changed_folders WHERE ` + t.DB.Dialect.InList("user_id", "$1") + ` LIMIT 1`
		if due, err := t.Exists(query, sqldb.JSONList(v.Owners()...)); err != nil {
			return nil, err
		} else if due {
			return nil, errUngrouped
		}
	}
	own, err := t.Tree(v.Person)
	if err != nil {
		return nil, err
	}
	treeOf := map[int32]*FolderTree{}
	for _, id := range p.Folders {
		if at, shared := v.Shared(id); shared {
			treeOf[id] = v.Trees[at.Owner]
		} else if own.Folders[id] != nil {
			treeOf[id] = own
		}
	}
	c, folders := &child{}, []int32(nil)
	for _, id := range slices.Sorted(maps.Keys(treeOf)) {
		if !slices.ContainsFunc(treeOf[id].parentsOf(id), func(above int32) bool { return treeOf[above] != nil }) {
			c.chosen, folders = append(c.chosen, id), append(folders, treeOf[id].Subtree(id)...)
		}
	}
	var lookedUp []int32
	if p.MaxAge != nil {
		lookedUp, err = t.lookupFolders(append(slices.Collect(maps.Values(v.Trees)), own))
	}
	c.condition, c.key = childCondition(t.DB.Dialect, folders, p.MaxAge, lookedUp), childCondition(t.DB.Dialect, c.chosen, p.MaxAge, nil)
	return c, err
}

// isAmong returns an SQL condition: a column has one of these ids. The ids are in its text.
func isAmong(column string, ids []int32) string {
	if len(ids) == 0 {
		return `false`
	}
	return column + ` IN (` + strings.Trim(sqldb.JSONList(ids...), "[]") + `)`
}

// partOf returns all that the user sees of an owner's files. ok is false if that is nothing.
func (v *View) partOf(owner int32) (_ Part, ok bool) {
	for _, p := range v.AllParts() {
		if p.Owner == owner {
			return p, true
		}
	}
	return Part{}, false
}

// ChildWorks returns the set of an owner's works that a child sees. Callers must not change it.
func (v *View) ChildWorks(t *Tx, owner int32) (map[int32]bool, error) {
	p, ok := v.partOf(owner)
	if !ok {
		return nil, nil
	}
	return derived(t, p, "works", func() (map[int32]bool, error) {
		s, seen := t.FilesIn(v.User, p, false), map[int32]bool{}
		ids, err := List(t, ScanID, `SELECT DISTINCT f.work_id FROM files f `+s.Where+` AND `+IsPlayable, s.Args...)
		for _, id := range ids {
			seen[id] = true
		}
		return seen, err
	})
}

// childTree returns the folders of an owner as a child sees them, with the numbers of the files that it sees. The
// tree has the chosen folders directly in the root folder. Any other folder is there only if the child sees a
// file in it or below it.
func (v *View) childTree(t *Tx, owner int32) (*FolderTree, error) {
	empty := &FolderTree{user: owner, Folders: map[int32]*treeFolder{0: {}}}
	p, ok := v.partOf(owner)
	if !ok {
		return empty, nil
	}
	return derived(t, p, "tree", func() (*FolderTree, error) {
		whole, err := t.Tree(owner)
		if err != nil {
			return nil, err
		}
		s := t.FilesIn(v.User, p, false)
		rows, err := List(t, func(s Scanner) (r treeRow, err error) {
			err = s.Scan(&r.id, &r.files, (*sqldb.Time)(&r.newest))
			return r, err
		}, `SELECT coalesce(f.folder_id, 0), count(*), max(f.created_at) FROM files f `+s.Where+` GROUP BY 1`, s.Args...)
		if err != nil {
			return nil, err
		}
		listed, tops := map[int32]bool{0: true}, append(v.Tops(), v.Child.chosen...)
		for _, r := range rows {
			listed[r.id] = true
		}
		add := func(id int32) {
			if !listed[id] && whole.Folders[id] != nil {
				rows, listed[id] = append(rows, treeRow{id: id}), true
			}
		}
		for _, id := range v.Child.chosen {
			add(id)
		}
		for i := 0; i < len(rows); i++ {
			if !slices.Contains(tops, rows[i].id) {
				rows[i].parent = whole.Folders[rows[i].id].parent
				add(rows[i].parent)
			}
		}
		return empty.with(whole.rev, rows), nil
	})
}

// hideEvents leaves only the number of each event whose file or folder a child does not see. complete is false if such an
// object may have been on the screen, or if the profile has changed: Profiles.Change stores an event for folder 0.
func (v *View) hideEvents(t *Tx, events []teleplay.Event) (complete bool, err error) {
	if v.Child == nil {
		return !slices.ContainsFunc(events, func(e teleplay.Event) bool { return e.ID == 0 }), nil
	}
	var ids []int32
	for _, e := range events {
		ids = append(ids, e.ID)
	}
	seen := map[string][]int32{}
	if seen["file"], err = v.seenOf(t, ids); err != nil {
		return false, err
	}
	seen["progress"] = seen["file"]
	if slices.ContainsFunc(events, func(e teleplay.Event) bool { return e.Kind == "folder" }) {
		if seen["folder"], err = v.listedFolders(t); err != nil {
			return false, err
		}
	}
	complete = true
	for i, e := range events {
		if e.Kind != "session" && e.Kind != "list" && !slices.Contains(seen[e.Kind], e.ID) {
			complete = complete && e.Action == "added"
			events[i] = teleplay.Event{Rev: e.Rev, User: e.User}
		}
	}
	return complete, nil
}

// childCondition returns an SQL condition for the files f that a child sees, among those that its person sees.
// With an age limit, the age of a file must be within it (works_ages.go). Outside the folders, a rating or a person must
// also have described this very file. A file is hidden while its age may be higher than the catalog knows: before it is
// grouped, and in the cases of view_child_unrated.go.
func childCondition(d sqldb.Dialect, folders []int32, maxAge *int, lookedUp []int32) string {
	inFolders := isAmong("f.folder_id", folders)
	if maxAge == nil {
		return inFolders
	}
	return fmt.Sprintf(`(f.role <> '' AND (f.age_basis <> '' AND f.min_age <= %[1]d OR coalesce(f.min_age, 0) <= %[1]d AND %[2]s)
		AND (f.age_basis = 'person' OR NOT %[3]s AND (f.min_age IS NOT NULL OR NOT %[4]s AND NOT %[5]s AND NOT %[6]s)))`,
		*maxAge, inFolders, awaitsNFO(d), isDiscImage, awaitsVideo, awaitsLookup(lookedUp))
}
