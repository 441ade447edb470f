package tags

import (
	"regexp"
	"strings"
)

// numberedGenre matches "101", "(101)" and "(101)Speech".
var numberedGenre = regexp.MustCompile(`^(?:\((\d+)\)(.*)|(\d+))$`)

// genreNames has those genres of ID3v1 that books have. Programs write 0 and 255 for none.
var genreNames = map[string]string{
	"0": "", "255": "", "12": "Other", "28": "Vocal", "57": "Comedy", "100": "Humour", "101": "Speech",
	"183": "Audiobook", "184": "Audio Theatre", "186": "Podcast",
}

// genreName replaces the number of a genre by a name. The genre only tells books from music, so all kinds of music get one name.
func genreName(value string) string {
	m := numberedGenre.FindStringSubmatch(value)
	if m == nil {
		return value
	}
	if own := strings.TrimSpace(m[2]); own != "" {
		return own
	}
	if name, found := genreNames[m[1]+m[3]]; found {
		return name
	}
	return "Music"
}
