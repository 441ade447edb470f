package works

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// label is what the name of a video or a folder says by itself.
type label struct {
	title.Readings
	text    string // the name without extension, ids and edition
	key     string // of Film.Title
	ids     teleplay.ProviderIDs
	edition string // from "{edition-Final Cut}"
	part    int    // from "CD1" and the like
}

var (
	idInName      = regexp.MustCompile(`(?i)[\[{(]\s*(tmdb|tvdb|tvmaze|imdb)(?:id)?[-=: ]\s*((?:tt)?\d{1,9})\s*[\]})]|[\[{(]?\b(tt\d{7,9})\b[\]})]?`)
	editionInName = regexp.MustCompile(`(?i)\{edition-([^}]*)\}`)
	partInName    = regexp.MustCompile(`(?i)(?:^|[ ._(\[-]+)` +
		`(?:(cd|dvd|dis[ck]|part|pt|teil)([ ._-]?)(0?\d{1,2}|[a-d])(?: ?of ?\d{1,2})?|([1-4]) ?(?:of|von) ?[2-4])` +
		`(?:$|[)\]]|([ ._-]))`)
)

func readLabel(stem string) (l label) {
	stem = norm.NFC.String(title.InUsualSpelling(title.WithoutLanguages(stem)))
	l.text = strings.TrimSpace(idInName.ReplaceAllStringFunc(stem, func(tag string) string {
		m := idInName.FindStringSubmatch(strings.ToLower(tag))
		n, _ := strconv.Atoi(m[2])
		switch m[1] {
		case "tmdb":
			l.ids.TMDB = n
		case "tvdb":
			l.ids.TVDB = n
		case "tvmaze":
			l.ids.TVmaze = n
		default:
			l.ids.IMDb = "tt" + strings.TrimPrefix(m[2]+m[3], "tt")
		}
		return ""
	}))
	if m := editionInName.FindStringSubmatch(l.text); m != nil {
		l.edition, l.text = strings.TrimSpace(m[1]), strings.TrimSpace(strings.Replace(l.text, m[0], "", 1))
	}
	l.Readings = read(l.text)
	if r, ok := readCountedEpisode(l.text); ok && l.Form < title.EpisodeWord {
		l.Form, l.Episode = r.Form, r.Episode
	} else if rest, part, sure := cutPart(l.text); sure {
		l.takePart(rest, part)
	}
	l.key = Key(l.Film.Title)
	return l
}

var (
	yearFirst    = regexp.MustCompile(`^[(\[]((?:19|20)\d\d)[)\]][ ._-]*(.+)`)
	articleLast  = regexp.MustCompile(`^(.+), (The|An?|Der|Das|Les?)$`)
	editionAtEnd = regexp.MustCompile(`(?i)^(.+?)[ :-]+\(?(?:` +
		`((?:the )?(?:director['’]?s|final|extended|theatrical|special|ultimate|collector['’]?s|unrated) (?:cut|edition|version)|` +
		`extended|unrated|uncut|remastered)|t\d\d)\)?$`) // MakeMKV counts the titles of a disc as t00, t01
	countedEpisode = regexp.MustCompile(`(?i)[ ._-](\d{1,2})of(\d{1,2})(?:[ ._-]+(\pL*)|$)`)
)

// read does what title.Read does, and leaves only the title in Film.Title, in its usual form.
func read(text string) title.Readings {
	r := title.Read(text)
	f := &r.Film
	if m := yearFirst.FindStringSubmatch(text); m != nil && f.Year == 0 && r.Date == "" { // as in "(1995) Heat"
		*f, r.YearInBrackets = title.Read(m[2]).Film, true
		f.Year, _ = strconv.Atoi(m[1])
	}
	if open := strings.LastIndex(f.Title, " ("); open > 0 && f.Year > 0 && !strings.Contains(f.Title[open:], ")") { // as in "Fargo (Coen, 1996)"
		f.Title = f.Title[:open]
	}
	if m := editionAtEnd.FindStringSubmatch(f.Title); m != nil && !slices.Contains([]string{"the", "title"}, strings.ToLower(m[1])) {
		f.Title, f.Rest = m[1], strings.TrimSpace(m[2]+" "+f.Rest)
	}
	if before, ok := strings.CutSuffix(f.Title, " The"); ok && strings.HasSuffix(f.Rest, " Cut") { // as in "Alien The Final Cut"
		f.Title = before
	}
	f.Title, r.Episode.Series = withArticleFirst(f.Title), withArticleFirst(r.Episode.Series)
	return r
}

func withArticleFirst(title string) string {
	if !strings.Contains(title, ", ") {
		return title
	}
	return articleLast.ReplaceAllString(title, "$2 $1")
}

// readCountedEpisode reads names such as "Life.2of4.Reptiles". Without a title behind it, a small count is that of
// the parts of a film.
func readCountedEpisode(text string) (r title.Readings, ok bool) {
	m := countedEpisode.FindStringSubmatchIndex(text)
	if m == nil {
		return r, false
	}
	number, _ := strconv.Atoi(text[m[2]:m[3]])
	count, _ := strconv.Atoi(text[m[4]:m[5]])
	if next := text[max(m[6], 0):max(m[7], 0)]; count <= maxParts && (len(next) < 2 || title.DescribesFile(next)) {
		return r, false
	}
	r = read(fmt.Sprintf("%sE%02d%s", text[:m[2]], number, text[m[5]:]))
	return r, r.Form != title.NoNumber
}

// maxParts is how many parts a film can have whose names do not say "part" or "CD".
const maxParts = 4

// takePart makes the label that of a part of the film with the name rest.
func (l *label) takePart(rest string, part int) {
	r := read(rest)
	l.part, l.Film, l.key = part, r.Film, Key(r.Film.Title)
	if r.Form == title.NoNumber { // the number in "(1 of 2)" is not that of an episode
		l.Form, l.Episode = r.Form, r.Episode
	}
}

// cutPart removes the last number of a part from a name. sure is false if the words can also belong to the
// title, as in "The Godfather Part 2".
func cutPart(name string) (rest string, part int, sure bool) {
	var m []int
	for from := 0; ; from = m[1] - 1 { // two matches can share a separator
		next := partInName.FindStringSubmatchIndex(name[from:])
		if next == nil {
			break
		}
		for i := range next {
			if next[i] >= 0 {
				next[i] += from
			}
		}
		m = next
	}
	if m == nil {
		return name, 0, false
	}
	group := func(i int) string { return strings.ToLower(name[max(m[2*i], 0):max(m[2*i+1], 0)]) }
	word, gap, number := group(1), group(2), group(3)+group(4)
	part, err := strconv.Atoi(number)
	if err != nil {
		part = int(number[0]-'a') + 1
	}
	before, after := name[:m[0]], group(5)+name[m[1]:]
	isLetter := err != nil
	isDiscSize := word == "dvd" && (part == 5 || part == 9)                   // DVD5 and DVD9
	isOtherLetter := isLetter && (after != "" || (gap == "" && word != "cd")) // a part's letter is last, and only "cd" may touch it
	if part == 0 || isDiscSize || isOtherLetter {
		return name, 0, false
	}
	if word == "part" || word == "teil" || word == "pt" {
		inTitle := title.Read(before).Film.Year == 0 && before != "" && (gap != "" || title.Read("x"+after).Film.Year > 0)
		return before + after, part, !inTitle
	}
	return before + after, part, true
}

func (l label) hasID() bool { return l.ids != teleplay.ProviderIDs{} }

// namesWork reports whether the name has more than a title, as "Heat (1995)" has.
func (l label) namesWork() bool {
	return l.key != "" && (l.YearInBrackets || l.hasID() || l.Release || (l.Film.Year > 0 && l.Resolution > 0))
}

func (l label) filmName() Name {
	return Name{Kind: teleplay.WorkFilm, Key: l.key, Title: l.Film.Title, Year: l.Film.Year, IDs: l.ids, Release: l.Release || l.hasID()}
}

var (
	completeSeries = regexp.MustCompile(`(?i)(^|[ -]+)((the )?complete( series| collection)?|(complete )?seasons \d+ ?(-|to) ?\d+)$`)
	yearsOfSeries  = regexp.MustCompile(`^(.+) \(((?:19|20)\d\d) ?[-–] ?\d{2,4}\)$`)
)

// seriesName returns the name of the series in t, with the ids of the label. Its Key is "" if t names none.
func (l label) seriesName(t title.Title) Name {
	text := completeSeries.ReplaceAllString(t.Series, "")
	if l.YearIsLast && t == l.Episode {
		t.Year = 0
	}
	return Name{Kind: teleplay.WorkSeries, Key: Key(text), Title: text, Year: t.Year, IDs: l.ids, Release: l.Release || l.hasID()}
}

// showName returns the name of the series whose folder has this label.
func (l label) showName() Name {
	if m := yearsOfSeries.FindStringSubmatch(l.Film.Title); m != nil {
		l.Film.Title = m[1]
		l.Film.Year, _ = strconv.Atoi(m[2])
	}
	return l.seriesName(title.Title{Series: cmp.Or(l.Film.Title, l.text), Year: l.Film.Year})
}

var genericWord = regexp.MustCompile(`^(movie|film|video|main|feature|title\d*|t\d\d|[a-e]\d|director'?s|final|special|cut|version)$`)

// isGeneric reports whether the name of a video says nothing about its title, as "movie", "1080p" and
// "title_t00" do.
func (l label) isGeneric() bool {
	words := strings.FieldsFunc(strings.ToLower(l.Film.Title), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsNumber(r) && r != '\'' })
	isSpecific := func(w string) bool { return !genericWord.MatchString(w) && !title.DescribesFile(w) }
	return l.Film.Year == 0 && l.Date == "" && !slices.ContainsFunc(words, isSpecific)
}

// timeInName matches a day with its time, which recorders of screens and games put behind any word.
var timeInName = regexp.MustCompile(`20\d\d[._-]?[01]\d[._-]?[0-3]\d[ _T-]+[0-2]\d[._-]?[0-5]\d[._-]?[0-5]\d`)

// fold returns the form in which the names of a video and its companion are compared.
func fold(name string) string { return strings.ToLower(norm.NFC.String(name)) }

// splitExtension returns a file name without its extension, and the extension in lower case.
func splitExtension(name string) (stem, extension string) {
	stem = title.WithoutExtension(name)
	return stem, strings.ToLower(name[len(stem):])
}
