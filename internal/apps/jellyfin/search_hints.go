package jellyfin

import (
	"context"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/works/items"
)

// searchHint is a short form of an item.
type searchHint struct {
	ID                             string `json:"Id"`
	ItemID                         string `json:"ItemId"`
	Name, MatchedTerm, MediaType   string
	Type                           itemType
	IsFolder                       bool    `json:",omitempty"`
	IndexNumber, ParentIndexNumber *int    `json:",omitempty"`
	ProductionYear                 int     `json:",omitempty"`
	RunTimeTicks                   int64   `json:",omitempty"`
	PrimaryImageTag                string  `json:",omitempty"`
	PrimaryImageAspectRatio        float64 `json:",omitempty"`
	Series, Album, AlbumArtist     string  `json:",omitempty"`
	AlbumID                        string  `json:"AlbumId,omitempty"`
	Artists                        []string
}

// hintTypes has the types that each switch of a search turns off.
var hintTypes = map[string]items.Type{
	"includemedia":   items.Film | items.Series | items.Episode | items.Album | items.Song | items.Video | items.Photo | items.Collection | items.Playlist,
	"includepeople":  items.Person,
	"includeartists": items.Artist,
	"includegenres":  items.Genre,
	"includestudios": 0,
}

func listSearchHints(ctx context.Context, q *request) (any, error) {
	s, err := q.selection()
	if err != nil {
		return nil, err
	} else if s.search == "" {
		return nil, badRequest("The parameter searchTerm is missing.")
	}
	query, err := q.query(ctx)
	if err != nil {
		return nil, err
	}
	for name, types := range hintTypes {
		if !q.flag(name, true) {
			query.Types &^= types
		}
	}
	s.namesTypes, s.recursive, query.Limit = true, true, min(query.Limit, itemsAtOnce)
	found, err := q.reader.find(ctx, s, query)
	if err != nil {
		return nil, err
	}
	described, err := q.reader.describe(ctx, false, slicesx.Map(found.Entries, itemOf)...)
	return object{"TotalRecordCount": found.Total, "SearchHints": slicesx.Map(described, func(it item) searchHint {
		return searchHint{
			ID: it.ID, ItemID: it.ID, Name: it.Name, MatchedTerm: s.search, MediaType: it.MediaType, Type: it.Type, IsFolder: it.IsFolder,
			IndexNumber: it.IndexNumber, ParentIndexNumber: it.ParentIndexNumber, ProductionYear: it.ProductionYear, RunTimeTicks: it.RunTimeTicks,
			PrimaryImageTag: it.ImageTags["Primary"], PrimaryImageAspectRatio: it.PrimaryImageAspectRatio,
			Series: it.SeriesName, Album: it.Album, AlbumArtist: it.AlbumArtist, AlbumID: it.AlbumID, Artists: append([]string{}, it.Artists...),
		}
	})}, err
}
