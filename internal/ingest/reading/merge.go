package reading

import (
	"cmp"
	"strconv"
	"strings"
	"unicode"
)

// merge returns what the name of a file and a text about it say together.
func merge(name, text claim) claim {
	if text.shared {
		text = text.ofWork()
	}
	c := name
	switch {
	case name.title == "":
		c.title, c.otherTitle, c.rank, c.chatty = text.title, text.otherTitle, text.rank, text.chatty
		c.year, c.upcoming, c.advert = cmp.Or(text.year, name.year), text.upcoming, name.advert || text.advert
	case name.year > 0 && key(text.title) == key(name.title)+strconv.Itoa(name.year): // the year of "Summer.1993.mkv" belongs to the title
		c.title, c.year, c.rank = text.title, text.year, text.rank
	case text.title != "" && key(name.title) == key(text.title)+strconv.Itoa(cmp.Or(text.episode, text.number)):
		c.title, c.episode = text.title, cmp.Or(text.episode, text.number)
	case key(name.title) == key(text.title):
		c.rank, c.otherTitle, c.chatty = max(name.rank, text.rank), text.otherTitle, text.chatty && !name.isSure()
		if text.rank > hashtag && text.title != strings.ToUpper(text.title) && text.title != strings.ToLower(text.title) {
			c.title = text.title // it has the accents and the punctuation
		}
	case hasBetterTitle(name, text):
		c.title, c.otherTitle, c.rank = text.title, name.title, max(name.rank, text.rank)
		c.published = c.published || (name.year > 0 && text.year > 0 && !text.shared)
	case text.title != "" && text.rank > plainly && !strings.HasPrefix(key(text.title), key(name.title)):
		return name // the text is about something else
	}
	if name.episode > 0 && text.title == "" {
		text.year = 0 // it is that of the episode
	}
	if name.isSure() && (text.title == "" || text.shared) {
		text.trailer = false // it is the text of a link, or about another file
	}
	if text.episode/10 == name.episode && name.episode > 0 && text.season == name.season { // Telegram has cut "E12"
		c.episode = text.episode
	}
	c.fill(text)
	return c
}

// hasBetterTitle reports whether a text is about the file, although the file's name has another title.
func hasBetterTitle(name, text claim) bool {
	short, long := key(name.title), key(text.title)
	switch {
	case text.title == "" || text.chatty || !agree(name.year, text.year):
		return false
	case name.sameTitle(text), abbreviates(name.title, text.title):
		return true
	case !text.isSure() && text.year == 0:
		return false
	case strings.HasSuffix(short, long) && !text.shared: // the name has a tag, unless the text has lost a word such as "Film"
		return !leadingWords[strings.TrimSuffix(short, long)]
	case isLatin(name.title) != isLatin(text.title):
		isDatedForFile := text.year > 0 && (name.year > 0 || !text.shared)
		return isDatedForFile || (text.series && name.series) || (!name.isSure() && !text.shared)
	case text.shared, name.year > 0 && strings.Contains(text.title, ":") && !strings.Contains(long, short): // an unknown label
		return false
	case name.year > 0 && strings.HasSuffix(long, short): // words stand before the title
		return isOnly(strings.TrimSuffix(long, short), joiningWords)
	case name.episode > 0:
		return text.episode == name.episode && text.rank >= formal && !strings.HasPrefix(long, short)
	}
	namesFilm := text.year > 0 && (text.isSure() || name.year > 0)
	namesEpisode := text.episode > 0 && !name.isSure() && name.year == 0
	return namesFilm || namesEpisode || text.rank >= formal
}

// maxAbbreviation is the length of the longest abbreviation of a title.
const maxAbbreviation = 6

// abbreviates reports whether short is a form such as "NF" or "nrthfld" of a title such as "Northfield".
func abbreviates(short, long string) bool {
	endsInCapital := strings.TrimRightFunc(short, unicode.IsUpper) != short && !strings.Contains(short, " ") // as "WoG" does
	isWord := (!endsInCapital && short != strings.ToUpper(short) && short != strings.ToLower(short)) || len(short) > maxAbbreviation
	if (isWord && strings.ContainsAny(strings.ToLower(short[1:]), "aeiouy")) || !isLatin(short) {
		return false
	}
	short, long = key(short), key(long)
	if short == "" || len(short) >= len(long) || (long[0] != short[0] && !strings.HasPrefix(long, "the"+short[:1])) {
		return false
	}
	for _, letter := range short {
		var found bool
		if _, long, found = strings.Cut(long, string(letter)); !found {
			return false
		}
	}
	return true
}
