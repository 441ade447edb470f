package stremio

import (
	"context"
	"strings"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// pageSize is that of Stremio. Some of its apps take a shorter page for the last one.
const pageSize = 100

// sendCatalog sends one page of the films or the series: the newest first, or the best matches of a search.
func sendCatalog(ctx context.Context, q request) error {
	t, err := parseType(q.Param("type"))
	if err != nil {
		return err
	}
	id, extras := q.Param("id"), q.Param("extra")
	if extras == "" {
		extras = strings.TrimPrefix(id, t.catalog)
		id = strings.TrimSuffix(id, ".json")
	}
	if id != t.catalog {
		return teleplay.Fail(teleplay.ErrNotFound, "", "The add-on has only the catalogs movie/films and series/series.")
	}
	query, err := parseExtra(extras)
	if err != nil {
		return err
	}
	query.Kind, query.Limit = t.kind, pageSize
	if query.Search == "" {
		query.Sort = "added"
	}
	all, err := q.films.List(ctx, query)
	if err != nil {
		return err
	}
	metas := slicesx.Map(all, func(w works.Outline) meta { return q.describe(t, idOf(w), w.View) })
	return q.respond(map[string][]meta{"metas": metas})
}
