package workstore

import (
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// Seen returns those of the works that a user sees.
func Seen(t *store.Tx, v *store.View, ids []int32) ([]works.Work, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	r := workReader{t: t, view: v}
	rows, err := store.List(t, scanListedWork, `SELECT `+workColumns+` FROM works w WHERE `+t.DB.Dialect.InList("w.id", "$1"), sqldb.JSONList(ids...))
	if err != nil {
		return nil, err
	}
	if rows, err = r.summarize(rows); err != nil {
		return nil, err
	}
	return r.complete(rows)
}

// addListMarks sets Favorite and WatchLater.
func (r workReader) addListMarks(byID map[int32]*works.Work) error {
	d := r.t.DB.Dialect
	_, err := store.List(r.t, func(s store.Scanner) (work int32, err error) {
		var list int32
		err = s.Scan(&work, &list)
		if w := byID[work]; w != nil {
			w.Favorite, w.WatchLater = w.Favorite || list == lists.Favorites, w.WatchLater || list == lists.WatchLater
		}
		return work, err
	}, `SELECT f.work_id, 2 FROM files f `+d.IndexedBy("files_work_roles")+`WHERE `+d.InList("f.work_id", "$2")+` AND f.deleted_at IS NULL
		AND `+store.IsPlayable+` AND f.`+store.IsFilmRole+` AND `+store.IsFavorite+`
		UNION ALL SELECT work_id, list_id FROM list_entries WHERE user_id + 0 = $1 AND list_id <= 2 AND `+d.InList("work_id", "$2"),
		r.view.User, sqldb.JSONList(slices.Sorted(maps.Keys(byID))...))
	return err
}

// Run has files that make sense only in their order: a song, an audiobook, or the parts of a film or an episode.
type Run []int32

// RunOptions say what the runs are for.
type RunOptions struct {
	Resume     bool // leave out what is before the user's place in a work
	ForKeeping bool // an outage of Telegram does not change the version
}

// Runs returns what plays for each of the works, in the version that Play starts.
func Runs(t *store.Tx, v *store.View, ids []int32, o RunOptions) (map[int32][]Run, error) {
	byWork, err := workReader{t: t, view: v, forKeeping: o.ForKeeping}.filesOf(ids...)
	if err != nil {
		return nil, err
	}
	latest, err := t.Plays().Latest(v.User, ids...)
	all := map[int32][]Run{}
	for id, files := range byWork {
		play := files[0]
		if play.Role != teleplay.RoleSong || play.Book {
			play = offerOf(files, latest[id]).play
		}
		rest := stepsFor(play.Role, files)
		if o.Resume {
			rest = rest[max(0, rest.index(play.ID)):]
		}
		var runs []Run
		for _, s := range rest {
			f := play
			if !slices.Contains(store.PlayableIDs(s), f.ID) {
				f = s.choose(play)
			}
			if continues := f.Book || (f.Role != teleplay.RoleSong && f.Part > 1); !continues || runs == nil {
				runs = append(runs, nil)
			}
			runs[len(runs)-1] = append(runs[len(runs)-1], f.ID)
		}
		all[id] = runs
	}
	return all, err
}

// FirstVersions returns for each of the works the first file of the film, or of each episode or song that plays.
func FirstVersions(t *store.Tx, v *store.View, ids []int32) (map[int32][]store.Playable, error) {
	byWork, err := workReader{t: t, view: v}.filesOf(ids...)
	all := map[int32][]store.Playable{}
	for id, files := range byWork {
		first := allSteps(files)[0][0]
		if first.Role == teleplay.RoleVersion || first.Role == teleplay.RolePart {
			all[id] = []store.Playable{first}
			continue
		}
		for _, s := range stepsFor(first.Role, files) {
			all[id] = append(all[id], s[0])
		}
	}
	return all, err
}

// Collection returns the name of a collection and those of its works that a user sees, the oldest first.
func Collection(t *store.Tx, v *store.View, id int32) (name string, ids []int32, err error) {
	list, order, err := workReader{t: t, view: v}.related(works.Query{Collection: id}, workCursor{Ranked: true})
	if err != nil || len(list) == 0 {
		return "", nil, err
	}
	slices.SortFunc(list, order.compare)
	ids = slicesx.Map(list, func(w *indexedWork) int32 { return w.id })
	err = t.Row(`SELECT collection FROM work_details WHERE work_id = $1`, ids[0]).Scan(&name)
	return name, ids, err
}
