package bot

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// codeForm matches a text with six digits and no others. Between the digits may be spaces, and one to
// three other signs in the middle, as in "482-913".
var codeForm = regexp.MustCompile(`^\D*(\d( ?\d){5}|\d{3}[^\pL\d]{1,3}\d{3})\D*$`)

// linkStart is what precedes the login code in a link to the bot.
const linkStart = "?start="

// loginCode returns the login code that a text contains, as "482 913", "Code: 482913" and the link
// "https://t.me/name_of_bot?start=482913" do. The result ok is false if there is none.
func loginCode(text string) (code string, ok bool) {
	if _, payload, link := strings.Cut(text, linkStart); link {
		text = payload
	}
	found := codeForm.FindStringSubmatch(plainDigits(text))
	if found == nil {
		return "", false
	}
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, found[1]), true
}

var numberForm = regexp.MustCompile(`^\D*(\d+)\D*$`)

// onlyNumber returns the number in a text such as "#4821903", or "" if the text does not have
// exactly one number.
func onlyNumber(text string) string {
	if found := numberForm.FindStringSubmatch(plainDigits(text)); found != nil {
		return found[1]
	}
	return ""
}

// plainDigits returns a text on one line, with the digits of all scripts as 0 to 9, and without
// invisible characters such as the marks of direction that Arabic keyboards add.
func plainDigits(text string) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return ' '
		case !isVisible(r), unicode.IsMark(r):
			return -1
		}
		return teleplay.PlainDigit(r)
	}, text)
	return strings.Join(strings.Fields(text), " ")
}
