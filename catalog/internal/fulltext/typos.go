package fulltext

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"
)

const (
	// minWrongWord is the length of the shortest word that may have a wrong letter, as typed and as meant. Shorter ones resemble too many words.
	minWrongWord = 4
	// minWrongStart is the length from which such a word also finds the words that it begins, as it does while somebody types.
	minWrongStart = 6
)

// typedWord is a search word in which one letter may be wrong, missing, too many, or swapped with its neighbour.
type typedWord []rune

// mayBeWrong is false for short words and for numbers: a search for S01E02 must not find S01E03.
func (w typedWord) mayBeWrong() bool {
	return len(w) >= minWrongWord && !slices.ContainsFunc(w, isDigit)
}

// intactParts returns three substrings. Every word within one typo of w contains one of them: a half of w, or the
// first half after a swap in the middle.
func (w typedWord) intactParts() []string {
	half := len(w) / 2
	return []string{string(w[:half]), string(w[half:]), string(w[:half-1]) + string(w[half])}
}

// matcher returns a function that reports whether a text in the form of Text has a word that w may mean.
func (w typedWord) matcher() func(text string) bool {
	parts := w.intactParts()
	return func(text string) bool {
		return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) }) &&
			slices.ContainsFunc(strings.Fields(text), func(word string) bool { return w.mayMean([]byte(word)) })
	}
}

// Matcher returns a function that reports whether a text in the form of Text has all words of a search,
// of which there must be one.
func Matcher(search string, forgiving bool) func(text string) bool {
	return textMatcher(search, forgiving, "")
}

// WordStartMatcher does what Matcher does, but each word must follow a space in the text.
func WordStartMatcher(search string, forgiving bool) func(text string) bool {
	return textMatcher(search, forgiving, " ")
}

func textMatcher(search string, forgiving bool, before string) func(text string) bool {
	words := Words(search)
	similar := make([]func(string) bool, len(words))
	for i, word := range words {
		if typed := typedWord(word); forgiving && typed.mayBeWrong() {
			similar[i] = typed.matcher()
		}
		words[i] = before + word
	}
	return func(text string) bool {
		for i, word := range words {
			if !strings.Contains(text, word) && (similar[i] == nil || !similar[i](text)) {
				return false
			}
		}
		return len(words) > 0
	}
}

// MayHaveTypo reports whether a second, forgiving search for this text can find more than the first.
func MayHaveTypo(search string) bool {
	return slices.ContainsFunc(Words(search), func(word string) bool { return typedWord(word).mayBeWrong() })
}

func (w typedWord) mayMean(word []byte) bool {
	if letters := utf8.RuneCount(word); letters < len(w)-1 || letters < minWrongWord {
		return false
	}
	rest, word := w.cutCommonStart(word)
	equal := func(rest typedWord, word []byte) bool {
		rest, word = rest.cutCommonStart(word)
		return len(rest) == 0 && (len(word) == 0 || len(w) >= minWrongStart)
	}
	letter, size := utf8.DecodeRune(word)
	switch {
	case equal(rest, word[size:]): // a letter is missing
		return true
	case len(rest) == 0:
		return false
	case equal(rest[1:], word), equal(rest[1:], word[size:]): // a letter is too many, or wrong
		return true
	}
	after, swapped := bytes.CutPrefix(word[size:], utf8.AppendRune(make([]byte, 0, utf8.UTFMax), rest[0]))
	return swapped && len(rest) > 1 && rest[1] == letter && equal(rest[2:], after)
}

// cutCommonStart returns both words without the letters with which both begin.
func (w typedWord) cutCommonStart(word []byte) (typedWord, []byte) {
	for len(w) > 0 && len(word) > 0 {
		letter, size := utf8.DecodeRune(word)
		if letter != w[0] {
			break
		}
		w, word = w[1:], word[size:]
	}
	return w, word
}
