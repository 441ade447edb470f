package lookup

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

const (
	tmdbName = "tmdb"
	// maxPages is how many pages of 20 results one search reads.
	maxPages = 3
)

// tmdb uses version 3 of TMDB's API.
type tmdb struct {
	client   *client
	images   string
	settings Settings
	kind     teleplay.WorkKind
}

// tmdbWork is a film or a series. They have different names for most fields.
type tmdbWork struct {
	ID            int
	Title, Name   string
	OriginalTitle string `json:"original_title"`
	OriginalName  string `json:"original_name"`
	Released      string `json:"release_date"`
	FirstAired    string `json:"first_air_date"`
	Overview      string
	Poster        string `json:"poster_path"`
	Backdrop      string `json:"backdrop_path"`
	Runtime       int
	Genres        []struct{ Name string }
	Seasons       []struct {
		Number int `json:"season_number"`
	}
	External struct {
		IMDb string `json:"imdb_id"`
		TVDB int    `json:"tvdb_id"`
	} `json:"external_ids"`
	Alternative  struct{ Titles, Results []struct{ Title string } } `json:"alternative_titles"`
	Translations struct {
		Translations []struct {
			Language string `json:"iso_639_1"`
			Data     struct{ Title, Name, Overview string }
		}
	}
	FilmRatings   struct{ Results []tmdbRating } `json:"release_dates"`
	SeriesRatings struct{ Results []tmdbRating } `json:"content_ratings"`

	Tagline    string
	Average    float64               `json:"vote_average"`
	Collection struct{ Name string } `json:"belongs_to_collection"`
	Credits    struct {
		Cast []struct{ Name, Character string }
		Crew []struct{ Name, Job string }
	}
}

type tmdbRating struct {
	Country  string `json:"iso_3166_1"`
	Rating   string
	Releases []struct{ Certification string } `json:"release_dates"`
}

// forKind returns the first word for films, and the second one for series.
func (t tmdb) forKind(film, series string) string {
	if t.kind == teleplay.WorkFilm {
		return film
	}
	return series
}

func (t tmdb) path(id int) string { return t.forKind("/movie/", "/tv/") + strconv.Itoa(id) }

func (t tmdb) get(ctx context.Context, path string, parameters url.Values, v any) error {
	query, token := url.Values{"language": {t.settings.Language}}, string(t.settings.Key)
	maps.Copy(query, parameters)
	if !strings.Contains(token, ".") {
		query.Set("api_key", token)
		token = ""
	}
	return t.client.getJSON(ctx, "/3"+path, query, token, v)
}

func (t tmdb) search(ctx context.Context, title string, year int) (found []entry, complete bool, err error) {
	query := url.Values{"query": {title}, "include_adult": {"false"}}
	if year != 0 {
		query.Set(t.forKind("primary_release_year", "first_air_date_year"), strconv.Itoa(year))
	}
	for page := 1; page <= maxPages && !complete; page++ {
		var answer struct {
			Results []tmdbWork
			Pages   int `json:"total_pages"`
		}
		query.Set("page", strconv.Itoa(page))
		if err := t.get(ctx, t.forKind("/search/movie", "/search/tv"), query, &answer); err != nil {
			return nil, false, t.client.searchError(err)
		}
		for _, w := range answer.Results {
			found = append(found, t.convert(w))
		}
		complete = page >= answer.Pages
	}
	return found, complete, nil
}

func (t tmdb) resolve(ctx context.Context, ids teleplay.ProviderIDs) (int, error) {
	if ids.TMDB != 0 {
		return ids.TMDB, nil
	}
	sources := [][2]string{{"imdb_id", imdbID.FindString(ids.IMDb)}}
	if ids.TVDB != 0 && t.kind == teleplay.WorkSeries {
		sources = append(sources, [2]string{"tvdb_id", strconv.Itoa(ids.TVDB)})
	}
	for _, source := range sources {
		if source[1] == "" {
			continue
		}
		var answer struct {
			Films  []tmdbWork `json:"movie_results"`
			Series []tmdbWork `json:"tv_results"`
		}
		if err := t.get(ctx, "/find/"+source[1], url.Values{"external_source": {source[0]}}, &answer); unlessNotFound(err) != nil {
			return 0, err
		}
		found := answer.Series
		if t.kind == teleplay.WorkFilm {
			found = answer.Films
		}
		if len(found) == 1 {
			return found[0].ID, nil
		}
	}
	return 0, teleplay.ErrNotFound
}

func (t tmdb) entry(ctx context.Context, id int) (entry, error) {
	var w tmdbWork
	more := "alternative_titles,translations,external_ids,credits," + t.forKind("release_dates", "content_ratings")
	err := t.get(ctx, t.path(id), url.Values{"append_to_response": {more}}, &w)
	if err == nil && w.ID == 0 {
		err = t.client.unreadable()
	}
	return t.convert(w), err
}

func (t tmdb) convert(w tmdbWork) entry {
	e := entry{id: w.ID, minutes: w.Runtime, preview: t.picture("w154", w.Poster), Details: details.Details{
		Title:         cmp.Or(w.Title, w.Name),
		OriginalTitle: cmp.Or(w.OriginalTitle, w.OriginalName),
		Plot:          w.Overview,
		Year:          yearOf(cmp.Or(w.Released, w.FirstAired)),
		IDs:           teleplay.ProviderIDs{TMDB: w.ID, TVDB: w.External.TVDB, IMDb: imdbID.FindString(w.External.IMDb)},
		Source:        details.Source{Provider: tmdbName, URL: "https://www.themoviedb.org" + t.path(w.ID)},
		Pictures:      map[string]string{},
	}}
	e.addPicture(details.Poster, t.picture("w500", w.Poster))
	e.addPicture(details.Backdrop, t.picture("w1280", w.Backdrop))
	e.Tagline, e.Collection, e.AudienceRating = w.Tagline, w.Collection.Name, w.Average
	for _, p := range w.Credits.Crew {
		if p.Job == "Director" {
			e.People = append(e.People, works.Person{Name: p.Name, Job: works.Director})
		}
	}
	for _, p := range w.Credits.Cast {
		e.People = append(e.People, works.Person{Name: p.Name, Job: works.Actor, Role: p.Character})
	}
	for _, s := range w.Seasons {
		e.addSeason(s.Number)
	}
	for _, g := range w.Genres {
		e.Genres = append(e.Genres, g.Name)
	}
	for _, a := range slices.Concat(w.Alternative.Titles, w.Alternative.Results) {
		e.otherTitles = append(e.otherTitles, a.Title)
	}
	for _, one := range w.Translations.Translations {
		e.otherTitles = append(e.otherTitles, cmp.Or(one.Data.Title, one.Data.Name))
		if one.Language == "en" {
			e.Plot = cmp.Or(e.Plot, one.Data.Overview)
		}
	}
	for _, r := range slices.Concat(w.FilmRatings.Results, w.SeriesRatings.Results) {
		if r.Country == t.settings.Country {
			e.addRating(r.Rating, r.Country)
			for _, release := range r.Releases {
				e.addRating(release.Certification, r.Country)
			}
		}
	}
	return e
}

var picturePath = regexp.MustCompile(`^/[\w-]+\.(jpg|jpeg|png|webp)$`)

func (t tmdb) picture(size, path string) string {
	if !picturePath.MatchString(path) {
		return ""
	}
	return t.images + "/t/p/" + size + path
}

func (t tmdb) episodes(ctx context.Context, e entry, seasons []int) (all []details.Episode, err error) {
	for _, season := range seasons {
		if !slices.Contains(e.seasons, season) {
			continue
		}
		episodes, err := t.season(ctx, e.id, season, t.settings.Language)
		if err != nil {
			return nil, err
		}
		if !t.settings.isEnglish() && slices.ContainsFunc(episodes, func(e details.Episode) bool { return e.Plot == "" }) {
			english, err := t.season(ctx, e.id, season, "en")
			if err != nil {
				return nil, err
			}
			for i, own := range episodes {
				if at := slices.IndexFunc(english, func(e details.Episode) bool { return e.Episode == own.Episode }); at >= 0 {
					episodes[i].Title, episodes[i].Plot = cmp.Or(own.Title, english[at].Title), cmp.Or(own.Plot, english[at].Plot)
				}
			}
		}
		all = append(all, episodes...)
	}
	return all, nil
}

func (t tmdb) season(ctx context.Context, id, season int, language string) (all []details.Episode, err error) {
	var answer struct {
		Episodes []struct {
			Number         int `json:"episode_number"`
			Name, Overview string
			Still          string `json:"still_path"`
			Aired          string `json:"air_date"`
		}
	}
	err = t.get(ctx, fmt.Sprint(t.path(id), "/season/", season), url.Values{"language": {language}}, &answer)
	for _, e := range answer.Episodes {
		if e.Overview == "" && onlyCounts(e.Name, e.Number) {
			e.Name = ""
		}
		episode := details.Episode{
			Season:  season,
			Episode: e.Number,
			Title:   e.Name,
			Plot:    e.Overview,
			Picture: t.picture("w300", e.Still),
		}
		all = appendEpisode(all, episode, e.Aired)
	}
	return all, unlessNotFound(err)
}
