package words

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/internal/works/title"
)

// SaySomething reports whether a name or a caption says what a file shows. Names that cameras and
// apps make, such as "VID-20240712-WA0003", do not.
func SaySomething(name string) bool {
	words := Of(UUID.ReplaceAllString(name, " "))
	if len(words) == 1 && len(words[0]) >= 3 && len(words[0]) <= 4 && strings.Trim(words[0], "0123456789") == "" {
		return words[0][0] != '0' // the number can be the title of a film, such as "1984"
	}
	hasNumber := strings.ContainsFunc(name, unicode.IsDigit)
	return slices.ContainsFunc(words, func(word string) bool {
		letters := strings.TrimRightFunc(word, unicode.IsDigit)
		return isMeaningful(word) && !(hasNumber && (appWords[letters] || title.IsCameraWord(letters)))
	})
}

// UUID matches names such as "3F2504E0-4F89-41D3-9A0C-0305E82C3301", which iPhones give to videos.
var UUID = regexp.MustCompile(`(?i)[0-9a-f]{8}-([0-9a-f]{4}-){3}[0-9a-f]{12}`)

// isMeaningful reports whether a word can say what a file shows. The parameter word is in lower
// case.
func isMeaningful(word string) bool {
	letters := strings.TrimRightFunc(word, unicode.IsDigit)
	return letters != "" && !fileWords[letters] && !title.DescribesFile(word) && !isRandom(word) && !number.MatchString(word)
}

// number matches words that are little more than a number: those that cameras make, such as
// "p1010023" and "mah00001", but not "wm2014", and those with a unit, such as "2h".
var number = regexp.MustCompile(`^\d+[a-z]$|^[a-z]{1,4}(0\d{3}|1[0-8]\d\d|2[1-9]\d\d|[3-9]\d{3}|\d{5,})$`)

// isRandom reports whether a word looks like a random id, as "dqw4w9wgxcq" does: it changes at least
// four times between letters and digits, and is no episode such as "s01e01e02".
func isRandom(word string) bool {
	changes, digit := 0, false
	for i, r := range word {
		if d := unicode.IsDigit(r); i > 0 && d != digit {
			changes++
		}
		digit = unicode.IsDigit(r)
	}
	return changes >= 4 && title.Parse(word).Episode == 0
}

var (
	// fileWords has words that say nothing about what a file shows.
	fileWords = Set(`video videos vid film movie clip img image photo picture pic file document doc audio
		voice music track recording animation gif untitled unnamed unknown foto fotos bild datei aufnahme vídeo vidéo
		imagen imagem фото видео hq lq sd fhd mb kb min mins`)

	// appWords has further words in the names that apps make. They say nothing in a name
	// with a number, as "Screen Recording 2024-07-12 at 18.30" is.
	appWords = Set(`whatsapp telegram signal snapchat received screen screenrecording screenshot
		bildschirmaufnahme bildschirmfoto capture camera cam rpreplay fullsizerender inshot trim copy kopie final new
		output temp tmp giphy tenor scan wa ptt aud ls lv utc at um
		a à às las alle ore uhr am pm`)
)
