package attach

import (
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// Content says what a channel is for. It decides about the channel's loose pictures: those that belong to no work.
type Content string

const (
	Films  Content = "films"  // they are adverts and stills, and appear only in its folder
	Photos Content = "photos" // they are photos like any others
)

// Sample is a video or a picture of a channel, after grouping.
type Sample struct {
	Name string
	Kind teleplay.FileKind
	Role teleplay.Role
	Work int32
}

const (
	// maxEpisodes is how many episodes of one series count, so that a cartoon does not outweigh a family's photos.
	maxEpisodes = 10
	// A family posts fewer films and series than manyWorks. From there on, each may come with a set of stills.
	manyWorks, stillsPerWork = 20, 5
)

// ContentOf weighs the films and episodes of a channel against its home videos and loose pictures.
func ContentOf(files []Sample) Content {
	var films, personal float64
	videos := map[int32]int{} // by their works
	for _, f := range files {
		switch {
		case f.Role == teleplay.RoleVersion, f.Role == teleplay.RolePart:
			videos[f.Work] = 1
		case f.Role == teleplay.RoleEpisode, f.Role == teleplay.RoleSpecial:
			videos[f.Work]++
		case f.Role == teleplay.RoleClip:
			personal++
		case f.Kind != teleplay.Image, f.Work != 0:
		case title.IsAutomatic(title.WithoutExtension(f.Name)):
			personal++
		default: // it has a caption, as each advert has
			personal += 0.5
		}
	}
	for _, n := range videos {
		films += float64(min(n, maxEpisodes))
	}
	if len(videos) >= manyWorks {
		films = max(films, float64(stillsPerWork*len(videos)))
	}
	if films > 0 && films >= personal {
		return Films
	}
	return Photos
}
