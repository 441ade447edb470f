package lookuptest

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
)

func (f *Fake) serveTMDB(w http.ResponseWriter, r *http.Request, path []string) {
	query := r.URL.Query()
	fail := func(status, code int, message string) {
		send(w, status, object{"success": false, "status_code": code, "status_message": message})
	}
	language, _, _ := strings.Cut(cmp.Or(query.Get("language"), "en"), "-")
	e, exists := find(f.TMDB, func(e Entry) bool { return e.tmdbKind() == path[0] && strconv.Itoa(e.ID) == path[1] })
	season, _ := strconv.Atoi(path[3])
	switch {
	case query.Get("api_key") != Key && r.Header.Get("Authorization") != "Bearer "+Token:
		fail(401, 7, "Invalid API key: You must be granted a valid key.")
	case !f.allow(0, 40, time.Second):
		fail(429, 25, "Your request count is over the allowed limit of (40).")
	case path[0] == "configuration":
		send(w, 200, object{"images": object{"secure_base_url": "https://" + r.Host + "/t/p/", "poster_sizes": []string{"w342", "w500", "original"}}})
	case path[0] == "search":
		year, _ := strconv.Atoi(query.Get(map[string]string{"movie": "primary_release_year", "tv": "first_air_date_year"}[path[1]]))
		found := search(f.TMDB, query.Get("query"), func(e Entry) bool { return e.tmdbKind() == path[1] && (year == 0 || e.Year == year) })
		page, _ := strconv.Atoi(query.Get("page"))
		page, results := max(page, 1), []object{}
		for _, e := range found[min(len(found), 20*page-20):min(len(found), 20*page)] {
			results = append(results, e.tmdbResult(language))
		}
		send(w, 200, object{"page": page, "results": results, "total_pages": max(1, (len(found)+19)/20), "total_results": len(found)})
	case path[0] == "find":
		results := map[string][]object{"movie_results": {}, "tv_results": {}, "person_results": {}}
		for _, e := range f.TMDB {
			if map[string]string{"imdb_id": e.IMDb, "tvdb_id": strconv.Itoa(e.TVDB)}[query.Get("external_source")] == path[1] {
				results[e.tmdbKind()+"_results"] = append(results[e.tmdbKind()+"_results"], e.tmdbResult(language))
			}
		}
		send(w, 200, results)
	case exists && path[2] == "":
		send(w, 200, e.tmdbDetails(language, strings.Split(query.Get("append_to_response"), ",")))
	case exists && path[2] == "season" && slices.Contains(e.Seasons, season):
		send(w, 200, e.tmdbSeason(language, season))
	default:
		fail(404, 34, "The resource you requested could not be found.")
	}
}

func (e Entry) tmdbKind() string { return pick(e, "movie", "tv") }

func pick(e Entry, film, series string) string {
	if e.Seasons == nil {
		return film
	}
	return series
}

func orNull[T comparable](v T) any {
	if v == *new(T) {
		return nil
	}
	return v
}

// texts returns no plot for a language without a translation.
func (e Entry) texts(language string) (title, plot string) {
	if language == "en" {
		return e.Title, "About " + e.Title + "."
	} else if language == "de" && e.German != "" {
		return e.German, "Über " + e.German + "."
	}
	return cmp.Or(e.Original, e.Title), ""
}

func (e Entry) tmdbResult(language string) object {
	title, plot := e.texts(language)
	o := object{
		"id": e.ID, "adult": false, "overview": plot, "poster_path": nil, "backdrop_path": nil, "genre_ids": []int{18},
		pick(e, "release_date", "first_air_date"):  "",
		pick(e, "title", "name"):                   title,
		pick(e, "original_title", "original_name"): cmp.Or(e.Original, e.Title),
	}
	if e.Year != 0 {
		o[pick(e, "release_date", "first_air_date")] = e.aired(1, 1)
	}
	if !e.NoPoster {
		o["poster_path"], o["backdrop_path"] = fmt.Sprintf("/poster%d.jpg", e.ID), fmt.Sprintf("/backdrop%d.jpg", e.ID)
	}
	return o
}

func (e Entry) tmdbDetails(language string, appended []string) object {
	o := e.tmdbResult(language)
	delete(o, "genre_ids")
	o["genres"] = []object{{"id": 18, "name": "Drama"}}
	titles, translations, ratings, seasons := []object{}, []object{}, []object{}, []object{}
	for _, title := range e.Alternative {
		titles = append(titles, object{"iso_3166_1": "GB", "title": title, "type": ""})
	}
	for _, language := range []string{"de", "en"} {
		title, plot := e.texts(language)
		translations = append(translations, object{"iso_639_1": language, "data": object{pick(e, "title", "name"): title, "overview": plot}})
	}
	for country, rating := range e.Ratings {
		var releases []object
		for one := range strings.SplitSeq(rating, ",") {
			releases = append(releases, object{"certification": one, "type": 3})
		}
		if e.Seasons == nil {
			ratings = append(ratings, object{"iso_3166_1": country, "release_dates": releases})
		} else {
			ratings = append(ratings, object{"iso_3166_1": country, "rating": rating})
		}
	}
	for _, n := range e.Seasons {
		seasons = append(seasons, object{"season_number": n, "episode_count": 2, "poster_path": fmt.Sprintf("/season%d-%d.jpg", e.ID, n)})
	}
	cast, crew := []object{}, []object{{"name": "Sample Photographer", "department": "Camera", "job": "Director of Photography"}}
	for i, actor := range e.Cast {
		cast = append(cast, object{"name": actor[0], "character": actor[1], "order": i})
	}
	if e.Director != "" {
		crew = append(crew, object{"name": e.Director, "department": "Directing", "job": "Director"})
	}
	o["tagline"], o["vote_average"], o["belongs_to_collection"] = e.Tagline, e.Average, nil
	if e.Collection != "" {
		o["belongs_to_collection"] = object{"id": 1, "name": e.Collection}
	}
	ids := object{"imdb_id": orNull(e.IMDb)}
	if e.Seasons == nil {
		o["runtime"] = e.Minutes
	} else {
		o["seasons"], ids["tvdb_id"] = seasons, orNull(e.TVDB)
	}
	for name, part := range (object{
		"alternative_titles": object{pick(e, "titles", "results"): titles}, "translations": object{"translations": translations},
		"external_ids": ids, pick(e, "release_dates", "content_ratings"): object{"results": ratings}, "credits": object{"cast": cast, "crew": crew},
	}) {
		if slices.Contains(appended, name) {
			o[name] = part
		}
	}
	return o
}

// tmdbSeason has a translation only for the first episode, and none in Chinese.
func (e Entry) tmdbSeason(language string, season int) object {
	var episodes []object
	for n := 1; n <= 2; n++ {
		title, plot := fmt.Sprintf("Part %d of %d", n, season), "It goes on."
		if language != "en" {
			title, plot = []string{"Anfang", "Folge 2"}[n-1], []string{"Es beginnt.", ""}[n-1]
		}
		if language == "zh" {
			title, plot = fmt.Sprintf("第 %d 集", n), ""
		}
		episodes = append(episodes, object{
			"season_number": season, "episode_number": n, "name": title, "overview": plot, "air_date": e.aired(season, n),
			"still_path": fmt.Sprintf("/still%d-%d-%d.jpg", e.ID, season, n),
		})
	}
	return object{"season_number": season, "episodes": episodes}
}
