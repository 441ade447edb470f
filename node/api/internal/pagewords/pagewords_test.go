package pagewords

import (
	"os"
	"regexp"
	"testing"

	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/textstest"
)

func TestPagesHaveNoEnglishOfTheirOwn(t *testing.T) {
	pages, err := os.ReadFile("../../link_pages.html")
	if err != nil {
		t.Fatal(err)
	}
	for _, call := range regexp.MustCompile(`say "(.*?)"`).FindAllSubmatch(pages, -1) {
		if !textstest.Language().Has(plain[string(call[1])]) {
			t.Errorf("%s has no text in the template", call[0])
		}
	}
	for _, markup := range []string{`{{define "source"}}.*`, `{{.*?}}`, `<[^>]*>`, `autoplay|preload="none"`} {
		pages = regexp.MustCompile(markup).ReplaceAll(pages, nil)
	}
	if words := regexp.MustCompile(`\pL+`).FindAll(pages, -1); words != nil {
		t.Errorf("the pages have the words %q: move them into package pagewords", words)
	}
}

func TestTranslationsAreNoMarkup(t *testing.T) {
	l := texts.NewLanguage(texts.Options{Tag: "ar", RightToLeft: true, Translations: map[string][]string{
		"No picture or no sound? Download the film, or open {link}this address{endLink} in a player such as VLC.": {"<b> {link}&{endLink}"},
	}})
	const want = `&lt;b&gt; <a href="/a&#34;?download=0&amp;ticket=%3C">&amp;</a>`
	if got := (words{l}).otherWays("", `/a"`, "<"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if got := (words{l}).subtitles("German (SDH)", "German", new("de")); got != "Deutsch (SDH)" {
		t.Errorf("the subtitles are called %q", got)
	}
}

func TestForcedSubtitlesAreTranslated(t *testing.T) {
	if got := (words{textstest.Language()}).subtitles("German (forced) 2", "German", new("de")); got != "Deutsch (ƒóŕçéď)øøøøøø 2" {
		t.Errorf("the subtitles are called %q", got)
	}
}
