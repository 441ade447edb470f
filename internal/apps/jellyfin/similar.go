package jellyfin

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
)

// maxSimilar is how many similar works a list has at most, and maxRecommended how many rows of them one response has.
const maxSimilar, maxRecommended = 50, 8

// similarTo returns the works that TelePlay's own apps show as similar to one.
func (r reader) similarTo(ctx context.Context, work int32, most int) ([]works.Work, error) {
	if most == 0 {
		return nil, nil
	}
	found, err := r.view.Works().List(ctx, works.Query{Like: work, Limit: min(most, maxSimilar)})
	return found.Works, err
}

func (q *request) describeWorks(ctx context.Context, all []works.Work) ([]item, error) {
	return q.reader.describe(ctx, q.wantsSources(), slicesx.Map(all, func(w works.Work) access.Item { return workItem(w.ID) })...)
}

// listSimilar has results for a film, a series or an album. A song gets the others in its mix, from which Music Assistant makes a radio.
func listSimilar(ctx context.Context, q *request) (any, error) {
	it, err := q.describeItem(ctx, false)
	if err == nil && it.Type == typeAudio {
		limit := min(q.count("limit", maxSimilar), maxSimilar)
		mix, err := q.View.Mix(ctx, it.entry.files, limit+1)
		mix = slices.DeleteFunc(mix, func(e *items.Entry) bool { return slices.Contains(it.entry.files, e.ID) })
		mix = mix[:min(len(mix), limit)]
		return q.send(ctx, items.Page{Entries: mix, Total: len(mix)}, err)
	}
	limit, excluded := q.count("limit", maxSimilar), q.reader.parseAll(q.words("excludeartistids"))
	if w := it.entry.work; err != nil || w == nil || it.Type != workTypes[w.Kind].work {
		return page{Items: []item{}}, err
	}
	most := limit
	if excluded != nil {
		most = maxSimilar
	}
	all, err := q.reader.similarTo(ctx, it.entry.work.ID, most)
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(w works.Work) bool { return slices.Contains(excluded, namedItem(kindArtist, w.Artist)) })
	described, err := q.describeWorks(ctx, all[:min(len(all), limit)])
	return page{TotalRecordCount: len(described), Items: described}, err
}

// listRecommendations returns a row of similar films for each film that the viewer has watched last, and then for favourites.
func listRecommendations(ctx context.Context, q *request) (any, error) {
	parent, err := q.parent()
	if err != nil {
		return nil, err
	}
	q.isList = true
	rows, used := []object{}, map[int32]bool{}
	most, perRow := min(q.count("categorylimit", 5), maxRecommended), q.count("itemlimit", 8)
	for _, reason := range []struct {
		name              string
		watched, favorite *bool
	}{{"SimilarToRecentlyPlayed", new(true), nil}, {"SimilarToLikedItem", nil, new(true)}} {
		models, err := q.reader.find(ctx, selection{parent: parent, recursive: true, namesTypes: true, types: items.Film}, items.Query{
			Types: items.Film, Watched: reason.watched, Favorite: reason.favorite, Orders: []items.Order{{Key: items.ByPlayed, Descending: true}}, Limit: most,
		})
		if err != nil {
			return nil, err
		}
		for _, model := range models.Entries {
			if used[model.Work.ID] || len(rows) == most {
				continue
			}
			used[model.Work.ID] = true
			similar, err := q.reader.similarTo(ctx, model.Work.ID, perRow)
			if err != nil {
				return nil, err
			}
			described, err := q.describeWorks(ctx, similar)
			if err != nil {
				return nil, err
			} else if len(described) > 0 {
				id := publicID("recommendation", q.reader.id(workItem(model.Work.ID)))
				rows = append(rows, object{"Items": described, "RecommendationType": reason.name, "BaselineItemName": model.Name.Text, "CategoryId": id})
			}
		}
	}
	return rows, nil
}

// listSuggestions returns random items, as Jellyfin does.
func listSuggestions(ctx context.Context, q *request) (any, error) {
	q.rename("type", "includeitemtypes")
	q.rename("mediatype", "mediatypes")
	s, err := q.selection()
	if err != nil {
		return nil, err
	}
	query, err := q.filter(ctx)
	if err != nil {
		return nil, err
	}
	s.namesTypes = s.namesTypes || q.has("mediatypes")
	query.Orders, query.Limit = []items.Order{{Key: items.AtRandom}}, min(query.Limit, itemsAtOnce)
	found, err := q.reader.find(ctx, s, query)
	return q.send(ctx, found, err)
}
