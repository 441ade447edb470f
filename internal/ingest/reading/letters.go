package reading

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/internal/ingest/words"
)

// smallCapitals has what people write for a to z. Those for f and q are ordinary letters in some languages.
var smallCapitals = []rune("ᴀʙᴄᴅᴇғɢʜɪᴊᴋʟᴍɴᴏᴘǫʀꜱᴛᴜᴠᴡxʏᴢ")

// plain returns a text with ordinary letters and the digits 0 to 9, and without invisible characters.
func plain(text string) string {
	if !strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII }) {
		return text
	}
	var out []rune
	for _, r := range norm.NFC.String(text) {
		switch {
		case r <= unicode.MaxASCII, r == '\u200c': // Persian words contain this invisible character
			out = append(out, r)
		case unicode.IsSpace(r):
			out = append(out, ' ')
		case !words.IsVisible(r), r == '\u20e3', r == 'ـ', r >= '\u0332' && r <= '\u0338': // keycaps, and lines in and under words
		case r >= '🅐' && r <= '🅩':
			out = append(out, 'A'+r-'🅐')
		case r >= '🅰' && r <= '🆉':
			out = append(out, 'A'+r-'🅰')
		case isStyled(r):
			out = append(out, []rune(norm.NFKC.String(string(r)))...)
		case unicode.IsDigit(r):
			out = append(out, plainDigit(r))
		default:
			out = append(out, r)
		}
	}
	if strings.ContainsAny(text, "ᴀᴇɪᴏᴜʏᴘᴅ") {
		replaceSmallCapitals(out)
	}
	return string(out)
}

// isStyled reports whether a character is a bold, italic, circled, squared or wide form of another one.
func isStyled(r rune) bool {
	in := func(first, last rune) bool { return r >= first && r <= last }
	return in('𝐀', '𝟿') || (in('ℂ', 'ℴ') && unicode.IsLetter(r)) || in('①', '⓪') || in('🄰', '🅉') || in('ﭐ', '～')
}

// plainDigit uses that the ten digits of a script follow one another in Unicode.
func plainDigit(r rune) rune {
	zero := r
	for unicode.IsDigit(zero-1) && r-zero < 9 {
		zero--
	}
	return '0' + r - zero
}

// replaceSmallCapitals also gives each word that has them a capital first letter.
func replaceSmallCapitals(text []rune) {
	start := 0
	for i, r := range text {
		if r == 'ꜰ' {
			r = 'ғ'
		}
		if n := slices.Index(smallCapitals, r); n >= 0 && r != 'x' {
			text[i] = 'a' + rune(n)
			text[start] = unicode.ToUpper(text[start])
		} else if !isLetterOrDigit(r) && r != '\'' {
			start = i + 1
		}
	}
}

// isDecoration reports whether a character is an emoji, an arrow, a bar or the like.
func isDecoration(r rune) bool {
	return r == '|' || (r > unicode.MaxLatin1 && r != '№' && (unicode.IsSymbol(r) || strings.ContainsRune("•‣›⁍‼ℹ〽", r)))
}

// splitCamelCase turns "NightFerry2016" into "Night Ferry 2016".
func splitCamelCase(text string) string {
	var out strings.Builder
	before := ' '
	for _, r := range text {
		if unicode.IsLower(before) && (unicode.IsUpper(r) || (unicode.IsDigit(r) && out.Len() > len("s01e"))) {
			out.WriteByte(' ')
		}
		out.WriteRune(r)
		before = r
	}
	return out.String()
}

func isLatin(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return unicode.IsLetter(r) && !unicode.Is(unicode.Latin, r) })
}

// lowerWords counts the words that begin with a small letter.
func lowerWords(text string) (n int) {
	for word := range strings.FieldsSeq(text) {
		if unicode.IsLower([]rune(word)[0]) {
			n++
		}
	}
	return n
}
