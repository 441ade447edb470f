// Package subtitle converts subtitle files to WebVTT: SubRip, WebVTT, and the text of ASS and SSA, in
// any usual encoding. It has its own parsers, because it must skip a damaged cue and keep the others.
package subtitle

import (
	"bytes"
	"cmp"
	"fmt"
	"html"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// MaxSize is the size in bytes of the largest subtitle file.
const MaxSize = 8 << 20

// maxLines limits the memory for a file of empty lines.
const maxLines = MaxSize / 8

// IsText reports whether ToVTT reads files with this name. The other subtitle formats consist of pictures.
func IsText(name string) bool {
	return slices.Contains([]string{".srt", ".vtt", ".ass", ".ssa"}, strings.ToLower(path.Ext(name)))
}

// cue is a text that is shown for some time. It may have HTML tags and ASS codes.
type cue struct {
	start, end int64 // in milliseconds
	text       string
}

// ToVTT converts a subtitle file. Its name may tell the language, which helps to find an old encoding.
// The result has no cues if the file has none.
func ToVTT(name string, data []byte) []byte {
	text := decode(data, Describe("", name).Language)
	lines := strings.SplitN(strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n", "\x00", "", "\ufeff", "").Replace(text), "\n", maxLines)
	cues := parseASS(lines)
	if len(cues) == 0 {
		cues = parseSRT(lines)
	}
	slices.SortStableFunc(cues, func(a, b cue) int { return cmp.Compare(a.start, b.start) })
	out := bytes.NewBufferString("WEBVTT\n")
	for _, c := range slices.Compact(cues) { // ASS files repeat a line for each layer of an effect
		position := ""
		if atTop.MatchString(c.text) {
			position = " line:0"
		}
		if text := markup(c.text); text != "" && c.end > c.start {
			fmt.Fprintf(out, "\n%s --> %s%s\n%s\n", formatTime(c.start), formatTime(c.end), position, text)
		}
	}
	return out.Bytes()
}

var timePattern = regexp.MustCompile(`^\s*(?:(\d{1,3}):)?(\d{1,2}):(\d{1,2})(?:[.,:] ?(\d{1,3})\d*)?(?:[\s-]|$)`)

// parseTime reads a time such as "01:02:03,450", "1:02:03.45" or "02:03.450".
func parseTime(s string) (ms int64, ok bool) {
	m := timePattern.FindStringSubmatch(s)
	if m == nil {
		return 0, false
	}
	m[4] = (m[4] + "000")[:3]
	for i, unit := range []int64{3_600_000, 60_000, 1000, 1} {
		n, _ := strconv.ParseInt(m[i+1], 10, 64)
		ms += n * unit
	}
	return ms, true
}

func formatTime(ms int64) string {
	return fmt.Sprintf("%02d:%02d:%02d.%03d", ms/3_600_000, ms/60_000%60, ms/1000%60, ms%1000)
}

// parseSRT reads SubRip and WebVTT. An empty line ends a cue only in WebVTT, where comments may follow.
// SubRip files often have empty lines inside a cue, or none between two cues.
func parseSRT(lines []string) (cues []cue) {
	vtt := strings.HasPrefix(lines[0], "WEBVTT")
	var current *cue
	var text []string
	previous := ""
	finish := func() {
		if current != nil {
			cues = append(cues, cue{current.start, current.end, strings.Join(text, "\n")})
		}
		current, text = nil, nil
	}
	for _, line := range lines {
		line = strings.TrimSpace(line)
		from, to, hasArrow := strings.Cut(line, "->")
		start, hasStart := parseTime(from)
		end, hasEnd := parseTime(to)
		switch {
		case hasArrow && (hasStart || hasEnd):
			if n := len(text); n > 0 && previous != "" && strings.Trim(previous, "0123456789") == "" {
				text = text[:n-1] // the number of the next cue
			}
			if finish(); hasStart && hasEnd {
				current = &cue{start: start, end: end}
			}
		case line != "":
			text = append(text, line)
		case vtt:
			finish()
		}
		previous = line
	}
	finish()
	return cues
}

var (
	assDrawing = regexp.MustCompile(`\{[^}]*\\p[1-9]`)
	assComment = regexp.MustCompile(`\{[^\\}]*\}`)
	assSpaces  = strings.NewReplacer(`\N`, "\n", `\n`, " ", `\h`, "\u00a0")
)

// parseASS reads the dialogue of an ASS or SSA file, without its styles and drawings.
func parseASS(lines []string) (cues []cue) {
	start, end, count := 1, 2, 10 // positions and number of the fields; the text is the last one
	for _, line := range lines {
		kind, rest, _ := strings.Cut(strings.TrimSpace(line), ":")
		switch strings.ToLower(kind) {
		case "format":
			names := strings.Split(strings.ToLower(strings.ReplaceAll(rest, " ", "")), ",")
			if slices.Contains(names, "start") && slices.Contains(names, "end") {
				start, end, count = slices.Index(names, "start"), slices.Index(names, "end"), len(names)
			}
		case "dialogue":
			fields := strings.SplitN(rest, ",", count)
			if len(fields) < count || assDrawing.MatchString(fields[count-1]) {
				continue
			}
			from, hasStart := parseTime(fields[start])
			to, hasEnd := parseTime(fields[end])
			if hasStart && hasEnd {
				cues = append(cues, cue{from, to, assSpaces.Replace(assComment.ReplaceAllString(fields[count-1], ""))})
			}
		}
	}
	return cues
}

var (
	atTop = regexp.MustCompile(`\{[^}]*\\an[789]`)
	// code matches ASS codes, and the tags that subtitle files have. Other text in angle brackets is text.
	code     = regexp.MustCompile(`(?i)\{\\[^{}]*\}|<(/?[ibu])>|<br ?/?>|</?(?:font|span|c|v|lang|ruby|rt|s|i|b|u)(?:[ .][^<>]*)?>|<[\d:.]{9,}>`)
	assStyle = regexp.MustCompile(`\\([ibu])([01])\b`)
	escape   = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;")
)

// markup returns the text of a cue as WebVTT, with no other tags than italic, bold and underlined. It
// returns "" if the cue has no words.
func markup(text string) string {
	var b strings.Builder
	hasWords, at := false, 0
	for _, m := range append(code.FindAllStringSubmatchIndex(text, -1), []int{len(text), len(text), -1, -1}) {
		words, found := html.UnescapeString(text[at:m[0]]), strings.ToLower(text[m[0]:m[1]])
		hasWords, at = hasWords || strings.TrimSpace(words) != "", m[1]
		b.WriteString(escape.Replace(words))
		switch {
		case m[2] >= 0:
			b.WriteString(found)
		case strings.HasPrefix(found, "<br"):
			b.WriteString("\n")
		case strings.HasPrefix(found, "{"):
			for _, style := range assStyle.FindAllStringSubmatch(found, -1) {
				b.WriteString(map[string]string{"0": "</", "1": "<"}[style[2]] + style[1] + ">")
			}
		}
	}
	if !hasWords {
		return ""
	}
	// An empty line would end the cue.
	return strings.Join(strings.FieldsFunc(b.String(), func(r rune) bool { return r == '\n' || r == '\r' }), "\n")
}
