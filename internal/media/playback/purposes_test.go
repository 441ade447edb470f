package playback

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
)

func TestTitlesNamePurposes(t *testing.T) {
	for want, titles := range map[facts.Purpose]string{
		facts.Commentary: "Director's Commentary|Audiokommentar|Comentarios del director|Commentaire audio|Комментарии режиссёра|تعليق المخرج|导演评论|Komentar",
		facts.Narration: "Audio Description|Descriptive Audio|English AD|(AD)|Hörfilm|Audiodescripción|Audiodescrição|Audiodescrizione|Тифлокомментарий|" +
			"الوصف الصوتي|口述影像|ऑडियो विवरण|Deskripsi audio",
		facts.Deaf: "SDH|English (cc)|English (hi)|Hearing Impaired|Para sordos|für Hörgeschädigte|Для глухих|للصم|听障|Tunarungu|per non udenti",
		"":         "|Stereo|Non-SDH|No commentary|Без комментариев|Year 2898 AD|Narration|Закадровый|Hi-Res|The Road|Films.cc",
	} {
		for title := range strings.SplitSeq(titles, "|") {
			if got := PurposeOf(facts.Track{Language: "eng", Title: title}); got != want {
				t.Errorf("%q has the purpose %q, want %q", title, got, want)
			}
		}
	}
	if got := PurposeOf(facts.Track{Language: "hin", Title: "Hindi [HI]"}); got != "" {
		t.Errorf("Hindi has the purpose %q", got)
	}
}

func TestPurposesDecideTheChoice(t *testing.T) {
	type tracks = []facts.Track
	track := func(language string, purpose facts.Purpose) facts.Track {
		return facts.Track{Codec: "srt", Language: language, Purpose: purpose}
	}
	marked := func(t facts.Track) facts.Track { t.Default = true; return t }
	plain, japanese, narrated, comment := track("eng", ""), track("jpn", ""), track("eng", facts.Narration), track("eng", facts.Commentary)
	deaf, coded, en := track("eng", facts.Deaf), track("nar", ""), []string{"en"}
	for name, c := range map[string]struct {
		audio, subtitles        tracks
		l                       Languages
		wantAudio, wantSubtitle int
	}{
		"no narration":                    {tracks{marked(narrated), plain}, nil, Languages{Audio: en}, 1, None},
		"no narration by its code":        {tracks{coded, plain}, nil, Languages{}, 1, None},
		"no commentary for its language":  {tracks{marked(japanese), comment}, tracks{comment}, Languages{Audio: en, Subtitles: en, Mode: Always}, 0, None},
		"plain subtitles":                 {tracks{plain}, tracks{deaf, plain}, Languages{Subtitles: en, Mode: Always}, 0, 1},
		"plain ones for marked ones":      {tracks{japanese}, tracks{marked(deaf), plain}, Languages{}, 0, 1},
		"those for the deaf if alone":     {tracks{plain}, tracks{japanese, deaf}, Languages{Subtitles: en, Mode: Always}, 0, 1},
		"both preferences":                {tracks{plain, narrated}, tracks{marked(plain), deaf}, Languages{Narration: true, Deaf: true}, 1, 1},
		"preferred narration by its code": {tracks{plain, coded}, nil, Languages{Audio: en, Narration: true}, 1, None},
		"not in a strange language":       {tracks{japanese, narrated}, tracks{marked(japanese), deaf}, Languages{Narration: true, Deaf: true}, 0, 0},
		"a remembered flag": {
			tracks{plain, comment}, tracks{plain, deaf}, Languages{Series: SeriesChoice{Audio: NameOf(comment), Subtitle: NameOf(deaf)}}, 1, 1,
		},
		"a choice before the preferences": {
			tracks{narrated, plain}, tracks{deaf, plain},
			Languages{Narration: true, Deaf: true, Series: SeriesChoice{Audio: NameOf(plain), Subtitle: NameOf(plain)}}, 1, 1,
		},
		"a stored name without a purpose": {
			tracks{plain}, tracks{plain, deaf}, Languages{Series: SeriesChoice{Subtitle: &TrackName{Language: "en", Title: "SDH"}}}, 0, 1,
		},
	} {
		film := facts.Facts{Container: "mkv", Audio: c.audio, Subtitles: c.subtitles}
		if audio, text := ChooseTracks(film, c.l); audio != c.wantAudio || text != c.wantSubtitle {
			t.Errorf("%s: got audio %d and subtitle %d, want %d and %d", name, audio, text, c.wantAudio, c.wantSubtitle)
		}
	}
}
