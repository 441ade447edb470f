package playback_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

func TestTheChoiceForASeriesGoesBeforeTheLanguages(t *testing.T) {
	name := func(track string) *playback.TrackName { return playback.NameOf(tracksOf(track)[0]) }
	episode := facts.Facts{Container: "mkv", Audio: tracksOf("eng*, ger, ger Commentary"), Subtitles: tracksOf("eng, ger!, ger, ger SDH")}
	for what, c := range map[string]struct {
		choice          playback.SeriesChoice
		audio, subtitle int
	}{
		"nothing":                {playback.SeriesChoice{}, 0, 0},
		"languages":              {playback.SeriesChoice{Audio: name("deu"), Subtitle: name("de")}, 1, 2},
		"titles":                 {playback.SeriesChoice{Audio: name("ger Commentary"), Subtitle: name("ger SDH")}, 2, 3},
		"titles that are absent": {playback.SeriesChoice{Audio: name("ger Dolby"), Subtitle: name("ger! Schilder")}, 1, 1},
		"absent languages":       {playback.SeriesChoice{Audio: name("fre"), Subtitle: name("fre")}, 0, 0},
		"no subtitles":           {playback.SeriesChoice{SubtitlesOff: true}, 0, playback.None},
		"only forced subtitles":  {playback.SeriesChoice{Audio: name("ger"), SubtitlesOff: true}, 1, 1},
	} {
		l := playback.Languages{Audio: []string{"en"}, Subtitles: []string{"en"}, Mode: playback.Always, Series: c.choice}
		if audio, subtitle := playback.ChooseTracks(episode, l); audio != c.audio || subtitle != c.subtitle {
			t.Errorf("%s: got the tracks %d and %d, want %d and %d", what, audio, subtitle, c.audio, c.subtitle)
		}
	}
}
