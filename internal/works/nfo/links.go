package nfo

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
)

// Only the ids in these links are used. The node never requests a URL from a file.
var (
	imdbLink   = regexp.MustCompile(`(?:\bimdb\.[a-z.]+/(?:[a-z-]+/)?title[/?](?:tt)?|^\s*tt)(\d{7,10})\b`)
	filmLink   = regexp.MustCompile(`\bthemoviedb\.org/movie/(\d{1,9})\b`)
	showLink   = regexp.MustCompile(`\bthemoviedb\.org/tv/(\d{1,9})\b`)
	tvdbLink   = regexp.MustCompile(`\bthetvdb\.com/(?:\S*[?&]id=|(?:dereferrer/)?series/)(\d{5,9})(?:[\s&/]|$)`)
	tvmazeLink = regexp.MustCompile(`\btvmaze\.com/shows/(\d{1,9})\b`)
)

// withLinks gives the first entry the ids that it lacks and that links in the text have. Without an entry,
// the links are one.
func withLinks(entries []Entry, text string) []Entry {
	text = strings.ToLower(text)
	number := func(link *regexp.Regexp) int {
		n, _ := strconv.Atoi(onlyID(link, text))
		return n
	}
	var e Entry
	if len(entries) > 0 {
		e = entries[0]
	}
	if id := onlyID(imdbLink, text); id != "" {
		e.IDs.IMDb = cmp.Or(e.IDs.IMDb, "tt"+id)
	}
	// TMDB gives the same number to a film and to a series.
	if film := number(filmLink); film != 0 && (e.Kind == "" || e.Kind == Movie) {
		e.Kind, e.IDs.TMDB = Movie, cmp.Or(e.IDs.TMDB, film)
	}
	if tmdb, tvdb, tvmaze := number(showLink), number(tvdbLink), number(tvmazeLink); tmdb+tvdb+tvmaze != 0 && (e.Kind == "" || e.Kind == Show) {
		e.Kind, e.IDs.TMDB, e.IDs.TVDB, e.IDs.TVmaze = Show, cmp.Or(e.IDs.TMDB, tmdb), cmp.Or(e.IDs.TVDB, tvdb), cmp.Or(e.IDs.TVmaze, tvmaze)
	}
	if len(entries) > 0 {
		entries[0] = e
	} else if e.Kind != "" || e.IDs.IMDb != "" {
		entries = []Entry{e}
	}
	return entries
}

// onlyID returns the id in the links of one provider, or "" if they lead to different works.
func onlyID(link *regexp.Regexp, text string) (id string) {
	for _, m := range link.FindAllStringSubmatch(text, -1) {
		if id != "" && id != m[1] {
			return ""
		}
		id = m[1]
	}
	return id
}
