package details

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/nfo"
)

// seasonOf returns the season in which a provider may have an episode.
func seasonOf(p works.Place) int {
	if p.Role == teleplay.RoleSpecial {
		return 0
	}
	return max(1, p.Season)
}

// episodes returns the texts of a series' files, and where their pictures may come from.
func (p *pass) episodes(ctx context.Context, found Details) (texts []Text, wanted []wantedPicture) {
	byNumber := slicesx.ByKey(found.Episodes, func(e Episode) [2]int { return [2]int{e.Season, e.Episode} })
	videos, companions := p.episodeFiles()
	for _, f := range videos {
		picture := wantedPicture{name: EpisodePicture(f.ID), side: stillSide}
		var local []nfo.Entry
		for _, c := range companions[f.ID] {
			if c.Place.Role == teleplay.RoleArtwork && c.Place.Label == works.ArtworkThumb {
				picture.files = append(picture.files, c)
			} else if c.Place.Role == teleplay.RoleNFO && len(local) == 0 {
				local = slices.DeleteFunc(p.readNFO(ctx, c, nfo.Episode), func(e nfo.Entry) bool { return e.Kind == "" })
			}
		}
		var titles, plots [2][]string // from the NFO file, and from the provider
		for _, e := range local {
			titles[0], plots[0] = append(titles[0], e.Title), append(plots[0], e.Plot)
		}
		for _, number := range numbersOf(f.Place, local, found.Seasons) {
			e := byNumber[number]
			titles[1], plots[1], picture.url = append(titles[1], e.Title), append(plots[1], e.Plot), cmp.Or(picture.url, e.Picture)
		}
		if picture.urlFirst = found.Source.DecidedBy == ByPerson; picture.urlFirst {
			slices.Reverse(titles[:])
			slices.Reverse(plots[:])
		}
		title := cmp.Or(join(titles[0], " / "), join(titles[1], " / "))
		plot := cmp.Or(join(plots[0], "\n\n"), join(plots[1], "\n\n"))
		t := Text{f.ID, plain(title, maxTitle), plain(plot, maxPlot), airsBefore(local)}
		wanted = append(wanted, picture)
		if t != (Text{File: f.ID}) {
			texts = append(texts, t)
		}
	}
	return texts, wanted
}

func airsBefore(entries []nfo.Entry) int64 {
	if len(entries) == 0 || entries[0].Airs.Season > maxSeason {
		return 0
	}
	return works.EpisodeOrder(entries[0].Airs.Season, entries[0].Airs.Episode, false)
}

// episodeFiles returns the videos of a series, and the companions of each. The versions of an episode share theirs.
func (p *pass) episodeFiles() (videos []File, companions map[int32][]File) {
	own, shared := map[int32][]File{}, map[int64][]File{}
	for _, f := range p.task.Files {
		own[f.Place.Of] = append(own[f.Place.Of], f)
		if f.Place.Role == teleplay.RoleEpisode || f.Place.Role == teleplay.RoleSpecial {
			videos = append(videos, f)
		}
	}
	for _, f := range videos {
		if f.Place.Episode > 0 {
			shared[f.Place.Order] = append(shared[f.Place.Order], own[f.ID]...)
		}
	}
	companions = map[int32][]File{}
	for _, f := range videos {
		companions[f.ID] = own[f.ID]
		if f.Place.Episode > 0 {
			companions[f.ID] = slices.Concat(own[f.ID], shared[f.Place.Order])
		}
	}
	return videos, companions
}

// maxEpisodesInFile limits a range such as "E01-E99".
const maxEpisodesInFile = 10

// numbersOf returns the seasons and numbers of the episodes in a file. An episode without a season has none, unless
// the provider knows only one season: number 30 may be in any of them.
func numbersOf(p works.Place, local []nfo.Entry, seasons int) (numbers [][2]int) {
	for _, e := range local {
		if e.Season > 0 && e.Episode > 0 {
			numbers = append(numbers, [2]int{e.Season, e.Episode})
		}
	}
	if numbers != nil || p.Episode == 0 || (p.Role == teleplay.RoleEpisode && p.Season == 0 && seasons != 1) {
		return numbers
	}
	for n := p.Episode; n <= max(p.Episode, p.LastEpisode) && len(numbers) < maxEpisodesInFile; n++ {
		numbers = append(numbers, [2]int{seasonOf(p), n})
	}
	return numbers
}

func join(texts []string, separator string) string {
	return strings.Join(slices.Compact(slices.DeleteFunc(texts, func(s string) bool { return s == "" })), separator)
}
