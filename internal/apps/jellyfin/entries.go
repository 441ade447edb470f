package jellyfin

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// entry has the values by which a list selects and sorts an item.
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

func (e entry) isFolder() bool { return e.kind.mediaType() == unknownMedia }

// selection says which entries a list needs. It may get more.
type selection struct {
	parent    *access.Item // nil = the whole library
	recursive bool
	types     []itemType // nil = those that the parent has
	search    string
	marks     bool // the entries of works must have their files, duration, played, favorite and watched
	favorites bool // only favourites are needed
}

func (s selection) wants(types ...itemType) bool {
	return s.types == nil || slices.ContainsFunc(types, func(t itemType) bool { return slices.Contains(s.types, t) })
}

// entries returns the entries of a selection in their natural order: works by title, episodes and songs as they play.
func (r reader) entries(ctx context.Context, s selection) (all []entry, err error) {
	add := func(some []entry, failed error) { all, err = append(all, some...), cmp.Or(err, failed) }
	switch p := s.parent; {
	case p == nil:
		for _, c := range collections[:len(collections)-1] {
			add(r.workEntries(ctx, c.kind, s))
		}
		if s.types != nil && s.wants(typeVideo, typePhoto) {
			add(r.foundEntries(ctx, s.fileQuery(true)))
		}
	case *p == collectionItem(""):
		add(r.folderEntries(ctx, 0, s))
	case p.Kind == kindFolder:
		add(r.folderEntries(ctx, p.Object, s))
	case p.Kind == kindCollection:
		add(r.workEntries(ctx, collections[p.Object].kind, s))
	case p.Kind == kindArtist:
		add(r.workEntries(ctx, teleplay.WorkAlbum, s))
		all = slices.DeleteFunc(all, func(e entry) bool { return e.work == nil || namedItem(kindArtist, e.work.Artist) != *p })
	case p.Kind == kindGenre:
		s.parent = nil
		add(r.entries(ctx, s))
		all = slices.DeleteFunc(all, func(e entry) bool { return !e.hasGenre(*p) })
	case p.Kind == kindWork, p.Kind == kindSeason:
		add(r.childEntries(ctx, *p, s))
	}
	return all, err
}

func (e entry) hasGenre(genre access.Item) bool {
	return e.work != nil && slices.ContainsFunc(e.work.Genres, func(name string) bool { return namedItem(kindGenre, name) == genre })
}

// workEntries returns the works of a kind, and what the selection wants of their artists, genres, seasons and steps.
func (r reader) workEntries(ctx context.Context, kind teleplay.WorkKind, s selection) (all []entry, err error) {
	types := workTypes[kind]
	if s.types == nil && !s.recursive {
		s.types = []itemType{types.work}
	} else if s.types == nil {
		s.types = []itemType{types.work, typeSeason, types.step}
	}
	steps, seasons := kind != teleplay.WorkFilm && s.wants(types.step), kind == teleplay.WorkSeries && s.wants(typeSeason) && s.search == ""
	artists := kind == teleplay.WorkAlbum && s.wants(typeArtist)
	if steps && s.search != "" {
		steps = false
		if all, err = r.foundSteps(ctx, types.step, s.search); err != nil {
			return nil, err
		}
	}
	if !steps && !seasons && !artists && !s.wants(types.work, typeGenre) {
		return all, nil
	}
	listed, err := r.view.Works().All(ctx, kind, s.search)
	if err == nil && s.favorites {
		listed, err = r.withFavorites(ctx, listed)
	}
	var outlines map[int32]works.Outline
	if err == nil && (steps || seasons || s.wants(types.work) && s.marks) {
		outlines, err = r.cache.outlines(ctx, r, mapped(listed, func(w works.Listed) int32 { return w.ID }))
	}
	if err != nil {
		return nil, err
	}
	found := all
	all = nil
	for _, w := range listed {
		outline, seen := outlines[w.ID]
		if outlines != nil && !seen {
			continue
		}
		if s.wants(types.work) {
			e := workEntry(&w.Work, outline)
			e.added = w.Added
			all = append(all, e)
		}
		if seasons {
			all = append(all, seasonEntries(&w.Work, outline.Steps)...)
		}
		if steps {
			all = append(all, stepEntries(&w.Work, outline.Steps)...)
		}
	}
	if artists {
		all = append(all, namedEntries(kindArtist, typeArtist, listed, s.search, func(w works.Listed) []string { return []string{w.Artist} })...)
	}
	if s.wants(typeGenre) {
		all = append(all, namedEntries(kindGenre, typeGenre, listed, s.search, func(w works.Listed) []string { return w.Genres })...)
	}
	return append(all, found...), nil
}

// withFavorites returns those of the works that are favourites or have a favourite file. Roku asks for favourites on each home screen.
func (r reader) withFavorites(ctx context.Context, listed []works.Listed) ([]works.Listed, error) {
	favorites, err := r.foundEntries(ctx, teleplay.FileQuery{Marks: teleplay.Marks{Favorite: new(true)}})
	has := map[int32]bool{}
	for _, e := range favorites {
		if e.work != nil {
			has[e.work.ID] = true
		}
	}
	if err == nil {
		var refs []lists.Ref
		refs, err = r.view.Lists().Refs(ctx, lists.Favorites)
		for _, ref := range refs {
			has[ref.Work] = true
		}
	}
	return slices.DeleteFunc(listed, func(w works.Listed) bool { return !has[w.ID] }), err
}

func mapped[T, U any](list []T, f func(T) U) []U {
	out := make([]U, len(list))
	for i, v := range list {
		out[i] = f(v)
	}
	return out
}

// workEntry returns the entry of a work, whose outline may be zero. A film then has the item of its work, which
// describe replaces by that of its file.
func workEntry(w *works.Work, outline works.Outline) entry {
	e := entry{item: workItem(w.ID), kind: workTypes[w.Kind].work, name: workName(*w), work: w}.withMarksOf(outline.Steps)
	e.duration, e.favorite = outline.Duration, e.favorite || outline.Favorite
	e.watched = outline.Watched || w.Kind == teleplay.WorkAlbum && e.watched
	if outline.Kind == teleplay.WorkFilm {
		e.item, e.files = fileItem(outline.Steps[0].Files[0]), filesOf(outline.Steps)
	}
	return e
}

func workName(w works.Work) string { return cmp.Or(w.Title, "Other songs") }

func filesOf(steps []works.Step) (files []int32) {
	for _, s := range steps {
		files = append(files, s.Files...)
	}
	return files
}

// withMarksOf returns the entry of a group of steps. A group is a favourite if its first step is. Seasons are
// marked so, and earlier versions have marked series and albums so.
func (e entry) withMarksOf(steps []works.Step) entry {
	e.watched, e.favorite = len(steps) > 0, len(steps) > 0 && steps[0].Favorite
	for _, s := range steps {
		e.watched = e.watched && s.Watched
		if s.Played.After(e.played) {
			e.played = s.Played
		}
		if s.Added.After(e.added) {
			e.added = s.Added
		}
	}
	return e
}

func stepEntries(w *works.Work, steps []works.Step) []entry {
	return mapped(steps, func(s works.Step) entry {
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
			all = append(all, entry{item: it, kind: typeSeason, name: seasonName(it), work: w, number: int(it.Part)}.withMarksOf(stepsIn(it, steps)))
		}
	}
	return all
}

// namedEntries returns the artists or genres of some works whose names contain a text.
func namedEntries(kind access.ItemKind, t itemType, listed []works.Listed, search string, names func(works.Listed) []string) []entry {
	byItem := map[access.Item]entry{}
	for _, w := range listed {
		for _, name := range names(w) {
			if name != "" && strings.Contains(works.Key(name), works.Key(search)) {
				byItem[namedItem(kind, name)] = entry{item: namedItem(kind, name), kind: t, name: name}
			}
		}
	}
	return slices.SortedFunc(maps.Values(byItem), func(a, b entry) int { return strings.Compare(strings.ToLower(a.name), strings.ToLower(b.name)) })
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
	if !hasSeasons || s.recursive || s.types != nil {
		all = append(all, stepEntries(&w.Work, stepsIn(parent, w.Steps))...)
	}
	return slices.DeleteFunc(all, func(e entry) bool { return !strings.Contains(works.Key(e.name), works.Key(s.search)) }), err
}
