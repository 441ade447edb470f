package sources_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/ingest/sources"
)

// checkSplit checks that Split fails exactly for the sources with an unusable name, and that its result can be stored.
func checkSplit(t *testing.T, source string) {
	names, err := sources.Split(source)
	padded := "/" + source + "/"
	if unusable := strings.Contains(padded, "//") || strings.Contains(padded, "/./") || strings.Contains(padded, "/../"); unusable != (err != nil) {
		t.Fatalf("%q gives %q and %v", source, names, err)
	} else if unusable {
		return
	}
	stored := strings.Join(names, "/")
	again, _ := sources.Split(stored)
	if !utf8.ValidString(stored) || strings.Contains(stored, "\x00") || len(names) != strings.Count(source, "/")+1 || !slices.Equal(again, names) {
		t.Fatalf("%q gives %q, and that gives %q", source, names, again)
	}
}

func TestSplit(t *testing.T) {
	words, random := []string{"/", ".", "a", " ", `\`, "é", "\xe9", "\x00"}, rand.New(rand.NewPCG(1, 1))
	for range 5000 {
		var source strings.Builder
		for range random.IntN(8) {
			source.WriteString(words[random.IntN(len(words))])
		}
		checkSplit(t, source.String())
	}
}

func FuzzSplit(f *testing.F) {
	f.Add("Films/../Alien.mkv")
	f.Fuzz(checkSplit)
}
