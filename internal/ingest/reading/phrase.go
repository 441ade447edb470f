package reading

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/internal/ingest/words"
	"github.com/teleplay/teleplay/internal/works/title"
)

// A number from firstYear to lastYear can be the year of a film.
const firstYear, lastYear = 1900, 2039

var (
	// numberedFilm matches "Star Saga Episode 4 (1977)".
	numberedFilm = regexp.MustCompile(`(?i)\pL.*[ .](episode|эпизод|cap[ií]tulo)[ .][1-9]\b.*\b(19|20)\d\d\b`)
	partNumber   = regexp.MustCompile(`(?i)(?:^|[ .(\[-])(?:cd|dis[ck]|part|parte|partie|pt|teil|часть|الجزء)[ .:]*0*([1-9]\d?)(?:$|[ .)\]/])`)
	yearsOnAir   = regexp.MustCompile(`\(((?:19|20)\d\d) ?[-–] ?(?:\d{4}|\.*) ?\)`)
	onlyTags     = regexp.MustCompile(`^(\[[^\]]*\] ?)?[(\[] ?$`)
	yearFirst    = regexp.MustCompile(`^[(\[]((?:19|20)\d\d)[)\]][ .-]*(\pL[^(\[]*)`)
	// smallTitle matches titles of joining words, such as "Since" and "The 48", but not the "In" of "In season 2".
	smallTitle = regexp.MustCompile(`^(\p{Lu}\pL{3,}|\pL+ \d+)$`)
)

// readPhrase reads a file name, or a part of a caption's line. Neither has tags or styled letters.
func readPhrase(text string) claim {
	text = strings.TrimSpace(strings.ReplaceAll(title.InUsualSpelling(text), "_", " "))
	text = yearFirst.ReplaceAllString(yearsOnAir.ReplaceAllString(text, "($1)"), "$2 ($1) ")
	n := title.CutNumbers(text)
	c, before, after := claim{season: n.Season, special: n.Special, episode: n.Episode, lastEpisode: n.LastEpisode}, n.Before, n.After
	if c.season == 0 && c.episode > 0 && numberedFilm.MatchString(text) {
		c, before, after = claim{}, text, ""
	}
	if onlyTags.MatchString(before) && beginsWithLetter(strings.TrimLeft(after, "]) .-")) { // as in "[S1-E04] Courier"
		before, after = strings.TrimLeft(after, "]) .-"), ""
	}
	if c.episode > 0 && strings.Count(text, "-") > 2 && !strings.ContainsAny(text, " .") { // as in "Kings-Row-S02-E10"
		before = strings.ReplaceAll(before, "-", " ")
	}
	c.readTitle(strings.TrimRight(before, " .-–—,:[("))
	if c.episode > 0 && after != "" {
		c.episodeTitle = episodeTitle(after)
	} else if c.season == 1 {
		c.year = cmp.Or(c.year, findYear(after)) // that of a later season is not the year of the series
	}
	c.series = c.season > 0 || c.episode > 0
	if c.series {
		c.rank = formal
	}
	c.readVersion(text)
	c.languages = title.Languages(text)
	return c
}

// readTitle reads the title and the year, and an episode's number that no word names.
func (c *claim) readTitle(text string) {
	r := title.Read(text)
	c.title, c.year, c.rank = r.Film.Title, r.Film.Year, plainly
	isInTitle := c.season > 0 && r.Form == title.PlainNumber && r.Group && !strings.Contains(text, " 0") // as the 9 in "[Group] Zone 9 S03"
	isCounted := r.Form > title.NoNumber && c.episode == 0 && !isInTitle && (!r.YearIsLast || r.Form == title.SeasonAndEpisode)
	switch e := r.Episode; {
	case isCounted && (r.Group || (r.Resolution > 0 && e.Series != "")):
		c.title, c.year, c.episodeTitle = e.Series, e.Year, e.Title
		c.season, c.episode, c.lastEpisode = cmp.Or(c.season, e.Season), e.Episode, r.LastEpisode
	case isCounted && r.Form == title.PlainNumber && c.year == 0:
		c.title, c.number, c.episodeTitle = e.Series, e.Episode, e.Title
	case r.YearInBrackets:
		c.rank = formal
	case c.year > 0:
		c.rank = withYear
	}
	if open := strings.LastIndex(c.title, " ("); open > 0 && c.year > 0 && !strings.Contains(c.title[open:], ")") {
		c.title = c.title[:open] // as in "Fargo (USA, 1996)"
	}
	c.published = r.Group
	n, err := strconv.Atoi(c.title)
	switch {
	case c.year > 0 && (c.rank == formal || (err == nil && r.Date == "" && n < 10_000)), err == nil && c.season > 0: // any word can be a title here
	case c.season > 0 && c.episode > 0 && smallTitle.MatchString(c.title) && count(c.title, joiningWords) > 0:
	case err == nil && n < 1000 && !slices.Contains([]int{360, 480, 720}, n):
		c.title, c.number = "", n
	case !namesSomething(c.title):
		c.title, c.year = "", 0
		if r.Date == "" {
			c.year = findYear(text)
		}
	}
}

// namesSomething reports whether a text has a word that is not about the file.
func namesSomething(text string) bool {
	return words.SaySomething(text) && slices.ContainsFunc(words.Of(partNumber.ReplaceAllString(text, " ")), func(word string) bool {
		return words.SaySomething(word) && !versionWords[word] && !joiningWords[word] && strings.Trim(word, "0123456789") != ""
	})
}

func beginsWithLetter(text string) bool { return strings.IndexFunc(text, unicode.IsLetter) == 0 }

func episodeTitle(text string) string {
	found := title.Read("S01E01 " + text).Episode.Title
	if !namesSomething(found) || isAdvert(found, false) || isProse(found) {
		return ""
	}
	return found
}

// readVersion reads the words of a phrase that follow its title.
func (c *claim) readVersion(text string) {
	if own := wordInName.FindAllString(c.title, -1); len(own) > 0 {
		all := wordInName.FindAllStringIndex(text, -1)
		if i := slices.IndexFunc(all, func(at []int) bool { return text[at[0]:at[1]] == own[0] }); i >= 0 {
			text = text[all[min(i+len(own), len(all))-1][1]:]
		}
	}
	r := title.Read("x " + text)
	c.resolution, c.published = r.Resolution, c.published || r.Release || (r.Resolution > 0 && c.year > 0) || count(text, dubbingWords) > 0
	c.version = versionPhrase.FindAllString(text, 8)
	if m := partNumber.FindStringSubmatch(text); m != nil {
		c.part, _ = strconv.Atoi(m[1])
	}
	c.trailer = count(text, trailerWords) > 0 && (c.episodeTitle == "" || isOnly(c.episodeTitle, trailerWords, bannerWords))
	if rest := cutLast(strings.TrimRight(c.title, " 0123456789#"), trailerWords, bannerWords); count(c.title[len(rest):], trailerWords) > 0 &&
		(c.year == 0 || (!r.Release && !strings.HasPrefix(rest, "The ")) || count(c.title[len(rest):], bannerWords) > 0) {
		c.title, c.trailer = rest, true
	}
}

// versionPhrase matches the words that tell the versions of a film apart, or identify it.
var versionPhrase = regexp.MustCompile(`(?i)[\[{](tmdb|imdb|tvdb|edition)[^\]}]{1,30}[\]}]|\b((director'?s|final|special|ultimate)[ .](cut|edition)|` +
	`extended|unrated|uncut|remastered|theatrical|imax|3d|blu-?ray|web[ .-]?dl|(web|hd|bd|br|dvd|cam)rip|hd(tv|ts|tc|cam)|dvdscr|remux|x26[45]|hevc)\b`)

// findYear returns the first year in a text, or 0.
func findYear(text string) int {
	for _, at := range digits.FindAllStringIndex(text, -1) {
		if n, _ := strconv.Atoi(text[at[0]:at[1]]); n >= firstYear && n <= lastYear && !strings.HasPrefix(text[at[1]:], "x") {
			return n
		}
	}
	return 0
}
