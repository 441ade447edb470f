package store

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/letters"
	"github.com/teleplay/teleplay/internal/works/title"
)

// The results of the functions in this file are stored with each file. After a change of one of
// them, keysVersion must be raised.

// SeasonStep and EpisodeStep are the steps by which the number of an episode grows in the column
// episode, so that all episodes of a series sort in one order: 12.5 comes between 12 and 13.
const SeasonStep, EpisodeStep = 100_000_000_000, 10

// EpisodeOf returns the series to which a video belongs, and its place there. Videos with numbers
// in their titles also form a series, for example "Toy Story 2" and "Toy Story 3", and so do the
// shows of different days.
func EpisodeOf(t title.Title) (series string, episode int64, ok bool) {
	if t.IsEpisode() {
		episode = int64(t.Season)*SeasonStep + int64(t.Episode)*EpisodeStep
		if t.Between {
			episode += EpisodeStep / 2
		}
		return letters.Compact(t.Series), episode, true
	}
	if day, err := time.Parse(time.DateOnly, t.Rest[:min(len(t.Rest), len(time.DateOnly))]); err == nil && t.Title != "" {
		return letters.Compact(t.Title), int64(day.Year())*SeasonStep + int64(day.Month())*100*EpisodeStep + int64(day.Day())*EpisodeStep, !isRecording(t)
	}
	if before, n := FirstNumber(WithDigits(t.Rest)); n > 0 {
		return letters.Compact(fmt.Sprint(t.Title, t.Year, before)), int64(n) * EpisodeStep, !shortDate.MatchString(t.Rest)
	}
	before, n := lastNumber(WithDigits(t.Title))
	if series = letters.Compact(before); series == "" && t.Year > 0 {
		return "", 0, false // as in "12 Angry Men (1957)"
	}
	return series, int64(n) * EpisodeStep, n > 0
}

// numerals has the other ways to write the number of a film or of a part.
var numerals = strings.NewReplacer(" i ", " 1 ", " ii ", " 2 ", " iii ", " 3 ", " iv ", " 4 ", " v ", " 5 ",
	" vi ", " 6 ", " vii ", " 7 ", " viii ", " 8 ", " ix ", " 9 ", " x ", " 10 ",
	" part one ", " part 1 ", " part two ", " part 2 ", " part three ", " part 3 ", " part four ", " part 4 ")

// ofTotal matches the number of parts, as in "1 of 2".
var ofTotal = regexp.MustCompile(`(\d) ?(of|von|de|di|sur|van|av|из) ?\d+ `)

// WithDigits returns the folded text with its numbers in digits, and without the number of parts.
func WithDigits(s string) string {
	return ofTotal.ReplaceAllString(numerals.Replace(" "+letters.Fold(s)+" "), "$1 ")
}

// shortDate matches a date that does not say in which century or order it is, as "12.07.24" does.
var shortDate = regexp.MustCompile(`^\d\d[.-]\d\d[.-]\d\d\b`)

// timeOfDay matches the time behind a date, as in "18-30-00" and "at 18.30.00".
var timeOfDay = regexp.MustCompile(`^(\d|(\pL{1,3} ){1,2}\d\d?[.:]\d\d)`)

// isRecording reports whether a video with a date is a recording of a camera or a phone, which nobody
// watches in order. Its name also has the time, or begins as such names do.
func isRecording(t title.Title) bool {
	rest := strings.TrimSpace(t.Rest[len(time.DateOnly):])
	return timeOfDay.MatchString(rest) || title.IsCameraWord(t.Title)
}

// FirstNumber returns the first number in a text and the text before it, as in "Season 1" and "Part
// 2 of 4". It skips numbers from 1900 on, because most of them are years.
func FirstNumber(s string) (before string, n int) {
	for end := 0; ; {
		start := end + strings.IndexAny(s[end:], "0123456789")
		if start < end {
			return "", 0
		}
		n = 0
		for end = start; end < len(s) && '0' <= s[end] && s[end] <= '9'; end++ {
			n = min(n*10+int(s[end]-'0'), 1900)
		}
		if n < 1900 {
			return s[:start], n
		}
	}
}

// lastNumber returns the last number in a text and the text before it, as in "GoPro 4K Ski 2".
func lastNumber(s string) (before string, n int) {
	end := strings.LastIndexAny(s, "0123456789") + 1
	start := end
	for start > 0 && '0' <= s[start-1] && s[start-1] <= '9' {
		start--
	}
	_, n = FirstNumber(s[start:end])
	return s[:start], n
}
