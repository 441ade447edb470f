package store

import (
	"cmp"
	"database/sql"
	"maps"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/tree"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// View says what a user may see: all own files and folders, and the folders that others share with
// the user, with everything below them. Every method that reads files or folders of other users asks a
// view. The user learns nothing about the folders above a share: its top folder seems to be in the
// user's root folder.
//
// A profile sees what its person sees. A child's profile sees of that only the files that meet childCondition,
// and the folders in View.FileTree.
//
// SeesFile is the one condition of visibility. A part has the same condition in the form for queries.
type View struct {
	User      int32                 // id of a person or a profile; results have its progress and favourites
	Person    int32                 // id of the profile's owner; without a profile, the same as user
	Child     *child                // nil = the user is no child
	ownShared map[int32]bool        // the person's own folders that have shares
	shares    map[int32]place       // for each folder that is shared with the person, what its own shares allow
	Trees     map[int32]*FolderTree // the folders of each owner who shares something with the person
	seenTrees map[int32]*FolderTree // the results of View.Tree
	fileTrees map[int32]*FolderTree // the results of View.FileTree

	workChanges map[int32]int64 // for each owner in Trees, the newest number in work_changes
}

// FileRef has what decides who sees a file.
type FileRef struct {
	ID, Owner, Folder int32
	ForChild          bool // the value of View.ForChild; a child sees no file for which it was not read
}

// forChild returns an SQL expression: the user is a child, and the file f meets its condition.
func (v *View) forChild() string {
	if v.Child == nil {
		return `false`
	}
	return `CASE WHEN ` + v.Child.condition + ` THEN true ELSE false END` // outside a condition, SQLite computes both sides of AND and OR
}

// SelectRefs selects the columns that ScanFileRef reads, and then further ones. The table files has the alias f.
func (v *View) SelectRefs(more ...string) string {
	return `SELECT f.id, f.user_id, f.folder_id, ` + strings.Join(append([]string{v.forChild()}, more...), ", ") + ` FROM files f `
}

func ScanFileRef(s Scanner) (f FileRef, err error) {
	err = s.Scan(&f.ID, &f.Owner, (*sqldb.NullID)(&f.Folder), &f.ForChild)
	return f, err
}

// place says how a user sees a folder.
type place struct {
	Owner  int32
	Access teleplay.Access
	Top    int32 // the highest shared folder among this folder and those above it; 0 = the user is the owner
	Share  int32 // id of the nearest share that lets the user see the folder; 0 = the user is the owner
}

// selectView selects the person of the profile $1, or else the shares that the person $1 has given or got.
const selectView = `SELECT p.user_id, s.id, s.user_id, s.folder_id, CASE WHEN can_add THEN 'add' ELSE 'view' END,
	CASE WHEN s.user_id <> $1 THEN (SELECT max(number) FROM work_changes c WHERE c.user_id = s.user_id) END
	FROM users u LEFT JOIN profiles p ON p.id = u.id
	LEFT JOIN shares s ON NOT u.is_profile AND (s.user_id = $1
		OR coalesce(member_id, $1) = $1 AND NOT EXISTS (SELECT 1 FROM left_shares l WHERE l.folder_id = s.folder_id AND l.user_id = $1))
	WHERE u.id = $1 ORDER BY member_id IS NULL`

// View returns what a person or a profile may see in this transaction. For a person without shares it needs one
// query. An unknown id, such as that of a deleted profile, sees nothing.
func (t *Tx) View(user int32) (*View, error) {
	var person int32
	var change sql.Null[int64]
	var workChanges map[int32]int64
	shares, err := List(t, func(s Scanner) (p place, err error) {
		err = s.Scan((*sqldb.NullID)(&person), (*sqldb.NullID)(&p.Share), (*sqldb.NullID)(&p.Owner), (*sqldb.NullID)(&p.Top), &p.Access, &change)
		if change.Valid {
			if workChanges == nil {
				workChanges = map[int32]int64{}
			}
			workChanges[p.Owner] = change.V
		}
		return p, err
	}, selectView, user)
	if err != nil {
		return nil, err
	}
	if person != 0 {
		return t.profileView(person, user)
	}
	v := &View{user, user, nil, map[int32]bool{}, map[int32]place{}, map[int32]*FolderTree{}, map[int32]*FolderTree{}, map[int32]*FolderTree{}, workChanges}
	for _, s := range shares {
		if s.Share == 0 { // the only row of a person without shares
			break
		}
		if s.Owner == user {
			v.ownShared[s.Top] = true
			continue
		}
		if v.Trees[s.Owner] == nil {
			if v.Trees[s.Owner], err = t.Tree(s.Owner); err != nil {
				return nil, err
			}
		}
		if v.Trees[s.Owner].Folder(s.Top) != nil { // a folder in the trash keeps its shares, but members do not see it
			v.shares[s.Top] = v.shares[s.Top].with(s)
		}
	}
	return v, nil
}

func (t *Tx) profileView(person, id int32) (*View, error) {
	p, err := t.ReadProfile(person, id)
	if err != nil {
		return nil, err
	}
	v, err := t.View(person)
	if err != nil {
		return nil, err
	}
	v.User = id
	if p.IsChild() {
		v.Child, err = newChild(t, v, p)
	}
	return v, err
}

// PersonView is Tx.View for changes of the library, which a profile cannot make.
func (t *Tx) PersonView(user int32) (*View, error) {
	v, err := t.View(user)
	if err == nil && v.Person != user {
		return nil, teleplay.ErrOwnerOnly
	}
	return v, err
}

// Owns reports whether the user sees the files and folders of an owner as this owner does.
func (v *View) Owns(owner int32) bool { return owner == v.Person && v.Child == nil }

// with returns the place p with a further share, of the same folder or of one above it. The share that
// allows more counts.
func (p place) with(s place) place {
	if p.Share == 0 {
		return s
	}
	p.Top = s.Top
	if s.Access == teleplay.AccessAdd {
		p.Access = s.Access
	}
	return p
}

// Shared returns how the user sees a folder of another user. ok is false if the user does not see it,
// or is its owner.
func (v *View) Shared(folder int32) (p place, ok bool) {
	for _, tr := range v.Trees {
		for id := folder; id != 0 && tr.Folder(id) != nil; id = tr.Folder(id).Parent {
			if s, has := v.shares[id]; has {
				p = p.with(s)
			}
		}
	}
	return p, p.Share != 0
}

// SeesFile reports whether the user may see a file that is not in the trash.
func (v *View) SeesFile(f FileRef) bool {
	if v.Child != nil && !f.ForChild {
		return false
	}
	if f.Owner == v.Person {
		return true
	}
	for tr, id := v.Trees[f.Owner], f.Folder; tr != nil && id != 0 && tr.Folder(id) != nil; id = tr.Folder(id).Parent {
		if _, shared := v.shares[id]; shared {
			return true
		}
	}
	return false
}

// Sees is SeesFile for a file with its owner and its folder. It is always false for a child; see SeenFiles.
func (v *View) Sees(f teleplay.File) bool {
	return v.SeesFile(FileRef{ID: f.ID, Owner: f.User, Folder: f.Folder})
}

// SeenFiles removes the files that the user does not see.
func (v *View) SeenFiles(t *Tx, files []teleplay.File) ([]teleplay.File, error) {
	if v.Child == nil {
		return slices.DeleteFunc(files, func(f teleplay.File) bool { return !v.Sees(f) }), nil
	}
	seen, err := v.SeenOf(t, idsWhere(files, func(teleplay.File) bool { return true }))
	return slices.DeleteFunc(files, func(f teleplay.File) bool { _, ok := slices.BinarySearch(seen, f.ID); return !ok }), err
}

// SeesAny reports whether the user may see a work with these playable files.
func (v *View) SeesAny(files []FileRef) bool { return slices.ContainsFunc(files, v.SeesFile) }

// SeenOf returns the ids of those of the files that the user sees, in ascending order.
func (v *View) SeenOf(t *Tx, ids []int32) (seen []int32, err error) {
	files, err := List(t, ScanFileRef, v.SelectRefs()+`WHERE `+t.DB.Dialect.InList("id", "$1")+` AND deleted_at IS NULL ORDER BY id`, sqldb.JSONList(ids...))
	for _, f := range files {
		if v.SeesFile(f) {
			seen = append(seen, f.ID)
		}
	}
	return seen, err
}

// Owners returns the person and the people who share something with the person.
func (v *View) Owners() []int32 { return append(slices.Sorted(maps.Keys(v.Trees)), v.Person) }

// IsPlayable is an SQL condition: the file f makes its work visible. Extras and companions do not.
const IsPlayable = `f.work_id IS NOT NULL AND ` + hasPlayableRole

const hasPlayableRole = `f.role IN ('version', 'part', 'episode', 'special', 'song')`

// SeesWork reports whether the user may see a work: that is so if the user sees one of its playable files.
func (v *View) SeesWork(t *Tx, id int32) (bool, error) {
	files, err := List(t, ScanFileRef, `SELECT DISTINCT 0, f.user_id, f.folder_id, `+v.forChild()+` FROM files f
		WHERE f.work_id = $1 AND f.deleted_at IS NULL AND `+IsPlayable, id)
	return v.SeesAny(files), err
}

// Tops returns the shared folders that the person finds in the root folder, in ascending order.
func (v *View) Tops() (ids []int32) {
	for _, id := range slices.Sorted(maps.Keys(v.shares)) {
		if p, _ := v.Shared(id); p.Top == id {
			ids = append(ids, id)
		}
	}
	return ids
}

// Part is a set of folders that have the same owner. Each query for files reads one part, because the
// indexes of the database begin with the owner.
type Part struct {
	Owner  int32
	Listed []int32 // nil = those of Tops, or else all folders of the owner with the root folder
	Tops   []int32 // the part has these folders, and all below them in Tree
	Tree   *FolderTree
	Child  *child // nil = the user sees all files in these folders
	Whole  bool   // the part has all that the user sees of the owner
}

// Folders returns the folders of a part; nil = all folders of the owner, with the root folder.
func (p Part) Folders() []int32 {
	if p.Tops != nil {
		return p.Tree.Subtree(p.Tops...)
	}
	return p.Listed
}

// Area returns where the part is in View.FileTree.
func (p Part) Area() tree.Area {
	switch {
	case p.Listed != nil:
		return tree.Area{Tops: p.Listed, Flat: true}
	case p.Tops == nil, p.Whole && p.Child != nil:
		return tree.Area{Tops: []int32{0}}
	}
	return tree.Area{Tops: p.Tops}
}

// Part returns the part that consists of some folders of one owner, which the user sees.
func (v *View) Part(owner int32, folders ...int32) Part {
	return Part{Owner: owner, Listed: folders, Child: v.Child}
}

// AllParts returns everything that the user sees.
func (v *View) AllParts() []Part { return append([]Part{v.Part(v.Person)}, v.sharedParts()...) }

// sharedParts returns all folders of other users that the person sees, with one part for each owner.
func (v *View) sharedParts() (parts []Part) {
	for _, owner := range slices.Sorted(maps.Keys(v.Trees)) {
		if tops := v.TopsOf(owner); len(tops) > 0 {
			parts = append(parts, Part{Owner: owner, Tops: tops, Tree: v.Trees[owner], Child: v.Child, Whole: true})
		}
	}
	return parts
}

func (v *View) TopsOf(owner int32) []int32 {
	return slices.DeleteFunc(v.Tops(), func(id int32) bool { return v.shares[id].Owner != owner })
}

// Parts returns the parts that consist of a folder and, if recursive is true, all folders below it.
// If folder is nil, they consist of everything that the user sees.
func (t *Tx) Parts(v *View, folder *int32, recursive bool) ([]Part, error) {
	if folder == nil || (*folder == 0 && recursive) {
		return v.AllParts(), nil
	}
	p, err := t.Place(v, *folder)
	if err != nil || !recursive {
		return []Part{v.Part(p.Owner, *folder)}, err
	}
	tr, err := v.Tree(t, p.Owner)
	if err != nil {
		return nil, err
	}
	return []Part{{Owner: p.Owner, Tops: []int32{*folder}, Tree: tr, Child: v.Child}}, nil
}

// Place returns how the user sees a folder; 0 is the user's root folder. It fails with ErrNotFound if
// the user does not see the folder.
func (t *Tx) Place(v *View, folder int32) (place, error) {
	p, shared := v.Shared(folder)
	switch {
	case v.Child != nil:
		p = place{Owner: cmp.Or(p.Owner, v.Person), Access: teleplay.AccessView}
		tr, err := v.Tree(t, p.Owner)
		if err == nil && tr.Folder(folder) == nil {
			err = teleplay.Fail(teleplay.ErrNotFound, "", noFolder)
		}
		return p, err
	case shared:
		return p, nil
	}
	return place{Owner: v.Person, Access: teleplay.AccessOwner}, t.RequireFolder(v.Person, folder)
}

// placeOf does what Place does, for a person who wants to change something.
func (t *Tx) placeOf(user, folder int32) (place, error) {
	v, err := t.PersonView(user)
	if err != nil {
		return place{}, err
	}
	return t.Place(v, folder)
}

// RequireOwnFolder fails unless a folder belongs to the user, is not in the trash, and is not the root
// folder.
func (t *Tx) RequireOwnFolder(user, folder int32) error {
	if folder == 0 {
		return teleplay.Fail(teleplay.ErrNotFound, "", noFolder)
	}
	p, err := t.placeOf(user, folder)
	if err == nil && p.Owner != user {
		return teleplay.ErrOwnerOnly
	}
	return err
}

// TargetOwner returns the owner of a folder to which the user wants to add something. It fails if the
// user may not add to the folder.
func (t *Tx) TargetOwner(user, folder int32) (int32, error) {
	p, err := t.placeOf(user, folder)
	if err == nil && p.Access == teleplay.AccessView {
		err = teleplay.ErrViewOnly
	}
	return p.Owner, err
}

// VisibleFiles returns those of the files with these ids that the user sees, in the order of their
// series, episodes and names.
func (t *Tx) VisibleFiles(user int32, ids []int32) ([]teleplay.File, error) {
	v, err := t.View(user)
	if err != nil {
		return nil, err
	}
	files, err := List(t, FileScan(), v.SelectFile()+`WHERE f.deleted_at IS NULL AND `+t.DB.Dialect.InList("f.id", "$2")+`
		ORDER BY coalesce(f.series, ''), f.episode, f.name_sort, f.id`, user, sqldb.JSONList(ids...))
	if err != nil {
		return nil, err
	}
	if files, err = v.SeenFiles(t, files); err != nil {
		return nil, err
	}
	for i, f := range files {
		p, _ := v.Shared(f.Folder)
		files[i].Share = p.Share
	}
	return files, v.HidePrivateDetails(t, slices.Values(files))
}

// refuseSharedFiles is for ids that belong to no file of the user. It fails with ErrOwnerOnly if one of
// them belongs to a file that is shared with the user.
func (t *Tx) refuseSharedFiles(user int32, ids ...int32) error {
	if len(ids) == 0 {
		return nil
	}
	files, err := t.VisibleFiles(user, ids)
	if len(files) > 0 {
		return teleplay.ErrOwnerOnly
	}
	return err
}
