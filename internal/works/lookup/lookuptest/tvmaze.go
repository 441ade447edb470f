package lookuptest

import (
	"cmp"
	"fmt"
	"html"
	"net/http"
	"slices"
	"strconv"
	"time"
)

func (f *Fake) serveTVmaze(w http.ResponseWriter, r *http.Request, path []string) {
	query, origin := r.URL.Query(), cmp.Or(r.URL.Scheme, "http")+"://"+r.Host
	e, exists := find(f.TVmaze, func(e Entry) bool {
		return strconv.Itoa(e.ID) == path[1] || (e.IMDb != "" && e.IMDb == query.Get("imdb")) || strconv.Itoa(e.TVDB) == query.Get("thetvdb")
	})
	switch {
	case !f.allow(1, 20, 10*time.Second):
		send(w, 429, object{"name": "Too Many Requests", "message": "", "code": 0, "status": 429})
	case path[0] == "search" && path[1] == "shows":
		results := []object{}
		for _, e := range search(f.TVmaze, query.Get("q"), func(Entry) bool { return true }) {
			results = append(results, object{"score": 0.9, "show": e.tvmazeShow(origin, nil)})
		}
		send(w, 200, results[:min(10, len(results))])
	case exists && path[0] == "lookup":
		http.Redirect(w, r, fmt.Sprint(origin, "/shows/", e.ID), http.StatusMovedPermanently)
	case exists && path[0] == "shows" && path[2] == "":
		send(w, 200, e.tvmazeShow(origin, query["embed[]"]))
	case exists && path[0] == "shows" && path[2] == "episodes":
		var episodes []object
		for _, season := range e.Seasons {
			episodes = append(episodes,
				object{
					"season": season, "number": 1, "name": "Start", "airdate": e.aired(season, 1),
					"summary": "<p>It begins.</p>", "image": tvmazeImage(origin, "still", e.ID),
				},
				object{"season": season, "number": 2, "name": "End", "airdate": "", "summary": nil, "image": nil})
		}
		send(w, 200, episodes)
	default:
		send(w, 404, object{"name": "Not Found", "message": "", "code": 0, "status": 404})
	}
}

func tvmazeImage(origin, name string, id int) object {
	return object{
		"medium":   fmt.Sprintf("%s/uploads/images/medium/%s%d.jpg", origin, name, id),
		"original": fmt.Sprintf("%s/uploads/images/original_untouched/%s%d.jpg", origin, name, id),
	}
}

func (e Entry) tvmazeShow(origin string, embed []string) object {
	o := object{
		"id": e.ID, "name": e.Title, "genres": []string{"Drama"}, "premiered": nil, "image": nil, "rating": object{"average": orNull(e.Average)},
		"summary":   "<p><b>" + html.EscapeString(e.Title) + "</b> is a show.</p><p>Cats &amp; dogs.</p>",
		"externals": object{"tvrage": nil, "thetvdb": orNull(e.TVDB), "imdb": orNull(e.IMDb)},
	}
	if e.Year != 0 {
		o["premiered"] = e.aired(1, 1)
	}
	embedded := map[string][]object{"akas": {}, "seasons": {}, "images": {}, "cast": {}}
	for _, actor := range e.Cast {
		embedded["cast"] = append(embedded["cast"], object{"person": object{"name": actor[0]}, "character": object{"name": actor[1]}})
	}
	if !e.NoPoster {
		o["image"] = tvmazeImage(origin, "poster", e.ID)
		for _, kind := range []string{"banner", "background"} {
			original := object{"url": tvmazeImage(origin, kind, e.ID)["original"]}
			embedded["images"] = append(embedded["images"], object{"type": kind, "resolutions": object{"original": original}})
		}
	}
	for _, name := range e.Alternative {
		embedded["akas"] = append(embedded["akas"], object{"name": name, "country": nil})
	}
	for _, n := range e.Seasons {
		embedded["seasons"] = append(embedded["seasons"], object{"number": n, "image": nil})
	}
	for name := range embedded {
		if !slices.Contains(embed, name) {
			delete(embedded, name)
		}
	}
	if len(embedded) > 0 {
		o["_embedded"] = embedded
	}
	return o
}
