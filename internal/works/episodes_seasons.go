package works

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/teleplay/teleplay/internal/works/title"
)

// readWholeSeason reads a video that has all episodes of a season. It gets the number 0, so that it can have versions and parts.
func (e *episode) readWholeSeason() bool {
	t := e.WholeSeason
	if t.Season == 0 || e.folder.nearest(ofSeason) != nil || extraWords.MatchString(e.text) {
		return false
	}
	if !e.Release && (!e.folder.mayHaveWorks() || e.seemsHomeMade() || (e.Duration > 0 && e.Duration < episodeLength)) {
		return false
	}
	e.series, e.form, e.season, e.number, e.title = e.seriesName(t), title.SeasonAndEpisode, t.Season, 0, ""
	return true
}

// seasonPart returns the 2 of "Season 3 Part 2" in the name of the episode or its folder, or else 1.
func (e *episode) seasonPart() int {
	if f := e.folder.nearest(ofSeason); f != nil {
		return cmp.Or(e.SeasonPart, f.SeasonPart, 1)
	}
	return cmp.Or(e.SeasonPart, 1)
}

// countThroughSeasons lets the numbers of "Season 3 Part 2" follow those of the first part, if they begin again.
func countThroughSeasons(found []*episode) {
	type season struct {
		home   *folder
		key    string
		number int
	}
	seasons := map[season]map[int][]*episode{}
	for _, e := range found {
		s := season{e.folder.home, e.series.Key, e.season}
		if e.season > 0 && e.number > 0 && !e.dated {
			if seasons[s] == nil {
				seasons[s] = map[int][]*episode{}
			}
			seasons[s][e.seasonPart()] = append(seasons[s][e.seasonPart()], e)
		}
	}
	for _, parts := range seasons {
		last := 0
		for _, part := range slices.Sorted(maps.Keys(parts)) {
			if part > 1 {
				countOn(parts[part], last)
			}
			for _, e := range parts[part] {
				last = max(last, e.number%firstUnnumbered, e.last)
			}
		}
	}
}

// countOn numbers a later part of a season. last is the highest number of the earlier parts; 0 = they are not there.
func countOn(part []*episode, last int) {
	const shortestPart = 3 // a part that begins with a higher number counts on, whatever other releases of the season have
	first := slices.MinFunc(part, func(a, b *episode) int { return a.number - b.number }).number
	if first > min(max(last, 1), shortestPart) {
		return
	}
	for _, e := range part {
		switch {
		case last == 0 || max(e.number, e.last) > title.MaxEpisode-last: // a wrong number would bring the mark of another episode
			e.number, e.last, e.title = firstUnnumbered, 0, cmp.Or(e.title, fmt.Sprintf("%d.%02d", e.seasonPart(), e.number))
		case e.last > 0:
			e.number, e.last = last+e.number, last+e.last
		default:
			e.number += last
		}
	}
}
