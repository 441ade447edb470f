package api

import (
	"context"
	"errors"
	"math"
	"strconv"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// workRoutes list films, series and albums.
type workRoutes struct{ converter }

type workListJSON struct {
	Works      []shapes.Work     `json:"works"`
	NextCursor *string           `json:"next_cursor"`
	Total      *int              `json:"total,omitempty"`
	Sections   []workSectionJSON `json:"sections,omitzero"`
}

type workSectionJSON struct {
	Label  string            `json:"label"`
	Offset int               `json:"offset"`
	Count  int               `json:"count"`
	Parts  []workSectionJSON `json:"parts,omitempty"`
}

func workSection(s works.Section) workSectionJSON {
	return workSectionJSON{s.Label, s.Offset, s.Count, slicesx.Map(s.Parts, workSection)}
}

func queryWorkKind(q *request) teleplay.WorkKind {
	return teleplay.WorkKind(q.queryEnum("kind", "film", "series", "album"))
}

func queryCollection(q *request) int32 {
	text := q.queryParam("collection")
	if text == nil {
		return 0
	}
	id, err := strconv.ParseInt(*text, 10, 32)
	if err != nil || id >= 0 {
		q.refuse(invalidField("collection", "collection must be the id of a collection, which is a negative integer"))
	}
	return int32(id)
}

// listWorks handles GET /api/works: it returns one page of the works that the user sees.
func (rt workRoutes) listWorks(ctx context.Context, q *request) error {
	c := rt.forViewer(ctx, q)
	query := works.Query{
		Kind: queryWorkKind(q), Genre: q.querySearch("genre"), YearFrom: q.queryInt("year_from", 0, 1, 9999), YearTo: q.queryInt("year_to", 0, 1, 9999),
		Filter: queryFilter(q, c.Badges), Search: q.querySearch("search"), OnePerArtist: q.queryEnum("group", "artist") != "",
		Sort: q.queryEnum("sort", "title", "added", "year", "artist", "rating", "length"), Sections: q.queryFlag("sections"),
		Cursor: q.queryText("cursor"), Offset: q.queryInt("offset", 0, 0, math.MaxInt32), Limit: q.queryInt("limit", 50, 1, 100),
	}
	query.Person, query.Collection, query.Like = q.queryText("person"), queryCollection(q), int32(q.queryInt("like", 0, 1, math.MaxInt32))
	if q.QueryArgs().Has("artist") {
		query.Artist = new(q.queryText("artist"))
	}
	if q.queryFlag("unwatched") {
		query.Filter.Watched = new(false)
	}
	if q.invalid != nil {
		return q.invalid
	}
	page, err := q.view().Works().List(ctx, query)
	if errors.Is(err, teleplay.ErrNotFound) { // as in the list of files, an unknown folder is empty
		err = nil
	}
	out := workListJSON{Works: slicesx.Map(page.Works, c.Work), NextCursor: shapes.NullIfEmpty(page.NextCursor)}
	if query.Sections {
		out.Total, out.Sections = &page.Total, slicesx.Map(page.Sections, workSection)
	}
	return q.respond(200, out, err)
}

type workFiltersJSON struct {
	Genres []string `json:"genres"`
	Years  []int    `json:"years"`
}

// listWorkFilters handles GET /api/works/filters: it returns the genres and years of the works that the user sees.
func (workRoutes) listWorkFilters(ctx context.Context, q *request) error {
	kind := queryWorkKind(q)
	if q.invalid != nil {
		return q.invalid
	}
	f, err := q.view().Works().Filters(ctx, kind)
	return q.respond(200, workFiltersJSON{append([]string{}, f.Genres...), append([]int{}, f.Years...)}, err)
}

type workViewJSON struct {
	shapes.Work
	OriginalTitle *string         `json:"original_title"`
	Plot          *string         `json:"plot"`
	Rating        *string         `json:"rating"`
	Tagline       *string         `json:"tagline"`
	People        []creditJSON    `json:"people"`
	Collection    *collectionJSON `json:"collection"`
	Source        *workSourceJSON `json:"source"`
	Notes         []string        `json:"notes"`
	NotesText     []texts.Message `json:"notes_text,omitempty"`
	CanChange     bool            `json:"can_change"`
	PosterChosen  bool            `json:"poster_chosen,omitempty"`
	SeriesKey     *string         `json:"series_key"`
	Files         []workFileJSON  `json:"files"`
}

type creditJSON struct {
	Name string  `json:"name"`
	Job  string  `json:"job"`
	Role *string `json:"role"`
}

type collectionJSON struct {
	ID   int32  `json:"id"`
	Name string `json:"name"`
}

type workSourceJSON struct {
	Provider  string  `json:"provider"`
	URL       *string `json:"url"`
	DecidedBy string  `json:"decided_by"`
}

type workFileJSON struct {
	shapes.File
	Plot      string `json:"plot,omitempty"`
	VersionOf int32  `json:"version_of,omitempty"`
}

// getWork handles GET /api/works/{id}: it returns a work with its texts and files.
func (rt workRoutes) getWork(ctx context.Context, q *request, id int32) error {
	w, err := q.view().Works().View(ctx, id)
	if err != nil {
		return err
	}
	c := rt.forViewer(ctx, q)
	out := workViewJSON{
		Work: c.Work(w.Work), OriginalTitle: shapes.NullIfEmpty(w.OriginalTitle), Plot: shapes.NullIfEmpty(w.Plot), Rating: shapes.NullIfEmpty(w.Rating),
		Notes: slicesx.Map(w.Notes, texts.Message.String), NotesText: w.Notes, PosterChosen: w.PosterChosen,
		CanChange: w.User == q.viewer.User.ID && q.viewer.Has(access.Change), SeriesKey: shapes.NullIfEmpty(w.SeriesKey),
		Tagline: shapes.NullIfEmpty(w.Tagline),
		People:  slicesx.Map(w.People, func(p works.Person) creditJSON { return creditJSON{p.Name, p.Job, shapes.NullIfEmpty(p.Role)} }),
		Files: slicesx.Map(w.Files, func(f works.ViewFile) workFileJSON {
			return workFileJSON{c.File(f.File), f.Plot, f.VersionOf}
		}),
	}
	if w.Collection.ID != 0 {
		out.Collection = new(collectionJSON(w.Collection))
	}
	if s := w.Source; s != (works.Source{}) {
		out.Source = &workSourceJSON{s.Provider, shapes.NullIfEmpty(s.URL), s.DecidedBy}
	}
	return q.respond(200, out, nil)
}
