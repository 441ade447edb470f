package title

import (
	"slices"
	"strings"
	"unicode"
)

// countingWords has the words beside which a number is that of a season or an episode.
var countingWords = func() map[string]bool {
	words := map[string]bool{"series": true}
	for _, w := range slices.Concat(seasons, episodes) {
		words[w] = true
	}
	return words
}()

// MayHaveSeasonOrEpisode is a quick test that spares the callers of SeasonOfFolder and Read their work. If it
// returns false, the name has no season, and its Form is at most PlainNumber.
func MayHaveSeasonOrEpisode(name string) bool {
	name = strings.ToLower(name) + " "
	start, before, afterNumber := -1, ' ', false // start is that of the current run of letters
	for i, r := range name {
		switch {
		case r > unicode.MaxLatin1 && strings.ContainsRune("第話话集回회화", r):
			return true
		case unicode.IsLetter(r) || unicode.IsMark(r) && start >= 0:
			if start < 0 {
				start = i
			}
			continue
		case start >= 0:
			word := name[start:i]
			if countingWords[word] || word == "of" && afterNumber ||
				unicode.IsDigit(r) && (word == "t" || word == "e" || word == "x" && unicode.IsDigit(before) || strings.HasSuffix(word, "s")) {
				return true
			}
			start, afterNumber = -1, false
		}
		before, afterNumber = r, afterNumber || unicode.IsDigit(r)
	}
	return false
}
