package reading

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/ingest/words"
	"github.com/teleplay/teleplay/internal/works"
)

// field is a detail that a label such as "Genre:" introduces. Of the words in one label, the one with the highest value decides.
type field uint8

const (
	noField field = iota
	otherField
	ratingField // its value shows whether it is an age or the audience's opinion
	genreField
	actorField
	directorField
	plotField
	ageField
)

// cutField splits a line without decorations, such as "IMDb Rating: 8.1".
func cutField(line string) (f field, value string) {
	name := line
	if at := labelEnd.FindStringIndex(line); at != nil {
		name, value = line[:at[0]], strings.TrimLeft(line[at[1]:], punctuation)
	}
	for _, word := range words.Of(name) {
		if fields[word] == noField && labels[word] == noLabel && !joiningWords[word] && !fieldFillers[word] {
			return noField, line
		}
		f = max(f, fields[word])
		if labels[word] != noLabel {
			f = max(f, otherField)
		}
	}
	if f == noField {
		return f, line
	}
	return f, value
}

var (
	// ageMark matches "16+", but not "10+ languages" and "E12+13". An age for adults counts wherever it stands.
	ageMark = regexp.MustCompile(`(?:^|[\s(\[|#,:\pS])(?:([0367]|1[0-7])\+(?: *$| *[^\pL\pN ])|(18|19|21)\+(?:$|\D)|\+(1[2368]|21)(?: *$| *[^\pN -]))`)
	ageCode = regexp.MustCompile(`\b(?:PG-?13|NC-?17|TV-(?:14|MA)|FSK ?1?\d|Rated R|U/A ?1[36])\b`)
	score   = regexp.MustCompile(`(?:^|[\s(])(?:(10|\d)(?:[.,](\d+))? ?(?:/|из|من|de|out of) ?(10|5)\b|(\d)[.,](\d+)(?:$|[\s(),]))`)
	// mildRating matches the end of "🔞 Rated: PG", in which the sign only decorates the label.
	mildRating = regexp.MustCompile(`: ?(\d\d?|G|PG|U|TV-(PG|G|Y7?))$`)
	// unknownLabel matches the beginning of a line such as "Budget: 1 million".
	unknownLabel = regexp.MustCompile(`^\pL[\pL\pM]*( [\pL\pM]+)? ?:`)
)

// detailsReader collects the details in the lines of one text.
type detailsReader struct {
	works.PostDetails
	open field // the next line without a label belongs to it
}

func readDetails(text string) works.PostDetails {
	var r detailsReader
	for line := range strings.Lines(spacedLabel.ReplaceAllString(plain(strings.ToValidUTF8(text, "")), "$1$2: ")) {
		if !r.readLine(strings.Join(strings.Fields(line), " ")) {
			break
		}
	}
	return r.PostDetails
}

// readLine returns false if the rest of the text is about other works.
func (r *detailsReader) readLine(line string) bool {
	phrases := slices.DeleteFunc(strings.FieldsFunc(line, isDecoration), func(s string) bool { return !hasWord(s) })
	linked := strings.ContainsAny(line, "@./") && link.MatchString(line)
	isPlot := false
	if r.Plot != "" && r.open == plotField && (linked || !beginsWithLetter(line) || unknownLabel.MatchString(line)) {
		r.open = noField
	}
	for _, phrase := range phrases {
		phrase = strings.TrimSpace(strings.TrimLeft(phrase, punctuation+"»"))
		if l, value := cutLabel(phrase); l == otherWorkLabel && strings.Contains(phrase, ":") {
			return value != ""
		}
		f, value := cutField(phrase)
		r.open = cmp.Or(f, r.open)
		isPlot = r.open == plotField
		if value != "" {
			r.readValue(value)
		}
	}
	if !isPlot {
		r.readAgeMarks(line, linked)
	}
	if last := len(phrases) - 1; last >= 0 && !isPlot && !strings.HasSuffix(strings.TrimRight(phrases[last], " -"), ":") {
		r.open = noField
	}
	return true
}

func (r *detailsReader) readValue(value string) {
	if strings.ContainsAny(value, "@./") {
		value = strings.TrimSpace(link.ReplaceAllString(value, ""))
	}
	switch f := r.open; {
	case value == "" || strings.EqualFold(value, "n/a"):
	case f == plotField:
		r.Plot = strings.TrimSpace(r.Plot + " " + value)
	case rating.MatchString(value) && f != otherField, (f == ratingField || f == ageField) && score.MatchString(value):
		r.AudienceRating = cmp.Or(r.AudienceRating, readScore(value))
	case f == ageField, f == ratingField && beginsWithLetter(value) && len(value) <= len("TV-Y7"):
		r.AgeRatings, r.open = append(r.AgeRatings, value), noField
	case f == genreField:
		r.Genres = append(r.Genres, splitList(value)...)
	case f == actorField, f == directorField:
		for _, name := range splitList(value) {
			r.People = append(r.People, works.Person{Name: name, Job: map[field]string{actorField: works.Actor, directorField: works.Director}[f]})
		}
	}
}

// readAgeMarks reads ages without a label. Those in an advert for another channel do not count.
func (r *detailsReader) readAgeMarks(line string, linked bool) {
	if !strings.ContainsAny(line, "+🔞PCVKRU") {
		return
	}
	found := ageCode.FindAllString(line, 3)
	for _, m := range ageMark.FindAllStringSubmatch(line, 3) {
		found = append(found, m[1]+m[2]+m[3]+"+")
	}
	if found == nil && strings.Contains(line, "🔞") && !mildRating.MatchString(line) {
		found = []string{"18+"}
	}
	if found != nil && !(linked && findYear(line) == 0 && isAdvert(line, true)) {
		r.AgeRatings = append(r.AgeRatings, found...)
	}
}

// readScore returns the first rating in a text, on a scale up to 10.
func readScore(text string) float64 {
	m := score.FindStringSubmatch(strings.ReplaceAll(text, ":", " "))
	if m == nil {
		return 0
	}
	n, _ := strconv.ParseFloat(m[1]+m[4]+"."+m[2]+m[5], 64)
	if m[3] == "5" {
		return 2 * n
	}
	return n
}

var (
	listSeparator = regexp.MustCompile(`[,;/#،、]| (?:and|&|и|y|dan|-) `)
	remark        = regexp.MustCompile(`\([^)]*\)?`)
)

// splitList reads "Ann Lee, Bo Ek (Tom) and others" and "#Drama #Sci_Fi".
func splitList(text string) (all []string) {
	const maxWords = 5
	for _, item := range listSeparator.Split(remark.ReplaceAllString(text, ""), -1) {
		item = strings.Trim(strings.ReplaceAll(item, "_", " "), punctuation+"…")
		if beginsWithLetter(item) && strings.Count(item, " ") < maxWords && !isOnly(item, listEndings) {
			all = append(all, item)
		}
	}
	return all
}

// withoutAgeMarks keeps the age out of the title in "Harbour 16+".
func withoutAgeMarks(line string) string {
	if !strings.Contains(line, "+") {
		return line
	}
	return lastAgeMark.ReplaceAllString(line, "")
}

var lastAgeMark = regexp.MustCompile(` [(\[]?([0367]|1[0-9]|21)\+[)\]]?$`)
