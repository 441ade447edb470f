package catalog

import (
	"cmp"
	"slices"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// playable has what the summary of a work needs to know about one of its playable files.
type playable struct {
	fileRef
	work                  int32
	role                  teleplay.Role
	order                 int64 // see works.Place; 0 for the files of a film
	season, episode, part int
	size                  int64
	duration              float64

	hasThumb, completed bool
	watched             time.Time // when the user last watched the file; zero = never
}

// playableFiles returns those playable files of a selection that the user sees, by their works and in
// their order there. A work without an entry is not visible.
func (r workReader) playableFiles(s selection) (map[int32][]playable, error) {
	files, err := list(r.t, func(s scanner) (f playable, err error) {
		err = s.Scan(&f.id, &f.owner, (*nullID)(&f.folder), &f.forChild, &f.work, &f.role, &f.order, &f.season,
			&f.episode, &f.part, &f.size, &f.duration, &f.hasThumb, &f.completed, (*dbTime)(&f.watched))
		return f, err
	}, `SELECT f.id, f.user_id, f.folder_id, `+r.view.forChild()+`, f.work_id, f.role,
		CASE WHEN f.role IN ('version', 'part') THEN 0 ELSE f.work_order END AS place,
		f.season, f.episode_number, f.part, f.file_size, f.duration,
		EXISTS (SELECT 1 FROM thumbs t WHERE t.file_id = f.id AND t.kind = 'thumbnail' AND t.etag IS NOT NULL), coalesce(p.completed, false), p.updated_at
		FROM files f `+s.index+joinProgress+s.where+` AND `+isPlayable+` ORDER BY place, f.part, f.work_order, f.name_sort, f.id`, s.args...)
	byWork := map[int32][]playable{}
	for _, f := range files {
		if r.view.seesFile(f.fileRef) {
			byWork[f.work] = append(byWork[f.work], f)
		}
	}
	return byWork, err
}

// filesOf does what playableFiles does, for all files of some works.
func (r workReader) filesOf(ids ...int32) (map[int32][]playable, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	d := r.t.db.dialect
	return r.playableFiles(selection{
		where: `WHERE f.deleted_at IS NULL AND ` + d.inList("f.work_id", "$2"),
		args:  []any{r.view.user, jsonList(ids...)},
		index: d.indexedBy("files_work"),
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
func summarizeFiles(w *works.Work, files []playable) {
	if i := slices.IndexFunc(files, func(f playable) bool { return f.hasThumb }); i >= 0 {
		w.Cover = files[i].id
	}
	if w.Kind == teleplay.WorkAlbum {
		w.Songs, w.Play.ID = len(files), files[0].id
		for _, f := range files {
			w.Duration += f.duration
		}
		return
	}
	last := lastPlayed(files)
	all := stepsFor(last, files)
	next, unfinished := all.resume(last)
	w.Play.ID, w.Watched = next.id, !unfinished
	if last.role == teleplay.RoleSpecial && !last.completed && !last.watched.IsZero() {
		w.Play.ID = last.id
	}
	if w.Kind == teleplay.WorkFilm {
		for _, s := range all {
			w.Duration += s.choose(next).duration
		}
		w.Watched = w.Watched || slices.ContainsFunc(files, func(f playable) bool { return f.role == teleplay.RoleVersion && f.completed })
		return
	}
	finished, seasons := map[[2]int64]bool{}, map[int]bool{}
	for _, s := range all {
		episode := [2]int64{-1, s[0].order}
		if s[0].part > 0 { // the parts of an episode have different orders
			episode = [2]int64{int64(s[0].season), int64(s[0].episode)}
		}
		earlier, known := finished[episode]
		finished[episode], seasons[max(s[0].season, 1)] = s.completed() && (earlier || !known), true
	}
	w.Duration, w.Episodes, w.Seasons = next.duration, len(finished), len(seasons)
	for _, done := range finished {
		if done {
			w.WatchedEpisodes++
		}
	}
}

// lastPlayed returns the file that the user has played last, or else the first one.
func lastPlayed(files []playable) playable {
	last := files[0]
	for _, f := range files {
		if !f.watched.IsZero() && !f.watched.Before(last.watched) {
			last = f
		}
	}
	return last
}

// step has the versions of a film, of an episode, or of one part of either. People watch one of them.
type step []playable

// steps play one after the other.
type steps []step

// stepsFor returns the steps of a work for a user who plays one of its files. A film is played either
// whole or in parts. Specials count only in a series that has nothing else.
func stepsFor(playing playable, files []playable) steps {
	role := playing.role
	if role == teleplay.RoleSpecial && slices.ContainsFunc(files, func(f playable) bool { return f.role == teleplay.RoleEpisode }) {
		role = teleplay.RoleEpisode
	}
	return stepsOf(role, files)
}

// stepsOf returns the steps that the files with one role form.
func stepsOf(role teleplay.Role, files []playable) (all steps) {
	for _, f := range files {
		switch n := len(all) - 1; {
		case f.role != role:
		case n >= 0 && role != teleplay.RoleSong && all[n][0].order == f.order && all[n][0].part == f.part:
			all[n] = append(all[n], f)
		default:
			all = append(all, step{f})
		}
	}
	return all
}

// index returns the position of the step with a file, or -1.
func (all steps) index(id int32) int {
	return slices.IndexFunc(all, func(s step) bool { return slices.ContainsFunc(s, func(f playable) bool { return f.id == id }) })
}

// resume returns a file of the first unfinished step from the one that was played last, or else from the
// start. If all steps are finished, it returns a file of the first one, and false.
func (all steps) resume(last playable) (next playable, unfinished bool) {
	at := max(0, all.index(last.id))
	for _, s := range slices.Concat(all[at:], all[:at]) {
		if !s.completed() {
			return s.choose(last), true
		}
	}
	return all[0].choose(last), false
}

func (s step) completed() bool {
	return slices.ContainsFunc(s, func(f playable) bool { return f.completed })
}

// choose returns the version that the user has played last, or else the one whose size is closest to
// that of the previous file.
func (s step) choose(previous playable) playable {
	if last := lastPlayed(s); !last.watched.IsZero() {
		return last
	}
	distance := func(f playable) int64 { return max(f.size-previous.size, previous.size-f.size) }
	return slices.MinFunc(s, func(a, b playable) int { return cmp.Compare(distance(a), distance(b)) })
}

// complete adds the files to play, the genres and the pictures to summarized works.
func (r workReader) complete(rows []works.Work) ([]works.Work, error) {
	all, byID := make([]works.Work, len(rows)), map[int32]*works.Work{}
	var play []int32
	for i, w := range rows {
		all[i], byID[w.ID], play = w, &all[i], append(play, w.Play.ID)
	}
	files, err := r.view.filesByID(r.t, play)
	if err != nil {
		return nil, err
	}
	for i := range all {
		all[i].Play = files[all[i].Play.ID]
	}
	private, err := r.view.privateDetails(r.t, workIDs(rows)...)
	if err != nil {
		return nil, err
	}
	listed := r.t.db.dialect.inList("work_id", "$1")
	_, err = list(r.t, func(s scanner) (id int32, err error) {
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
		UNION ALL SELECT work_id, name, etag, 0 FROM work_pictures WHERE `+listed+` AND name IN ('poster', 'backdrop') ORDER BY 4`, jsonList(workIDs(rows)...))
	return all, err
}
