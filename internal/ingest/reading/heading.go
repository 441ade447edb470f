package reading

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/ingest/words"
	"github.com/teleplay/teleplay/internal/works/title"
)

var (
	quoted       = regexp.MustCompile(`^(.{0,40}?)[«《「『“„"]([^»》」』”“"]+)[»》」』”“"](.*)`)
	rating       = regexp.MustCompile(`(?i)^(imdb|кп|кинопоиск|rating|豆瓣)?[ :]*\d[.,]\d( ?/ ?10)?( imdb)?$`)
	newEpisodeOf = regexp.MustCompile(`(?i)^(?:new episode of|nuevo (?:episodio|capítulo) de|novo episódio de|новая серия сериала) ([^!]+)!?`)
	// ofSeries matches the word before the series in "Episode 7 of Tinvale".
	ofSeries = regexp.MustCompile(`^(of|de|von|di|сериала|من|از|سریال|مسلسل) `)
	digits   = regexp.MustCompile(`\d+`)
)

// readHeading reads a phrase of a caption that may have the title.
func readHeading(text string) claim {
	text, isHashtag := strings.CutPrefix(text, "#")
	if isHashtag {
		text = splitCamelCase(text)
	}
	lead := ""
	if m := quoted.FindStringSubmatch(text); m != nil && (isOnly(m[1], leadingWords, seriesWords, bannerWords, genres, trailerWords) ||
		(findYear(m[3]) > 0 && lowerWords(m[1]) > 0)) {
		lead, text = m[1], m[2]+" "+m[3]
	} else if rest := cutFirst(text, trailerWords, bannerWords); count(text[:len(text)-len(rest)], trailerWords) > 0 {
		if cut := text[:len(text)-len(rest)]; cut != "Trailer " { // "Trailer Park" is a title
			lead, text = cut, rest
		}
	}
	c := readPhrase(newEpisodeOf.ReplaceAllString(text, "$1"))
	if of := ofSeries.FindString(c.episodeTitle); c.title == "" && of != "" {
		c.title, c.episodeTitle = c.episodeTitle[len(of):], ""
	}
	c.trimTitle()
	c.trailer, c.series = c.trailer || count(lead, trailerWords) > 0, c.series || count(lead, seriesWords) > 0
	c.published = c.published || count(lead, leadingWords) > 0 || (c.series && lead != "")
	c.chatty = isChatty(c.title) && (c.rank < formal || (count(c.title, homeWords) > 1 && lowerWords(c.title) > 0) || c.season > 0)
	if _, after, ok := strings.Cut(text, strconv.Itoa(c.year)); ok && c.year > 0 {
		c.published = c.published || count(after, genres) > 0
		if c.rank < formal && !c.published && lowerWords(after) > 1 { // a sentence continues
			return claim{chatty: isChatty(text)}
		}
	}
	if isHashtag && c.rank == plainly {
		c.rank = hashtag
	}
	c.published = c.published || (isHashtag && strings.Contains(c.title, " ") && lowerWords(c.title) == 0 && count(c.title, homeWords) == 0)
	return c
}

// readUnlabelled reads a phrase that can be anything: a title, a number, a list of genres, an advert or a sentence.
func (r *captionReader) readUnlabelled(text string) {
	text, r.counter = r.counter+text, ""
	if all := words.Of(text); len(all) == 1 && title.IsCountingWord(all[0]) {
		r.counter = all[0] + " "
		return
	}
	if rating.MatchString(text) {
		r.facts.published = true
		return
	}
	if len(r.titles) > 0 && !r.inPlot && isYearWithLabel(text) && !r.facts.chatty {
		r.readValue(yearLabel, text)
		return
	}
	c := readHeading(text)
	if (r.linked && !c.isSure()) || (r.lastLabel >= factLabel && r.lastLabel != versionLabel && c.rank < formal) {
		c.languages = nil // they are those of another channel, or a list continues
	} else if !strings.HasPrefix(text, "#") && (c.title == "" || len(r.titles) > 0) {
		r.facts.languages = append(r.facts.languages, onlyLanguages(text)...)
	}
	name := digits.ReplaceAllString(c.title, " ")
	isBanner := isOnly(name, bannerWords, genres, versionWords, leadingWords, seriesWords, joiningWords)
	switch {
	case c.title == "":
		r.facts.chatty = r.facts.chatty || c.chatty
		if c.year == 0 || lowerWords(text) < 3 {
			r.add(c)
		}
	case c.series && isOnly(c.title, bannerWords), c.rank < formal && isBanner && (hasWord(name) || c.year == 0):
		c.title, c.year, c.published = "", findYear(text), count(text, genres)+count(text, leadingWords)+count(text, versionWords) > 0
		c.series = c.series || count(text, seriesWords) > 0
		if c.chatty && !strings.HasPrefix(text, "#") { // "Family" is a genre only in a list
			c.published = count(text, genres) > 1
		}
		r.add(c)
	case c.rank < formal && isAdvert(c.title, r.linked && c.year == 0), count(c.title, advertWords) > 1:
		r.facts.advert = r.facts.advert || count(text, advertWords) > 0 || hasPrice(text)
	case c.rank < withYear && ((r.tags[key(c.title)] && isChannelName(c.title)) || count(text, presentsWords) > 0):
	case r.isInMenu() && c.rank == plainly:
	case r.inPlot && c.rank != hashtag && (len(r.titles) > 0 || c.rank < formal):
	default:
		r.facts.chatty = r.facts.chatty || (c.chatty && len(r.titles) == 0)
		r.add(c)
	}
}
