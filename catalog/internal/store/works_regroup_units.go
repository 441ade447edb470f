package store

import (
	"database/sql"
	"errors"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/works"
)

// FolderRef names a folder of an owner; the id 0 is the owner's root folder.
type FolderRef struct{ Owner, ID int32 }

// unit is a set of folders whose files are grouped together (see works.UnitDepth).
type unit struct {
	top   FolderRef
	paths map[int32][]string // the path of each folder, by its id
	files int                // how many files are in these folders
}

func (u unit) folders() []int32 { return slices.Sorted(maps.Keys(u.paths)) }

func (u unit) subfolders() []int32 { return Without(u.folders(), []int32{u.top.ID}) }

// backlog lists the units and works that must be grouped next.
type backlog struct {
	batch   []unit            // units that one transaction can group together
	works   map[int32][]int32 // works with regroup_due for this transaction, by owner
	partial []unit            // large units of which this transaction tries to group only a part
	large   []unit            // units that are too large for one transaction
	more    bool              // further folders or works wait behind the batch
}

func (b backlog) hasBatch() bool { return len(b.batch)+len(b.partial)+len(b.works) > 0 }

func (b *backlog) addLarge(t *Tx, u unit) error {
	ready, err := t.Exists(`SELECT 1 FROM large_units WHERE id = $1 AND summary IS NOT NULL AND NOT slow`, u.top.unitID())
	if ready {
		b.partial = append(b.partial, u)
	} else {
		b.large = append(b.large, u)
	}
	return err
}

// groupingBacklog reads no files, and needs a single query if nothing has changed.
func (t *Tx) groupingBacklog() (b backlog, err error) {
	if due, err := t.Exists(`SELECT 1 WHERE EXISTS (SELECT 1 FROM changed_folders) OR EXISTS (SELECT 1 FROM works WHERE regroup_due)`); err != nil || !due {
		return b, err
	}
	// A write would wait for a locked table with the only connection for writing, and then nobody could log in.
	if _, err := t.Exists(`SELECT 1 FROM files WHERE id = 0`); err != nil {
		return b, err
	}
	scanRef := func(s Scanner) (f FolderRef, err error) {
		err = s.Scan(&f.Owner, &f.ID)
		return f, err
	}
	finder, seen, files := NewUnitFinder(t), map[FolderRef]bool{}, 0
	// Large units can fill whole pages, and stay marked while they keep changing. They must not hide other folders.
	last := FolderRef{ID: -1}
	for b.more = true; b.more && len(b.batch) == 0; {
		changed, err := List(t, scanRef, `SELECT user_id, folder_id FROM changed_folders WHERE (user_id, folder_id) > ($2, $3) ORDER BY 1, 2 LIMIT $1`,
			regroupFolders, last.Owner, last.ID)
		if err != nil {
			return b, err
		}
		b.more = len(changed) == regroupFolders
		for _, folder := range changed {
			last = folder
			if seen[folder] {
				continue
			}
			u, err := finder.unitOf(folder)
			if err != nil {
				return b, err
			}
			for id := range u.paths {
				seen[FolderRef{folder.Owner, id}] = true
			}
			if u.files > regroupFiles {
				if err := b.addLarge(t, u); err != nil {
					return b, err
				}
			} else if files += u.files; files <= regroupFiles {
				b.batch = append(b.batch, u)
			} else {
				b.more = true
				break
			}
		}
	}
	due, err := List(t, scanRef, `SELECT user_id, id FROM works WHERE regroup_due ORDER BY id LIMIT $1`, regroupFolders)
	b.works, b.more = map[int32][]int32{}, b.more || len(due) == regroupFolders
	for _, work := range due {
		b.works[work.Owner] = append(b.works[work.Owner], work.ID)
	}
	if b.more || len(b.large) > 0 {
		t.DB.regroup.behind.Store(true)
	}
	return b, err
}

// MarkFolders adds folders to changed_folders. started and onConflict are SQL.
func (t *Tx) MarkFolders(owner int32, folders []int32, started, onConflict string) error {
	_, err := t.Exec(`INSERT INTO changed_folders (user_id, folder_id, started) SELECT $1, CAST(CAST(j.value AS TEXT) AS INTEGER), `+started+`
		FROM `+t.DB.Dialect.JSONRows("$2")+` WHERE true ON CONFLICT (user_id, folder_id) DO `+onConflict, owner, sqldb.JSONList(folders...))
	return err
}

// unitFinder finds the units of folders. It reads each folder above them only once.
type unitFinder struct {
	t      *Tx
	chains map[FolderRef][]chainFolder
}

type chainFolder struct {
	ID    int32
	name  string
	files int
}

func NewUnitFinder(t *Tx) unitFinder { return unitFinder{t, map[FolderRef][]chainFolder{}} }

// selectChainFolder selects the folders d of user $1 that are outside the trash.
const selectChainFolder = `SELECT d.id, d.name, coalesce(s.files, 0), coalesce(d.parent_id, 0) FROM folders d
	LEFT JOIN shelves s ON s.user_id = d.user_id AND s.folder_id = d.id WHERE d.user_id = $1 AND d.deleted_at IS NULL`

// Chain returns the folders from the root folder down to this one. It fails with sql.ErrNoRows if the owner
// has no such folder outside the trash.
func (f unitFinder) Chain(folder FolderRef) (chain []chainFolder, err error) {
	if chain, known := f.chains[folder]; known {
		if chain == nil {
			return nil, sql.ErrNoRows
		}
		return chain, nil
	}
	f.chains[folder] = nil // this also ends the recursion if the folders form a cycle
	var last chainFolder
	var parent int32
	if folder.ID == 0 {
		err = f.t.Row(`SELECT coalesce(max(files), 0) FROM shelves WHERE user_id = $1 AND folder_id = 0`, folder.Owner).Scan(&last.files)
	} else if err = f.t.Row(selectChainFolder+` AND d.id = $2`, folder.Owner, folder.ID).Scan(&last.ID, &last.name, &last.files, &parent); err == nil {
		chain, err = f.Chain(FolderRef{folder.Owner, parent})
	}
	if err == nil {
		f.chains[folder] = append(slices.Clip(chain), last)
	}
	return f.chains[folder], err
}

// unitOf returns the unit to which a folder belongs. A folder that was deleted is a unit without files.
func (f unitFinder) unitOf(folder FolderRef) (unit, error) {
	u := unit{top: folder, paths: map[int32][]string{folder.ID: nil}}
	chain, err := f.Chain(folder)
	if errors.Is(err, sql.ErrNoRows) {
		return u, nil
	} else if err != nil {
		return u, err
	}
	path := PathOfChain(chain)
	depth := works.UnitDepth(path)
	u.top.ID, u.files = chain[depth].ID, chain[depth].files
	u.paths[folder.ID], u.paths[u.top.ID] = path, path[:depth]
	for queue := []int32{u.top.ID}; len(queue) > 0; queue = queue[1:] {
		children, err := List(f.t, func(s Scanner) (d chainFolder, err error) {
			err = s.Scan(&d.ID, &d.name, &d.files, new(int32))
			return d, err
		}, selectChainFolder+` AND coalesce(d.parent_id, 0) = $2`, folder.Owner, queue[0])
		if err != nil {
			return u, err
		}
		for _, d := range children {
			if below := append(slices.Clip(u.paths[queue[0]]), d.name); works.UnitDepth(below) == depth {
				u.paths[d.ID], u.files, queue = below, u.files+d.files, append(queue, d.ID)
			}
		}
	}
	return u, nil
}

func PathOfChain(chain []chainFolder) (path []string) {
	for _, d := range chain[1:] {
		path = append(path, d.name)
	}
	return path
}

// inOneUnit reports whether two folders outside the trash belong to the same unit.
func (f unitFinder) inOneUnit(a, b FolderRef) (bool, error) {
	var tops [2]int32
	for i, folder := range []FolderRef{a, b} {
		chain, err := f.Chain(folder)
		if err != nil {
			return false, err
		}
		tops[i] = chain[works.UnitDepth(PathOfChain(chain))].ID
	}
	return tops[0] == tops[1], nil
}
