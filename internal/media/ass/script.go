// Package ass rewrites ASS and SSA subtitles in one fixed form, so that a player needs no tolerant parser.
//
// The result is ASS with a resolution, with all fields in their usual order, and with the defaults that
// players apply. It has no comments, fonts or damaged lines. The text of a dialogue stays as it is.
//
// Plain reduces dialogues to what a player without styles can show.
package ass

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
)

const (
	// maxStyles and maxLine (bytes) are above what elaborate scripts have. Further styles and longer lines are skipped.
	maxStyles, maxLine = 2000, 256 << 10
	// maxFields is how many fields of a line are read. A style has 23.
	maxFields = 32
	// maxSize is how many bytes the dialogues of a result may have.
	maxSize = 12 << 20
	// maxSeconds is later than the end of any dialogue.
	maxSeconds = 1000 * 3600

	eventFormat = "Layer,Start,End,Style,Name,MarginL,MarginR,MarginV,Effect,Text"
	// blockFormat has the fields of a dialogue in a Matroska film.
	blockFormat = "ReadOrder,Layer,Style,Name,MarginL,MarginR,MarginV,Effect,Text"
)

// Script is a subtitle file, or the header of a track with some of its dialogues.
type Script struct {
	info      fields
	styles    []string
	dialogues []byte
}

// Parse reads a script. It skips what it does not understand.
func Parse(text string) *Script { return ParseRetimed(text, func(ms int64) int64 { return ms }) }

// ParseRetimed does what Parse does, and changes the start and the end of each dialogue.
func ParseRetimed(text string, retime func(ms int64) int64) *Script {
	s := &Script{info: fields{}}
	styleNames, eventNames, isSSA := namesOf(styleFormat), namesOf(eventFormat), false
	for line := range strings.FieldsFuncSeq(text, isLineEnd) {
		if len(line) > maxLine || len(s.dialogues) > maxSize {
			continue
		}
		kind, rest, _ := strings.Cut(line, ":")
		switch kind = strings.ToLower(strings.Trim(kind, " \t\ufeff")); kind {
		case "playresx", "playresy", "wrapstyle", "scaledborderandshadow":
			s.info[kind] = strings.ToLower(strings.TrimSpace(rest))
		case "[v4 styles]":
			styleNames, isSSA = namesOf(ssaStyleFormat), true
		case "format":
			if strings.Contains(strings.ToLower(rest), "start") {
				eventNames = namesOf(rest)
			} else {
				styleNames = namesOf(rest)
			}
		case "style":
			if len(s.styles) < maxStyles && strings.Count(rest, ",") >= 2 {
				s.styles = append(s.styles, styleLine(fieldsOf(styleNames, rest), isSSA))
			}
		case "dialogue":
			if strings.Count(rest, ",") >= len(eventNames)-1 {
				f := fieldsOf(eventNames, rest)
				if start, end := secondsOf(f["start"]), secondsOf(f["end"]); start < end && end < maxSeconds {
					s.add(float64(retime(int64(math.Round(start*1000))))/1000, float64(retime(int64(math.Round(end*1000))))/1000, f)
				}
			}
		}
	}
	return s
}

func isLineEnd(r rune) bool { return r == '\n' || r == '\r' || r == 0 || r == 0x1a }

// AddBlock adds a dialogue as Matroska stores it. It is shown between two seconds.
func (s *Script) AddBlock(start, end float64, block string) {
	if len(block) <= maxLine {
		s.add(start, end, fieldsOf(namesOf(blockFormat), strings.Join(strings.FieldsFunc(block, isLineEnd), `\N`)))
	}
}

func (s *Script) add(start, end float64, f fields) {
	from, to := math.Round(max(start, 0)*100), math.Round(end*100)
	if from < to && to < 100*maxSeconds && f["text"] != "" {
		s.dialogues = fmt.Appendf(s.dialogues, "Dialogue: %d,%s,%s,%s,,%g,%g,%g,%s,%s\n", int(f.number("layer", 0)), timeOf(int(from)), timeOf(int(to)),
			styleName(f["style"]), f.number("marginl", 0), f.number("marginr", 0), f.number("marginv", 0), f["effect"], f["text"])
	}
}

// HasDialogues reports whether the script shows anything.
func (s *Script) HasDialogues() bool { return len(s.dialogues) > 0 }

// Bytes returns the script, or nil if it has no styles or is too large. A player then needs its text as WebVTT.
func (s *Script) Bytes() []byte {
	if len(s.styles) == 0 || len(s.dialogues) > maxSize {
		return nil
	}
	width, height := s.resolution()
	scaled := "no"
	if s.info["scaledborderandshadow"] == "yes" || s.info.number("scaledborderandshadow", 0) > 0 {
		scaled = "yes"
	}
	out := fmt.Appendf(nil, "[Script Info]\nScriptType: v4.00+\nPlayResX: %d\nPlayResY: %d\nWrapStyle: %d\nScaledBorderAndShadow: %s\n",
		width, height, int(s.info.number("wrapstyle", 0))&3, scaled)
	return fmt.Appendf(out, "\n[V4+ Styles]\nFormat: %s\n%s\n[Events]\nFormat: %s\n%s", styleFormat, strings.Join(s.styles, ""), eventFormat, s.dialogues)
}

// resolution returns the size of the area to which positions refer. By default it has 288 lines and the shape 4:3.
func (s *Script) resolution() (width, height int) {
	side := func(name string) int { return int(min(max(s.info.number(name, 0), 0), maxNumber/2)) }
	height = cmp.Or(side("playresy"), side("playresx")*3/4, 288)
	return cmp.Or(side("playresx"), min(height*4/3, maxNumber/2)), height
}

var timePattern = regexp.MustCompile(`^(-?)(\d+):(\d+):(\d+)(?:[.:](\d+))?$`)

// secondsOf reads a time such as 1:02:03.45. A negative one counts as 0, and a damaged one is NaN.
func secondsOf(time string) (seconds float64) {
	m := timePattern.FindStringSubmatch(time)
	if m == nil {
		return math.NaN()
	}
	if m[1] == "-" {
		return 0
	}
	for _, part := range []string{m[2], m[3], m[4] + "." + m[5]} {
		n, _ := strconv.ParseFloat(part, 64)
		seconds = seconds*60 + n
	}
	return seconds
}

func timeOf(hundredths int) string {
	return fmt.Sprintf("%d:%02d:%02d.%02d", hundredths/360_000, hundredths/6000%60, hundredths/100%60, hundredths%100)
}
