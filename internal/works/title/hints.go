package title

import (
	"strings"
	"unicode"
)

// MayHaveSeasonOrEpisode is a quick test that spares the callers of SeasonOfFolder and Read their work. If it
// returns false, the name has no season, and its Form is at most PlainNumber.
func MayHaveSeasonOrEpisode(name string) bool {
	name = strings.ToLower(name) + " "
	start, before, afterNumber := -1, ' ', false // start is that of the current run of letters
	for i, r := range name {
		switch {
		case isUnspaced(r) && (r == '第' || (unicode.IsDigit(before) && start < 0) || MeaningOf(string(r)).counts()):
			return true
		case unicode.IsLetter(r) || (unicode.IsMark(r) && start >= 0):
			if start < 0 {
				start = i
			}
			continue
		case start >= 0:
			word := name[start:i]
			isSignBeforeNumber := unicode.IsDigit(r) && (word == "t" || word == "e" || (word == "x" && unicode.IsDigit(before)) || strings.HasSuffix(word, "s"))
			if m := MeaningOf(word); m.counts() || (m.of && afterNumber) || countingSuffix(word) >= 0 || isSignBeforeNumber {
				return true
			}
			start, afterNumber = -1, false
		}
		before, afterNumber = r, afterNumber || unicode.IsDigit(r)
	}
	return false
}
