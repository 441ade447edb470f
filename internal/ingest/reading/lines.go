package reading

import (
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/ingest/words"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

var (
	link       = regexp.MustCompile(`[(\[]?((https?://|\b[wW]{3}\.|\bt\.me/)[^\s)\]]+|@\w+|\b[\w-]+\.([a-z]{2,}/\S+|(` + domains + `)\b))[)\]]?`)
	hashtagged = regexp.MustCompile(`#((19|20)\d\d\b|[\pN_]*\pL[\pL\pM\pN_\x{200c}]*)`)
	labelEnd   = regexp.MustCompile(` ?[:=»】]+-?| [-–—] |[-–—] `)
)

// splitLine cuts a line of a caption into phrases: at emoji, bars, links and hashtags. A hashtag keeps its sign.
func splitLine(line string, t tags) (phrases []string, linked bool) {
	for _, part := range strings.FieldsFunc(strings.ReplaceAll(line, " · ", "|"), isDecoration) {
		part = strings.TrimSpace(part)
		if kind, _ := teleplay.KindByName(part); kind == teleplay.Video || isFileName(mention.FindString(part)) {
			if l, value := cutLabel(part); l == titleLabel {
				part = value
			}
			if kind == teleplay.Video {
				part = title.WithoutExtension(part)
			}
			part = t.cutFrom(part)
		}
		if strings.ContainsAny(part, "@./") && link.MatchString(part) {
			part, linked = link.ReplaceAllString(part, "|"), true
		}
		for phrase := range strings.SplitSeq(hashtagged.ReplaceAllString(part, "|$0|"), "|") {
			if hasWord(phrase) {
				phrases = append(phrases, strings.TrimSpace(strings.TrimLeft(phrase, punctuation+"»")))
			}
		}
	}
	return phrases, linked
}

// label says what follows a word such as "Title:". Of the words in one label, the one with the highest value decides.
type label uint8

const (
	noLabel label = iota
	titleLabel
	otherTitleLabel
	yearLabel
	factLabel // a fact that only films and series have, such as a genre
	versionLabel
	subtitleLabel
	ignoredLabel
	plotLabel
	otherWorkLabel // "Next:"
)

// cutLabel splits "Year: 2017". A label can also stand alone. "Love Story: Part 2" has none, because of its first word.
func cutLabel(phrase string) (l label, value string) {
	name := phrase
	if at := labelEnd.FindStringIndex(phrase); at != nil {
		name, value = phrase[:at[0]], strings.TrimLeft(phrase[at[1]:], punctuation)
	}
	counts := false
	for i, word := range words.Of(name) {
		switch {
		case i == 0 && (labels[word] == otherWorkLabel || word == "also") && strings.HasPrefix(phrase[len(name):], ":"):
			return otherWorkLabel, value // as in "Coming Friday:"
		case labels[word] != noLabel:
			l = max(l, labels[word])
		case seriesWords[word]:
			l = max(l, titleLabel)
		case title.IsCountingWord(word):
			counts = true
		case !bannerWords[word] && !joiningWords[word] && (!fieldFillers[word] || name == phrase):
			return noLabel, phrase
		}
	}
	switch {
	case counts && l == noLabel, name == phrase && l == noLabel, count(name, trailerWords) > 0:
		return noLabel, phrase
	case l == versionLabel && slices.Contains(words.Of(name), "original"): // the file can have another language
		return factLabel, value
	case counts: // as in "Episode title"
		return max(l, factLabel), value
	}
	return l, value
}

// isYearWithLabel reports whether a phrase has a year and its label without a colon, as "Year 2020" and "2020-yil" do.
func isYearWithLabel(phrase string) bool {
	all := words.Of(phrase)
	return len(all) == 2 && max(labels[all[0]], labels[all[1]]) == yearLabel && findYear(phrase) > 0
}
