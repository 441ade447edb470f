package subtitle

import (
	"path"
	"slices"
	"strings"
	"sync"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"
)

// Description has the details from the name of a subtitle file, such as its language.
type Description struct {
	Language string // as in "pt-BR"; "" = unknown
	Label    string // as in "English (forced)"; "" = the name says nothing
	Forced   bool   // true = the file has only the lines that are not in the film's language
}

// Describe reads the tags that the name of a subtitle file has after the name of its film: "en" and
// "forced" in "Film.en.forced.srt". If film is "", or the name does not begin with it, Describe reads the
// tags that CutTags finds.
func Describe(film, name string) Description {
	stem, film := strings.TrimSuffix(name, path.Ext(name)), strings.TrimSuffix(film, path.Ext(film))
	if n := len(film); n > 0 && len(stem) >= n && strings.EqualFold(stem[:n], film) && (len(stem) == n || AreTags(stem[n:])) {
		return DescribeTags(stem[n:])
	}
	_, tags := CutTags(stem)
	return DescribeTags(tags)
}

// DescribeTags reads tags such as "en.forced" or "2_English (CC)".
func DescribeTags(tags string) (d Description) {
	var notes []string
	// "hi" is Hindi only without another language. Otherwise it stands for "hearing impaired".
	hasOtherLanguage := slices.ContainsFunc(splitTags(tags), func(word string) bool {
		code, _ := languageOfTag(word)
		return code != "" && !isFlag(word)
	})
	for words := splitTags(tags); len(words) > 0; words = words[1:] {
		word := words[0]
		code, label := languageOfTag(word)
		if code == "" || d.Language != "" || (hasOtherLanguage && isFlag(word)) {
			notes, d.Forced = append(notes, word), d.Forced || strings.EqualFold(word, "forced") || strings.EqualFold(word, "foreign")
			continue
		}
		d.Language, d.Label = code, label
		if len(words) > 1 && !isFlag(words[1]) && strings.Contains(strings.ReplaceAll(tags, "_", "-"), word+"-"+words[1]) {
			if code, label := Language(word + "-" + words[1]); strings.Contains(code, "-") { // as in "pt-BR"
				d.Language, d.Label, words = code, label, words[1:]
			}
		}
	}
	note := strings.Join(notes, ", ")
	if d.Label == "" {
		d.Label = note
	} else if note != "" {
		d.Label += " (" + note + ")"
	}
	return d
}

const (
	tagSeparators = ".-_ ()[]&,"
	maxTagWords   = 6
)

func splitTags(tags string) []string {
	return strings.FieldsFunc(tags, func(r rune) bool { return strings.ContainsRune(tagSeparators, r) })
}

// AreTags reports whether the text behind the name of a film only describes a subtitle file, as
// ".en.forced" and " (English)" do. Behind a dot and a language, any words count, as in ".en.synced".
// The catalog stores its results, so a change of them must raise keysVersion in package store.
func AreTags(text string) bool {
	words := splitTags(text)
	if len(words) == 0 || len(words) > maxTagWords || !strings.ContainsAny(text[:1], tagSeparators) {
		return false
	}
	free := false
	for _, word := range words {
		if !isTag(word) && (!free || (len(word) == 4 && isNumber(word))) { // a year names another film
			return false
		}
		code, _ := languageOfTag(word)
		free = free || (code != "" && text[0] == '.' && !mayBeInTitle(word))
	}
	return true
}

// CutTags splits the name of a subtitle file without its extension into what names the film and the tags
// at the end. It is for names whose film is unknown. The film of "2_English" is "".
func CutTags(stem string) (film, tags string) {
	start := len(stem) // of the tags
	for end, n := len(stem), 0; n < maxTagWords; n++ {
		rest := strings.TrimRight(stem[:end], tagSeparators)
		end = strings.LastIndexAny(rest, tagSeparators) + 1
		word := rest[end:]
		if !isTag(word) || mayBeInTitle(word) {
			break
		}
		// A number or a region belongs to the title unless a tag comes before it, as in "Cars 2.en" and "The Office US.en".
		code, _ := languageOfTag(word)
		isTrackNumber := isNumber(word) && strings.HasPrefix(stem[len(rest):], "_") && start < len(stem) && (end == 0 || stem[end-1] == '.')
		if code != "" || isFlag(word) || isTrackNumber {
			start = end
		}
	}
	return strings.TrimRight(stem[:start], ".-_ (["), stem[start:]
}

// mayBeInTitle reports whether the code of a language is written like a word of a title, as in "Dr.No".
func mayBeInTitle(word string) bool {
	isMixedCase := word != strings.ToLower(word) && word != strings.ToUpper(word)
	return (len(word) == 2 && isMixedCase) ||
		slices.Contains([]string{"Ben", "Cat", "Dan", "Fin", "Ice", "Mac", "May", "Per", "Ron"}, word)
}

func isNumber(word string) bool { return word != "" && strings.Trim(word, "0123456789") == "" }

func isFlag(word string) bool {
	word = strings.ToLower(word)
	track, isTrack := strings.CutPrefix(word, "track") // MKVToolNix writes "Film_track3_[eng]"
	return slices.Contains(flags, word) || (isTrack && isNumber(track))
}

func isTag(word string) bool {
	code, _ := languageOfTag(word)
	return code != "" || isFlag(word) || (len(word) <= 2 && isNumber(word)) || slices.Contains(regions, strings.ToLower(word))
}

// languageOfTag does what Language does, but knows no rare codes, because many of them are words of titles.
func languageOfTag(word string) (code, name string) {
	word = strings.ToLower(word)
	if chinese := map[string]string{"sc": "chs", "tc": "cht"}[word]; chinese != "" {
		return Language(chinese)
	}
	if otherCodes[word] == "" && codesByName()[word] == "" && !slices.Contains(commonCodes, word) {
		return "", ""
	}
	return Language(word)
}

var (
	flags   = strings.Fields(`forced foreign sdh hi cc default full signs songs commentary sub subs subtitle subtitles und auto orig synced opensubtitles`)
	regions = strings.Fields(`at au br ch cn gb hk kr mx se tw us 419 hans hant latn cyrl simplified traditional brazil latino`)

	commonCodes = strings.Fields(`af ar bg bn bs ca cs cy da de el en es et eu fa fi fr ga gl he hi hr hu hy id is
		it iw ja ka kk kn ko ku lt lv mk ml mr ms nb nl nn no pa pl pt ro ru si sk sl sq sr sv sw ta te th tl tr uk ur
		uz vi zh
		afr ara ben bos bul cat ces dan deu ell eng est eus fas fil fin fra glg heb hin hrv hun ind isl ita jpn kan
		kor lav lit mal mkd msa nld nob nor pol por ron rus slk slv spa sqi srp swe tam tel tha tur ukr urd vie zho`)
)

// otherCodes has codes that people use for languages, and that a standard lacks or uses for another one.
var otherCodes = map[string]string{
	"chs": "zh-Hans", "cht": "zh-Hant", "pob": "pt-BR", "pb": "pt-BR", "jp": "ja", "cz": "cs", "dk": "da",
	"gr": "el", "ua": "uk", "jap": "ja", "esp": "es", "ger": "de", "fre": "fr", "dut": "nl", "chi": "zh",
	"cze": "cs", "gre": "el", "rum": "ro", "per": "fa", "slo": "sk", "ice": "is", "alb": "sq", "may": "ms",
	"mac": "mk", "baq": "eu",
}

// codesByName has the code of each common language, by its name in English and in the language itself,
// in lower case.
var codesByName = sync.OnceValue(func() map[string]string {
	codes := map[string]string{
		"farsi": "fa", "brazilian": "pt-BR", "castellano": "es", "mandarin": "zh", "cantonese": "zh-Hant",
		"filipino": "fil", "bengali": "bn", "englisch": "en", "francais": "fr", "espanol": "es",
		"portugues": "pt", "norsk": "no", "norwegian": "no", "srpski": "sr", "简体": "zh-Hans", "繁體": "zh-Hant",
	}
	for _, base := range display.Values.BaseLanguages() {
		if len(base.String()) == 2 {
			codes[strings.ToLower(display.English.Languages().Name(base))] = base.String()
		}
	}
	for _, code := range commonCodes {
		if name := strings.ToLower(display.Self.Name(language.Make(code))); len(code) == 2 && name != "" && codes[name] == "" {
			codes[name] = code
		}
	}
	return codes
})

// Language returns the standard code and the English name of a language, for "de", "ger", "deu",
// "German" or "Deutsch". Both are "" if the word names no common language.
func Language(word string) (code, name string) {
	word = strings.ToLower(word)
	for _, codes := range []map[string]string{otherCodes, codesByName()} {
		if known, ok := codes[word]; ok {
			word = known
		}
	}
	tag, err := language.Parse(word)
	base, _, _ := tag.Raw()
	if err != nil || (len(base.String()) != 2 && base.String() != "fil") {
		return "", ""
	}
	return tag.String(), display.English.Tags().Name(tag)
}
