package jellyfin

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"html"
	"io"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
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
	codec, contentType, head, tail string
	cue                            func(n int, c cue) string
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
}

// subtitleWriter writes the cues of one response, for a player whose time 0 is at start in the film.
type subtitleWriter struct {
	format  subtitleFormat
	start   time.Duration
	written int
}

// write appends those cues that do not begin before from.
func (w *subtitleWriter) write(out, vtt []byte, from time.Duration) []byte {
	for c := range cuesOf(vtt) {
		if c.start >= from && c.end > w.start {
			c.start, c.end, w.written = max(c.start-w.start, 0), c.end-w.start, w.written+1
			out = append(out, w.format.cue(w.written, c)...)
		}
	}
	return out
}

// sendSubtitles sends the subtitles of a stream that source.describe has numbered.
func sendSubtitles(ctx context.Context, q *request) (any, error) {
	format, known := subtitleFormats[strings.NewReplacer("subrip", "srt", "webvtt", "vtt").Replace(q.Param("format"))]
	index, err := strconv.Atoi(q.Param("number"))
	start, badStart := strconv.ParseUint(cmp.Or(q.Param("ticks"), "0"), 10, 50)
	if !known || err != nil || index < 0 || badStart != nil {
		return nil, teleplay.ErrNotFound
	}
	w := &subtitleWriter{format: format, start: time.Duration(start) * (time.Second / ticksPerSecond)}
	id, err := parseFile(q.reader.keys, itemIDs(q.Call)...)
	if err != nil {
		return nil, err
	}
	film, err := q.Library().FileToSend(ctx, q.Viewer, id)
	if err != nil {
		return nil, err
	}
	s, err := q.reader.source(ctx, film, facts.Facts{})
	switch {
	case err != nil:
		return nil, err
	case index >= len(s.beside):
		return sent{}, sendTrack(ctx, q, s, index, w)
	}
	file, err := q.Library().SubtitleFile(ctx, q.Viewer, s.beside[index].ID)
	if err != nil {
		return nil, err
	}
	vtt, err := q.Streams().WebVTT(ctx, file, 0)
	if err == nil {
		q.SendSubtitles(format.contentType, append(w.write([]byte(format.head), vtt, 0), format.tail...))
	}
	return sent{}, err
}

// sendTrack sends a subtitle track from inside a film. Its cues lie all over the file, so they are sent as they are read.
func sendTrack(ctx context.Context, q *request, s source, index int, w *subtitleWriter) (err error) {
	if s.facts, err = q.Library().Facts(ctx, q.Viewer, s.file.ID); err != nil {
		return err
	}
	_, indexes := s.indexes()
	number := slices.Index(indexes, index)
	if number < 0 || playback.SubtitleKind(s.facts, s.facts.Subtitles[number]) != playback.TextSubtitle {
		return teleplay.ErrNotFound
	}
	streams, head, from, skipped := q.Streams(), []byte(w.format.head), w.start.Seconds(), time.Duration(0)
	return q.SendPieces(w.format.contentType, func(ctx context.Context) (piece []byte, err error) {
		window, err := streams.SubtitleWindow(ctx, s.file, number, from, s.facts.Duration+1, false)
		piece, head = w.write(head, window.Body, skipped), nil
		from = window.End
		skipped = time.Duration(window.End * float64(time.Second)).Round(time.Millisecond)
		if err == nil && from >= s.facts.Duration {
			return append(piece, w.format.tail...), io.EOF
		}
		return piece, err
	}, s.file)
}
