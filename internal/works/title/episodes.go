package title

import (
	"math"
	"strings"
	"unicode"
)

// episodeNumber is the part of a file name that says which episode a video is: the words start ≤ i <
// end.
type episodeNumber struct {
	start, end      int
	season, episode int
	between         bool // see Title.Between
	form            Form
}

var (
	seasons = []string{"season", "staffel", "saison", "сезон", "temporada", "stagione", "sezon", "säsong", "seizoen", "עונה", "الموسم", "فصل",
		"sæson", "sesong", "kausi", "évad", "sezona", "sezonul", "řada", "σεζόν", "시즌", "シーズン", "sa\u0308song"}
	episodes = []string{
		"episode", "ep", "folge", "épisode", "серия", "серія", "сер", "эпизод",
		"episodio", "episódio", "capítulo", "capitulo", "cap", "odcinek", "avsnitt", "aflevering", "bölüm", "blm",
		"odc", "díl", "epizoda", "episodul", "rész", "afsnit", "jakso", "επεισόδιο", "פרק", "الحلقة", "حلقة", "قسمت", "एपिसोड", "পর্ব", "ตอนที่", "tập",
		"e\u0301pisode", "capi\u0301tulo", "bo\u0308lu\u0308m", // macOS stores an accent as a character of its own after the letter
	}
	ordinals = []string{"st", "nd", "rd", "th", "й", "я", "ая", "ª", "º"}

	// numberedWords has words whose number belongs to the title of a film, as in "Blue Submarine No. 6".
	numberedWords = []string{"no", "vol", "part", "teil", "tag", "day", "movie", "chapter", "cd", "disc", "disk"}
)

// findEpisode finds the episode in the file name. Forms that surely mean an episode, as S01E02 does,
// take precedence over those that only probably do, as in "01 Pilot", even if they come later. In a
// name with a date, a plain number is no episode.
func (n *fileName) findEpisode(hasDate bool) (m episodeNumber, ok bool) {
	for k, find := range []func(int) (episodeNumber, bool){n.seasonAndEpisode, n.episodeAfterWord, n.episodeBeforeWord} {
		for i := range n.words {
			if m, ok = find(i); ok {
				m.form = EpisodeWord
				if k == 0 {
					m.form = SeasonAndEpisode
				} else {
					n.skipMore(&m)
				}
				return n.withSeason(m), true
			}
		}
	}
	if hasDate && !n.group {
		return m, false
	}
	for _, find := range []func(int) bool{n.isListNumber, n.isSeparateNumber, n.isLastNumber} {
		for i := range n.words {
			if e, ok := n.looseNumber(i); ok && find(i) {
				m = episodeNumber{start: i, end: i + 1, episode: e, between: n.hasFraction(i), form: PlainNumber}
				if m.between {
					m.end++
				}
				for m.end < len(n.words) && n.isEpisodeEnd(m) {
					m.end++
				}
				return n.withSeason(m), true
			}
		}
	}
	return m, false
}

// isEpisodeEnd reports whether the word after m belongs to the episode's number, as in "101-102", "104
// v2" and "26 END".
func (n *fileName) isEpisodeEnd(m episodeNumber) bool {
	next := n.word(m.end)
	_, rest, version := cutNumber(next, "v")
	return version && rest == "" || oneOf(next, []string{"end", "fin", "final"}) || n.gap(m.end) == "-" && number(next) > m.episode
}

// withSeason adds the season to m if the file name has it before m, as in "Kingdom 3rd Season - 02".
// The result then begins at the first word that says the season or an episode.
func (n *fileName) withSeason(m episodeNumber) episodeNumber {
	for i := range m.start {
		if season, ok := n.seasonAt(i); ok && (m.season == 0 || m.season == season) {
			m.season, m.start = season, i
			break
		}
		if _, ok := n.episodeAfterWord(i); ok {
			m.start = i
			break
		}
	}
	return m
}

// seasonAndEpisode returns the number at word i that has both numbers, as S01E02, 1x02 and "Season 1
// Episode 2" do.
func (n *fileName) seasonAndEpisode(i int) (m episodeNumber, ok bool) {
	a, b := n.word(i), n.word(i+1)
	m.start, m.end = i, i+1
	s, rest, found := cutNumber(a, "s")
	if !found {
		s, rest, found = cutNumber(a, "t") // Portuguese names have a T for the season, as in T02E22
		found = found && (rest != "" || len(b) > 1 && strings.EqualFold(b[:1], "e"))
	}
	if found {
		if rest == "" && len(a) == 5 { // S0615 is episode 15 of season 6
			m.season, m.episode = s/100, s%100
			return m, true
		}
		if rest == "" && i+1 < len(n.words) {
			rest, m.end = b, i+2
			if oneOf(b, episodes) && number(n.word(i+2)) > 0 {
				rest, m.end = "e"+n.word(i+2), i+3
			} else if e := number(b); e > 0 && e < 100 && len(b) == 2 && (n.gap(i+1) == " " || n.gap(i+1) == "-") {
				rest = "e" + b
			}
		}
		if _, more, ok := cutNumber(rest, "x"); ok && more == "" && m.end == i+1 { // as in S01x02
			rest = "e" + rest[1:]
		}
		rest = strings.TrimPrefix(strings.TrimPrefix(rest, "x"), "X")
		if e, _, ok := cutEpisode(rest); ok {
			m.season, m.episode = s, e
			n.skipMore(&m)
			return m, true
		}
	}
	if s, rest, ok := cutNumber(a, ""); ok && n.words[i].use != technicalWord && (s < 100 || s >= firstYear && s < lastYear) { // 1x02 is episode 2 of season 1
		e, more, ok := cutNumber(rest, "x")
		onlyEpisodesFollow := more == "" || len(rest) >= 6 && strings.Trim(more, "x0123456789") == ""
		if ok && onlyEpisodesFollow && (len(rest) >= 3 || len(a) <= 4 && i > 0) && e < 1000 {
			m.season, m.episode = s, e
			n.skipMore(&m)
			return m, true
		}
	}
	return m, false
}

// skipMore skips the numbers of further episodes in the same file, as in S01E02-E03 and S01E02-03.
func (n *fileName) skipMore(m *episodeNumber) {
	for m.end < len(n.words) {
		w := n.word(m.end)
		if w == "&" { // as in "S01E02 & E03"
			w = n.word(m.end + 1)
		}
		_, rest, ok := cutEpisode(w)
		if !ok && len(w) == 3 { // as in "2x03 - x04"
			_, rest, ok = cutNumber(w, "x")
		}
		if n.gap(m.end) == "-" && len(w) == 2 && number(w) > m.episode {
			rest, ok = "", true
		}
		if !ok || rest != "" {
			if s, more, found := cutNumber(w, "s"); !found || s != m.season || more == "" {
				if _, more, found = cutNumber(w, ""); !found || !strings.HasPrefix(more, "x") {
					return
				}
			}
		}
		m.end++
	}
}

// seasonAt returns the season that word i and the words after it name without an episode, as "S2",
// "2nd Season" and "第二季" do.
func (n *fileName) seasonAt(i int) (season int, ok bool) {
	a, b := n.word(i), n.word(i+1)
	if s, rest, ok := cutNumber(a, "s"); ok && rest == "" && s < 100 && i > 0 {
		return s, s > 0
	}
	if s := number(b); s > 0 && oneOf(a, seasons) && !strings.Contains(n.gap(i+1), "-") {
		return s, true
	}
	if s, rest, ok := cutNumber(a, ""); ok && s > 0 {
		// "5-й сезон" is Russian for season 5
		c, d := n.word(i+2), n.word(i+3)
		countsSeason := oneOf(rest, ordinals) ||
			rest == "" && (number(c) == 0 || oneOf(d, episodes) || strings.HasPrefix(n.gap(i+1), "."))
		return s, oneOf(b, seasons) && countsSeason || oneOf(c, seasons) && oneOf(b, ordinals)
	}
	after, ok := strings.CutPrefix(a, "第")
	if !ok {
		return 0, false
	}
	s, rest, ok := cutChineseNumber(after)
	return s, ok && (strings.HasPrefix(rest, "季") || strings.HasPrefix(rest, "期"))
}

// episodeAfterWord returns the number at word i that names an episode without a season, as "Episode
// 3", E02 and 第02話 do.
func (n *fileName) episodeAfterWord(i int) (m episodeNumber, ok bool) {
	a := n.word(i)
	m.start, m.end = i, i+1
	if e, _, ok := cutNumber(n.word(i+1), ""); ok && e > 0 && (e < firstYear || e > lastYear) && oneOf(a, episodes) && !strings.Contains(n.gap(i+1), "(") {
		m.end, m.episode = i+2, e
		return m, true
	}
	// IMG_E1234 is no episode, but the name that an iPhone gives an edited video.
	e, rest, ok := cutEpisode(a)
	if ok && rest == "" && e > 0 && (len(a) >= 3 || len(n.words) == 1) && !strings.EqualFold(n.word(i-1), "img") {
		m.episode = e
		return m, true
	}
	for _, word := range []string{"episode", "folge"} {
		if e, rest, ok := cutNumber(a, word); ok && rest == "" && e > 0 {
			m.episode = e
			return m, true
		}
	}
	e, rest, ok = cutChineseNumber(strings.TrimPrefix(a, "第"))
	m.episode = e
	if ok && e > 0 {
		for _, sign := range []string{"話", "话", "集", "回", "회", "화"} {
			if strings.HasPrefix(rest, sign) {
				return m, true
			}
		}
	}
	return m, false
}

// episodeBeforeWord returns the number at word i that names an episode without a season, as "7 серия"
// and "[20 of 25]" do.
func (n *fileName) episodeBeforeWord(i int) (m episodeNumber, ok bool) {
	e := number(n.word(i))
	m = episodeNumber{start: i, end: i + 2, episode: e}
	switch b, c := n.word(i+1), n.word(i+2); {
	case e == 0 || e >= firstYear:
		return m, false
	case oneOf(b, episodes):
		return m, true
	case oneOf(c, episodes) && oneOf(b, ordinals), strings.ContainsAny(n.gap(i), "([") && strings.EqualFold(b, "of") && number(c) >= e:
		m.end++
		return m, true
	}
	return m, false
}

// looseNumber returns the value of word i if it could be the number of an episode, as in "05",
// "05v2" and "05b".
func (n *fileName) looseNumber(i int) (e int, ok bool) {
	e, rest, ok := cutNumber(n.word(i), "")
	if !ok || e == 0 || e >= firstYear || oneOf(n.word(i-1), numberedWords) {
		return 0, false
	}
	for _, w := range n.words[:i] {
		if w.use == technicalWord && w.bracket == 0 {
			return 0, false
		}
	}
	if rest == "" || strings.EqualFold(rest, "a") || strings.EqualFold(rest, "b") {
		return e, true
	}
	_, rest, ok = cutNumber(rest, "v")
	return e, ok && rest == ""
}

// isListNumber reports whether the number in word i is that of an episode because the name begins
// with it, as in "01 Pilot", "12 - Pilot" and "12. Pilot", but not in "12 Angry Men".
func (n *fileName) isListNumber(i int) bool {
	after := n.gap(i + 1)
	return i == 0 && len(n.words) > 1 && !n.group && n.findYear(len(n.words)) < 0 &&
		(n.word(0)[0] == '0' || strings.Contains(after, " -") || strings.Contains(after, "- ") || after == ". " || after == ") " && n.words[0].bracket == 0)
}

// isSeparateNumber reports whether the number in word i is that of an episode because it stands
// alone behind a dash or in brackets, as in "Frieren - 05 (1080p)" and "Frieren [05]".
func (n *fileName) isSeparateNumber(i int) bool {
	before, after := n.gap(i), n.gap(i+1)
	if strings.ContainsAny(before, "[【") {
		return strings.ContainsAny(after, "]】") && (i == 0 || !n.technicalBefore(i))
	}
	dash := strings.IndexAny(before, "-#")
	return i > 0 && dash >= 0 && n.words[i].bracket == 0 && n.endsAfter(i) && (n.group || dash+1 < len(before) || before[dash] == '#')
}

func (n *fileName) technicalBefore(i int) bool {
	for _, w := range n.words[:i] {
		if w.use == technicalWord {
			return true
		}
	}
	return false
}

// isLastNumber reports whether the number in word i is that of an episode because it ends the title
// of a release group, as in "[Group] Bleach 265", or has a leading zero, as in "Touch 01".
func (n *fileName) isLastNumber(i int) bool {
	w := n.word(i)
	if i == 0 || n.words[i].bracket > 0 || isResolution(w) || n.findYear(len(n.words)) > i {
		return false
	}
	if w[0] == '0' && len(w) == 2 {
		return number(n.word(i+1)) == 0 || isResolution(n.word(i+1)) // the 01 in "VTS_01_2" is no episode
	}
	if !n.group || !n.endsAfter(i) {
		return false
	}
	for k := i + 1; k < n.titleEnd(i); k++ {
		if _, ok := n.looseNumber(k); ok && n.endsAfter(k) {
			return false
		}
	}
	return true
}

func isResolution(word string) bool { return oneOf(word, []string{"480", "576", "720", "1080"}) }

// hasFraction reports whether word i is followed by a decimal place, as in "12.5".
func (n *fileName) hasFraction(i int) bool {
	next := n.word(i + 1)
	return n.gap(i+1) == "." && len(next) == 1 && unicode.IsDigit(rune(next[0]))
}

// endsAfter reports whether a title can end with the number in word i.
func (n *fileName) endsAfter(i int) bool {
	if n.hasFraction(i) {
		i++
	}
	if i+1 == len(n.words) || n.words[i+1].use == technicalWord || strings.ContainsAny(n.gap(i+1), "-[({") || isResolution(n.word(i+1)) {
		return true
	}
	return n.isEpisodeEnd(episodeNumber{end: i + 1, episode: math.MaxInt})
}

func cutEpisode(s string) (n int, rest string, ok bool) {
	if n, rest, ok = cutNumber(s, "ep"); !ok {
		n, rest, ok = cutNumber(s, "e")
	}
	return n, rest, ok
}

// cutChineseNumber removes a number from the start of s, which can also be written in Chinese or
// Japanese, as 十二 is.
func cutChineseNumber(s string) (n int, rest string, ok bool) {
	if n, rest, ok = cutNumber(s, ""); ok {
		return n, rest, ok
	}
	for i, r := range s {
		digit := strings.IndexRune("一二三四五六七八九", r)
		switch {
		case r == '十':
			n = max(n, 1) * 10
		case digit >= 0:
			n += digit/len("一") + 1
		default:
			return n, s[i:], n > 0
		}
	}
	return n, "", n > 0
}
