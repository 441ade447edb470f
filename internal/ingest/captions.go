package ingest

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/ingest/words"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// Telegram cuts a file name after about 60 characters, also within a word. A name of at least minCutName
// bytes may have been cut.
const minCutName = 55

// saysMore reports whether a caption says more about a file than the file's name without its
// extension: it has all words of the name and another one, or the whole of a word that was cut. If
// the name says nothing, as "IMG_1234" does, any caption that says something says more.
func saysMore(caption, name string) bool {
	if !words.SaySomething(caption) || !words.SaySomething(name) {
		return words.SaySomething(caption)
	}
	more, all := words.Of(caption), words.Of(name)
	for i, word := range all {
		if slices.Contains(more, word) {
			continue
		}
		mayBeCut := i == len(all)-1 && len(name) >= minCutName
		return mayBeCut && slices.ContainsFunc(more, func(whole string) bool { return strings.HasPrefix(whole, word) && !slices.Contains(all, whole) })
	}
	return slices.ContainsFunc(more, func(word string) bool {
		isNumber := strings.Trim(word, "0123456789") == "" // such as the year of a film
		return !slices.Contains(all, word) && (words.IsContent(word) || isNumber)
	})
}

// withCutEpisode returns a name for a file whose episode Telegram may have cut off, if a line of the caption has it.
// That is the line itself if it names the series. Otherwise the line is added to the name.
func withCutEpisode(name, caption string) (whole string, ok bool) {
	start := strings.LastIndexFunc(name, func(r rune) bool { return !words.IsWordRune(r) })
	if len(name) < minCutName || start < 0 || title.Read(name[:start]).Form >= title.EpisodeWord {
		return "", false
	}
	last := strings.Join(words.Of(name[start:]), "")
	for line := range strings.Lines(caption) {
		line = captionTitle(line)
		told := title.Read(line)
		wasCut := slices.ContainsFunc(words.Of(line), func(word string) bool { return word != last && strings.HasPrefix(word, last) })
		switch {
		case told.Form < title.EpisodeWord, title.Read(name).Form >= title.EpisodeWord && !wasCut:
		case told.Episode.Series != "":
			return line, true
		case wasCut:
			return name[:start] + " " + line, true
		default:
			return name + " " + line, true
		}
	}
	return "", false
}

// captionTitle returns the first line of a caption that can be the name of a file, without links,
// hashtags, and emoji and other signs at its ends. It returns "" if the caption has only adverts,
// and lines such as "Size: 1.2 GB".
func captionTitle(caption string) string {
	for line := range strings.Lines(caption) {
		text := OneLine(urlsAndTags.ReplaceAllString(line, " "))
		text = strings.TrimLeftFunc(text, func(r rune) bool { return !words.IsWordRune(r) && !strings.ContainsRune(`([{"'„“«¿¡`, r) })
		text = strings.TrimRightFunc(text, func(r rune) bool { return !words.IsWordRune(r) && !strings.ContainsRune(`)]}"'“”»!?.…`, r) })
		text = titlePrefix.ReplaceAllString(text, "")
		if words.SaySomething(text) && !words.AreAdvert(text, urlsAndTags.MatchString(line)) && !fileDescription.MatchString(text) {
			return strings.ReplaceAll(text, "/", "-")
		}
	}
	return ""
}

// urlsAndTags matches web addresses, names of channels such as "@MoviesBay", and hashtags, with the
// brackets around them.
var urlsAndTags = regexp.MustCompile(`(?i)[(\[{【]?(\w+://|\bwww\.\w|\bt\.me/|@[\pL\pN_]|#[\pN_]*\pL)[^\s)\]}】]*[)\]}】]?|` +
	`\b[\w.-]+\.([a-z]{2,}/\S+|(com|net|org|info|xyz)\b)`)

// titlePrefix matches the word before a title in lines such as "Title: Jawan (2023)".
var titlePrefix = regexp.MustCompile(`(?i)^(name|title|movie|film|titel|título|titre|название) ?[:：]\s*`)

// fileDescription matches lines that describe a file and not what it shows, such as "Audio: Hindi".
var fileDescription = regexp.MustCompile(`(?i)^(file )?(size|quality|audio|languages?|sub(title)?s?|` +
	`duration|runtime|length|format|resolution|codec|source|imdb|rating|genres?|` +
	`größe|qualität|sprachen?|untertitel|dauer|качество|размер|язык|tamaño|calidad|idiomas?|duración|taille|qualité|langues?|durée)( ?[:：=]| - )`)

// HaveOwnCaptions reports whether the captions in an album belong to single files. That is so if at
// least two of its files have captions, and all captions differ. A single caption describes the
// whole album.
func HaveOwnCaptions(updates []teleplay.Update, album int64) bool {
	captions := map[string]bool{}
	for _, u := range updates {
		if u.Album != album || u.Text == "" || u.Edited {
			continue
		}
		if captions[u.Text] {
			return false
		}
		captions[u.Text] = true
	}
	return len(captions) > 1
}

// SafeText makes a text from other people safe to show. It removes control characters and the
// characters that change the direction of the text after them (Unicode UAX #9). It replaces line
// breaks and tabs by spaces.
func SafeText(s string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		switch {
		case r == utf8.RuneError, unicode.Is(unicode.Bidi_Control, r), unicode.IsControl(r) && r != '\n' && r != '\t':
			return -1
		case r == '\n', r == '\t':
			return ' '
		}
		return r
	}, s))
}

// OneLine returns a text as one line without control characters and repeated spaces. It returns ""
// if nothing in the text is visible.
func OneLine(s string) string {
	if !strings.ContainsFunc(s, words.IsVisible) {
		return ""
	}
	return strings.Join(strings.Fields(SafeText(s)), " ")
}
