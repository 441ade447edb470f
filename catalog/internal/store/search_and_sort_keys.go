package store

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/teleplay/teleplay"
	"golang.org/x/text/cases"
	"golang.org/x/text/collate"
	"golang.org/x/text/language"
	"golang.org/x/text/unicode/norm"
)

// keysVersion is the version of the functions in this file and in episode_keys.go, and of
// subtitleKeys, whose results are stored with each file and folder. After a change of one of them, or of
// teleplay.ParseTitle or teleplay.KindByName, it must be raised. The next start then computes all stored keys again.
const keysVersion = 4

// fileKeys are the columns of a file that are computed from its name.
type fileKeys struct {
	Text   string
	Sort   []byte
	Series *string // the series to which a video belongs; nil = none
	Order  int64   // the place of the video in this series
	// IsEpisode is true if the name of a video has a series and an episode number. It is false for
	// "Toy Story 2" and for dated clips, which have a series only to find the next video.
	IsEpisode            bool
	Film, Subtitle, Base *string // see subtitleKeys
}

// SetKeys is the part of an UPDATE statement that stores the values of fileKeys.Values as $2 to $9.
const SetKeys = `name_key = $2, name_sort = $3, series = $4, episode = $5, is_episode = $6, film_key = $7, subtitle_key = $8, subtitle_base = $9`

// Values returns the arguments for SetKeys, with the id of the file as $1. The arguments in more follow
// from $10 on.
func (k fileKeys) Values(id int32, more ...any) []any {
	return append([]any{id, k.Text, k.Sort, k.Series, k.Order, k.IsEpisode, k.Film, k.Subtitle, k.Base}, more...)
}

func KeysOf(name string, kind teleplay.FileKind) (k fileKeys) {
	title := teleplay.ParseTitle(name)
	k.Text, k.Sort = indexText(name+" "+title.Label()), FileSortKey(name)
	if title.Season > 0 { // people search for an episode in any of these forms
		k.Text += fmt.Sprintf(" s%[1]de%[2]d s%02[1]de%02[2]d %[1]dx%02[2]d", title.Season, title.Episode)
	}
	if series, episode, ok := EpisodeOf(title); ok && kind == teleplay.Video {
		k.Series, k.Order, k.IsEpisode = &series, episode, title.IsEpisode() && series != ""
	}
	k.Film, k.Subtitle, k.Base = subtitleKeys(name, kind)
	return k
}

// NameKey returns the form of a folder's name that decides whether two folders have the same name.
// It ignores upper and lower case, and different encodings of the same accent.
func NameKey(s string) string {
	return norm.NFC.String(cases.Fold().String(norm.NFC.String(s)))
}

// FileSortKey is SortKey for file names. It compares extensions last, so that "Rocky.mkv" comes before
// "Rocky II.mkv".
func FileSortKey(name string) []byte {
	dot := strings.LastIndexByte(name, '.')
	if dot <= 0 || len(name)-dot > 6 || strings.ContainsAny(name[dot:], " ()[]") {
		return SortKey(name)
	}
	return append(append(SortKey(name[:dot]), 0), SortKey(name[dot:])...)
}

// separators replaces the characters that stand for spaces in many names.
var separators = strings.NewReplacer(".", " ", "_", " ", " - ", " ")

// wholeNumber matches a number. One of its groups has the digits without leading zeros; for 0 both are empty.
var wholeNumber = regexp.MustCompile(`0+([1-9][0-9]*)?|([1-9][0-9]*)`)

// collators has collators that are not in use, because each can serve only one goroutine at a time.
var collators = sync.Pool{New: func() any { return collate.New(language.Und, collate.Loose, collate.Numeric) }}

// SortKey returns a key that sorts names as people expect when keys are compared byte by byte. It
// follows the order of Unicode (CLDR's root collation): Ä stands beside A, upper and lower case are
// equal, and 2 comes before 10, in the digits of any script. Dots and underscores count as spaces.
func SortKey(name string) []byte {
	c := collators.Get().(*collate.Collator)
	defer collators.Put(c)
	if words := strings.Fields(separators.Replace(name)); len(words) > 0 {
		name = strings.Join(words, " ")
	}
	// The collator sorts the number 0 behind all others. So each number gets the digit 1 before it,
	// which keeps the order of the numbers.
	name = wholeNumber.ReplaceAllString(strings.Map(teleplay.PlainDigit, name), "1$1$2")
	return c.KeyFromString(&collate.Buffer{}, name)
}

// plainLetters has letters that Unicode does not split into a plain letter and an accent, although
// people type them as plain letters.
var plainLetters = map[rune]string{
	'ß': "ss", 'æ': "ae", 'œ': "oe", 'ø': "o", 'ł': "l", 'đ': "d", 'ð': "d", 'þ': "th", 'ı': "i", 'ħ': "h", 'ŋ': "n", 'ς': "σ",
	'ة': "ه", 'ى': "ي", 'ی': "ي", 'ک': "ك", 'ـ': "",
}

// umlauts has the spellings that people use on keyboards without these letters, as in "Mueller".
var umlauts = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "Ä", "ae", "Ö", "oe", "Ü", "ue", "ø", "oe", "Ø", "oe", "å", "aa", "Å", "aa")

// noUmlauts turns these spellings into the letters that foldLetters returns for ä, ö and ü.
var noUmlauts = strings.NewReplacer("ae", "a", "oe", "o", "ue", "u")

// indexText returns the words of a text in the form in which searches compare them: without
// punctuation, accents, and differences of case and width. Each word occurs once. Some words occur in
// several forms:
//   - "Spider-Man" as "spider", "man" and "spiderman". The first two words of a text also occur as
//     one word if they have no hyphen, as "ironman" does for "Iron Man 3".
//   - Single letters, as in "M.A.S.H.", also as one word.
//   - "Müller" and "Mueller" both as "muller" and as "mueller".
func indexText(s string) string {
	var b strings.Builder
	words := map[string]bool{}
	add := func(word string) {
		if word == "" || words[word] {
			return
		}
		words[word] = true
		if b.Len() > 0 {
			b.WriteByte(' ')
		}
		b.WriteString(word)
	}
	folded := foldLetters(s)
	parts, initials := strings.Fields(folded), ""
	for _, part := range parts {
		pieces := strings.Split(part, "-")
		for _, word := range pieces {
			add(word)
		}
		if len(pieces) > 1 {
			add(strings.Join(pieces, ""))
		}
		if utf8.RuneCountInString(part) == 1 {
			initials += part
			continue
		}
		add(initials)
		initials = ""
	}
	add(initials)
	if len(parts) > 1 {
		add(strings.ReplaceAll(parts[0]+parts[1], "-", ""))
	}
	spellings := noUmlauts.Replace(folded)
	if german := umlauts.Replace(norm.NFC.String(s)); german != s {
		spellings += " " + foldLetters(german)
	}
	for _, word := range strings.Fields(strings.ReplaceAll(spellings, "-", " ")) {
		add(word)
	}
	return b.String()
}

// searchWords returns the words that somebody searches for, in the form of indexText. An ampersand does not
// count, so that "Romeo & Julia" also finds "Romeo und Julia".
func searchWords(s string) []string {
	return strings.Fields(strings.ReplaceAll(foldLetters(strings.ReplaceAll(s, "&", " ")), "-", " "))
}

// withoutApostrophes removes apostrophes and the accents that people type instead of them.
var withoutApostrophes = strings.NewReplacer("'", "", "’", "", "‘", "", "ʼ", "", "´", "", "`", "")

// foldLetters returns s in lower case, without accents and apostrophes, and with the digits of all
// scripts as 0 to 9. It keeps hyphens and replaces all other punctuation by spaces.
func foldLetters(s string) string {
	b := make([]byte, 0, len(s)+8)
	for _, r := range norm.NFKD.String(withoutApostrophes.Replace(s)) {
		r = teleplay.PlainDigit(unicode.ToLower(r))
		plain, special := plainLetters[r]
		switch {
		case special:
			b = append(b, plain...)
		case unicode.In(r, unicode.Cf, unicode.Variation_Selector): // invisible characters, such as marks of direction
		case unicode.IsLetter(r), unicode.IsNumber(r), unicode.Is(unicode.So, r): // So has emoji
			b = utf8.AppendRune(b, r)
		case unicode.IsMark(r):
			if norm.NFKD.PropertiesString(string(r)).CCC() == 0 { // a vowel sign, as in Hindi, and no accent
				b = utf8.AppendRune(b, r)
			}
		case r == '-' || r == '·' || r == '‐':
			b = append(b, '-')
		case r == '&':
			b = append(b, " and "...)
		default:
			b = append(b, ' ')
		}
	}
	return norm.NFC.String(string(b))
}

// IndexTexts joins the results of indexText for several texts.
func IndexTexts(texts ...string) string {
	var all []string
	for _, text := range slices.Compact(texts) {
		if text != "" {
			all = append(all, indexText(text))
		}
	}
	return strings.Join(all, " ")
}
