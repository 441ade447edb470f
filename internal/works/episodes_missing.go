package works

import "github.com/teleplay/teleplay/internal/teleplay"

// Seasons from this number on are years, and their episodes are days.
const firstYearSeason = 1900

// MissingBetween returns the first episode that lacks between two files that follow each other in a series; episode 0 = none.
// It cannot know whether a season lacks its last episodes.
func MissingBetween(played, next *teleplay.FileWork) (season, episode int) {
	isNumbered := func(w *teleplay.FileWork) bool {
		return w != nil && w.Role == teleplay.RoleEpisode && w.Episode > 0 && w.Season < firstYearSeason
	}
	if !isNumbered(played) || !isNumbered(next) {
		return 0, 0
	}
	following := max(played.Episode, played.LastEpisode) + 1
	switch seasons := max(next.Season, 1) - max(played.Season, 1); {
	case seasons > 1:
		return max(played.Season, 1) + 1, 1
	case seasons == 0 && next.Episode > following:
		return next.Season, following
	case seasons == 1 && next.Episode > 1 && next.Episode != following: // some series count through all seasons
		return next.Season, 1
	}
	return 0, 0
}
