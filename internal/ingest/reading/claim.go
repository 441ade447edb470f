package reading

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/internal/ingest/words"
	"github.com/teleplay/teleplay/internal/letters"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// claim is what a text says about a video. Zero values mean that it says nothing.
type claim struct {
	title        string // of the film or the series
	otherTitle   string // in another language
	rank         rank
	year         int
	season       int
	special      bool // its season is "S00"
	episode      int
	lastEpisode  int
	episodeTitle string
	number       int // it stands alone, as in "07.mp4", and may be that of an episode
	part         int
	resolution   int
	version      []string // words about the edition and the quality
	languages    []string // the codes of those of the sound

	published bool // it has signs of a film channel, such as a genre, a rating or a quality
	series    bool // it speaks of a series
	trailer   bool
	upcoming  bool // it names something that is not there yet
	advert    bool
	chatty    bool // it reads like a message to the family
	shared    bool // it is about several files
}

// rank says how surely a text is a title.
type rank uint8

const (
	hashtag  rank = iota + 1
	plainly       // "Low Tide"
	withYear      // "Low Tide 2020"
	formal        // "Low Tide (2020)" and "Tinvale S02E05"
	labelled      // "Title: Low Tide"
)

// isSure reports whether the claim alone shows that its title is that of a film or a series.
func (c claim) isSure() bool {
	isNumbered := c.episode > 0 || c.season > 0
	isPublishedTitle := c.published && (c.year > 0 || c.rank > hashtag)
	return c.title != "" && !c.chatty && (c.rank >= formal || isNumbered || isPublishedTitle)
}

// fill adds what c lacks from another claim about the same video, except for the title.
func (c *claim) fill(o claim) {
	if c.episode == 0 {
		c.episode, c.lastEpisode, c.special = o.episode, o.lastEpisode, o.special
	}
	if c.episode == o.episode {
		c.episodeTitle = cmp.Or(c.episodeTitle, o.episodeTitle)
	}
	c.year, c.season, c.number = cmp.Or(c.year, o.year), cmp.Or(c.season, o.season), cmp.Or(c.number, o.number)
	c.part, c.resolution = cmp.Or(c.part, o.part), cmp.Or(c.resolution, o.resolution)
	c.version = append(c.version[:len(c.version):len(c.version)], o.version...)
	c.languages = append(slices.Clip(c.languages), o.languages...)
	c.published, c.series, c.trailer = c.published || o.published, c.series || o.series, c.trailer || o.trailer
}

// ofWork returns what the claim says about all files of its film or season.
func (c claim) ofWork() claim {
	c.episode, c.lastEpisode, c.episodeTitle, c.number, c.special = 0, 0, "", 0, false
	c.part, c.resolution, c.version, c.languages = 0, 0, nil, nil
	return c
}

// sameTitle reports whether two claims have a title in common.
func (c claim) sameTitle(o claim) bool {
	a, b := key(c.title), key(o.title)
	return a != "" && b != "" && (a == b || a == key(o.otherTitle) || b == key(c.otherTitle))
}

// key returns the form in which titles are compared. Signs such as emoji and "™" do not count.
func key(text string) string {
	return letters.Compact(strings.Map(func(r rune) rune {
		if isLetterOrDigit(r) || r == '&' {
			return r
		}
		return -1
	}, text))
}

func agree(a, b int) bool { return a == b || a == 0 || b == 0 }

func hasWord(text string) bool { return strings.ContainsFunc(text, isLetterOrDigit) }

func isLetterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// count returns how many words of a text are in a set.
func count(text string, set map[string]bool) int {
	return slicesx.Count(words.Of(text), func(word string) bool { return set[word] })
}
