package title

import (
	"regexp"
	"strings"
)

// Numbers are the season and the episodes that words name in a text, and the texts around them.
type Numbers struct {
	Season, Episode, LastEpisode int  // 0 = none
	Special                      bool // the season is "S00"
	Before, After                string
}

// postSpellings count only in posts.
var postSpellings = []spelling{
	// "S:2" and "E: 7"
	{[]string{":"}, regexp.MustCompile(`(?i)\b([ste]) ?: ?(\d)`), "$1$2"},
	// "Cap7" and "Ep (7)"
	{[]string{"cap", "ep", "odc"}, regexp.MustCompile(`(?i)\b(?:(cap|eps|epi|odc)(\d)|(ep) ?\((\d+)\))`), "$1$3 $2$4"},
	// "S02E", where Telegram has cut the name
	{[]string{"e"}, regexp.MustCompile(`(?i)\b(s\d\d)ep?$`), "$1"},
	// "Season2Ep4"
	{[]string{"e"}, regexp.MustCompile(`(?i)(season ?\d\d?)(ep?\d)`), "$1 $2"},
}

// CutNumbers finds the numbers in a phrase of a post. It has the rules of Read, but a post needs fewer signs of a series: a season
// alone counts, and so do "Episode Two" and "Temp 2". A number without a word is left to Read.
func CutNumbers(text string) Numbers {
	n := &fileName{s: respell(text, postSpellings), inPost: true}
	n.split()
	m, ok := n.findEpisode(false)
	if !ok || m.episode == 0 || m.form == PlainNumber || n.isAboutFilm(m) || n.isTotal(m) {
		m = episodeNumber{start: len(n.words)}
	}
	found := Numbers{Before: text, Special: m.form == SeasonAndEpisode && m.season == 0}
	if m.episode > 0 {
		found.LastEpisode = n.lastEpisode(m)
	}
	if m.season == 0 {
		m = n.withAnySeason(m)
	}
	if m.end > 0 {
		found.Season, found.Episode = m.season, m.episode
		found.Before, found.After = n.s[:n.words[m.start].start], n.s[n.words[m.end-1].end:]
	}
	return found
}

// isAboutFilm reports whether m is a size such as "4x4", or a part such as "(1 of 2)".
func (n *fileName) isAboutFilm(m episodeNumber) bool {
	w := strings.ToLower(n.word(m.start))
	return (len(w) == len("4x4") && w[1] == 'x') || n.isFilmWithX(m) || (m.season == 0 && n.totalAt(m.start+1, m.episode) > 0 && number(w) > 0)
}

// isTotal reports whether m is a word such as "40集", with which posts say how many episodes a series has.
func (n *fileName) isTotal(m episodeNumber) bool {
	_, rest, ok := cutNumber(n.word(m.start), "")
	return ok && rest == "集"
}

// withAnySeason adds the first season of a post to m, wherever it stands. Without an episode, it also takes the 5 of "S2 - 05".
func (n *fileName) withAnySeason(m episodeNumber) episodeNumber {
	for i := range n.words {
		c, ok := n.seasonAt(i, -1)
		if !ok || c.Season != Always || c.value >= 100 || (c.end > m.start && i < m.end) || n.isSeasonInTitle(c, i) {
			continue
		}
		if e, ok := n.looseNumber(c.end); ok && m.episode == 0 && (strings.Contains(n.gap(c.end), "- ") || beginsWithZero(n.word(c.end))) {
			m.episode, c.end = e, c.end+1
		}
		m.season, m.start, m.end = c.value, min(m.start, i), max(m.end, c.end)
		break
	}
	return m
}

// inPost returns what a word means in a post.
func (m Meaning) inPost() Meaning {
	if m.Season == InCaption {
		m.Season = Always
	}
	if m.Episode == InCaption {
		m.Episode = Always
	}
	return m
}

// IsCountingWord reports whether a number beside this word in a post is a season or an episode.
func IsCountingWord(word string) bool {
	m := MeaningOf(word).inPost()
	return oneOf(word, []string{"s", "t", "e"}) || ((m.Season == Always || m.Episode == Always) && !isSign(word))
}
