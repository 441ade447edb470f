package store

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/plays"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// FilePlace has the columns of a file that describe its work and its role.
type FilePlace struct {
	// Place.Work is empty if a correction has chosen the work. Otherwise this name decides WorkID.
	works.Place
	WorkID     int32
	Correction Correction
}

// storedFile is a file with the place that it had so far.
type storedFile struct {
	works.File
	filePlace FilePlace
	added     time.Time
	tagsRead  bool
	workKind  teleplay.WorkKind
	noPhoto   bool // see isFilmChannelPicture
	separates bool // see isSeparatingNFO
}

// placeChange gives a file another place.
type placeChange struct{ from, to FilePlace }

// CatchUp groups as many changed files as one transaction may.
func (t *Tx) CatchUp() error {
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
		owner := u.top.Owner
		changes[owner] = append(changes[owner], placeChanges(files, works.Group(inputOf(files)))...)
		folders[owner] = append(folders[owner], u.folders()...)
		for _, f := range files {
			if f.separates { // a video that is moved to it may keep its place
				due.works[owner] = append(due.works[owner], f.filePlace.WorkID)
			}
		}
		t.ResetTimeout()
	}
	for owner, small := range folders {
		if err := t.dropLargeUnits(owner, small); err != nil {
			return err
		}
	}
	for _, u := range due.partial {
		some, done, err := t.regroupRelatives(u, regroupFiles/len(due.partial))
		if err != nil {
			return err
		}
		if done {
			owner := u.top.Owner
			changes[owner], folders[owner] = append(changes[owner], some...), append(folders[owner], u.folders()...)
		}
	}
	again := false
	for _, owner := range slices.Sorted(maps.Keys(changes)) {
		if err := t.storeGrouping(owner, changes[owner], due.works[owner]); err != nil {
			return err
		}
		remove := `DELETE FROM changed_folders WHERE user_id = $1 AND ` + t.DB.Dialect.InList("folder_id", "$2")
		if _, err := t.Exec(remove, owner, sqldb.JSONList(folders[owner]...)); err != nil {
			return err
		}
		marked, err := t.findContents(owner, folders[owner])
		if err != nil {
			return err
		}
		again = again || marked
	}
	if again { // the new roles do not change the channels' contents, so this ends
		return t.CatchUp()
	}
	return nil
}

// filesOfUnit returns the files of a unit that are outside the trash.
func (t *Tx) filesOfUnit(u unit) ([]storedFile, error) {
	if u.files == 0 {
		return nil, nil
	}
	if u.files > regroupFiles {
		if err := t.RaiseTimeout(); err != nil {
			return nil, err
		}
	}
	d := t.DB.Dialect
	return ListSized(t, u.files, u.scanFile, selectStoredFile+d.IndexedBy("files_shelf")+`
		WHERE f.user_id = $1 AND f.deleted_at IS NULL AND `+d.InList("coalesce(f.folder_id, 0)", "$2"), u.top.Owner, sqldb.JSONList(u.folders()...))
}

const selectStoredFile = `SELECT f.id, coalesce(f.folder_id, 0), f.file_name, f.file_type, f.duration, f.tags, f.tags IS NOT NULL,
	f.work_id, coalesce((SELECT kind FROM works WHERE id = f.work_id), ''), f.work_name, f.role, f.companion_of, f.label,
	f.season, f.episode_number, f.last_episode, f.part, f.work_order, f.correction, f.nfo_numbers, f.reads_as, f.attached, f.created_at,
	coalesce((SELECT name_key || ' ' || name_year FROM works WHERE id = f.work_id AND kind = 'series'), ''), ` + isFilmChannelPicture + `,
	` + isSeparatingNFO + `,
	CASE WHEN f.attached AND f.file_type = 'audio' THEN (SELECT message FROM post_addresses WHERE number = f.channel_message_id) END FROM files f`

func (u unit) scanFile(s Scanner) (f storedFile, err error) {
	var folder int32
	p := &f.filePlace
	err = s.Scan(&f.ID, &folder, &f.Name, &f.Kind, &f.Duration, sqldb.AsJSON(&f.Tags),
		&f.tagsRead, (*sqldb.NullID)(&p.WorkID), &f.workKind, sqldb.AsJSON(&p.Work),
		&p.Role, (*sqldb.NullID)(&p.Of), &p.Label, &p.Season, &p.Episode, &p.LastEpisode, &p.Part,
		&p.Order, sqldb.AsJSON(&p.Correction), sqldb.AsJSON(&f.Numbers), &f.ReadsAs, &f.Attached, (*sqldb.Time)(&f.added), &f.InSeries,
		&f.noPhoto, &f.separates, (*sqldb.NullID)(&f.Message))
	f.Path, p.File = u.paths[folder], f.ID
	if !isTrack(p.Role) && p.Role != teleplay.RoleArtwork && p.Role != teleplay.RoleNFO { // both have the same column
		p.Of, p.AgeOf = 0, p.Of
	}
	if p.Correction.Role != "" {
		f.ChosenWork = cmp.Or(p.WorkID, -1)
	}
	return f, err
}

func inputOf(files []storedFile) []works.File {
	return slicesx.Map(files, func(f storedFile) works.File { return f.File })
}

// placeChanges returns how the places of files must change, if the rules give them these.
func placeChanges(files []storedFile, automatic []works.Place) (changes []placeChange) {
	for i, to := range withCorrections(files, automatic) {
		f := files[i]
		if f.noPhoto && to.Role == teleplay.RolePhoto {
			to.Role = teleplay.RoleOther
		}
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
		return cmp.Or(cmp.Compare(a.from.WorkID, b.from.WorkID), cmp.Compare(a.to.Work.Key, b.to.Work.Key))
	})
	for len(changes) > 0 {
		n := min(len(changes), regroupFiles)
		for n < len(changes) && changes[n].from.WorkID != 0 && changes[n].from.WorkID == changes[n-1].from.WorkID {
			n++
		}
		batches, changes = append(batches, changes[:n]), changes[n:]
	}
	return batches
}

// storeGrouping writes the new places of an owner's files, and updates their works and those in the list due.
func (t *Tx) storeGrouping(owner int32, changes []placeChange, due []int32) error {
	if len(changes)+len(due) == 0 {
		return nil
	}
	if err := t.followCorrected(owner, changes); err != nil {
		return err
	}
	j := newWorkJoiner(t, owner, due)
	for batch := range slices.Chunk(changes, BatchSize) {
		if err := t.storePlaces(owner, batch); err != nil {
			return err
		}
		if err := t.RequestClipDates(newClips(batch)...); err != nil {
			return err
		}
	}
	for _, c := range changes {
		j.changedFiles[c.to.File], j.changedWorks[c.from.WorkID], j.changedWorks[c.to.WorkID] = true, true, true
	}
	if err := j.run(); err != nil {
		return err
	}
	raised, err := t.AgesOf(owner).regrouped(slices.Sorted(maps.Keys(j.files)))
	if err != nil {
		return err
	}
	if err := t.Announce(owner, "file", "changed", slices.DeleteFunc(raised, func(id int32) bool { return j.changedFiles[id] })...); err != nil {
		return err
	}
	if t.DB.regroup.behind.Load() {
		if err := t.Announce(owner, "file", "changed", slices.Sorted(maps.Keys(j.changedFiles))...); err != nil {
			return err
		}
	}
	if err := t.Plays().Regrouped(plays.Scope{Files: slices.Sorted(maps.Keys(j.files)), Works: slices.Sorted(maps.Keys(j.works))}); err != nil {
		return err
	}
	if err := t.Entries().Regrouped(slices.Sorted(maps.Keys(j.files)), slices.Sorted(maps.Keys(j.works))); err != nil {
		return err
	}
	if err := t.followFilmChoices(slices.Sorted(maps.Keys(j.files)), slices.Sorted(maps.Keys(j.works))); err != nil {
		return err
	}
	if err := j.followChoices(); err != nil {
		return err
	}
	return t.RaiseWorksRevision(owner)
}

// storePlaces skips files that were deleted, given away or corrected since they were read. An NFO file in a new place
// counts as unread, because it may rate other videos there. After a restore, no file has a place yet.
func (t *Tx) storePlaces(owner int32, changes []placeChange) error {
	rows := make([][]any, len(changes))
	for i, c := range changes {
		p := c.to
		var work any // nil = the file stays in its work, which may have a new id by now
		if p.WorkID != c.from.WorkID {
			work = p.WorkID
		}
		rows[i] = sqldb.ValidTexts([]any{p.File, p.Role, sqldb.NullIfZero(cmp.Or(p.Of, p.AgeOf)), p.Label, p.Season, p.Episode, p.LastEpisode, p.Part, p.Order,
			JSONOrNull(p.Work), work, JSONOrNull(p.Correction), JSONOrNull(c.from.Correction)})
	}
	return t.UpdateGroupedFiles(owner, rows, `role = j.value ->> 1, companion_of = CAST(j.value ->> 2 AS INTEGER), label = j.value ->> 3,
		season = CAST(j.value ->> 4 AS INTEGER), episode_number = CAST(j.value ->> 5 AS INTEGER), last_episode = CAST(j.value ->> 6 AS INTEGER),
		part = CAST(j.value ->> 7 AS INTEGER), work_order = CAST(j.value ->> 8 AS BIGINT), work_name = j.value ->> 9, correction = j.value ->> 11,
		nfo_read = f.nfo_read AND f.role = '',
		work_id = CASE WHEN j.value ->> 10 IS NULL THEN f.work_id ELSE (SELECT id FROM works WHERE id = CAST(j.value ->> 10 AS INTEGER)) END`,
		` AND f.deleted_at IS NULL AND f.correction IS NOT DISTINCT FROM (j.value ->> 12)`)
}

// SetNumbers stores what NFO files say about their episodes. The next grouping uses it.
func (t *Tx) SetNumbers(owner int32, numbers map[int32]works.Numbers) error {
	var rows [][]any
	for _, file := range slices.Sorted(maps.Keys(numbers)) {
		rows = append(rows, []any{file, JSONOrNull(numbers[file])})
	}
	return t.UpdateGroupedFiles(owner, rows, `nfo_numbers = j.value ->> 1`, ` AND f.nfo_numbers IS NULL`)
}

// UpdateGroupedFiles changes many files f of an owner. In the SQL, j.value is a row, which begins with the file's id.
func (t *Tx) UpdateGroupedFiles(owner int32, rows [][]any, set, condition string) error {
	for batch := range slices.Chunk(rows, keysPerTransaction) {
		text, err := json.Marshal(batch)
		if err != nil {
			return err
		}
		ids := slicesx.Map(batch, func(row []any) any { return row[0] })
		// Without statistics, PostgreSQL needs the ids to find the files. The cast hides them from SQLite, which would otherwise
		// read all rows for each file.
		d := t.DB.Dialect
		listed := d.InList("CAST(f.id AS INTEGER)", "$3")
		if _, err := t.Exec(`UPDATE files AS f SET `+set+` FROM `+d.JSONRows("$2")+` WHERE f.id = CAST(j.value ->> 0 AS INTEGER)
			AND `+listed+` AND `+WithoutIndex(`f.user_id = $1`+condition), owner, string(text), sqldb.AsJSON(&ids)); err != nil {
			return err
		}
		t.ResetTimeout()
	}
	return nil
}

// JSONOrNull returns the JSON text of a struct, or nil for its zero value.
func JSONOrNull[T comparable](v T) any {
	var zero T
	if v == zero {
		return nil
	}
	text, _ := json.Marshal(v) // it cannot fail for numbers and texts
	return string(text)
}
