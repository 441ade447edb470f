package reading

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/works/title"
)

// video returns all that is known about the video i, and whether that shows it to be a film or an episode.
func (c *Channel) video(i int) (v claim, isWork bool) {
	p, v := c.at(i), c.announced(i)
	seemsSeries := v.series || (p.name.tagged && p.name.title != "") || (v.published && v.year == 0)
	if v.episode == 0 && v.number > 0 && (v.season > 0 || (v.title != "" && seemsSeries)) {
		v.episode = v.number
	}
	if v.title == "" && (v.episode > 0 || (v.number > 0 && !p.isShort() && c.isInList(i))) {
		if series := readCaption(c.Name, nil); series.title != "" && !series.chatty && !isChannelName(series.title) {
			v.title, v.episode = series.title, cmp.Or(v.episode, v.number)
			v.fill(series.ofWork())
		} else if p.name.tagged { // Telegram has removed the brackets of "[E04] Courier"
			v.title, v.episodeTitle = cutLast(p.name.episodeTitle, versionWords), ""
		}
	}
	if v.episode == 0 && v.number > 0 && v.year == 0 && p.name.title != "" {
		return v, false // package works compares it with its neighbours
	}
	switch {
	case v.title == "" || v.trailer || (v.upcoming && !p.seemsFilm()):
		return v, false
	case p.name.fromCamera && !v.published && v.episode == 0 && v.rank < labelled && count(v.title, homeWords) > 0:
		v.chatty = true
		return v, false
	case v.isSure():
		return v, v.year > 0 || v.episode > 0 || v.rank == labelled || !p.isShort()
	case p.seemsFilm():
		return v, !v.chatty && v.number == 0
	}
	return v, v.year > 0 && c.suggestsFilm(p, v)
}

// suggestsFilm decides about a title and a year such as "Low Tide 2020", which a home video can have too.
func (c *Channel) suggestsFilm(p *post, v claim) bool {
	name := plain(c.Name)
	if v.chatty || p.name.fromCamera || count(name, homeWords) > 0 {
		return false
	}
	isWritten := p.name.title == "" || p.caption.year > 0 // somebody has typed it for this post
	isAmongFilms := isChannelName(name) && (!p.isShort() || lowerWords(v.title) == 0) && !isChatty(v.title)
	return isAmongFilms || (isWritten && !p.isShort() && count(v.title, homeWords) == 0)
}

func (c *Channel) videoName(i int) string {
	p := c.at(i)
	v, isWork := c.video(i)
	inLibrary := p.LibraryName()
	switch {
	case isWork:
		return c.withLanguages(i, v, p.workName(v, inLibrary, c.Name != ""), inLibrary)
	case p.Media.Duration >= filmLength && !v.upcoming:
	case c.Name == "" && p.Text == "" && !p.name.tagged && (!v.trailer || v.year == 0): // a person's own file
	case v.title != "" && (v.trailer || v.upcoming):
		return v.titleAndYear() + "-trailer"
	case v.episode > 0 && (v.season > 0 || v.special) && !v.trailer:
		return c.withLanguages(i, v, v.fileName(), inLibrary)
	case p.name.advert, p.caption.advert && v.year+v.number == 0 && v.title == strings.ToLower(v.title), v.title == "" && (v.advert || v.trailer || v.upcoming):
		return "Advert-other"
	case p.name.title == "" && inLibrary != p.Name && p.Text != "" && (v.chatty || v.title == "" || p.isShort()):
		return "video " + p.Date.UTC().Format(time.DateOnly) // its caption has become its name, but is no title
	}
	return ""
}

// workName returns the name of a film or an episode. It prefers the file's own name, in which package works knows
// more forms than a claim has.
func (p *post) workName(v claim, inLibrary string, inChannel bool) string {
	own := title.Read(p.name.text)
	isOwn := v.title == p.name.title && v.year == p.name.year && v.season == p.name.season && v.episode == p.name.episode
	isUntouched := isOwn && p.name.text == inLibrary
	lacksEpisode := v.episode == 0 && (v.season > 0 || own.Form == title.SeasonAndEpisode)
	isSpecial := own.Form == title.SeasonAndEpisode && own.Episode.Season == 0
	hasOtherForm := own.Date != "" || own.Episode.Between || lacksEpisode || isSpecial
	switch {
	case isOwn && hasOtherForm && isUntouched:
		return ""
	case isOwn && hasOtherForm:
		return p.name.text
	case !isOwn || !v.isReadFrom(own) || v.part != p.name.part || v.resolution != p.name.resolution:
		if v.episode == 0 && own.Film.Year > 0 && v.part == 0 && own.Film.Rest != "" {
			v.version = append([]string{own.Film.Rest}, v.version...)
		}
		return v.fileName()
	case isUntouched && (own.Release || own.Group || own.YearInBrackets || own.Form == title.SeasonAndEpisode):
		return ""
	case isUntouched && p.Text == "" && v.rank == p.name.rank && ((!inChannel && !v.published) || v.year+v.episode == 0):
		return ""
	case v.episode > 0 && own.Form < title.EpisodeWord:
		return v.fileName()
	}
	return p.name.text
}

// isReadFrom reports whether package title has found the same in a name.
func (c claim) isReadFrom(r title.Readings) bool {
	if c.episode == 0 {
		return r.Film.Title == c.title && r.Film.Year == c.year
	}
	return r.Episode.Series == c.title && r.Episode.Season == c.season && r.Episode.Episode == c.episode
}

func (c claim) titleAndYear() string {
	if c.year == 0 || c.title == "" {
		return c.title
	}
	return fmt.Sprintf("%s (%d)", c.title, c.year)
}

// fileName writes the claim as a tidy collector would.
func (c claim) fileName() string {
	name := c.titleAndYear() + " "
	if c.special {
		name += "S00"
	} else if c.season > 0 {
		name += fmt.Sprintf("S%02d", c.season)
	}
	if c.episode > 0 {
		name += fmt.Sprintf("E%02d", c.episode)
		if c.lastEpisode > c.episode {
			name += fmt.Sprintf("-E%02d", c.lastEpisode)
		}
		name += " " + c.episodeTitle
	}
	return strings.Join(append(strings.Fields(name), c.versionWords()...), " ")
}

// versionWords puts the quality into brackets, so that the last word of "Johnny English" stays in the title.
func (c claim) versionWords() (all []string) {
	var quality []string
	if c.resolution > 0 {
		quality = append(quality, fmt.Sprintf("%dp", c.resolution))
	}
	for _, word := range c.version {
		switch {
		case strings.Contains(key(strings.Join(slices.Concat(all, quality), "")), key(word)):
		case title.Read("x "+word).Release || key(word) == "hevc":
			quality = append(quality, word)
		default:
			all = append(all, strings.ReplaceAll(word, ".", " "))
		}
	}
	if quality != nil {
		all = append(all, "["+strings.Join(quality, " ")+"]")
	}
	if c.part > 0 {
		all = append(all, fmt.Sprintf("CD%d", c.part))
	}
	return all
}
