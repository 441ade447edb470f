package api

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// lookupRoutes change what is looked up at TMDB and TVmaze, and the matches of works.
type lookupRoutes struct{}

func withLookups(h func(context.Context, *request, *lookup.Service) error) handler {
	return func(ctx context.Context, q *request) error {
		return h(ctx, q, q.leader.parts.Lookups)
	}
}

type lookupSettingsJSON struct {
	Enabled  bool    `json:"enabled"`
	HasKey   bool    `json:"has_key"`
	Language string  `json:"language"`
	Country  string  `json:"country"`
	Problem  *string `json:"problem"`
}

// getSettings handles GET /api/admin/lookups. It never returns the key.
func (lookupRoutes) getSettings(ctx context.Context, q *request, l *lookup.Service) error {
	s, problem, err := l.Settings(ctx)
	return q.respond(200, lookupSettingsJSON{s.Enabled, s.Key != "", s.Language, s.Country, shapes.NullIfEmpty(problem)}, err)
}

// setSettings handles PUT /api/admin/lookups.
func (rt lookupRoutes) setSettings(ctx context.Context, q *request, l *lookup.Service) error {
	var in struct {
		Enabled  *bool   `json:"enabled"`
		Key      *string `json:"tmdb_key"`
		Language string  `json:"language"`
		Country  string  `json:"country"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	s := lookup.Settings{Language: in.Language, Country: in.Country}
	if in.Key != nil {
		s.Key = lookup.Key(*in.Key)
	}
	switch {
	case in.Enabled == nil:
		return invalidField("enabled", "enabled must be true or false")
	case !lookup.KeyPattern().MatchString(string(s.Key)):
		return invalidField("tmdb_key", "the key must be TMDB's API key, which has 32 characters, or its read access token")
	case !lookup.LanguagePattern.MatchString(s.Language):
		return invalidField("language", "the language must be a code such as en or pt-BR")
	case !lookup.CountryPattern.MatchString(s.Country):
		return invalidField("country", "the country must be a code such as US or DE")
	}
	s.Enabled = *in.Enabled
	if err := l.SetSettings(ctx, s, in.Key == nil); err != nil {
		return err
	}
	return rt.getSettings(ctx, q, l)
}

type consentJSON struct {
	Enabled  bool    `json:"enabled"`
	HasKey   bool    `json:"has_key"`
	Folders  []int32 `json:"folder_ids"`
	Releases bool    `json:"releases"`
	Logo     *string `json:"tmdb_logo_url"`
}

// getConsent handles GET /api/lookups.
func (lookupRoutes) getConsent(ctx context.Context, q *request, l *lookup.Service) error {
	s, _, err := l.Settings(ctx)
	if err != nil {
		return err
	}
	var c lookup.Consent
	if !q.viewer.Child { // it names folders that a child may not see
		c, err = l.Consent(ctx, q.viewer.User.ID)
	}
	return q.respond(200, consentJSON{s.Enabled, s.Key != "", append([]int32{}, c.Folders...), c.Releases, shapes.NullIfEmpty(s.Logo)}, err)
}

// setConsent handles PUT /api/lookups.
func (rt lookupRoutes) setConsent(ctx context.Context, q *request, l *lookup.Service) error {
	var in struct {
		Folders  []int32 `json:"folder_ids"`
		Releases *bool   `json:"releases"`
	}
	switch err := q.readBody(&in); {
	case err != nil:
		return err
	case in.Folders == nil || len(in.Folders) > lookup.MaxFolders || slices.ContainsFunc(in.Folders, func(id int32) bool { return id < 1 }):
		return invalidField("folder_ids", fmt.Sprintf("folder_ids must list the ids of at most %d folders; the list may be empty", lookup.MaxFolders))
	case in.Releases == nil:
		return invalidField("releases", "releases must be true or false")
	}
	if err := l.SetConsent(ctx, q.viewer.User.ID, lookup.Consent{Folders: in.Folders, Releases: *in.Releases}); err != nil {
		return err
	}
	return rt.getConsent(ctx, q, l)
}

type candidatesJSON struct {
	Match      lookup.Match    `json:"match"`
	Candidates []candidateJSON `json:"candidates"`
}

type candidateJSON struct {
	Match         lookup.Match `json:"match"`
	Provider      string       `json:"provider"`
	URL           string       `json:"url"`
	Title         string       `json:"title"`
	OriginalTitle *string      `json:"original_title"`
	Year          *int         `json:"year"`
	Plot          *string      `json:"plot"`
	Poster        *string      `json:"poster_url"`
}

// listCandidates handles POST /api/works/{id}/candidates. It is no GET, because it sends a title to a provider.
func (lookupRoutes) listCandidates(ctx context.Context, q *request, l *lookup.Service) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	var in struct {
		Query string `json:"query"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if utf8.RuneCountInString(in.Query) > 200 {
		return invalidInput("query", texts.New("the query must have at most 200 characters"))
	}
	chosen, found, err := l.Candidates(ctx, q.viewer.User.ID, id, in.Query)
	return q.respond(200, candidatesJSON{chosen, slicesx.Map(found, func(c lookup.Candidate) candidateJSON {
		return candidateJSON{
			Match:         c.Match,
			Provider:      c.Source.Provider,
			URL:           c.Source.URL,
			Title:         c.Title,
			OriginalTitle: shapes.NullIfEmpty(c.OriginalTitle),
			Year:          shapes.NullIfZero(c.Year),
			Plot:          shapes.NullIfEmpty(strings.TrimSpace(c.Plot)),
			Poster:        shapes.NullIfEmpty(c.Poster),
		}
	})}, err)
}

// setMatch handles PUT /api/works/{id}/match.
func (lookupRoutes) setMatch(ctx context.Context, q *request, l *lookup.Service) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	var in struct {
		Match lookup.Match `json:"match"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if !lookup.MatchPattern.MatchString(string(in.Match)) {
		return invalidField("match", "the match must be automatic, none, or that of a candidate, such as tmdb:348")
	}
	return q.respondEmpty(l.SetMatch(ctx, q.viewer.User.ID, id, in.Match))
}
