package store

import (
	"cmp"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// StoredWork is a row of the table works.
type StoredWork struct {
	ID int32
	WorkRow
	isNew bool
	keys  []string // its rows of work_keys, in ascending order
	next  WorkRow  // what the row must contain after the change
}

type WorkRow struct {
	Name    works.Name
	added   time.Time
	matched []foundIDs
}

func (w *WorkRow) addFile(f *workFile) {
	if !f.trashed && works.IsMain(f.role) && f.added.After(w.added) {
		w.added = f.added
	}
}

// foundName is a name for which the ids of providers were found.
type foundName struct {
	Kind teleplay.WorkKind
	Key  string
	Year int
	Own  teleplay.ProviderIDs `json:",omitzero"` // the ids in the name itself
}

func foundNameOf(n works.Name) foundName { return foundName{n.Kind, n.Key, n.Year, n.IDs} }

// foundIDs is an element of the column matched. The ids belong to a name and not to the work, so that a file
// that gets another name leaves the work.
type foundIDs struct {
	foundName
	IDs teleplay.ProviderIDs
}

// SetFoundIDs stores the ids that the details of a work have. The next grouping merges works with equal ids.
func (t *Tx) SetFoundIDs(work int32, ids teleplay.ProviderIDs) error {
	names, err := List(t, func(s Scanner) (n works.Name, err error) {
		err = s.Scan(sqldb.AsJSON(&n))
		return n, err
	}, `SELECT DISTINCT work_name FROM files WHERE work_id = $1 AND work_name IS NOT NULL`, work)
	if err != nil {
		return err
	}
	var matched []foundIDs
	for _, n := range names {
		if ids != (teleplay.ProviderIDs{}) {
			matched = append(matched, foundIDs{foundNameOf(n), ids})
		}
	}
	matched = sortedFound(matched)
	_, err = t.Exec(`UPDATE works SET matched = $2, regroup_due = true WHERE id = $1 AND coalesce(matched, 'null') <> $2`, work, sqldb.AsJSON(&matched))
	return err
}

// foundFor returns the ids that the work of a file has for the file's name. Those of other works with that name do
// not count: the details of this work would remove them again, and both steps would repeat without end.
func (j *workJoiner) foundFor(f *workFile) teleplay.ProviderIDs {
	if w := j.works[f.work]; w != nil {
		for _, m := range w.matched {
			if m.foundName == foundNameOf(f.name) {
				return m.IDs
			}
		}
	}
	return teleplay.ProviderIDs{}
}

// addFoundNames adds the names with their found ids to a set.
func addFoundNames(names map[works.Name]bool, matched []foundIDs) {
	for _, m := range matched {
		names[works.Name{Kind: m.Kind, Key: m.Key, Year: m.Year, IDs: m.IDs}] = true
	}
}

// sortedFound keeps the first element for each name.
func sortedFound(all []foundIDs) []foundIDs {
	slices.SortStableFunc(all, func(a, b foundIDs) int {
		return cmp.Or(
			cmp.Compare(a.Key, b.Key), a.Year-b.Year,
			a.Own.TMDB-b.Own.TMDB, a.Own.TVDB-b.Own.TVDB, a.Own.TVmaze-b.Own.TVmaze, cmp.Compare(a.Own.IMDb, b.Own.IMDb))
	})
	return slices.CompactFunc(all, func(a, b foundIDs) bool { return a.foundName == b.foundName })
}

// workKey returns a value of work_keys. It is a hash, because the key of an album can be too long for an index.
// Equal hashes only make the catalog read more works.
func workKey(owner int32, kind teleplay.WorkKind, key string) string {
	h := fnv.New64a()
	fmt.Fprintf(h, "%d %s %s", owner, kind, key)
	return fmt.Sprintf("%x", h.Sum64())
}

// ProviderKey returns the value of work_keys for an owner's works whose names or details have the id of a provider.
func ProviderKey(owner int32, kind teleplay.WorkKind, provider string, id any) string {
	return workKey(owner, kind, fmt.Sprint(provider, ":", id))
}

// addWorkKeys adds the values of work_keys under which other names can find this name.
func addWorkKeys(keys map[string]bool, owner int32, n works.Name) {
	keys[workKey(owner, n.Kind, n.Key)] = true
	for provider, id := range map[string]any{"tmdb": n.IDs.TMDB, "tvdb": n.IDs.TVDB, "tvmaze": n.IDs.TVmaze, "imdb": n.IDs.IMDb} {
		if id != 0 && id != "" {
			keys[ProviderKey(owner, n.Kind, provider, id)] = true
		}
	}
}

// keysOf returns the keys of a work with these names.
func (j *workJoiner) keysOf(names map[works.Name]bool) []string {
	keys := map[string]bool{}
	for n := range names {
		if n.Kind != "" {
			addWorkKeys(keys, j.owner, n)
		}
	}
	return slices.Sorted(maps.Keys(keys))
}

// selectKeys returns the FROM clause for the rows k of work_keys whose keys are in the JSON list $1. Each
// element of this list is a list that begins with the key.
func (j *workJoiner) selectKeys() string {
	return ` FROM ` + j.t.DB.Dialect.JSONRows("$1") + ` CROSS JOIN work_keys k WHERE k.key = j.value ->> 0`
}

// read reads the changed files and works, then the works that have a key in common with them, and so on.
func (j *workJoiner) read() error {
	delete(j.changedWorks, 0)
	names, asked, known := map[works.Name]bool{}, map[string]bool{}, map[int32]bool{}
	if err := j.readFiles("id", slices.Sorted(maps.Keys(j.changedFiles)), names); err != nil {
		return err
	}
	ids := slices.Sorted(maps.Keys(j.changedWorks))
	for _, f := range j.files {
		ids = append(ids, f.work)
	}
	for first := true; first || len(ids) > 0; first = false {
		for _, id := range ids {
			known[id] = true
		}
		if err := j.readWorks(ids, names); err != nil {
			return err
		}
		keys := [][]string{}
		for _, key := range j.keysOf(names) {
			if !asked[key] {
				keys, asked[key] = append(keys, []string{key}), true
			}
		}
		text, err := json.Marshal(keys)
		if err != nil {
			return err
		}
		if ids, err = List(j.t, ScanID, `SELECT DISTINCT k.work_id`+j.selectKeys(), string(text)); err != nil {
			return err
		}
		ids = slices.DeleteFunc(ids, func(id int32) bool { return known[id] })
	}
	return nil
}

// readFiles reads the files whose column has one of these values, and adds their names to the set names.
func (j *workJoiner) readFiles(column string, values []int32, names map[works.Name]bool) error {
	parsed := map[string]works.Name{"": {}}
	_, err := List(j.t, func(s Scanner) (_ struct{}, err error) {
		var f workFile
		var text string
		if err = s.Scan(&f.id, (*sqldb.NullID)(&f.work), (*sqldb.NullText)(&text), &f.role, &f.trashed, (*sqldb.Time)(&f.added),
			(*sqldb.NullID)(&f.folder), (*sqldb.NullID)(&f.of), &f.label, &f.member, &f.hasNFOIDs, sqldb.AsJSON(&f.nfo), sqldb.AsJSON(&f.chosen)); err != nil {
			return
		}
		var known bool
		if f.name, known = parsed[text]; !known {
			err = json.Unmarshal([]byte(text), &f.name)
			parsed[text], names[f.name] = f.name, true
		}
		f.describesWork = f.role == teleplay.RoleNFO && f.label == "" && (f.of == 0 || f.name.Kind == teleplay.WorkFilm)
		f.next, j.files[f.id] = f.work, &f
		return
	}, `SELECT id, work_id, work_name, role, deleted_at IS NOT NULL, `+DateAdded+`, folder_id,
		CASE WHEN `+IsCompanionRole+` THEN companion_of END, label,
		coalesce(nullif(source_chat, (SELECT telegram_id FROM users WHERE id = $1)), 0), nfo_ids IS NOT NULL, nfo_ids, correction FROM files
		WHERE user_id + 0 = $1 AND `+j.t.DB.Dialect.InList(column, "$2"), j.owner, sqldb.JSONList(values...))
	return err
}

// readWorks reads works with their keys and files, and adds their names to the set names.
func (j *workJoiner) readWorks(ids []int32, names map[works.Name]bool) error {
	in := j.t.DB.Dialect.InList
	read, err := List(j.t, func(s Scanner) (int32, error) {
		w := &StoredWork{}
		n := &w.Name
		err := s.Scan(&w.ID, &n.Kind, &n.Key, &n.Title, &n.Year, &n.Artist, sqldb.AsJSON(&n.IDs),
			&n.Release, (*sqldb.Time)(&w.added), sqldb.AsJSON(&w.matched))
		j.works[w.ID], w.next.Name, names[*n] = w, *n, true
		addFoundNames(names, w.matched)
		return w.ID, err
	}, `SELECT id, kind, name_key, name, name_year, artist, name_ids, is_release, added_at, matched FROM works
		WHERE user_id + 0 = $1 AND `+in("id", "$2"), j.owner, sqldb.JSONList(ids...))
	if err != nil || len(read) == 0 {
		return err
	}
	if _, err := List(j.t, func(s Scanner) (id int32, err error) {
		var key string
		if err = s.Scan(&id, &key); err == nil {
			j.works[id].keys = append(j.works[id].keys, key)
		}
		return id, err
	}, `SELECT work_id, key FROM work_keys WHERE `+in("work_id", "$1")+` ORDER BY key`, sqldb.JSONList(read...)); err != nil {
		return err
	}
	return j.readFiles("work_id", read, names)
}

// InsertWork adds a work, to which the files in moved are about to move. Package keeps then passes their keeps on to it.
func (t *Tx) InsertWork(owner int32, w *StoredWork, moved []int32) error {
	n := w.Name
	w.isNew, w.added = true, cmp.Or(w.added, t.Now)
	_, err := t.Exec(`INSERT INTO works (id, user_id, kind, name_key, name, name_year,
		name_ids, is_release, artist, artist_sort, title, title_sort, year, added_at)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $5, $11, $6, $12)`,
		w.ID, owner, n.Kind, n.Key, n.Title, n.Year, sqldb.AsJSON(&n.IDs),
		n.Release, n.Artist, TextSortKey(n.Artist), TextSortKey(n.Title), sqldb.Time(w.added))
	if err != nil || len(moved) == 0 {
		return err
	}
	_, err = t.Exec(`INSERT INTO keep_parts (keep_id, work_id) SELECT DISTINCT keep_id, CAST($1 AS INTEGER) FROM keep_episodes
		WHERE `+t.DB.Dialect.InList("file_id", "$2"), w.ID, sqldb.JSONList(moved...))
	return err
}

// TextSortKey is SortKey for a text that may be empty. The key is never empty, which a driver would store as NULL.
func TextSortKey(text string) []byte { return append(SortKey(text), 0) }

// write stores what has changed. It deletes the works that have no file any more, not even in the trash.
func (j *workJoiner) write(successors map[int32]*nameGroup) error {
	var moved [][]any
	var joined []int32
	names, lostFiles := map[int32]map[works.Name]bool{}, map[int32]bool{}
	for _, id := range slices.Sorted(maps.Keys(j.files)) {
		f := j.files[id]
		if f.next != f.work {
			moved, joined, lostFiles[f.work] = append(moved, []any{f.id, f.next}), append(joined, f.id), true
			j.changedFiles[f.id], j.changedWorks[f.work], j.changedWorks[f.next] = true, true, true
		}
		if w := j.works[f.next]; w != nil {
			w.next.addFile(f)
			if names[w.ID] == nil {
				names[w.ID] = map[works.Name]bool{w.next.Name: true}
			}
			names[w.ID][f.name], names[w.ID][works.Name{Kind: f.chosen.Was.Kind, Key: "was " + f.chosen.Was.Key}] = true, true // see followCorrected
			if ids := j.foundFor(f); ids != (teleplay.ProviderIDs{}) {
				w.next.matched = append(w.next.matched, foundIDs{foundNameOf(f.name), ids})
			}
		}
	}
	if err := j.t.UpdateGroupedFiles(j.owner, moved, `work_id = CAST(j.value ->> 1 AS INTEGER)`, ""); err != nil {
		return err
	}
	if err := j.t.AgesOf(j.owner).Bring(joined); err != nil {
		return err
	}
	var empty, changed []int32
	for _, id := range slices.Sorted(maps.Keys(j.works)) {
		w := j.works[id]
		var err error
		if names[id] != nil {
			err = j.writeWork(w, names[id])
		} else {
			empty = append(empty, id)
		}
		// A merged work stays while it has files in the trash. It passes its choices on only when files leave it.
		if err == nil && successors[id] != nil && (names[id] == nil || lostFiles[id]) {
			err = j.t.KeepChoices(id, successors[id].work)
		}
		if err != nil {
			return err
		}
		if !w.isNew && (j.changedWorks[id] || w.next.Name != w.Name) {
			changed = append(changed, id)
		}
		j.t.ResetTimeout()
	}
	if err := j.t.UpdateRows(j.owner, changed, `UPDATE works SET details_due = details_due + 1, regroup_due = false`); err != nil {
		return err
	}
	if err := j.t.AgesOf(j.owner).recall(j.named, slices.Sorted(maps.Keys(j.changedFiles))); err != nil {
		return err
	}
	if err := j.t.AgesOf(j.owner).remember(empty, nil); err != nil {
		return err
	}
	if err := j.t.Entries().KeepNames(empty); err != nil {
		return err
	}
	if err := j.t.Plays().KeepNames(empty); err != nil {
		return err
	}
	if err := j.t.keepNamesForFilmChoices(empty); err != nil {
		return err
	}
	return j.t.UpdateRows(j.owner, empty, `DELETE FROM works`)
}

// writeWork updates the row and the keys of a work whose files have these names.
func (j *workJoiner) writeWork(w *StoredWork, names map[works.Name]bool) error {
	next, n := &w.next, w.next.Name
	next.matched, next.added = sortedFound(next.matched), cmp.Or(next.added, w.added)
	if n.Key != w.Name.Key || (w.Name.Year != 0 && n.Year != w.Name.Year) { // a later version will have the former name
		if err := j.t.AgesOf(j.owner).remember([]int32{w.ID}, nil); err != nil {
			return err
		}
	}
	if n != w.Name || !next.added.Equal(w.added) || !slices.Equal(next.matched, w.matched) {
		// The details were for the old name. Until there are new ones, the work shows the new name.
		if _, err := j.t.Exec(`UPDATE works SET name_key = $2, name = $3, name_year = $4,
			name_ids = $5, is_release = $6, artist = $7, artist_sort = $8, added_at = $9, matched = $10,
			has_details = has_details AND name_key = $2 AND name_year = $4 WHERE id = $1`,
			w.ID, n.Key, n.Title, n.Year, sqldb.AsJSON(&n.IDs), n.Release,
			n.Artist, TextSortKey(n.Artist), sqldb.Time(next.added), sqldb.AsJSON(&next.matched)); err != nil {
			return err
		}
	}
	if n != w.Name {
		const update = `UPDATE works SET title = name, title_sort = $2, year = name_year WHERE id = $1 AND NOT has_details`
		if _, err := j.t.Exec(update, w.ID, TextSortKey(n.Title)); err != nil {
			return err
		}
	}
	addFoundNames(names, next.matched)
	keys := j.keysOf(names)
	if n != w.Name || !slices.Equal(keys, w.keys) {
		j.named = append(j.named, w.ID)
	}
	if slices.Equal(keys, w.keys) {
		return nil
	}
	if len(w.keys) > 0 {
		if _, err := j.t.Exec(`DELETE FROM work_keys WHERE work_id = $1`, w.ID); err != nil {
			return err
		}
	}
	for _, key := range keys {
		if _, err := j.t.Exec(`INSERT INTO work_keys (key, work_id) VALUES ($1, $2)`, key, w.ID); err != nil {
			return err
		}
	}
	return nil
}
