package jellyfin

import (
	"context"
	"slices"
	"strconv"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/works/items"
)

// tally sums up the items that a request selects, in and below its parent.
func (q *request) tally(ctx context.Context) (*items.Tally, error) {
	s, err := q.selection()
	if err != nil {
		return nil, err
	}
	query, err := q.filter(ctx)
	if err != nil {
		return nil, err
	}
	// Elsewhere the works have all values, and their episodes and songs need not be read.
	s.recursive = s.parent != nil && (s.parent.Kind == kindFolder || *s.parent == collectionItem(""))
	query.Tally, query.Offset, query.Limit = true, 0, 0
	found, err := q.reader.find(ctx, s, query)
	return &found.Tally, err
}

// listFilters returns the values for an app's menu of filters. The library has no tags.
func listFilters(ctx context.Context, q *request) (any, error) {
	t, err := q.tally(ctx)
	if err != nil {
		return nil, err
	}
	return object{
		"Genres":          append([]string{}, t.Genres()...),
		"OfficialRatings": append([]string{}, t.Ratings()...),
		"Years":           append([]int{}, t.Years()...),
		"Tags":            []any{},
	}, nil
}

func listGenreFilters(ctx context.Context, q *request) (any, error) {
	t, err := q.tally(ctx)
	if err != nil {
		return nil, err
	}
	genres := slicesx.Map(t.Genres(), func(name string) namedID { return namedID{name, q.reader.id(namedItem(kindGenre, name))} })
	return object{"Genres": genres, "Tags": []any{}}, nil
}

func yearEntry(year int) entry {
	return entry{item: access.Item{Kind: kindYear, Object: int32(year)}, kind: typeYear, name: strconv.Itoa(year)}
}

func listYears(ctx context.Context, q *request) (any, error) {
	t, err := q.tally(ctx)
	if err != nil {
		return nil, err
	}
	years, query := slicesx.Map(t.Years(), yearEntry), q.unfiltered()
	slices.Reverse(years)
	query.Orders = q.orders()
	return q.send(ctx, pageOf(years, query), nil)
}

var countedTypes = map[string]items.Type{
	"MovieCount": items.Film, "SeriesCount": items.Series, "EpisodeCount": items.Episode,
	"ArtistCount": items.Artist, "AlbumCount": items.Album, "SongCount": items.Song, "BoxSetCount": items.Collection,
}

// countItems counts what the viewer sees. As in Jellyfin, the trailers of a film do not count.
func countItems(ctx context.Context, q *request) (any, error) {
	query, err := q.filter(ctx)
	if err != nil {
		return nil, err
	}
	s := selection{namesTypes: true}
	for _, t := range countedTypes {
		s.types |= t
	}
	query.Tally, query.Offset, query.Limit = true, 0, 0
	found, err := q.reader.find(ctx, s, query)
	counts := object{"ItemCount": found.Total, "ProgramCount": 0, "TrailerCount": 0, "MusicVideoCount": 0, "BookCount": 0}
	for name, t := range countedTypes {
		counts[name] = found.Tally.Count(t)
	}
	return counts, err
}
