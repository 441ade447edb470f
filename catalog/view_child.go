package catalog

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/teleplay/teleplay"
)

// child has what narrows the view of a child's profile.
type child struct {
	chosen    []int32 // the chosen folders that the person sees, without those inside another one
	condition string  // see childCondition
	key       string  // stands for condition in the caches of a folderTree
}

// errUngrouped makes DB.read group the changed files and try again. A child sees no file before it is grouped.
var errUngrouped = errors.New("files must be grouped first")

// newChild returns the limits of a child's profile, for the view of its person.
func newChild(t *tx, v *view, p teleplay.Profile) (*child, error) {
	if p.MaxAge != nil && !t.writes && !t.caughtUp {
		if due, err := t.exists(`SELECT 1 FROM changed_folders WHERE `+t.db.dialect.inList("user_id", "$1")+` LIMIT 1`, jsonList(v.owners()...)); err != nil {
			return nil, err
		} else if due {
			return nil, errUngrouped
		}
	}
	own, err := t.tree(v.person)
	if err != nil {
		return nil, err
	}
	treeOf := map[int32]*folderTree{}
	for _, id := range p.Folders {
		if at, shared := v.shared(id); shared {
			treeOf[id] = v.trees[at.owner]
		} else if own.folders[id] != nil {
			treeOf[id] = own
		}
	}
	c, folders := &child{}, []int32(nil)
	for _, id := range slices.Sorted(maps.Keys(treeOf)) {
		if !slices.ContainsFunc(treeOf[id].parentsOf(id), func(above int32) bool { return treeOf[above] != nil }) {
			c.chosen, folders = append(c.chosen, id), append(folders, treeOf[id].subtree(id)...)
		}
	}
	var lookedUp []int32
	if p.MaxAge != nil {
		lookedUp, err = t.lookupFolders(append(slices.Collect(maps.Values(v.trees)), own))
	}
	c.condition, c.key = childCondition(t.db.dialect, folders, p.MaxAge, lookedUp), childCondition(t.db.dialect, c.chosen, p.MaxAge, nil)
	return c, err
}

// isAmong returns an SQL condition: a column has one of these ids. The ids are in its text.
func isAmong(column string, ids []int32) string {
	if len(ids) == 0 {
		return `false`
	}
	return column + ` IN (` + strings.Trim(jsonList(ids...), "[]") + `)`
}

// partOf returns all that the user sees of an owner's files. ok is false if that is nothing.
func (v *view) partOf(owner int32) (_ part, ok bool) {
	for _, p := range v.allParts() {
		if p.owner == owner {
			return p, true
		}
	}
	return part{}, false
}

// childWorks returns the set of an owner's works that a child sees. Callers must not change it.
func (v *view) childWorks(t *tx, owner int32) (map[int32]bool, error) {
	p, ok := v.partOf(owner)
	if !ok {
		return nil, nil
	}
	return derived(t, p, "works", func() (map[int32]bool, error) {
		s, seen := t.filesIn(v.user, p, false), map[int32]bool{}
		ids, err := list(t, scanID, `SELECT DISTINCT f.work_id FROM files f `+s.where+` AND `+isPlayable, s.args...)
		for _, id := range ids {
			seen[id] = true
		}
		return seen, err
	})
}

// childTree returns the folders of an owner as a child sees them, with the numbers of the files that it sees. The
// tree has the chosen folders directly in the root folder. Any other folder is there only if the child sees a
// file in it or below it.
func (v *view) childTree(t *tx, owner int32) (*folderTree, error) {
	empty := &folderTree{user: owner, folders: map[int32]*treeFolder{0: {}}}
	p, ok := v.partOf(owner)
	if !ok {
		return empty, nil
	}
	return derived(t, p, "tree", func() (*folderTree, error) {
		whole, err := t.tree(owner)
		if err != nil {
			return nil, err
		}
		s := t.filesIn(v.user, p, false)
		rows, err := list(t, func(s scanner) (r treeRow, err error) {
			err = s.Scan(&r.id, &r.files, (*dbTime)(&r.newest))
			return r, err
		}, `SELECT coalesce(f.folder_id, 0), count(*), max(f.created_at) FROM files f `+s.where+` GROUP BY 1`, s.args...)
		if err != nil {
			return nil, err
		}
		listed, tops := map[int32]bool{0: true}, append(v.tops(), v.child.chosen...)
		for _, r := range rows {
			listed[r.id] = true
		}
		add := func(id int32) {
			if !listed[id] && whole.folders[id] != nil {
				rows, listed[id] = append(rows, treeRow{id: id}), true
			}
		}
		for _, id := range v.child.chosen {
			add(id)
		}
		for i := 0; i < len(rows); i++ {
			if !slices.Contains(tops, rows[i].id) {
				rows[i].parent = whole.folders[rows[i].id].parent
				add(rows[i].parent)
			}
		}
		return empty.with(whole.rev, rows), nil
	})
}

// hideEvents leaves only the number of each event whose file or folder a child does not see. complete is false if such an
// object may have been on the screen, or if the profile has changed: Profiles.Change stores an event for folder 0.
func (v *view) hideEvents(t *tx, events []teleplay.Event) (complete bool, err error) {
	if v.child == nil {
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
		if e.Kind != "session" && !slices.Contains(seen[e.Kind], e.ID) {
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
func childCondition(d dialect, folders []int32, maxAge *int, lookedUp []int32) string {
	inFolders := isAmong("f.folder_id", folders)
	if maxAge == nil {
		return inFolders
	}
	return fmt.Sprintf(`(f.role <> '' AND (f.age_basis <> '' AND f.min_age <= %[1]d OR coalesce(f.min_age, 0) <= %[1]d AND %[2]s)
		AND (f.age_basis = 'person' OR NOT %[3]s AND (f.min_age IS NOT NULL OR NOT %[4]s AND NOT %[5]s AND NOT %[6]s)))`,
		*maxAge, inFolders, awaitsNFO(d), isDiscImage, awaitsVideo, awaitsLookup(lookedUp))
}
