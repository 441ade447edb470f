package works

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/internal/works/title"
)

var (
	// versionNoun matches the words that make any text the name of a version, as in "Festival Cut" and "Version longue".
	versionNoun = regexp.MustCompile(`(?i)(?:\b(?:cut|edit|edition|print|scan|transfer|dub|commentary)|fassung|version|версия)$|` +
		`^(?:versi[oó]ne?|versão|wersja|[eé]dition|edición|edizione) `)
	// versionPhrase matches the Key of other names of versions.
	versionPhrase = regexp.MustCompile(`^(?:black(?:and)?(?:white|chrome)|b(?:and|n)?w|schwarzweiss|noiretblanc|blancoynegro|biancoenero|` +
		`monochrome|colou?r(?:i[sz]ed)?|openmatte|(?:wide|full)screen|panandscan|letterbox|original|restored|restoration|redux|recut|workprint|` +
		`(?:un)?censored|despecialized|fanedit|alternat(?:iv)?e(?:ending)?|\d+thanniversary|audiodescription|dolbyvision|enhanced|upscaled?|` +
		`laserdisc|\d\dmm|2d|sd|hfr|(?:half|[hf])?(?:sbs|tab|ou)|anaglyph|mobile|(?:low|high)(?:quality|bitrate))+$`)
)

// namesVersion reports whether the text behind a title names a version, as "Black and White" does, and not a sequel or an episode.
func namesVersion(text string) bool {
	text = strings.Trim(text, " -()[]")
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsNumber(r) && r != '&' })
	key := Key(strings.Join(slices.DeleteFunc(words, title.DescribesFile), ""))
	return versionNoun.MatchString(text) || versionPhrase.MatchString(key) || readLabel(text).isGeneric()
}

// versionIn returns the name of a version that follows the folder's title in the title of the video. "Heat - Open Matte" is a
// version of "Heat", but "Alien - Covenant" is one of "Alien" only in "Alien (1979)".
func (v *video) versionIn(f *folder) (version string, ok bool) {
	text := v.Film.Title
	if !strings.HasPrefix(v.key, f.key) {
		return "", false
	}
	for i, r := range text {
		if !strings.ContainsRune(" .-", r) || Key(text[:i]) != f.key {
			continue
		}
		version = strings.TrimLeft(text[i:], " .-–")
		if text[i:] == " "+version && !strings.HasPrefix(version, "(") { // "Jaws 3D" and "Johnny English" are other films
			isTag := strings.EqualFold(version, "imax") || (strings.EqualFold(version, "3d") && strings.HasPrefix(v.text, f.text+"."))
			return version, isTag || versionPhrase.MatchString(Key(version))
		}
		return version, (strings.HasPrefix(text[i:], " - ") && f.namesWork() && v.Film.Year == 0) || (namesVersion(version) && !sequelName.MatchString(version))
	}
	return "", false
}

// sequelName matches the start of "2 - Festival Cut" and "Covenant - Festival Cut".
var sequelName = regexp.MustCompile(`^(?:(?:\d{1,2}|[IVX]+)\b|.* - )`)

// isDescribed reports whether an NFO file or a poster has the name of the video, or the title of its film.
func (v *video) isDescribed(film Name) bool {
	names := v.folder.companions
	if names[fold(v.stem)] || names[fold(v.realStem)] {
		return true
	}
	if v.Film.Year > 0 || v.Date != "" || v.isGeneric() {
		return false
	}
	v.offer(stemTie, fold(film.Title))
	return names[fold(film.Title)]
}

var partBehindTitle = regexp.MustCompile(`(?i)^[(\[]?(?:part|pt|teil)[ .]+(\pL+|\d)[)\]]?$`)

// readPartBehindTitle reads "Dune [Part One]" and "Heat (1995) Part II", which name no versions.
func (v *video) readPartBehindTitle() {
	m := partBehindTitle.FindStringSubmatch(v.Film.Rest)
	if m == nil || v.part > 0 {
		return
	}
	if t, _ := title.SeasonOfFolder("Season " + m[1]); t.Season > 0 {
		v.part, v.Film.Rest = t.Season, ""
	}
}
