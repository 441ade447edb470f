package playback_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestLanguageCodes(t *testing.T) {
	for word, want := range map[string]string{
		"de": "de German", "ger": "de German", "deu": "de German", "German": "de German", "ENG": "en English", "wel": "cy Welsh", "geo": "ka Georgian",
		"pt-br": "pt-BR Brazilian Portuguese", "pt_BR": "pt-BR Brazilian Portuguese",
		"zh-Hant": "zh-Hant Traditional Chinese", "yue": "yue Cantonese", "iw": "he Hebrew",
		"": " ", "und": " ", "mul": " ", "zxx": " ", "qaa": " ", "x-own": " ", "<b>": " ", "en" + strings.Repeat("-abcde", 9): " ",
	} {
		if got := playback.LanguageCode(word) + " " + playback.LanguageName(word); got != want {
			t.Errorf("%q is %q, want %q", word, got, want)
		}
	}
}

func TestCleanLanguages(t *testing.T) {
	if got, err := playback.CleanLanguages([]string{"jpn", "EN", "ja", "pt-br"}); err != nil || !slices.Equal(got, []string{"ja", "en", "pt-BR"}) {
		t.Errorf("got %v, %v", got, err)
	}
	for _, bad := range [][]string{{"en", "no such"}, {""}, {"und"}, slices.Repeat([]string{"en"}, playback.MaxLanguages+1)} {
		if _, err := playback.CleanLanguages(bad); !errors.Is(err, teleplay.ErrInvalid) {
			t.Errorf("%q: got %v, want ErrInvalid", bad, err)
		}
	}
}

// tracksOf reads a list such as "eng*, ger! pgs, fre Commentary": * = default, ! = forced, then a codec or a title.
func tracksOf(list string) (tracks []facts.Track) {
	for text := range strings.SplitSeq(list, ", ") {
		code, more, _ := strings.Cut(text, " ")
		t := facts.Track{
			Codec: "srt", Language: strings.Trim(code, "*!"), Default: strings.Contains(code, "*"), Forced: strings.Contains(code, "!"), Title: more,
		}
		if more != "" && more == strings.ToLower(more) {
			t.Codec, t.Title = more, ""
		}
		if text != "" {
			tracks = append(tracks, t)
		}
	}
	return tracks
}

func TestChooseTracks(t *testing.T) {
	wish := func(audio, subtitles string, mode playback.SubtitleMode) playback.Languages {
		return playback.Languages{Audio: strings.Fields(audio), Subtitles: strings.Fields(subtitles), Mode: mode}
	}
	var nothing playback.Languages
	for _, c := range []struct {
		name, audio, subtitles  string
		languages               playback.Languages
		wantAudio, wantSubtitle int
	}{
		{"no tracks", "", "", wish("en", "en", playback.Always), -1, -1},
		{"the default sound and no subtitles", "eng, ger*", "eng", nothing, 1, -1},
		{"the default subtitles", "jpn", "ger, eng* ass", nothing, 0, 1},
		{"the default subtitles of a silent film", "", "eng*", nothing, -1, 0},
		{"the default subtitles before the signs", "jpn*, eng", "eng! Signs, eng*", nothing, 0, 1},
		{"only the signs for a dub", "jpn*, eng", "eng! Signs, eng*", wish("en", "", ""), 1, 0},
		{"the person's language in place of the default", "jpn", "eng*, ger", wish("", "de", ""), 0, 1},
		{"every track is marked", "ger*", "ger*, ger*!, eng*", nothing, 0, 1},
		{"the person wants only forced ones", "jpn", "eng*", wish("", "", playback.OnlyForced), 0, -1},
		{"switched off for the series", "jpn", "eng*", playback.Languages{Series: playback.SeriesChoice{SubtitlesOff: true}}, 0, -1},
		{"the first language that the film has", "ger*, eng, jpn", "", wish("ko ja en", "", ""), 2, -1},
		{"none of the languages", "ger, fre*", "", wish("en", "", ""), 1, -1},
		{"no commentary for the sake of its language", "jpn, eng Director's Commentary", "", wish("en", "", ""), 0, -1},
		{"the same region first", "por, pt-PT, pt-BR", "", wish("pt-BR", "", ""), 2, -1},
		{"another region before another language", "eng, pt-PT", "", wish("pt-BR en", "", ""), 1, -1},
		{"Norwegian has two codes", "eng, nor", "", wish("nb", "", ""), 1, -1},
		{"the same script first", "jpn", "zh-Hans, zh-TW", wish("", "zh-Hant", playback.Always), 0, 1},
		{"forced for the sound", "eng, ger", "eng, ger!, eng!", nothing, 0, 2},
		{"forced for the chosen sound", "eng, ger", "eng, eng!, ger!", wish("de", "", ""), 1, 2},
		{"forced without languages", "und", "und, und!", nothing, 0, 1},
		{"forced in a language without sound", "jpn", "eng!", nothing, 0, 0},
		{"forced for another sound", "eng, ger", "ger!", nothing, 0, -1},
		{"forced in a language that the person reads", "eng, ger", "ger!", wish("", "de", ""), 0, 0},
		{"forced by its title", "eng", "eng Non-forced, eng English (Forced)", nothing, 0, 1},
		{"forced pictures", "eng", "eng! vobsub", nothing, 0, 0},
		{"foreign sound", "jpn, eng", "eng* Signs & Songs, ger, eng", wish("ja", "en de", playback.ForeignSound), 0, 2},
		{"sound that the person understands", "eng", "eng, eng!", wish("ja", "de en", playback.ForeignSound), 0, 1},
		{"unknown sound is not foreign", "und", "eng", wish("", "en", playback.ForeignSound), 0, -1},
		{"always, without notes for the deaf", "eng", "eng!, eng* SDH, eng", wish("", "en", playback.Always), 0, 2},
		{"always, text before pictures", "eng", "eng* vobsub, eng pgs, eng ass", wish("", "en", playback.Always), 0, 2},
		{"always, but in no language of the person", "eng", "fre, eng!", wish("", "de", playback.Always), 0, 1},
		{"always, in an unknown language", "eng", "fre, und", wish("", "de", playback.Always), 0, 1},
		{"always, in any language", "eng", "fre, ger*", wish("", "", playback.Always), 0, 1},
		{"a track that cannot be shown", "eng", "eng! teletext", nothing, 0, -1},
	} {
		f := facts.Facts{Container: "mkv", Audio: tracksOf(c.audio), Subtitles: tracksOf(c.subtitles)}
		if audio, subtitle := playback.ChooseTracks(f, c.languages); audio != c.wantAudio || subtitle != c.wantSubtitle {
			t.Errorf("%s: got audio %d and subtitle %d, want %d and %d", c.name, audio, subtitle, c.wantAudio, c.wantSubtitle)
		}
	}
}

// A broadcast lists tracks that the programme does not use. ffprobe finds no channels in them.
func TestAnEmptyAudioTrackIsNotChosen(t *testing.T) {
	f := facts.Facts{Container: "ts", Audio: tracksOf("eng, ger")}
	f.Audio[1].Channels = 2
	for _, l := range []playback.Languages{{}, {Audio: []string{"en"}}} {
		if audio, _ := playback.ChooseTracks(f, l); audio != 1 {
			t.Errorf("%+v: got track %d, want 1", l, audio)
		}
	}
}

func TestSubtitleFilesAreChosenLikeTracks(t *testing.T) {
	f := facts.Facts{Container: "mkv", Audio: tracksOf("eng"), Subtitles: tracksOf("ger pgs, fre")}
	for code, want := range map[string]int{"de": 2, "fr": 1, "it": 3} {
		l := playback.Languages{Subtitles: []string{code}, Mode: playback.Always}
		if got := playback.ChooseSubtitle(f, l, 0, tracksOf("de, en!")...); got != want {
			t.Errorf("%s: got %d, want %d", code, got, want)
		}
	}
}
