package charset

import (
	"bytes"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding"
)

// Guess reads a text in each encoding of each language, and takes the reading that costs the fewest bits.
const (
	asciiCost       = 4.5 // of any ASCII character
	firstGroupCost  = 3.5 // of a letter in the first group of a language
	foreignCost     = 15  // of a letter that the language lacks
	signCost        = 9   // of one of the usual signs
	wrongCost       = 22  // of any other character
	unusualCost     = 3   // is added for a character that seldom follows the one before it
	misplacedCost   = 7   // is added for a character that cannot follow the one before it
	rareCost        = 4   // is added for one of the rare letters in a word that has a letter outside ASCII
	laterEncoding   = 3   // is added for an encoding that is not the language's first
	unnamedLanguage = 40  // is added for other languages than the one in Hints. A name such as Dr.No.srt only seems to have one

	usualSigns = "\u00a0¡¿«»°ºª´·–—‘’‚“”„…€£×½©®™№،؛؟，。、！？：；（）《》「」『』【】・～\u3000"
	// maxSample is how many bytes of a text are compared.
	maxSample = 2 << 10
)

// Guess returns the most probable old encoding of a text that is not UTF-8. The text may be as short as the title of
// a song, but a few letters often leave it with Windows-1252. The code of its language may be "".
func Guess(data []byte, code string) encoding.Encoding {
	var sample []byte
	for line := range bytes.Lines(data) {
		if len(sample) < maxSample && !utf8.Valid(line) {
			sample = append(sample, line[:min(len(line), 4*maxSample)]...)
		}
	}
	code, _, _ = strings.Cut(code, "-")
	best, lowest := named(western), math.Inf(1)
	for _, l := range languages {
		cost := l.cost
		if code != "" && !slices.Contains(strings.Fields(l.codes), code) {
			cost += unnamedLanguage
		}
		for i, name := range strings.Fields(l.encodings) {
			text, _ := named(name).NewDecoder().Bytes(sample) // these decoders replace what they cannot read
			cost := cost + float64(min(i, 1))*laterEncoding
			if cost += l.costOf(string(text), name, lowest-cost); cost < lowest {
				best, lowest = named(name), cost
			}
		}
	}
	return best
}

// costOf returns how improbable a text is in the language, or more than limit. The name is that of its encoding.
func (l language) costOf(text, name string, limit float64) (cost float64) {
	costs, asciiLetter := map[rune]float64{}, l.costOfASCIILetter()
	before, last := ' ', '\n'
	rare, isOwnWord := 0.0, false
	for _, r := range text + " " {
		if r < utf8.RuneSelf {
			cost += asciiCost
			if isLetter(r) {
				cost += asciiLetter
			}
		} else {
			if costs[r] == 0 {
				costs[r] = l.costOfCharacter(r, name)
			}
			cost, isOwnWord = cost+costs[r], true
		}
		if strings.ContainsRune(l.rare, unicode.ToLower(r)) {
			rare += rareCost
		} else if !isLetter(r) {
			if isOwnWord {
				cost += rare
			}
			rare, isOwnWord = 0, false
		}
		if max(before, last, r) >= utf8.RuneSelf {
			cost += l.costOfOrder(before, last, r)
		}
		before, last = last, r
		if cost > limit {
			break
		}
	}
	return cost
}

// costOfASCIILetter returns the cost that such a letter has in addition, because the other letters take their share.
// Without it, a language with many accents would win for each long text.
func (l language) costOfASCIILetter() float64 {
	if l.script != latin {
		return 0.25 // songs and subtitles have some English words
	}
	share := 0.0
	for i, group := range strings.Split(l.letters, " ") {
		share += float64(utf8.RuneCountInString(strings.Trim(group, "-"))) * math.Exp2(-firstGroupCost-float64(i))
	}
	return -math.Log2(1 - share)
}

func (l language) costOfCharacter(r rune, name string) float64 {
	if strings.ContainsRune(usualSigns, r) {
		return signCost
	}
	if r == utf8.RuneError || unicode.IsControl(r) {
		return 2 * wrongCost
	}
	if l.script == cjk {
		return l.costOfTwoBytes(r, name)
	}
	for i, group := range strings.Split(l.letters, " ") {
		if strings.ContainsRune(group, r) || strings.ContainsRune(group, unicode.ToLower(r)) {
			return firstGroupCost + float64(i)
		}
	}
	if isLetter(r) {
		return foreignCost
	}
	return wrongCost
}

// usualCharacters has, for each encoding with two bytes, the range of the first bytes of the usual characters.
var usualCharacters = map[string][2]byte{
	"gb18030":   {0xb0, 0xd7},
	"big5":      {0xa4, 0xc6},
	"shift_jis": {0x88, 0x98},
	"euc-jp":    {0xb0, 0xcf},
	"euc-kr":    {0xb0, 0xc8},
}

func (l language) costOfTwoBytes(r rune, name string) float64 {
	const frequent, usual, rare = 8, 13, 21
	if strings.ContainsRune(l.letters, r) || (l.codes == "ja" && r >= 'ぁ' && r <= 'ヶ') {
		return frequent
	}
	raw, _ := named(name).NewEncoder().String(string(r))
	if len(raw) != 2 {
		return wrongCost
	}
	isExtension := raw[1] <= 0xa0 && name != "big5" && name != "shift_jis"
	if first := usualCharacters[name]; raw[0] >= first[0] && raw[0] <= first[1] && !isExtension {
		return usual
	}
	return rare
}

// costOfOrder returns the cost that r has in addition after the characters before and last.
func (l language) costOfOrder(before, last, r rune) (cost float64) {
	lastASCII, ascii := last < utf8.RuneSelf, r < utf8.RuneSelf
	switch {
	case l.script == cjk && last == ' ' && unicode.Is(unicode.Han, before) && !ascii: // Korean has spaces, and Chinese few
		return unusualCost
	case l.script != latin && lastASCII && ascii:
		return 0
	case l.script != latin && lastASCII != ascii && isLetter(last) && isLetter(r): // two scripts in one word
		return misplacedCost
	case l.script == alphabet && unicode.IsDigit(last) && isLetter(r): // as "4×4" would be read
		return misplacedCost
	case unicode.IsLower(last) && unicode.IsUpper(r), isMisplaced(last, r):
		cost = misplacedCost
	case unicode.IsUpper(before) && unicode.IsUpper(last) && unicode.IsLower(r):
		cost = misplacedCost
	case unicode.IsUpper(last) && unicode.IsUpper(r) && !unicode.IsUpper(before):
		cost = unusualCost
	case l.script == alphabet && last == '\n' && unicode.IsLower(r): // Hebrew has the bytes of small Russian letters
		cost = unusualCost
	case l.script == alphabet && !isLetter(before) && !lastASCII && isLetter(last) && !isLetter(r): // a word of one letter
		cost = unusualCost
	}
	if (isVowel(last) && isVowel(r)) || (isConsonant(last) && isConsonant(r)) { // this tells "Crème" from "Crčme"
		cost++
		if (isVowel(before) && isVowel(r)) || (isConsonant(before) && isConsonant(r)) {
			cost += unusualCost
		}
	}
	return cost
}

// isMisplaced reports whether the rules of a script forbid r after last.
func isMisplaced(last, r rune) bool {
	isThaiConsonant := func(r rune) bool { return r >= 'ก' && r <= 'ฮ' }
	switch {
	case strings.ContainsRune("ךםןףץςةى", last): // these end a word
		return isLetter(r)
	case strings.ContainsRune("כמנצσ", last): // these do not
		return !isLetter(r)
	case last == 'ñ', last == 'œ', last == 'ã' && r != 's': // Western languages have no consonant after these
		return isConsonant(r)
	case last >= 'เ' && last <= 'ไ': // these vowels stand before their consonant
		return !isThaiConsonant(r)
	case r >= 'ะ' && r <= '\u0e4e' && (r < 'เ' || r > 'ๆ'): // other vowels and tone marks follow it
		return !isThaiConsonant(last) && !unicode.Is(unicode.Mn, last) && last != 'า'
	case r == 'þ', r == '¿', r == '¡': // these begin a word
		return isLetter(last)
	case strings.ContainsRune("ьыъЬЫЪðÐÝğĞßة", r): // these do not
		return !isLetter(last)
	}
	return false
}

func isLetter(r rune) bool { return unicode.IsLetter(r) || unicode.IsMark(r) }

// vowels has those of the scripts with capitals, and eitherWay the letters that also stand for consonants or for no sound.
const vowels, eitherWay = "aeiouàáâãäåæèéêëìíîïòóôõöøœùúûüýąęěůőűăıėįųūāēīươаеёиоуыэюяіїєαεηιουωάέήίόύώ", "yйьъ"

func isVowel(r rune) bool { return strings.ContainsRune(vowels, unicode.ToLower(r)) }

func isConsonant(r rune) bool {
	return (unicode.IsLower(r) || unicode.IsUpper(r)) && !strings.ContainsRune(vowels+eitherWay, unicode.ToLower(r))
}
