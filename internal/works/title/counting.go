package title

import (
	"cmp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// count is a number with the word that says what it counts, as in "Season 2", "2-й сезон" and "第二季".
type count struct {
	Meaning // of the word; zero = there is no count
	value   int
	end     int  // index of the first word behind both
	spelled bool // the number has no digits
	ordinal bool // it has an ending, so it belongs to the word behind it
}

func (n *fileName) meaning(i int) Meaning {
	if i < 0 || i >= len(n.words) {
		return Meaning{}
	}
	if n.inPost {
		return n.words[i].meaning.inPost()
	}
	return n.words[i].meaning
}

// spelledAt returns the number that word i and its neighbour spell, or 0, and the index of the word behind it.
func (n *fileName) spelledAt(i int) (value, end int) {
	first := int(n.meaning(i).Number)
	if first > 0 && len(n.gap(i+1)) == 1 {
		value, words := SpelledNumber(n.word(i), n.word(i+1), n.word(i+2))
		return value, i + words
	}
	if w := n.word(i); i+1 < len(n.words) && w != strings.ToUpper(w) {
		return first, i + 1 // "i", "v" and "dos" are also prepositions
	}
	return cmp.Or(first, int(n.meaning(i).doubtfulNumber)), i + 1
}

// wordThenNumber reads a count that begins with its word at i.
func (n *fileName) wordThenNumber(i int) count {
	c, at := count{Meaning: n.meaning(i)}, i+1
	if !c.counts() || isSign(n.word(i)) {
		return count{}
	}
	if m := n.meaning(at); m.Filler && (n.meaning(at+1).Number > 0 || (m.doubtfulNumber == 0 && number(n.word(at+1)) > 0)) {
		at++
	}
	if value, rest, ok := cutLongNumber(n.word(at), ""); ok && useOf(n.word(at)) != technicalWord {
		if rest != "" && !MeaningOf(rest).Ending {
			c.Season = Never // but "Episode 2b" is an episode
		}
		c.value, c.end = value, at+1
		return c
	}
	c.value, c.end = n.spelledAt(at)
	c.spelled = true
	if c.value == 0 || len(n.gap(at)) > 1 {
		return count{}
	}
	return c
}

// numberThenWord reads a count that begins with its number at i.
func (n *fileName) numberThenWord(i int) count {
	w, at := n.word(i), i+1
	if c := readSign(w); c.counts() {
		c.end = at
		return c
	}
	if oneOf(w, []string{"第", "제", "\u110c\u1166", "მე"}) { // these stand before an ordinal
		w, at = n.word(at), at+1
		if c := readSign("第" + w); c.counts() {
			c.end = at
			return c
		}
	}
	value, rest, hasDigits := cutNumber(strings.TrimPrefix(w, "第"), "")
	c := count{value: value, ordinal: rest != ""}
	switch {
	case !hasDigits:
		c.value, at = n.spelledAt(i)
		c.spelled = true
	case rest != "" && !MeaningOf(strings.TrimLeft(rest, "'’")).Ending:
		return count{}
	case n.meaning(at).Ending && len(n.gap(at)) == 1 && (n.gap(at) != " " || len(n.word(at)) > 1):
		c.ordinal, at = true, at+1
	}
	if c.value == 0 || (c.spelled && len(n.gap(at)) > 2) {
		return count{}
	}
	c.Meaning, c.end = n.meaning(at), at+1
	return c
}

// readSign reads a word such as "第二季", "05話" or "제3화".
func readSign(word string) count {
	if !strings.ContainsFunc(word, isUnspaced) {
		return count{}
	}
	word = foldWord(word)
	digits := strings.TrimLeft(word, "第제")
	value, rest, ok := cutChineseNumber(digits)
	if !ok || value == 0 {
		return count{}
	}
	_, size := utf8.DecodeRuneInString(rest)
	c := count{Meaning: MeaningOf(rest[:size]), value: value, ordinal: true}
	if _, _, hasDigits := cutNumber(word, ""); digits == word && (!hasDigits || size < len(rest)) {
		c.Season = Never // "四季" is "The Four Seasons"
	}
	return c
}

// seasonAt returns the season that word i and the words after it name, as "S2", "2nd Season" and "第二季" do. The number in word
// taken is that of an episode.
func (n *fileName) seasonAt(i, taken int) (c count, ok bool) {
	if s, rest, ok := cutNumber(n.word(i), "s"); ok && rest == "" && s < 100 && (i > 0 || n.inPost) {
		return count{Meaning: Meaning{Season: Always}, value: s, end: i + 1}, s > 0
	}
	if s, rest, ok := cutNumber(n.word(i), "t"); ok && rest == "" && s < 100 && taken == i+1 && n.meaning(taken).Episode == Always { // "T2 Cap 3"
		return count{Meaning: Meaning{Season: Always}, value: s, end: i + 1}, s > 0
	}
	if c = n.wordThenNumber(i); c.Season != Never {
		isApart := strings.Contains(n.gap(i+1), "-") && (n.gap(i+1) != "-" || c.end > taken)
		// A post has a season in "Bay Season - 02", but an episode in "[Group] Rainy Season - 02" and "Bay Final Season - 02".
		isHeading := n.inPost && (i == 0 || (taken < 0 && n.words[0].bracket == 0 && !strings.EqualFold(n.word(i-1), "final")))
		if n.meaning(c.end).Episode == Always || isHeading { // as in "Season - 2 Episode - 7"
			isApart = false
		}
		return c, c.value > 0 && !isApart && ((c.value < 100 && c.end-1 != taken) || (c.Season == Always && c.value < lastYear))
	}
	c = n.numberThenWord(i)
	// In "Zone 2 Season 1 Episode 3", the 2 belongs to the title.
	next := cmp.Or(number(n.word(c.end)), int(n.meaning(c.end).Number))
	isEpisode := c.end == taken && (strings.HasPrefix(n.gap(i+1), ".") || n.numberThenWord(c.end).Episode != Never || n.isRangeEnd(c.end+1, next))
	hasOwnNumber := next > 0 && next < 100 && !isEpisode && !c.ordinal && n.gap(i+1) != ". "
	return c, c.Season != Never && !hasOwnNumber && (c.value < 100 || (c.Season == Always && next == 0))
}

// countsEpisode reports whether a count that begins at word i is that of an episode. Doubtful words and numbers count only in a
// series, so that "Episode One" and "Del 2" can be in the titles of films.
func (n *fileName) countsEpisode(c count, i int) bool {
	if c.Episode == Never || c.value == 0 || (c.value >= firstYear && c.value <= lastYear) {
		return false
	}
	first, _ := utf8.DecodeRuneInString(n.word(i))
	wordsAreUsual := unicode.Is(unicode.Arabic, first) || (n.inPost && n.meaning(c.end-1).doubtfulNumber == 0)
	if c.Episode == Always && c.value <= maxShortNumber && (!c.spelled || wordsAreUsual) {
		return true
	}
	return n.takesDoubtful && !(c.spelled && c.Episode != Always) && n.isInSeries(i)
}

// isInSeries reports whether the caller expects an episode, or a season stands directly before word i.
func (n *fileName) isInSeries(i int) bool {
	for k := max(i-4, 0); k < i; k++ {
		if c, ok := n.seasonAt(k, i); ok && c.end == i {
			return true
		}
	}
	return n.inSeries
}

// episodeAfterWord returns the number at word i that names an episode without a season, as "Episode 3" and E02 do.
func (n *fileName) episodeAfterWord(i int) (m episodeNumber, ok bool) {
	if c := n.wordThenNumber(i); n.countsEpisode(c, i) && !strings.Contains(n.gap(i+1), "(") {
		_, countsSeason := n.seasonAt(i+1, -1) // as in "5 серия 2 сезон"
		hasNumberBefore := number(n.word(i-1)) > 0 && !n.isYear(i-1) && n.meaning(i-2).Season == Never
		isOther := hasNumberBefore && (countsSeason || isResolution(n.word(i+1)) || (n.findDate().start == i+1 && n.gap(i+1) != n.gap(i+2)))
		return episodeNumber{start: i, end: c.end, episode: c.value}, !isOther
	}
	a := n.word(i)
	e, rest, ok := cutEpisode(a)
	if !ok || e == 0 || ((e > maxShortNumber || (len(a) > len("ep9999") && rest == "")) && !n.isInSeries(i)) {
		return m, false
	}
	if _, more, isVersion := cutNumber(rest, "v"); isVersion { // as in "Ep07v2"
		rest = more
	}
	for last := e; rest != ""; { // as in "E01E02"
		next, more, ok := cutEpisode(rest)
		if !ok || next != last+1 {
			return m, false
		}
		last, rest = next, more
	}
	followsSeason := n.meaning(i-2).Season == Always && number(n.word(i-1)) > 0
	// IMG_E1234 is no episode, but the name that an iPhone gives an edited video.
	return episodeNumber{start: i, end: i + 1, episode: e}, (len(a) >= 3 || len(n.words) == 1 || followsSeason) && !strings.EqualFold(n.word(i-1), "img")
}

// episodeBeforeWord returns the number at word i that names an episode without a season, as "7 серия", "1-2 серии", 第02話 and
// "[20 of 25]" do.
func (n *fileName) episodeBeforeWord(i int) (m episodeNumber, ok bool) {
	e := number(n.word(i))
	followsSeason := n.meaning(i-1).Season != Never && n.numberThenWord(i-2).Season == Never // the word has no other number
	if e > 0 && n.isRangeEnd(i+1, e) && !followsSeason {
		if c := n.numberThenWord(i + 1); n.countsEpisode(c, i) {
			return episodeNumber{start: i, end: c.end, episode: e, last: c.value}, true
		}
	}
	if c := n.numberThenWord(i); n.countsEpisode(c, i) {
		isSeason := followsSeason && n.wordThenNumber(c.end-1).value > 0 && !n.isYear(c.end)
		return episodeNumber{start: i, end: c.end, episode: c.value}, !isSeason // as in "Season 1 Episode One"
	}
	standsOut := (strings.ContainsAny(n.gap(i), "([") && strings.EqualFold(n.word(i+1), "of")) || (oneOf(n.word(i+1), []string{"из", "iz"}) && i > 0)
	return episodeNumber{start: i, end: i + 1, episode: e}, e > 0 && standsOut && n.totalAt(i+1, e) > 0
}

// isRangeEnd reports whether word i is the last of several episodes in one file, as the 3 in "1-3" is.
func (n *fileName) isRangeEnd(i, first int) bool {
	last, gap := number(n.word(i)), n.gap(i)
	return (gap == "-" || gap == "–" || gap == "+") && last > first && last-first < MaxEpisodesInFile
}

// totalAt returns the 8 of "of 8" at word i, or 0.
func (n *fileName) totalAt(i, episode int) int {
	if total := number(n.word(i + 1)); n.meaning(i).of && total >= episode && total < firstYear && !strings.Contains(n.gap(i), "- ") {
		return total
	}
	return 0
}

// addWord adds the word s[start:end]. It separates a word for season or episode from its number, as in "Sezon1Bölüm2" and "바다시즌2".
func (n *fileName) addWord(start, end, bracket int) {
	cut := func(at int) {
		if at > start {
			n.words, start = append(n.words, nameWord{start: start, end: at, bracket: bracket, meaning: MeaningOf(n.s[start:at])}), at
		}
	}
	if strings.ContainsFunc(n.s[start:end], unicode.IsDigit) {
		from := start
		for letters := range strings.FieldsFuncSeq(n.s[start:end], unicode.IsDigit) {
			from += strings.Index(n.s[from:], letters)
			if at := countingSuffix(letters); at >= 0 {
				cut(from + at)
				cut(from + len(letters))
			}
			from += len(letters)
		}
	}
	cut(end)
}
