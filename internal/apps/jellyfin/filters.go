package jellyfin

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/items"
)

// addRatings adds the filters for age ratings and for the audience's rating. An episode has those of its series.
func (q *request) addRatings(out *items.Query) {
	add := func(holds workCondition) { out.WorkConditions = append(out.WorkConditions, holds) }
	if isWanted := q.names("officialratings"); isWanted != nil {
		add(func(w *items.Work) bool { return isWanted(w.Rating) })
	}
	if q.has("hasofficialrating") {
		wanted := q.flag("hasofficialrating", false)
		add(func(w *items.Work) bool { return (w.Rating != "") == wanted })
	}
	if q.has("hasparentalrating") {
		wanted := q.flag("hasparentalrating", false)
		add(func(w *items.Work) bool { return w.HasMinAge == wanted })
	}
	// Jellyfin's limits let works without a rating pass.
	if age := q.age("minofficialrating"); age != nil {
		add(func(w *items.Work) bool { return !w.HasMinAge || w.MinAge >= *age })
	}
	if age := q.age("maxofficialrating"); age != nil {
		add(func(w *items.Work) bool { return !w.HasMinAge || w.MinAge <= *age })
	}
	if q.has("mincommunityrating") {
		least, err := strconv.ParseFloat(q.text("mincommunityrating"), 64)
		if err != nil || math.IsNaN(least) {
			q.invalid = badRequest("The parameter mincommunityrating must be a number.")
		}
		add(func(w *items.Work) bool { return w.AudienceRating >= least })
	}
}

// age returns the age for which the rating in a parameter stands, or nil.
func (q *request) age(name string) *int {
	if !q.has(name) {
		return nil
	}
	age := details.MinAge(q.text(name), "US")
	if age == nil {
		q.noteUnsupported(name + "=" + q.text(name))
	}
	return age
}

// names returns a function that reports whether a parameter lists a name, or nil without the parameter.
func (q *request) names(parameter string) func(string) bool {
	wanted := q.words(parameter)
	if wanted == nil {
		return nil
	}
	return remembered(func(name string) bool { return slices.Contains(wanted, strings.ToLower(name)) })
}

var featureFilters = map[string]items.Features{
	"hassubtitles": items.Subtitles, "hastrailer": items.Trailer, "hasspecialfeature": items.OtherExtra,
	"hasthemesong": items.ThemeSong, "hasthemevideo": items.ThemeVideo,
}

// addFeatures adds the filters for subtitles, extras and resolutions. The apps' boxes SD, HD and 4K add up, and IsHD=false means SD.
func (q *request) addFeatures(out *items.Query) {
	add := func(feature items.Features, wanted bool) {
		out.Features = append(out.Features, func(f items.Features) bool { return f.Has(feature) == wanted })
	}
	for name, feature := range featureFilters {
		if q.has(name) {
			add(feature, q.flag(name, false))
		}
	}
	var resolutions items.Features
	if q.flag("ishd", false) {
		resolutions = items.HD
	} else if q.has("ishd") {
		resolutions = items.SD
	}
	if q.flag("is4k", false) {
		resolutions |= items.UHD
	} else if q.has("is4k") {
		add(items.UHD, false)
	}
	if resolutions != 0 {
		add(resolutions, true)
	}
}

// addNumbers adds the filters for the numbers of seasons, episodes, discs and songs.
func (q *request) addNumbers(out *items.Query) {
	add := func(holds func(*items.Entry) bool) { out.Conditions = append(out.Conditions, holds) }
	if q.has("indexnumber") {
		n := q.count("indexnumber", 0)
		add(func(e *items.Entry) bool {
			return e.Type.Has(items.Season|items.Episode|items.Song) && int(e.Number) == n
		})
	}
	if q.has("parentindexnumber") {
		n := q.count("parentindexnumber", 0)
		add(func(e *items.Entry) bool { return e.Type.Has(items.Episode|items.Song) && int(e.Season) == n })
	}
	if q.has("isspecialseason") {
		wanted := q.flag("isspecialseason", false)
		add(func(e *items.Entry) bool { return (e.Type == items.Season && e.Number == 0) == wanted })
	}
}

// wantsNoFiles reports whether a request asks only for discs, or for items without a file, such as future episodes.
func (q *request) wantsNoFiles() bool {
	return slices.Contains([]bool{ // a list, so that each parameter is read
		q.flag("isunaired", false), q.flag("isvirtualunaired", false), q.flag("isplaceholder", false),
		q.has("videotypes") && !q.lists("videotypes", videoFile),
		q.has("locationtypes") && !q.lists("locationtypes", "FileSystem"), q.lists("excludelocationtypes", "FileSystem"),
	}, true)
}

// markFilters has the words of the parameter Filters that addMarks and filter apply.
var markFilters = strings.Fields("isfavorite isfavoriteorlikes likes isplayed isunplayed isresumable isfolder isnotfolder ismissing")

// noteUnknownWords notes the filters and the types of items that no list has.
func (q *request) noteUnknownWords() {
	for _, word := range q.words("filters") {
		if !slices.Contains(markFilters, word) {
			q.noteUnsupported("filters=" + word)
		}
	}
	unknown := q.words("includeitemtypes")
	for name := range libraryTypes {
		unknown = slices.DeleteFunc(unknown, func(word string) bool { return strings.EqualFold(word, string(name)) })
	}
	for _, word := range unknown {
		q.noteUnsupported("includeitemtypes=" + word)
	}
}
