package works

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// yearBeforeSeason matches the name of a folder such as "2019 - Season 1" or "(2019) Season 1".
var yearBeforeSeason = regexp.MustCompile(`^(?:[(\[]((?:19|20)\d\d)[)\]]|((?:19|20)\d\d) -)[ ._-]*(.+)`)

// cutYearOfSeason removes the year from the start of the name of a season's folder, which is in the folder of its
// series. Elsewhere the number is a title, as in "TV/1923 - Season 1".
func (f *folder) cutYearOfSeason() (name string, year int) {
	m := yearBeforeSeason.FindStringSubmatch(f.text)
	if m == nil || f.home.general || f.home.asShow.Key == m[1]+m[2] {
		return f.text, 0
	}
	year, _ = strconv.Atoi(m[1] + m[2])
	return m[3], year
}

// seriesYear has the videos of one title whose names or seasons have the same year.
type seriesYear struct {
	places                  []*Place
	firstSeason, lastSeason int  // 0 = it has only specials and extras
	named                   bool // the year can be the one in which the series began
	sure                    bool // the year cannot be that of a season
}

// joinSeasons gives all seasons of a series one year, even if their names have the years in which they were made.
func joinSeasons(videos []*video) {
	type titleIn struct {
		home *folder
		key  string
	}
	titles := map[titleIn]map[int]*seriesYear{}
	for _, v := range videos {
		p, home, season := v.place, v.folder.home, v.folder.nearest(ofSeason)
		year, ofSeason := p.Work.Year, false
		if season != nil && season.series.Year == 0 {
			year = cmp.Or(year, season.Film.Year)
			ofSeason = year == season.Film.Year
		}
		if p.Work.Kind != teleplay.WorkSeries || year == 0 {
			continue
		}
		t := titleIn{home, p.Work.Key}
		if titles[t] == nil {
			titles[t] = map[int]*seriesYear{}
		}
		y := cmp.Or(titles[t][year], &seriesYear{})
		titles[t][year], y.places = y, append(y.places, p)
		if p.Season > 0 {
			y.firstSeason, y.lastSeason = min(cmp.Or(y.firstSeason, p.Season), p.Season), max(y.lastSeason, p.Season)
		}
		y.named = y.named || (p.Work.Year > 0 && (!ofSeason || p.Season == 1 || year == home.asShow.Year))
		y.sure = y.sure || (!ofSeason && (season == nil || home.general || home.asShow.Key != p.Work.Key))
	}
	for _, years := range titles {
		setYears(years)
	}
}

// setYears divides the years of one title into series. Another series begins with a second year that is sure to be
// that of a series, and where the numbers of the seasons begin again after a pause.
func setYears(years map[int]*seriesYear) {
	type series struct {
		places                         []*Place
		first, last, named, lastSeason int
	}
	var all []series
	for _, year := range slices.Sorted(maps.Keys(years)) {
		y, n := years[year], len(all)
		if n == 0 || (y.sure && all[n-1].named > 0) || (y.firstSeason > 0 && y.firstSeason <= all[n-1].lastSeason && year > all[n-1].last+1) {
			all = append(all, series{first: year})
		}
		s := &all[len(all)-1]
		s.places, s.last, s.lastSeason = append(s.places, y.places...), year, max(s.lastSeason, y.lastSeason)
		if y.named {
			s.named = cmp.Or(s.named, year)
		}
	}
	for _, s := range all {
		for _, p := range s.places {
			p.Work.Year = s.named
			if len(all) > 1 {
				p.Work.Year = cmp.Or(s.named, s.first)
			}
		}
	}
}
