package ingest

import (
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxLanguages is how many languages lists have for one film.
const maxLanguages = 8

// resolutions has the least long or short side for each name. A film for the cinema has fewer lines than
// its name says, and an old one has fewer columns.
var resolutions = []struct {
	name        string
	long, short int
}{{"4K", 3200, 1800}, {"1080p", 1700, 1000}, {"720p", 1200, 700}, {"SD", 1, 1}}

// summarize returns what lists show of a film. It is zero for a file without a picture.
func summarize(f facts.Facts) (s teleplay.FilmSummary) {
	if len(f.Video) == 0 {
		return s
	}
	v := f.Video[0]
	for _, r := range resolutions {
		if max(v.Width, v.Height) >= r.long || min(v.Width, v.Height) >= r.short {
			s.Resolution = r.name
			break
		}
	}
	if s.Resolution == "" {
		return s
	}
	var languages []string
	for _, t := range f.Audio {
		if playback.PurposeOf(t) == facts.Commentary { // nobody watches the film in its language
			continue
		}
		s.Channels = max(s.Channels, t.Channels)
		if code := playback.LanguageCode(t.Language); code != "" && !slices.Contains(languages, code) && len(languages) < maxLanguages {
			languages = append(languages, code)
		}
	}
	s.HDR, s.Languages = v.HDR != "", strings.Join(languages, " ")
	return s
}
