package workstore

import (
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// addFields adds further details of films and series. private is the result of View.PrivateDetails.
func (r workReader) addFields(d *items.Details, fields items.Fields, private map[int32]bool) (err error) {
	var described, withExtras []int32
	for id, w := range d.Outlines {
		if w.Kind != teleplay.WorkAlbum && !private[id] {
			described = append(described, id)
		}
		if w.Kind != teleplay.WorkAlbum && fields&items.WithExtras != 0 {
			withExtras = append(withExtras, id)
		}
	}
	for _, f := range d.Files {
		if f.Work != nil && f.Work.Role == teleplay.RoleExtra {
			withExtras = append(withExtras, f.Work.ID)
		}
	}
	if d.Extras, err = r.extrasOf(withExtras); err != nil || described == nil {
		return err
	}
	if fields&items.WithPeople != 0 {
		people, err := peopleOf(r.t, described...)
		if err != nil {
			return err
		}
		for id, ofWork := range people {
			w := d.Outlines[id]
			w.People = ofWork
			d.Outlines[id] = w
		}
	}
	if fields&items.WithTaglineAndIDs == 0 {
		return nil
	}
	return r.addTaglinesAndIDs(d.Outlines, described)
}

// addTaglinesAndIDs takes the ids in a work's name only if its details have none, because a person may have corrected them.
func (r workReader) addTaglinesAndIDs(all map[int32]works.Outline, ids []int32) error {
	_, err := store.List(r.t, func(s store.Scanner) (id int32, err error) {
		var tagline string
		var named teleplay.ProviderIDs
		var matched []struct{ IDs teleplay.ProviderIDs }
		if err := s.Scan(&id, &tagline, sqldb.AsJSON(&named), sqldb.AsJSON(&matched)); err != nil {
			return id, err
		}
		w := all[id]
		w.Tagline, w.IDs = tagline, named
		if len(matched) > 0 {
			w.IDs = matched[0].IDs
		}
		all[id] = w
		return id, nil
	}, `SELECT w.id, coalesce(d.tagline, ''), w.name_ids, w.matched FROM works w LEFT JOIN work_details d ON d.work_id = w.id
		WHERE `+r.t.DB.Dialect.InList("w.id", "$1"), sqldb.JSONList(ids...))
	return err
}

// extrasOf returns the extras of some works that the user sees, in the order of a work's page.
func (r workReader) extrasOf(ids []int32) (map[int32][]items.Extra, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	d, all := r.t.DB.Dialect, map[int32][]items.Extra{}
	_, err := store.List(r.t, func(s store.Scanner) (f store.FileRef, err error) {
		var work int32
		var kind teleplay.FileKind
		var name, label, folder string
		err = s.Scan(&f.ID, &f.Owner, (*sqldb.NullID)(&f.Folder), &f.ForChild, &work, &kind, &name, &label, (*sqldb.NullText)(&folder))
		if err == nil && r.view.SeesFile(f) && len(all[work]) < maxWorkFiles {
			all[work] = append(all[work], items.Extra{File: f.ID, Kind: works.KindOfExtra(kind, name, label, folder), Label: label})
		}
		return f, err
	}, r.view.SelectRefs(`f.work_id, f.file_type, f.file_name, f.label, (SELECT o.name FROM folders o WHERE o.id = f.folder_id)`)+
		d.IndexedBy("files_work_roles")+`WHERE `+d.InList("f.work_id", "$1")+` AND f.work_id IS NOT NULL AND f.deleted_at IS NULL
		AND f.role = 'extra' AND f.file_type IN ('video', 'audio') ORDER BY f.work_order, f.name_sort, f.id`, sqldb.JSONList(ids...))
	return all, err
}
