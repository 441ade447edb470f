// Package lists has the types of Watch later, the favourites, playlists and collections. Each is an ordered list of works
// and files. A list belongs to a person or a profile, except a collection, which follows from the details of works.
package lists

import (
	"cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Everybody has the lists with these ids. Playlists have higher ids, and collections negative ones.
const (
	WatchLater int32 = 1
	Favorites  int32 = 2
)

// Ref names a work or a file. Only one field is set.
type Ref struct{ Work, File int32 }

// List is a list as one user sees it.
type List struct {
	ID    int32
	Name  string
	Count int   // of the entries that the user sees
	Keep  int32 // id of its keep; 0 = it is not kept at home

	Entries  []Entry // one page, or the first few
	Contains bool    // true = it has the work or file that the caller has asked about
}

// Kind returns watch_later, favorites, playlist or collection.
func (l List) Kind() string {
	switch {
	case l.ID == WatchLater:
		return "watch_later"
	case l.ID == Favorites:
		return "favorites"
	case l.ID < 0:
		return "collection"
	}
	return "playlist"
}

// Entry has either a work or a file.
type Entry struct {
	Position int // among the entries that the user sees, from 0
	Work     *works.Work
	File     *teleplay.File
}

// Title returns the title of the work or the song, or else the label of the file.
func (e Entry) Title() string {
	if e.Work != nil {
		return cmp.Or(e.Work.Title, e.Work.Artist, "Other songs")
	}
	return cmp.Or(e.File.Tags.Title, e.File.Label())
}

// Query selects one page of a list.
type Query struct {
	From, Limit     int
	SeriesAndAlbums bool // true = the other entries are neither listed nor counted
}

// Order says how a list is played.
type Order struct {
	From    int                              // position of the first entry
	Shuffle func(n int, swap func(i, j int)) // nil = the entries play in their order
}
