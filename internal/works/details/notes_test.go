package details_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/texts/textstest"
	"github.com/teleplay/teleplay/internal/works/details"
)

// storedNotes are as released versions have stored them.
var storedNotes = []string{
	"“NAME” is not used. Telegram no longer has it. Add it again.",
	"“NAME” is not used. It is empty. Export it again.",
	"“NAME” is not used. It is damaged (index out of range [3]).",
	"“NAME” is not used. It has the element <tvshow>, but needs <movie>.",
	"“NAME” is not used. Its XML is damaged or cut off in line 1200. Correct it, or export it again.",
	"“NAME” is not used. This picture is damaged, or has an unknown format. Replace it.",
	"“NAME” has the unknown age rating “Elbonia:Q”. Correct it, or set the minimum age.",
}

func TestStoredNotesCanBeTranslated(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	pieces := []string{"a.nfo", "“", "”", "{name}", "{second}", "” is not used. ", " Replace it.", "(.*", "فيلم"}
	for i := range 200 {
		var name string
		for range 1 + r.IntN(4) {
			name += pieces[r.IntN(len(pieces))]
		}
		note := strings.Replace(storedNotes[i%len(storedNotes)], "NAME", name, 1)
		if err := textstest.Check(details.ReadNote(note), note); err != nil {
			t.Fatal(err)
		}
	}
}

func FuzzReadNote(f *testing.F) {
	for _, note := range storedNotes {
		f.Add(note)
	}
	f.Add("A note of another {version}.")
	f.Add("“a” is not used. ")
	f.Add("“a” is not used.  Replace it.")
	f.Fuzz(func(t *testing.T, note string) {
		if got := details.ReadNote(note).String(); got != note && !strings.Contains(note, "\x04") { // this ends the context of a key
			t.Errorf("%q has become %q", note, got)
		}
	})
}
