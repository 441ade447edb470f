package catalog

import (
	"cmp"
	"maps"
	"slices"

	"github.com/teleplay/teleplay"
)

// view says what a user may see: all own files and folders, and the folders that others share with
// the user, with everything below them. Every method that reads files or folders of other users asks a
// view. The user learns nothing about the folders above a share: its top folder seems to be in the
// user's root folder.
//
// A profile sees what its person sees. A child's profile sees of that only the files that meet childCondition,
// and the folders in view.childTree.
//
// seesFile is the one condition of visibility. A part has the same condition in the form for queries.
type view struct {
	user      int32                 // id of a person or a profile; results have its progress and favourites
	person    int32                 // id of the profile's owner; without a profile, the same as user
	child     *child                // nil = the user is no child
	ownShared map[int32]bool        // the person's own folders that have shares
	shares    map[int32]place       // for each folder that is shared with the person, what its own shares allow
	trees     map[int32]*folderTree // the folders of each owner who shares something with the person
	seenTrees map[int32]*folderTree // the results of view.tree
}

// fileRef has what decides who sees a file.
type fileRef struct {
	id, owner, folder int32
	forChild          bool // the value of view.forChild; a child sees no file for which it was not read
}

// forChild returns an SQL expression: the user is a child, and the file f meets its condition.
func (v *view) forChild() string {
	if v.child == nil {
		return `false`
	}
	return `coalesce(` + v.child.condition + `, false)`
}

// selectRefs selects the columns that scanFileRef reads. The table files has the alias f.
func (v *view) selectRefs() string {
	return `SELECT f.id, f.user_id, f.folder_id, ` + v.forChild() + ` FROM files f `
}

func scanFileRef(s scanner) (f fileRef, err error) {
	err = s.Scan(&f.id, &f.owner, (*nullID)(&f.folder), &f.forChild)
	return f, err
}

// place says how a user sees a folder.
type place struct {
	owner  int32
	access teleplay.Access
	top    int32 // the highest shared folder among this folder and those above it; 0 = the user is the owner
	share  int32 // id of the nearest share that lets the user see the folder; 0 = the user is the owner
}

// selectView selects the person of the profile $1, or else the shares that the person $1 has given or got.
const selectView = `SELECT p.user_id, s.id, s.user_id, s.folder_id, CASE WHEN can_add THEN 'add' ELSE 'view' END
	FROM users u LEFT JOIN profiles p ON p.id = u.id
	LEFT JOIN shares s ON NOT u.is_profile AND (s.user_id = $1
		OR coalesce(member_id, $1) = $1 AND NOT EXISTS (SELECT 1 FROM left_shares l WHERE l.folder_id = s.folder_id AND l.user_id = $1))
	WHERE u.id = $1 ORDER BY member_id IS NULL`

// view returns what a person or a profile may see in this transaction. For a person without shares it needs one
// query. An unknown id, such as that of a deleted profile, sees nothing.
func (t *tx) view(user int32) (*view, error) {
	var person int32
	shares, err := list(t, func(s scanner) (p place, err error) {
		err = s.Scan((*nullID)(&person), (*nullID)(&p.share), (*nullID)(&p.owner), (*nullID)(&p.top), &p.access)
		return p, err
	}, selectView, user)
	if err != nil {
		return nil, err
	}
	if person != 0 {
		return t.profileView(person, user)
	}
	v := &view{user, user, nil, map[int32]bool{}, map[int32]place{}, map[int32]*folderTree{}, map[int32]*folderTree{}}
	for _, s := range shares {
		if s.share == 0 { // the only row of a person without shares
			break
		}
		if s.owner == user {
			v.ownShared[s.top] = true
			continue
		}
		if v.trees[s.owner] == nil {
			if v.trees[s.owner], err = t.tree(s.owner); err != nil {
				return nil, err
			}
		}
		if v.trees[s.owner].folders[s.top] != nil { // a folder in the trash keeps its shares, but members do not see it
			v.shares[s.top] = v.shares[s.top].with(s)
		}
	}
	return v, nil
}

func (t *tx) profileView(person, id int32) (*view, error) {
	p, err := t.readProfile(person, id)
	if err != nil {
		return nil, err
	}
	v, err := t.view(person)
	if err != nil {
		return nil, err
	}
	v.user = id
	if p.IsChild() {
		v.child, err = newChild(t, v, p)
	}
	return v, err
}

// personView is tx.view for changes of the library, which a profile cannot make.
func (t *tx) personView(user int32) (*view, error) {
	v, err := t.view(user)
	if err == nil && v.person != user {
		return nil, teleplay.ErrOwnerOnly
	}
	return v, err
}

// owns reports whether the user sees the files and folders of an owner as this owner does.
func (v *view) owns(owner int32) bool { return owner == v.person && v.child == nil }

// with returns the place p with a further share, of the same folder or of one above it. The share that
// allows more counts.
func (p place) with(s place) place {
	if p.share == 0 {
		return s
	}
	p.top = s.top
	if s.access == teleplay.AccessAdd {
		p.access = s.access
	}
	return p
}

// shared returns how the user sees a folder of another user. ok is false if the user does not see it,
// or is its owner.
func (v *view) shared(folder int32) (p place, ok bool) {
	for _, tr := range v.trees {
		for id := folder; id != 0 && tr.folders[id] != nil; id = tr.folders[id].parent {
			if s, has := v.shares[id]; has {
				p = p.with(s)
			}
		}
	}
	return p, p.share != 0
}

// seesFile reports whether the user may see a file that is not in the trash.
func (v *view) seesFile(f fileRef) bool {
	if v.child != nil && !f.forChild {
		return false
	}
	if f.owner == v.person {
		return true
	}
	for tr, id := v.trees[f.owner], f.folder; tr != nil && id != 0 && tr.folders[id] != nil; id = tr.folders[id].parent {
		if _, shared := v.shares[id]; shared {
			return true
		}
	}
	return false
}

// sees is seesFile for a file with its owner and its folder. It is always false for a child; see seenFiles.
func (v *view) sees(f teleplay.File) bool {
	return v.seesFile(fileRef{id: f.ID, owner: f.User, folder: f.Folder})
}

// seenFiles removes the files that the user does not see.
func (v *view) seenFiles(t *tx, files []teleplay.File) ([]teleplay.File, error) {
	if v.child == nil {
		return slices.DeleteFunc(files, func(f teleplay.File) bool { return !v.sees(f) }), nil
	}
	seen, err := v.seenOf(t, idsWhere(files, func(teleplay.File) bool { return true }))
	return slices.DeleteFunc(files, func(f teleplay.File) bool { _, ok := slices.BinarySearch(seen, f.ID); return !ok }), err
}

// seesAny reports whether the user may see a work with these playable files.
func (v *view) seesAny(files []fileRef) bool { return slices.ContainsFunc(files, v.seesFile) }

// seenOf returns the ids of those of the files that the user sees, in ascending order.
func (v *view) seenOf(t *tx, ids []int32) (seen []int32, err error) {
	files, err := list(t, scanFileRef, v.selectRefs()+`WHERE `+t.db.dialect.inList("id", "$1")+` AND deleted_at IS NULL ORDER BY id`, jsonList(ids...))
	for _, f := range files {
		if v.seesFile(f) {
			seen = append(seen, f.id)
		}
	}
	return seen, err
}

// owners returns the person and the people who share something with the person.
func (v *view) owners() []int32 { return append(slices.Sorted(maps.Keys(v.trees)), v.person) }

// isPlayable is an SQL condition: the file f makes its work visible. Extras and companions do not.
const isPlayable = `f.work_id IS NOT NULL AND f.role IN ('version', 'part', 'episode', 'special', 'song')`

// seesWork reports whether the user may see a work: that is so if the user sees one of its playable files.
func (v *view) seesWork(t *tx, id int32) (bool, error) {
	files, err := list(t, scanFileRef, `SELECT DISTINCT 0, f.user_id, f.folder_id, `+v.forChild()+` FROM files f
		WHERE f.work_id = $1 AND f.deleted_at IS NULL AND `+isPlayable, id)
	return v.seesAny(files), err
}

// tops returns the shared folders that the person finds in the root folder, in ascending order.
func (v *view) tops() (ids []int32) {
	for _, id := range slices.Sorted(maps.Keys(v.shares)) {
		if p, _ := v.shared(id); p.top == id {
			ids = append(ids, id)
		}
	}
	return ids
}

// part is a set of folders that have the same owner. Each query for files reads one part, because the
// indexes of the database begin with the owner.
type part struct {
	owner   int32
	folders []int32 // nil = all folders of the owner, with the root folder
	tops    []int32 // the shared folders below which all of folders are; nil = the part is not from sharedParts
	child   *child  // nil = the user sees all files in these folders
}

// part returns the part that consists of some folders of one owner, which the user sees.
func (v *view) part(owner int32, folders ...int32) part {
	return part{owner: owner, folders: folders, child: v.child}
}

// allParts returns everything that the user sees.
func (v *view) allParts() []part { return append([]part{v.part(v.person)}, v.sharedParts()...) }

// sharedParts returns all folders of other users that the person sees, with one part for each owner.
// Callers must not change their lists of folders.
func (v *view) sharedParts() (parts []part) {
	byOwner := map[int32][]int32{}
	for _, top := range v.tops() {
		owner := v.shares[top].owner
		byOwner[owner] = append(byOwner[owner], top)
	}
	for _, owner := range slices.Sorted(maps.Keys(byOwner)) {
		tr, tops := v.trees[owner], byOwner[owner]
		p := v.part(owner, fromTree(tr, "folders", tops, func() (all []int32) {
			for _, top := range tops {
				all = append(all, tr.subtree(top)...)
			}
			return slices.Clip(all)
		})...)
		p.tops = tops
		parts = append(parts, p)
	}
	return parts
}

// parts returns the parts that consist of a folder and, if recursive is true, all folders below it.
// If folder is nil, they consist of everything that the user sees.
func (t *tx) parts(v *view, folder *int32, recursive bool) ([]part, error) {
	if folder == nil || *folder == 0 && recursive {
		return v.allParts(), nil
	}
	p, err := t.place(v, *folder)
	if err != nil || !recursive {
		return []part{v.part(p.owner, *folder)}, err
	}
	tr, err := v.tree(t, p.owner)
	if err != nil {
		return nil, err
	}
	return []part{v.part(p.owner, tr.subtree(*folder)...)}, nil
}

// place returns how the user sees a folder; 0 is the user's root folder. It fails with ErrNotFound if
// the user does not see the folder.
func (t *tx) place(v *view, folder int32) (place, error) {
	p, shared := v.shared(folder)
	switch {
	case v.child != nil:
		p = place{owner: cmp.Or(p.owner, v.person), access: teleplay.AccessView}
		tr, err := v.tree(t, p.owner)
		if err == nil && tr.folders[folder] == nil {
			err = teleplay.Fail(teleplay.ErrNotFound, "", noFolder)
		}
		return p, err
	case shared:
		return p, nil
	}
	return place{owner: v.person, access: teleplay.AccessOwner}, t.requireFolder(v.person, folder)
}

// placeOf does what place does, for a person who wants to change something.
func (t *tx) placeOf(user, folder int32) (place, error) {
	v, err := t.personView(user)
	if err != nil {
		return place{}, err
	}
	return t.place(v, folder)
}

// requireOwnFolder fails unless a folder belongs to the user, is not in the trash, and is not the root
// folder.
func (t *tx) requireOwnFolder(user, folder int32) error {
	if folder == 0 {
		return teleplay.Fail(teleplay.ErrNotFound, "", noFolder)
	}
	p, err := t.placeOf(user, folder)
	if err == nil && p.owner != user {
		return teleplay.ErrOwnerOnly
	}
	return err
}

// targetOwner returns the owner of a folder to which the user wants to add something. It fails if the
// user may not add to the folder.
func (t *tx) targetOwner(user, folder int32) (int32, error) {
	p, err := t.placeOf(user, folder)
	if err == nil && p.access == teleplay.AccessView {
		err = teleplay.ErrViewOnly
	}
	return p.owner, err
}

// visibleFiles returns those of the files with these ids that the user sees, in the order of their
// series, episodes and names.
func (t *tx) visibleFiles(user int32, ids []int32) ([]teleplay.File, error) {
	v, err := t.view(user)
	if err != nil {
		return nil, err
	}
	files, err := list(t, fileScan(), v.selectFile()+`WHERE f.deleted_at IS NULL AND `+t.db.dialect.inList("f.id", "$2")+`
		ORDER BY coalesce(f.series, ''), f.episode, f.name_sort, f.id`, user, jsonList(ids...))
	if err != nil {
		return nil, err
	}
	files, err = v.seenFiles(t, files)
	for i, f := range files {
		p, _ := v.shared(f.Folder)
		files[i].Share = p.share
	}
	return files, err
}

// refuseSharedFiles is for ids that belong to no file of the user. It fails with ErrOwnerOnly if one of
// them belongs to a file that is shared with the user.
func (t *tx) refuseSharedFiles(user int32, ids ...int32) error {
	if len(ids) == 0 {
		return nil
	}
	files, err := t.visibleFiles(user, ids)
	if len(files) > 0 {
		return teleplay.ErrOwnerOnly
	}
	return err
}
