package workstore

import (
	"cmp"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/catalog/internal/tasks"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// workFeatures has the features of a film or a series, and of its videos.
type workFeatures struct {
	all    items.Features
	videos []videoFeatures // by id
}

type videoFeatures struct {
	id, work, season int32
	own              items.Features
	isExtra          bool
}

// ofEntry returns the features of one of the work's entries.
func (w workFeatures) ofEntry(e *items.Entry) (f items.Features) {
	switch {
	case e.Type.Has(items.Film | items.Series):
		return w.all
	case e.Type == items.Season:
		for _, v := range w.videos {
			if !v.isExtra && v.season == e.Number {
				f |= v.own
			}
		}
	}
	for _, id := range e.Files {
		if i, found := slices.BinarySearchFunc(w.videos, id, func(v videoFeatures, id int32) int { return int(v.id - id) }); found {
			f |= w.videos[i].own
		}
	}
	return f
}

// featureCheck applies Query.Features. It notes the works and clips whose features the index lacks, so that they are read together.
type featureCheck struct {
	*itemReader
	unreadWorks, unreadClips map[int32]bool
}

// selectPage applies the query to the source, and does so again if it had to read features.
func (r *itemReader) selectPage() (items.Page, error) {
	q, check := r.query, featureCheck{r, map[int32]bool{}, map[int32]bool{}}
	if q.Features != nil {
		q.Conditions = append(slices.Clip(q.Conditions), check.holds)
	}
	r.page = items.NewSelector(q)
	if err := r.addSource(); err != nil || len(check.unreadWorks)+len(check.unreadClips) == 0 {
		return r.page.Page(), err
	}
	if err := check.readMissing(); err != nil {
		return items.Page{}, err
	}
	r.page = items.NewSelector(q)
	err := r.addSource()
	return r.page.Page(), err
}

func (c featureCheck) holds(e *items.Entry) bool {
	var features items.Features
	switch {
	case !e.Type.Has(items.Film | items.Series | items.Season | items.Episode | items.Video):
	case e.Work == nil:
		var known bool
		if features, known = c.index.clipFeatures[e.ID]; !known {
			c.unreadClips[e.ID] = true
		}
	default:
		w, known := c.index.workFeatures[e.Work.ID]
		if !known {
			c.unreadWorks[e.Work.ID] = true
		}
		features = w.ofEntry(e)
	}
	return !slices.ContainsFunc(c.query.Features, func(holds func(items.Features) bool) bool { return !holds(features) })
}

func (c featureCheck) readMissing() error {
	for some := range slices.Chunk(slices.Sorted(maps.Keys(c.unreadWorks)), outlinesPerRead) {
		videos, err := c.readFeatures("f.work_id", some)
		if err != nil {
			return err
		}
		extras, err := c.extrasOf(some)
		if err != nil {
			return err
		}
		for _, id := range some {
			var w workFeatures
			for _, e := range extras[id] {
				w.all |= cmp.Or(extraFeatures[e.Kind], items.OtherExtra)
			}
			c.index.workFeatures[id] = w
		}
		for _, v := range videos {
			w := c.index.workFeatures[v.work]
			if !v.isExtra {
				w.all |= v.own
			}
			c.index.workFeatures[v.work] = workFeatures{w.all, append(w.videos, v)}
		}
	}
	for some := range slices.Chunk(slices.Sorted(maps.Keys(c.unreadClips)), store.BatchSize) {
		videos, err := c.readFeatures("f.id", some)
		if err != nil {
			return err
		}
		for _, v := range videos {
			c.index.clipFeatures[v.id] = v.own
		}
	}
	return nil
}

// dropClipFeatures forgets the clips that some changed files are or accompany. It also forgets the few clips with subtitles,
// because a moved or deleted subtitle file no longer names its video.
func (r *itemReader) dropClipFeatures(changed []int32) error {
	known, d := r.index.clipFeatures, r.t.DB.Dialect
	if len(known) == 0 || len(changed) == 0 {
		return nil
	}
	maps.DeleteFunc(known, func(_ int32, f items.Features) bool { return f.Has(items.Subtitles) })
	accompanied, err := store.List(r.t, store.ScanID, `SELECT o.id FROM files c CROSS JOIN files v CROSS JOIN files o`+d.IndexedBy("files_films")+`
		WHERE `+d.InList("c.id", "$1")+` AND v.id = c.companion_of AND o.user_id = v.user_id
		AND coalesce(o.folder_id, 0) = coalesce(v.folder_id, 0) AND o.film_key = v.film_key AND o.deleted_at IS NULL`, sqldb.JSONList(changed...))
	for _, id := range append(accompanied, changed...) {
		delete(known, id)
	}
	return err
}

var extraFeatures = map[works.ExtraKind]items.Features{works.Trailer: items.Trailer, works.ThemeSong: items.ThemeSong, works.ThemeVideo: items.ThemeVideo}

// resolutions has the feature for each teleplay.FilmSummary.Resolution.
var resolutions = map[string]items.Features{"SD": items.SD, "720p": items.HD, "1080p": items.HD, "4K": items.UHD}

// readFeatures returns the videos that the user sees and that have one of the ids in a column, sorted by id.
func (r workReader) readFeatures(column string, ids []int32) (videos []videoFeatures, err error) {
	defer r.t.ResetTimeout()
	var withoutTrack []int32
	_, err = store.List(r.t, func(s store.Scanner) (ref store.FileRef, err error) {
		f, w, hasTrack := teleplay.File{}, teleplay.FileWork{}, false
		err = s.Scan(&ref.ID, &ref.Owner, (*sqldb.NullID)(&ref.Folder), &ref.ForChild,
			&f.Kind, sqldb.AsJSON(&f.Summary), (*sqldb.NullID)(&w.ID), &w.Role, &w.Season, &hasTrack)
		if err != nil || f.Kind != teleplay.Video || !r.view.SeesFile(ref) {
			return ref, err
		}
		v := videoFeatures{id: ref.ID, work: w.ID, season: int32(items.SeasonOf(w.Role, w.Season)), own: resolutions[f.Summary.Resolution]}
		v.isExtra = w.Role == teleplay.RoleExtra
		if hasTrack {
			v.own |= items.Subtitles
		} else {
			withoutTrack = append(withoutTrack, v.id)
		}
		videos = append(videos, v)
		return ref, nil
	}, r.view.SelectRefs(`f.file_type, f.summary, f.work_id, f.role, f.season`, tasks.HasSubtitleTrack)+`
		WHERE f.deleted_at IS NULL AND `+r.t.DB.Dialect.InList(column, "$1")+` ORDER BY f.id + 0`, sqldb.JSONList(ids...))
	if err != nil || withoutTrack == nil {
		return videos, err
	}
	hasFile, err := r.t.WithSubtitleFiles(r.view, withoutTrack)
	for i, v := range videos {
		if hasFile[v.id] {
			videos[i].own |= items.Subtitles
		}
	}
	return videos, err
}
