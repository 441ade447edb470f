package reading

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/ingest/words"
	"github.com/teleplay/teleplay/internal/works/title"
)

// A title has at most so many words and characters.
const maxTitleWords, maxTitleLength = 14, 90

const punctuation = " .,:;-–—~*=>/\\"

// isProse reports whether what seems to be a title is a sentence, or the part of one before a year.
func isProse(text string) bool {
	all := strings.Fields(text)
	if len(all) == 0 {
		return false
	}
	last := all[len(all)-1]
	return len(all) > maxTitleWords || utf8.RuneCountInString(text) > maxTitleLength || lowerWords(text)-count(text, joiningWords) > 4 ||
		joiningWords[last] || strings.Contains(text, "。")
}

// isAdvert reports whether a phrase asks people to join, to pay or to bet. linked says that a link stands beside it.
func isAdvert(text string, linked bool) bool {
	n := count(text, advertWords)
	if hasPrice(text) {
		n++
	}
	return n > 1 || (n > 0 && linked) || words.AreAdvert(text, linked)
}

func hasPrice(text string) bool { return strings.ContainsAny(text, "$£%") }

// isChatty reports whether a phrase is about the family's life. "The Wedding Guest" is not, as its capitals show.
func isChatty(text string) bool {
	n := count(text, homeWords)
	saysNoMore := isOnly(text, homeWords, joiningWords) && !strings.HasPrefix(text, "The ")
	return hasPhrase(text, greetings) || (n > 0 && (lowerWords(text) > count(text, joiningWords) || saysNoMore))
}

// hasPhrase reports whether a text has one of the phrases, which are in lower case.
func hasPhrase(text string, phrases []string) bool {
	text = " " + strings.Join(words.Of(text), " ") + " "
	return slices.ContainsFunc(phrases, func(phrase string) bool { return strings.Contains(text, " "+phrase+" ") })
}

// isOnly reports whether each word of a text is in one of the sets.
func isOnly(text string, sets ...map[string]bool) bool {
	for _, word := range words.Of(text) {
		if !slices.ContainsFunc(sets, func(set map[string]bool) bool { return set[word] }) {
			return false
		}
	}
	return true
}

// cutLast removes the words of the sets from the end of a text.
func cutLast(text string, sets ...map[string]bool) string {
	for text != "" {
		start := strings.LastIndexAny(text, " -") + 1
		if !isOnly(text[start:], sets...) {
			break
		}
		text = strings.TrimRight(text[:start], punctuation)
	}
	return text
}

// cutFirst removes the words of the sets from the beginning of a text.
func cutFirst(text string, sets ...map[string]bool) string {
	for text != "" {
		word, rest, _ := strings.Cut(text, " ")
		if !isOnly(word, sets...) {
			break
		}
		text = rest
	}
	return text
}

// trimTitle removes the words around a title in "Watch Low Tide Full Movie Hindi Dubbed", and finds a second title.
func (c *claim) trimTitle() {
	if rest := cutFirst(c.title, leadingWords, seriesWords); rest != c.title && rest != "" && lowerWords(strings.Fields(rest)[0]) == 0 {
		c.series = c.series || count(strings.TrimSuffix(c.title, rest), seriesWords) > 0
		c.title, c.published = rest, true
	}
	c.trimEnd()
	for _, separator := range []string{" / ", " aka ", " AKA "} {
		if first, second, ok := strings.Cut(c.title, separator); ok {
			c.title, c.otherTitle = first, second
		}
	}
	if first, second, ok := strings.Cut(c.title, " ("); ok && isLatin(first) != isLatin(second) {
		c.title, c.otherTitle = first, strings.TrimSuffix(second, ")")
	}
}

// trimEnd leaves a single language, as in "Johnny English".
func (c *claim) trimEnd() {
	rest := cutLast(c.title, versionWords, dubbingWords)
	cut := c.title[len(rest):]
	if rest != "" && (count(cut, dubbingWords) > 0 || title.IsSoundTag(strings.Trim(cut, punctuation+"()[]")) || len(words.Of(cut)) > 1) {
		c.title, c.published, c.languages = rest, true, append(title.LanguagesInList(cut), c.languages...)
	}
}
