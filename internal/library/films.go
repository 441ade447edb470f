package library

import (
	"context"
	"errors"
	"maps"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// seesOnlyFilms reports whether a viewer must get nothing but films and series: no photos, home videos, music or documents.
func seesOnlyFilms(v access.Viewer) bool { return v.Has(access.WatchFilms) }

func isFilmOrSeries(kind teleplay.WorkKind) bool {
	return kind == teleplay.WorkFilm || kind == teleplay.WorkSeries
}

// isOfFilm reports whether a file is a film or an episode, or a subtitle file of one.
func isOfFilm(f teleplay.File) bool {
	w := f.Work
	return w != nil && isFilmOrSeries(w.Kind) && (works.IsMain(w.Role) || w.Role == teleplay.RoleSubtitle)
}

// fileOfFilm returns such a file. All others get the same error.
func (l *Library) fileOfFilm(ctx context.Context, v access.Viewer, id int32) (teleplay.File, error) {
	f, err := l.o.Catalog.File(ctx, v.Watcher(), id)
	if err == nil && isOfFilm(f) {
		return f, nil
	}
	return teleplay.File{}, sameNotFound(err)
}

// sameNotFound returns teleplay.ErrNotFound unless err is another failure, so that no detail tells whether something exists.
func sameNotFound(err error) error {
	if err == nil || errors.Is(err, teleplay.ErrNotFound) {
		return teleplay.ErrNotFound
	}
	return err
}

// Films is the part of a viewer's view that has the films and series. Its lists prepare no files, so they never read from Telegram.
type Films struct{ view *View }

// Films returns that part for a viewer who is logged in.
func (l *Library) Films(v access.Viewer) Films { return Films{l.unprepared.wholeView(v)} }

// List returns one page of the films or of the series, with their ids at providers.
func (f Films) List(ctx context.Context, q works.Query) ([]works.Outline, error) {
	if !isFilmOrSeries(q.Kind) {
		return nil, teleplay.ErrNotFound
	}
	page, err := f.view.Works().List(ctx, q)
	if err != nil {
		return nil, err
	}
	ids := slicesx.Map(page.Works, func(w works.Work) int32 { return w.ID })
	d, err := f.view.ItemDetails(ctx, nil, ids, items.WithTaglineAndIDs)
	var all []works.Outline
	for _, id := range ids {
		if w, isStillSeen := d.Outlines[id]; isStillSeen {
			all = append(all, w)
		}
	}
	return all, err
}

// Genres returns the genres of the films or of the series, by name.
func (f Films) Genres(ctx context.Context, kind teleplay.WorkKind) ([]string, error) {
	if !isFilmOrSeries(kind) {
		return nil, teleplay.ErrNotFound
	}
	filters, err := f.view.Works().Filters(ctx, kind)
	return filters.Genres, err
}

// ByIMDb returns the films or the series that have an IMDb id, the viewer's own first.
func (f Films) ByIMDb(ctx context.Context, kind teleplay.WorkKind, id string) ([]int32, error) {
	return f.view.library.o.Catalog.WorksByIMDb(ctx, f.view.user, kind, id)
}

// Outline returns a film or a series with its people.
func (f Films) Outline(ctx context.Context, kind teleplay.WorkKind, id int32) (works.Outline, error) {
	d, err := f.view.ItemDetails(ctx, nil, []int32{id}, items.WithPeople)
	if w := d.Outlines[id]; err == nil && w.Kind == kind && isFilmOrSeries(kind) {
		return w, nil
	}
	return works.Outline{}, sameNotFound(err)
}

// Files returns those of some files that belong to the view, with their plots.
func (f Films) Files(ctx context.Context, ids []int32) (map[int32]works.ViewFile, error) {
	all, err := f.view.library.o.Catalog.WorkLists.Files(ctx, f.view.user, ids)
	maps.DeleteFunc(all, func(_ int32, file works.ViewFile) bool { return !isOfFilm(file.File) })
	return all, err
}

// Picture returns a picture of a film or a series, such as "poster".
func (f Films) Picture(ctx context.Context, work int32, name string) (teleplay.Thumb, error) {
	kind, err := f.view.library.o.Catalog.KindOfWork(ctx, f.view.user, work)
	if err != nil || !isFilmOrSeries(kind) {
		return teleplay.Thumb{}, sameNotFound(err)
	}
	picture, err := f.view.Works().Picture(ctx, work, name)
	if err != nil {
		return teleplay.Thumb{}, sameNotFound(err)
	}
	return picture, nil
}

// Offer is a version of a film or an episode, as a viewer at one site gets it.
type Offer struct {
	works.FileVersion
	AtHome    bool // the nodes of the site have all its bytes
	Plays     bool // see whereabouts.Answer
	Subtitles []Subtitle
}

// Offers returns the versions of a film, or of the episodes in some files, in the order in which Play takes them.
func (f Films) Offers(ctx context.Context, site string, work int32, episodes []int32) ([]Offer, error) {
	l := f.view.library
	versions, err := l.o.Catalog.Offers(ctx, f.view.user, work, episodes)
	if err != nil {
		return nil, err
	}
	ids := slicesx.Map(versions, func(v works.FileVersion) int32 { return v.File.ID })
	l = l.WithTracksOf(ctx, f.view.viewer, ids)
	where, err := l.o.Catalog.Whereabouts(ctx)
	var all []Offer
	for i := 0; i < len(versions) && err == nil; i++ {
		file := versions[i].File
		o := Offer{FileVersion: versions[i], AtHome: l.o.Streams.AtHome(site, file), Plays: where.Of(file).Plays()}
		o.Subtitles, err = l.Subtitles(ctx, f.view.viewer, file)
		all = append(all, o)
	}
	return all, err
}

// TextLanguage is View.TextLanguage.
func (f Films) TextLanguage(ctx context.Context) (string, error) { return f.view.TextLanguage(ctx) }
