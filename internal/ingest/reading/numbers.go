package reading

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/internal/works/title"
)

// counted is what a number counts.
type counted uint8

const (
	seasons counted = iota + 1
	episodes
)

// countedBy returns what the number beside a word in lower case counts, or 0.
func countedBy(word string) counted {
	switch m := title.MeaningOf(word); {
	case strings.ContainsFunc(word, isChinese): // "40集" can be a total, so withLatinNumbers reads these
		return 0
	case word == "s" || word == "t" || m.Season >= title.InCaption:
		return seasons
	case word == "e" || m.Episode >= title.InCaption:
		return episodes
	}
	return 0
}

func isChinese(r rune) bool { return unicode.Is(unicode.Han, r) }

// token is a run of letters or of digits.
type token struct {
	word       string // in lower case
	gap        string // the characters before it
	start, end int
	used       bool
}

type tokens []token

func tokenize(text string) (all tokens) {
	start, end, digits := -1, 0, false
	for i, r := range text + " " {
		inWord := isLetterOrDigit(r) || unicode.IsMark(r)
		if start >= 0 && (!inWord || unicode.IsDigit(r) != digits) {
			all = append(all, token{word: strings.ToLower(text[start:i]), gap: text[end:start], start: start, end: i})
			start, end = -1, i
		}
		if inWord && start < 0 {
			start, digits = i, unicode.IsDigit(r)
		}
	}
	return all
}

func (t tokens) at(i int) token {
	if i < 0 || i >= len(t) {
		return token{gap: " ", used: true}
	}
	return t[i]
}

// value returns the number that token i can count, or 0. A year and the 720 of "720p" count nothing.
func (t tokens) value(i int) int {
	n, err := strconv.Atoi(t.at(i).word)
	if err != nil {
		n = int(title.MeaningOf(t.at(i).word).Number)
	}
	next := t.at(i + 1)
	hasUnit := next.gap == "" && !title.MeaningOf(next.word).Ending && countedBy(next.word) == 0 && next.word != "v"
	if t.at(i).used || n >= firstYear || hasUnit {
		return 0
	}
	return n
}

// numberOf returns the number that belongs to the counting word i, and the first and the last token of both.
func (t tokens) numberOf(i int) (n, first, last int) {
	word, next := t[i].word, t.at(i+1)
	switch {
	case len(word) == 1: // as in "S02", but not in a checksum
		if (next.gap == "" || strings.TrimSpace(next.gap) == ":") && (i == 0 || t[i].gap != "" || countedBy(t.at(i-2).word) != 0) {
			n = t.value(i + 1)
		}
		return n, i, i + 1
	case title.MeaningOf(t.at(i-1).word).Ending && t.value(i-2) > 0 && (t[i-1].gap != " " || t[i-1].word[0] > unicode.MaxASCII):
		return t.value(i - 2), i - 2, i
	case t.value(i+1) > 0 && (word == "ep" || !strings.Contains(next.gap, "(")) && !strings.ContainsAny(next.gap, ",)]"):
		if n, words := title.SpelledNumber(next.word, t.at(i+2).word, t.at(i+3).word); words > 1 {
			return n, i, i + words
		}
		return t.value(i + 1), i, i + 1
	case title.MeaningOf(next.word).Filler && t.value(i+2) > 0:
		return t.value(i + 2), i, i + 2
	case strings.Trim(t[i].gap, " .°") == "":
		if n, words := title.SpelledNumber(t.at(i-2).word, t.at(i-1).word, ""); words > 1 {
			return n, i - words, i
		}
		return t.value(i - 1), i - 1, i
	}
	return 0, i, i
}

// cutNumbers reads the season and the episode of a phrase, and returns the texts around them. It reads from the end, because
// only the last number shows whether the numbers stand before their words, as in "2 сезон 4 серия", or behind them.
func cutNumbers(text string) (c claim, before, after string) {
	t, start, end := tokenize(text), len(text), 0
	for i := range slices.Backward(t) {
		counted := countedBy(t[i].word)
		if c.episode > 0 && c.season == 0 && title.MeaningOf(t[i].word).Season == title.InSeries { // as in "Phần 2 Tập 1"
			counted = seasons
		}
		if counted == 0 {
			continue
		}
		n, first, last := t.numberOf(i)
		isBrief := len(t[i].word) == 1 && len(t.at(last).word) == 1
		switch {
		case n == 0, t[i].word == "t" && c.episode == 0, counted == seasons && n > 99:
			continue
		case counted == seasons:
			if c.episode == 0 && t.value(last+1) > 0 && (strings.Contains(t[last+1].gap, "- ") || t[last+1].word[0] == '0') {
				c.episode, last = t.value(last+1), last+1 // as in "S2 - 05"
			}
			c.season = n
		case isBrief && i > 0 && countedBy(t.at(i-2).word) == 0, t.at(i-1).word == "img":
			continue
		default:
			c.episode, c.lastEpisode = n, max(c.episode, c.lastEpisode)
			if gap := t.at(last + 1).gap; (gap == "-" || gap == "–") && t.value(last+1) > n {
				c.lastEpisode, last = t.value(last+1), last+1
			} else if t.at(first).gap == "-" && first < i && t.value(first-1) > 0 {
				c.episode, c.lastEpisode, first = t.value(first-1), n, first-1
			}
		}
		if v := t.at(last + 1); v.word == "v" && v.gap == "" && t.at(last+2).gap == "" { // as in "Ep07v2"
			last += 2
		}
		for k := first; k <= last; k++ {
			t[k].used = true
		}
		start, end = t[first].start, max(end, t[last].end)
	}
	if end == 0 {
		return c, text, ""
	}
	return c, text[:start], text[end:]
}

var chineseNumber = regexp.MustCompile(`第 ?([0-9一二三四五六七八九十百零]+) ?(\p{Han})`)

// withLatinNumbers replaces "第二季" by "S02", and "第5集" by "E05".
func withLatinNumbers(text string) string {
	return chineseNumber.ReplaceAllStringFunc(text, func(found string) string {
		m, letter := chineseNumber.FindStringSubmatch(found), "E"
		if sign := title.MeaningOf(m[2]); sign.Season == title.Always {
			letter = "S"
		} else if sign.Episode != title.Always {
			return found
		}
		return fmt.Sprintf(" %s%02d ", letter, title.Read("第"+m[1]+"集").Episode.Episode)
	})
}
