package playback

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/subtitle"
)

// Many films say only in the title of a track what it is for.
var (
	forcedTitle = regexp.MustCompile(`(?i)\b(forced|signs|s ?[&+/] ?s|(sign|titles?)(\W+| and )songs?|songs?(\W+| and )(sign|titles?|only))\b`)
	fullTitle   = regexp.MustCompile(`(?i)\b(no[nt]?[- ]forced|full|dialog(ue)?s?)\b`)

	// address matches the site or the channel that a title advertises.
	address = regexp.MustCompile(`(?i)(\w+://|\bwww\d*\.|@)[\pL\pN_./+-]+|\bwww[ _][\pL\pN-]+[ _.][a-z]+|` +
		`[\pL\pN][\pL\pN_.-]*\.([a-z]{2}|com|net|org|info|biz|xyz|top|site|club|online|live|link|pro|vip|fun|lol|app|world)(/[\w./+-]*|\b|_)`)
	// notTheLanguage matches words that do not name the track's language: the film's name with its year, "The Italian" and "non-English".
	notTheLanguage = regexp.MustCompile(`(?i)^.*\b(19|20)\d\d\b|\b(the|non)[ .-]\pL+`)
)

// titleOf returns the title of a track without addresses, and with spaces for underscores.
func titleOf(t facts.Track) string {
	title := address.ReplaceAllStringFunc(t.Title, func(found string) string {
		if subtitle.AreTags(" " + found) { // as in "English.CC"
			return found
		}
		return " "
	})
	return strings.ReplaceAll(title, "_", " ")
}

func isForced(t facts.Track) bool {
	title := titleOf(t)
	return t.Forced || (forcedTitle.MatchString(title) && !fullTitle.MatchString(title))
}

// languageOf returns the code of a track's language tag, or else of the first language that its title names, or "".
func languageOf(t facts.Track) string {
	if code := LanguageCode(t.Language); code != "" {
		return code
	}
	title := notTheLanguage.ReplaceAllString(titleOf(t), " ")
	words := strings.FieldsFunc(title, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsMark(r) })
	short := "" // a code such as "ENG" counts only if no language has its full name
	for i, word := range words {
		_, tag := subtitle.CutTags(word)
		switch code := subtitle.DescribeTags(tag).Language; {
		case code == "" || strings.EqualFold(word, "hi"): // hearing impaired
		case len(word) > 3:
			return code
		case subtitle.AreTags(" " + title):
			return subtitle.DescribeTags(title).Language
		case len(word) == 3 && (i == 0 || word != strings.ToLower(word)):
			short = cmp.Or(short, code)
		}
	}
	return short
}

// withLanguages returns a copy of tracks in which each has the language from languageOf, and the purpose from PurposeOf.
func withLanguages(tracks []facts.Track) []facts.Track {
	tracks = slices.Clone(tracks)
	for i, t := range tracks {
		tracks[i].Language, tracks[i].Purpose = languageOf(t), PurposeOf(t)
	}
	return tracks
}
