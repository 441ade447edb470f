package playback

import (
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
)

func TestAddressesInTitlesMeanNothing(t *testing.T) {
	for title, want := range map[string]int{
		"www.FilmSite.cc": 1, "FilmSite.CC - DD5.1": 1, "[https://films.example/cc]": 1, "@CC": 1, "@Films_CC": 1, "t.me/commentary": 1,
		"www FilmSite cc": 1, "cc-films.org": 1, "sdh.films.to": 1, "FilmSite.cc_AAC": 1,
		"FilmSite.cc - Commentary": 0, "Commentary @Films": 0, "Directors.Commentary": 0, "English.CC": 0, "English [CC]": 0,
	} {
		f := facts.Facts{Audio: []facts.Track{{Language: "hin", Title: title}, {Language: "eng", Title: title}}}
		if got, _ := ChooseTracks(f, Languages{Audio: []string{"en"}}); got != want {
			t.Errorf("%s: got track %d, want %d", title, got, want)
		}
	}
}

func TestDialogueWinsOverSigns(t *testing.T) {
	for title, want := range map[string]int{
		"S&S": 1, "English [S & S]": 1, "S/S": 1, "Sign/Song": 1, "Signs_Songs": 1, "Titles and Songs": 1, "Forced - full-films.net": 1, "Signs@Grp": 1,
		"Full + S&S": 0, "@signs": 0, "www.forced.example": 0, "English with songs": 0,
	} {
		f := facts.Facts{Container: "mkv", Subtitles: []facts.Track{
			{Codec: "ass", Language: "eng", Title: title, Default: true}, {Codec: "ass", Language: "eng", Title: "Dialogue"},
		}}
		if _, got := ChooseTracks(f, Languages{Subtitles: []string{"en"}, Mode: Always}); got != want {
			t.Errorf("%s: got track %d, want %d", title, got, want)
		}
	}
}

func TestTitlesNameLanguages(t *testing.T) {
	for title, want := range map[string]string{
		"English": "en", "DD+5.1 english": "en", "ENG 2.0": "en", "AAC [Eng]": "en", "EN": "en", "pt-BR": "pt-BR", "Deutsch": "de", "Русский": "ru",
		"日本語": "ja", "www.Tamil-Films.cc - Hindi": "hi", "French Toast (2001) Tamil": "ta", "English (for Japanese sound)": "en",
		"": "", "Stereo": "", "HI": "", "No music": "", "DTS-ES": "", "Commentary by Dan": "", "@English_Films": "", "The Italian Garden": "",
	} {
		if got := languageOf(facts.Track{Title: title}); got != want {
			t.Errorf("%q names %q, want %q", title, got, want)
		}
	}
}

func TestTracksWithoutLanguageTagsAreChosen(t *testing.T) {
	tracks := []facts.Track{{Codec: "srt", Language: "hin", Title: "English"}, {Codec: "srt", Title: "Tamil"}, {Codec: "srt", Title: "English"}}
	same, similar := NameOf(tracks[2]), NameOf(facts.Track{Title: "English 5.1"})
	for name, l := range map[string]Languages{
		"preferred":              {Audio: []string{"en"}, Subtitles: []string{"en"}, Mode: Always},
		"chosen for the series":  {Series: SeriesChoice{Audio: same, Subtitle: same}},
		"similar to that choice": {Series: SeriesChoice{Audio: similar, Subtitle: similar}},
	} {
		if audio, text := ChooseTracks(facts.Facts{Container: "mkv", Audio: tracks, Subtitles: tracks}, l); audio != 2 || text != 2 {
			t.Errorf("%s: got audio %d and subtitle %d, want 2 and 2", name, audio, text)
		}
	}
}
