// Package lookup finds films and series at TMDB and TVmaze. It decides which titles may be sent
// (settings.go), and which entry of a provider is certainly a work (matching.go). A missing poster is better
// than a wrong one, so any doubt means no match.
package lookup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"golang.org/x/time/rate"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

// Catalog stores what people have decided; catalog/internal/workstore implements it, and describes the methods.
type Catalog interface {
	Settings(ctx context.Context) (Settings, error)
	SetSettings(ctx context.Context, s Settings) error
	Consent(ctx context.Context, user int32) (Consent, error)
	SetConsent(ctx context.Context, user int32, c Consent) error
	Work(ctx context.Context, user, id int32) (Work, error)
	SetMatch(ctx context.Context, user, work int32, m Match) error
}

// Work has the catalog's data about a film or a series.
type Work struct {
	Name           works.Name
	Match          Match
	InChosenFolder bool // one of its videos is in or below one of Consent.Folders
	Releases       bool // Consent.Releases of its owner
}

// Options configure a Service.
type Options struct {
	Catalog Catalog
	// These are origins, such as "https://api.tvmaze.com"; "" = that of the provider. If only TMDB is set,
	// the pictures and the logo come from there too.
	TMDB, TMDBImages, TVmaze string
	Transport                http.RoundTripper // nil = http.DefaultTransport, which follows HTTPS_PROXY
	// Timeout is how long a person waits for a provider; 0 = 8 seconds. Pictures get a quarter of it, and one request of
	// the worker gets three times as long.
	Timeout time.Duration
}

// Service implements details.Lookup, and lets people change settings and matches. It is safe for concurrent use.
type Service struct {
	catalog      Catalog
	timeout      time.Duration
	tmdb, tvmaze *client
	tmdbImages   string
	pictures     *client
	website      *client // has TMDB's logo
}

// New returns a Service.
func New(o Options) *Service {
	s := &Service{catalog: o.Catalog, timeout: cmp.Or(o.Timeout, 8*time.Second), tmdbImages: cmp.Or(o.TMDBImages, o.TMDB, "https://image.tmdb.org")}
	newClient := func(name string, limiter *rate.Limiter, origins ...string) *client {
		return &client{
			name:      name,
			origins:   origins,
			limiter:   limiter,
			timeout:   3 * s.timeout,
			permit:    s.permit,
			transport: cmp.Or(o.Transport, http.DefaultTransport),
		}
	}
	// TMDB allows about 40 requests in a second, and TVmaze 20 in 10 seconds.
	s.tmdb = newClient("TMDB", rate.NewLimiter(20, 10), cmp.Or(o.TMDB, "https://api.themoviedb.org"))
	s.tvmaze = newClient("TVmaze", rate.NewLimiter(rate.Every(time.Second), 9), cmp.Or(o.TVmaze, "https://api.tvmaze.com"))
	s.tmdb.onlyJSON = true
	s.pictures = newClient("The provider's picture server", rate.NewLimiter(20, 10), s.tmdbImages, s.tvmaze.origins[0], "https://static.tvmaze.com")
	s.website = newClient("TMDB's website", s.pictures.limiter, cmp.Or(o.TMDBImages, o.TMDB, "https://www.themoviedb.org"))
	return s
}

// provider is TMDB or TVmaze, for one kind of works. Methods fail with ErrNotFound if there is no such entry.
type provider interface {
	// search returns entries that have only their titles, years and plots; year 0 = any. complete is false if
	// the provider has more results.
	search(ctx context.Context, title string, year int) (found []entry, complete bool, err error)
	// resolve returns the provider's own id for other ids.
	resolve(ctx context.Context, ids teleplay.ProviderIDs) (int, error)
	// entry returns all about a work but its episodes.
	entry(ctx context.Context, id int) (entry, error)
	// episodes returns at least those of these seasons.
	episodes(ctx context.Context, e entry, seasons []int) ([]details.Episode, error)
}

// providers returns those that have this kind of works, the preferred one first.
func (s *Service) providers(settings Settings, kind teleplay.WorkKind) (all []provider) {
	if settings.Enabled && settings.Key != "" && (kind == teleplay.WorkFilm || kind == teleplay.WorkSeries) {
		all = append(all, tmdb{s.tmdb, s.tmdbImages, settings, kind})
	}
	if settings.Enabled && kind == teleplay.WorkSeries {
		all = append(all, tvmaze{s.tvmaze})
	}
	return all
}

// allowed returns the providers that may be asked for a work without a person's request.
func (s *Service) allowed(ctx context.Context, q details.Question) ([]provider, Settings, Match, error) {
	settings, err := s.catalog.Settings(ctx)
	providers := s.providers(settings, q.Name.Kind)
	if err != nil || len(providers) == 0 {
		return nil, settings, "", err
	}
	w, err := s.catalog.Work(ctx, q.Owner, q.Work)
	if err != nil || w.Match == NoMatch || (w.Match == Automatic && !w.hasConsent()) {
		return nil, settings, "", unlessNotFound(err)
	}
	return providers, settings, w.Match, nil
}

// Conditions implements details.Lookup.
func (s *Service) Conditions(ctx context.Context, q details.Question) (string, error) {
	providers, settings, match, err := s.allowed(ctx, q)
	if len(providers) == 0 {
		return "", err
	}
	return fmt.Sprintln(len(providers), settings.Language, settings.Country, match), nil
}

// Find implements details.Lookup.
func (s *Service) Find(ctx context.Context, q details.Question) (*details.Details, error) {
	providers, _, match, err := s.allowed(ctx, q)
	if len(providers) == 0 {
		return nil, err
	}
	p, e, err := decide(ctx, providers, match, q)
	if err != nil || p == nil {
		return nil, err
	}
	if q.Name.Kind == teleplay.WorkSeries {
		if e.Episodes, err = p.episodes(ctx, e, q.Seasons); unlessNotFound(err) != nil {
			return nil, err
		}
		e.Episodes = slices.DeleteFunc(e.Episodes, func(one details.Episode) bool { return !slices.Contains(q.Seasons, one.Season) })
	}
	return &e.Details, nil
}

// Picture implements details.Lookup. It fails with ErrDenied for a URL that is not on a provider's server.
func (s *Service) Picture(ctx context.Context, url string) ([]byte, error) {
	picture, err := s.pictures.get(ctx, url, "")
	s.pictures.noteProblem(ctx, err)
	return picture, err
}

func unlessNotFound(err error) error {
	if errors.Is(err, teleplay.ErrNotFound) {
		return nil
	}
	return err
}
