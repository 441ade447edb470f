package letters_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/letters"
)

// The catalog stores these results.
func TestFold(t *testing.T) {
	for text, want := range map[string]string{
		"Amélie": "amelie", "Ame\u0301lie": "amelie", "Straße": "strasse", "Þrestir": "threstir", "Łódź": "lodz", "Ёлки": "елки",
		"Ocean’s 8": "oceans 8", "Spider-Man": "spider-man", "WALL·E": "wall-e", "M.A.S.H": "m a s h", "R&B": "r and b", "ＡＢ１": "ab1",
		"یک": "يك", "أسد": "اسد", "۱۲": "12", "a\u200eb": "ab", "किला": "किला", "한국": "한국", "🎬": "🎬", "": "",
	} {
		if got := letters.Fold(text); got != want {
			t.Errorf("Fold(%q) = %q, want %q", text, got, want)
		}
	}
	if got := letters.Compact("Spider-Man: Far & Wide"); got != "spidermanfarandwide" {
		t.Errorf("Compact returned %q", got)
	}
}

func TestSpellUmlauts(t *testing.T) {
	for text, want := range map[string]string{"Müller": "Mueller", "Mu\u0308ller": "Mueller", "Århus": "aarhus", "Mueller": "", "Ame\u0301lie": ""} {
		if got, has := letters.SpellUmlauts(text); has != (want != "") || (has && got != want) {
			t.Errorf("SpellUmlauts(%q) = %q, %t, want %q", text, got, has, want)
		}
	}
}
