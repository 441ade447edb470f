package works

import (
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// These functions judge one file by its name and the names of its folders, without its length and its neighbours.

func placeAlone(path []string, name string) Place {
	return Group([]File{{ID: 1, Path: path, Name: name, Kind: teleplay.Video}})[0]
}

// isOneFilm reports whether a name has what tells a film from others with its title.
func (n Name) isOneFilm() bool { return n.Year > 0 || n.IDs != teleplay.ProviderIDs{} }

// IdentifiesVideo reports whether the name of a video says which film or episode it is, so that no other one would get
// this name in its folder. The names that cameras and programs for ripping give never do.
func IdentifiesVideo(path []string, name string) bool {
	stem, _ := splitExtension(name)
	p, l := placeAlone(path, name), readLabel(stem)
	switch p.Role {
	case teleplay.RoleVersion, teleplay.RolePart:
		return p.Work.isOneFilm() && !title.IsAutomatic(stem) && (l.namesWork() || strings.HasPrefix(l.key, p.Work.Key))
	case teleplay.RoleEpisode, teleplay.RoleSpecial:
		f := newRoot().at(path)
		inSeries := !f.home.general && (f.nearest(ofSeason) != nil || f.collection == shows)
		return l.Form != title.NoNumber && !title.IsAutomatic(stem) && (l.Episode.Series != "" || inSeries)
	}
	return false
}

// NeedsItsName reports whether a video belongs to a film or a series by its name. With a number in it, the video might become
// a part, a sequel or another episode.
func NeedsItsName(path []string, name string) bool {
	p := placeAlone(path, name)
	return p.Role != teleplay.RoleClip && (p.Work.Kind != teleplay.WorkFilm || p.Work.isOneFilm())
}

// IsSurelyArtwork reports whether a picture with a role has a name that shows it to be artwork. Group also guesses, and a
// wrong guess must not cost a photo.
func IsSurelyArtwork(name string, role teleplay.Role) bool {
	stem, _ := splitExtension(name)
	if readArtwork(stem).label != "" {
		return role == teleplay.RoleArtwork || role == teleplay.RoleOther
	}
	l := readLabel(stem)
	return role == teleplay.RoleArtwork && (l.namesWork() || l.Form == title.SeasonAndEpisode)
}
