package title

import (
	"slices"
	"strings"
)

// Languages returns the codes of the languages that the name of a video states for its sound, in the name's order: "hi" and "en"
// for "Dust 2014 [Hin+Eng] ESub.mkv". The name can lack its extension.
func Languages(name string) []string {
	for word := range strings.FieldsFuncSeq(name, func(r rune) bool { return !isWord(r) }) {
		if lookUp(soundsByWord, word).code != "" { // most names have no such word, and need no further work
			n := splitName(name)
			return n.languages(n.isOutsideTitle)
		}
	}
	return nil
}

// LanguagesInList is Languages for a text without a title, such as "Hindi + English (Arabic subs)".
func LanguagesInList(text string) []string {
	return splitName("x " + text).languages(func(from, to int) bool { return true })
}

// LanguageName returns the English name for a code from Languages.
func LanguageName(code string) string {
	name, _, _ := strings.Cut(soundWords[code], " ")
	if name == "" {
		return ""
	}
	return strings.ToUpper(name[:1]) + strings.TrimRight(name[1:], "?!")
}

// WithLanguages adds those languages to a name without extension that it does not state, as in "Dust (2014) [Hindi English]".
func WithLanguages(stem string, codes []string) string {
	if names := MissingLanguages(Languages(stem), codes); names != "" {
		return stem + " [" + names + "]"
	}
	return stem
}

// MissingLanguages returns the names of the wanted languages that are not among the stated ones, with spaces between them.
func MissingLanguages(stated, wanted []string) string {
	var names []string
	for i, code := range wanted {
		if !slices.Contains(stated, code) && !slices.Contains(wanted[:i], code) {
			names = append(names, LanguageName(code))
		}
	}
	return strings.Join(names, " ")
}

// WithoutLanguages removes what WithLanguages adds, for the rules that read the end of a name.
func WithoutLanguages(stem string) string {
	open := strings.LastIndex(stem, " [")
	if open < 0 || !strings.HasSuffix(stem, "]") {
		return stem
	}
	for word := range strings.FieldsSeq(stem[open+len(" [") : len(stem)-1]) {
		if LanguageName(lookUp(soundsByWord, word).code) != word {
			return stem
		}
	}
	return stem[:open]
}

// IsSoundTag reports whether a word names the language of a sound even directly behind a title, as "Hindi" does, unlike "English".
func IsSoundTag(word string) bool { return lookUp(soundsByWord, word).inNoTitle }

// languages returns the codes in each run of languages that counts, except for those of subtitles.
func (n *fileName) languages(counts func(from, to int) bool) (codes []string) {
	for from := 1; from < len(n.words); from++ {
		end := n.languagesEnd(from)
		if end == from {
			continue
		}
		if !n.isInAddress(from) && counts(from, end) {
			for i, to := from, n.soundEnd(from, end); i < to; i++ {
				if code := n.sound(i).code; code != "" && !slices.Contains(codes, code) {
					codes = append(codes, code)
				}
			}
		}
		from = end - 1
	}
	return codes
}

func (n *fileName) sound(i int) soundWord {
	w := n.word(i)
	if len(w) == 2 && w != strings.ToUpper(w) { // "de" and "en" are also prepositions
		return soundWord{}
	}
	return lookUp(soundsByWord, w)
}

// follows reports whether word i has a word before it, with no bracket or bar between them.
func (n *fileName) follows(i int) bool {
	return i > 0 && i < len(n.words) && n.words[i].bracket == n.words[i-1].bracket && !strings.ContainsAny(n.gap(i), "|;")
}

// languagesEnd returns the index of the word behind the run of languages that begins at from.
func (n *fileName) languagesEnd(from int) int {
	end := from
	for i := from; i == from || n.follows(i); i++ {
		if n.sound(i).code != "" {
			end = i + 1
		} else if i == from || !oneOf(n.word(i), []string{"&", "and"}) {
			break
		}
	}
	return end
}

// soundEnd returns where those languages of a run begin that belong to subtitles, or else to.
func (n *fileName) soundEnd(from, to int) int {
	if n.beginsSubtitles(from - 1) {
		return from
	}
	if !n.follows(to) || !oneOf(n.word(to), subtitleWords) || n.beginsSubtitles(to) || strings.ContainsAny(n.gap(to), "+,/") {
		return to
	}
	if oneOf(n.word(to), []string{"subtitulado", "subtitulada"}) { // "Inglés subtitulado" has English sound
		return to
	}
	if n.words[from].bracket > 0 && !n.follows(from) && !strings.Contains(n.gap(to-1), " ") { // as in "[Eng+Spa Subs]"
		return from
	}
	return to - 1
}

// beginsSubtitles reports whether word i stands before the languages of subtitles, as in "Sub Indo" but not in "Subs Hindi Dubbed".
func (n *fileName) beginsSubtitles(i int) bool {
	end := n.languagesEnd(i + 1)
	return oneOf(n.word(i), subtitleWords) && n.follows(i+1) && end > i+1 && !oneOf(n.word(end), audioWords)
}

// isInAddress reports whether word i belongs to the name of a channel or a site, as in "@New_Tamil_Films".
func (n *fileName) isInAddress(i int) bool {
	for n.gap(i) == "_" && i > 0 && n.words[i].use != technicalWord && !n.isYear(i) {
		i--
	}
	return strings.HasSuffix(n.gap(i), "@") || oneOf("www", []string{n.word(i - 1), n.word(i - 2)})
}

// isOutsideTitle reports whether a run of languages belongs neither to the title of a work nor to that of an episode.
func (n *fileName) isOutsideTitle(from, to int) bool {
	isLast := n.words[to-1].end >= len(WithoutExtension(n.s))
	if n.technicalBefore(from + 1) {
		return !isLast || n.gap(from) != "-" || to > from+1 || n.sound(from).endsTitle // "x264-BEN" names a release group
	}
	year := n.findYear(len(n.words))
	episode, isEpisode := n.findEpisode(false)
	endsText := isLast || !n.follows(to) || n.words[to].use != titleWord || to == year || (isEpisode && to == episode.start)
	switch {
	case oneOf(n.word(to), audioWords), oneOf(n.word(from-1), audioWords), !isEpisode && year > 0 && year < from && len(n.word(from)) > 3:
		return true
	case !endsText:
		return false
	case n.sound(from).inNoTitle, to > from+1, n.words[from].bracket > 0 && !n.follows(from), from == year+1:
		return true
	case isEpisode && from == episode.end: // "S01E02 Ben" has a title
		return !isLast || n.sound(from).endsTitle || len(n.word(from)) > 3
	}
	return (from >= n.titleEnd(0) && n.isShouted(from)) || n.words[from-1].use == versionWord || (to == year && n.beforeYear(year) <= from)
}
