// Package subtitle converts subtitle files to WebVTT: SubRip, WebVTT, MicroDVD, MPL2, SubViewer, and the text of
// ASS and SSA, in any usual encoding. It has its own parsers, because it must skip a damaged cue
// and keep the others. It also aligns their times with the tracks inside a film, and mends lines that run from the right.
package subtitle

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/teleplay/teleplay/internal/media/ass"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// MaxSize is the size in bytes of the largest subtitle file that is read whole.
const MaxSize = 8 << 20

// These limits bound the time and memory that a conversion needs. Real subtitles stay far below them.
const (
	maxText      = 2 * MaxSize // bytes of a file in UTF-8 that are read
	maxCues      = 1 << 17     // cues that are read, including damaged ones
	maxCueSize   = 8 << 10     // a cue with more bytes is skipped
	maxTimesSize = 80          // a longer line is not repaired as the times of a cue
	maxFields    = 16          // fields of a line in an ASS file; the format has 10
	maxTags      = 100         // tags that one cue of the result has
)

var sizeLimits = map[string]int64{".srt": MaxSize, ".vtt": MaxSize, ".sub": MaxSize, ".ass": 8 * MaxSize, ".ssa": 8 * MaxSize}
var scriptLine = regexp.MustCompile(`^(?i)\s*(\[v4|(dialogue|style|format|playres[xy]|wrapstyle|scaledborderandshadow):)`)
var typeset = regexp.MustCompile(`\\(pos\(|move\(|i?clip\(|p[1-9])`)
var animated = regexp.MustCompile(`\\(t\(|move\(|i?clip\(|p[1-9])`)

// SizeLimit returns how many bytes a file with this name can have; 0 = it is no text. Above MaxSize, it needs Shorten.
func SizeLimit(name string) int64 { return sizeLimits[strings.ToLower(path.Ext(name))] }

// IsText reports whether Convert reads files with this name. The other subtitle formats consist of pictures, and so
// does a .sub file that has an .idx file beside it.
func IsText(name string) bool { return SizeLimit(name) > 0 }

// cue is a text that is shown for some time. It may have HTML tags and ASS codes.
type cue struct {
	start, end int64 // in milliseconds
	text       string
}

// Options say how Convert writes a file. The zero value gives WebVTT with the file's own times.
type Options struct {
	Styled    bool          // true = a file with styles and dialogues stays ASS, unless it has a Start
	Start     time.Duration // the film time at which the player's clock is 0
	FrameRate float64       // of the film, for MicroDVD that names none; 0 = usualFrameRate
	Timing    Timing
}

// Convert converts a text from Decode. The result has no cues if the text has none. WebVTT has at most MaxSize bytes;
// later cues are left out.
func Convert(text string, o Options) []byte {
	if o.Styled && o.Start == 0 {
		script := ass.ParseRetimed(text, o.Timing.apply)
		if body := script.Bytes(); body != nil && script.HasDialogues() {
			return new(Direction).Mend(body)
		}
	}
	cues := parse(text, o.FrameRate)
	for i, c := range cues {
		cues[i].start, cues[i].end = o.Timing.apply(c.start), o.Timing.apply(c.end)
	}
	return new(Direction).Mend(writeVTT(cues, o.Start))
}

// StartsOf returns the Starts of a text from Decode. frameRate is that of Options.
func StartsOf(text string, frameRate float64) Starts {
	return NewStarts(slicesx.Map(parse(text, frameRate), func(c cue) int64 { return c.start }))
}

func parse(text string, frameRate float64) []cue {
	text = normalize(text)
	if dialogues := parseASS(text); len(dialogues) > 0 {
		return plainCues(dialogues)
	}
	cues := parseSRT(text)
	if len(cues) == 0 {
		return parseLines(text, cmp.Or(frameRate, usualFrameRate))
	} else if strings.HasPrefix(text, "WEBVTT") && strings.Contains(text, "><c>") {
		return withoutRolling(cues)
	}
	return cues
}

// withoutRolling shows each line of automatic captions once. They repeat a finished line in a cue of 10 ms, and then above the next line.
func withoutRolling(cues []cue) []cue {
	for i, c := range cues {
		if c.end-c.start > 10 {
			continue
		}
		cues[i].text = ""
		if i+1 < len(cues) {
			cues[i+1].text = strings.TrimPrefix(cues[i+1].text, c.text+"\n")
		}
	}
	return slices.DeleteFunc(cues, func(c cue) bool { return c.text == "" })
}

func writeVTT(cues []cue, start time.Duration) []byte {
	slices.SortStableFunc(cues, func(a, b cue) int { return cmp.Compare(a.start, b.start) })
	out := bytes.NewBufferString("WEBVTT\n")
	var m markup
	previous := 0 // where the last cue begins in out
	for _, c := range slices.Compact(cues) {
		c.start, c.end = max(c.start-start.Milliseconds(), 0), c.end-start.Milliseconds()
		if c.end <= c.start || !m.convert(c.text) {
			continue
		}
		position := ""
		if atTop.MatchString(c.text) {
			position = " line:0"
		}
		before := out.Len()
		fmt.Fprintf(out, "\n%s --> %s%s\n", formatTime(c.start), formatTime(c.end), position)
		m.writeLines(out)
		if bytes.Equal(out.Bytes()[previous:before], out.Bytes()[before:]) { // files made from ASS repeat a line for each layer
			out.Truncate(before)
			continue
		}
		previous = before
		if out.Len() > MaxSize {
			return out.Bytes()[:before]
		}
	}
	return out.Bytes()
}

var lineEnds = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n", "\x00", "", "\x1a", "", "\ufeff", "")

// normalize returns a text with one kind of line end, and without zeros, byte order marks and the end mark of DOS.
func normalize(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	_, _ = lineEnds.WriteString(&b, text)
	return b.String()
}

var timePattern = regexp.MustCompile(`^\s*-?(?:(\d{1,4}): ?)?(\d{1,4}): ?(\d{1,4})(?:[.,:] ?(\d+))?(?:[\s-]|$)`)

// parseTime reads a time such as "01:02:03,450", "1:02:03.45" or "02:03.450". A negative time counts as 0.
func parseTime(s string) (ms int64, ok bool) {
	m := timePattern.FindStringSubmatchIndex(s)
	if m == nil {
		return 0, false
	}
	if strings.HasPrefix(strings.TrimSpace(s), "-") {
		return 0, true
	}
	for i, unit := range []int64{3_600_000, 60_000, 1000, 1} {
		from, to := m[2*i+2], m[2*i+3]
		if from >= 0 {
			if unit == 1 && s[from:to] != "1000" { // some programs round 999.9 ms up without a carry
				to = min(to, from+3)
				unit = []int64{100, 10, 1}[to-from-1]
			}
			n, _ := strconv.ParseInt(s[from:to], 10, 64)
			ms += n * unit
		}
	}
	return ms, true
}

func formatTime(ms int64) string {
	return fmt.Sprintf("%02d:%02d:%02d.%03d", ms/3_600_000, ms/60_000%60, ms/1000%60, ms%1000)
}

// parseSRT reads SubRip, SubViewer and WebVTT. An empty line ends a cue only in WebVTT, where comments may follow.
// SubRip files often have empty lines inside a cue, or none between two cues.
func parseSRT(file string) (cues []cue) {
	vtt := strings.HasPrefix(file, "WEBVTT")
	var current cue
	var text []byte // the lines of current, each after a line end
	open, previous, seen := false, "", 0
	spaced := false // true = the first line of current is a space, as in automatic captions; it may also have ended an empty cue
	finish := func() {
		if open && len(text) > 0 {
			cues = append(cues, cue{current.start, current.end, withLineEnds(string(text[1:]))})
		}
		open, spaced, text = false, false, text[:0]
	}
	for whole := range strings.Lines(file) {
		line := strings.TrimSpace(whole)
		var start, end int64
		var hasStart, hasEnd bool
		if from, to, hasTimes := cutTimes(line); hasTimes && len(line) <= maxCueSize {
			start, hasStart = parseTime(from)
			end, hasEnd = parseTime(to)
		}
		switch {
		case hasStart && hasEnd, (hasStart || hasEnd) && strings.Count(line, ":") > 1: // "12:30 -> home" is text
			if len(text) > 0 && previous != "" && (spaced || strings.Trim(previous, "0123456789") == "") {
				text = text[:bytes.LastIndexByte(text, '\n')] // the number or the name of the next cue
			}
			finish()
			if seen++; seen > maxCues {
				return cues
			}
			current, open = cue{start: start, end: end}, hasStart && hasEnd
		case len(text)+len(line) > maxCueSize:
			open, text = false, text[:0]
		case line != "":
			text = append(append(text, '\n'), line...)
		case vtt && len(text) == 0 && whole != "\n":
			spaced = true
		case vtt:
			finish()
		}
		previous = line
	}
	finish()
	return cues
}

// typedTimes undoes what word processors, translators and web pages do to the times of a cue.
var typedTimes = strings.NewReplacer(
	"–>", "->", "—>", "->", "→", "->", "- >", "->", "-&gt;", "->",
	"：", ":", "，", ",", "\u00a0", " ",
	"\u200e", "", "\u200f", "", "\u202a", "", "\u202b", "",
)

// cutTimes splits a line that may have the times of a cue. SubViewer writes 00:00:01.00,00:00:03.00, and YouTube
// 0:00:01.000,0:00:03.000.
func cutTimes(line string) (from, to string, ok bool) {
	if strings.Count(line, ":")+strings.Count(line, "：") < 2 { // each time has a colon
		return "", "", false
	}
	if len(line) == 23 && line[11] == ',' && ((line[2] == ':' && line[8] == '.') || (line[1] == ':' && line[7] == '.')) {
		return line[:11], line[12:], true
	}
	if before, _, ok := strings.Cut(line, " --> "); len(line) <= maxTimesSize && (!ok || len(before) > len("00:00:00,000")) && strings.Contains(line, "0") {
		line = typedTimes.Replace(line)
		if counter, rest, _ := strings.Cut(line, " "); isNumber(counter) { // the number of the cue is in the same line
			line = rest
		}
	}
	return strings.Cut(line, "->")
}

// withLineEnds replaces the codes that ASS and SubViewer have for a line end. Converters leave them in SubRip files.
func withLineEnds(text string) string {
	return strings.ReplaceAll(strings.ReplaceAll(text, `\N`, "\n"), "[br]", "\n")
}

// Shorten reads an ASS file line by line, and returns at most MaxSize bytes of it. Each part has its own room, so that signs displace no speech.
func Shorten(file io.Reader) ([]byte, error) {
	r := bufio.NewReaderSize(transform.NewReader(file, unicode.BOMOverride(transform.Nop)), maxCueSize)
	kept, room := make([][]byte, 3), []int{speechPart: 3 << 20, placedPart: 1 << 20, signsPart: 4 << 20}
	line, isCut, err := r.ReadLine()
	for ; err == nil; line, isCut, err = r.ReadLine() {
		if isCut || !scriptLine.Match(line) {
			continue
		}
		part := partOf(line)
		if len(kept[part])+len(line) < room[part] {
			kept[part] = append(append(kept[part], line...), '\n')
		}
	}
	if err != io.EOF {
		return nil, err
	}
	return slices.Concat(kept...), nil
}

const speechPart, placedPart, signsPart = 0, 1, 2

// partOf returns where Shorten keeps a line. A text with a position may be speech if it stands still for half a second.
func partOf(line []byte) int {
	if !typeset.Match(line) {
		return speechPart
	}
	list := parseASS(string(line))
	if len(list) == 1 && list[0].End-list[0].Start >= 500 && list[0].Effect == "" && !animated.Match(line) {
		return placedPart
	}
	return signsPart
}

// parseASS reads the dialogues of an ASS or SSA file.
func parseASS(file string) (list []ass.Dialogue) {
	start, end, count := 1, 2, 10 // positions and number of the fields; the text is the last one
	style, effect := 3, 8         // -1 = the file has no such field
	list = make([]ass.Dialogue, 0, min(strings.Count(file, "\nDialogue:")+1, maxCues))
	seen := 0
	for line := range strings.Lines(file) {
		kind, rest, _ := strings.Cut(strings.TrimSpace(line), ":")
		isFormat := strings.EqualFold(kind, "format")
		if len(rest) > maxCueSize || (!isFormat && !strings.EqualFold(kind, "dialogue")) {
			continue
		}
		if seen++; seen > maxCues {
			break
		}
		if isFormat {
			names := strings.SplitN(strings.ToLower(strings.ReplaceAll(rest, " ", "")), ",", maxFields)
			if slices.Contains(names, "start") && slices.Contains(names, "end") {
				start, end, count = slices.Index(names, "start"), slices.Index(names, "end"), len(names)
				style, effect = slices.Index(names, "style"), slices.Index(names, "effect")
			}
			continue
		}
		fields := strings.SplitN(rest, ",", count)
		if len(fields) < count {
			continue
		}
		from, hasStart := parseTime(fields[start])
		to, hasEnd := parseTime(fields[end])
		if hasStart && hasEnd {
			list = append(list, ass.Dialogue{Start: from, End: to, Style: fieldAt(fields, style), Effect: fieldAt(fields, effect), Text: fields[count-1]})
		}
	}
	return list
}

func fieldAt(fields []string, i int) string {
	if i < 0 {
		return ""
	}
	return fields[i]
}

func plainCues(dialogues []ass.Dialogue) []cue {
	dialogues = ass.Plain(dialogues)
	cues := make([]cue, len(dialogues))
	for i, d := range dialogues {
		cues[i] = cue{d.Start, d.End, d.Text}
	}
	return cues
}
