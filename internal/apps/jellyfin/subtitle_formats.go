package jellyfin

import (
	"bytes"
	"encoding/json"
	"fmt"
	"html"
	"iter"
	"strconv"
	"strings"
	"time"
)

// cue is one subtitle in the WebVTT that package subtitle writes.
type cue struct {
	start, end time.Duration
	settings   string // what follows the times, with its space
	text       string
}

// cuesOf returns the cues of WebVTT from package subtitle, which has no other blocks and no empty lines in a cue.
func cuesOf(vtt []byte) iter.Seq[cue] {
	return func(yield func(cue) bool) {
		for block := range strings.SplitSeq(string(vtt), "\n\n") {
			times, text, _ := strings.Cut(block, "\n")
			start, rest, isCue := strings.Cut(times, " --> ")
			end, _, _ := strings.Cut(rest, " ")
			if isCue && !yield(cue{parseTime(start), parseTime(end), rest[len(end):], strings.TrimSuffix(text, "\n")}) {
				return
			}
		}
	}
}

// parseTime reads a time such as 01:02:03.450.
func parseTime(s string) time.Duration {
	d, _ := time.ParseDuration(strings.Replace(strings.Replace(s, ":", "h", 1), ":", "m", 1) + "s")
	return d
}

func formatTime(d time.Duration, point string) string {
	ms := d.Milliseconds()
	return fmt.Sprintf("%02d:%02d:%02d%s%03d", ms/3_600_000, ms/60_000%60, ms/1000%60, point, ms%1000)
}

// subtitleFormat writes cues, which are counted from 1, between a head and a tail.
type subtitleFormat struct {
	codec                   string // as in package facts
	contentType, head, tail string
	cue                     func(n int, c cue) string // nil for pictures
}

// subtitleFormats has the formats by their extension. Jellyfin's web app, as in Samsung's televisions, asks for js.
var subtitleFormats = map[string]subtitleFormat{
	"vtt": {"webvtt", "text/vtt; charset=utf-8", "WEBVTT\n", "", func(_ int, c cue) string {
		return fmt.Sprintf("\n%s --> %s%s\n%s\n", formatTime(c.start, "."), formatTime(c.end, "."), c.settings, c.text)
	}},
	"srt": {"srt", "application/x-subrip; charset=utf-8", "", "", func(n int, c cue) string {
		return fmt.Sprintf("%d\n%s --> %s\n%s\n\n", n, formatTime(c.start, ","), formatTime(c.end, ","), html.UnescapeString(c.text))
	}},
	"js": {"", jsonType, `{"TrackEvents":[`, "]}", func(n int, c cue) string {
		b, _ := json.Marshal(object{
			"Id":                 strconv.Itoa(n),
			"Text":               c.text,
			"StartPositionTicks": ticks(c.start.Seconds()),
			"EndPositionTicks":   ticks(c.end.Seconds()),
		})
		return ","[:min(n-1, 1)] + string(b)
	}},
	"ass": {"ass", "text/x-ssa; charset=utf-8", plainScript, "", func(_ int, c cue) string {
		text := html.UnescapeString(scriptCodes.Replace(c.text))
		if strings.Contains(c.settings, "line:0") {
			text = `{\an8}` + text
		}
		return fmt.Sprintf("%s0,%s,%s,Default,,0,0,0,,%s\n", dialogue, scriptTime(c.start), scriptTime(c.end), text)
	}},
	"pgssub": {codec: "pgs", contentType: "application/octet-stream"},
}

// usualExtensions has the key of subtitleFormats for the other names of a format.
var usualExtensions = map[string]string{"subrip": "srt", "webvtt": "vtt", "json": "js", "ssa": "ass", "pgs": "pgssub", "sup": "pgssub"}

const (
	scriptStart, dialogue = "[Script Info]\n", "Dialogue: "
	// plainScript is the head of ASS for subtitles that have no styles: white letters with a black outline.
	plainScript = scriptStart + "ScriptType: v4.00+\nPlayResX: 384\nPlayResY: 288\nScaledBorderAndShadow: yes\n\n[V4+ Styles]\n" +
		"Format: Name,Fontname,Fontsize,PrimaryColour,OutlineColour,BorderStyle,Outline,Alignment,MarginL,MarginR,MarginV\n" +
		"Style: Default,Arial,18,&H00FFFFFF,&H00000000,1,1,2,10,10,12\n\n" +
		"[Events]\nFormat: Layer,Start,End,Style,Name,MarginL,MarginR,MarginV,Effect,Text\n"
)

// scriptCodes turns the markup of WebVTT into that of ASS. A word joiner keeps a backslash from beginning a code.
var scriptCodes = strings.NewReplacer("\n", `\N`, "{", `\{`, `\`, "\\\u2060",
	"<i>", `{\i1}`, "</i>", `{\i0}`, "<b>", `{\b1}`, "</b>", `{\b0}`, "<u>", `{\u1}`, "</u>", `{\u0}`)

// scriptTime returns a time such as 1:02:03.45.
func scriptTime(d time.Duration) string {
	return strings.TrimPrefix(strings.TrimSuffix(formatTime(d.Round(10*time.Millisecond), "."), "0"), "0")
}

// subtitleWriter writes one response, with the subtitles that are shown between two film times.
type subtitleWriter struct {
	format   subtitleFormat
	from, to time.Duration // to is 0 for the end of the film
	zero     time.Duration // the film time at which the player's clock is 0
	hasHead  bool
	written  int
}

// write converts the next piece from the library: WebVTT, or ASS or PGS if that is the format.
func (w *subtitleWriter) write(piece []byte) (out []byte) {
	defer func() { w.hasHead = true }()
	switch {
	case w.format.cue == nil:
		return piece
	case bytes.HasPrefix(piece, []byte(scriptStart)):
		return w.writeScript(string(piece))
	case !w.hasHead:
		out = []byte(w.format.head)
	}
	for c := range cuesOf(piece) {
		if c, shown := w.place(c); shown {
			w.written++
			out = append(out, w.format.cue(w.written, c)...)
		}
	}
	return out
}

// writeScript takes ASS from package ass, whose dialogues come last and begin with layer, start and end.
func (w *subtitleWriter) writeScript(script string) (out []byte) {
	for line := range strings.Lines(script) {
		if fields := strings.SplitN(line, ",", 4); strings.HasPrefix(line, dialogue) && len(fields) == 4 {
			if c, shown := w.place(cue{start: parseTime(fields[1]), end: parseTime(fields[2])}); shown {
				out = fmt.Appendf(out, "%s,%s,%s,%s", fields[0], scriptTime(c.start), scriptTime(c.end), fields[3])
			}
		} else if !w.hasHead {
			out = append(out, line...)
		}
	}
	return out
}

// place returns a cue with the player's times, and whether it belongs to the response.
func (w *subtitleWriter) place(c cue) (_ cue, shown bool) {
	shown = c.end > w.from && (w.to == 0 || c.start < w.to)
	c.start, c.end = max(c.start-w.zero, 0), c.end-w.zero
	return c, shown
}
