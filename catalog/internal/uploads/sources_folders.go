package uploads

import (
	"maps"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// sourceDir is a directory in the sources of one request. Its path can lead to several folders: the one
// that has this path now, and those that had it when the user sent files there.
type sourceDir struct {
	parent   *sourceDir // nil = the user's root folder
	name     string
	children map[string]*sourceDir
	folders  []sourceFolder
	target   *sourceFolder // the folder for new files; nil = it must still be made
	given    *folderName   // set if the client has chosen the target, or a folder below it, by its id
}

// sourceFolder is a folder to which the path of a sourceDir leads.
type sourceFolder struct {
	id, parent int32           // parent is the folder in which it has or had the directory's name
	owner      int32           // 0 = the user does not see it
	access     teleplay.Access // "" = the user does not see it
	open       bool            // others can see it
	recorded   bool            // source_folders has this row
}

// child returns the subdirectory with this name, and adds it if it is new.
func (d *sourceDir) child(name string) *sourceDir {
	if d.children == nil {
		d.children = map[string]*sourceDir{}
	}
	if d.children[name] == nil {
		d.children[name] = &sourceDir{parent: d, name: name}
	}
	return d.children[name]
}

// path returns the names from the root folder down to a file in the directory.
func (d *sourceDir) path(file string) []string {
	names := []string{file}
	for ; d.parent != nil; d = d.parent {
		names = append(names, d.name)
	}
	slices.Reverse(names)
	return names
}

// key returns the name_key of a folder with the directory's name.
func (d *sourceDir) key() string { return store.NameKey(store.SanitizeName(d.name)) }

// folder returns the directory's folder with this id, or nil.
func (d *sourceDir) folder(id int32) *sourceFolder {
	if i := slices.IndexFunc(d.folders, func(f sourceFolder) bool { return f.id == id }); i >= 0 {
		return &d.folders[i]
	}
	return nil
}

// setTarget makes f the directory's folder for new files.
func (d *sourceDir) setTarget(f sourceFolder) {
	d.folders = append([]sourceFolder{f}, slices.DeleteFunc(d.folders, func(other sourceFolder) bool { return other.id == f.id })...)
	d.target = &f
}

// sourceTree finds the folders for the sources of one request. It needs two queries for each level.
type sourceTree struct {
	*store.Tx
	view *store.View
	open []int32    // the user's folders that have shares or public links
	root *sourceDir // the user's root folder
	base *sourceDir // the folder below which the sources are
}

// newSourceTree returns a tree for sources below a folder that the user sees.
func newSourceTree(t *store.Tx, user, folder int32) (*sourceTree, error) {
	v, err := t.PersonView(user)
	if err != nil {
		return nil, err
	}
	p, err := t.Place(v, folder)
	if err != nil {
		return nil, err
	}
	path, err := t.FolderPath(p.Owner, folder)
	if err != nil {
		return nil, err
	}
	s := &sourceTree{Tx: t, view: v, root: &sourceDir{}}
	s.root.setTarget(sourceFolder{owner: user, access: teleplay.AccessOwner, recorded: true})
	s.base = s.root
	var parent int32
	for _, f := range path[max(0, slices.IndexFunc(path, func(f teleplay.FolderName) bool { return f.ID == p.Top })):] {
		s.base = s.base.child(f.Name)
		s.base.given, parent = &folderName{id: f.ID, parent: parent, owner: p.Owner, live: true}, f.ID
	}
	s.open, err = store.List(t, store.ScanID, store.OpenFolders, user)
	return s, err
}

// dir adds the directory with these names below base. resolve then finds its folders.
func (s *sourceTree) dir(names []string) *sourceDir {
	d := s.base
	for _, name := range names {
		d = d.child(name)
	}
	return d
}

// folderName is a folder that has a name in a parent folder, or had it.
type folderName struct {
	id, parent, owner int32
	key               string
	live              bool // it exists outside the trash
	wasOpen           bool
}

// nameIn is a name in a folder.
type nameIn struct {
	folder int32
	key    string
}

// singleSpaces returns a key in which it does not count how much white space is between two words. The
// first web app with uploads has put such directories into one folder.
func singleSpaces(key string) string { return strings.Join(strings.Fields(key), " ") }

// resolve finds the folders of all directories, level by level.
func (s *sourceTree) resolve() error {
	for parents := []*sourceDir{s.root}; len(parents) > 0; {
		var level []*sourceDir
		for _, d := range parents {
			if len(d.folders) > 0 {
				level = slices.AppendSeq(level, maps.Values(d.children))
			}
		}
		if len(level) == 0 {
			break
		}
		named, err := s.subfolders(level)
		if err != nil {
			return err
		}
		recorded, err := s.recordedFolders(level)
		if err != nil {
			return err
		}
		for _, d := range level {
			if err := s.choose(d, named, recorded); err != nil {
				return err
			}
		}
		parents = level
	}
	return nil
}

// subfolders returns what the user finds in the parents of these directories, and what the user has moved
// from there to the trash. The keys have single spaces.
func (s *sourceTree) subfolders(level []*sourceDir) (map[nameIn][]folderName, error) {
	live, all := map[[2]int32]bool{}, map[int32]bool{}
	for _, d := range level {
		if f := d.parent.target; f != nil {
			live[[2]int32{f.owner, f.id}] = true
		}
		for _, f := range d.parent.folders {
			all[f.id] = true
		}
	}
	var tops []int32
	if level[0].parent == s.root {
		tops = s.view.Tops()
	}
	return s.foldersByName(singleSpaces, `SELECT d.id, coalesce(d.parent_id, 0), d.user_id, d.name_key, true, false
		FROM `+s.DB.Dialect.JSONRows("$2")+` CROSS JOIN folders d
			WHERE d.user_id = `+sqldb.JSONInt(0)+` AND coalesce(d.parent_id, 0) = `+sqldb.JSONInt(1)+` AND d.deleted_at IS NULL
		UNION ALL SELECT id, 0, user_id, name_key, true, false FROM folders WHERE `+s.DB.Dialect.InList("id", "$3")+`
		UNION ALL SELECT id, coalesce(parent_id, 0), user_id, name_key, false, false FROM folders`+s.DB.Dialect.IndexedBy("folders_purge")+`
			WHERE deleted_at IS NOT NULL AND user_id = $1 AND `+s.DB.Dialect.InList("coalesce(parent_id, 0)", "$4")+` ORDER BY 1`,
		s.view.User, sqldb.JSONTable(slices.Collect(maps.Keys(live))), sqldb.JSONList(tops...), sqldb.JSONList(slices.Collect(maps.Keys(all))...))
}

// recordedFolders returns the folders to which the names of these directories have led before.
func (s *sourceTree) recordedFolders(level []*sourceDir) (map[nameIn][]folderName, error) {
	var names [][2]any
	for _, d := range level {
		for _, f := range d.parent.folders {
			names = append(names, [2]any{f.id, d.key()})
		}
	}
	return s.foldersByName(func(key string) string { return key }, `SELECT DISTINCT r.folder_id,
		r.parent_id, coalesce(d.user_id, 0), r.name_key, d.id IS NOT NULL, r.was_open
		FROM `+s.DB.Dialect.JSONRows("$2")+` CROSS JOIN source_folders r LEFT JOIN folders d ON d.id = r.folder_id AND d.deleted_at IS NULL
		WHERE r.user_id = $1 AND r.parent_id = `+sqldb.JSONInt(0)+` AND r.name_key = j.value ->> 1 ORDER BY 1`, s.view.User, sqldb.JSONTable(names))
}

func (s *sourceTree) foldersByName(key func(string) string, query string, args ...any) (map[nameIn][]folderName, error) {
	rows, err := store.List(s.Tx, func(s store.Scanner) (r folderName, err error) {
		err = s.Scan(&r.id, &r.parent, &r.owner, &r.key, &r.live, &r.wasOpen)
		return r, err
	}, query, args...)
	byName := map[nameIn][]folderName{}
	for _, r := range rows {
		name := nameIn{r.parent, key(r.key)}
		byName[name] = append(byName[name], r)
	}
	return byName, err
}

// choose sets the folders of a directory whose parent has them. The target is the first of:
//  1. the folder that has this name, unless it is the top of a share to which the name has never led;
//  2. a folder that had this name;
//  3. the top of a share with this name.
func (s *sourceTree) choose(d *sourceDir, named, recorded map[nameIn][]folderName) error {
	key, add := d.key(), func(f sourceFolder) {
		if d.folder(f.id) == nil {
			d.folders = append(d.folders, f)
		}
	}
	var former, current []folderName
	for _, parent := range d.parent.folders {
		former = append(former, recorded[nameIn{parent.id, key}]...)
		current = append(current, named[nameIn{parent.id, singleSpaces(key)}]...)
	}
	for _, r := range former {
		f := s.seen(r)
		f.recorded = true
		add(f)
	}
	for _, r := range current {
		if !r.live {
			add(s.seen(r))
		}
	}
	best, found := s.bestNamed(d, current)
	wasBest := func(r folderName) bool { return r.id == best.id }
	switch {
	case d.given != nil && best.id != d.given.id: // the name leads to another folder than the client has chosen
		d.folders, best, found = nil, s.seen(*d.given), true
	case d.given == nil && (!found || (best.owner != d.parent.target.owner && !slices.ContainsFunc(former, wasBest))):
		for _, r := range former {
			if f, follow, err := s.follow(r); err != nil {
				return err
			} else if follow {
				d.setTarget(f)
				return nil
			}
		}
	}
	if found {
		best.open = d.parent.target.open || best.owner != s.view.User || slices.Contains(s.open, best.id)
		best.recorded = slices.ContainsFunc(former, func(r folderName) bool {
			return r.id == best.id && r.parent == best.parent && r.wasOpen == best.open
		})
		d.setTarget(best)
	}
	return nil
}

// bestNamed chooses among the folders that have a directory's name now. It prefers the user's own to the top
// of a share, then one to which the user may add, then one with the same white space.
func (s *sourceTree) bestNamed(d *sourceDir, current []folderName) (best sourceFolder, found bool) {
	parent, bestRank := d.parent.target, 0
	for _, r := range current {
		if !r.live || parent == nil || r.parent != parent.id {
			continue
		}
		f, rank := s.seen(r), 0
		for _, good := range []bool{f.owner == parent.owner, f.access != teleplay.AccessView, r.key == d.key(), true} {
			rank *= 2
			if good {
				rank++
			}
		}
		if rank > bestRank {
			best, bestRank = f, rank
		}
	}
	return best, bestRank > 0
}

// follow reports whether new files go into a folder that once had their directory's path. They do not if it
// was opened to others since, because the user may not know that the path still leads there.
func (s *sourceTree) follow(r folderName) (f sourceFolder, follow bool, err error) {
	f = s.seen(r)
	if f.owner == 0 || f.access == teleplay.AccessView {
		return f, false, nil
	}
	f.recorded, f.open = true, true
	if f.owner == s.view.User {
		f.open, err = s.IsOpen(f.owner, f.id)
	}
	return f, r.wasOpen || !f.open, err
}

// seen returns a folder as the user sees it.
func (s *sourceTree) seen(r folderName) sourceFolder {
	f := sourceFolder{id: r.id, parent: r.parent}
	if p, shared := s.view.Shared(r.id); shared {
		f.owner, f.access = p.Owner, p.Access
	} else if r.live && r.owner == s.view.User {
		f.owner, f.access = r.owner, teleplay.AccessOwner
	}
	return f
}

// unrecorded returns the rows that source_folders lacks for the way from the root folder to a folder of a directory.
// It returns each row only once.
func (s *sourceTree) unrecorded(d *sourceDir, folder int32) (rows [][]any) {
	for ; d != s.root; d = d.parent {
		f := d.folder(folder)
		if !f.recorded {
			f.recorded, rows = true, append(rows, []any{s.view.User, f.parent, d.key(), f.id, f.open})
		}
		folder = f.parent
	}
	return rows
}
