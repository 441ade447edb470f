package reading

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"unicode"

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
	score = regexp.MustCompile(`(?:^|[\s(])(?:(10|\d)(?:[.,](\d+))? ?(?:/|из|من|de|out of) ?(10|5)\b|(\d)[.,](\d+)(?:$|[\s(),]))`)

	// unknownLabel matches the beginning of a line such as "Budget: 1 million".
	unknownLabel = regexp.MustCompile(`^\pL[\pL\pM]*( [\pL\pM]+)? ?:`)
)

// detailsReader collects the details in the lines of one text.
type detailsReader struct {
	works.PostDetails
	open   field // the next line without a label belongs to it
	inList bool  // its label has stood alone
	skips  bool  // the lines up to the next empty one are about other works
}

func readDetails(text string) works.PostDetails {
	var r detailsReader
	for line := range strings.Lines(spacedLabel.ReplaceAllString(plain(strings.ToValidUTF8(text, "")), "$1$2: ")) {
		line = strings.Join(strings.Fields(line), " ")
		r.skips = r.skips && line != ""
		if !r.skips {
			r.readLine(line)
		}
	}
	return r.PostDetails
}

func (r *detailsReader) readLine(line string) {
	if r.endsField(line) {
		r.open, r.inList = noField, false
	}
	for phrase := range strings.FieldsFuncSeq(line, isDecoration) {
		phrase = strings.TrimSpace(strings.TrimLeft(phrase, punctuation+"»"))
		if l, value := cutLabel(phrase); l == otherWorkLabel && strings.Contains(phrase, ":") {
			r.skips = value == ""
			return
		}
		f, value := cutField(phrase)
		if f != noField {
			r.open, r.inList = f, value == "" && strings.Contains(phrase, ":")
		}
		if hasWord(value) {
			r.readValue(value)
		}
	}
	r.AgeRatings = append(r.AgeRatings, ageMarks(line)...)
}

// endsField reports whether a line does not continue the open field.
func (r *detailsReader) endsField(line string) bool {
	isOther := (strings.ContainsAny(line, "@./") && link.MatchString(line)) || unknownLabel.MatchString(line)
	if r.open == plotField {
		return r.Plot != "" && (isOther || !beginsWithLetter(line))
	}
	return !r.inList || isOther || line == ""
}

func (r *detailsReader) readValue(value string) {
	if strings.ContainsAny(value, "@./") {
		value = strings.TrimSpace(link.ReplaceAllString(value, ""))
	}
	switch f := r.open; {
	case strings.EqualFold(value, "n/a"):
		r.open = noField
	case f == plotField && r.Plot == "" && !isSentence(value): // as in "Story: Ann Lee"
	case f == plotField:
		r.Plot = strings.TrimSpace(r.Plot + " " + value)
	case rating.MatchString(value) && f != otherField, (f == ratingField || f == ageField) && score.MatchString(value):
		r.AudienceRating = cmp.Or(r.AudienceRating, readScore(value))
	case f == ageField, f == ratingField && ageAsRating.MatchString(value):
		r.AgeRatings, r.open = append(r.AgeRatings, value), noField
	case f == ratingField && len(value) == 1:
		r.AudienceRating = cmp.Or(r.AudienceRating, readScore(value+".0"))
	case f == genreField:
		r.Genres = append(r.Genres, splitList(value)...)
	case f == actorField, f == directorField:
		for _, name := range splitList(value) {
			r.People = append(r.People, works.Person{Name: name, Job: map[field]string{actorField: works.Actor, directorField: works.Director}[f]})
		}
	}
}

func isSentence(text string) bool {
	return strings.ContainsFunc(text, unicode.IsLetter) && (lowerWords(text) > 0 || !isLatin(text) || strings.Count(text, " ") > 3)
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
