package title

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// fileName is a file name without its extension, split into words.
type fileName struct {
	s     string
	words []nameWord
	group bool // the name begins with the name of a release group, as in "[Group] Frieren"

	inPost        bool // see CutNumbers
	inSeries      bool // the caller expects an episode
	takesDoubtful bool // no sure word names an episode, so the search also tries the others
}

// nameWord is a run of letters, digits, apostrophes and ampersands in a file name.
type nameWord struct {
	start, end int     // the word is fileName.s[start:end]
	bracket    int     // number of the bracket that the word is in; 0 = none
	use        wordUse // whether the word is about the film or about the file
	meaning    Meaning
}

// splitName splits a file name without its extension into words. It leaves out adverts and the names of release
// groups at the start.
func splitName(stem string) *fileName {
	n := &fileName{s: stem, words: make([]nameWord, 0, 32)}
	n.skipAdverts()
	for end := skipGroup(n.s, n.group); end > 0; end = skipGroup(n.s, n.group) {
		n.s, n.group = n.s[end:], true
		n.skipAdverts()
	}
	n.split()
	return n
}

func (n *fileName) split() {
	start, bracket, brackets := -1, 0, 0
	for i, r := range n.s + " " {
		if isWord(r) && i < len(n.s) {
			if start < 0 && unicode.IsMark(r) {
				continue // a mark such as an accent cannot begin a word; in ❤️, it belongs to the emoji
			}
			if start >= 0 && beginsEpisode(r, n.s[i:]) {
				n.addWord(start, i, bracket)
				start = i
			}
			if start < 0 {
				start = i
			}
			continue
		}
		if start >= 0 {
			n.addWord(start, i, bracket)
			start = -1
		}
		switch r {
		case '(', '[', '{', '【', '（':
			if bracket == 0 {
				brackets++
				bracket = brackets
			}
		case ')', ']', '}', '】', '）':
			bracket = 0
		}
	}
	n.findUses()
}

// beginsEpisode reports whether s, whose first character is r, names an episode that can follow a
// title without a space, as in "庆余年S02E05" and "庆余年第05集".
func beginsEpisode(r rune, s string) bool {
	switch r {
	case 'S', 's':
		_, rest, season := cutNumber(s, "s")
		_, _, episode := cutLongNumber(rest, "e")
		return season && episode
	case '第':
		_, _, ok := cutChineseNumber(s[len("第"):])
		return ok
	}
	return false
}

func isWord(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsNumber(r) || unicode.IsMark(r) || r == '\'' || r == '’' || r == '&'
}

// WithoutExtension removes an extension such as ".mp4" from a file name, but not an episode as in
// "Kite.E02".
func WithoutExtension(name string) string {
	dot := strings.LastIndexByte(name, '.')
	if dot <= 0 {
		return name
	}
	ending := name[dot+1:]
	_, rest, episode := cutNumber(ending, "e")
	if len(ending) < 2 || len(ending) > 4 || (episode && rest == "") || strings.ContainsFunc(ending, func(r rune) bool { return !isWord(r) }) ||
		!strings.ContainsFunc(ending, unicode.IsLetter) {
		return name
	}
	return name[:dot]
}

const separators = " _-.~★"

// skipAdverts leaves out the adverts at the start, unless the name has nothing else.
func (n *fileName) skipAdverts() {
	for range 2 { // a file that was posted again has two
		if rest := WithoutAdvert(n.s); strings.ContainsFunc(rest, isWord) {
			n.s = rest
		}
	}
}

// skipGroup returns where the name of the video begins in s, if s begins with the name of a release
// group in brackets, as in "[Group] Frieren", and 0 otherwise. In "[REC] (2007)", the brackets
// belong to the title.
func skipGroup(s string, again bool) int {
	closing := ""
	switch first, _ := utf8.DecodeRuneInString(s); first {
	case '[':
		closing = "]"
	case '【':
		closing = "】"
	case '(':
		end := strings.IndexByte(s, ')')
		separatorFollows := end > 0 && end+1 < len(s) && strings.ContainsRune(separators, rune(s[end+1]))
		if separatorFollows && (s[1] == '@' || isCamelCase(s[1:end]) || titleAndNumber.MatchString(s[end+1:])) {
			closing = ")"
		}
	}
	end := strings.Index(s, closing)
	if closing == "" || end < 0 || episodeInBrackets.MatchString(s) {
		return 0
	}
	if strings.Trim(s[1:end], "0123456789-. ") == "" && !isNumberOfRelease(s[1:end], s[end+1:], again) {
		return 0 // a year or a date in brackets is no release group, as in "[1964] Goldfinger"
	}
	end += len(closing)
	rest := strings.TrimLeft(s[end:], separators)
	if strings.HasPrefix(rest, "[") && (!again || isSeriesKind(s[:end])) {
		return len(s) - len(rest)
	}
	outside, _, _ := strings.Cut(rest, "[")
	if series, episode, ok := strings.Cut(outside, " - "); ok && number(series) > 0 && number(episode[:min(len(episode), 2)]) > 0 {
		return len(s) - len(rest) // as in "[Group] 86 - 01"
	}
	for i, word := range strings.FieldsFunc(outside, func(r rune) bool { return !isWord(r) }) {
		if i < 4 && strings.ContainsFunc(word, unicode.IsLetter) && useOf(word) == titleWord {
			return len(s) - len(rest)
		}
	}
	return 0
}

var (
	episodeInBrackets = regexp.MustCompile(`(?i)^\[s\d\d?[ ._-]*ep?\d{1,4}\]`)
	// titleAndNumber matches " Night Tram - 04 (720p)", as release groups write it.
	titleAndNumber    = regexp.MustCompile(`^[ _]\pL[^(\[]*[ _]-[ _]\d{2,3}(?:v\d)?[ _]*[(\[]`)
	numberBehindTitle = regexp.MustCompile(`^[ _]\pL[^(\[]*[ _]\d{2,3}[ _]*(?:$|[(\[])`)
)

// isNumberOfRelease reports whether digits in the first brackets of a name are a group or its own count, because the rest has the episode.
func isNumberOfRelease(digits, rest string, afterGroup bool) bool {
	first, _, isRange := strings.Cut(digits, "-")
	return number(first) > 0 && number(first) < firstYear &&
		(titleAndNumber.MatchString(rest) || (afterGroup && isRange && numberBehindTitle.MatchString(rest)))
}

// isSeriesKind reports whether s only says what kind of series follows, as [国漫] and [7月新番] do.
func isSeriesKind(s string) bool {
	return strings.Contains(s, "国漫") || strings.Contains(s, "新番")
}

// isCamelCase reports whether s is one word with a capital letter after a small one, as the names of
// channels often are.
func isCamelCase(s string) bool {
	small := false
	for _, r := range s {
		switch {
		case !unicode.IsLetter(r):
			return false
		case unicode.IsUpper(r) && small:
			return true
		}
		small = unicode.IsLower(r)
	}
	return false
}

// word returns the word with index i of the file name, or "" if there is none.
func (n *fileName) word(i int) string {
	if i < 0 || i >= len(n.words) {
		return ""
	}
	return n.s[n.words[i].start:n.words[i].end]
}

// gap returns the characters between word i of the file name and the word before it. For i =
// len(words) it returns the characters after the last word.
func (n *fileName) gap(i int) string {
	start, end := 0, len(n.s)
	if i > len(n.words) {
		return ""
	}
	if i > 0 {
		start = n.words[i-1].end
	}
	if i < len(n.words) {
		end = n.words[i].start
	}
	return n.s[min(start, end):end]
}

// text returns the words i of the file name with from ≤ i < to, and the characters between them.
// Underscores become spaces. If the result has no spaces then, dots become spaces, too.
func (n *fileName) text(from, to int) string {
	if from >= to {
		return ""
	}
	start, end := n.words[from].start, n.words[to-1].end
	s := n.s[start:end]
	// If the text has only one bracket of a pair, add the other one. If round brackets enclose the whole
	// text, add both.
	before, after := n.gap(from), n.gap(to)
	if (strings.HasSuffix(before, "(") && (unbalanced(s) < 0 || strings.HasPrefix(after, ")"))) || (strings.HasSuffix(before, "[") && unbalanced(s) < 0) {
		s = n.s[start-1 : end]
	}
	if after != "" && strings.ContainsAny(after[:1], ")]}") && unbalanced(s) > 0 {
		s += after[:1]
	}
	s += after[:len(after)-len(strings.TrimLeft(after, "!?"))]
	s = strings.ReplaceAll(s, "_", " ")
	if !strings.Contains(s, " ") {
		s = strings.ReplaceAll(s, ".", " ")
	}
	return strings.Join(strings.Fields(s), " ")
}

// unbalanced returns how many more brackets s opens than it closes.
func unbalanced(s string) int {
	return strings.Count(s, "(") + strings.Count(s, "[") + strings.Count(s, "{") - strings.Count(s, ")") - strings.Count(s, "]") - strings.Count(s, "}")
}

// number returns the value of a word that consists of one to four digits, and 0 for any other word.
func number(word string) int {
	if n, rest, ok := cutNumber(word, ""); ok && rest == "" {
		return n
	}
	return 0
}

// cutNumber removes prefix, in upper or lower case, and the number after it from the start of s. It
// returns the number and the rest of s. ok is false if s does not begin with prefix and a number of
// one to four digits. The digits can be of any script.
func cutNumber(s, prefix string) (n int, rest string, ok bool) { return cutDigits(s, prefix, 4) }

// cutLongNumber is cutNumber for an episode, which can have up to ten digits. Only another episode may follow a long number.
func cutLongNumber(s, prefix string) (n int, rest string, ok bool) {
	if n, rest, ok = cutDigits(s, prefix, 10); ok && (rest == "" || rest[0] == 'e' || rest[0] == 'E') {
		return n, rest, true
	}
	return cutNumber(s, prefix)
}

func cutDigits(s, prefix string, most int) (n int, rest string, ok bool) {
	if len(s) < len(prefix) || !strings.EqualFold(s[:len(prefix)], prefix) {
		return 0, s, false
	}
	s = s[len(prefix):]
	digits := 0
	for i, r := range s {
		if (r > unicode.MaxASCII && !unicode.IsDigit(r)) || (r <= unicode.MaxASCII && (r < '0' || r > '9')) {
			return n, s[i:], digits > 0
		}
		if digits++; digits > most || n > MaxEpisode/10 {
			return 0, s, false
		}
		n = n*10 + digitValue(r)
	}
	return n, "", digits > 0
}

// digitValue returns the value of a decimal digit of any script. In Unicode, the ten digits of a
// script follow one another.
func digitValue(r rune) (value int) {
	if r <= '9' {
		return int(r - '0')
	}
	for unicode.IsDigit(r-1) && value < 9 {
		r--
		value++
	}
	return value
}
