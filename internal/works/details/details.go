// Package details gives films, series and albums their descriptions and pictures. One worker of the leader
// takes each work that has changed, reads its NFO files and artwork, asks a provider such as TMDB, and stores
// the result. A person's choice comes first, then the local files, then the provider, then posts. Of their age ratings, the strictest counts.
package details

import (
	"context"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// Details describe a work. All texts are plain text, and an empty field is unknown.
type Details struct {
	Title, OriginalTitle, Plot string
	Year                       int
	Rating                     string // the age rating as its source writes it, such as "PG-13"
	MinAge                     *int   // see the function MinAge
	Genres                     []string
	People                     []works.Person
	Tagline, Collection        string
	AudienceRating             float64 // up to 10
	IDs                        teleplay.ProviderIDs
	Seasons                    int // how many the series has, without specials; episodes without a season get texts only if it is 1
	Episodes                   []Episode
	Pictures                   map[string]string // the provider's URLs, by Poster and Backdrop
	Source                     Source
}

// Episode describes an episode of a series. Season 0 has the specials.
type Episode struct {
	Season, Episode int
	Title, Plot     string
	Picture         string // the provider's URL
}

// Source says where details come from.
type Source struct {
	Provider  string // "tmdb", "tvmaze" or FromNFO
	URL       string // the provider's page about the work
	DecidedBy string // ByPerson, ByName, ByNFO or BySearch
}

// These say what has decided that a provider's entry is the work.
const (
	ByPerson = "person"
	ByName   = "name" // an id in the name of a file or folder
	ByNFO    = "nfo"
	BySearch = "search"
)

// These are the names of a work's pictures.
const (
	Poster   = "poster"
	Backdrop = "backdrop"
	Logo     = "logo" // the title as a transparent PNG
)

// Lookup asks providers. Only one goroutine of the worker calls it.
type Lookup interface {
	// Conditions returns a text with all that decides the answer besides the question, such as the language. It calls
	// no provider. "" = the work may not be looked up, and the worker deletes what it has found.
	Conditions(ctx context.Context, q Question) (string, error)
	// Find returns nil if the work has no certain match. The worker then deletes what an earlier call has found.
	// After an error it keeps that, and asks again later, but not before the Retry of a teleplay.Error. It also asks
	// again when the question or its conditions change, and when the answer is a month old.
	Find(ctx context.Context, q Question) (*Details, error)
	// Picture downloads a picture that Find has named. The worker calls it only for a picture that it does not
	// have. After ErrNotFound, ErrInvalid and ErrDenied the work stays without this picture.
	Picture(ctx context.Context, url string) ([]byte, error)
}

// Question describes a film or a series that a provider should find.
type Question struct {
	Work, Owner int32
	Name        works.Name // what the names of its files and folders say
	NFO         Details    // what its NFO files say
	Duration    float64    // of a film, in seconds; 0 = unknown
	Seasons     []int      // of its episodes, in ascending order; 0 for specials, and 1 for episodes without a season
	Episodes    int        // how many files with episodes it has; the last answer may lack a new one
}
