package jellyfin

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/playback"
)

func TestASavedLanguageGoesFirst(t *testing.T) {
	for _, c := range []struct{ list, saved, want string }{
		{"", "", ""},
		{"", "deu", "de"},
		{"ja en", "ger", "de ja en"},
		{"ja en de", "eng", "en ja de"},
		{"pt-BR pt en", "por", "pt-BR pt en"},
		{"en zh-Hant", "zho", "zh-Hant en"},
		{"pt en", "pt-br", "pt-BR pt en"},
		{"ar bg cs da el en es et fi fr", "deu", "de ar bg cs da el en es et fi"},
		{"ar bg cs da el en es et fi fr", "fra", "fr ar bg cs da el en es et fi"},
		{"ja en", "", ""},
	} {
		if got, err := withFirstLanguage(strings.Fields(c.list), c.saved); err != nil || strings.Join(got, " ") != c.want {
			t.Errorf("saving %q turns %q into %q (%v), want %q", c.saved, c.list, got, err, c.want)
		}
	}
}

func TestEachCultureComesBackAsItWasSaved(t *testing.T) {
	names := map[string]string{}
	for _, c := range cultures(playback.Languages{Audio: []string{"gsw"}, Subtitles: []string{"pt-BR"}}) {
		code := c.ThreeLetterISOLanguageName
		if list, err := withFirstLanguage([]string{"en"}, code); err != nil || firstLanguage(list) != code || c.DisplayName == "" || names[code] != "" {
			t.Errorf("%+v is saved as %q (%v); an earlier culture with this code: %q", c, list, err, names[code])
		}
		names[code] = c.TwoLetterISOLanguageName + " " + c.DisplayName
	}
	for code, want := range map[string]string{"deu": "de German", "por": "pt Portuguese", "cym": "cy Welsh", "gsw": "gsw Swiss German"} {
		if names[code] != want {
			t.Errorf("%s is %q, want %q", code, names[code], want)
		}
	}
}
