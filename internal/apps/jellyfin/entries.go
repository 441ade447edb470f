package jellyfin

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// entry has the values that items of all types have.
type entry struct {
	item   access.Item
	kind   itemType
	name   string
	work   *works.Work // nil = it belongs to none
	files  []int32     // all files of a film, an episode or another single thing
	season int         // or the disc of a song
	number int

	duration          float64
	added, played     time.Time
	favorite, watched bool
}

func (e entry) isFolder() bool { return e.kind.mediaType() == unknownMedia && e.kind != typePerson }

// listed returns the entry in the form in which lists select and sort it.
func (e entry) listed() *items.Entry {
	t := libraryTypes[e.kind]
	out := &items.Entry{
		Type: t, ID: e.item.Object, Name: t.Name(e.name), Files: e.files, Season: int32(e.season), Number: int32(e.number),
		Duration: e.duration, Added: max(e.added.UnixMilli(), 0), Played: max(e.played.UnixMilli(), 0), Favorite: e.favorite, Watched: e.watched,
	}
	if e.work != nil {
		out.Work = items.WorkOf(e.work)
	}
	return out
}

// workEntry returns the entry of a series or an album.
func workEntry(w works.Outline) entry {
	e := entry{item: workItem(w.ID), kind: workTypes[w.Kind].work, name: items.WorkName(w.Title), work: &w.Work}.withMarksOf(w.Steps)
	e.duration, e.favorite = w.Duration, w.Favorite
	e.watched = w.Watched || (w.Kind == teleplay.WorkAlbum && e.watched)
	return e
}

func filesOf(steps []works.Step) (files []int32) {
	for _, s := range steps {
		files = append(files, s.Files...)
	}
	return files
}

// withMarksOf returns the entry of a group of steps. It is a favourite if its first step is, because a season has no mark of its own.
func (e entry) withMarksOf(steps []works.Step) entry {
	e.watched, e.favorite = len(steps) > 0, len(steps) > 0 && steps[0].Favorite
	for _, s := range steps {
		e.watched = e.watched && s.Watched
		e.played = teleplay.Later(e.played, s.Played)
		e.added = teleplay.Later(e.added, s.Added)
	}
	return e
}

func stepEntries(w *works.Work, steps []works.Step) []entry {
	return slicesx.Map(steps, func(s works.Step) entry {
		e := entry{
			item:     fileItem(s.Files[0]),
			kind:     workTypes[w.Kind].step,
			name:     s.Title,
			work:     w,
			files:    s.Files,
			season:   s.Part,
			number:   s.Episode,
			duration: s.Duration,
		}
		if w.Kind == teleplay.WorkSeries {
			e.season = int(seasonItem(w.ID, s).Part)
		}
		return e.withMarksOf([]works.Step{s})
	})
}

// stepsIn returns the steps of a work, or of one of its seasons.
func stepsIn(it access.Item, steps []works.Step) []works.Step {
	if it.Kind != kindSeason {
		return steps
	}
	return slices.DeleteFunc(slices.Clone(steps), func(s works.Step) bool { return seasonItem(it.Object, s) != it })
}

func seasonEntries(w *works.Work, steps []works.Step) (all []entry) {
	for _, s := range steps {
		if it := seasonItem(w.ID, s); !slices.ContainsFunc(all, func(e entry) bool { return e.item == it }) {
			season := entry{item: it, kind: typeSeason, name: items.SeasonName(it.Part), work: w, number: int(it.Part)}
			all = append(all, season.withMarksOf(stepsIn(it, steps)))
		}
	}
	return all
}

// fileEntries leaves out the files that apps cannot show.
func fileEntries(files []teleplay.File) (all []entry) {
	for _, f := range files {
		e := entry{
			item:     fileItem(f.ID),
			kind:     fileType(f),
			name:     items.FileName(f),
			files:    []int32{f.ID},
			duration: f.Duration,
			added:    f.Created,
			favorite: f.Favorite,
		}
		if p := f.Progress; p != nil {
			e.watched, e.played = p.Completed, p.Updated
		}
		if w := f.Work; w != nil {
			e.work, e.season, e.number = &works.Work{ID: w.ID, Kind: w.Kind, Title: w.Title, Year: w.Year}, w.Part, w.Episode
			if w.IsEpisode() {
				e.season = int(items.SeasonOf(w.Role, w.Season))
			} else if w.Kind == teleplay.WorkAlbum {
				e.work.Artist = f.Tags.AlbumArtist
			}
		}
		if e.kind != "" {
			all = append(all, e)
		}
	}
	return all
}

// outline returns a series or an album by its item or that of a season.
func (r reader) outline(ctx context.Context, it access.Item) (works.Outline, error) {
	if it.Kind != kindWork && it.Kind != kindSeason {
		return works.Outline{}, teleplay.ErrNotFound
	}
	all, err := r.view.Works().Outlines(ctx, it.Object)
	w, seen := all[it.Object]
	if !seen {
		err = cmp.Or(err, teleplay.ErrNotFound)
	}
	return w, err
}

// childEntries returns what a series, a season or an album contains.
func (r reader) childEntries(ctx context.Context, parent access.Item, s selection) (all []entry, err error) {
	w, err := r.outline(ctx, parent)
	hasSeasons := w.Kind == teleplay.WorkSeries && parent.Kind == kindWork
	if hasSeasons {
		all = seasonEntries(&w.Work, w.Steps)
	}
	if !hasSeasons || s.recursive || s.namesTypes {
		all = append(all, stepEntries(&w.Work, stepsIn(parent, w.Steps))...)
	}
	return slices.DeleteFunc(all, func(e entry) bool { return !strings.Contains(works.Key(e.name), works.Key(s.search)) }), err
}
