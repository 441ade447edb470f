package reading

import (
	"regexp"
	"strings"

	"github.com/teleplay/teleplay/internal/ingest/words"
)

var (
	// ageMark matches "16+", but not "10+ languages" and "E12+13". The higher ages count before any word.
	ageMark = regexp.MustCompile(`(?:^|[^\pL\pN.+]|\bR)(?:([0367]|1[0-5])\+(?: *$| *[^\pL\pN ])|(1[6-9]|21)(?:\+|➕|禁|plus)(?:$|\D)|` +
		`\+(1[2368]|21)(?: *$| *[^\pN -]))`)
	lastAgeMark = regexp.MustCompile(` [(\[]?([0367]|1[0-9]|21)\+[)\]]?$`)
	ageCode     = regexp.MustCompile(`\b(?:PG-?13|NC-?17|R-1[58]|TV-(?:14|MA)|FSK ?1?\d|Rated R|U/A ?1[36])\b|[|•·] R [|•·]`)
	// ageAsRating matches the values of "Rating:" that are no opinion, such as "R+ - Mild Nudity" and "18".
	ageAsRating = regexp.MustCompile(`^(?:[A-Z][A-Zx/\d-]{0,4}\+?|1[2-8])(?:$| [(-])`)
	// forAdults matches the values of a label for ages that the sign 🔞 does not only decorate.
	forAdults = regexp.MustCompile(`(?i)🔞|yes|true|adult`)
)

// ageMarks returns the ages that a line names without a label. Those in an advert for another channel do not count.
func ageMarks(line string) []string {
	found := ageCode.FindAllString(line, 3)
	if !strings.ContainsAny(line, "+🔞➕禁#") {
		return found
	}
	for part := range strings.FieldsFuncSeq(line, func(r rune) bool { return isDecoration(r) && r != '🔞' && r != '➕' }) {
		text := strings.TrimLeftFunc(part, func(r rune) bool { return !isLetterOrDigit(r) })
		name, _, _ := strings.Cut(text, ":")
		if (count(text, otherChats) > 0 && findYear(text) == 0) || (name != text && countsThings[strings.ToLower(strings.TrimSpace(name))]) {
			continue
		}
		marks := ageMark.FindAllStringSubmatch(part, 3)
		for _, m := range marks {
			found = append(found, m[1]+m[2]+m[3]+"+")
		}
		f, value := cutField(text)
		onlyDecorates := (f == ageField && value != "" && !forAdults.MatchString(value)) || (f == ratingField && ageAsRating.MatchString(value))
		if marks == nil && strings.Contains(part, "🔞") && !onlyDecorates {
			found = append(found, "18+")
		}
	}
	return found
}

var otherChats = words.Set(`channel channels group canal grupo grup kanal канал قناة चैनल 频道`)

// countsThings has the labels behind which "12+" is no age.
var countsThings = words.Set(`episodes seasons audio languages subtitles subs серий episodios`)

// withoutAgeMarks keeps the age out of the title in "Harbour 16+".
func withoutAgeMarks(line string) string {
	if !strings.Contains(line, "+") {
		return line
	}
	return lastAgeMark.ReplaceAllString(line, "")
}
