package keeps

import (
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/workstore"
)

// The keep of a file also covers the other parts of its film or episode. With Target.OneVersion it stands for the film that
// the file is a version of, also while this file is in the trash. It records the film's files as a series does its episodes.

// keptFilm is the film of a keep with Target.OneVersion.
type keptFilm struct {
	work  int32   // 0 = the keep is for no film
	files []int32 // all versions and parts that the person sees
}

// fileInWork says where the file of a keep belongs.
type fileInWork struct {
	work           int32
	isFilm, isPart bool
}

// keptFiles has what is needed to complete some keeps of files.
type keptFiles struct {
	places   map[int32]fileInWork    // of the keeps' own files
	seen     map[int32]teleplay.File // these files and those of their films, as far as the person sees them
	ofFilm   map[int32][]int32       // the seen files of each film
	recorded map[[2]int32]bool       // the pairs of a keep and a file in the table keep_episodes
}

func readKeptFiles(t *store.Tx, v *store.View, rows []keepRow) (k keptFiles, err error) {
	k = keptFiles{map[int32]fileInWork{}, map[int32]teleplay.File{}, map[int32][]int32{}, map[[2]int32]bool{}}
	var ids, ofFilms, filmKeeps []int32
	for _, row := range rows {
		if row.target.File == 0 {
			continue
		}
		ids = append(ids, row.target.File)
		if row.target.OneVersion {
			ofFilms, filmKeeps = append(ofFilms, row.target.File), append(filmKeeps, row.id)
		}
	}
	if len(ids) == 0 {
		return k, nil
	}
	d := t.DB.Dialect
	var live []int32
	_, err = store.List(t, func(s store.Scanner) (id int32, err error) {
		var f fileInWork
		var inTrash bool
		err = s.Scan(&id, (*sqldb.NullID)(&f.work), &f.isFilm, &f.isPart, &inTrash)
		k.places[id] = f
		if !inTrash {
			live = append(live, id)
		}
		return id, err
	}, `SELECT id, work_id, `+store.IsFilmRole+`, part > 0 AND role IN ('part', 'episode', 'special'), deleted_at IS NOT NULL FROM files
		WHERE `+d.InList("id", "$1")+` OR id IN (SELECT id FROM files`+d.IndexedBy("files_work_roles")+`WHERE deleted_at IS NULL AND `+store.IsFilmRole+`
			AND work_id IN (SELECT work_id FROM files WHERE `+d.InList("id", "$2")+`))`, sqldb.JSONList(ids...), sqldb.JSONList(ofFilms...))
	if err != nil {
		return k, err
	}
	if err := t.EachBareFile("f.id", live, func(f store.BareFile) { k.note(v, f.File) }); err != nil {
		return k, err
	}
	_, err = store.List(t, func(s store.Scanner) (pair [2]int32, err error) {
		err = s.Scan(&pair[0], &pair[1])
		k.recorded[pair] = true
		return pair, err
	}, `SELECT keep_id, file_id FROM keep_episodes WHERE `+d.InList("keep_id", "$1"), sqldb.JSONList(filmKeeps...))
	return k, err
}

func (k keptFiles) note(v *store.View, f teleplay.File) {
	if !v.Sees(f) {
		return
	}
	k.seen[f.ID] = f
	if place := k.places[f.ID]; place.isFilm {
		k.ofFilm[place.work] = store.Union(k.ofFilm[place.work], []int32{f.ID})
	}
}

// add completes the keep of a file if the person sees the file, or something of its film.
func (files keptFiles) add(t *store.Tx, v *store.View, k *activeKeep) (err error) {
	place := files.places[k.Target.File]
	if k.Target.OneVersion && place.isFilm {
		return files.addFilm(t, v, k, place.work)
	}
	f, seen := files.seen[k.Target.File]
	if !seen {
		return nil
	}
	k.Name, k.ids, k.places = f.Label(), []int32{f.ID}, []teleplay.File{f}
	if place.isPart {
		k.ids, err = workstore.PartsWith(t, v, place.work, f.ID)
	}
	return err
}

func (files keptFiles) addFilm(t *store.Tx, v *store.View, k *activeKeep, work int32) error {
	k.film = keptFilm{work, files.ofFilm[work]}
	chosen, err := k.filmToPlay(t, v)
	if err != nil || len(chosen) == 0 {
		return err
	}
	first := files.seen[chosen[0]]
	k.Name, k.Target.File, k.ids, k.places = first.Label(), first.ID, k.film.files, []teleplay.File{first}
	k.unrecorded = slices.DeleteFunc(slices.Clone(k.ids), func(id int32) bool { return files.recorded[[2]int32{k.ID, id}] })
	return nil
}

// filmToPlay returns the version of the keep's film that Play starts, or its parts.
func (k *activeKeep) filmToPlay(t *store.Tx, v *store.View) ([]int32, error) {
	if len(k.film.files) < 2 {
		return k.film.files, nil
	}
	v, err := k.watcherView(t, v)
	if err != nil {
		return nil, err
	}
	runs, err := workstore.Runs(t, v, []int32{k.film.work}, workstore.RunOptions{ForKeeping: true})
	return slices.DeleteFunc(slices.Concat(runs[k.film.work]...), func(id int32) bool { return !has(k.film.files, id) }), err
}

// otherVersionsOfFilm is otherVersions for a film. The others wait for the last chosen part, which is fetched last.
func (k *activeKeep) otherVersionsOfFilm(t *store.Tx, v *store.View) (map[int32]int32, error) {
	chosen, err := k.filmToPlay(t, v)
	chosenFor := map[int32]int32{}
	for _, id := range k.film.files {
		if len(chosen) > 0 && !slices.Contains(chosen, id) {
			chosenFor[id] = chosen[len(chosen)-1]
		}
	}
	return chosenFor, err
}
