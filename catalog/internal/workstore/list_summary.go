package workstore

import (
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/browse"
	"github.com/teleplay/teleplay/catalog/internal/progress"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// filesOf does what PlayableFiles does, for all files of some works. It puts the best versions first.
func (r workReader) filesOf(ids ...int32) (map[int32][]store.Playable, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	d := r.t.DB.Dialect
	files, err := r.t.PlayableFiles(r.view, store.Selection{
		Where: `WHERE f.deleted_at IS NULL AND ` + d.InList("f.work_id", "$2"),
		Args:  []any{r.view.User, sqldb.JSONList(ids...)},
		Index: d.IndexedBy("files_work"),
	})
	if err != nil {
		return nil, err
	}
	return files, r.sortVersions(files)
}

func workIDs(rows []works.Work) (ids []int32) {
	for _, w := range rows {
		ids = append(ids, w.ID)
	}
	return ids
}

// summarize returns those of the works that the user sees, with the fields that come from their files.
func (r workReader) summarize(rows []works.Work) ([]works.Work, error) {
	files, err := r.filesOf(workIDs(rows)...)
	if err != nil {
		return nil, err
	}
	return r.summarizeFrom(files, rows...)
}

// summariesByID does what summarize does, for any number of works.
func (r workReader) summariesByID(rows []works.Work) (map[int32]works.Work, error) {
	all := map[int32]works.Work{}
	for some := range slices.Chunk(rows, browse.MaxPageSize) {
		summarized, err := r.summarize(some)
		if err != nil {
			return nil, err
		}
		for _, w := range summarized {
			all[w.ID] = w
		}
		r.t.ResetTimeout()
	}
	return all, nil
}

// summarizeFrom does what summarize does, from only these files.
func (r workReader) summarizeFrom(files map[int32][]store.Playable, rows ...works.Work) (seen []works.Work, err error) {
	latest, err := r.t.Plays().Latest(r.view.User, workIDs(rows)...)
	if err != nil {
		return nil, err
	}
	for _, w := range rows {
		if len(files[w.ID]) > 0 {
			summarizeFiles(&w, files[w.ID], latest[w.ID])
			seen = append(seen, w)
		}
	}
	return seen, r.hidePrivateNames(seen)
}

// summarizeFiles sets the fields of a work that come from its files. Of Play, it sets only the id.
func summarizeFiles(w *works.Work, files []store.Playable, last progress.Play) {
	if i := slices.IndexFunc(files, func(f store.Playable) bool { return f.HasThumb }); i >= 0 {
		w.Cover = files[i].ID
	}
	if w.Kind == teleplay.WorkAlbum {
		w.Songs, w.Play.ID = len(files), files[0].ID
		for _, f := range files {
			w.Duration += f.Duration
		}
		if files[0].Book {
			w.Play.ID, w.Watched = offerOf(files, last).play.ID, files[len(files)-1].Completed
		}
		return
	}
	o := offerOf(files, last)
	next, all := o.play, stepsFor(o.play.Role, files)
	w.Play.ID, w.Watched, w.OnHome = next.ID, all.firstUnfinished(0) < 0, o.row != noRow
	if w.Kind == teleplay.WorkFilm {
		for _, s := range all {
			w.Duration += s.choose(next).Duration
		}
		w.Watched = w.Watched || slices.ContainsFunc(files, func(f store.Playable) bool { return f.Role == teleplay.RoleVersion && f.Completed && !isClip(f) })
		return
	}
	finished, seasons := map[[2]int64]bool{}, map[int]bool{}
	for _, s := range all {
		if s[0].Role != files[0].Role { // a special between episodes
			continue
		}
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

// complete adds the files to play, the genres, the audience ratings and the pictures to summarized works.
func (r workReader) complete(rows []works.Work) ([]works.Work, error) {
	private, err := r.view.PrivateDetails(r.t, r.idsOfOthers(rows)...)
	if err != nil {
		return nil, err
	}
	all := append([]works.Work{}, rows...)
	if err := r.addPlay(all); err != nil {
		return nil, err
	}
	return all, r.addDetails(all, private)
}

func (r workReader) addPlay(rows []works.Work) error {
	play := slicesx.Map(rows, func(w works.Work) int32 { return w.Play.ID })
	files, err := r.view.FilesByID(r.t, play)
	for i := range rows {
		rows[i].Play = files[rows[i].Play.ID]
	}
	return err
}

// addDetails does the rest of complete. private is the result of View.PrivateDetails.
func (r workReader) addDetails(rows []works.Work, private map[int32]bool) error {
	byID := map[int32]*works.Work{}
	for i, w := range rows {
		byID[w.ID] = &rows[i]
		if w.Kind == teleplay.WorkSeries {
			rows[i].SeriesKey = store.WorkSeriesKey(w.ID)
		}
	}
	err := r.addListMarks(byID)
	if err != nil {
		return err
	}
	listed := r.t.DB.Dialect.InList("work_id", "$1")
	_, err = store.List(r.t, func(s store.Scanner) (id int32, err error) {
		var name, value string
		var number float64
		switch err = s.Scan(&id, &name, &value, &number); {
		case err != nil, private[id]:
		case name == "poster":
			byID[id].Poster = value
		case name == "backdrop":
			byID[id].Backdrop = value
		case name == "logo":
			byID[id].Logo = value
		case name == "rating":
			byID[id].AudienceRating = number
		default:
			byID[id].Genres = append(byID[id].Genres, value)
		}
		return id, err
	}, `SELECT work_id, 'genre', genre, position FROM work_genres WHERE `+listed+`
		UNION ALL SELECT id, 'rating', '', audience_rating FROM works WHERE audience_rating > 0 AND `+r.t.DB.Dialect.InList("id", "$1")+`
		UNION ALL SELECT work_id, name, etag, 0 FROM work_pictures WHERE `+listed+` AND name IN ('poster', 'backdrop', 'logo') ORDER BY 4`,
		sqldb.JSONList(workIDs(rows)...))
	if err != nil {
		return err
	}
	return addAlbumGenres(r.t, byID, private)
}
