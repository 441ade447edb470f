package jellyfin

import (
	"cmp"
	"context"
	"net/url"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/items"
)

// listMix returns the Instant Mix for a song, or for anything that contains songs.
func listMix(ctx context.Context, q *request) (any, error) {
	from, err := q.reader.parse(cmp.Or(q.Param("id"), q.Param("name"), q.text("id")))
	if name, _ := url.PathUnescape(q.Param("name")); err != nil && name != "" {
		from, err = namedItem(kindGenre, name), nil
	}
	if err != nil {
		return nil, err
	}
	chosen, err := q.reader.songsOf(ctx, from)
	if err != nil {
		return nil, err
	}
	mix, err := q.View.Mix(ctx, chosen, q.count("limit", items.MaxMix))
	return q.send(ctx, items.Page{Entries: mix, Total: len(mix)}, err)
}

// songsOf returns the files of an item, or of some random songs in it.
func (r reader) songsOf(ctx context.Context, it access.Item) ([]int32, error) {
	if described, err := r.describe(ctx, false, it); len(described) == 0 {
		return nil, cmp.Or(err, teleplay.ErrNotFound)
	} else if it.Kind == access.ItemFile {
		return described[0].entry.files, nil
	}
	random := items.Query{Types: items.Song, Orders: []items.Order{{Key: items.AtRandom}}, Limit: items.MaxMix}
	found, err := r.find(ctx, selection{parent: &it, recursive: true, namesTypes: true, types: items.Song}, random)
	return slicesx.Map(found.Entries, func(e *items.Entry) int32 { return e.ID }), err
}
