package skips

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
)

// maxSong is the length of the longest opening or ending song, in seconds. A longer chapter with such a name also has a part of
// the story, as the first and the last chapter of a DVD often do.
const maxSong = 5 * 60

// usualSong and longCredits are generous lengths of a series' song and of a film's credits, in seconds.
const usualSong, longCredits = 100, 15 * 60

var (
	chapterNumber = regexp.MustCompile(`^(chapter )?\d+ ?[-–.:)]? `)
	// songTitle matches the title of the song in `OP - Title` and `ED2 "Title"`.
	songTitle = regexp.MustCompile(`^((?:op|ed) ?\d*)(?: ?[:("“「]| [-–] ).*`)

	introName   = regexp.MustCompile(`^intro( ?\d+| credits| song| theme| titles)?$`)
	openingName = regexp.MustCompile(`^(opening|op|vorspann|générique)( ?\d+| credits| song| theme| titles)?$|` +
		`^(main titles?|title sequence|générique de début|sigla iniziale|заставка|オープニング|片头|片頭)$`)
	creditsName = regexp.MustCompile(`^((end|ending|closing) )?(credits|titles)$|^(ending|outro|ed|abspann)( ?\d+| song| theme)?$|` +
		`^(générique de fin|créditos( finales| finais)?|titoli di coda|sigla finale|aftiteling|титры|エンディング|片尾)$`)
)

// Of returns the skips of a film in order, and never nil. Its named chapters replace the found skips of the same kind, and
// those that they overlap.
func Of(film facts.Facts, found []Skip) []Skip {
	named := fromChapters(film)
	all := append([]Skip{}, named...)
	for _, s := range found {
		if !slices.ContainsFunc(named, func(n Skip) bool { return n.Kind == s.Kind || (n.Start < s.End && s.Start < n.End) }) {
			all = append(all, s)
		}
	}
	slices.SortFunc(all, func(a, b Skip) int { return cmp.Compare(a.Start, b.Start) })
	return all
}

func fromChapters(film facts.Facts) (list []Skip) {
	names := make([]string, len(film.Chapters))
	for i, c := range film.Chapters {
		name := strings.ToLower(strings.Join(strings.Fields(c.Title), " "))
		names[i] = songTitle.ReplaceAllString(chapterNumber.ReplaceAllString(name, ""), "$1")
		names[i] = strings.TrimSpace(names[i])
	}
	// Anime calls the scene before its opening song "Intro".
	hasOpening := slices.ContainsFunc(names, openingName.MatchString)
	for i, name := range names {
		s := Skip{Start: film.Chapters[i].Start, End: film.Duration}
		if i+1 < len(names) {
			s.End = film.Chapters[i+1].Start
		}
		switch {
		case s.End <= s.Start:
			continue
		case name == "générique" && s.Start > film.Duration/2: // French has one word for both
			s.Kind = Credits
		case openingName.MatchString(name), introName.MatchString(name) && !hasOpening:
			s.Kind = Intro
		case (name == "titles" || name == "credits") && s.End < film.Duration/3:
			s.Kind = Intro
		case creditsName.MatchString(name):
			s.Kind = Credits
		default:
			continue
		}
		if s.Kind == Intro && i == len(names)-1 { // no chapter says where it ends
			continue
		}
		if isTooLong(s, film.Duration) || (name == "ending" && s.End-s.Start > maxSong) {
			continue
		}
		if last := len(list) - 1; last >= 0 && list[last].Kind == s.Kind && list[last].End == s.Start {
			list[last].End = s.End
		} else {
			list = append(list, s)
		}
	}
	list = slices.DeleteFunc(list, func(s Skip) bool { return isTooLong(s, film.Duration) }) // merged neighbours
	skipped := 0.0
	for _, s := range list {
		skipped += s.End - s.Start
	}
	if film.Duration > 0 && skipped > film.Duration*2/3 {
		return nil
	}
	return list
}

// isTooLong reports whether a skip must have a part of the story. A song may take half of a short video, and credits a quarter
// of a longer one. Only credits in the second half may be longer than a song. A duration of 0 is unknown.
func isTooLong(s Skip, duration float64) bool {
	if duration == 0 {
		return s.End-s.Start > maxSong
	}
	longest := max(min(duration/2, usualSong), min(duration/4, longCredits), duration/8)
	if s.Kind == Intro || s.Start < duration/2 {
		longest = min(longest, maxSong)
	}
	return s.End-s.Start > longest
}
