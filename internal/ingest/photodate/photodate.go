// Package photodate reads when a photo was taken from a sidecar, and knows which files get their dates from each other.
// A sidecar is an XMP file, or a JSON file of Google Takeout.
package photodate

import (
	"encoding/json"
	"regexp"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/media/charset"
)

// MaxSize is the size in bytes of the largest sidecar that is read.
const MaxSize = 1 << 20

// Found has the date of a file. The zero value means that it has none.
type Found struct {
	Taken time.Time
	Photo string // the whole name of the photo, if a sidecar has it. Takeout shortens the names of sidecars
}

// xmpTimes matches the times of XMP as attributes and as elements, the most reliable one first.
var xmpTimes = []*regexp.Regexp{xmpField("DateTimeOriginal"), xmpField("DateCreated")}

func xmpField(name string) *regexp.Regexp {
	return regexp.MustCompile(`:` + name + `\s*(?:=\s*["']|>)\s*(\d[^"'<]*)`)
}

// ReadSidecar reads a sidecar in any encoding that charset.Decode reads.
func ReadSidecar(data []byte) Found {
	text := strings.Trim(charset.Decode(data, charset.Hints{MaxBytes: 3 * MaxSize}), "\x00")
	var takeout struct {
		Title          string
		PhotoTakenTime struct{ Timestamp json.Number }
	}
	if json.Unmarshal([]byte(text), &takeout) == nil {
		seconds, _ := takeout.PhotoTakenTime.Timestamp.Int64()
		if taken := time.Unix(seconds, 0).UTC(); isPlausible(taken) {
			return Found{taken, takeout.Title}
		}
		return Found{}
	}
	for _, field := range xmpTimes {
		if m := field.FindStringSubmatch(text); m != nil && !ParseTime(m[1]).IsZero() {
			return Found{Taken: ParseTime(m[1])}
		}
	}
	return Found{}
}

var (
	zoneSuffix     = regexp.MustCompile(`(:\d\d)[-+]\d\d:\d\d$`)
	timeSeparators = strings.NewReplacer("-", ":", "/", ":", ".", ":", "T", " ")
)

// ParseTime reads a time of EXIF or XMP, which may lack all but its year. It ignores the time zone.
// For other texts it returns the zero time.
func ParseTime(text string) time.Time {
	text = timeSeparators.Replace(zoneSuffix.ReplaceAllString(strings.TrimSpace(text), "$1"))
	if len(text) == len("2006") || len(text) == len("2006:01") {
		text += ":01:01"
	}
	for _, layout := range []string{"2006:01:02 15:04:05", "2006:01:02 15:04", "2006:01:02"} {
		if t, err := time.Parse(layout, text[:min(len(text), len(layout))]); err == nil && isPlausible(t) {
			return t
		}
	}
	return time.Time{}
}

// isPlausible is false for the times of a camera whose clock was never set: zeros, or the start of 1970.
func isPlausible(t time.Time) bool { return t.Year() > 1800 && t.Year() < 2200 && t.Unix() != 0 }
