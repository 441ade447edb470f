package works

import "github.com/teleplay/teleplay"

// EpisodeRef names an episode of a series by its numbers, as public databases do: specials are in season 0.
type EpisodeRef struct {
	Season, Episode int
	File            int32 // one version of an episode that has no number; 0 = the numbers suffice
}

// RefOf returns the reference to the first episode in a file. An episode whose name has no season is in the first one.
func RefOf(file int32, role teleplay.Role, season, episode int) EpisodeRef {
	ref := EpisodeRef{Season: max(season, 1), Episode: episode}
	if role == teleplay.RoleSpecial {
		ref.Season = 0
	}
	if episode == 0 {
		ref.File = file
	}
	return ref
}

// IsIn reports whether a file has the episode. first is the file's RefOf, and last its LastEpisode.
func (r EpisodeRef) IsIn(first EpisodeRef, last int) bool {
	return r.Season == first.Season && r.Episode >= first.Episode && r.Episode <= max(first.Episode, last) && (r.File == 0 || r.File == first.File)
}
