package store

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/works"
)

// A unit with more than regroupFiles files has a row in large_units, and triggers note its changed files. Only these
// and their relatives are grouped again (works.Regroup): by CatchUp if they are few, and otherwise in the background.

// unitID returns the id in large_units of the unit with this top folder.
func (f FolderRef) unitID() int32 { return cmp.Or(f.ID, -f.Owner) }

// changesOf returns the summary of a large unit, and the files that may have changed since it was made.
func (t *Tx) changesOf(u unit) (s works.Summary, changed []int32, err error) {
	if err := t.Row(`SELECT summary FROM large_units WHERE id = $1`, u.top.unitID()).Scan(sqldb.AsJSON(&s)); err != nil {
		return s, nil, err
	}
	changed, err = List(t, ScanID, `SELECT file_id FROM changed_files WHERE unit_id = $1`, u.top.unitID())
	if err != nil || len(u.paths) == 1 {
		return s, changed, err
	}
	below, err := List(t, ScanID, `SELECT id FROM files`+t.DB.Dialect.IndexedBy("files_folder")+`WHERE user_id = $1 AND `+WithoutIndex(`deleted_at IS NULL`)+`
		AND `+t.DB.Dialect.InList("folder_id", "$2"), u.top.Owner, sqldb.JSONList(u.subfolders()...))
	return s, append(changed, below...), err
}

// clearChanges forgets the changes of a large unit, and gives it this summary.
func (t *Tx) clearChanges(u unit, s works.Summary) error {
	if _, err := t.Exec(`DELETE FROM changed_files WHERE unit_id = $1`, u.top.unitID()); err != nil {
		return err
	}
	if err := t.dropLargeUnits(u.top.Owner, u.subfolders()); err != nil {
		return err
	}
	return t.storeSummary(u.top, s)
}

func (t *Tx) storeSummary(top FolderRef, s works.Summary) error {
	var summary any
	if s.Facts != "" {
		summary = sqldb.AsJSON(&s)
	}
	_, err := t.Exec(`UPDATE large_units SET summary = $2, slow = false WHERE id = $1`, top.unitID(), summary)
	return err
}

// dropLargeUnits is for folders that are not the top folders of large units, but may have been.
func (t *Tx) dropLargeUnits(owner int32, folders []int32) error {
	if len(folders) == 0 {
		return nil
	}
	ids := slicesx.Map(folders, func(id int32) int32 { return FolderRef{owner, id}.unitID() })
	dropped, err := List(t, ScanID, `DELETE FROM large_units WHERE `+t.DB.Dialect.InList("id", "$1")+` RETURNING id`, sqldb.JSONList(ids...))
	if err != nil || len(dropped) == 0 {
		return err
	}
	if err := t.RaiseTimeout(); err != nil {
		return err
	}
	_, err = t.Exec(`DELETE FROM file_ties WHERE `+t.DB.Dialect.InList("unit_id", "$1"), sqldb.JSONList(dropped...))
	return err
}

// regroupRelatives returns how the places in a large unit must change, and the caller must store that. If more than
// limit files may be affected, it leaves the unit to regroupLarge, and done is false.
func (t *Tx) regroupRelatives(u unit, limit int) (_ []placeChange, done bool, err error) {
	summary, changed, err := t.changesOf(u)
	if err != nil {
		return nil, false, err
	}
	r := newUnitReader(u, func(f func(*Tx) error) error { return f(t) })
	g, err := works.Regroup(u.paths[u.top.ID], r, summary, changed, limit)
	if errors.Is(err, works.ErrWholeUnit) {
		t.DB.regroup.behind.Store(true)
		_, err = t.Exec(`UPDATE large_units SET slow = true WHERE id = $1`, u.top.unitID())
		return nil, false, err
	} else if err != nil {
		return nil, false, err
	}
	if err := t.storeTies(u.top, r.withOtherTies(g), g); err != nil {
		return nil, false, err
	}
	return placeChanges(r.stored, g.Places), true, t.clearChanges(u, g.Summary)
}

// regroupLarge groups a unit in several transactions. Other writes continue meanwhile. A folder that they change stays
// marked, and is grouped again later. Until the end the unit has no summary. So CatchUp leaves it alone, and after a
// crash all its files are grouped.
func (d *DB) regroupLarge(ctx context.Context, top FolderRef) error {
	const what = "group the files of a large folder"
	var u unit
	var summary works.Summary
	var changed []int32
	if err := d.Write(ctx, what, func(t *Tx) (err error) {
		if u, err = NewUnitFinder(t).unitOf(top); err != nil {
			return err
		}
		if _, err := t.Exec(`INSERT INTO large_units (id) VALUES ($1) ON CONFLICT DO NOTHING`, u.top.unitID()); err != nil {
			return err
		}
		if summary, changed, err = t.changesOf(u); err != nil {
			return err
		}
		if err := t.clearChanges(u, works.Summary{}); err != nil {
			return err
		}
		return t.MarkFolders(top.Owner, u.folders(), `true`, `UPDATE SET started = true`)
	}); err != nil {
		return err
	}
	r := newUnitReader(u, func(f func(*Tx) error) error { return d.Read(ctx, what, f) })
	g, err := works.Regroup(u.paths[u.top.ID], r, summary, changed, u.files/2) // more files are read faster all at once
	if errors.Is(err, works.ErrWholeUnit) {
		g, err = r.groupWhole()
	}
	if err != nil {
		return err
	}
	for _, batch := range batchesOf(placeChanges(r.stored, g.Places)) {
		if err := d.Write(ctx, what, func(t *Tx) error { return t.storeGrouping(top.Owner, batch, nil) }); err != nil {
			return err
		}
	}
	for batch := range slices.Chunk(r.withOtherTies(g), regroupFiles) {
		if err := d.Write(ctx, what, func(t *Tx) error { return t.storeTies(u.top, batch, g) }); err != nil {
			return err
		}
	}
	return d.Write(ctx, what, func(t *Tx) error { return t.finishLarge(u, g.Summary) })
}

func (t *Tx) finishLarge(u unit, s works.Summary) error {
	// If a mark is gone, CatchUp has grouped that folder, and the batches may have replaced its newer result.
	if err := t.MarkFolders(u.top.Owner, u.folders(), `false`, `NOTHING`); err != nil {
		return err
	}
	if _, err := t.Exec(`DELETE FROM changed_folders WHERE user_id = $1 AND started
		AND `+t.DB.Dialect.InList("folder_id", "$2"), u.top.Owner, sqldb.JSONList(u.folders()...)); err != nil {
		return err
	}
	if _, err := t.findContents(u.top.Owner, u.folders()); err != nil {
		return err
	}
	return t.storeSummary(u.top, s)
}
