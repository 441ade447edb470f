package reading

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/works/title"
)

// maxCaption is how many bytes of a text are read. A title stands near the beginning.
const maxCaption = 2000

const filmSigns = "🎬🍿🎞📽📺"

// spacedLabel matches the labels of Chinese posts, such as "◎片 名 ".
var spacedLabel = regexp.MustCompile(`◎(\p{Han}) *(\p{Han}) +`)

// captionReader collects what the phrases of a caption say.
type captionReader struct {
	tags      tags
	text      string
	titles    []claim
	facts     claim // from the phrases without a title
	pending   label // the last phrase was this label, so the next one is its value
	lastLabel label
	counter   string // the last phrase was only this word, such as "Episode"
	inPlot    bool
	linked    bool // the current line has a link
	hasBars   bool // it has several, as the menu of a channel does
	isTagged  bool // a hashtag has stood directly before the episode
}

func readCaption(text string, t tags) claim {
	text = plain(strings.ToValidUTF8(text[:min(len(text), maxCaption)], ""))
	text = spacedLabel.ReplaceAllString(text, "$1$2: ")
	r := captionReader{text: text, tags: t}
	for line := range strings.Lines(text) {
		r.readLine(strings.Join(strings.Fields(line), " "))
	}
	c := r.bestTitle()
	c.fill(r.facts)
	c.otherTitle = cmp.Or(c.otherTitle, r.facts.otherTitle)
	c.chatty = (c.chatty || (r.facts.chatty && c.rank < formal)) && !c.published && c.episode == 0
	hasFilmSign := strings.ContainsAny(text, filmSigns) && !c.chatty && !r.facts.advert
	isRelease := c.year > 0 && (c.resolution > 0 || strings.ContainsAny(text, "@🎥"))
	c.published = c.published || hasFilmSign || isRelease
	c.series = c.series || (strings.Contains(text, "📺") && c.year == 0)
	if c.advert = r.facts.advert && !c.isSure(); c.advert && c.year == 0 {
		c.title = ""
	}
	c.upcoming = r.facts.upcoming && (c.title == "" || (r.pending == otherWorkLabel && !r.inPlot))
	return c
}

func (r *captionReader) readLine(line string) {
	var phrases []string
	phrases, r.linked = splitLine(withoutAgeMarks(line), r.tags)
	if r.pending == otherWorkLabel && r.inPlot && len(phrases) == 0 { // a list of other films ends
		r.pending, r.inPlot = noLabel, false
	}
	r.hasBars = strings.Count(line, "|")+strings.Count(line, "丨")+strings.Count(line, "•") > 1
	last := noLabel
	for i, phrase := range phrases {
		l, value := cutLabel(phrase)
		if phrase[0] == '#' || r.isTitle(l, phrase, value) {
			l, value = noLabel, phrase
		}
		r.facts.series = r.facts.series || count(strings.TrimSuffix(phrase, value), seriesWords) > 0
		switch {
		case l == otherWorkLabel || (l != titleLabel && hasPhrase(phrase, otherWorkPhrases)):
			r.facts.upcoming = r.facts.upcoming || count(phrase, soonWords) > 0
			if i == len(phrases)-1 && (value == "" || strings.HasSuffix(phrase, ":")) && !r.linked {
				r.pending, r.inPlot = otherWorkLabel, !isOnly(phrase, soonWords)
			}
			return
		case r.pending == otherWorkLabel:
			r.inPlot = r.inPlot || phrase[0] != '#'
		case l != noLabel && value == "":
			r.pending = l
			isBanner := l != plotLabel && !labelEnd.MatchString(phrase+" ") && (i == len(phrases)-1 || count(phrase, bannerWords) > 1)
			if isBanner || r.isInMenu() || (r.linked && i == len(phrases)-1) {
				r.pending = noLabel
			}
		case l == noLabel && r.pending == noLabel && last >= factLabel && !strings.ContainsAny(phrase, "0123456789"):
			r.readValue(last, value) // a list continues
		default:
			last, r.pending = cmp.Or(l, r.pending), noLabel
			if last == yearLabel && count(strings.TrimSuffix(phrase, value), bannerWords) > 0 && readHeading(value).rank == formal {
				last = titleLabel // as in "New release: Dust (2014)"
			}
			episode := r.facts.episode
			r.readValue(last, value)
			r.isTagged = r.isTagged || (r.facts.episode > episode && i > 0 && phrases[i-1][0] == '#')
		}
	}
}

// isTitle reports whether what seems to be a label is a title, as "Age" is in "Title ➤ Age", "Age - 2019" and "Age | Year: 2019".
func (r *captionReader) isTitle(l label, phrase, value string) bool {
	if l < factLabel || l == otherWorkLabel || strings.Contains(phrase, ":") || len(r.titles) > 0 {
		return false
	}
	if r.pending == titleLabel {
		return value == ""
	}
	before, after, _ := strings.Cut(r.text, phrase)
	if f, _ := cutField(phrase); hasWord(before) || f <= otherField || f == plotField {
		return false
	}
	next, _ := splitLine(strings.ReplaceAll(value+after, "\n", "|"), r.tags)
	if len(next) == 0 {
		return true
	}
	nextLabel, _ := cutLabel(next[0])
	c := readPhrase(next[0])
	return nextLabel != noLabel || (c.title == "" && (c.year > 0 || c.series))
}

// isInMenu reports whether the current phrase is one of a row behind the series and the episode, as in "All series | All films | Requests".
func (r *captionReader) isInMenu() bool { return r.hasBars && r.isTagged && len(r.titles) > 0 }

func (r *captionReader) readValue(l label, value string) {
	r.lastLabel = cmp.Or(l, r.lastLabel)
	switch l {
	case noLabel:
		r.readUnlabelled(value)
	case titleLabel, otherTitleLabel:
		c := readHeading(value)
		if c.title == "" && !c.series && c.resolution == 0 {
			c = claim{title: strings.Trim(value, punctuation+"#")} // such as "1917"
		}
		c.rank, c.chatty = labelled, false
		if l == otherTitleLabel {
			c.rank, r.facts.otherTitle = plainly, c.title
		}
		r.add(c)
	case yearLabel:
		r.facts.fill(claim{year: findYear(value), published: true})
	case versionLabel:
		c := claim{published: true, languages: title.LanguagesInList(value)}
		c.readVersion(value)
		r.facts.fill(c)
	case factLabel, subtitleLabel, plotLabel:
		r.facts.published, r.inPlot = true, r.inPlot || l == plotLabel
	}
}

func (r *captionReader) add(c claim) {
	if c.title == "" {
		r.facts.fill(c)
	} else if !isProse(c.title) || (c.rank == labelled && len(c.title) < 2*maxTitleLength) {
		r.titles = append(r.titles, c)
	}
}

// bestTitle returns the first of the surest titles. A list of several films has none.
func (r *captionReader) bestTitle() (best claim) {
	var films []string
	for _, c := range r.titles {
		if c.rank == formal && c.year > 0 && !slices.Contains(films, key(c.title)) {
			films = append(films, key(c.title))
		}
		isProseAfterTitle := best.rank >= plainly && c.rank < labelled && lowerWords(c.title) > lowerWords(best.title)
		isTextAfterHashtag := best.rank == hashtag && c.rank == plainly
		isRemark := (isProseAfterTitle || isTextAfterHashtag) && lowerWords(c.title) > 1
		isBetterTag := c.rank == hashtag && best.rank == hashtag && c.published && !best.published
		if (c.rank > best.rank && !isRemark) || isBetterTag {
			best = c
		}
	}
	if len(films) > 2 && best.rank < labelled {
		return claim{}
	}
	for _, c := range r.titles {
		if c.sameTitle(best) {
			best.fill(c)
		} else if c.rank > hashtag && isLatin(c.title) != isLatin(best.title) {
			best.otherTitle = cmp.Or(best.otherTitle, c.title)
		}
	}
	return best
}
