package items

import (
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Source says where the items of a list come from. The zero value is all works, and then the photos and clips.
type Source struct {
	Kind      teleplay.WorkKind // only the works of this kind, with their seasons, episodes, songs, artists and genres
	Folder    *int32            // the subfolders and files of this folder instead of works; 0 = the root folder
	Recursive bool              // with Folder: the files in and below it, without companions and folders
	Photos    bool              // with Recursive: only photos and clips
	Search    string            // with Folder, it needs Recursive

	Files  []int32  // these files in their order, instead of all else
	Others []*Entry // the caller's own entries; they follow the works, in the order ByPlace
	Only   []*Entry // the caller's own entries, with their marks, instead of all else
}

// Query selects one page of a list.
type Query struct {
	Types             Type
	Favorite, Watched *bool              // nil = with and without the mark
	WorkConditions    []func(*Work) bool // an artist or a genre meets them by one of its works; other entries without a work meet none
	Conditions        []func(*Entry) bool
	Credit            func(Credit) bool     // a person needs one such credit; nil = any
	Features          []func(Features) bool // the catalog applies these conditions, and a Selector does not
	// Files has the files that Conditions look for. The entry of a film without any of them may lack its ID and Files.
	Files []int32
	// Orders has the most important order first. Equal entries keep the order of their source, or reverse it if the
	// first order descends.
	Orders        []Order
	BestFor       works.Words // a search; of equal entries, those whose names fit it better come first
	Offset, Limit int
	Tally         bool // true = fill Page.Tally
}

// NeedsWorks reports whether the result depends on details of the entries' works.
func (q Query) NeedsWorks() bool {
	return len(q.WorkConditions) > 0 || q.Tally || q.SortsBy(ByMinAge, ByAudienceRating)
}

// Order is one criterion for sorting.
type Order struct {
	Key        Key
	Descending bool
}

// Key is a value by which entries are sorted.
type Key uint8

const (
	NoKey Key = iota // all entries are equal
	ByName
	ByNameOrWork // seasons, episodes and songs stay together under the title of their work
	ByWork
	ByArtist
	ByAdded
	ByPlayed
	ByYear
	ByMinAge // an unknown age comes first
	ByAudienceRating
	ByDuration
	BySeason
	ByNumber
	UnwatchedFirst
	WatchedFirst
	GroupsFirst
	FavoritesFirst
	AtRandom
)

// SortsBy reports whether one of the orders has one of the keys.
func (q Query) SortsBy(keys ...Key) bool {
	return slices.ContainsFunc(q.Orders, func(o Order) bool { return slices.Contains(keys, o.Key) })
}

// Page has the entries that a Query selects. Their marks, and the durations of works, are set only if the query depends on them.
type Page struct {
	Entries []*Entry
	Total   int // of all pages
	Tally   Tally
}

// Details has what describes the items of a page, by the ids of files and works.
type Details struct {
	Files    map[int32]works.ViewFile // also their other versions, and the first step of each film
	Outlines map[int32]works.Outline  // also those of the files' works; their Play has only its id
	Extras   map[int32][]Extra        // of all works for WithExtras, and always of a work with an extra among Files
}
