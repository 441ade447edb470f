package works

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/works/title"
)

// readDoubtfulWords reads "Del 2" and "Episode Two" as an episode if the folder or the length of the video speaks for one.
// It reports whether it has changed the label.
func (v *video) readDoubtfulWords(l *label) bool {
	if l.Form > title.PlainNumber || v.isCounted || !title.MayHaveSeasonOrEpisode(l.text) {
		return false
	}
	r := title.ReadInSeries(l.text)
	if r.Form < title.EpisodeWord || (l.Form == title.PlainNumber && l.Episode.Episode != r.Episode.Episode) || l.Date != "" {
		return false
	}
	key := Key(r.Episode.Series)
	isOwn := key == "" || key == v.folder.home.asShow.Key
	if l.Form == title.PlainNumber && !isOwn && !strings.HasPrefix(Key(l.Episode.Series), key) {
		return false // the word is in the title of the episode, as in "02 - Storm del 2"
	}
	mayBeSeries := v.folder.collection != films && l.Film.Year == 0 && !v.seemsHomeMade()
	if !v.folder.promisesEpisodes() && !(mayBeSeries && (v.lastsLikeEpisode() || (isOwn && v.Duration < filmLength && v.extension == ".mkv"))) {
		return false
	}
	l.Readings = r
	return true
}

// labelIn returns the label of the folder of an episode. If that has several, as "Season 1 Episode 1-8" has, the video's own number counts.
func (v *video) labelIn(release *folder) label {
	l := release.label
	bare, _ := strconv.Atoi(v.text)
	if n := cmp.Or(v.Episode.Episode, bare); n > 0 && (l.Doubtful || (n >= l.Episode.Episode && n <= l.LastEpisode)) {
		l.Episode.Episode, l.Episode.Title, l.LastEpisode = n, v.Episode.Title, v.LastEpisode
	}
	return l
}

// mayBeSet reports whether the word for season in the folder's name can also mean a set of other things, as in "Série 2".
func (f *folder) mayBeSet() bool {
	return slices.ContainsFunc(strings.Fields(f.text), func(word string) bool {
		return title.MeaningOf(word).Season == title.InSeries && !strings.EqualFold(word, "series")
	})
}
