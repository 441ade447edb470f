package fulltext_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/bits-and-blooms/bitset"

	"github.com/teleplay/teleplay/catalog/internal/fulltext"
)

func randomText(random *rand.Rand, letters string, length int) (text string) {
	runes := []rune(letters)
	for range 1 + random.IntN(length) {
		text += string(runes[random.IntN(len(runes))])
	}
	return text
}

func TestPlainTextsGetTheSameWordsAsOthers(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		text := randomText(random, "aeouAE1z  -.'`&^_", 12)
		if got, want := fulltext.Text(text), fulltext.Text(text+"\u200e"); got != want { // the mark is invisible, and no ASCII
			t.Fatalf("the words of %q are %q, want %q", text, got, want)
		}
	}
}

func TestSketchRulesOutOnlyWhatDoesNotMatch(t *testing.T) {
	random, ruledOut := rand.New(rand.NewPCG(1, 2)), 0
	for i := range 5000 {
		text, search, forgiving := fulltext.Text(randomText(random, "abж1 ", 30)), randomText(random, "abж1 ", 6), i%2 == 0
		if sketch := fulltext.SketchOf(text); fulltext.SieveOf(search, forgiving).Passes(&sketch) {
			continue
		}
		ruledOut++
		if fulltext.Matcher(search, forgiving)(text) {
			t.Fatalf("the sketch of %q rules out the search %q", text, search)
		}
	}
	if ruledOut == 0 {
		t.Error("the sketches rule out nothing")
	}
}

func TestIndexFindsExactlyTheNamesWithAWord(t *testing.T) {
	random, names := rand.New(rand.NewPCG(1, 2)), make([]string, 300)
	var index fulltext.Index
	for i := range names {
		names[i] = fulltext.Text(randomText(random, "abж019 ", 30))
		index.Add(names[i], int32(i))
	}
	for range 1000 {
		search, found := randomText(random, "abж019", 4), new(bitset.BitSet)
		index.Find(search, false, found)
		for i, name := range names {
			if got := found.Test(uint(i)); got != strings.Contains(name, search) {
				t.Fatalf("the search %q finds %q: %v", search, name, got)
			}
		}
	}
}

func TestIndexForgivesWhatTheMatcherForgives(t *testing.T) {
	random, names, forgiven := rand.New(rand.NewPCG(1, 2)), make([]string, 300), 0
	var index fulltext.Index
	for i := range names {
		names[i] = fulltext.Text(randomText(random, "abcжд ", 30))
		index.Add(names[i], int32(i))
	}
	for range 300 {
		search, found := randomText(random, "abcжд", 7), new(bitset.BitSet)
		index.Find(search, true, found)
		matches := fulltext.Matcher(search, true)
		for i, name := range names {
			got := found.Test(uint(i))
			if got != matches(name) {
				t.Fatalf("the search %q finds %q: %v", search, name, got)
			}
			if got && !strings.Contains(name, search) {
				forgiven++
			}
		}
	}
	if forgiven == 0 {
		t.Error("no search has forgiven a letter")
	}
}
