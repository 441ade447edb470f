package keeps

import (
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/workstore"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// The keep of a file also covers the other parts of its film or episode. With Target.OneVersion it stands for the film that
// the file is a version of, also while this file is in the trash. Its row then goes over to the version that it keeps.
// These keeps record their files as a series does its episodes, because after a restore no file is grouped.

// keptFilm is the film of a keep with Target.OneVersion.
type keptFilm struct {
	work  int32           // 0 = the keep is for no film
	parts map[int32]int32 // the numbers of all versions and parts that the person sees; 0 = a whole version
	inRow int32           // the file in the keep's row
}

// fileInWork says where a file belongs.
type fileInWork struct {
	work, part int32
	role       teleplay.Role // "" = it is not grouped yet
}

func (f fileInWork) isFilm() bool {
	return f.role == teleplay.RoleVersion || f.role == teleplay.RolePart
}

func (f fileInWork) isPart() bool {
	return f.role == teleplay.RolePart || (f.part > 0 && store.IsEpisodeRole(f.role))
}

// keptFiles has what is needed to complete some keeps of files.
type keptFiles struct {
	places   map[int32]fileInWork      // of the keeps' own and recorded files, and of those of their films
	seen     map[int32]teleplay.File   // these files, as far as the person sees them
	ofFilm   map[int32]map[int32]int32 // keptFilm.parts of each film
	recorded map[int32]map[int32]bool  // the files of each keep in the table keep_episodes; false = it is left out
}

func readKeptFiles(t *store.Tx, v *store.View, rows []keepRow) (k keptFiles, err error) {
	k = keptFiles{map[int32]fileInWork{}, map[int32]teleplay.File{}, map[int32]map[int32]int32{}, map[int32]map[int32]bool{}}
	var ids, ofFilms []int32
	for _, row := range rows {
		if row.target.File != 0 {
			ids, k.recorded[row.id] = append(ids, row.target.File), map[int32]bool{}
		}
		if row.target.File != 0 && row.target.OneVersion {
			ofFilms = append(ofFilms, row.target.File)
		}
	}
	if len(ids) == 0 {
		return k, nil
	}
	d := t.DB.Dialect
	recorded, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		var keep int32
		var isKept bool
		if err = s.Scan(&keep, &id, &isKept); err == nil {
			k.recorded[keep][id] = isKept
		}
		return id, err
	}, `SELECT keep_id, file_id, NOT left_out FROM keep_episodes WHERE `+d.InList("keep_id", "$1"), sqldb.JSONList(slices.Sorted(maps.Keys(k.recorded))...))
	if err != nil {
		return k, err
	}
	versions, err := store.List(t, store.ScanID, `SELECT id FROM files`+d.IndexedBy("files_work_roles")+`WHERE deleted_at IS NULL AND `+store.IsFilmRole+`
		AND work_id IN (SELECT work_id FROM files WHERE `+d.InList("id", "$1")+`)`, sqldb.JSONList(ofFilms...))
	if err != nil {
		return k, err
	}
	return k, k.read(t, v, store.Union(ids, recorded, versions))
}

func (k keptFiles) read(t *store.Tx, v *store.View, ids []int32) error {
	inTrash := map[int32]bool{}
	_, err := store.List(t, func(s store.Scanner) (id int32, err error) {
		var f fileInWork
		var deleted bool
		err = s.Scan(&id, (*sqldb.NullID)(&f.work), &f.part, &f.role, &deleted)
		k.places[id], inTrash[id] = f, deleted
		return id, err
	}, `SELECT id, work_id, part, role, deleted_at IS NOT NULL FROM files WHERE `+t.DB.Dialect.InList("id", "$1"), sqldb.JSONList(ids...))
	if err != nil {
		return err
	}
	// It asks for all ids, so that another user's file needs the same queries as a missing one.
	return t.EachBareFile("f.id", ids, func(f store.BareFile) {
		if inTrash[f.ID] || !v.Sees(f.File) {
			return
		}
		k.seen[f.ID] = f.File
		if place := k.places[f.ID]; place.isFilm() {
			if k.ofFilm[place.work] == nil {
				k.ofFilm[place.work] = map[int32]int32{}
			}
			k.ofFilm[place.work][f.ID] = place.part
		}
	})
}

// add completes the keep of a file if the person sees the file. For a stored keep of a film, another version is enough.
func (files keptFiles) add(t *store.Tx, v *store.View, k *activeKeep) (err error) {
	place := files.places[k.Target.File]
	f, seen := files.seen[k.Target.File]
	switch {
	case k.Target.OneVersion && place.isFilm() && (seen || k.ID != 0):
		f, err = files.addFilm(t, v, k, place.work)
	case seen && place.isPart():
		err = k.addParts(t, v, place.work)
	case seen:
		k.ids = []int32{f.ID}
	}
	if err != nil || f.ID == 0 {
		return err
	}
	k.Name, k.Target.File, k.places = f.Label(), f.ID, []teleplay.File{f}
	recorded := files.recorded[k.ID]
	if k.film.work != 0 || place.isPart() {
		k.unrecorded = slices.DeleteFunc(slices.Clone(k.ids), func(id int32) bool { _, has := recorded[id]; return has })
	}
	for _, id := range slices.Sorted(maps.Keys(recorded)) {
		if _, seen := files.seen[id]; seen && recorded[id] && id != f.ID && files.places[id].role == "" {
			k.ids = append(k.ids, id)
		}
	}
	return nil
}

func (k *activeKeep) addParts(t *store.Tx, v *store.View, work int32) error {
	parts, err := workstore.PartsWith(t, v, work, k.Target.File)
	if err != nil {
		return err
	}
	others := slices.DeleteFunc(slices.Clone(parts), func(id int32) bool { return id == k.Target.File })
	k.versions.awaited, err = k.awaitedFor(t, v, others)
	k.ids = slices.Concat(k.versions.awaited, parts)
	return err
}

// addFilm returns the file that Play starts, or none if the person sees nothing of the film.
func (files keptFiles) addFilm(t *store.Tx, v *store.View, k *activeKeep, work int32) (teleplay.File, error) {
	k.film = keptFilm{work, files.ofFilm[work], k.Target.File}
	chosen, err := k.filmToPlay(t, v)
	if err != nil || len(chosen) == 0 {
		return teleplay.File{}, err
	}
	k.ids = slices.Sorted(maps.Keys(k.film.parts))
	return files.seen[chosen[0]], nil
}

// filmToPlay returns the version of the keep's film that Play starts, or its parts.
func (k *activeKeep) filmToPlay(t *store.Tx, v *store.View) ([]int32, error) {
	if len(k.film.parts) < 2 {
		return slices.Collect(maps.Keys(k.film.parts)), nil
	}
	v, err := k.watcherView(t, v)
	if err != nil {
		return nil, err
	}
	runs, err := workstore.Runs(t, v, []int32{k.film.work}, workstore.RunOptions{ForKeeping: true})
	return slices.Concat(runs[k.film.work]...), err
}

// otherVersionsOfFilm is otherVersions for a film. If the film changes between whole and parts, the old files wait for
// the last chosen one, which is fetched last.
func (k *activeKeep) otherVersionsOfFilm(t *store.Tx, v *store.View) (map[int32]int32, error) {
	chosen, err := k.filmToPlay(t, v)
	if len(chosen) == 0 {
		return nil, err
	}
	chosenFor := map[int32]int32{}
	for id, part := range k.film.parts {
		instead := chosen[len(chosen)-1]
		if i := slices.IndexFunc(chosen, func(c int32) bool { return k.film.parts[c] == part }); i >= 0 {
			instead = chosen[i]
		}
		if !slices.Contains(chosen, id) {
			chosenFor[id] = instead
		}
	}
	return chosenFor, err
}

// followFilm lets the stored keep of a film follow its files and wait for its name. Another keep stays with its target.
func (k *activeKeep) followFilm(t *store.Tx) error {
	if _, err := t.Exec(`DELETE FROM work_choices WHERE keep_id = $1`, k.ID); err != nil || k.film.work == 0 {
		return err
	}
	return t.NoteChoice(k.film.work, store.ChosenKeep, k.ID)
}

// hasLeftItsFile reports whether the keep of a film no longer keeps the file in its row.
func (k *activeKeep) hasLeftItsFile() bool {
	return k.film.work != 0 && !slices.Contains(k.ids, k.film.inRow)
}
