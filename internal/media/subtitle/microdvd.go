package subtitle

import (
	"math"
	"regexp"
	"strconv"
	"strings"
)

const (
	// usualFrameRate is that of a MicroDVD file that names none, if that of its film is unknown.
	usualFrameRate = 23.976
	// openCueLength is how many milliseconds a cue without an end is shown at most.
	openCueLength = 4000
)

var (
	numberedCue  = regexp.MustCompile(`^[{\[](\d{1,8})[}\]][{\[](\d{0,8})[}\]]`)
	microDVDCode = regexp.MustCompile(`\{[A-Za-z]:[^{}]*\}`)
)

// parseLines reads the formats with one cue in each line: MicroDVD, which counts frames, as in {25}{75}Hi|there, and
// MPL2, which counts tenths of a second, as in [10][30]Hi|there.
func parseLines(file string, frameRate float64) (cues []cue) {
	seen, open := 0, false
	for line := range strings.Lines(file) {
		line = strings.TrimSpace(line)
		if line == "" || (line[0] != '{' && line[0] != '[') || len(line) > maxCueSize {
			continue
		}
		m := numberedCue.FindStringSubmatchIndex(line)
		if m == nil {
			continue
		}
		if seen++; seen > maxCues {
			break
		}
		first, last, text := line[m[2]:m[3]], line[m[4]:m[5]], line[m[1]:]
		perSecond := frameRate
		if line[0] == '[' {
			perSecond = 10
		} else if seen == 1 && len(first) == 1 && len(last) <= 1 {
			if rate, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64); err == nil && rate >= 1 && rate <= 240 {
				frameRate = rate
				continue
			}
		}
		milliseconds := func(count string) int64 {
			n, _ := strconv.ParseFloat(count, 64)
			return int64(math.Round(1000 * n / perSecond))
		}
		c := cue{milliseconds(first), milliseconds(last), numberedCueText(text)}
		if open {
			cues[len(cues)-1].end = min(cues[len(cues)-1].end, c.start)
		}
		if open = last == ""; open {
			c.end = c.start + openCueLength
		}
		cues = append(cues, c)
	}
	return cues
}

// numberedCueText returns a text without its styles. A slash begins a line in italics.
func numberedCueText(text string) string {
	if strings.Contains(text, "{") {
		text = microDVDCode.ReplaceAllString(text, "")
	}
	return strings.ReplaceAll(strings.ReplaceAll(strings.TrimPrefix(text, "/"), "|/", "|"), "|", "\n")
}
