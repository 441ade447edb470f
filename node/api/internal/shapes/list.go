package shapes

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/works/lists"
)

// ListHead is a list of works and files, without its entries.
type ListHead struct {
	ID          int32    `json:"id"`
	Kind        string   `json:"kind"`
	Name        string   `json:"name"`
	Count       int      `json:"count"`
	KeepID      *int32   `json:"keep_id"`
	PictureURLs []string `json:"picture_urls,omitzero"`
	Contains    *bool    `json:"contains,omitempty"`
}

// NewListHead returns the object for a list.
func NewListHead(l lists.List) ListHead {
	return ListHead{ID: l.ID, Kind: l.Kind(), Name: l.Name, Count: l.Count, KeepID: NullIfZero(l.Keep)}
}

// ListItem is an entry of a list.
type ListItem struct {
	Position int    `json:"position"`
	Title    string `json:"title"`
	WorkID   *int32 `json:"work_id"`
	FileID   *int32 `json:"file_id"`
	Work     *Work  `json:"work"`
	File     *File  `json:"file"`
}

// ListItem returns the object for an entry.
func (m Maker) ListItem(e lists.Entry) ListItem {
	out := ListItem{Position: e.Position, Title: e.Title()}
	if e.Work != nil {
		out.WorkID, out.Work = &e.Work.ID, new(m.Work(*e.Work))
	} else {
		out.FileID, out.File = &e.File.ID, new(m.File(*e.File))
	}
	return out
}

// Pictures returns the paths of the different posters or thumbnails of some entries.
func (m Maker) Pictures(entries []lists.Entry) []string {
	paths := []string{}
	for _, item := range slicesx.Map(entries, m.ListItem) {
		var path *string
		switch {
		case item.Work != nil:
			path = cmp.Or(item.Work.PosterURL, item.Work.ThumbnailURL)
		case item.File.Work != nil:
			path = cmp.Or(item.File.Work.CoverURL, item.File.ThumbnailURL)
		default:
			path = item.File.ThumbnailURL
		}
		if path != nil && !slices.Contains(paths, *path) {
			paths = append(paths, *path)
		}
	}
	return paths
}
