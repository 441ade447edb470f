package workstore

import (
	"bytes"
	"sort"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/slicesx"
	"golang.org/x/text/unicode/norm"
)

// alphabet has the letters of an index in their order. Each also stands for the letters between it and the next one.
type alphabet struct {
	letters []string
	keys    [][]byte
}

var (
	latin  = newAlphabet("#ABCDEFGHIJKLMNOPQRSTUVWXYZ")
	kana   = newAlphabet("あかさたなはまやらわ")
	hangul = newAlphabet("ㄱㄴㄷㄹㅁㅂㅅㅇㅈㅊㅋㅌㅍㅎ")
	// afterLatin is the first sort key after those of signs, digits and Latin letters.
	afterLatin = store.SortKey("α")
)

func newAlphabet(letters string) alphabet {
	a := alphabet{letters: strings.Split(letters, "")}
	a.keys = slicesx.Map(a.letters, store.SortKey)
	return a
}

func (a alphabet) letterOf(key []byte) string {
	after := sort.Search(len(a.keys), func(i int) bool { return bytes.Compare(a.keys[i], key) > 0 })
	return a.letters[max(after-1, 0)]
}

// indexLetter returns the letter under which people look for a name with this sort key; "" for no name.
func indexLetter(name string, key []byte) string {
	if name == "" {
		return ""
	}
	if bytes.Compare(key, afterLatin) < 0 {
		return latin.letterOf(key)
	}
	for _, r := range norm.NFKC.String(name) {
		switch {
		case unicode.In(r, unicode.Hiragana, unicode.Katakana):
			return kana.letterOf(key)
		case unicode.Is(unicode.Hangul, r):
			return hangul.letterOf(key)
		case unicode.Is(unicode.Han, r): // thousands of characters, whose order does not follow their sound
			return "漢"
		case unicode.Is(unicode.Logical_Order_Exception, r): // a Thai or Lao vowel, which is sorted after the next letter
		case unicode.IsLetter(r):
			return withoutAccent(string(unicode.ToTitle(r)))
		case unicode.IsSymbol(r): // the newer emoji are sorted after all letters
			return "…"
		}
	}
	return "…"
}

// withoutAccent returns the plain form of a letter, unless the order tells the two apart.
func withoutAccent(letter string) string {
	plain := string([]rune(norm.NFD.String(letter))[0])
	if plain != letter && bytes.Equal(store.SortKey(plain), store.SortKey(letter)) {
		return plain
	}
	return letter
}
