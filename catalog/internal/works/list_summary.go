package works

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/works"
)

// filesOf does what PlayableFiles does, for all files of some works.
func (r workReader) filesOf(ids ...int32) (map[int32][]store.Playable, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	d := r.t.DB.Dialect
	return r.t.PlayableFiles(r.view, store.Selection{
		Where: `WHERE f.deleted_at IS NULL AND ` + d.InList("f.work_id", "$2"),
		Args:  []any{r.view.User, sqldb.JSONList(ids...)},
		Index: d.IndexedBy("files_work"),
	})
}

func workIDs(rows []works.Work) (ids []int32) {
	for _, w := range rows {
		ids = append(ids, w.ID)
	}
	return ids
}

// summarize returns those of the works that the user sees, with the fields that come from their files.
func (r workReader) summarize(rows []works.Work) (seen []works.Work, err error) {
	files, err := r.filesOf(workIDs(rows)...)
	for _, w := range rows {
		if len(files[w.ID]) > 0 {
			summarizeFiles(&w, files[w.ID])
			seen = append(seen, w)
		}
	}
	return seen, err
}

// summarizeFiles sets the fields of a work that come from its files. Of Play, it sets only the id.
func summarizeFiles(w *works.Work, files []store.Playable) {
	if i := slices.IndexFunc(files, func(f store.Playable) bool { return f.HasThumb }); i >= 0 {
		w.Cover = files[i].ID
	}
	if w.Kind == teleplay.WorkAlbum {
		w.Songs, w.Play.ID = len(files), files[0].ID
		for _, f := range files {
			w.Duration += f.Duration
		}
		return
	}
	last := lastPlayed(files)
	all := stepsFor(last, files)
	next, unfinished := all.resume(last)
	w.Play.ID, w.Watched = next.ID, !unfinished
	if last.Role == teleplay.RoleSpecial && !last.Completed && !last.Watched.IsZero() {
		w.Play.ID = last.ID
	}
	if w.Kind == teleplay.WorkFilm {
		for _, s := range all {
			w.Duration += s.choose(next).Duration
		}
		w.Watched = w.Watched || slices.ContainsFunc(files, func(f store.Playable) bool { return f.Role == teleplay.RoleVersion && f.Completed })
		return
	}
	finished, seasons := map[[2]int64]bool{}, map[int]bool{}
	for _, s := range all {
		episode := [2]int64{-1, s[0].Order}
		if s[0].Part > 0 { // the parts of an episode have different orders
			episode = [2]int64{int64(s[0].Season), int64(s[0].Episode)}
		}
		earlier, known := finished[episode]
		finished[episode], seasons[max(s[0].Season, 1)] = s.completed() && (earlier || !known), true
	}
	w.Duration, w.Episodes, w.Seasons = next.Duration, len(finished), len(seasons)
	for _, done := range finished {
		if done {
			w.WatchedEpisodes++
		}
	}
}

// lastPlayed returns the file that the user has played last, or else the first one.
func lastPlayed(files []store.Playable) store.Playable {
	last := files[0]
	for _, f := range files {
		if !f.Watched.IsZero() && !f.Watched.Before(last.Watched) {
			last = f
		}
	}
	return last
}

// step has the versions of a film, of an episode, or of one part of either. People watch one of them.
type step []store.Playable

// steps play one after the other.
type steps []step

// stepsFor returns the steps of a work for a user who plays one of its files. A film is played either
// whole or in parts. Specials count only in a series that has nothing else.
func stepsFor(playing store.Playable, files []store.Playable) steps {
	role := playing.Role
	if role == teleplay.RoleSpecial && slices.ContainsFunc(files, func(f store.Playable) bool { return f.Role == teleplay.RoleEpisode }) {
		role = teleplay.RoleEpisode
	}
	return stepsOf(role, files)
}

// stepsOf returns the steps that the files with one role form.
func stepsOf(role teleplay.Role, files []store.Playable) (all steps) {
	for _, f := range files {
		switch n := len(all) - 1; {
		case f.Role != role:
		case n >= 0 && role != teleplay.RoleSong && all[n][0].Order == f.Order && all[n][0].Part == f.Part:
			all[n] = append(all[n], f)
		default:
			all = append(all, step{f})
		}
	}
	return all
}

// index returns the position of the step with a file, or -1.
func (all steps) index(id int32) int {
	return slices.IndexFunc(all, func(s step) bool { return slices.ContainsFunc(s, func(f store.Playable) bool { return f.ID == id }) })
}

// resume returns a file of the first unfinished step from the one that was played last, or else from the
// start. If all steps are finished, it returns a file of the first one, and false.
func (all steps) resume(last store.Playable) (next store.Playable, unfinished bool) {
	at := max(0, all.index(last.ID))
	for _, s := range slices.Concat(all[at:], all[:at]) {
		if !s.completed() {
			return s.choose(last), true
		}
	}
	return all[0].choose(last), false
}

func (s step) completed() bool {
	return slices.ContainsFunc(s, func(f store.Playable) bool { return f.Completed })
}

// choose returns the version that the user has played last, or else the one whose size is closest to
// that of the previous file.
func (s step) choose(previous store.Playable) store.Playable {
	if last := lastPlayed(s); !last.Watched.IsZero() {
		return last
	}
	distance := func(f store.Playable) int64 { return max(f.Size-previous.Size, previous.Size-f.Size) }
	return slices.MinFunc(s, func(a, b store.Playable) int { return cmp.Compare(distance(a), distance(b)) })
}

// complete adds the files to play, the genres and the pictures to summarized works.
func (r workReader) complete(rows []works.Work) ([]works.Work, error) {
	all, byID := make([]works.Work, len(rows)), map[int32]*works.Work{}
	var play []int32
	for i, w := range rows {
		all[i], byID[w.ID], play = w, &all[i], append(play, w.Play.ID)
	}
	files, err := r.view.FilesByID(r.t, play)
	if err != nil {
		return nil, err
	}
	for i := range all {
		all[i].Play = files[all[i].Play.ID]
	}
	private, err := r.view.PrivateDetails(r.t, workIDs(rows)...)
	if err != nil {
		return nil, err
	}
	listed := r.t.DB.Dialect.InList("work_id", "$1")
	_, err = store.List(r.t, func(s store.Scanner) (id int32, err error) {
		var name, value string
		var position int
		switch err = s.Scan(&id, &name, &value, &position); {
		case err != nil, private[id]:
		case name == "poster":
			byID[id].Poster = value
		case name == "backdrop":
			byID[id].Backdrop = value
		default:
			byID[id].Genres = append(byID[id].Genres, value)
		}
		return id, err
	}, `SELECT work_id, 'genre', genre, position FROM work_genres WHERE `+listed+`
		UNION ALL SELECT work_id, name, etag, 0 FROM work_pictures WHERE `+listed+` AND name IN ('poster', 'backdrop') ORDER BY 4`,
		sqldb.JSONList(workIDs(rows)...))
	return all, err
}
