package lookup

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// Match is the owner's choice for a work: Automatic, NoMatch, or an entry such as "tmdb:348".
type Match string

// These are the matches without an entry.
const (
	Automatic Match = "automatic"
	NoMatch   Match = "none" // the work is never looked up
)

// MatchPattern is the form of a Match.
var MatchPattern = regexp.MustCompile(`^(automatic|none|(tmdb|tvmaze):[1-9][0-9]{0,8})$`)

func (m Match) ids() (ids teleplay.ProviderIDs) {
	provider, number, _ := strings.Cut(string(m), ":")
	id, _ := strconv.Atoi(number)
	if provider == tmdbName {
		ids.TMDB = id
	} else {
		ids.TVmaze = id
	}
	return ids
}

// Candidate is an entry that the owner may choose.
type Candidate struct {
	Match  Match
	Poster string // a data URL, or ""
	details.Details
}

const maxCandidates = 20

var (
	errAlbum        = teleplay.Fail(teleplay.ErrConflict, "", "Only films and series are looked up.")
	errUnknownEntry = teleplay.Fail(teleplay.ErrInvalid, "unknown_match",
		"The provider has no such film or series. Search again, and choose one of the results.")
)

// providersFor returns at least one provider for a work, or an error that says why there is none.
func (s *Service) providersFor(ctx context.Context, w Work) ([]provider, error) {
	settings, err := s.catalog.Settings(ctx)
	switch providers := s.providers(settings, w.Name.Kind); {
	case err != nil || len(providers) > 0:
		return providers, err
	case w.Name.Kind == teleplay.WorkAlbum:
		return nil, errAlbum
	case settings.Enabled:
		return nil, errNeedsKey
	}
	return nil, errOff
}

// Candidates returns the owner's choice for a work, and the entries for a query: a title, a title with its year, an
// IMDb id, or the address of a provider's page. Without a query it searches for the work's name, but only if that
// may be looked up anyway.
func (s *Service) Candidates(ctx context.Context, user, work int32, query string) (chosen Match, found []Candidate, err error) {
	w, err := s.catalog.Work(ctx, user, work)
	if err != nil {
		return "", nil, err
	}
	providers, err := s.providersFor(ctx, w)
	if query = strings.TrimSpace(query); query == "" && (errors.Is(err, teleplay.ErrConflict) || !w.hasConsent() || w.Match == NoMatch) {
		return w.Match, nil, nil
	} else if err != nil {
		return "", nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	var entries []entry
	if ids, ok := idsIn(query, w.Name.Kind); ok {
		var p provider
		var e entry
		if p, e, err = byIDs(ctx, providers, ids, details.ByPerson); p != nil {
			entries = []entry{e}
		}
	} else if m := titleWithYear.FindStringSubmatch(query); m != nil {
		year, _ := strconv.Atoi(m[2])
		entries, err = searchAll(ctx, providers, m[1], year)
	} else {
		entries, err = searchAll(ctx, providers, cmp.Or(query, w.Name.Title), w.Name.Year)
	}
	posters := s.previews(ctx, entries)
	for i, e := range entries {
		found = append(found, Candidate{Match(e.Source.Provider + ":" + strconv.Itoa(e.id)), posters[i], e.Details})
	}
	return w.Match, found, err
}

var (
	titleWithYear = regexp.MustCompile(`^(.+?) *\((\d{4})\)$`)
	imdbID        = regexp.MustCompile(`\btt\d{7,10}\b`)
	pageAddress   = regexp.MustCompile(`(themoviedb\.org/movie|themoviedb\.org/tv|tvmaze\.com/shows)/(\d{1,9})\b`)
)

// idsIn returns the id in a query. The address of another kind of work gives no id, because TMDB uses each number twice.
func idsIn(query string, kind teleplay.WorkKind) (ids teleplay.ProviderIDs, ok bool) {
	m := pageAddress.FindStringSubmatch(query)
	if m == nil {
		ids.IMDb = imdbID.FindString(query)
		return ids, ids.IMDb != ""
	}
	id, _ := strconv.Atoi(m[2])
	if m[1] == "tvmaze.com/shows" {
		ids.TVmaze = id
	} else if strings.HasSuffix(m[1], "/movie") == (kind == teleplay.WorkFilm) {
		ids.TMDB = id
	}
	return ids, true
}

// searchAll returns the results of all providers and years, the likely ones first. It fails only if it has none.
func searchAll(ctx context.Context, providers []provider, title string, year int) (all []entry, failure error) {
	for _, p := range providers {
		for _, year := range slices.Compact([]int{year, 0}) {
			results, _, err := p.search(ctx, title, year)
			if err != nil {
				failure = cmp.Or(failure, err)
				break
			}
			for _, r := range results {
				if !slices.ContainsFunc(all, func(e entry) bool { return e.Source == r.Source }) {
					all = append(all, r)
				}
			}
		}
	}
	if len(all) == 0 {
		return nil, failure
	}
	key := works.Key(title)
	rank := func(e entry) int {
		if !e.hasTitle(key) {
			return 2
		} else if e.Year != year {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(all, func(a, b entry) int { return rank(a) - rank(b) })
	return all[:min(len(all), maxCandidates)], nil
}

// SetMatch stores the owner's choice, which must match MatchPattern. An entry must exist. The work is then looked up
// in whichever folder it is.
func (s *Service) SetMatch(ctx context.Context, user, work int32, m Match) error {
	w, err := s.catalog.Work(ctx, user, work)
	if err != nil {
		return err
	}
	if m != Automatic && m != NoMatch {
		providers, err := s.providersFor(ctx, w)
		if err != nil {
			return err
		}
		ctx, cancel := context.WithTimeout(ctx, s.timeout)
		defer cancel()
		if p, _, err := byIDs(ctx, providers, m.ids(), details.ByPerson); err != nil {
			return err
		} else if p == nil {
			return errUnknownEntry
		}
	}
	return s.catalog.SetMatch(ctx, user, work, m)
}
