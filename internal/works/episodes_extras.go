package works

import (
	"cmp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/works/title"
)

// mayBeEpisode reports whether the suffix of an extra can also be the title of an episode, as in "Lab S01E04 - Trailer".
// It cannot in "Lab S01E04-trailer", the form of media servers, nor behind technical words.
func (v *video) mayBeEpisode() bool {
	if !v.isExtra || v.extraOf == "" || v.folder.within == ofExtras || v.Episode.Title == "" {
		return false
	}
	suffix := v.stem[len(v.extraOf):]
	return strings.HasSuffix(Key(v.Episode.Title), Key(suffix)) && !(strings.HasPrefix(suffix, "-") && suffix == strings.ToLower(suffix))
}

// keepEpisodesNamedLikeExtras takes such a video for an extra only if a video with another title has its number.
func keepEpisodesNamedLikeExtras(videos []*video) {
	if !slices.ContainsFunc(videos, (*video).mayBeEpisode) {
		return
	}
	type series struct {
		folder *folder
		key    string
	}
	type number struct {
		series
		season, episode int
	}
	seriesOf := func(e *episode) []series {
		found := []series{{e.folder.home, cmp.Or(e.series.Key, e.folder.home.asShow.Key)}}
		if season := e.folder.nearest(ofSeason); season != nil {
			found = append(found, series{folder: season})
		}
		return found
	}
	var doubtful []*episode
	titles, hasEpisodes := map[number][]string{}, map[series]bool{}
	for _, v := range videos {
		switch e := readEpisode(v); {
		case e == nil:
		case v.mayBeEpisode():
			doubtful = append(doubtful, e)
		case !v.isExtra:
			for _, s := range seriesOf(e) {
				hasEpisodes[s] = hasEpisodes[s] || !e.YearIsLast
				for i := range 1 + min(max(e.last-e.number, 0), title.MaxEpisodesInFile) {
					n := number{s, e.season, e.number + i}
					titles[n] = append(titles[n], Key(e.title))
				}
			}
		}
	}
	for _, e := range doubtful {
		isEpisode, isTaken := e.form == title.SeasonAndEpisode, false
		for _, s := range seriesOf(e) {
			e.share(titleTie, s.key)
			if s.key == e.folder.home.asShow.Key {
				e.share(titleTie, "")
			}
			others := titles[number{s, e.season, e.number}]
			isEpisode = isEpisode || (hasEpisodes[s] && (e.form == title.EpisodeWord || e.Group || e.folder.promisesEpisodes()))
			isTaken = isTaken || (len(others) > 0 && !slices.Contains(others, Key(e.title)))
		}
		if isEpisode && !isTaken {
			e.isExtra, e.extraOf = false, ""
		}
	}
}
