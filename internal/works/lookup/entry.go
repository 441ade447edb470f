package lookup

import (
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/works/details"
)

// entry is a film or a series of a provider.
type entry struct {
	details.Details
	id          int
	otherTitles []string // alternative and translated ones
	minutes     int      // the length of a film; 0 = unknown
	seasons     []int
	preview     string // the URL of its poster in a small size
}

// addPicture keeps the first picture with each name.
func (e *entry) addPicture(name, url string) {
	if url != "" && e.Pictures[name] == "" {
		e.Pictures[name] = url
	}
}

func (e *entry) addSeason(number int) {
	e.seasons = append(e.seasons, number)
	if number > 0 {
		e.Seasons++
	}
}

// addRating keeps the strictest rating, because nothing says which cut the library has.
func (e *entry) addRating(rating, country string) {
	rating = strings.TrimSpace(rating)
	if age := details.MinAge(rating, country); e.Rating == "" || (age != nil && (e.MinAge == nil || *age > *e.MinAge)) {
		e.Rating, e.MinAge = rating, age
	}
}

// firstYear is the lowest season that is a year.
const firstYear = 1900

// appendEpisode adds an episode under the numbers that its file may have. In a season that is a year, the library
// numbers an episode with its date: 423 is April 23, and not the 423rd episode.
func appendEpisode(all []details.Episode, e details.Episode, aired string) []details.Episode {
	const firstDay = 101
	if e.Episode > 0 && (e.Season < firstYear || e.Episode < firstDay) {
		all = append(all, e)
	}
	if day, err := time.Parse(time.DateOnly, aired); err == nil && day.Year() == e.Season {
		e.Episode = int(day.Month())*100 + day.Day()
		all = append(all, e)
	}
	return all
}

// yearOf returns 0 for an unknown date.
func yearOf(date string) int {
	day, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return 0
	}
	return day.Year()
}
