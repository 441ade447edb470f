package title

import (
	"strings"
	"unicode"
)

// macOS stores an accent as a character of its own, and a Korean syllable as its letters. This package may import no other module,
// so it knows both encodings only for the letters in the table of languages. A test fails if a new word needs another one.

// lettersWithMark has, for each mark, pairs of a letter with it and without it.
var lettersWithMark = map[rune]string{
	'\u0300': "èe ùu ầâ",
	'\u0301': "áa ée íi óo úu ýy ćc έε ίι όο ύυ ώω ấâ ốô ứư",
	'\u0302': "âa ôo ậạ ộọ",
	'\u0304': "āa ēe",
	'\u0306': "йи",
	'\u0307': "ġg",
	'\u0308': "äa ëe öo üu ёе їі",
	'\u030a': "åa",
	'\u030b': "őo",
	'\u030c': "čc řr šs ťt",
	'\u031b': "ưu",
	'\u0323': "ạa ọo",
	'\u0327': "çc ļl şs",
	'\u0328': "ąa",
	'\u0654': "أا",
	'\u093c': "\u095bज \u095cड",
	'\u09bc': "\u09dfয",
	'\u09be': "োে",
	'\u09d7': "ৌে",
	'\u0a3c': "\u0a36ਸ \u0a5bਜ",
	'\u0bbe': "ோே",
	'\u0cc2': "ೊೆ",
	'\u0cd5': "ೀಿ ೇೆ ೋೊ",
	'\u0d3e': "ോേ",
	'\u3099': "ズス ドト",
	'\u309a': "ピヒ",
}

// letterAndMark has the two parts of each of these letters.
var letterAndMark = func() map[rune][2]rune {
	parts := map[rune][2]rune{}
	for mark, pairs := range lettersWithMark {
		for pair := range strings.FieldsSeq(pairs) {
			letters := []rune(pair)
			parts[letters[0]] = [2]rune{letters[1], mark}
		}
	}
	return parts
}()

// foldWord returns a word in lower case, with separate marks and whole syllables. It goes through upper case, so that "ς" equals
// "σ", and "ı" equals "i".
func foldWord(word string) string {
	// Unicode computes a Korean syllable from the numbers of its letters.
	const firstSyllable, firstInitial, firstVowel, beforeFinals, initials, vowels, finals = 0xac00, 0x1100, 0x1161, 0x11a7, 19, 21, 28
	folded, last := make([]rune, 0, 32), rune(0)
	for _, r := range word {
		switch {
		case r >= firstVowel && r < firstVowel+vowels && last >= firstInitial && last < firstInitial+initials:
			folded[len(folded)-1] = firstSyllable + ((last-firstInitial)*vowels+r-firstVowel)*finals
		case r > beforeFinals && r < beforeFinals+finals && last >= firstSyllable && (last-firstSyllable)%finals == 0:
			folded[len(folded)-1] += r - beforeFinals
		case r == '\u0307' && last == 'i': // the dot of "İ"
		default:
			folded = appendParts(folded, unicode.ToLower(unicode.ToUpper(r)))
		}
		last = folded[len(folded)-1]
	}
	return string(folded)
}

func appendParts(word []rune, letter rune) []rune {
	if parts, ok := letterAndMark[letter]; ok {
		return append(appendParts(word, parts[0]), parts[1])
	}
	return append(word, letter)
}

// withoutAccents returns a folded word as people type it without their own keyboard.
func withoutAccents(word string) string {
	return strings.Map(func(r rune) rune {
		if r >= '\u0300' && r <= '\u036f' {
			return -1
		}
		return r
	}, plainLetters.Replace(word))
}

var plainLetters = strings.NewReplacer("æ", "ae", "ø", "o", "þ", "th", "ð", "d", "ə", "e")
