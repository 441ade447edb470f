package catalog

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// filePlace has the columns of a file that describe its work and its role.
type filePlace struct {
	// Place.Work is empty if a correction has chosen the work. Otherwise this name decides the field work.
	works.Place
	work       int32
	correction correction
}

// storedFile is a file with the place that it had so far.
type storedFile struct {
	works.File
	filePlace filePlace
	tagsRead  bool
	workKind  teleplay.WorkKind
}

// placeChange gives a file another place.
type placeChange struct{ from, to filePlace }

// catchUp groups as many changed files as one transaction may.
func (t *tx) catchUp() error {
	due, err := t.groupingBacklog()
	if err != nil || !due.hasBatch() {
		return err
	}
	changes, folders := map[int32][]placeChange{}, map[int32][]int32{}
	for owner := range due.works {
		changes[owner] = nil
	}
	for _, u := range due.batch {
		files, err := t.filesOfUnit(u)
		if err != nil {
			return err
		}
		owner := u.top.owner
		changes[owner], folders[owner] = append(changes[owner], regroup(files)...), append(folders[owner], u.folders()...)
		t.resetTimeout()
	}
	for _, owner := range slices.Sorted(maps.Keys(changes)) {
		if err := t.storeGrouping(owner, changes[owner], due.works[owner]); err != nil {
			return err
		}
		remove := `DELETE FROM changed_folders WHERE user_id = $1 AND ` + t.db.dialect.inList("folder_id", "$2")
		if _, err := t.exec(remove, owner, jsonList(folders[owner]...)); err != nil {
			return err
		}
	}
	return nil
}

// filesOfUnit returns the files of a unit that are outside the trash.
func (t *tx) filesOfUnit(u unit) ([]storedFile, error) {
	if u.files == 0 {
		return nil, nil
	}
	if u.files > regroupFiles {
		if err := t.raiseTimeout(); err != nil {
			return nil, err
		}
	}
	d := t.db.dialect
	return listSized(t, u.files, func(s scanner) (f storedFile, err error) {
		var folder int32
		p := &f.filePlace
		err = s.Scan(&f.ID, &folder, &f.Name, &f.Kind, &f.Duration, asJSON[teleplay.Tags]{&f.Tags},
			&f.tagsRead, (*nullID)(&p.work), &f.workKind, asJSON[works.Name]{&p.Work},
			&p.Role, (*nullID)(&p.Of), &p.Label, &p.Season, &p.Episode, &p.LastEpisode, &p.Part,
			&p.Order, asJSON[correction]{&p.correction}, asJSON[works.Numbers]{&f.Numbers})
		f.Path, p.File = u.paths[folder], f.ID
		if p.Role != teleplay.RoleSubtitle && p.Role != teleplay.RoleArtwork && p.Role != teleplay.RoleNFO { // both have the same column
			p.Of, p.AgeOf = 0, p.Of
		}
		return f, err
	}, `SELECT f.id, coalesce(f.folder_id, 0), f.file_name, f.file_type, f.duration, f.tags, f.tags IS NOT NULL, f.work_id, coalesce(w.kind, ''), f.work_name,
			f.role, f.companion_of, f.label, f.season, f.episode_number, f.last_episode, f.part, f.work_order, f.correction, f.nfo_numbers
		FROM files f`+d.indexedBy("files_shelf")+`LEFT JOIN works w ON w.id = f.work_id
		WHERE f.user_id = $1 AND f.deleted_at IS NULL AND `+d.inList("coalesce(f.folder_id, 0)", "$2"), u.top.owner, jsonList(u.folders()...))
}

// regroup returns how the places of a unit's files must change.
func regroup(files []storedFile) (changes []placeChange) {
	input := make([]works.File, len(files))
	for i, f := range files {
		input[i] = f.File
	}
	for i, to := range withCorrections(files, works.Group(input)) {
		f := files[i]
		// A backup has no tags. A restored song stays in its album until they are read, so that the album keeps its id.
		waits := f.filePlace.Role == "" && f.workKind == teleplay.WorkAlbum && f.Kind == teleplay.Audio && !f.tagsRead
		if to != f.filePlace && !waits {
			changes = append(changes, placeChange{f.filePlace, to})
		}
	}
	return changes
}

// batchesOf splits changes into batches of about regroupFiles. The files of one work stay together, because
// the work could otherwise lose its id.
func batchesOf(changes []placeChange) (batches [][]placeChange) {
	slices.SortStableFunc(changes, func(a, b placeChange) int {
		return cmp.Or(cmp.Compare(a.from.work, b.from.work), cmp.Compare(a.to.Work.Key, b.to.Work.Key))
	})
	for len(changes) > 0 {
		n := min(len(changes), regroupFiles)
		for n < len(changes) && changes[n].from.work != 0 && changes[n].from.work == changes[n-1].from.work {
			n++
		}
		batches, changes = append(batches, changes[:n]), changes[n:]
	}
	return batches
}

// storeGrouping writes the new places of an owner's files, and updates their works and those in the list due.
func (t *tx) storeGrouping(owner int32, changes []placeChange, due []int32) error {
	if len(changes)+len(due) == 0 {
		return nil
	}
	j := newWorkJoiner(t, owner, due)
	for batch := range slices.Chunk(changes, batchSize) {
		if err := t.storePlaces(owner, batch); err != nil {
			return err
		}
	}
	for _, c := range changes {
		j.changedFiles[c.to.File], j.changedWorks[c.from.work], j.changedWorks[c.to.work] = true, true, true
	}
	if err := j.run(); err != nil {
		return err
	}
	raised, err := fileAges{t, owner}.regrouped(slices.Sorted(maps.Keys(j.files)))
	if err != nil {
		return err
	}
	if err := t.announce(owner, "file", "changed", slices.DeleteFunc(raised, func(id int32) bool { return j.changedFiles[id] })...); err != nil {
		return err
	}
	if t.db.regroup.behind.Load() {
		if err := t.announce(owner, "file", "changed", slices.Sorted(maps.Keys(j.changedFiles))...); err != nil {
			return err
		}
	}
	return t.raiseWorksRevision(owner)
}

// storePlaces skips files that were deleted, given away or corrected since they were read. An NFO file in a new place
// counts as unread, because it may rate other videos there. After a restore, no file has a place yet.
func (t *tx) storePlaces(owner int32, changes []placeChange) error {
	rows := make([][]any, len(changes))
	for i, c := range changes {
		p := c.to
		var work any // nil = the file stays in its work, which may have a new id by now
		if p.work != c.from.work {
			work = p.work
		}
		rows[i] = validTexts([]any{p.File, p.Role, nullIfZero(cmp.Or(p.Of, p.AgeOf)), p.Label, p.Season, p.Episode, p.LastEpisode, p.Part, p.Order,
			jsonOrNull(p.Work), work, jsonOrNull(p.correction), jsonOrNull(c.from.correction)})
	}
	return t.updateGroupedFiles(owner, rows, `role = j.value ->> 1, companion_of = CAST(j.value ->> 2 AS INTEGER), label = j.value ->> 3,
		season = CAST(j.value ->> 4 AS INTEGER), episode_number = CAST(j.value ->> 5 AS INTEGER), last_episode = CAST(j.value ->> 6 AS INTEGER),
		part = CAST(j.value ->> 7 AS INTEGER), work_order = CAST(j.value ->> 8 AS BIGINT), work_name = j.value ->> 9, correction = j.value ->> 11,
		nfo_read = f.nfo_read AND f.role = '',
		work_id = CASE WHEN j.value ->> 10 IS NULL THEN f.work_id ELSE (SELECT id FROM works WHERE id = CAST(j.value ->> 10 AS INTEGER)) END`,
		` AND f.deleted_at IS NULL AND f.correction IS NOT DISTINCT FROM (j.value ->> 12)`)
}

// setNumbers stores what NFO files say about their episodes. The next grouping uses it.
func (t *tx) setNumbers(owner int32, numbers map[int32]works.Numbers) error {
	var rows [][]any
	for _, file := range slices.Sorted(maps.Keys(numbers)) {
		rows = append(rows, []any{file, jsonOrNull(numbers[file])})
	}
	return t.updateGroupedFiles(owner, rows, `nfo_numbers = j.value ->> 1`, ` AND f.nfo_numbers IS NULL`)
}

// updateGroupedFiles changes many files f of an owner. In the SQL, j.value is a row, which begins with the file's id.
func (t *tx) updateGroupedFiles(owner int32, rows [][]any, set, condition string) error {
	for batch := range slices.Chunk(rows, keysPerTransaction) {
		text, err := json.Marshal(batch)
		if err != nil {
			return err
		}
		// The addition keeps the database from reading all files of the owner.
		if _, err := t.exec(`UPDATE files AS f SET `+set+` FROM `+t.db.dialect.jsonRows("$2")+`
			WHERE f.id = CAST(j.value ->> 0 AS INTEGER) AND f.user_id + 0 = $1`+condition, owner, string(text)); err != nil {
			return err
		}
		t.resetTimeout()
	}
	return nil
}

// jsonOrNull returns the JSON text of a struct, or nil for its zero value.
func jsonOrNull[T comparable](v T) any {
	var zero T
	if v == zero {
		return nil
	}
	text, _ := json.Marshal(v) // it cannot fail for numbers and texts
	return string(text)
}
