package stremio

import (
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

// episodeRef names an episode as public databases do: by its season, which is 0 for specials, and by its number.
type episodeRef struct {
	season, number int
	file           int32 // one version of an episode that its numbers do not tell from another one; 0 = they do
}

// episode is an entry in the list of a series.
type episode struct {
	works.Step
	ref        episodeRef
	isNumbered bool // false = the number in ref is only its place in the list
}

// episodesOf gives each episode of a series a reference of its own. Stremio needs numbers, and sorts by them. So a series
// without seasons has the season 1, and episodes whose place is unknown follow the last one there.
func episodesOf(steps []works.Step) (all []episode) {
	hasSeasons := slices.ContainsFunc(steps, func(s works.Step) bool { return s.Role == teleplay.RoleEpisode && s.Season > 0 })
	last, taken := map[int]int{}, map[episodeRef]bool{}
	for _, s := range steps {
		e := episode{s, episodeRef{season: max(s.Season, 1), number: s.Episode}, s.Episode > 0 && (s.Season > 0 || !hasSeasons)}
		switch s.Role {
		case teleplay.RoleSpecial:
			e.ref.season, e.isNumbered = 0, s.Episode > 0
		case teleplay.RoleEpisode:
		default:
			continue
		}
		if e.isNumbered {
			last[e.ref.season] = max(last[e.ref.season], s.Episode, s.LastEpisode)
		}
		all = append(all, e)
	}
	for i := range all {
		e := &all[i]
		if !e.isNumbered {
			last[e.ref.season]++
			e.ref.number = last[e.ref.season]
		}
		if !e.isNumbered || taken[e.ref] {
			e.ref.file = slices.Min(e.Files)
		}
		taken[e.ref] = true
	}
	return all
}

// filesOf returns the versions and parts of an episode, and those of earlier episodes whose files may contain it.
func filesOf(ref episodeRef, steps []works.Step) (files []int32) {
	for _, e := range episodesOf(steps) {
		hasNumber := e.isNumbered && e.ref.season == ref.season && ref.number >= e.Episode && ref.number <= max(e.Episode, e.LastEpisode)
		if (ref.file == 0 && hasNumber) || slices.Contains(e.Files, ref.file) {
			files = append(files, e.Files...)
		}
	}
	return files
}

// firstYear is the lowest season that stands for a year, as in the name "Harbour - 2011-11-15".
const firstYear = 1900

// hasUsualNumbers reports whether a public database can list each episode of a work, apart from specials.
func hasUsualNumbers(steps []works.Step) bool {
	return !slices.ContainsFunc(steps, func(s works.Step) bool {
		return s.Role == teleplay.RoleEpisode && (s.Season == 0 || s.Season >= firstYear || s.Episode == 0 || s.Part > 0)
	})
}
