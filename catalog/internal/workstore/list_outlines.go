package workstore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// outlinesPerRead is so small that no transaction reaches its time limit, also for long series.
const outlinesPerRead = 250

// Outlines returns those of the works that the user sees, by their ids.
func (l Lists) Outlines(ctx context.Context, user int32, ids []int32) (map[int32]works.Outline, error) {
	all := map[int32]works.Outline{}
	for some := range slices.Chunk(ids, outlinesPerRead) {
		if err := l.read(ctx, "read outlines of works", user, func(r workReader) error {
			private, err := r.view.PrivateDetails(r.t, some...)
			if err != nil {
				return err
			}
			return r.addOutlines(all, some, private, true)
		}); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// Details returns what the user sees of some files and works.
func (l Lists) Details(ctx context.Context, user int32, files, workIDs []int32, fields items.Fields) (d items.Details, err error) {
	if len(files)+len(workIDs) == 0 {
		return d, nil
	}
	err = l.read(ctx, fmt.Sprintf("read details of %d items", len(files)+len(workIDs)), user, func(r workReader) error {
		ids, err := r.idsOfFiles("work_id", "id", files)
		if err != nil {
			return err
		}
		ids = slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(append(ids, workIDs...)))), func(id int32) bool { return id == 0 })
		private, err := r.view.PrivateDetails(r.t, ids...)
		if err != nil {
			return err
		}
		d.Outlines = map[int32]works.Outline{}
		for some := range slices.Chunk(ids, outlinesPerRead) {
			if err := r.addOutlines(d.Outlines, some, private, false); err != nil {
				return err
			}
			r.t.ResetTimeout()
		}
		all, isWanted := slices.Clone(files), func(id int32) bool { return slices.Contains(files, id) }
		for _, w := range d.Outlines {
			for i, s := range w.Steps {
				if (w.Kind == teleplay.WorkFilm && i == 0) || (len(s.Files) > 1 && slices.ContainsFunc(s.Files, isWanted)) {
					all = append(all, s.Files...)
				}
			}
		}
		if d.Files, err = r.filesWithPlots(all, private); err != nil {
			return err
		}
		return r.addFields(&d, fields, private)
	})
	return d, err
}

func (r workReader) addOutlines(all map[int32]works.Outline, ids []int32, private map[int32]bool, withPlay bool) error {
	files, err := r.filesOf(ids...)
	if err != nil {
		return err
	}
	details, err := r.stepDetails(ids)
	if err != nil {
		return err
	}
	views, err := store.List(r.t, func(s store.Scanner) (w works.View, err error) {
		err = s.Scan(&w.ID, &w.User, &w.Kind, &w.Title, &w.Year, &w.Artist, &w.MinAge, &w.OriginalTitle, &w.Plot, &w.Rating)
		return w, err
	}, `SELECT `+workColumns+`, coalesce(d.original_title, ''), coalesce(d.plot, ''), coalesce(d.rating, '')
		FROM works w LEFT JOIN work_details d ON d.work_id = w.id WHERE `+r.t.DB.Dialect.InList("w.id", "$1"), sqldb.JSONList(ids...))
	if err != nil {
		return err
	}
	views = slices.DeleteFunc(views, func(w works.View) bool { return len(files[w.ID]) == 0 })
	rows := slicesx.Map(views, func(w works.View) works.Work { return w.Work })
	if rows, err = r.summarizeFrom(files, rows...); err != nil {
		return err
	}
	if err = r.addDetails(rows, private); err == nil && withPlay {
		err = r.addPlay(rows)
	}
	if err != nil {
		return err
	}
	for i, w := range views {
		w.Work = rows[i]
		if private[w.ID] {
			w = works.View{Work: w.Work}
		}
		outline := works.Outline{View: w, CoverETag: details[w.Cover].thumb}
		for _, s := range allSteps(files[w.ID]) {
			outline.Steps = append(outline.Steps, s.outline(details))
		}
		all[w.ID] = outline
	}
	return nil
}

// stepDetail has what a works.Step needs to know about a file besides its playable.
type stepDetail struct {
	title, thumb string
	added        time.Time
	favorite     bool
}

// stepDetails returns the details of all playable files of some works, also of those that the user does not see.
func (r workReader) stepDetails(ids []int32) (map[int32]stepDetail, error) {
	d, all := r.t.DB.Dialect, map[int32]stepDetail{}
	_, err := store.List(r.t, func(s store.Scanner) (id int32, err error) {
		var f stepDetail
		var tags teleplay.Tags
		err = s.Scan(&id, &f.title, sqldb.AsJSON(&tags), &f.thumb, (*sqldb.Time)(&f.added), &f.favorite)
		f.title = cmp.Or(tags.Title, f.title)
		all[id] = f
		return id, err
	}, `SELECT f.id, coalesce(nullif(`+store.ShownLabel+`, ''), f.file_name), f.tags,
		coalesce((SELECT t.etag FROM thumbs t WHERE t.file_id = f.id AND t.kind = 'thumbnail'), ''), `+store.DateAdded+`,
		`+store.IsFavorite+`
		FROM files f `+d.IndexedBy("files_work")+`
		WHERE f.deleted_at IS NULL AND `+d.InList("f.work_id", "$2")+` AND `+store.IsPlayable, r.view.User, sqldb.JSONList(ids...))
	return all, err
}

func (s step) outline(details map[int32]stepDetail) works.Step {
	first := s[0]
	return works.Step{
		Files: store.PlayableIDs(s), Available: len(s.available()), Role: first.Role, Season: first.Season, Episode: first.Episode, Part: first.Part,
		LastEpisode: slices.MaxFunc(s, func(a, b store.Playable) int { return a.LastEpisode - b.LastEpisode }).LastEpisode,
		Title:       details[first.ID].title, Duration: first.Duration, Added: details[first.ID].added,
		Favorite: slices.ContainsFunc(s, func(f store.Playable) bool { return details[f.ID].favorite }), Watched: s.completed(), Played: s.played(),
		Clips: store.PlayableIDs(s[len(s.withoutClips()):]),
	}
}

// Files returns those of the files that the user sees, by their ids.
func (l Lists) Files(ctx context.Context, user int32, ids []int32) (all map[int32]works.ViewFile, err error) {
	err = l.read(ctx, "read files with their texts", user, func(r workReader) error {
		ofFiles, err := r.idsOfFiles("work_id", "id", ids)
		if err != nil {
			return err
		}
		private, err := r.view.PrivateDetails(r.t, ofFiles...)
		if err == nil {
			all, err = r.filesWithPlots(ids, private)
		}
		return err
	})
	return all, err
}

func (r workReader) filesWithPlots(ids []int32, private map[int32]bool) (map[int32]works.ViewFile, error) {
	all := make(map[int32]works.ViewFile, len(ids))
	if len(ids) == 0 {
		return all, nil
	}
	files, err := r.t.VisibleFiles(r.view.User, ids)
	var videos []int32
	for _, f := range files {
		all[f.ID] = works.ViewFile{File: f}
		if f.Work != nil && f.Work.Kind != teleplay.WorkAlbum && !private[f.Work.ID] {
			videos = append(videos, f.ID)
		}
	}
	if err != nil || videos == nil {
		return all, err
	}
	_, err = store.List(r.t, func(s store.Scanner) (id int32, err error) {
		var plot string
		err = s.Scan(&id, &plot)
		all[id] = works.ViewFile{File: all[id].File, Plot: plot}
		return id, err
	}, `SELECT e.file_id, e.plot FROM files f JOIN work_episodes e ON e.file_id = f.id AND e.work_id = f.work_id
		WHERE `+r.t.DB.Dialect.InList("f.id", "$1"), sqldb.JSONList(videos...))
	return all, err
}
